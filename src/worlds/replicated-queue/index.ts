import { troubles } from '../../measures/troubles.ts';
import { naming } from '../../scenarios/mayBreak.ts';
import type { World } from '../../scenarios/types.ts';
import { replicatedQueueActions } from './actions.ts';
import { cast } from './cast.ts';
import { replicatedQueueCommands } from './commands.ts';
import { headlineOfReplicatedQueue } from './headlines.ts';
import { replicatedQueueKernelWorld } from './kernelWorld.ts';
import { MAY_BREAK } from './mayBreak.ts';
import { recentDiscards } from './measures/discards.ts';
import { replicatedQueueMeasure } from './measures/index.ts';
import { operationsSeen } from './measures/operations.ts';
import { termTape } from './measures/tape.ts';
import { notModelled } from './notModelled.ts';
import { replicatedQueueParameters } from './parameters.ts';
import { raftWatchers } from './promises/index.ts';
import { randomFaultsOfReplicatedQueue } from './randomFaults.ts';
import { replicatedQueueRoles } from './roles.ts';
import { tellReplicatedQueue } from './sentences.ts';
import { checkStartOfReplicatedQueue } from './start.ts';
import type { ReplicatedQueue } from './types.ts';

/** Clients and workers → a Raft cluster whose state machine is the job queue (and a small key-value store). */
export const world: World<ReplicatedQueue> = {
  id: 'replicated-queue',
  title: 'Replicated queue (Raft)',
  teaches: 'Leader election, replicated logs, majorities, exactly-once, consistent reads, partitions.',
  parameters: naming(replicatedQueueParameters, MAY_BREAK),
  commands: replicatedQueueCommands,
  actions: replicatedQueueActions,
  roles: replicatedQueueRoles,
  cast,
  kernel: replicatedQueueKernelWorld,
  checkStart: checkStartOfReplicatedQueue,
  randomFaults: randomFaultsOfReplicatedQueue,
  measures: [replicatedQueueMeasure, operationsSeen, recentDiscards, termTape, troubles],
  panels: ['leadership', 'log-grid', 'operations'],
  headline: headlineOfReplicatedQueue,
  watchers: raftWatchers,
  notModelled,
  tell: tellReplicatedQueue,
};
