import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { LeadershipTimeline } from '#engine/simulation/metrics/leadershipTimeline.ts';
import { afterSeek, type Session } from '#runs/playback/session.ts';
import type { Frame } from '#runs/playback/types.ts';

/** How far to simulate ahead in search of the next key moment. */
const MAX_LOOKAHEAD_MICROS: Micros = 3_000_000;

const getLeadershipTimeline = (frame: Frame): LeadershipTimeline | undefined =>
  frame.fold<LeadershipTimeline | undefined>('termTape');

/** Whether this run records key moments. */
export function hasKeyMoments(frame: Frame): boolean {
  return getLeadershipTimeline(frame) !== undefined;
}

/**
 * Seeks to the next or previous key moment: an election, a new leader, a leader stepping down, a commit, a lost
 * message, a fault, or a broken invariant. Past the frontier, it simulates ahead until it finds one.
 */
export function stepToKeyMoment(session: Session, direction: 1 | -1): void {
  const state = session.getState();
  if (state.pendingSeekMicros !== undefined) {
    afterSeek(session, () => stepToKeyMoment(session, direction));
    return;
  }
  state.pause();
  if (direction < 0) {
    state.seek(getKeyMoments(state.frontier).findLast((micros) => micros < state.viewMicros) ?? 0);
    return;
  }
  const from = state.viewMicros;
  const last = Math.min(state.untilMicros, Math.max(from, state.frontierMicros) + MAX_LOOKAHEAD_MICROS);
  state.seek(last, (frontier) => getKeyMoments(frontier).find((micros) => micros > from));
}

/** The times of all known key moments, ascending. */
function getKeyMoments(frontier: Frame): readonly Micros[] {
  const recorded = [...(getLeadershipTimeline(frontier)?.moments ?? [])].map(({ atMicros }) => atMicros);
  const broken = frontier.invariants.flatMap(({ verdict }) => (verdict.kind === 'broken' ? [verdict.atMicros] : []));
  return [...recorded, ...broken].sort((a, b) => a - b);
}
