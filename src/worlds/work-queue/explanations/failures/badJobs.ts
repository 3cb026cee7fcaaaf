import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { maxOf } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { roundUp, timeoutFor } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { formatJobs, timeLink } from '#engine/narration/wording.ts';
import type { Params } from '../../model/parameters.ts';
import { acksBeforeWork, TIMED_OUT_REASON } from '../../model/protocol/worker.ts';
import { findDeadLetterExit } from '../deadLetters.ts';
import { blocksGroupForLong } from '../harms.ts';
import { crashesWorkers, describeCrashLoop, getCrashLoops } from './crashLoops.ts';
import { explainExtraTry } from './explain.ts';
import { formatLimit, formatTimes, getFailedAttempts, getPoisonIds, getTransientRate } from './failedAttempts.ts';
import {
  findMax,
  getAttemptMs,
  getFailureReason,
  getPlainAttemptMs,
  getPlainJobMs,
  getQueueTripMs,
  isVictim,
} from './jobs.ts';
import { attemptsFor, keepDeadLetters, MIN_DELIVERIES, USUAL_DELIVERIES } from './retryFixes.ts';
import type { WorkQueueDetection, WorkQueueEvidence, WorkQueueFailure } from './types.ts';
import { heartbeatFor, MAX_VISIBILITY_MS, renewsInTime } from './visibility.ts';

/* Single jobs that fail every time, or that run too long. */

/** A job hangs if it takes this many times as long as usual. */
const HUNG_FACTOR = 20;
/** A job timeout for equal jobs is this many times the usual job. */
const JOB_TIMEOUT_FACTOR = 5;
/** A limit above this many attempts sets no poison message aside in time. */
const MAX_POISON_ATTEMPTS = 20;

const POISON = 'A job that triggers a bug fails on every try (a “poison message”).';

export const wholeBatchRetry: WorkQueueFailure = {
  id: 'whole-batch-retry',
  harms: ['duplicates', 'deadLettered', 'open', 'wastedWorkMs', 'timeInSystemP95Ms', 'retries', 'recognised'],
  detect(run, harmId) {
    const batch = run.first('batchFailed', ({ data }) =>
      [...data.doneIds, ...data.unstartedIds].some((jobId) => isVictim(run, harmId, jobId)),
    );
    if (batch === undefined) return undefined;
    const { itemId, doneIds, unstartedIds } = batch.data;
    const others = formatCounted(doneIds.length + unstartedIds.length, 'other job');
    const done = doneIds.length > 0 ? ` The worker had already done ${formatJobs(doneIds)}.` : '';
    return {
      cause: `One failure fails the whole batch of up to ${run.setting('fetchCount', batch.id)} jobs. When job ${itemId} failed, ${others} went back to the queue.${done}`,
      explanation: `A worker takes jobs in batches, and one failure sends the whole batch back to the queue, even jobs that were fine. ${explainExtraTry(harmId)}`,
      fixes: [{ id: 'partial-batch-response', changes: { batchFailure: 'perJob' } }],
    };
  },
};

/** The median job, unless there are too few to tell. */
const getUsualJobMs = (run: WorkQueueEvidence): number => Math.max(run.usualJobMs, getPlainJobMs(run.parameters));

export const hungJob: WorkQueueFailure = {
  id: 'hung-job',
  harms: ['open', 'timeInSystemP95Ms'],
  detect(run) {
    const attempt = findMax(run.attempts, (candidate) => getAttemptMs(run, candidate));
    if (attempt === undefined) return undefined;
    const { jobTimeoutMs, itemSize } = run.getParametersAt(attempt.fromMs);
    const usualMs = getUsualJobMs(run);
    const blockedMs = Math.min(getAttemptMs(run, attempt), attempt.toMs - attempt.fromMs);
    if (itemSize !== 'constant' || blockedMs <= HUNG_FACTOR * usualMs) return undefined;
    const timeout =
      jobTimeoutMs === 0 ? 'there is no job timeout' : `the job timeout is ${formatExactMs(jobTimeoutMs)}`;
    return {
      cause: `Job ${attempt.jobId} blocked ${run.name(attempt.address)} for ${formatMs(blockedMs)}. A usual job takes ${formatMs(usualMs)}, and ${timeout}.`,
      explanation:
        'A worker was stuck on one job for far longer than usual. It does one job at a time, so it finished nothing meanwhile, and jobs had to wait.',
      fixes: [{ id: 'job-timeout', changes: { jobTimeoutMs: roundUp(JOB_TIMEOUT_FACTOR * usualMs) } }],
    };
  },
};

