import {
  createSimulation,
  msToMicros,
  type ProcessView,
  type Simulation,
  type TraceEntry,
} from '#engine/simulation/kernel/index.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { ScenarioEntry, World } from '#engine/simulation/scenarios/types.ts';

/** A test run of a world, with its checkers and metrics. Times are in simulated milliseconds. */
export class WorldRun {
  readonly entries: TraceEntry[] = [];
  readonly simulation: Simulation;
  private readonly world: World;

  constructor(
    world: World,
    parameters: Record<string, unknown> = {},
    script: readonly ScenarioEntry[] = [],
    seed: number = 1,
  ) {
    this.world = world;
    this.simulation = createSimulation({
      world: world.kernel,
      parameters: { ...getDefaultParameters(world), ...parameters } as never,
      seed,
      script: script.map(({ atMs, ...command }) => ({ atMicros: msToMicros(atMs), command: command as never })),
      folds: [...world.checkers, ...world.metrics],
      onEntry: (entry) => this.entries.push(entry),
    });
  }

  runUntil(ms: number): this {
    this.simulation.runUntil(msToMicros(ms));
    return this;
  }

  /** The facts of one kind, each with its time in milliseconds. */
  facts(
    kind: string,
    where: Record<string, unknown> = {},
  ): (Record<string, unknown> & { atMs: number; address: string })[] {
    return this.entries
      .filter(
        (entry) => entry.kind === kind && Object.entries(where).every(([key, value]) => entry.data[key] === value),
      )
      .map((entry) => ({ ...entry.data, atMs: entry.atMicros / 1000, address: entry.address }));
  }

  /** The times of the facts of one kind, in milliseconds. */
  times(kind: string, where: Record<string, unknown> = {}): number[] {
    return this.facts(kind, where).map((fact) => fact.atMs);
  }

  metric(id: string): number | undefined {
    const metric = this.world.metrics[0]!;
    const state = this.simulation.foldState(metric.id);
    return metric.getValues(state, this.simulation.nowMicros).find((figure) => figure.id === id)?.value;
  }

  verdict(id: string) {
    const checker = this.world.checkers.find((one) => one.id === id)!;
    const { nowMicros, view } = this.simulation;
    return checker.verdict(this.simulation.foldState(id), { atMicros: nowMicros, view });
  }

  process(address: string): ProcessView {
    return this.simulation.view.process(address)!;
  }
}
