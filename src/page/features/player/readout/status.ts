import type { Phase } from '#engine/curriculum/step.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { hasBet } from '../../../state/bets.ts';
import { isRound } from '../../../state/gameRound.ts';
import { hasBegun } from '../../../state/runProgress.ts';
import { getPlayground } from '../../../state/worldModules.ts';
import { findRaisedAlarm, type RaisedAlarm } from '../../session/score/alarmReading.ts';

export type Status =
  /** Naming the harm, or its absence, could give away an answer. */
  | { readonly kind: 'undecided' }
  /** Not known until a long seek has ended. */
  | { readonly kind: 'seeking' }
  | ({ readonly kind: 'alarm' } & RaisedAlarm)
  | { readonly kind: 'violation'; readonly id: string; readonly text: string }
  /** It says nothing, because the headline has the counts, and only the verdict knows which of them matter. */
  | { readonly kind: 'calm' };

/** Whether a run has yet to start, or its bet, round or goal has yet to reach the guide's verdict. */
export function isRunUndecided(state: SessionState, phase: Phase | undefined, task?: 'goal' | 'choice'): boolean {
  const { isPlayground, opened, scenario } = state;
  if (isPlayground) return false;
  // After a wrong option, *Why?* would name the right one.
  if (!hasBegun(state) || task === 'choice') return true;
  return phase !== 'verdict' && (task === 'goal' || isRound(opened) || hasBet(opened, scenario));
}

/** One side's status at its playhead: a state such as an outage, or else its first violated guarantee. */
export function readStatus(side: Session, isUndecided: boolean): Status {
  const state = side.getState();
  if (isUndecided) return { kind: 'undecided' };
  if (state.pendingSeekMicros !== undefined) return { kind: 'seeking' };
  const raised = findRaisedAlarm(getPlayground(state.scenario).alarms, state);
  if (raised !== undefined) return { kind: 'alarm', ...raised };
  const violated = state.frame.invariants.find(({ verdict }) => verdict.kind === 'broken');
  if (violated === undefined) return { kind: 'calm' };
  return { kind: 'violation', id: violated.id, text: `“${violated.title}” was violated.` };
}
