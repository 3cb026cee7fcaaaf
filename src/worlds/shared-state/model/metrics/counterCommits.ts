import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import { isConfirmed, type LikeTracker, likeTracker } from '../likeTracker.ts';
import { DATABASE, INITIAL_COUNTER } from '../protocol/constants.ts';
import type { Entry, SharedState, View } from '../types.ts';

export type CounterCommit = Readonly<{
  by: Address;
  seq: number;
  entryId: number;
  /** The same like was committed before. */
  isDuplicate: boolean;
  /** A failover dropped it after its confirmation (`lost`) or before (`undone`), or kept it and dropped its reply. */
  fate?: 'lost' | 'undone' | 'unanswered';
}>;

export type CounterCommits = Readonly<{
  likes: LikeTracker;
  commits: readonly CounterCommit[];
  /** The counter of the primary that failed last. */
  failedPrimaryLikes?: number;
}>;

const MAX_COMMITS = 12;

function withFate(commit: CounterCommit, { dropped }: Entry<'failedOver'>['data'], view: View): CounterCommit {
  const { by, seq } = commit;
  const drop = dropped.find((other) => other.by === by && other.seq === seq);
  if (drop) return { ...commit, fate: isConfirmed(drop, view) ? 'lost' : 'undone' };
  const isUnanswered = commit.fate === undefined && !isConfirmed({ by, seq, isHeld: false }, view);
  return isUnanswered ? { ...commit, fate: 'unanswered' } : commit;
}

/** What became of the counter's latest commits. */
export const counterCommits: Metric<CounterCommits, SharedState> = {
  id: 'counterCommits',
  entryKinds: likeTracker.entryKinds,
  start: { likes: likeTracker.start, commits: [] },
  step(state, entry, view) {
    if (view.parameters.task !== 'count') return state;
    const likes = likeTracker.step(state.likes, entry, view);
    if (entry.kind === 'failedOver') {
      const commits = state.commits.map((commit) => withFate(commit, entry.data, view));
      return { likes, commits, failedPrimaryLikes: INITIAL_COUNTER.likes + state.likes.counted };
    }
    if (entry.kind !== 'rowCommitted' || entry.data.table !== 'counters') return { ...state, likes };
    const { by } = entry.data;
    const seq = getProcess(view, DATABASE)?.data?.sessions[by]?.seq ?? 0;
    const commit = { by, seq, entryId: entry.id, isDuplicate: likes.duplicates > state.likes.duplicates };
    return { ...state, likes, commits: [...state.commits, commit].slice(-MAX_COMMITS) };
  },
  getValues: () => [],
};
