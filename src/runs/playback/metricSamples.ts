import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { History, RunView } from './history.ts';

/** The values of some metrics at one moment, by id. */
export type MetricSample = { readonly atMicros: Micros; readonly values: ReadonlyMap<string, number> };

/** The metrics that have a value, by id. */
export function readMetrics(world: World, run: RunView): ReadonlyMap<string, number> {
  const values = new Map<string, number>();
  for (const metric of world.metrics)
    for (const { id, value } of metric.getValues(run.foldState(metric.id), run.nowMicros))
      if (value !== undefined) values.set(id, value);
  return values;
}

type CachedSample = MetricSample & { readonly eventCount: number };

/**
 * Reads metrics at earlier moments of a run. They come from a replay, so they are the same after a rewind and in a
 * link. Only the samples of the latest call are cached.
 */
export class MetricSampler {
  private cache = new Map<Micros, CachedSample>();
  private history: History | undefined;
  private truncationCount = 0;

  constructor(
    private readonly metricIds: readonly string[],
    private readonly now: () => number = () => performance.now(),
    private readonly readAll = readMetrics,
  ) {}

  /** `times` are in ascending order, and before the history's frontier. */
  read(world: World, history: History, times: readonly Micros[]): readonly MetricSample[] {
    return this.readWithin(world, history, times, Number.POSITIVE_INFINITY)!;
  }

  /** Like `read`, but returns undefined if the replay needs more than `withinMs`. The next call continues. */
  readWithin(
    world: World,
    history: History,
    times: readonly Micros[],
    withinMs: number,
  ): readonly MetricSample[] | undefined {
    if (history !== this.history) this.cache.clear();
    const truncations = history.truncations.slice(history === this.history ? this.truncationCount : undefined);
    const validEventCount = Math.min(...truncations);
    let deadlineMs: number | undefined;
    const samples = times.flatMap((atMicros) => {
      const cached = this.cache.get(atMicros);
      if (cached !== undefined && cached.eventCount < validEventCount) return cached;
      if (deadlineMs !== undefined && this.now() > deadlineMs) return [];
      deadlineMs ??= this.now() + withinMs;
      return this.take(world, history, atMicros);
    });
    this.cache = new Map(samples.map((sample) => [sample.atMicros, sample]));
    this.history = history;
    this.truncationCount = history.truncations.length;
    return samples.length === times.length ? samples : undefined;
  }

  private take(world: World, history: History, atMicros: Micros): CachedSample {
    const run = history.peek(atMicros);
    const all = this.readAll(world, run);
    const values = this.metricIds.map((id) => [id, all.get(id) ?? 0] as const);
    return { atMicros, eventCount: run.eventCount, values: new Map(values) };
  }
}
