import { faultPeriodsMetric } from '../../simulation/metrics/faultPeriods.ts';
import { withMayBreak } from '../../simulation/scenarios/mayBreak.ts';
import type { World } from '../../simulation/scenarios/types.ts';
import { replicatedQueueActions } from './actions.ts';
import { replicatedQueueCommands } from './commands.ts';
import { formatReplicatedQueueHeadline } from './headlines.ts';
import { raftCheckers } from './invariants/index.ts';
import { replicatedQueueKernelWorld } from './kernelWorld.ts';
import { MAY_BREAK } from './mayBreak.ts';
import { recentDiscards } from './metrics/discards.ts';
import { replicatedQueueMetric } from './metrics/index.ts';
import { recentOperations } from './metrics/operations.ts';
import { termTimeline } from './metrics/termTimeline.ts';
import { notModelled } from './notModelled.ts';
import { replicatedQueueParameters } from './parameters.ts';
import { processes } from './processes.ts';
import { generateReplicatedQueueFaults } from './randomFaults.ts';
import { replicatedQueueRoles } from './roles.ts';
import { describeReplicatedQueueEntry } from './sentences.ts';
import { validateReplicatedQueueStart } from './start.ts';
import type { ReplicatedQueue } from './types.ts';

/** Clients and workers → a Raft cluster whose state machine is the job queue (and a small key-value store). */
export const world: World<ReplicatedQueue> = {
  id: 'replicated-queue',
  title: 'Raft',
  teaches: 'Leader election, log replication, quorums, exactly-once, linearizable reads, network partitions.',
  parameters: withMayBreak(replicatedQueueParameters, MAY_BREAK),
  commands: replicatedQueueCommands,
  actions: replicatedQueueActions,
  roles: replicatedQueueRoles,
  processes,
  kernel: replicatedQueueKernelWorld,
  checkStart: validateReplicatedQueueStart,
  randomFaults: generateReplicatedQueueFaults,
  metrics: [replicatedQueueMetric, recentOperations, recentDiscards, termTimeline, faultPeriodsMetric],
  panels: ['leadership', 'log-grid', 'operations'],
  headline: formatReplicatedQueueHeadline,
  checkers: raftCheckers,
  notModelled,
  describeEntry: describeReplicatedQueueEntry,
};
