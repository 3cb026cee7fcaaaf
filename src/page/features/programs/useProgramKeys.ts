import { useEffect } from 'react';
import { type HelpSection, useHelpSection } from '../../ui/index.ts';
import { areSingleKeysEnabled } from '../session/singleKeys.ts';
import { matchShortcut, type ShortcutId, shortcuts } from '../timeline/shortcuts.ts';
import { runTransportShortcut } from '../timeline/transportKeys.ts';
import type { RunStore } from './pageStore.ts';

const LISTED: readonly ShortcutId[] = [
  'playPause',
  'kill',
  'stepForward',
  'stepBack',
  'slower',
  'faster',
  'restart',
  'undo',
];
/** These need a new tape, and so code that can run. */
const CHANGES_RUN: readonly ShortcutId[] = ['kill', 'undo', 'redo'];

const RUN_HELP: HelpSection = {
  title: 'In your program',
  rows: [
    { keys: ['Enter'], description: 'In the picture, use the tool on the process you’ve selected with the arrow keys' },
    ...shortcuts.filter(({ id }) => LISTED.includes(id)),
  ],
};

const EDITOR_HELP: HelpSection = {
  ...RUN_HELP,
  rows: [
    { keys: ['Ctrl', 'Enter'], description: 'Run the code' },
    { keys: ['Ctrl', 'Space'], description: 'Complete a name' },
    { keys: ['Tab'], description: 'Accept a completion, or leave the editor if there isn’t one' },
    { keys: ['F8'], description: 'Go to the next marked mistake, and read what’s wrong' },
    { keys: ['Ctrl', 'F'], description: 'Find and replace' },
    { keys: ['Ctrl', ']'], description: 'Indent the selected lines' },
    ...RUN_HELP.rows,
  ],
};

/** Binds the page's shortcuts, and lists them in the help. */
export function useProgramKeys(store: RunStore, canAct: boolean): void {
  useHelpSection(store.kind === 'browser' ? EDITOR_HELP : RUN_HELP);
  useEffect(() => {
    function runCode(event: KeyboardEvent): void {
      const isRunKey = event.key === 'Enter' && (event.ctrlKey || event.metaKey);
      const isTaken = event.target instanceof Element && event.target.closest('a, dialog') !== null;
      // A link's code runs only through its button.
      if (!isRunKey || isTaken || store.kind !== 'browser' || store.getState().ranCode === undefined) return;
      event.preventDefault();
      event.stopPropagation();
      store.run();
    }
    function controlRun(event: KeyboardEvent): void {
      const { session } = store.getState();
      const id = event.defaultPrevented ? undefined : matchShortcut(event, areSingleKeysEnabled());
      if (session === undefined || id === undefined || (!canAct && CHANGES_RUN.includes(id))) return;
      if (runTransportShortcut(session, id)) event.preventDefault();
    }
    // It captures, because the editor would insert a line.
    window.addEventListener('keydown', runCode, true);
    window.addEventListener('keydown', controlRun);
    return () => {
      window.removeEventListener('keydown', runCode, true);
      window.removeEventListener('keydown', controlRun);
    };
  }, [store, canAct]);
}
