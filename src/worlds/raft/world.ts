import { faultPeriodsMetric } from '#engine/simulation/metrics/faultPeriods.ts';
import { withMayBreak } from '#engine/simulation/scenarios/mayBreak.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { describeReplicatedQueueEntry } from './explanations/eventLog.ts';
import { replicatedQueueCommands } from './model/commands.ts';
import { raftCheckers } from './model/invariants/index.ts';
import { replicatedQueueKernelWorld } from './model/kernelWorld.ts';
import { MAY_BREAK } from './model/mayBreak.ts';
import { catchUps } from './model/metrics/catchUps.ts';
import { recentDiscards } from './model/metrics/discards.ts';
import { replicatedQueueMetric } from './model/metrics/index.ts';
import { logHistory } from './model/metrics/logHistory.ts';
import { recentOperations } from './model/metrics/operations.ts';
import { requestLosses } from './model/metrics/requestLosses.ts';
import { termTimeline } from './model/metrics/termTimeline.ts';
import { replicatedQueueParameters } from './model/parameters.ts';
import { processes } from './model/processes.ts';
import { generateReplicatedQueueFaults } from './model/randomFaults.ts';
import { replicatedQueueRoles } from './model/roles.ts';
import { validateReplicatedQueueStart } from './model/start.ts';
import type { ReplicatedQueue } from './model/types.ts';
import { replicatedQueueActions } from './model/userActions.ts';
import { formatReplicatedQueueHeadline } from './picture/headlines.ts';

/** Clients and workers → a Raft cluster whose state machine is the job queue (and a small key-value store). */
export const world: World<ReplicatedQueue> = {
  id: 'replicated-queue',
  title: 'Raft',
  teaches: 'Leader election, log replication, quorums, exactly-once, linearizable reads, network partitions.',
  parameters: withMayBreak(replicatedQueueParameters, MAY_BREAK),
  getWorkNoun: ({ workload, workers }) => (workload === 'jobs' || workers > 0 ? 'job' : 'request'),
  stores: [
    { id: 'queue', isInRun: ({ workload, workers }) => workload === 'jobs' || workers > 0 },
    { id: 'album', isInRun: ({ workers }) => workers > 0 },
  ],
  commands: replicatedQueueCommands,
  actions: replicatedQueueActions,
  roles: replicatedQueueRoles,
  processes,
  kernel: replicatedQueueKernelWorld,
  checkStart: validateReplicatedQueueStart,
  randomFaults: generateReplicatedQueueFaults,
  metrics: [
    replicatedQueueMetric,
    recentOperations,
    requestLosses,
    recentDiscards,
    logHistory,
    termTimeline,
    catchUps,
    faultPeriodsMetric,
  ],
  panels: ['log-grid'],
  headline: formatReplicatedQueueHeadline,
  checkers: raftCheckers,
  tracedMessages: { request: 'messageDelivered' },
  describeEntry: describeReplicatedQueueEntry,
};
