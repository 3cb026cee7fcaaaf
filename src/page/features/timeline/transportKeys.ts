import type { Session } from '#runs/playback/session.ts';
import { performKeyAction } from '../session/actions.ts';
import { takeStep } from '../session/steps/stepping.ts';
import { hasKeyMoments, stepToKeyMoment } from './keyMoments.ts';
import type { ShortcutId } from './shortcuts.ts';
import { nextSpeed } from './speeds.ts';
import { SMALL_STEP_MICROS, togglePlayback } from './togglePlayback.ts';

/** Runs a playback shortcut. Returns false if the shortcut is not one of them. */
export function runTransportShortcut(session: Session, id: ShortcutId, canInjectFaults = true): boolean {
  const state = session.getState();
  switch (id) {
    case 'playPause':
      togglePlayback(session);
      return true;
    case 'kill':
      performKeyAction(session, 'K', canInjectFaults);
      return true;
    case 'stepForward':
      void takeStep(session, 1);
      return true;
    case 'stepBack':
      void takeStep(session, -1);
      return true;
    case 'nextMoment':
    case 'momentBefore':
      if (hasKeyMoments(state.frame)) stepToKeyMoment(session, id === 'nextMoment' ? 1 : -1);
      return true;
    case 'nudgeForward':
      state.stepMicros(SMALL_STEP_MICROS);
      return true;
    case 'nudgeBack':
      state.stepMicros(-SMALL_STEP_MICROS);
      return true;
    case 'slower':
      state.setSpeed(nextSpeed(state.speed, -1, state.opened.speed));
      return true;
    case 'faster':
      state.setSpeed(nextSpeed(state.speed, 1, state.opened.speed));
      return true;
    case 'restart':
      state.restart();
      return true;
    case 'undo':
      state.undo();
      return true;
    case 'redo':
      state.redo();
      return true;
    case 'live':
      state.seekToFrontier();
      return true;
    default:
      return false;
  }
}