/** Keeps a job hidden for as long as its job timeout lets it run. */
function keepHidden(parameters: Params, jobTimeoutMs: number) {
  const { visibilityTimeoutMs, fetchCount } = parameters;
  const neededMs = roundUp(fetchCount * jobTimeoutMs + getQueueTripMs(parameters));
  if (renewsInTime(parameters) || neededMs <= visibilityTimeoutMs) return {};
  return neededMs <= MAX_VISIBILITY_MS
    ? { visibilityTimeoutMs: neededMs }
    : { heartbeatMs: heartbeatFor(visibilityTimeoutMs), fetchCount: 1 };
}

export const jobTimeoutTooShort: WorkQueueFailure = {
  id: 'job-timeout-too-short',
  harms: ['lost', 'duplicates', 'deadLettered', 'open', 'timeInSystemP95Ms', 'retries', 'recognised'],
  detect(run, harmId) {
    const stopped = getFailedAttempts(run).filter((attempt) => {
      const neededMs = getPlainAttemptMs(run, attempt);
      const { jobTimeoutMs, linkJitterMs, itemSize } = run.getParametersAt(attempt.fromMs);
      const hangs = itemSize === 'constant' && neededMs > HUNG_FACTOR * getUsualJobMs(run);
      return getFailureReason(attempt) === TIMED_OUT_REASON && neededMs + linkJitterMs >= jobTimeoutMs && !hangs;
    });
    const longest = findMax(
      stopped.filter(({ jobId }) => isVictim(run, harmId, jobId)),
      (attempt) => getPlainAttemptMs(run, attempt),
    );
    if (longest === undefined) return undefined;
    const parameters = run.getParametersAt(longest.fromMs);
    const neededMs = getPlainAttemptMs(run, longest);
    const jobTimeoutMs = timeoutFor(neededMs);
    return {
      cause: `Job ${longest.jobId} needs ${formatMs(neededMs)}, but the job timeout stops each attempt after ${formatExactMs(parameters.jobTimeoutMs)}. It stopped ${formatCounted(stopped.length, 'attempt')} in all.`,
      explanation: `A worker stops any job that runs past a time limit, even one that simply needs longer. ${explainExtraTry(harmId)}`,
      fixes: [{ id: 'longer-job-timeout', changes: { jobTimeoutMs, ...keepHidden(parameters, jobTimeoutMs) } }],
    };
  },
};

/** The queue counts only deliveries, so it can't stop a worker that retries at once. */
const retriesInWorkerForEver = ({ retryStrategy, maxAttempts }: Params): boolean =>
  retryStrategy === 'immediate' && (maxAttempts === 0 || maxAttempts > MAX_POISON_ATTEMPTS);

function describePoisonLimit(parameters: Params): string {
  const limit = formatLimit(parameters);
  if (parameters.maxReceiveCount > 0)
    return `It is retried ${limit ? `for up to ${limit}` : 'in the worker without end'}.`;
  return `With no dead-letter queue, it is ${limit ? `deleted after ${limit}` : 'retried without end'}.`;
}

