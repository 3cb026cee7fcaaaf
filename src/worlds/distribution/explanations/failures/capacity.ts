import { capacityFor, HEADROOM, TARGET_UTILISATION } from '../../../../failures/formulas.ts';
import { formatExactMs, formatMs } from '../../../../format/duration.ts';
import { formatCounted, formatShare } from '../../../../format/format.ts';
import { getEntryMs } from '../../../../narration/runEvents.ts';
import { timeLink } from '../../../../narration/wording.ts';
import { maxOf } from '../../../../utils/math.ts';
import { capitalize } from '../../../../utils/text.ts';
import { usesAutoscaler } from '../../model/protocol/autoscaler.ts';
import { getCopyId, getPolicy } from '../../model/protocol/index.ts';
import { addWorkers, getClientTimeoutMs, ignoresLoad, LEAST_OUTSTANDING, SHARED_QUEUE, shedLoad } from './fixes.ts';
import {
  compareLoad,
  describeLoad,
  findPeak,
  findSpike,
  getCapacity,
  getLastingPhases,
  getLongestRequestMs,
  getLongestWorkMs,
  getTravelMs,
  getUtilisation,
  getWorkMsByJob,
  type Phase,
} from './load.ts';
import { findTotalOutage, findWorkerFaults, isDuring } from './outages.ts';
import {
  CONGESTION_HARMS,
  type DistributionEvidence,
  type DistributionFailure,
  type DistributionFix,
} from './types.ts';

/* Healthy workers, but too few of them, or badly used. */

/** A burst has at least this many jobs, within this share of a usual job's time. */
const MIN_BURST_JOBS = 6;
const BURST_SHARE = 0.1;
/** Below this, jobs of one size rarely wait. */
const MIN_QUEUEING_UTILISATION = 0.5;

export const limitTooLow: DistributionFailure = {
  id: 'limit-too-low',
  harms: CONGESTION_HARMS,
  detect(run, harmId) {
    const first = run.first(['jobRefused', 'jobHeldBack'], ({ data }) => !('hasNoWorker' in data));
    const peak = findPeak(run, ({ parameters }) => parameters.openJobsLimit === first?.data.limit);
    if (first === undefined || peak === undefined) return undefined;
    // Timeouts that began before the limit stopped any job have another cause.
    if (harmId === 'gaveUp' && run.first('clientGaveUp', ({ id }) => id < first.id)) return undefined;
    const { limit } = first.data;
    const workers = getCapacity(peak.parameters);
    // A job also counts while it and its answer travel.
    const keepsAllBusy = Math.ceil(workers * (1 + (2 * peak.parameters.linkMs) / peak.jobMs));
    const needed = Math.max(HEADROOM * workers, keepsAllBusy);
    // A limit that an overload or a fault fills is doing its job, unless it is below the number of workers.
    const faultsThen = run.faults.filter((fault) => isDuring(first, fault));
    const isCalm = getUtilisation(peak) < 1 && faultsThen.length === 0;
    if (limit >= (isCalm ? needed : workers)) return undefined;
    const pool = usesAutoscaler(peak.parameters)
      ? `the autoscaler may run ${workers} workers`
      : `the pool has ${formatCounted(workers, 'worker')}`;
    return {
      cause: `The concurrency limit is ${limit}, although ${pool}. It counts the jobs that are in work, waiting or on their way, and first stopped a job ${timeLink(first)}.`,
      fixes: [{ id: 'higher-limit', changes: { openJobsLimit: needed } }],
    };
  },
};

export const overload: DistributionFailure = {
  id: 'overload',
  harms: [...CONGESTION_HARMS, 'takenOut'],
  isGeneral: true,
  detect(run) {
    const peak = findPeak(run, ({ parameters }) => !usesAutoscaler(parameters));
    if (peak === undefined || getUtilisation(peak) < 1) return undefined;
    const { openJobsLimit } = peak.parameters;
    const moreWorkers = addWorkers(run);
    // The old limit would leave the new workers idle.
    const limit = openJobsLimit > 0 && { openJobsLimit: Math.max(openJobsLimit, HEADROOM * capacityFor(peak.load)) };
    return {
      cause: `${compareLoad(peak)}.`,
      fixes: [moreWorkers && { ...moreWorkers, changes: { ...moreWorkers.changes, ...limit } }, shedLoad(peak)],
    };
  },
};

