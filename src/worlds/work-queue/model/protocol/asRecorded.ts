import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Env } from '#engine/simulation/kernel/types.ts';
import type { RecordedAttempt, RecordedOutcomes } from '../../../common/model/recordedJobs.ts';
import { attemptFails, TRANSIENT_REASON } from '../../../common/model/workItem.ts';
import type { Params } from '../parameters.ts';
import type { LeasedJob } from './leasedJob.ts';
import { getRetryStrategy } from './retries/index.ts';
import type { AfterFailure } from './retryStrategy.ts';

/*
 * How a worker treats a job of an imported log (`worlds/common/model/recordedJobs.ts`). While `asRecorded` is on, each attempt is replayed from
 * the log. After that, the parameters decide what follows a failure, but the job keeps its recorded duration.
 */

export const RECORDED_REASON = 'it failed in your log, too';
export const REPEATED_REASON = 'the job ran again, and the replay can’t finish it twice';
const ASSUMED_REASON = 'we assume so, because no outcome was logged';
/** Longer than any run. */
export const NEVER_MICROS = 1e12;

/** How long an attempt takes, and why it fails at the end of that time, if it does. */
export type PlannedAttempt = Pick<LeasedJob, 'workMicros' | 'fatedReason'>;

function findReplayedReason({ end, isAssumed }: RecordedAttempt): string | undefined {
  if (end === 'done') return undefined;
  if (end === 'repeated') return REPEATED_REASON;
  return isAssumed ? ASSUMED_REASON : RECORDED_REASON;
}

/** Once the replay has ended, `failureProbability` applies to imported jobs too. */
export function recordedAttempt(
  id: number,
  { asItWas, own }: RecordedOutcomes,
  attempt: number,
  env: Env<Params>,
): PlannedAttempt {
  const { parameters } = env;
  const before = parameters.asRecorded ? asItWas[attempt - 1] : undefined;
  if (before !== undefined)
    return {
      workMicros: before.end === 'unknown' ? NEVER_MICROS : before.workMicros,
      fatedReason: findReplayedReason(before),
    };
  const next = own[Math.min(attempt, own.length) - 1];
  const workMicros = next?.workMicros ?? msToMicros(parameters.processingMs);
  if (!attemptFails(id, attempt, parameters.failureProbability, env))
    return { workMicros, fatedReason: next?.fails === true ? RECORDED_REASON : undefined };
  const failAfterMs = parameters.failAfterMs;
  return { workMicros: failAfterMs > 0 ? msToMicros(failAfterMs) : workMicros, fatedReason: TRANSIENT_REASON };
}

/** In a replay, a job is retried only if the log retried it, and no later than there. A pending retry stays in the queue. */
export function decideAsRecorded(
  decided: AfterFailure,
  { item, attempt, strategy }: LeasedJob,
  env: Env<Params>,
): AfterFailure {
  if (!env.parameters.asRecorded || item.recorded === undefined) return decided;
  const next = item.recorded.asItWas[attempt];
  if (next === undefined && item.recorded.asItWas[attempt - 1]?.end === 'failedAtShutdown')
    return { do: 'release', delayMs: 0 };
  if (next === undefined && item.recorded.awaitsRetry)
    return { do: 'release', delayMs: decided.do === 'release' ? decided.delayMs : 0 };
  if (next === undefined) return { do: getRetryStrategy(strategy).deletes === 'beforeWork' ? 'abandon' : 'giveUp' };
  const waitedMs = Math.max(0, Math.floor((next.startMicros - env.elapsedMicros) / 1_000));
  return { do: 'release', delayMs: decided.do === 'release' ? Math.min(decided.delayMs, waitedMs) : 0 };
}
