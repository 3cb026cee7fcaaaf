import { HEADROOM } from '#engine/failures/formulas.ts';
import { batchTooSmall, burst, consumerLag, hotPartition, tooFewPartitions } from './capacity.ts';
import { redelivery, replay, writeRetried, zombieConsumer } from './duplicates.ts';
import {
  deadLetteredPoison,
  keyBreaksOrder,
  poisonBlocksPartition,
  retryBreaksOrder,
  retryDelay,
  transientDeadLettered,
} from './failedRecords.ts';
import { leaseExpired, leaseStolen, leaseTakeover } from './leases.ts';
import { commitBeforeProcessing, failedRecordSkipped, logLost, offsetOutOfRange, resetSkipsRecords } from './losses.ts';
import { withOffsetResetCaveat } from './offsetResetCaveat.ts';
import { queueing } from './queueing.ts';
import { eagerRebalance, partitionsMoved, rareHeartbeats, restartRebalances, slowRebalance } from './rebalances.ts';
import {
  blockedHandler,
  brokerUnreachable,
  consumerAway,
  consumersStopped,
  slowConsumer,
  slowHandler,
  uncommittedLag,
} from './stalls.ts';
import {
  batchOutlastsSession,
  crashDetection,
  maxPollExceeded,
  sessionTooShort,
  staticMemberGone,
} from './timeouts.ts';
import { getWorstWaitMs } from './timing.ts';
import type { StreamsFailure } from './types.ts';

/** The lag is a count, so the engine can't hold it against `expectedDelayMs`. The age of its oldest record stands in for it. */
const withBoundedLag = (failure: StreamsFailure): StreamsFailure => ({
  ...failure,
  detect(run, harmId) {
    const detection = failure.detect(run, harmId);
    if (harmId !== 'lag' || detection?.expectedDelayMs === undefined) return detection;
    return getWorstWaitMs(run, harmId) <= HEADROOM * detection.expectedDelayMs ? detection : undefined;
  },
});

/** Among the failures that fit a run, the earlier one is tried first. General ones come after all specific ones. */
export const failures: readonly StreamsFailure[] = [
  offsetOutOfRange,
  failedRecordSkipped,
  commitBeforeProcessing,
  logLost,
  resetSkipsRecords,
  replay,
  maxPollExceeded,
  batchOutlastsSession,
  poisonBlocksPartition,
  transientDeadLettered,
  keyBreaksOrder,
  retryBreaksOrder,
  zombieConsumer,
  leaseStolen,
  leaseExpired,
  writeRetried,
  sessionTooShort,
  uncommittedLag,
  hotPartition,
  batchTooSmall,
  slowRebalance,
  restartRebalances,

  blockedHandler,
  redelivery,
  deadLetteredPoison,
  burst,
  consumersStopped,
  tooFewPartitions,
  consumerLag,
  staticMemberGone,
  crashDetection,
  brokerUnreachable,
  leaseTakeover,
  consumerAway,
  slowConsumer,
  rareHeartbeats,
  eagerRebalance,
  partitionsMoved,
  retryDelay,
  slowHandler,
  queueing,
]
  .map(withBoundedLag)
  .map(withOffsetResetCaveat);