function detectFailingPoison(run: WorkQueueEvidence, harmId: string): WorkQueueDetection | undefined {
  const failures = getFailedAttempts(run).filter(
    ({ jobId }) => getPoisonIds(run).has(jobId) && isVictim(run, harmId, jobId),
  );
  const failure = failures.find(({ toMs }) => {
    const parameters = run.getParametersAt(toMs);
    const { maxReceiveCount, maxAttempts, retryStrategy } = parameters;
    const isLimitHigh =
      Math.min(maxReceiveCount, maxAttempts || Infinity) > MAX_POISON_ATTEMPTS || blocksGroupForLong(parameters);
    return (
      !acksBeforeWork(retryStrategy) && (maxReceiveCount === 0 || isLimitHigh || retriesInWorkerForEver(parameters))
    );
  });
  if (failure === undefined) return undefined;
  const parameters = run.getParametersAt(failure.toMs);
  const { maxReceiveCount, maxAttempts, fifoGroups, returnTo, retryStrategy } = parameters;
  const own = failures.filter(({ jobId }) => jobId === failure.jobId);
  const change = run.first(
    'parameterChanged',
    (entry) => entry.data.name === 'maxReceiveCount' && getEntryMs(entry) > failure.toMs,
  );
  const be = run.setting('poisonMended') ? 'was' : 'is';
  const sentences = [
    `Job ${failure.jobId} ${be} a poison message, and failed ${formatTimes(own.length)}.`,
    change && maxReceiveCount === 0
      ? `There was no dead-letter queue until the change ${timeLink(change)}.`
      : describePoisonLimit(parameters),
    fifoGroups > 0 &&
      `A failing job blocks its FIFO group, and this one did for ${formatMs(own.at(-1)!.toMs - own[0]!.fromMs)}.`,
    fifoGroups === 0 &&
      returnTo === 'front' &&
      retryStrategy === 'requeue' &&
      'A failed job returns to the front of the queue.',
  ];
  // The limit must leave healthy jobs the attempts that they had, or need.
  const ownAttempts = maxAttempts <= MAX_POISON_ATTEMPTS && !blocksGroupForLong(parameters) ? maxAttempts : 0;
  const changes = {
    maxReceiveCount: Math.max(MIN_DELIVERIES, ownAttempts, attemptsFor(getTransientRate(run))),
    ...keepDeadLetters(parameters),
    ...(retriesInWorkerForEver(parameters) && ({ retryStrategy: 'exponential' } as const)),
  };
  return {
    cause: sentences.filter(Boolean).join(' '),
    explanation: `${POISON} Retrying can’t help, ${harmId === 'lost' ? 'and in the end the job was thrown away' : `so each new try only took up a worker, and ${fifoGroups > 0 ? 'the jobs behind it had to wait' : 'left the job unfinished'}`}.`,
    fixes: [{ id: 'dead-letter-queue', changes, trades: ['deadLettered'] }],
  };
}

function detectCrashingPoison(run: WorkQueueEvidence, harmId: string): WorkQueueDetection | undefined {
  const loop = getCrashLoops(run).find(({ jobId }) => isVictim(run, harmId, jobId));
  if (loop === undefined) return undefined;
  const fault = run
    .findFaults('crash')
    .find(({ addresses, fromMs }) =>
      loop.crashes.some(({ address, toMs }) => addresses.includes(address) && toMs === fromMs),
    );
  const parameters = run.getParametersAt(loop.crashes[0]!.toMs);
  // A worker that crashes can't count its attempts, so only the queue's limit applies.
  const { maxReceiveCount } = parameters;
  const neededDeliveries = Math.max(MIN_DELIVERIES, attemptsFor(getTransientRate(run)));
  const hasUsualLimit = maxReceiveCount > 0 && maxReceiveCount <= Math.max(USUAL_DELIVERIES, neededDeliveries);
  const changes = { maxReceiveCount: neededDeliveries, ...keepDeadLetters(parameters) };

  const limit =
    maxReceiveCount === 0 ? 'The queue has no delivery limit.' : `The delivery limit is ${maxReceiveCount}.`;
  const remedy = hasUsualLimit
    ? 'The limit ends that, by moving the job to the dead-letter queue.'
    : 'So limit the deliveries, and move the job to a dead-letter queue.';
  return {
    cause: `${describeCrashLoop(loop, run)} ${limit}`,
    explanation: `One job seems to crash the worker that takes it. A dead worker can’t report that, so the queue delivered the job again. ${explainExtraTry(harmId)}`,
    fault,
    fixes: [!hasUsualLimit && { id: 'dead-letter-queue', changes, trades: ['deadLettered'] }],
    advice: `A new worker would crash on it too. ${remedy} Each delivery until then costs a worker, so workers must restart automatically.`,
  };
}

