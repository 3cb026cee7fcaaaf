import { faultPeriodsMetric } from '../../measures/faultPeriods.ts';
import { withMayBreak } from '../../scenarios/mayBreak.ts';
import type { World } from '../../scenarios/types.ts';
import { replicatedQueueActions } from './actions.ts';
import { cast } from './cast.ts';
import { replicatedQueueCommands } from './commands.ts';
import { formatReplicatedQueueHeadline } from './headlines.ts';
import { replicatedQueueKernelWorld } from './kernelWorld.ts';
import { MAY_BREAK } from './mayBreak.ts';
import { recentDiscards } from './measures/discards.ts';
import { replicatedQueueMetric } from './measures/index.ts';
import { recentOperations } from './measures/operations.ts';
import { termTimeline } from './measures/termTimeline.ts';
import { notModelled } from './notModelled.ts';
import { replicatedQueueParameters } from './parameters.ts';
import { raftCheckers } from './promises/index.ts';
import { generateReplicatedQueueFaults } from './randomFaults.ts';
import { replicatedQueueRoles } from './roles.ts';
import { describeReplicatedQueueEntry } from './sentences.ts';
import { validateReplicatedQueueStart } from './start.ts';
import type { ReplicatedQueue } from './types.ts';

/** Clients and workers → a Raft cluster whose state machine is the job queue (and a small key-value store). */
export const world: World<ReplicatedQueue> = {
  id: 'replicated-queue',
  title: 'Replicated queue (Raft)',
  teaches: 'Leader election, replicated logs, majorities, exactly-once, consistent reads, partitions.',
  parameters: withMayBreak(replicatedQueueParameters, MAY_BREAK),
  commands: replicatedQueueCommands,
  actions: replicatedQueueActions,
  roles: replicatedQueueRoles,
  cast,
  kernel: replicatedQueueKernelWorld,
  checkStart: validateReplicatedQueueStart,
  randomFaults: generateReplicatedQueueFaults,
  measures: [replicatedQueueMetric, recentOperations, recentDiscards, termTimeline, faultPeriodsMetric],
  panels: ['leadership', 'log-grid', 'operations'],
  headline: formatReplicatedQueueHeadline,
  watchers: raftCheckers,
  notModelled,
  tell: describeReplicatedQueueEntry,
};
