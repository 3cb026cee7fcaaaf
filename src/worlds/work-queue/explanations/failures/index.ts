import { deadLetteredPoison, hungJob, jobTimeoutTooShort, poisonMessage, wholeBatchRetry } from './badJobs.ts';
import { backlog, burst, fifoBottleneck, largeJobs, prefetchHoarding, queueing, slowPolling } from './capacity.ts';
import { dispatchRateTooLow, noisyTenant, rateLimited } from './limits.ts';
import { withLogEvidence } from './logEvidence.ts';
import { ackBeforeWork, deadLetterExpiry, queueDataLost, retentionExpiry, tooFewDeliveries } from './losses.ts';
import {
  brokerOutage,
  noSpareWorkers,
  noWorkers,
  slowDependency,
  stalledWorker,
  waitingForRecovery,
} from './recovery.ts';
import { redelivery, slowRedelivery } from './redelivery.ts';
import { backoffTooLong, backoffTooShort, retryStorm, throttled, thunderingHerd, tooFewAttempts } from './retries.ts';
import { killedMidJob, sigtermIgnored } from './stops.ts';
import { duplicateSubmission, queueFull, queueUnreachable, submitTimeoutTooShort } from './submissions.ts';
import type { WorkQueueFailure } from './types.ts';
import { prefetchExpiry, retriesOutlastVisibility, visibilityTooShort } from './visibility.ts';

/** Among the failures that fit a run, the earlier one is tried first. General ones come after all specific ones. */
export const failures: readonly WorkQueueFailure[] = [
  deadLetterExpiry,
  wholeBatchRetry,
  sigtermIgnored,
  killedMidJob,
  ackBeforeWork,
  hungJob,
  jobTimeoutTooShort,
  prefetchExpiry,
  visibilityTooShort,
  poisonMessage,
  retryStorm,
  backoffTooShort,
  thunderingHerd,
  throttled,
  rateLimited,
  noisyTenant,
  // After the failures that keep a job in the queue, which a longer retention would only hide.
  retentionExpiry,
  retriesOutlastVisibility,
  tooFewAttempts,
  tooFewDeliveries,
  queueFull,
  submitTimeoutTooShort,
  queueUnreachable,
  duplicateSubmission,
  queueDataLost,

  redelivery,
  noWorkers,
  prefetchHoarding,
  fifoBottleneck,
  backoffTooLong,
  slowPolling,
  dispatchRateTooLow,
  burst,
  backlog,
  brokerOutage,
  noSpareWorkers,
  slowRedelivery,
  stalledWorker,
  slowDependency,
  deadLetteredPoison,
  queueing,
  waitingForRecovery,
  largeJobs,
].map(withLogEvidence);
