import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted, formatRate } from '#common/format/format.ts';
import { maxOf, round1, sumBy } from '#common/utils/math.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import { describeDrain, estimateDrain } from '#engine/failures/drain.ts';
import { SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { capacityFor, HEADROOM, SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import type { Params } from '../../model/parameters.ts';
import { getTransientRate } from './failedAttempts.ts';
import {
  findMax,
  getAttemptMs,
  getBufferedMs,
  getDeliveries,
  getHoldMs,
  getLongestJobMs,
  getPlainJobMs,
} from './jobs.ts';
import { procedures } from './procedures.ts';
import type { WorkQueueDetection, WorkQueueEvidence, WorkQueueFailure, WorkQueueFix } from './types.ts';

/* Jobs wait although nothing fails: the workers are too few, or can't get at them. */

export const WAITS = ['open', 'quietWaitMs', 'timeInSystemP95Ms'] as const;

/** Jobs are a burst if they arrive in less than this share of the time that they need. */
const BURST_SHARE = 0.1;
const MAX_LONG_POLL_MS = 20 * SECOND_MS;

/** The engine bounds only delays by `expectedDelayMs`. This also keeps advice from explaining much older unfinished jobs. */
export function ifOldestFits(
  run: WorkQueueEvidence,
  harmId: string,
  detection: WorkQueueDetection & { readonly expectedDelayMs: number },
): WorkQueueDetection | undefined {
  const ageMs = run.metric('ageOfOldestMs');
  const isTooOld = harmId === 'open' && ageMs > HEADROOM * detection.expectedDelayMs;
  return isTooOld ? undefined : detection;
}

const isImported = (run: WorkQueueEvidence): boolean => run.recorded.scenario.start !== undefined;

/** How long a job keeps a worker busy, with its fetch and its retries after transient failures. */
function getBusyMs(run: WorkQueueEvidence, parameters: Params, size = 1): number {
  const { linkMs, linkJitterMs, diskSyncMs, fetchCount, retryStrategy, maxAttempts } = parameters;
  const attempts = retryStrategy === 'none' ? 1 : Math.min(maxAttempts || Infinity, 1 / (1 - getTransientRate(run)));
  const tripMs = 2 * linkMs + linkJitterMs + diskSyncMs;
  const deleteMs = retryStrategy === 'none' ? tripMs : 0;
  return (
    (Number.isFinite(attempts) ? attempts : 1) * (getPlainJobMs(parameters, size) + tripMs / fetchCount + deleteMs)
  );
}

/** When each job arrived, and how much work it brought. A log's jobs have durations of their own. */
const getArrivals = cacheByRun((run: WorkQueueEvidence) => {
  const loggedMs = new Map<number, number>();
  for (const attempt of isImported(run) ? run.attempts : [])
    loggedMs.set(attempt.jobId, (loggedMs.get(attempt.jobId) ?? 0) + getAttemptMs(run, attempt));
  const plainMs = new Map(run.periods.map((period) => [period, [0, 1].map((size) => getBusyMs(run, period, size))]));
  return run.all('itemCreated').map((entry) => {
    const atMs = getEntryMs(entry);
    const parameters = run.getParametersAt(atMs);
    const [fixedMs = 0, ordinaryMs = 0] = plainMs.get(parameters)!;
    const workMs = loggedMs.get(entry.data.itemId) ?? fixedMs + (ordinaryMs - fixedMs) * entry.data.size;
    return { atMs, parameters, size: entry.data.size, workMs };
  });
});

/** The longest wait for a free worker that the arrivals alone explain (Lindley's recursion), and the settings then. */
function findLongestQueueing(run: WorkQueueEvidence, workers?: number) {
  let [backlogMs, lastMs] = [0, 0];
  let longest = { waitMs: 0, parameters: run.parameters };
  for (const { atMs, parameters, workMs } of getArrivals(run)) {
    const count = workers ?? Math.max(1, parameters.workers);
    backlogMs = Math.max(0, backlogMs - count * (atMs - lastMs));
    if (backlogMs / count > longest.waitMs) longest = { waitMs: backlogMs / count, parameters };
    backlogMs += workMs;
    lastMs = atMs;
  }
  return longest;
}

const getQueueingMs = (run: WorkQueueEvidence, workers?: number): number => findLongestQueueing(run, workers).waitMs;

/** For each period of the settings in which jobs arrived: how many workers they keep busy (Little's law). */
const getLoads = cacheByRun((run: WorkQueueEvidence) => {
  const arrivals = getArrivals(run);
  if (isImported(run)) {
    const spanMs = Math.max(1, arrivals.at(-1)!.atMs - arrivals[0]!.atMs);
    const busyMs = sumBy(arrivals, ({ workMs }) => workMs) / arrivals.length;
    return [{ parameters: run.parameters, perSecond: (SECOND_MS * arrivals.length) / spanMs, busyMs }].map(withLoad);
  }
  const periods = new Set(arrivals.map(({ parameters }) => parameters));
  return [...periods]
    .map((parameters) => ({
      parameters,
      perSecond: parameters.arrivalRatePerSecond,
      busyMs: getBusyMs(run, parameters),
    }))
    .map(withLoad);

  function withLoad(period: { parameters: Params; perSecond: number; busyMs: number }) {
    // A few jobs can't keep more workers busy than there are jobs.
    const { arrivalRatePerSecond } = period.parameters;
    const jobCount = arrivals.filter(
      ({ parameters }) => parameters.arrivalRatePerSecond === arrivalRatePerSecond,
    ).length;
    return { ...period, jobCount, load: Math.min(jobCount, (period.perSecond * period.busyMs) / SECOND_MS) };
  }
});

export const getPeakLoad = (run: WorkQueueEvidence): number => maxOf(getLoads(run).map(({ load }) => load));

/** The jobs of the run, if nearly all arrived at once. */
function findBurst(run: WorkQueueEvidence) {
  const arrivals = getArrivals(run);
  const [first] = arrivals;
  if (first === undefined) return undefined;
  const count = arrivals.length;
  const getMeanMs = (parameters: Params) =>
    sumBy(arrivals, ({ size, workMs }) => (isImported(run) ? workMs : getBusyMs(run, parameters, size))) / count;
  const drain = estimateDrain(run, { fromMs: first.atMs, jobCount: count }, (parameters) => ({
    workers: parameters.workers,
    jobMs: getMeanMs(parameters),
  }));
  if (drain.durationMs === Infinity || count <= HEADROOM * drain.mostWorkers) return undefined;
  const spanMs = arrivals[Math.floor((1 - BURST_SHARE) * (arrivals.length - 1))]!.atMs - arrivals[0]!.atMs;
  const shortestMs = sumBy(arrivals, ({ workMs }) => workMs) / drain.mostWorkers;
  const hasEnded = arrivals.at(-1)!.atMs < run.endMs / 2;
  const totalMs = arrivals.at(-1)!.atMs - arrivals[0]!.atMs;
  return hasEnded && spanMs < BURST_SHARE * shortestMs ? { count, totalMs, drain } : undefined;
}

/** The period in which the jobs most exceed what the workers can do. */
export function findOverload(run: WorkQueueEvidence) {
  const overloads = getLoads(run).filter(
    ({ load, jobCount, parameters }) =>
      parameters.workers > 0 && load >= parameters.workers && jobCount > parameters.workers,
  );
  const worst = findMax(overloads, ({ load, parameters }) => load / parameters.workers);
  if (worst === undefined) return undefined;
  const { load, parameters, perSecond, busyMs } = worst;
  const { workers } = parameters;
  const need =
    load < worst.jobCount
      ? `At ${formatRate(perSecond)} and ${formatMs(busyMs)} for each, the jobs keep ${round1(load)} workers busy`
      : `${formatCounted(load, 'job')} arrived within the ${formatMs(busyMs)} that one takes. Each needs a worker`;
  return {
    ...worst,
    isLasting: parameters === run.periods.at(-1) && parameters.itemCount === 0,
    sentence: `${need}, and there ${workers === 1 ? 'is only 1' : `are only ${workers}`}.`,
  };
}

/** No more workers than jobs are of any use. */
const workersFor = (run: WorkQueueEvidence, load: number): number =>
  Math.min(capacityFor(load), getArrivals(run).length);

/** More workers than the photo store serves would only be refused, so its capacity has to grow with them. */
export function addWorkers(run: WorkQueueEvidence, load: number, spares = 0): WorkQueueFix | false {
  const workers = workersFor(run, load) + spares;
  const { dependencyConcurrency } = run.parameters;
  if (run.periods.every((period) => period.workers >= workers)) return false;
  const storeLoad = maxOf(
    getLoads(run).map(({ perSecond, parameters }) => (perSecond * parameters.dependencyMs) / SECOND_MS),
  );
  return dependencyConcurrency > 0 && dependencyConcurrency < Math.min(workers, capacityFor(storeLoad))
    ? { id: 'raise-quota', changes: { workers, dependencyConcurrency: workers } }
    : { id: 'more-workers', changes: { workers: Math.max(workers, run.parameters.workers) } };
}

/** Whether a healthy worker was idle for at least half of a period. */
function hadIdleWorker(run: WorkQueueEvidence, fromMs: number, toMs: number): boolean {
  const busyMs = sumBy(run.attempts, (attempt) =>
    Math.max(0, Math.min(attempt.toMs, toMs) - Math.max(attempt.fromMs, fromMs)),
  );
  const silent = run.findFaults(SILENCING_FAULTS, { fromMs, toMs }).length;
  return busyMs <= (run.getParametersAt(fromMs).workers - silent - 0.5) * (toMs - fromMs);
}

export const prefetchHoarding: WorkQueueFailure = {
  id: 'prefetch-hoarding',
  harms: WAITS,
  isGeneral: true,
  strandsJobs: true,
  detect(run) {
    const started = getDeliveries(run).filter(({ attempts }) => attempts.length > 0);
    const delivery = findMax(started, (candidate) => getBufferedMs(run, candidate));
    if (delivery === undefined) return undefined;
    const waitMs = getBufferedMs(run, delivery);
    const startMs = delivery.attempts[0]!.fromMs;
    const { fetchCount } = run.getParametersAt(delivery.fromMs);

    if (fetchCount === 1 || waitMs < run.usualJobMs / 2 || !hadIdleWorker(run, startMs - waitMs, startMs))
      return undefined;
    return {
      cause: `A worker fetches up to ${fetchCount} jobs at a time. Job ${delivery.jobId} waited ${formatMs(waitMs)} in the buffer of ${run.name(delivery.worker)}, while other workers had nothing to do.`,
      explanation:
        'A worker takes several jobs at a time, but does them one by one. Nobody else can take the jobs that it holds, so they waited although another worker was free.',
      fixes: [{ id: 'smaller-batch', changes: { fetchCount: 1 } }],
      expectedDelayMs: waitMs + getHoldMs(run),
    };
  },
};

export const fifoBottleneck: WorkQueueFailure = {
  id: 'fifo-bottleneck',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const { fifoGroups } = run.parameters;
    const workers = maxOf(run.periods.map((period) => period.workers));
    const load = getPeakLoad(run);
    if (fifoGroups === 0 || fifoGroups > workers) return undefined;
    const waitMs = getQueueingMs(run, fifoGroups);
    const isOverloaded = fifoGroups < load;
    const slowsPeaks = waitMs - getQueueingMs(run, workers) > getLongestJobMs(run);
    if (!isOverloaded && !slowsPeaks) return undefined;

    const needed = isOverloaded ? workersFor(run, load) : workers;
    const effect = isOverloaded
      ? `The jobs need ${round1(load)} at a time, so more workers alone don’t help.`
      : `So only ${fifoGroups} of the ${workers} workers can work off a burst.`;
    return {
      cause: `The FIFO queue has ${formatCounted(fifoGroups, 'group')}, and only one job of a group is in flight at a time. ${effect}`,
      explanation: `To keep jobs in order, the queue delivers only one job of each group at a time. With just ${formatCounted(fifoGroups, 'group')}, too few jobs could run side by side, so the rest had to wait.`,
      fixes: [{ id: 'more-groups', changes: { fifoGroups: HEADROOM * needed, workers: Math.max(workers, needed) } }],
      expectedDelayMs: waitMs + getHoldMs(run),
    };
  },
};

export const burst: WorkQueueFailure = {
  id: 'burst',
  harms: WAITS,
  isGeneral: true,
  detect(run, harmId) {
    const found = findBurst(run);
    if (found === undefined) return undefined;
    const { count, totalMs, drain } = found;
    return ifOldestFits(run, harmId, {
      cause: `${formatCounted(count, 'job')} arrived ${totalMs > 0 ? `within ${formatMs(totalMs)}` : 'at the same time'}. ${describeDrain(drain, { job: 'job', worker: 'worker' })}`,
      explanation:
        'Many jobs arrived in a short time. A worker does one job at a time, so most of them had to wait in the queue for their turn.',
      advice: `A queue is meant to absorb that. ${formatProcedure(procedures['bulk-queue'])}`,
      expectedDelayMs: drain.durationMs,
    });
  },
};

export const backlog: WorkQueueFailure = {
  id: 'backlog',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const overload = findOverload(run);
    return (
      overload && {
        cause: overload.sentence,
        explanation: `Jobs arrived faster than ${formatCounted(overload.parameters.workers, 'worker')} could finish them. The extra jobs piled up in the queue, so new ones waited longer and longer.`,
        fixes: [addWorkers(run, getPeakLoad(run))],
        adviceWithFixes:
          run.parameters.queueCapacity === 0
            ? `The queue has no limit. ${formatProcedure(procedures.backpressure)}`
            : undefined,
        expectedDelayMs: getQueueingMs(run) + HEADROOM * Math.max(overload.busyMs, getHoldMs(run)),
      }
    );
  },
};

