import { formatMs } from '#common/format/duration.ts';
import { formatNumber } from '#common/format/format.ts';
import { maxOf, round1, sumBy } from '#common/utils/math.ts';
import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import { SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getDispatchPolicy, hasNodes, type Params } from '../../model/parameters.ts';
import { usesAutoscaler } from '../../model/protocol/autoscaler.ts';
import type { Entry } from '../../model/types.ts';
import type { DistributionEvidence } from './types.ts';

/* How much work a run asks for, and how long its requests take. */

/** A smaller share of idle time is covered by the headroom that capacity is planned with. */
const MIN_HAND_OVER_SHARE = 0.25;
/** A load lasts if each worker has time for this many of its jobs. */
const MIN_LASTING_JOBS = 4;
/** Jobs that arrive this many times as fast as they can be done are a burst, if the workers catch up afterwards. */
const BURST_UTILISATION = 10;

/** A period in which jobs arrive, and only the autoscaler changes a setting. */
export type Phase = {
  readonly fromMs: number;
  readonly toMs: number;
  readonly parameters: Params;
  /** The mean processing time of its jobs. */
  readonly jobMs: number;
  /** The idle time before each job, if it matters. */
  readonly handOverMs: number;
  /** How many workers it keeps busy (Little's law). */
  readonly load: number;
};

export const getPhases = cacheByRun((run: DistributionEvidence): readonly Phase[] => {
  const changes = run.all('parameterChanged', (change) => {
    return change.data.name !== 'workers' || !usesAutoscaler(run.getParametersAt(getEntryMs(change)));
  });
  const starts = [...new Set([0, ...changes.map(getEntryMs)])];
  const jobs = run.all('itemCreated');
  return starts.flatMap((fromMs, index) => {
    const toMs = starts[index + 1] ?? run.endMs;
    const own = jobs.filter((job) => getEntryMs(job) >= fromMs && getEntryMs(job) <= toMs);
    if (own.length === 0) return [];
    const parameters = run.getParametersAt(fromMs);
    const jobMs = (parameters.processingMs * sumBy(own, ({ data }) => data.size)) / own.length;
    const handOverMs = getHandOverMs(parameters) >= MIN_HAND_OVER_SHARE * jobMs ? getHandOverMs(parameters) : 0;
    // A pod takes only its share of a node.
    const share = hasNodes(parameters) ? sumBy(own, ({ data }) => data.cpus!) / own.length / parameters.nodeCpus : 1;
    const load = (share * parameters.arrivalRatePerSecond * (jobMs + handOverMs)) / SECOND_MS;
    return { fromMs, toMs, parameters, jobMs, handOverMs, load: Math.min(load, jobs.length) };
  });
});

/** With a shared queue, a worker idles for a round trip between two jobs. */
const getHandOverMs = (parameters: Params): number =>
  getDispatchPolicy(parameters) === 'sharedQueue' ? 2 * parameters.linkMs : 0;

/** The most workers that these settings allow. */
export const getCapacity = (parameters: Params): number =>
  usesAutoscaler(parameters) ? Math.max(parameters.minWorkers, parameters.maxWorkers) : parameters.workers;

export const getUtilisation = ({ load, parameters }: Phase): number => load / getCapacity(parameters);

/** How many times as long a job takes with the round trip between the load balancer and its worker. */
export const getRoundTripFactor = ({ parameters, jobMs }: Phase): number => 1 + (2 * parameters.linkMs) / jobMs;

/** Little's law holds for a steady load. A higher one that is over after a few jobs only leaves a queue behind. */
function isSpike(phase: Phase, phases: readonly Phase[]): boolean {
  // Following such a load is what an autoscaler is for.
  if (usesAutoscaler(phase.parameters)) return false;
  const lighter = phases.filter(({ load }) => load < phase.load);
  const fromMs = lighter.findLast(({ toMs }) => toMs <= phase.fromMs)?.toMs ?? 0;
  const toMs = lighter.find((other) => other.fromMs >= phase.toMs)?.fromMs ?? Infinity;
  const utilisation = getUtilisation(phase);
  const isBurst = utilisation >= BURST_UTILISATION && fromMs + utilisation * (toMs - fromMs) <= phases.at(-1)!.toMs;
  return isBurst || toMs - fromMs < MIN_LASTING_JOBS * phase.jobMs;
}

