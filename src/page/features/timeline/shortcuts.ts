import type { HelpSection } from '../../ui/index.ts';

/** The player's keyboard commands. */
export type ShortcutId =
  | 'tap'
  | 'playPause'
  | 'kill'
  | 'stepForward'
  | 'stepBack'
  | 'nextMoment'
  | 'momentBefore'
  | 'nudgeForward'
  | 'nudgeBack'
  | 'restart'
  | 'live'
  | 'why'
  | 'undo'
  | 'redo'
  | 'slower'
  | 'faster'
  | 'nextView'
  | 'details'
  | 'fullscreen'
  | 'qr'
  | 'share';

/**
 * A key binding. Keys are identified by physical position (`event.code`), so that they work on every keyboard layout.
 */
export type Shortcut = {
  readonly id: ShortcutId;
  readonly codes: readonly string[];
  readonly shift?: true;
  /** Requires Alt. Works even if single-key shortcuts are turned off. */
  readonly alt?: true;
  /** Requires Ctrl, or Command on a Mac. */
  readonly ctrl?: true;
  readonly keys: readonly string[];
  /** The description in the list of shortcuts. */
  readonly description: string;
};

const DIGITS = ['Digit', 'Numpad'].flatMap((row) => [1, 2, 3, 4, 5, 6, 7, 8].map((digit) => `${row}${digit}`));

/** All key bindings, in display order. Both the key handler and the help dialog (`?`) use this table. */
export const shortcuts: readonly Shortcut[] = [
  {
    id: 'tap',
    codes: DIGITS,
    keys: ['1', '…', '8'],
    description: 'Bet on that answer. When you’re the load balancer, give that worker the next job',
  },
  { id: 'playPause', codes: ['Space'], keys: ['Space'], description: 'Play or pause' },
  { id: 'kill', codes: ['KeyK'], keys: ['K'], description: 'Kill the leader, or a worker if there is no leader' },
  {
    id: 'playPause',
    codes: ['KeyK'],
    alt: true,
    keys: ['Alt', 'K'],
    description: 'Play or pause, even while you type',
  },
  { id: 'stepForward', codes: ['ArrowRight'], keys: ['→'], description: 'Step' },
  { id: 'stepBack', codes: ['ArrowLeft'], keys: ['←'], description: 'Step back' },
  { id: 'nudgeForward', codes: ['ArrowRight'], shift: true, keys: ['Shift', '→'], description: '100 ms forward' },
  { id: 'nudgeBack', codes: ['ArrowLeft'], shift: true, keys: ['Shift', '←'], description: '100 ms back' },
  {
    id: 'nextMoment',
    codes: ['KeyN'],
    keys: ['N'],
    description: 'Next important moment (only in scenarios with elections between servers)',
  },
  { id: 'momentBefore', codes: ['KeyN'], shift: true, keys: ['Shift', 'N'], description: 'Previous important moment' },
  {
    id: 'why',
    codes: ['KeyW'],
    keys: ['W'],
    description: 'Why? Explains the status line, what is selected, a violated guarantee, or why nobody leads',
  },
  { id: 'slower', codes: ['Comma'], keys: [','], description: 'Slower' },
  { id: 'faster', codes: ['Period'], keys: ['.'], description: 'Faster' },
  { id: 'restart', codes: ['KeyR'], keys: ['R'], description: 'Back to the start' },
  { id: 'live', codes: ['KeyL'], keys: ['L'], description: 'Go to the latest moment of the run' },
  { id: 'undo', codes: ['KeyZ'], ctrl: true, keys: ['Ctrl', 'Z'], description: 'Undo the last change' },
  { id: 'redo', codes: ['KeyZ'], ctrl: true, shift: true, keys: ['Ctrl', 'Shift', 'Z'], description: 'Redo' },
  { id: 'redo', codes: ['KeyY'], ctrl: true, keys: ['Ctrl', 'Y'], description: 'Redo, as on Windows' },
  {
    id: 'nextView',
    codes: ['KeyV'],
    keys: ['V'],
    description: 'Next view: Picture, Messages, State machine or Result',
  },
  { id: 'details', codes: ['KeyD'], keys: ['D'], description: 'Switch between Details and the run' },
  { id: 'fullscreen', codes: ['KeyF'], keys: ['F'], description: 'Full screen' },
  { id: 'qr', codes: ['KeyQ'], keys: ['Q'], description: 'QR code of this scenario' },
  { id: 'share', codes: ['KeyS'], keys: ['S'], description: 'Share' },
];

export const shortcutHelp: HelpSection = {
  title: 'In the playground',
  rows: shortcuts.map(({ keys, description }) => ({ keys, description })),
};

export type KeyPress = Pick<KeyboardEvent, 'code' | 'shiftKey' | 'altKey' | 'ctrlKey' | 'metaKey' | 'target'> &
  Partial<Pick<KeyboardEvent, 'key'>>;

/** Text inputs. A focused slider or checkbox does not disable the shortcuts. */
const TEXT_INPUT_SELECTOR =
  'input:not([type="range"],[type="radio"],[type="checkbox"]),textarea,select,[contenteditable=""],[contenteditable="true"]';
/** Elements that handle arrow keys themselves. */
const HANDLES_ARROWS_SELECTOR =
  'input,[role="tab"],[role^="menuitem"],[role="slider"],[role="separator"],[role="radio"],[data-own-arrows]';
/** Elements that Space activates. */
const HANDLES_SPACE_SELECTOR =
  'input,button,a[href],summary,[role="button"],[role="tab"],[role^="menuitem"],[role="switch"]';

/**
 * Returns the shortcut for a key press, or undefined if the key belongs to a text input, a focused control or the
 * browser. With `singleKeys` false, only shortcuts with Alt or Ctrl apply (WCAG 2.1.4).
 */
export function matchShortcut(press: KeyPress, singleKeys = true): ShortcutId | undefined {
  const isCtrl = press.ctrlKey || press.metaKey;
  // Match Ctrl shortcuts by letter, not position: Z and Y are swapped on many keyboards.
  const code = isCtrl && press.key?.length === 1 ? `Key${press.key.toUpperCase()}` : press.code;
  const found = shortcuts.find(
    ({ codes, shift, alt, ctrl }) =>
      codes.includes(code) &&
      press.altKey === (alt === true) &&
      press.shiftKey === (shift === true) &&
      isCtrl === (ctrl === true),
  );
  if (found === undefined || !(singleKeys || found.alt || found.ctrl)) return undefined;
  if (found.alt === undefined && belongsToTarget(press)) return undefined;
  return found.id;
}

function belongsToTarget({ target, code }: KeyPress): boolean {
  if (!(target instanceof Element)) return false;
  if (target.closest(TEXT_INPUT_SELECTOR) || target.closest('dialog[open]')) return true;
  // If a node was focused by mouse, Space toggles playback instead of reopening the node's menu.
  if (code === 'Space')
    return !target.matches('[data-by-mouse],[data-enter-only]') && target.closest(HANDLES_SPACE_SELECTOR) !== null;
  if (code.startsWith('Arrow')) return target.closest(HANDLES_ARROWS_SELECTOR) !== null;
  return false;
}