export const noSpareCapacity: DistributionFailure = {
  id: 'no-spare-capacity',
  harms: CONGESTION_HARMS,
  detect(run) {
    // One more worker is no answer to faults that take away all of them.
    if ((findTotalOutage(run)?.count ?? 1) > 1) return undefined;
    const stops = run.findFaults(['deploy', 'terminate']).map((fault) => ({ fault, missing: 1 }));
    const outages = findWorkerFaults(run).map(({ fault, workers }) => ({ fault, missing: workers.length }));
    const absences = [...stops, ...outages].toSorted(
      (a, b) => run.faults.indexOf(a.fault) - run.faults.indexOf(b.fault),
    );
    for (const { fault, missing } of absences) {
      const peak = findPeak(run, ({ fromMs, toMs }) => fromMs <= fault.toMs && toMs >= fault.fromMs);
      const { workers } = run.getParametersAt(fault.fromMs);

      if (peak === undefined || peak.load >= workers || peak.load < workers - missing || missing > 1) continue;
      const left = workers - missing;
      return {
        cause: `${describeLoad(peak)}. ${capitalize(fault.text)} left ${left === 0 ? 'none' : `only ${left} of ${workers}`} for a time.`,
        fault,
        fixes: [addWorkers(run, missing)],
      };
    }
    return undefined;
  },
};

/** The job that waited longest at a worker while a job that was sent later started on another. */
function findOvertakenJob(run: DistributionEvidence) {
  const starts = new Map(run.all('workStarted').map((start) => [getCopyId(start.data), start]));
  let earliestLaterStartMs = Infinity;
  let worst: { readonly jobId: number; readonly worker: string; readonly waitMs: number } | undefined;
  for (const job of run.all('jobDispatched').toReversed()) {
    const start = starts.get(getCopyId(job.data));
    if (start === undefined) continue;
    const waitMs = getEntryMs(start) - getEntryMs(job);
    if (earliestLaterStartMs < getEntryMs(start) && waitMs > (worst?.waitMs ?? 0))
      worst = { jobId: job.data.itemId, worker: job.data.to, waitMs };
    earliestLaterStartMs = Math.min(earliestLaterStartMs, getEntryMs(start));
  }
  return worst;
}

/** With a shared queue, a worker idles between two jobs. If that uses up the spare capacity, the fix replaces it. */
function shareQueue({ parameters, load, jobMs }: Phase): DistributionFix {
  const workers = Math.floor(load * (1 + (2 * parameters.linkMs) / jobMs)) + 1;
  const needsMore = load < parameters.workers && workers > parameters.workers && !usesAutoscaler(parameters);
  return needsMore ? { ...SHARED_QUEUE, changes: { ...SHARED_QUEUE.changes, workers } } : SHARED_QUEUE;
}

/** A few slow jobs take all the workers of a pool that is otherwise large enough, so no policy can go around them. */
function detectBlockedPool(run: DistributionEvidence, peak: Phase, harmId: string) {
  const longestMs = getLongestWorkMs(run);
  const spike = findSpike(run);
  const hasRoom = getUtilisation(peak) < (spike === undefined ? MIN_QUEUEING_UTILISATION : 1);
  const [jobId] = [...getWorkMsByJob(run)].find(([, workMs]) => workMs === longestMs)!;
  const start = run.first('workStarted', ({ data }) => data.itemId === jobId);
  // A count has no length to compare with the job's, so a fault may be behind it.
  const isExplained = harmId === 'waitingTimeP95Ms' || run.faults.length === 0;
  if (!hasRoom || !isExplained || start === undefined || longestMs <= HEADROOM * run.usualJobMs) return undefined;
  return {
    cause: `Job ${jobId} began ${timeLink(start)}, and needs ${formatMs(longestMs)}, where a usual job takes ${formatMs(run.usualJobMs)}. Later jobs waited behind it. ${compareLoad(peak)}.`,
    advice:
      'A few slow requests are no overload, so plan capacity from the load that lasts. Give requests a deadline, or move slow work to a queue of its own.',
    expectedDelayMs: longestMs + (spike === undefined ? 0 : spike.toMs - spike.fromMs),
  };
}

export const unevenLoad: DistributionFailure = {
  id: 'uneven-load',
  harms: CONGESTION_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const peak = findPeak(run);
    if (peak === undefined || peak.parameters.dispatchPolicy === 'byHand') return undefined;
    const { parameters } = peak;
    if (parameters.dispatchPolicy === 'sharedQueue') return detectBlockedPool(run, peak, harmId);
    const longestMs = getLongestWorkMs(run);
    const isMixed = longestMs > HEADROOM * run.usualJobMs;
    const job = isMixed || parameters.dispatchPolicy === 'random' ? findOvertakenJob(run) : undefined;
    if (job === undefined) return detectBlockedPool(run, peak, harmId);
    const policy = `“${getPolicy(parameters.dispatchPolicy).label}”`;
    const reason = isMixed
      ? `A usual job takes ${formatMs(run.usualJobMs)} and the longest ${formatMs(longestMs)}, but the policy ${policy} doesn’t know their sizes.`
      : `The policy ${policy} doesn’t look at the queues.`;
    return {
      cause: `Job ${job.jobId} waited ${formatMs(job.waitMs)} after it was sent to ${run.name(job.worker)}, and a later job started first. ${reason}`,
      fixes: [ignoresLoad(parameters) && LEAST_OUTSTANDING, shareQueue(peak)],
      advice: findSpike(run) && detectBlockedPool(run, peak, harmId)?.advice,
    };
  },
};

