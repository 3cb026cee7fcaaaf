import { formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import { capacityFor, HEADROOM } from '#engine/failures/formulas.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { usesAutoscaler } from '../../model/protocol/autoscaler.ts';
import type { Entry } from '../../model/types.ts';
import { explainCongestion } from './explain.ts';
import { addWorkers, adviseBackpressure, shedLoad } from './fixes.ts';
import {
  compareLoad,
  describeLoad,
  findPeak,
  getCapacity,
  getRoundTripFactor,
  getUtilisation,
  type Phase,
} from './load.ts';
import { findTotalOutage, findWorkerFaults, isDuring } from './outages.ts';
import {
  CONGESTION_HARMS,
  type DistributionEvidence,
  type DistributionFailure,
  type DistributionFault,
  type DistributionFix,
} from './types.ts';

/*
 * The workers are healthy, but too few of them may work. A load is the number of workers that the jobs keep busy, and the
 * peak is the lasting phase of the run with the highest utilisation.
 */

/* The concurrency limit stops jobs that the workers could do. */

type ReachedLimit = {
  readonly limit: number;
  /** The first job that the limit refused or held back. */
  readonly firstStop: Entry<'jobRefused' | 'jobHeldBack'>;
  /** The peak under this limit. */
  readonly peak: Phase;
  readonly maxWorkers: number;
  readonly recommendedLimit: number;
};

function findReachedLimit(run: DistributionEvidence): ReachedLimit | undefined {
  const firstStop = run.first(['jobRefused', 'jobHeldBack'], ({ data }) => !('hasNoWorker' in data));
  if (firstStop === undefined) return undefined;
  const { limit } = firstStop.data;
  const peak = findPeak(run, ({ parameters }) => parameters.openJobsLimit === limit);
  if (peak === undefined) return undefined;

  const maxWorkers = getCapacity(peak.parameters);
  // A job also counts against the limit while it and its answer travel.
  const openJobsAtFullLoad = Math.ceil(maxWorkers * getRoundTripFactor(peak));
  const recommendedLimit = Math.max(HEADROOM * maxWorkers, openJobsAtFullLoad);
  return { limit, firstStop, peak, maxWorkers, recommendedLimit };
}

function isLimitTooLow(reached: ReachedLimit, run: DistributionEvidence): boolean {
  const { limit, firstStop, peak, maxWorkers, recommendedLimit } = reached;
  // Such a limit leaves workers idle, whatever fills it.
  if (limit < maxWorkers) return true;
  // A limit that an overload or a fault fills is doing its job.
  const isCalm = getUtilisation(peak) < 1 && !run.faults.some((fault) => isDuring(firstStop, fault));
  return isCalm && limit < recommendedLimit;
}

export const limitTooLow: DistributionFailure = {
  id: 'limit-too-low',
  harms: CONGESTION_HARMS,
  detect(run, harmId) {
    const reached = findReachedLimit(run);
    if (reached === undefined || !isLimitTooLow(reached, run)) return undefined;
    // Timeouts that began before the limit stopped any job have another cause.
    const hadEarlierTimeout = run.first('clientGaveUp', ({ id }) => id < reached.firstStop.id) !== undefined;
    if (harmId === 'gaveUp' && hadEarlierTimeout) return undefined;
    return {
      cause: describeLimit(reached),
      explanation: `The load balancer lets in only ${formatCounted(reached.limit, 'job')} at a time, although the workers could handle more. ${explainCongestion(harmId)}`,
      fixes: [{ id: 'higher-limit', changes: { openJobsLimit: reached.recommendedLimit } }],
    };
  },
};

function describeLimit({ limit, firstStop, peak, maxWorkers }: ReachedLimit): string {
  const pool = usesAutoscaler(peak.parameters)
    ? `the autoscaler may run ${maxWorkers} workers`
    : `the pool has ${formatCounted(maxWorkers, 'worker')}`;
  return (
    `The concurrency limit is ${limit}, although ${pool}. ` +
    `It counts the jobs that are in work, waiting or on their way, and first stopped a job ${timeLink(firstStop)}.`
  );
}

/* A pool of a fixed size is too small for the load. */

export const overload: DistributionFailure = {
  id: 'overload',
  harms: [...CONGESTION_HARMS, 'takenOut'],
  isGeneral: true,
  detect(run, harmId) {
    const peak = findPeak(run, ({ parameters }) => !usesAutoscaler(parameters));
    if (peak === undefined || getUtilisation(peak) < 1) return undefined;
    const isShort = findWorkerFaults(run).some(({ fault }) => fault.fromMs < peak.toMs && fault.toMs >= peak.toMs);
    const pool = isShort ? 'the remaining workers' : formatCounted(peak.parameters.workers, 'worker');
    const mechanism =
      isShort || getUtilisation(peak) > 1
        ? `Jobs arrived faster than ${pool} could finish them, so the line of waiting jobs grew.`
        : `Jobs arrived just as fast as ${pool} could finish them, which left no time to catch up.`;
    return {
      cause: `${compareLoad(peak)}.`,
      explanation: `${mechanism} ${explainCongestion(harmId)}`,
      fixes: [findLargerPoolFix(peak, run), shedLoad(peak)],
      adviceWithFixes: adviseBackpressure(peak.parameters),
    };
  },
};

function findLargerPoolFix({ parameters, load }: Phase, run: DistributionEvidence): DistributionFix | undefined {
  const fix = addWorkers(run);
  const hasLimit = parameters.openJobsLimit > 0;
  if (fix === undefined || !hasLimit) return fix;
  // The old limit would leave the new workers idle.
  const openJobsLimit = Math.max(parameters.openJobsLimit, HEADROOM * capacityFor(load));
  return { ...fix, changes: { ...fix.changes, openJobsLimit } };
}

/* The pool is large enough only while no worker is missing. */

type Shortage = {
  readonly fault: DistributionFault;
  readonly peak: Phase;
  readonly workerCount: number;
  readonly missingCount: number;
};

/** The faults and planned stops that take one worker away at a time, the harm's triggers first. */
function getSingleWorkerFaults(run: DistributionEvidence): readonly DistributionFault[] {
  const outages = findWorkerFaults(run).filter(({ workers }) => workers.length === 1);
  const faults: DistributionFault[] = [
    ...outages.map(({ fault }) => fault),
    ...run.findFaults(['deploy', 'terminate']),
  ];
  return run.faults.filter((fault) => faults.includes(fault));
}

function findShortage(run: DistributionEvidence): Shortage | undefined {
  for (const fault of getSingleWorkerFaults(run)) {
    const peak = findPeak(run, ({ fromMs, toMs }) => fromMs <= fault.toMs && toMs >= fault.fromMs);
    if (peak === undefined) continue;
    const workerCount = run.getParametersAt(fault.fromMs).workers;
    const fitsWholePool = peak.load < workerCount;
    const earlier = findWorkerFaults(run).filter(
      ({ fault: { fromMs, toMs } }) => fromMs <= fault.fromMs && toMs > fault.fromMs,
    );
    const missingCount = Math.max(1, new Set(earlier.flatMap(({ workers }) => workers)).size);
    const fitsTheRest = peak.load < workerCount - missingCount;
    if (fitsWholePool && !fitsTheRest) return { fault, peak, workerCount, missingCount };
  }
  return undefined;
}

export const noSpareCapacity: DistributionFailure = {
  id: 'no-spare-capacity',
  harms: CONGESTION_HARMS,
  detect(run, harmId) {
    const shortage = findShortage(run);
    if (shortage === undefined) return undefined;
    // One more worker is no answer to faults that take away all of several.
    const totalOutage = findTotalOutage(run);
    if (totalOutage !== undefined && totalOutage.count > 1) return undefined;
    const mechanism =
      shortage.workerCount === 1
        ? 'There is only one worker, so no other could step in for it.'
        : 'The workers that were left couldn’t finish jobs as fast as they arrived, so a backlog built up.';
    return {
      cause: describeShortage(shortage),
      explanation: `${mechanism} ${explainCongestion(harmId)}`,
      fault: shortage.fault,
      fixes: [addWorkers(run, shortage.missingCount)],
    };
  },
};

function describeShortage({ fault, peak, workerCount, missingCount }: Shortage): string {
  const remaining = workerCount === 1 ? 'none' : `only ${workerCount - missingCount} of ${workerCount}`;
  const others = missingCount > 1 ? `, with ${missingCount - 1} more out of action,` : '';
  return `${describeLoad(peak)}. ${capitalize(fault.text)}${others} left ${remaining}.`;
}
