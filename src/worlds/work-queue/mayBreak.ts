import type { MayBreak } from '../../scenarios/mayBreak.ts';
import type { WorkQueue } from './types.ts';

/**
 * A queue delivers at least once. If a delivery, a delete or a submission takes too long or arrives twice, the job is done
 * twice, unless the result store recognises it.
 */
const TWICE = ['eachJobTakesEffectOnce'];
const LOST = ['noJobLost'];

/** The promises that each parameter can break. The others hold whatever its value. */
export const MAY_BREAK: MayBreak<WorkQueue> = {
  retryStrategy: [...LOST, ...TWICE],
  maxAttempts: LOST,
  retentionMs: LOST,
  deadLetterRetentionMs: LOST,
  failAfterMs: TWICE,
  processingMs: TWICE,
  itemSize: TWICE,
  heartbeatMs: TWICE,
  visibilityTimeoutMs: TWICE,
  submitTimeoutMs: TWICE,
  diskSyncMs: TWICE,
  dependencyConcurrency: TWICE,
  dependencyMs: TWICE,
  dependencyRefuseMs: TWICE,
  linkMs: TWICE,
  storeLinkMs: TWICE,
  linkJitterMs: TWICE,
  messageLossProbability: TWICE,
  messageDuplicationProbability: TWICE,
};
