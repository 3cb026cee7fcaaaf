import type { MayBreak } from '#engine/simulation/scenarios/mayBreak.ts';
import type { Streams } from './types.ts';

const MAY_LOSE = ['noJobLost'];
const MAY_REORDER = ['customerOrderKept'];
const MAY_DELAY = ['noLongWait'];

/** A consumer that is removed from the group finishes its batch, while the next owner starts on the same records. */
const MAY_EVICT = ['eachJobTakesEffectOnce', 'oneConsumerPerPartition', ...MAY_DELAY];

/**
 * The invariants that each parameter can break in a run without faults. A commit mode, for example, loses or repeats
 * records only when a consumer crashes or is removed.
 */
export const MAY_BREAK: MayBreak<Streams> = {
  // A consumer that loses a lease finishes its batch, too.
  ownership: MAY_EVICT,
  consumers: MAY_DELAY,
  maxPollRecords: MAY_EVICT,
  maxPollIntervalMs: MAY_EVICT,
  sessionTimeoutMs: MAY_EVICT,
  heartbeatMs: MAY_EVICT,
  processingMs: MAY_EVICT,
  onFailure: [...MAY_LOSE, ...MAY_REORDER, ...MAY_DELAY],
  poisonItems: MAY_DELAY,
  poisonFailures: MAY_DELAY,
  partitions: MAY_DELAY,
  key: MAY_REORDER,
  retentionMs: MAY_LOSE,
  arrivalRatePerSecond: MAY_DELAY,
  hotKey: MAY_DELAY,
  linkMs: MAY_EVICT,
  maxWaitMs: MAY_DELAY,
};
