import { failureNames } from '#worlds/registry/failureNames.prepared.ts';
import type { FailureRef } from './types.ts';

function getFailure(world: string, id: string): FailureRef {
  const { name, pageId } = failureNames[world]![id]!;
  return { world, id, name, pageId: pageId! };
}

/** The entries of the catalogue that findings and replays name. Each has a page. */
export const FAILURES = {
  maxPollExceeded: getFailure('streams', 'max-poll-exceeded'),
  batchOutlastsSession: getFailure('streams', 'batch-outlasts-session'),
  commitBeforeProcessing: getFailure('streams', 'commit-before-processing'),
  sessionTooShort: getFailure('streams', 'session-too-short'),
  replay: getFailure('streams', 'replay'),
  throttled: getFailure('work-queue', 'throttled'),
  jobTimeoutTooShort: getFailure('work-queue', 'job-timeout-too-short'),
  visibilityTooShort: getFailure('work-queue', 'visibility-too-short'),
  poisonMessage: getFailure('work-queue', 'poison-message'),
  wholeBatchRetry: getFailure('work-queue', 'whole-batch-retry'),
  killedMidJob: getFailure('work-queue', 'killed-mid-job'),
  timersOutOfOrder: getFailure('leader-election', 'timers-out-of-order'),
} as const;