/** The phases that capacity is planned for. */
export const getLastingPhases = (run: DistributionEvidence): readonly Phase[] =>
  getPhases(run).filter((phase, _, phases) => !isSpike(phase, phases));

/** The first spike that needs more workers than there are. */
export const findSpike = (run: DistributionEvidence): Phase | undefined =>
  getPhases(run).find((phase, _, phases) => isSpike(phase, phases) && getUtilisation(phase) >= 1);

/** The lasting phase with the highest utilisation. Undefined if no job arrived. */
export const findPeak = (run: DistributionEvidence, where: (phase: Phase) => boolean = () => true): Phase | undefined =>
  getLastingPhases(run)
    .filter(where)
    .toSorted((a, b) => getUtilisation(b) - getUtilisation(a))[0];

export const getPeakLoad = (run: DistributionEvidence): number => maxOf(getLastingPhases(run).map(({ load }) => load));

/** "At 3 jobs/s and 2 s a job, the load needs 6 workers". */
export function describeLoad({ parameters, jobMs, handOverMs, load }: Phase): string {
  const handOver = handOverMs > 0 ? ` plus ${formatMs(handOverMs)} to fetch it from the shared queue` : '';
  const count = load < 1 ? Number(load.toPrecision(2)) : round1(load);
  const need = `${formatNumber(count)} ${count === 1 ? 'worker' : 'workers'}`;
  return `At ${formatNumber(parameters.arrivalRatePerSecond)} jobs/s and ${formatMs(jobMs)} a job${handOver}, the load needs ${need}`;
}

/** "…, the load needs 6 workers, and there are 4". */
export const compareLoad = (phase: Phase, workers = phase.parameters.workers): string =>
  `${describeLoad(phase)}, and there ${workers === 1 ? 'is' : 'are'} ${workers}`;

/** A request passes the load balancer, but its answer goes straight to the client. */
export const getTravelMs = ({ linkMs, submitLinkMs }: Params): number => linkMs + 2 * submitLinkMs;

/** By job id: how long a healthy worker needs for it, with the settings of its first attempt. */
export function getWorkMsByJob(run: DistributionEvidence): ReadonlyMap<number, number> {
  const entries: readonly Entry<'itemCreated' | 'workStarted'>[] = [
    ...run.all('itemCreated'),
    ...run.all('workStarted').toReversed(),
  ];
  return new Map(
    entries.map((entry) => [entry.data.itemId, run.getParametersAt(getEntryMs(entry)).processingMs * entry.data.size]),
  );
}

/** Unlike `longestJobMs`, this leaves out what a slowed worker adds. */
export const getLongestWorkMs = (run: DistributionEvidence): number => maxOf([...getWorkMsByJob(run).values()]);

/** How long a worker needs for a job of this nominal length, if it starts at this moment. */
export function getSlowedMs(run: DistributionEvidence, worker: Address, atMs: number, workMs: number): number {
  const slowdown = run.findFault('slow', { target: worker, fromMs: atMs, toMs: atMs });
  if (slowdown === undefined) return workMs;
  const { factor } = slowdown.command;
  // What is left of the job when the slowdown ends goes at the usual speed.
  const slowedMs = Math.min(workMs * factor, slowdown.hasEnded ? slowdown.toMs - atMs : Infinity);
  return slowedMs + workMs - slowedMs / factor;
}

/** The longest that one job keeps a worker from answering, with what a slowdown adds. */
export function getLongestBusyMs(run: DistributionEvidence): number {
  const slowedMs = run.all('workStarted').map((start) => {
    const atMs = getEntryMs(start);
    return getSlowedMs(run, start.address, atMs, run.getParametersAt(atMs).processingMs * start.data.size);
  });
  return Math.max(getLongestWorkMs(run), maxOf(slowedMs));
}

/** The longest request, if it never waits. */
export const getLongestRequestMs = (run: DistributionEvidence): number =>
  getLongestWorkMs(run) + maxOf(run.periods.map(getTravelMs));
