import { greatest, pairs } from 'd3-array';
import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted, formatShare } from '#common/format/format.ts';
import { maxOf } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { HEADROOM, TARGET_UTILISATION } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { formatJobs, timeLink } from '#engine/narration/wording.ts';
import type { Params } from '../../model/parameters.ts';
import { usesAutoscaler } from '../../model/protocol/autoscaler.ts';
import { getCopyId, getPolicy } from '../../model/protocol/index.ts';
import type { Entry } from '../../model/types.ts';
import { explainCongestion } from './explain.ts';
import { addWorkers, getClientTimeoutMs, LEAST_OUTSTANDING, overlooksWorkers, SHARED_QUEUE } from './fixes.ts';
import {
  compareLoad,
  findPeak,
  findSpike,
  getLastingPhases,
  getLongestRequestMs,
  getLongestWorkMs,
  getRoundTripFactor,
  getTravelMs,
  getUtilisation,
  getWorkMsByJob,
  type Phase,
} from './load.ts';
import { isDuring } from './outages.ts';
import {
  CONGESTION_HARMS,
  type DistributionDetection,
  type DistributionEvidence,
  type DistributionFailure,
  type DistributionFix,
} from './types.ts';

/* There are enough workers on average, but jobs queue: behind large jobs, in a burst, or by chance. */

/** A burst has at least this many jobs, within this share of a usual job's time. */
const MIN_BURST_JOBS = 6;
const BURST_SHARE = 0.1;
/** Below this, jobs of one size rarely wait. */
const MIN_QUEUEING_UTILISATION = 0.5;

/* Jobs wait behind large ones, or at a worker that was picked at random. */

const hasMixedJobSizes = (run: DistributionEvidence): boolean => getLongestWorkMs(run) > HEADROOM * run.usualJobMs;

/** The victims that waited while a job that was sent later started. Undefined if all jobs started in order. */
function findOvertakenVictims(run: DistributionEvidence): readonly number[] | undefined {
  const startMsByCopy = new Map(run.all('workStarted').map((start) => [getCopyId(start.data), getEntryMs(start)]));
  const jobs = run.all('jobDispatched').map(({ data }) => data);
  const startsMs = jobs.map((job) => startMsByCopy.get(getCopyId(job)) ?? Infinity);
  if (pairs(startsMs.filter(Number.isFinite)).every(([ms, nextMs]) => ms <= nextMs)) return undefined;
  return run.victims.jobIds.filter((jobId) => {
    const index = jobs.findLastIndex(({ itemId }) => itemId === jobId);
    return index >= 0 && startsMs.slice(index).some((ms) => ms < startsMs[index]!);
  });
}

function canPolicyMisplaceJobs({ dispatchPolicy }: Params, run: DistributionEvidence): boolean {
  // A shared queue gives a job only to a worker that is free.
  if (dispatchPolicy === 'sharedQueue') return false;
  // Jobs of one size are spread evenly by every policy but the random one.
  return dispatchPolicy === 'random' || hasMixedJobSizes(run);
}

/** The longest of a few slow jobs that take all workers of a large enough pool, so that no policy can go around them. */
type BlockingJob = { readonly start: Entry<'workStarted'>; readonly workMs: number; readonly spike: Phase | undefined };

function findBlockingJob(peak: Phase, harmId: string, run: DistributionEvidence): BlockingJob | undefined {
  if (!hasMixedJobSizes(run)) return undefined;
  // Jobs queue in a busy pool anyway, so there only a spike of load sets the slow jobs apart.
  const spike = findSpike(run);
  const hasRoom = getUtilisation(peak) < (spike === undefined ? MIN_QUEUEING_UTILISATION : 1);
  if (!hasRoom) return undefined;
  // A count has no length to compare with the job's, so a fault may be behind it.
  if (harmId !== 'waitingTimeP95Ms' && run.faults.length > 0) return undefined;

  const [jobId, workMs] = greatest(getWorkMsByJob(run), ([, ms]) => ms)!;
  const start = run.first('workStarted', ({ data }) => data.itemId === jobId);
  return start && { start, workMs, spike };
}

export const unevenLoad: DistributionFailure = {
  id: 'uneven-load',
  harms: CONGESTION_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const peak = findPeak(run);
    if (peak === undefined || peak.parameters.dispatchPolicy === 'byHand') return undefined;
    const overtaken = canPolicyMisplaceJobs(peak.parameters, run) ? findOvertakenVictims(run) : undefined;
    const blocking = findBlockingJob(peak, harmId, run);

    if (overtaken === undefined) return blocking && reportBlockingJob(blocking, peak, harmId, run);
    return {
      cause: describeOvertaking(overtaken, peak.parameters, run),
      explanation: `${hasMixedJobSizes(run) ? 'Some jobs take much longer than others, and the load balancer can’t tell which' : 'The load balancer picks a worker at random'}. Jobs got stuck at a busy worker while later ones went ahead elsewhere. ${explainCongestion(harmId)}`,
      fixes: [overlooksWorkers(peak.parameters) && LEAST_OUTSTANDING, getSharedQueueFix(peak)],
      // In a spike, slow jobs may take every worker, and then no policy helps.
      advice: blocking?.spike === undefined ? undefined : SLOW_REQUESTS_ADVICE,
    };
  },
};

