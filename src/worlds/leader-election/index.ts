import type { World } from '../../scenarios/types.ts';
import { notModelled } from './notModelled.ts';
import { onStage } from './onStage.ts';
import { electionWatchers } from './promises/index.ts';
import { tellLeaderElection } from './sentences.ts';
import type { LeaderElection } from './types.ts';

/** Coordinators that elect a leader, a lock service, a storage that can refuse late writes, and the jobs. */
export const world: World<LeaderElection> = {
  ...onStage,
  watchers: electionWatchers,
  notModelled,
  tell: tellLeaderElection,
};