export const poisonMessage: WorkQueueFailure = {
  id: 'poison-message',
  harms: ['lost', 'open', 'wastedWorkMs', 'timeInSystemP95Ms', 'retries'],
  detect(run, harmId) {
    // An attempt that fails with an error doesn't count as wasted work.
    const failing = harmId === 'wastedWorkMs' ? undefined : detectFailingPoison(run, harmId);
    return failing ?? detectCrashingPoison(run, harmId);
  },
};

function describePoison(ids: readonly number[], run: WorkQueueEvidence): string {
  const jobs = capitalize(formatJobs(ids));
  const conjugate = (one: string, many: string) =>
    ids.length === 1 ? `${jobs} ${one} a poison message` : `${jobs} ${many} poison messages`;
  if (run.setting('poisonMended')) return `${conjugate('was', 'were')}: every attempt failed until the bug was fixed.`;
  return `${conjugate('is', 'are')}: every attempt failed.`;
}

/** Says which dead letters have been redriven, and what is left to do for the others. */
function adviseOnDeadLetters(ids: readonly number[], run: WorkQueueEvidence): string {
  const redriven = ids.filter((id) => findDeadLetterExit(id, run)?.kind === 'itemEnqueued');
  const waiting = ids.filter((id) => findDeadLetterExit(id, run) === undefined);
  const areDone = redriven.every((id) => run.first('effectApplied', ({ data }) => data.itemId === id));
  const [was, is] = redriven.length === 1 ? ['was', 'is'] : ['were', 'are'];
  const recovery = `${capitalize(formatJobs(redriven))} ${was} redriven${areDone ? `, and ${is} done` : ''}.`;
  const sentences = redriven.length > 0 ? [recovery] : [];
  if (!run.setting('poisonMended') && (waiting.length > 0 || redriven.length === 0))
    sentences.push('Fix the bug or the job’s data, and then send it back to the queue (“redrive”).');
  else if (waiting.length > 0) sentences.push(`The bug is fixed, so redrive ${formatJobs(waiting)}.`);
  else if (redriven.length === 0) sentences.push('The bug is fixed, but no dead letter is left to redrive.');
  return sentences.join(' ');
}

export const deadLetteredPoison: WorkQueueFailure = {
  id: 'dead-lettered-poison',
  harms: ['deadLettered', 'timeInSystemP95Ms', 'retries'],
  isGeneral: true,
  detect(run) {
    const letters = run.all('itemDeadLettered');
    const poison = letters.filter(({ data }) => getPoisonIds(run).has(data.itemId) || crashesWorkers(run, data.itemId));
    if (2 * poison.length <= letters.length) return undefined;
    const ids = new Set(poison.map(({ data }) => data.itemId));
    const parameters = run.getParametersAt(getEntryMs(poison[0]!));
    const limit = formatLimit(parameters);
    const firstMs = (id: number) => run.attempts.find(({ jobId }) => jobId === id)!.fromMs;
    const loop = getCrashLoops(run).find(({ jobId }) => ids.has(jobId));
    return {
      cause: loop
        ? `${describeCrashLoop(loop, run)} The delivery limit is ${parameters.maxReceiveCount}.`
        : `${describePoison([...ids], run)}${limit ? ` The limit is ${limit}.` : ''}`,
      explanation: `${POISON} Retrying can’t help, so once its tries were used up, the queue set it aside for somebody to look at.`,
      advice: `Setting such a job aside is right. ${adviseOnDeadLetters([...ids], run)}`,
      expectedDelayMs: maxOf(poison.map((letter) => getEntryMs(letter) - firstMs(letter.data.itemId))),
    };
  },
};
