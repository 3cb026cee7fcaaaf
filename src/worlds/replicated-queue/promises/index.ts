import type { Watcher } from '../../../promises/promise.ts';
import { clusterWatchers } from './cluster.ts';
import { linearizable } from './linearizable.ts';
import { leaderUndisturbed, leaderWithin } from './liveness.ts';

export type { RaftHistory } from './history.ts';
export type { KeyValueHistory, LinearizableState } from './linearizable.ts';

/** The safety and liveness checkers of the replicated queue. */
export const raftWatchers: readonly Watcher[] = [...clusterWatchers, linearizable, leaderWithin, leaderUndisturbed];
