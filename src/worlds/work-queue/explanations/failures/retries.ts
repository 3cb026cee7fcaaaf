import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCount, formatCounted, formatShare } from '#common/format/format.ts';
import { maxOf, sum } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { MINUTE_MS, roundUp, SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { formatJobs } from '#engine/narration/wording.ts';
import { isRetryUnproven } from '#engine/simulation/log-evidence/errorGroup.ts';
import type { Params } from '../../model/parameters.ts';
import { waitsBetweenAttempts } from '../../model/protocol/waits.ts';
import { describeLoggedAttempts, findLoggedJob } from '../importedLog.ts';
import { explainExtraTry, explainOutage, formatGivenUp, formatTries } from './explain.ts';
import {
  describeOutage,
  findOutage,
  formatLimit,
  getPoisonIds,
  getThrottledAttempts,
  getTransientFailures,
  getTransientRate,
  keepFatal,
} from './failedAttempts.ts';
import { findMax, getHoldMs, isVictim } from './jobs.ts';
import { procedures } from './procedures.ts';
import { attemptsFor, attemptsToOutlast, backOff, keepGivenUp, raiseLimits } from './retryFixes.ts';
import type { WorkQueueAttempt, WorkQueueEvidence, WorkQueueFailure, WorkQueueFix } from './types.ts';

/* Healthy jobs fail for a while, and the retries come too soon, too late, together, or too few times. */

const HARMS = ['lost', 'deadLettered', 'open', 'timeInSystemP95Ms', 'retries'] as const;

const LONG_OUTAGE_ADVICE = `Retries can’t bridge an outage this long. ${procedures['stop-workers'].name}.`;

const retriesWithoutWait = ({ retryStrategy }: Params) => retryStrategy === 'immediate' || retryStrategy === 'requeue';

const allowsRetry = (parameters: Params) => waitsBetweenAttempts(parameters).waitsMs.length > 0;

/** During an outage, a job that waits is better off than one that is given up. */
const outlast = (parameters: Params, outageMs: number): WorkQueueFix | undefined => {
  const fix = backOff(parameters, outageMs);
  return fix && { ...fix, trades: ['open'] };
};

const getJobIds = (attempts: readonly WorkQueueAttempt[]) => attempts.map(({ jobId }) => jobId);

const hasVictim = (run: WorkQueueEvidence, harmId: string, failed: readonly WorkQueueAttempt[]): boolean =>
  failed.some(({ jobId }) => isVictim(run, harmId, jobId) && !getPoisonIds(run).has(jobId));

/** The longest time in which one job kept failing. */
function getLongestStreakMs(failed: readonly WorkQueueAttempt[]): number {
  const firstMs = new Map(failed.toReversed().map(({ jobId, fromMs }) => [jobId, fromMs]));
  return maxOf(failed.map(({ jobId, toMs }) => toMs - firstMs.get(jobId)!));
}

/** Throttling is a storm once its retries outnumber the jobs. */
function findThrottledSpell(run: WorkQueueEvidence) {
  const failed = getThrottledAttempts(run);
  if (Math.min(failed.length, run.metric('retries')) <= run.metric('arrivals')) return undefined;
  const { dependencyConcurrency, dependencyMs } = run.getParametersAt(failed[0]!.toMs);
  return {
    failed,
    durationMs: getLongestStreakMs(failed) + dependencyMs,
    sentence: `The photo store serves ${formatCounted(dependencyConcurrency, 'call')} at a time, and was full.`,
  };
}

export const retryStorm: WorkQueueFailure = {
  id: 'retry-storm',
  harms: HARMS,
  detect(run, harmId) {
    const outage = findOutage(run);
    const spell = outage ? { ...outage, sentence: describeOutage(outage) } : findThrottledSpell(run);
    const failed = spell?.failed.filter(({ toMs }) => retriesWithoutWait(run.getParametersAt(toMs))) ?? [];
    if (spell === undefined || !hasVictim(run, harmId, failed)) return undefined;
    const parameters = run.getParametersAt(failed[0]!.toMs);
    if (!allowsRetry(parameters)) return undefined;
    const fatalIds = getJobIds(keepFatal(run, failed));
    const limit = formatLimit(parameters);
    const end =
      fatalIds.length > 0 && limit ? ` ${capitalize(formatJobs(fatalIds))} reached the limit of ${limit}.` : '';
    const backoff = (outage ? outlast : backOff)(parameters, spell.durationMs);
    const trouble = outage ? explainOutage(outage) : 'The photo store was full, and refused calls.';
    const outcome =
      harmId === 'lost' || harmId === 'deadLettered'
        ? `jobs quickly used up their ${formatTries(parameters)} and were ${formatGivenUp(harmId)}`
        : 'they spent their time on tries that failed again, and jobs stayed unfinished';
    const count = outage?.logged ? '' : `, and ${formatCounted(failed.length, 'attempt')} failed`;
    return {
      cause: `${spell.sentence} A failed job is retried without a wait${count}.${end}`,
      explanation: `${trouble} Workers retried without waiting, so ${outcome}.`,
      fault: outage?.fault,
      fixes: [backoff, outage && harmId === 'lost' && keepGivenUp(parameters)],
      advice: backoff ? undefined : LONG_OUTAGE_ADVICE,
    };
  },
};

export const backoffTooShort: WorkQueueFailure = {
  id: 'backoff-too-short',
  harms: ['lost', 'deadLettered'],
  detect(run, harmId) {
    const outage = findOutage(run);
    const fatal = keepFatal(run, outage?.failed ?? []);
    if (outage === undefined || fatal.length === 0) return undefined;
    const parameters = run.getParametersAt(fatal[0]!.toMs);
    const limit = formatLimit(parameters);
    if ((retriesWithoutWait(parameters) && allowsRetry(parameters)) || limit === undefined) return undefined;
    const waitMs = sum(waitsBetweenAttempts(parameters).waitsMs);
    const waits = waitMs > 0 ? `, with waits that add up to about ${formatMs(waitMs)}` : '';
    const backoff = outlast(parameters, outage.durationMs);
    return {
      cause: `${describeOutage(outage)} A job gets only ${limit}${waits}. That was not enough for ${formatJobs(getJobIds(fatal))}.`,
      explanation: `${explainOutage(outage)} A job gets only ${formatTries(parameters)}, too few to outlast that, so jobs were ${formatGivenUp(harmId)}.`,
      fault: outage.fault,
      fixes: [backoff, keepGivenUp(parameters)],
      advice: backoff ? undefined : LONG_OUTAGE_ADVICE,
    };
  },
};

export const thunderingHerd: WorkQueueFailure = {
  id: 'thundering-herd',
  harms: HARMS,
  detect(run, harmId) {
    const outage = findOutage(run);
    const throttled = getThrottledAttempts(run);
    // A store that was full before the outage is too small, whatever the retries do.
    if (outage === undefined || throttled.some(({ toMs }) => toMs < outage.fromMs)) return undefined;
    const herd = new Set(getJobIds(outage.failed));
    const refused = throttled.filter(({ jobId }) => herd.has(jobId));
    const { retryStrategy, jitter, dependencyConcurrency } = run.getParametersAt(outage.toMs);
    if (!hasVictim(run, harmId, refused) || retryStrategy !== 'exponential' || jitter !== 'none') return undefined;
    return {
      cause: `The backoff has no jitter, so jobs that failed together in ${outage.text} came back together. The photo store serves ${formatCount(dependencyConcurrency)} at a time, and refused ${formatCounted(refused.length, 'call')} of theirs after it had recovered.`,
      explanation: `Jobs that failed together waited equally long, so they all came back together. That was too much for the photo store, which refused some. ${explainExtraTry(harmId)}`,
      fixes: [{ id: 'jitter', changes: { jitter: 'full' } }],
    };
  },
};

export const throttled: WorkQueueFailure = {
  id: 'throttled',
  harms: HARMS,
  detect(run, harmId) {
    const refused = getThrottledAttempts(run);
    if (!hasVictim(run, harmId, refused)) return undefined;
    const parameters = run.getParametersAt(refused[0]!.toMs);
    const { workers, dependencyConcurrency } = parameters;
    if (workers <= dependencyConcurrency) return undefined;
    const limit = formatLimit(parameters);
    return {
      cause: `${workers} workers call a photo store that serves ${dependencyConcurrency} at a time. It refused ${formatCounted(refused.length, 'call')}, and each refusal counts as a failed attempt.${limit ? ` A job gets ${limit}.` : ''}`,
      explanation: `The photo store serves only ${formatCounted(dependencyConcurrency, 'call')} at a time, but ${workers} workers call it, so it refused some calls. ${explainExtraTry(harmId)}`,
      fixes: [
        { id: 'limit-concurrency', changes: { workers: dependencyConcurrency }, trades: ['open'] },
        { id: 'raise-quota', changes: { dependencyConcurrency: maxOf(run.periods.map((period) => period.workers)) } },
      ],
    };
  },
};

export const tooFewAttempts: WorkQueueFailure = {
  id: 'too-few-attempts',
  harms: ['lost', 'deadLettered'],
  detect(run, harmId) {
    const fatal = keepFatal(run, getTransientFailures(run));
    if (fatal.length === 0) return undefined;
    const parameters = run.getParametersAt(fatal[0]!.toMs);
    const limit = formatLimit(parameters);
    if (limit === undefined) return undefined;
    const rate = getTransientRate(run);
    const limits = raiseLimits(parameters, attemptsFor(rate));
    const more: WorkQueueFix | false = Object.keys(limits).length > 0 && {
      id: 'more-attempts',
      changes: { ...limits, retryStrategy: 'exponential' },
      trades: ['open'],
    };
    const logged = describeLoggedAttempts(run, getJobIds(fatal));
    return {
      cause: logged
        ? `${logged} The simulation gives a job only ${limit}.`
        : `${formatShare(rate)} of the attempts fail, and a job gets only ${limit}. That was not enough for ${formatJobs(getJobIds(fatal))}.`,
      explanation: `Some tries fail at random, and a job gets only ${formatTries(parameters)}. A job that had no luck with that was ${formatGivenUp(harmId)}, although it could still have succeeded.`,
      fixes: [more, keepGivenUp(parameters)],
      advice: 'Give each job more tries, and find out why so many fail.',
    };
  },
};

/** A wait is too long if it is this many times the outage and the job together, and longer than `MIN_LONG_WAIT_MS`. */
const LONG_WAIT_FACTOR = 4;
const MIN_LONG_WAIT_MS = MINUTE_MS / 2;

export const backoffTooLong: WorkQueueFailure = {
  id: 'backoff-too-long',
  harms: ['open', 'timeInSystemP95Ms'],
  isGeneral: true,
  detect(run) {
    const canRecover = (jobId: number) =>
      !getPoisonIds(run).has(jobId) && !isRetryUnproven(findLoggedJob(run, jobId)?.evidence);
    const waits = run.all('workFailed', ({ data }) => canRecover(data.itemId));
    const longest = findMax(waits, ({ data }) => data.delayMs ?? 0);
    const waitMs = longest?.data.delayMs ?? 0;
    const outage = findOutage(run);
    const outageMs = outage?.durationMs ?? 0;
    const neededMs = outageMs + getHoldMs(run);
    if (longest === undefined || waitMs < Math.max(MIN_LONG_WAIT_MS, LONG_WAIT_FACTOR * neededMs)) return undefined;
    const parameters = run.getParametersAt(getEntryMs(longest));
    const { backoffBaseMs, backoffFactor, backoffCapMs } = parameters;
    const shorter = {
      backoffBaseMs: Math.min(backoffBaseMs, SECOND_MS),
      backoffFactor: 2,
      backoffCapMs: Math.min(backoffCapMs, Math.max(MIN_LONG_WAIT_MS, roundUp(outageMs))),
    };
    const attempts = attemptsToOutlast({ ...parameters, ...shorter }, outageMs);
    const trouble = outageMs > 0 && !outage?.logged ? `, although the outage lasted only ${formatMs(outageMs)}` : '';
    const logged = outage?.logged ? `${describeOutage(outage)} ` : '';
    return {
      cause: `${logged}Job ${longest.data.itemId} has to wait ${formatMs(waitMs)} for a retry${trouble}. The backoff has a base of ${formatExactMs(backoffBaseMs)}, a factor of ${backoffFactor} and a cap of ${formatExactMs(backoffCapMs)}.`,
      explanation:
        'After a failed try, a job waits before its next one. That wait was far longer than the trouble lasted, so the job sat idle when it could have run.',
      fixes: [
        attempts !== undefined && {
          id: 'shorter-backoff',
          changes: { ...shorter, ...raiseLimits(parameters, attempts) },
        },
      ],
      expectedDelayMs: longest.data.attempt * (waitMs + neededMs),
    };
  },
};
