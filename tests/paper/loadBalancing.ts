import { createSimulation, msToMicros, type Parameters, type TraceEntry } from '#engine/simulation/kernel/index.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { world as distribution } from '#worlds/load-balancing/world.ts';
import { SERVICE_MS } from './queueModels.ts';

/** A published mean time in the system, in service times. */
export type LoadBalancingCase = {
  readonly policy: string;
  readonly label: string;
  readonly workers: number;
  readonly rho: number;
  readonly expected: number;
  readonly tolerance: number;
};

const FOUR_WORKERS = { workers: 4, rho: 0.8, tolerance: 0.05 } as const;
const HUNDRED_WORKERS = { policy: 'twoChoices', label: 'two choices', workers: 100, tolerance: 0.03 } as const;

/**
 * Poisson arrivals and exponential work, shared among equal workers without link delay.
 *
 * - Random: each worker is an M/M/1 queue, 1/(1−ρ). Round robin: an E₄/M/1 queue each. One shared queue: M/M/4, by Erlang C.
 * - The shortest of four queues and two choices have no closed form, so these numbers come from other simulations. Two choices
 *   are two different workers here; where both may fall on the same one, four workers need 2.53.
 * - 100 workers come close to Mitzenmacher's Σ λ^(2ⁱ−2) for very many: 1.6145 and 2.6141 ("The Power of Two Choices in
 *   Randomized Load Balancing", 2001).
 */
export const LOAD_BALANCING_CASES: readonly LoadBalancingCase[] = [
  { ...FOUR_WORKERS, policy: 'random', label: 'random', expected: 5 },
  { ...FOUR_WORKERS, policy: 'roundRobin', label: 'round robin', expected: 3.26738 },
  { ...FOUR_WORKERS, policy: 'twoChoices', label: 'two choices', expected: 2.34, tolerance: 0.03 },
  { ...FOUR_WORKERS, policy: 'leastBusy', label: 'the shortest queue', expected: 1.95 },
  { ...FOUR_WORKERS, policy: 'sharedQueue', label: 'one shared queue', expected: 1.74554 },
  { ...HUNDRED_WORKERS, rho: 0.7, expected: 1.627 },
  { ...HUNDRED_WORKERS, rho: 0.9, expected: 2.655 },
];

/** The time from each job's submission to its completion, in service times, in completion order. */
export function timesInSystem(
  { policy, workers, rho }: Pick<LoadBalancingCase, 'policy' | 'workers' | 'rho'>,
  jobs: number,
  seed: number,
): readonly number[] {
  const ratePerSecond = rho * workers * (1_000 / SERVICE_MS);
  const parameters: Parameters = {
    ...getDefaultParameters(distribution),
    dispatchPolicy: policy,
    workers,
    linkMs: 0,
    submitLinkMs: 0,
    arrivals: 'poisson',
    arrivalRatePerSecond: ratePerSecond,
    itemSize: 'exponential',
    processingMs: SERVICE_MS,
    itemCount: jobs,
  };
  const submittedAt = new Map<unknown, number>();
  const times: number[] = [];
  const onEntry = ({ kind, atMicros, data: { itemId } }: TraceEntry) => {
    if (kind === 'itemCreated') submittedAt.set(itemId, atMicros);
    if (kind !== 'workFinished') return;
    times.push((atMicros - submittedAt.get(itemId)!) / msToMicros(SERVICE_MS));
    submittedAt.delete(itemId);
  };
  const simulation = createSimulation({ world: distribution.kernel, parameters, seed, script: [], onEntry });
  simulation.runUntil(msToMicros((jobs / ratePerSecond) * 2_000 + 3_600_000));
  return times;
}