/** The jobs of a spike in the arrival rate, or else the most jobs that arrive almost together. */
function findLargestBurst(run: DistributionEvidence) {
  const jobs = run.all('itemCreated');
  const spike = findSpike(run);
  if (spike !== undefined && spike.jobMs <= HEADROOM * run.usualJobMs)
    return jobs.filter((job) => isDuring(job, spike));
  let largest = { from: 0, to: 0 };
  for (let from = 0, to = 0; from < jobs.length; from++) {
    while (to < jobs.length && getEntryMs(jobs[to]!) - getEntryMs(jobs[from]!) <= BURST_SHARE * run.usualJobMs) to++;
    if (to - from > largest.to - largest.from) largest = { from, to };
  }
  return jobs.slice(largest.from, largest.to);
}

export const burst: DistributionFailure = {
  id: 'burst',
  harms: CONGESTION_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const jobs = findLargestBurst(run);
    const [first] = jobs;
    const peak = findPeak(run);
    if (first === undefined || peak === undefined || getUtilisation(peak) >= 1) return undefined;
    const { workers, clientTimeoutMs, openJobsLimit } = run.getParametersAt(getEntryMs(first));
    const drainMs = Math.ceil(jobs.length / workers) * peak.jobMs;
    const isTimedOut = clientTimeoutMs > 0 && drainMs + getTravelMs(peak.parameters) >= clientTimeoutMs;
    const isLimited = openJobsLimit > 0 && jobs.length > openJobsLimit;
    const isUnexplained = (harmId === 'gaveUp' && !isTimedOut) || (harmId === 'refused' && !isLimited);
    if (jobs.length < Math.max(MIN_BURST_JOBS, workers + 1) || isUnexplained) return undefined;
    const spanMs = getEntryMs(jobs.at(-1)!) - getEntryMs(first);
    const pace = spanMs > BURST_SHARE * run.usualJobMs ? `within ${formatMs(spanMs)}, the first` : 'almost together';
    const sentences = [
      `${formatCounted(jobs.length, 'job')} arrived ${pace} ${timeLink(first)}, which is about ${formatMs(drainMs)} of work for ${formatCounted(workers, 'worker')}.`,
      isTimedOut && `The client timeout is ${formatExactMs(clientTimeoutMs)}.`,
      isLimited && `The concurrency limit is ${openJobsLimit}.`,
    ];
    return {
      cause: sentences.filter(Boolean).join(' '),
      advice:
        'On average there are enough workers. Spread the senders’ start times with jitter, or put the work in a queue.',
      expectedDelayMs: drainMs,
    };
  },
};

export const queueing: DistributionFailure = {
  id: 'queueing',
  harms: CONGESTION_HARMS,
  isGeneral: true,
  detect(run) {
    const peak = findPeak(run);
    const isManual = run.periods.some(({ dispatchPolicy }) => dispatchPolicy === 'byHand');
    if (
      peak === undefined ||
      isManual ||
      run.faults.length > 0 ||
      run.first(['workerTakenOut', 'breakerOpened', 'workFailed'])
    )
      return undefined;
    const { clientTimeoutMs } = peak.parameters;
    const utilisation = maxOf(getLastingPhases(run).map(({ load, parameters }) => load / parameters.workers));
    if (utilisation < MIN_QUEUEING_UTILISATION || utilisation >= 1) return undefined;
    const timeoutMs = run.metric('gaveUp') > 0 ? getClientTimeoutMs(run) : undefined;
    const isTight = timeoutMs !== undefined && timeoutMs > clientTimeoutMs;
    const timeout = isTight
      ? ` The client timeout of ${formatExactMs(clientTimeoutMs)} leaves little room, because a request takes up to ${formatMs(getLongestRequestMs(run))} without any wait.`
      : '';
    return {
      cause: `${compareLoad(peak)}. At ${formatShare(utilisation)} utilisation, some jobs find their worker busy.${timeout}`,
      fixes: [addWorkers(run), isTight && { id: 'longer-client-timeout', changes: { clientTimeoutMs: timeoutMs } }],
      advice: run.first(['clientGaveUp', 'jobRefused'])
        ? undefined
        : `Some waiting is normal. It grows fast above ${formatShare(TARGET_UTILISATION)} utilisation.`,
      // The mean response time of one M/M/1 queue, after the longest job.
      expectedDelayMs: getLongestRequestMs(run) + peak.jobMs / (1 - utilisation),
    };
  },
};
