import { clamp, round1 } from '#common/utils/math.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Env, Micros } from '#engine/simulation/kernel/types.ts';
import { type Params, restartsWorkers } from '../parameters.ts';

/*
 * The autoscaler follows the Horizontal Pod Autoscaler (HPA) of Kubernetes.
 */

/** The desired number of workers at one moment. */
export type Recommendation = { readonly atMicros: Micros; readonly workers: number };

/** The load may differ from the target by this share before anything changes. */
const TOLERANCE = 0.1;

export const usesAutoscaler = ({ scaleEveryMs }: Params): boolean => scaleEveryMs !== 0;

/** Whether a worker that joins the run needs time to start. */
export const needsWarmUp = (params: Params): boolean =>
  (usesAutoscaler(params) || restartsWorkers(params)) && params.workerStartMs !== 0;

/** The workers that a run has at time 0 are ready at once. The worker and the load balancer must agree on this. */
export const needsWarmUpNow = ({ elapsedMicros, parameters }: Env<Params>): boolean =>
  elapsedMicros > 0 && needsWarmUp(parameters);

/** The load as it is shown beside the target. An empty pool counts as one worker. */
export const getLoadPerWorker = (unfinished: number, workers: number): number =>
  round1(unfinished / Math.max(1, workers));

/** ⌈workers · load ÷ target⌉, within the limits. */
export function getDesiredWorkers(
  unfinished: number,
  params: Pick<Params, 'workers' | 'jobsPerWorker' | 'minWorkers' | 'maxWorkers'> &
    Partial<Pick<Params, 'whenNoWorker'>>,
): number {
  const { workers, jobsPerWorker, minWorkers, maxWorkers, whenNoWorker } = params;
  const isOnTarget = workers > 0 && isWithinTolerance(unfinished / (workers * jobsPerWorker));
  const desired = isOnTarget ? workers : Math.ceil(unfinished / jobsPerWorker);
  // Rejected jobs are no load, so an empty pool that rejects them would never grow again.
  const fewest = whenNoWorker === 'fail' ? Math.max(1, minWorkers) : minWorkers;
  return clamp(desired, fewest, Math.max(fewest, maxWorkers));
}

/** Rounded, because 3.3 ÷ 3 is more than 1.1 in floating point. */
const isWithinTolerance = (ratio: number): boolean =>
  Math.round(Math.abs(ratio - 1) * 1_000_000) <= TOLERANCE * 1_000_000;

/** The numbers of the workers that the autoscaler may not remove, given each worker's unfinished jobs. */
export function listProtectedWorkers(unfinished: readonly number[], params: Params): readonly number[] {
  if (!params.scaleInProtection || !usesAutoscaler(params)) return [];
  return unfinished.slice(0, params.workers).flatMap((count, index) => (count > 0 ? [index + 1] : []));
}

/** Scales up at once. Scales down only to the highest recommendation in the window, and never while a worker is starting. */
export function stabilize(
  history: readonly Recommendation[],
  now: Recommendation,
  isStarting: boolean,
  { workers, scaleDownAfterMs }: Params,
): { readonly recommendations: readonly Recommendation[]; readonly workers: number } {
  const sinceMicros = now.atMicros - msToMicros(scaleDownAfterMs);
  const recommendations = [...history.filter(({ atMicros }) => atMicros > sinceMicros), now];
  if (now.workers >= workers) return { recommendations, workers: now.workers };
  const highest = Math.max(...recommendations.map((recommendation) => recommendation.workers));
  return { recommendations, workers: isStarting ? workers : Math.min(workers, highest) };
}
