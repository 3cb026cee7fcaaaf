import type { MayBreak } from '#engine/simulation/scenarios/mayBreak.ts';
import type { SharedState } from './types.ts';

const MAY_REPEAT = ['eachJobTakesEffectOnce'];
const MAY_REPEAT_OR_FORGET = [...MAY_REPEAT, 'noJobLost'];
const MAY_MISCOUNT = [...MAY_REPEAT, 'noLikeLost'];
const MAY_READ_STALE = ['noJobLost', 'jobFindsRow'];

/**
 * The invariants that each parameter can break. The default programs are racy, so timing is enough. The fixes leave
 * crashes open: a conditional claim or a unique key forgets the job, and a row lock or an inbox repeats its work.
 */
export const MAY_BREAK: MayBreak<SharedState> = {
  counting: MAY_MISCOUNT,
  isolation: MAY_MISCOUNT,
  claiming: MAY_REPEAT_OR_FORGET,
  scheduling: MAY_REPEAT_OR_FORGET,
  publishing: [...MAY_REPEAT_OR_FORGET, 'jobFindsRow'],
  claimTimeoutMs: MAY_REPEAT_OR_FORGET,
  inbox: MAY_REPEAT,
  idleTimeoutMs: MAY_REPEAT,
  apps: [...MAY_REPEAT_OR_FORGET, 'noLikeLost'],
  arrivalRatePerSecond: MAY_REPEAT,
  itemCount: MAY_MISCOUNT,
  processingMs: MAY_REPEAT,
  idempotent: MAY_REPEAT,
  autoCommit: [...MAY_MISCOUNT, 'noJobLost'],
  replicaLagMs: [...MAY_MISCOUNT, ...MAY_READ_STALE],
  readFrom: MAY_READ_STALE,
  waitForReplica: [...MAY_MISCOUNT, ...MAY_READ_STALE],
  failoverMs: MAY_MISCOUNT,
  likeKeys: MAY_MISCOUNT,
  notifying: MAY_MISCOUNT,
  restartPolicy: MAY_REPEAT,
};