/** With a shared queue, a worker idles between two jobs. If that uses up the spare capacity, the fix replaces it. */
function getSharedQueueFix(peak: Phase): DistributionFix {
  const { parameters, load } = peak;
  if (usesAutoscaler(parameters)) return SHARED_QUEUE;
  const hadSpareCapacity = load < parameters.workers;
  const neededWorkers = Math.floor(load * getRoundTripFactor(peak)) + 1;
  if (!hadSpareCapacity || neededWorkers <= parameters.workers) return SHARED_QUEUE;
  return { ...SHARED_QUEUE, changes: { ...SHARED_QUEUE.changes, workers: neededWorkers } };
}

function describeOvertaking(jobIds: readonly number[], { dispatchPolicy }: Params, run: DistributionEvidence): string {
  const policy = `“${getPolicy(dispatchPolicy).label}”`;
  const reason = hasMixedJobSizes(run)
    ? `A usual job takes ${formatMs(run.usualJobMs)} and the longest ${formatMs(getLongestWorkMs(run))}, but the policy ${policy} doesn’t know their sizes.`
    : `The policy ${policy} doesn’t look at the queues.`;
  if (jobIds.length === 0) return `Jobs waited for their workers, and later jobs started first. ${reason}`;
  return `${capitalize(formatJobs(jobIds))} waited for ${run.name(run.victims.address)}, and a later job started first. ${reason}`;
}

const SLOW_REQUESTS_ADVICE =
  'A few slow requests are no overload, so plan capacity from the load that lasts. Give requests a deadline, or move slow work to a queue of its own.';

function reportBlockingJob(
  { start, workMs, spike }: BlockingJob,
  peak: Phase,
  harmId: string,
  run: DistributionEvidence,
): DistributionDetection {
  const spikeMs = spike === undefined ? 0 : spike.toMs - spike.fromMs;
  return {
    cause:
      `Job ${start.data.itemId} began ${timeLink(start)}, and needs ${formatMs(workMs)}, where a usual job takes ${formatMs(run.usualJobMs)}. ` +
      `Later jobs waited behind it. ${compareLoad(peak)}.`,
    explanation: `A few jobs take far longer than the rest. A worker does one job at a time, so later jobs were stuck behind them. ${explainCongestion(harmId)}`,
    advice: SLOW_REQUESTS_ADVICE,
    expectedDelayMs: workMs + spikeMs,
  };
}

/* Many jobs arrive at once. */

type Arrival = Entry<'itemCreated'>;

type Burst = {
  readonly first: Arrival;
  readonly jobCount: number;
  /** From the first arrival to the last. */
  readonly spanMs: number;
  /** How long the workers need for all its jobs. */
  readonly drainMs: number;
  readonly parameters: Params;
  readonly outlastsClientTimeout: boolean;
  readonly exceedsLimit: boolean;
};

/** The most arrivals that fit into a sliding window. */
function getDensestArrivals(arrivals: readonly Arrival[], windowMs: number): readonly Arrival[] {
  const timesMs = arrivals.map(getEntryMs);
  let densest = { from: 0, to: 0 };
  let to = 0;
  for (const [from, fromMs] of timesMs.entries()) {
    while (to < timesMs.length && timesMs[to]! - fromMs <= windowMs) to++;
    if (to - from > densest.to - densest.from) densest = { from, to };
  }
  return arrivals.slice(densest.from, densest.to);
}

function getBurstArrivals(run: DistributionEvidence): readonly Arrival[] {
  const arrivals = run.all('itemCreated');
  const spike = findSpike(run);
  // A spike of load can also come from slower jobs, and that is no burst.
  const isSpikeInRate = spike !== undefined && spike.jobMs <= HEADROOM * run.usualJobMs;
  if (isSpikeInRate) return arrivals.filter((arrival) => isDuring(arrival, spike));
  return getDensestArrivals(arrivals, BURST_SHARE * run.usualJobMs);
}

function findLargestBurst(peak: Phase, run: DistributionEvidence): Burst | undefined {
  const arrivals = getBurstArrivals(run);
  const jobCount = arrivals.length;
  if (jobCount < MIN_BURST_JOBS) return undefined;
  const first = arrivals[0]!;
  const parameters = run.getParametersAt(getEntryMs(first));
  const { workers, clientTimeoutMs, openJobsLimit } = parameters;
  const drainMs = Math.ceil(jobCount / workers) * peak.jobMs;
  return {
    first,
    jobCount,
    spanMs: getEntryMs(arrivals.at(-1)!) - getEntryMs(first),
    drainMs,
    parameters,
    outlastsClientTimeout: clientTimeoutMs > 0 && drainMs + getTravelMs(peak.parameters) >= clientTimeoutMs,
    exceedsLimit: openJobsLimit > 0 && jobCount > openJobsLimit,
  };
}

