import type { MayBreak } from '#engine/simulation/scenarios/mayBreak.ts';
import type { WorkQueue } from './types.ts';

/**
 * A queue delivers at least once. If a delivery, a delete or a submission takes too long or arrives twice, the job is done
 * twice, unless the result store recognises it.
 */
const MAY_DUPLICATE = ['eachJobTakesEffectOnce'];
const MAY_LOSE = ['noJobLost'];

/** The invariants that each parameter can break. The others hold whatever its value. */
export const MAY_BREAK: MayBreak<WorkQueue> = {
  retryStrategy: [...MAY_LOSE, ...MAY_DUPLICATE],
  maxAttempts: MAY_LOSE,
  retentionMs: MAY_LOSE,
  deadLetterRetentionMs: MAY_LOSE,
  failAfterMs: MAY_DUPLICATE,
  processingMs: MAY_DUPLICATE,
  itemSize: MAY_DUPLICATE,
  batchFailure: MAY_DUPLICATE,
  gracePeriodMs: MAY_DUPLICATE,
  onTerminate: MAY_DUPLICATE,
  heartbeatMs: MAY_DUPLICATE,
  visibilityTimeoutMs: MAY_DUPLICATE,
  submitTimeoutMs: MAY_DUPLICATE,
  diskSyncMs: MAY_DUPLICATE,
  dependencyConcurrency: MAY_DUPLICATE,
  dependencyRatePerSecond: MAY_DUPLICATE,
  dependencyMs: MAY_DUPLICATE,
  dependencyRefuseMs: MAY_DUPLICATE,
  linkMs: MAY_DUPLICATE,
  storeLinkMs: MAY_DUPLICATE,
  linkJitterMs: MAY_DUPLICATE,
  messageLossProbability: MAY_DUPLICATE,
  messageDuplicationProbability: MAY_DUPLICATE,
};
