import type { Session } from '#runs/playback/session.ts';
import { usePositionStore } from '../../state/positionStore.ts';
import { usePanelStore } from '../lessons/panelStore.ts';
import { tapNthNode } from '../session/actions.ts';
import { askWhy } from '../session/askWhy.ts';
import { getSelectedSession } from '../session/sides.ts';
import { matchShortcut } from '../timeline/shortcuts.ts';
import { runTransportShortcut } from '../timeline/transportKeys.ts';
import { getDefaultWhySubject } from '../why/whySubject.ts';
import { ANSWER_BUTTONS } from './guide/answerButtons.ts';
import { askAboutStatus } from './readout/askAboutStatus.ts';
import { scoreboardParts } from './readout/lazyScoreboard.ts';
import { isRunUndecided, readStatus } from './readout/status.ts';

/** The player's keyboard commands other than the transport's. */
export type KeyboardCommands = {
  readonly share: () => void;
  /** Shows the QR code. */
  readonly qr: () => void;
  /** Moves the focus into or out of Details. */
  readonly details: () => void;
  readonly fullscreen: () => void;
  readonly nextView: () => void;
  /** A timed round is running, so the user can't stop its clock. */
  readonly isTimed: boolean;
  /** A game is on its start screen, running or scored. The player can only pick workers. */
  readonly isGame: boolean;
  /** A lesson's program hides the session's run, and has its own keys. */
  readonly hasProgram?: boolean;
};

const LOAD_FAILED = 'Could not load the answer. Check your connection, or reload the page.';
const NOTHING_TO_EXPLAIN = 'Nothing is wrong here. Inspect a worker, a server or a job to ask about it.';

/** Runs the shortcut for a key event, and prevents the browser's default action. */
export function handleShortcut(
  event: KeyboardEvent,
  session: Session,
  commands: KeyboardCommands,
  singleKeys: boolean,
  canInjectFaults = true,
): void {
  if (event.defaultPrevented || document.querySelector('dialog[open]') !== null) return;
  const id = matchShortcut(event, singleKeys);
  if (id === undefined) return;
  if (commands.hasProgram && id !== 'fullscreen') return;
  event.preventDefault();
  if (id === 'tap') {
    const digit = Number(event.code.at(-1));
    const answers = document.querySelectorAll<HTMLElement>(ANSWER_BUTTONS);
    if (event.repeat) return;
    if (answers.length > 0) answers[digit - 1]?.click();
    else tapNthNode(session, digit);
    return;
  }
  if (id === 'kill' ? commands.isGame : commands.isTimed) return;
  if (id === 'why') return askWhyByKey(session);
  if (runTransportShortcut(session, id, canInjectFaults)) return;
  if (id === 'share' || id === 'qr' || id === 'details' || id === 'fullscreen' || id === 'nextView') commands[id]();
}

/** Asks what the status line's *Why?* asks, or else about the selection. */
function askWhyByKey(session: Session): void {
  const side = getSelectedSession(session);
  const { isPlayground, scenario, selection } = side.getState();
  const phase = usePositionStore.getState().shown?.phase;
  const isUndecided = isRunUndecided(session.getState(), phase, usePanelStore.getState().task);
  if (isPlayground) {
    // An embed has no scoreboard, so it loads that code only now.
    void scoreboardParts.load().then(
      ({ askAboutHarm }) => {
        const isSameRun = side.getState().scenario === scenario;
        if (isSameRun && !askAboutHarm(side)) askAboutSelection(session);
      },
      () => side.setState({ notice: LOAD_FAILED }),
    );
    return;
  }
  // A harm can last for the rest of the run, and this key is the only way to ask about a job that isn't lost.
  if (selection === undefined && askAboutStatus(side, readStatus(side, isUndecided))) return;
  askAboutSelection(session);
}

function askAboutSelection(session: Session): void {
  const side = getSelectedSession(session);
  const about = getDefaultWhySubject(side);
  if (about === undefined) session.setState({ notice: NOTHING_TO_EXPLAIN });
  else askWhy(side, about);
}
