import type { Verdict } from '#engine/simulation/invariants/checker.ts';
import { describeCheckers } from '#engine/simulation/invariants/checker.ts';
import type { Micros, WorldView } from '#engine/simulation/kernel/types.ts';
import type { MetricValue } from '#engine/simulation/metrics/metric.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import type { RunView } from './history.ts';
import type { Frame, InvariantStatus } from './types.ts';

/**
 * A `Frame` backed by a `RunView`. Fold states are immutable and captured immediately; metrics, verdicts and series are
 * computed lazily. `view` reads from the live simulation, so it is only valid while the session shows this frame.
 */
export class RunFrame implements Frame {
  readonly atMicros: Micros;
  readonly eventCount: number;
  readonly entryCount: number;
  readonly view: WorldView;
  private readonly states: ReadonlyMap<string, unknown>;
  private cachedMetrics: ReadonlyMap<MetricId, MetricValue> | undefined;
  private cachedInvariants: readonly InvariantStatus[] | undefined;
  private cachedSeries: ReturnType<Frame['series']> | undefined;

  constructor(
    readonly runView: RunView,
    private readonly world: World,
    foldIds: readonly string[],
  ) {
    this.atMicros = runView.nowMicros;
    this.eventCount = runView.eventCount;
    this.entryCount = runView.entryCount;
    this.view = runView.view;
    this.states = new Map(foldIds.map((id) => [id, runView.foldState(id)]));
  }

  get metrics(): ReadonlyMap<MetricId, MetricValue> {
    this.cachedMetrics ??= new Map(
      this.world.metrics.flatMap((metric) =>
        metric
          .getValues(this.states.get(metric.id), this.atMicros)
          .map((metricValue) => [metricValue.id as MetricId, metricValue] as const),
      ),
    );
    return this.cachedMetrics;
  }

  get invariants(): readonly InvariantStatus[] {
    const endState = { atMicros: this.atMicros, view: this.view };
    this.cachedInvariants ??= describeCheckers(this.world, this.view.parameters).map((checker) => ({
      id: checker.id,
      title: checker.title,
      sentence: checker.sentence,
      isSecondary: checker.isSecondary,
      verdict: toDisplayVerdict(this.world, checker.verdict(this.states.get(checker.id), endState)),
    }));
    return this.cachedInvariants;
  }

  fold<S>(id: string): S {
    return this.states.get(id) as S;
  }

  series(): ReturnType<Frame['series']> {
    this.cachedSeries ??= this.world.metrics.flatMap(
      (metric) => metric.series?.(this.states.get(metric.id), this.atMicros) ?? [],
    );
    return this.cachedSeries;
  }
}

/** Replaces addresses with display names in a verdict's reason. */
function toDisplayVerdict(world: World, verdict: Verdict): Verdict {
  return 'because' in verdict ? { ...verdict, because: withDisplayNames(world, verdict.because) } : verdict;
}
