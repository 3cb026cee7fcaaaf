import type { World } from '../../scenarios/types.ts';
import { notModelled } from './notModelled.ts';
import { onStage } from './onStage.ts';
import { raftWatchers } from './promises/index.ts';
import { tellReplicatedQueue } from './sentences.ts';
import type { ReplicatedQueue } from './types.ts';

/** Clients and workers → a Raft cluster whose state machine is the job queue (and a small key-value store). */
export const world: World<ReplicatedQueue> = {
  ...onStage,
  watchers: raftWatchers,
  notModelled,
  tell: tellReplicatedQueue,
};
