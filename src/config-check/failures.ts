import type { FailureRef } from './types.ts';

/** The entries of the catalogue that findings and replays name. The catalogue itself is too large to load for a name. */
export const FAILURES = {
  maxPollExceeded: { world: 'streams', id: 'max-poll-exceeded', name: 'Max poll interval exceeded' },
  batchOutlastsSession: {
    world: 'streams',
    id: 'batch-outlasts-session',
    name: 'Batch outlasts the session in a cooperative rebalance',
  },
  commitBeforeProcessing: {
    world: 'streams',
    id: 'commit-before-processing',
    name: 'At-most-once: commit before processing',
  },
  sessionTooShort: { world: 'streams', id: 'session-too-short', name: 'Session timeout too short' },
  uncommittedLag: { world: 'streams', id: 'uncommitted-lag', name: 'The lag is only uncommitted offsets' },
  jobTimeoutTooShort: { world: 'work-queue', id: 'job-timeout-too-short', name: 'Job timeout too short' },
  visibilityTooShort: {
    world: 'work-queue',
    id: 'visibility-too-short',
    name: 'Visibility timeout shorter than the job',
  },
  poisonMessage: { world: 'work-queue', id: 'poison-message', name: 'Poison message' },
  wholeBatchRetry: { world: 'work-queue', id: 'whole-batch-retry', name: 'Partial batch failure' },
  killedMidJob: { world: 'work-queue', id: 'killed-mid-job', name: 'Grace period too short' },
  timersOutOfOrder: { world: 'leader-election', id: 'timers-out-of-order', name: 'Lease ends before its renewal' },
} as const satisfies Record<string, FailureRef>;