export const slowPolling: WorkQueueFailure = {
  id: 'slow-polling',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const pollIntervalMs = maxOf(run.periods.map((period) => period.pollIntervalMs));
    const minWaitMs = getPlainJobMs(run.parameters) / 2;
    if (pollIntervalMs <= minWaitMs) return undefined;
    const deliveredMs = new Map(
      getDeliveries(run)
        .toReversed()
        .map(({ jobId, fromMs }) => [jobId, fromMs]),
    );
    const waiting = run.first('itemEnqueued', (entry) => {
      const [fromMs, toMs] = [getEntryMs(entry), deliveredMs.get(entry.data.itemId) ?? run.endMs];
      return (
        toMs - fromMs > minWaitMs &&
        !run.findFault(SILENCING_FAULTS, { fromMs, toMs }) &&
        hadIdleWorker(run, fromMs, toMs)
      );
    });
    if (waiting === undefined) return undefined;
    // A worker may still be sleeping for an interval that has since been set to 0.
    const intervalMs = run.getParametersAt(getEntryMs(waiting)).pollIntervalMs || pollIntervalMs;
    return {
      cause: `A worker that finds the queue empty waits ${formatExactMs(intervalMs)} before it asks again. So job ${waiting.data.itemId} waited although a worker was idle.`,
      explanation:
        'A worker that finds the queue empty takes a break before it asks again. A job that arrived during that break had to wait, although the worker was free.',
      fixes: [{ id: 'long-polling', changes: { longPollMs: MAX_LONG_POLL_MS, pollIntervalMs: 0 } }],
      expectedDelayMs: pollIntervalMs + getQueueingMs(run) + getHoldMs(run),
    };
  },
};

