import {
  type Command,
  createSimulation,
  msToMicros,
  type Simulation,
  type TraceEntry,
} from '#engine/simulation/kernel/index.ts';
import type { MetricValue } from '#engine/simulation/metrics/metric.ts';
import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Expectation, Scenario } from '#engine/simulation/scenarios/types.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

/** A test run of any scenario, with all checkers and metrics of its world. Times are in milliseconds. */
export class CheckedRun {
  readonly simulation: Simulation;
  private readonly trace: TraceEntry[] = [];
  private readonly world;
  private readonly script;

  constructor(scenario: Scenario, seed = scenario.seed) {
    this.world = getWorld(scenario.world)!;
    // For a comparison, run the first side.
    const { parameters: own } = getSideScenario(scenario, 'first');
    const parameters = { ...getDefaultParameters(this.world), ...own };
    this.script = toKernelScript({ ...scenario, parameters, seed }, this.world);
    this.simulation = createSimulation({
      world: this.world.kernel,
      parameters,
      seed,
      script: this.script,
      start: scenario.start,
      folds: [...this.world.checkers, ...this.world.metrics],
      onEntry: (entry) => this.trace.push(entry),
    });
  }

  runUntil(ms: number): this {
    this.simulation.runUntil(msToMicros(ms));
    return this;
  }

  /**
   * Schedules a command at a future time and returns the result of `inspect`. Then rewinds the run to just before that
   * time.
   */
  branch<Result>(atMs: number, command: Command, inspect: () => Result): Result {
    const { simulation, script, trace } = this;
    const atMicros = msToMicros(atMs);
    simulation.runUntil(atMicros - 1);
    const [before, { length }] = [simulation.snapshot(), trace];
    simulation.schedule({ atMicros, command });
    const result = inspect();
    simulation.restore(before, script);
    trace.length = length;
    return result;
  }

  /** The trace entries of one kind. */
  entries(kind: string): readonly TraceEntry[] {
    return this.trace.filter((entry) => entry.kind === kind);
  }

  /** The current metric values, by id. */
  metrics(): ReadonlyMap<string, MetricValue> {
    const metric = this.world.metrics[0]!;
    const state = this.simulation.foldState(metric.id);
    return new Map(metric.getValues(state, this.simulation.nowMicros).map((figure) => [figure.id, figure]));
  }

  metric(id: string): number | undefined {
    return this.metrics().get(id)?.value;
  }

  verdict(id: string) {
    const checker = this.world.checkers.find((one) => one.id === id);
    if (checker === undefined) throw new Error(`the world ${this.world.id} makes no promise ${id}`);
    const { nowMicros, view } = this.simulation;
    return checker.verdict(this.simulation.foldState(id), { atMicros: nowMicros, view });
  }
}

type MetricExpectation = Exclude<
  Extract<Expectation, { readonly figure: string }>,
  { readonly firstOverSecond: number }
>;

/** A callback to run at a simulated time. */
export type RunProbe = readonly [atMs: number, look: () => void];

/** Runs a scenario with a seed and returns a message for each unmet expectation (`expects`). */
export function findUnmetExpectations(scenario: Scenario, seed: number): string[] {
  const sides = scenario.compare === undefined ? [scenario] : SIDES.map((side) => getSideScenario(scenario, side));
  const ratios = (scenario.expects ?? []).flatMap((one) => ('firstOverSecond' in one ? [one] : []));
  const failures: string[] = [];
  const compared = sides.map((side) => {
    const { expects = [] } = side;
    const run = new CheckedRun(side, seed);
    const values = new Map<string, number | undefined>();
    const probes = [
      ...expects.flatMap((one) =>
        'figure' in one && !('firstOverSecond' in one) ? [createMetricProbe(one, run, failures)] : [],
      ),
      ...ratios.map((one): RunProbe => [one.atMs, () => values.set(one.figure, run.metric(one.figure))]),
    ];
    for (const [atMs, inspect] of probes.sort(([a], [b]) => a - b)) {
      run.runUntil(atMs);
      inspect();
    }
    run.runUntil(scenario.untilMs);
    for (const one of expects) {
      if (!('promise' in one)) continue;
      const verdict = run.verdict(one.promise);
      const late = verdict.kind === 'broken' && one.byMs !== undefined && verdict.atMicros > one.byMs * 1000;
      if (verdict.kind !== one.is || late)
        failures.push(`${one.promise} is ${verdict.kind}${late ? ', too late' : ''}`);
    }
    return values;
  });
  for (const { figure, firstOverSecond } of ratios) {
    const [first = Number.NaN, second = Number.NaN] = compared.map((values) => values.get(figure));
    if (!(first / second >= firstOverSecond)) failures.push(`${figure}: first over second is ${first / second}`);
  }
  return failures;
}

function createMetricProbe(
  { figure, atMs, min, max }: MetricExpectation,
  run: CheckedRun,
  failures: string[],
): RunProbe {
  const inspect = () => {
    const value = run.metric(figure);
    const holds = value !== undefined && value >= (min ?? value) && value <= (max ?? value);
    if (!holds) failures.push(`${figure} is ${value} at ${atMs} ms, not from ${min ?? '…'} to ${max ?? '…'}`);
  };
  return [atMs, inspect];
}