function burstExplainsHarm(
  { jobCount, parameters, outlastsClientTimeout, exceedsLimit }: Burst,
  harmId: string,
): boolean {
  // With a worker for each job, none has to wait.
  if (jobCount <= parameters.workers) return false;
  if (harmId === 'gaveUp') return outlastsClientTimeout;
  if (harmId === 'refused') return exceedsLimit;
  return true;
}

export const burst: DistributionFailure = {
  id: 'burst',
  harms: CONGESTION_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const peak = findPeak(run);
    // Under a lasting overload, jobs queue with or without a burst.
    if (peak === undefined || getUtilisation(peak) >= 1) return undefined;
    const largest = findLargestBurst(peak, run);
    if (largest === undefined || !burstExplainsHarm(largest, harmId)) return undefined;
    return {
      cause: describeBurst(largest, run),
      explanation: `There are enough workers on average, but many jobs arrived in a short time, and a worker does only one at a time. ${explainCongestion(harmId)}`,
      advice:
        'On average there are enough workers. Spread the senders’ start times with jitter, make them wait for room (backpressure), or put the work in a queue.',
      expectedDelayMs: largest.drainMs,
    };
  },
};

function describeBurst(facts: Burst, run: DistributionEvidence): string {
  const { first, jobCount, spanMs, drainMs, outlastsClientTimeout, exceedsLimit } = facts;
  const { workers, clientTimeoutMs, openJobsLimit } = facts.parameters;
  const pace = spanMs > BURST_SHARE * run.usualJobMs ? `within ${formatMs(spanMs)}, the first` : 'almost together';
  const sentences = [
    `${formatCounted(jobCount, 'job')} arrived ${pace} ${timeLink(first)}, which is about ${formatMs(drainMs)} of work for ${formatCounted(workers, 'worker')}.`,
  ];
  if (outlastsClientTimeout) sentences.push(`The client timeout is ${formatExactMs(clientTimeoutMs)}.`);
  if (exceedsLimit) sentences.push(`The concurrency limit is ${openJobsLimit}.`);
  return sentences.join(' ');
}

/* Nothing is wrong, but in a busy pool some jobs find their worker taken. */

/** Whether a person, a fault or a failing worker may be behind the waits. */
function isDisturbed(run: DistributionEvidence): boolean {
  if (run.periods.some(({ dispatchPolicy }) => dispatchPolicy === 'byHand')) return true;
  if (run.faults.length > 0) return true;
  return run.first(['workerTakenOut', 'breakerOpened', 'workFailed']) !== undefined;
}

export const queueing: DistributionFailure = {
  id: 'queueing',
  harms: CONGESTION_HARMS,
  isGeneral: true,
  detect(run, harmId) {
    const peak = findPeak(run);
    if (peak === undefined || isDisturbed(run)) return undefined;
    // Unlike `getUtilisation`, this counts the workers that there are, and not the autoscaler's maximum.
    const utilisation = maxOf(getLastingPhases(run).map(({ load, parameters }) => load / parameters.workers));
    if (utilisation < MIN_QUEUEING_UTILISATION) return undefined;
    const isOverloaded = utilisation >= 1;
    if (isOverloaded) return undefined;

    const longerTimeout = findLongerTimeoutFix(peak.parameters, run);
    const hasFailedRequests = run.first(['clientGaveUp', 'jobRefused']) !== undefined;
    const cause = `${compareLoad(peak)}. At ${formatShare(utilisation)} utilisation, some jobs find their worker busy.`;
    return {
      cause: longerTimeout ? `${cause} ${describeTightTimeout(peak.parameters, run)}` : cause,
      explanation: `There are enough workers on average, but they’re busy much of the time, so a new job doesn’t always find one free. ${explainCongestion(harmId)}`,
      fixes: [addWorkers(run), longerTimeout],
      advice: hasFailedRequests
        ? undefined
        : `Some waiting is normal. It grows fast above ${formatShare(TARGET_UTILISATION)} utilisation.`,
      // The mean response time of one M/M/1 queue, after the longest job.
      expectedDelayMs: getLongestRequestMs(run) + peak.jobMs / (1 - utilisation),
    };
  },
};

function findLongerTimeoutFix({ clientTimeoutMs }: Params, run: DistributionEvidence): DistributionFix | undefined {
  if (run.metric('gaveUp') === 0) return undefined;
  const recommendedMs = getClientTimeoutMs(run);
  if (recommendedMs === undefined || recommendedMs <= clientTimeoutMs) return undefined;
  return { id: 'longer-client-timeout', changes: { clientTimeoutMs: recommendedMs } };
}

const describeTightTimeout = ({ clientTimeoutMs }: Params, run: DistributionEvidence): string =>
  `The client timeout of ${formatExactMs(clientTimeoutMs)} leaves little room, because a request takes up to ${formatMs(getLongestRequestMs(run))} without any wait.`;