export const queueing: WorkQueueFailure = {
  id: 'queueing',
  harms: WAITS,
  isGeneral: true,
  detect(run, harmId) {
    const { waitMs, parameters } = findLongestQueueing(run);
    const { workers } = parameters;
    const load = getLoads(run).find((period) => period.parameters === parameters)?.load ?? getPeakLoad(run);
    if (workers === 0 || waitMs < getLongestJobMs(run) || findOverload(run)) return undefined;
    return ifOldestFits(run, harmId, {
      cause: `On average the jobs keep ${round1(load)} of ${formatCounted(workers, 'worker')} busy. But the work comes unevenly, so a job can wait about ${formatMs(waitMs)} for a free one.`,
      explanation:
        'There are enough workers on average, but the work comes unevenly. Whenever no worker was free, new jobs had to wait in the queue.',
      fixes: [addWorkers(run, getPeakLoad(run))],
      advice: 'The workers catch up after each peak. If that wait matters, run enough of them for the peaks.',
      expectedDelayMs: waitMs + getHoldMs(run),
    });
  },
};

export const largeJobs: WorkQueueFailure = {
  id: 'large-jobs',
  harms: ['timeInSystemP95Ms'],
  isGeneral: true,
  detect(run) {
    const longestMs = getLongestJobMs(run);
    const usualMs = Math.min(run.usualJobMs, getPlainJobMs(run.parameters));
    const isUneven = isImported(run) || run.periods.some(({ itemSize }) => itemSize !== 'constant');
    if (!isUneven || longestMs < HEADROOM * usualMs || run.findFault('slow')) return undefined;
    return {
      cause: `The jobs differ in size. A usual one takes ${formatMs(run.usualJobMs)}, and the largest ${formatMs(longestMs)}.`,
      explanation:
        'Some jobs are much larger than the rest. They take a long time even if a worker starts on them immediately.',
      advice: 'No setting of the queue makes a job faster. Split the large jobs, or give them a queue of their own.',
      expectedDelayMs: getHoldMs(run),
    };
  },
};
