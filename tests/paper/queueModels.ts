import { createSimulation, msToMicros, type Parameters, type TraceEntry } from '#engine/simulation/kernel/index.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';

/**
 * The time unit of the textbook queueing models: the mean service time. The models run on the real work queue world,
 * with zero latency, long polling, no failures and a very long visibility timeout.
 */
export const SERVICE_MS = 1_000;

const defaults = Object.fromEntries(workQueue.parameters.map(({ name, default: value }) => [name, value]));

/** Parameters for M/M/c: Poisson arrivals, exponential service times, and `servers` workers with utilisation `rho`. */
export function getMarkovParameters(
  rho: number,
  servers: number,
  jobs: number,
  overrides: Parameters = {},
): Parameters {
  return {
    ...defaults,
    linkMs: 0,
    storeLinkMs: 0,
    arrivals: 'poisson',
    arrivalRatePerSecond: rho * servers * (1_000 / SERVICE_MS),
    itemSize: 'exponential',
    processingMs: SERVICE_MS,
    workers: servers,
    visibilityTimeoutMs: 43_200_000,
    itemCount: jobs,
    ...overrides,
  };
}

export type QueueRun = {
  /** Time from submission to the first attempt, in service times, in start order. */
  readonly waits: readonly number[];
  /** Time from submission to the result, in service times, in completion order. */
  readonly times: readonly number[];
  /** Whether each submission was dropped, in order. */
  readonly dropped: readonly boolean[];
  /** ∫N(t)dt, in service times, up to `endedMs`. */
  readonly area: number;
  readonly endedMs: number;
  readonly attempts: number;
  readonly deadLettered: number;
};

/** Runs the queue and collects its statistics. The limit is twice the expected arrival period, plus an hour. */
export function runQueue(parameters: Parameters, seed: number): QueueRun {
  const submitted = new Map<number, number>();
  const waits: number[] = [];
  const times: number[] = [];
  const dropped: boolean[] = [];
  let attempts = 0;
  let deadLettered = 0;
  let area = 0;
  let jobsInSystem = 0;
  let last = 0;
  const change = (by: number, atMicros: number) => {
    area += jobsInSystem * (atMicros - last);
    last = atMicros;
    jobsInSystem += by;
  };
  const started = new Set<number>();
  const onEntry = ({ kind, atMicros, data }: TraceEntry) => {
    const itemId = data.itemId as number;
    switch (kind) {
      case 'itemEnqueued':
        submitted.set(itemId, atMicros);
        dropped.push(false);
        change(1, atMicros);
        break;
      case 'itemRefused':
        dropped.push(true);
        break;
      case 'workStarted':
        attempts++;
        if (started.has(itemId)) break;
        started.add(itemId);
        waits.push(atMicros - submitted.get(itemId)!);
        break;
      case 'effectApplied':
        times.push(atMicros - submitted.get(itemId)!);
        started.delete(itemId);
        submitted.delete(itemId);
        change(-1, atMicros);
        break;
      case 'itemDeadLettered':
        deadLettered++;
        change(-1, atMicros);
        break;
    }
  };
  const simulation = createSimulation({ world: workQueue.kernel, parameters, seed, script: [], onEntry });
  const jobs = parameters.itemCount as number;
  const rate = parameters.arrivalRatePerSecond as number;
  simulation.runUntil(msToMicros((jobs / rate) * 2_000 + 3_600_000));
  const unit = msToMicros(SERVICE_MS);
  return {
    waits: waits.map((wait) => wait / unit),
    times: times.map((time) => time / unit),
    dropped,
    area: area / unit,
    endedMs: last / 1_000,
    attempts,
    deadLettered,
  };
}

/** Discards the warm-up period, in which the system is emptier than in its steady state. */
export function dropWarmUp<T>(values: readonly T[], fraction = 0.1): readonly T[] {
  return values.slice(Math.floor(values.length * fraction));
}
