import type { Session } from '../../playback/session.ts';
import type { Frame } from '../../playback/types.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { LeadershipTimeline } from '../../simulation/metrics/leadershipTimeline.ts';

/** Where no moment is known yet, the run is carried on until one comes, and at most so far. */
const LOOK_AHEAD_MOST_MICROS: Micros = 3_000_000;

const tapeOf = (frame: Frame): LeadershipTimeline | undefined => frame.fold<LeadershipTimeline | undefined>('termTape');

/** Whether this run notes moments that are worth a look. */
export function hasMoments(frame: Frame): boolean {
  return tapeOf(frame) !== undefined;
}

/**
 * Looks at the next instant at which something happened that is worth a look, or at the one before: an election, a new
 * leader, a leader that steps down, a commit, a lost message, a fault, a broken promise. Ahead of where the run has come it
 * is carried on until there is one.
 */
export function stepMoment(session: Session, direction: 1 | -1): void {
  const state = session.getState();
  state.pause();
  if (direction < 0) {
    state.seek(momentsOf(state.frontier).findLast((micros) => micros < state.viewMicros) ?? 0);
    return;
  }
  const from = state.viewMicros;
  const last = Math.min(state.untilMicros, Math.max(from, state.frontierMicros) + LOOK_AHEAD_MOST_MICROS);
  state.seek(last, (frontier) => momentsOf(frontier).find((micros) => micros > from));
}

/** All known moments, the earliest first. */
function momentsOf(frontier: Frame): readonly Micros[] {
  const noted = [...(tapeOf(frontier)?.moments ?? [])].map(({ atMicros }) => atMicros);
  const broken = frontier.promises.flatMap(({ verdict }) => (verdict.kind === 'broken' ? [verdict.atMicros] : []));
  return [...noted, ...broken].sort((a, b) => a - b);
}
