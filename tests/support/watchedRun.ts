import {
  type Command,
  createSimulation,
  msToMicros,
  type Simulation,
  type TraceEntry,
} from '../../src/simulation/kernel/index.ts';
import type { MetricValue } from '../../src/simulation/metrics/metric.ts';
import { getSideScenario, SIDES } from '../../src/simulation/scenarios/compare.ts';
import { getDefaultParameters } from '../../src/simulation/scenarios/parameters.ts';
import { toKernelScript } from '../../src/simulation/scenarios/scenario.ts';
import type { Expectation, Scenario } from '../../src/simulation/scenarios/types.ts';
import { worldOf } from '../../src/worlds/index.ts';

/** A scenario of any world on a seed, with all promises and measures of its world. Times are milliseconds. */
export class WatchedRun {
  readonly simulation: Simulation;
  private readonly trace: TraceEntry[] = [];
  private readonly world;
  private readonly script;

  constructor(scenario: Scenario, seed = scenario.seed) {
    this.world = worldOf(scenario.world)!;
    // Of a comparison the first side, unless another one is asked for.
    const { parameters: own } = getSideScenario(scenario, 'first');
    const parameters = { ...getDefaultParameters(this.world), ...own };
    this.script = toKernelScript({ ...scenario, parameters, seed }, this.world);
    this.simulation = createSimulation({
      world: this.world.kernel,
      parameters,
      seed,
      script: this.script,
      start: scenario.start,
      folds: [...this.world.watchers, ...this.world.measures],
      onEntry: (entry) => this.trace.push(entry),
    });
  }

  runUntil(ms: number): this {
    this.simulation.runUntil(msToMicros(ms));
    return this;
  }

  /** What `look` tells of the run in which this is done at a moment to come. Then the run stands just before that moment. */
  branch<Told>(atMs: number, command: Command, look: () => Told): Told {
    const { simulation, script, trace } = this;
    const atMicros = msToMicros(atMs);
    simulation.runUntil(atMicros - 1);
    const [before, { length }] = [simulation.snapshot(), trace];
    simulation.schedule({ atMicros, command });
    const told = look();
    simulation.restore(before, script);
    trace.length = length;
    return told;
  }

  /** What the trace has of a kind. */
  entries(kind: string): readonly TraceEntry[] {
    return this.trace.filter((entry) => entry.kind === kind);
  }

  /** All figures of this instant, by id. */
  figures(): ReadonlyMap<string, MetricValue> {
    const measure = this.world.measures[0]!;
    const state = this.simulation.foldState(measure.id);
    return new Map(measure.figures(state, this.simulation.nowMicros).map((figure) => [figure.id, figure]));
  }

  figure(id: string): number | undefined {
    return this.figures().get(id)?.value;
  }

  verdict(id: string) {
    const watcher = this.world.watchers.find((one) => one.id === id);
    if (watcher === undefined) throw new Error(`the world ${this.world.id} makes no promise ${id}`);
    const { nowMicros, view } = this.simulation;
    return watcher.verdict(this.simulation.foldState(id), { atMicros: nowMicros, view });
  }
}

type FigureExpected = Exclude<Extract<Expectation, { readonly figure: string }>, { readonly firstOverSecond: number }>;

/** What somebody does at a moment of a run, in milliseconds. */
export type Look = readonly [atMs: number, look: () => void];

/**
 * Runs a scenario on a seed and says what it promised (`expects`) and did not do, each as a sentence. `looksAt`: what else is
 * looked at in the same run, of a comparison in that of its first side.
 */
export function missed(
  scenario: Scenario,
  seed: number,
  looksAt: (run: WatchedRun) => readonly Look[] = () => [],
): string[] {
  const sides = scenario.compare === undefined ? [scenario] : SIDES.map((side) => getSideScenario(scenario, side));
  const ratios = (scenario.expects ?? []).flatMap((one) => ('firstOverSecond' in one ? [one] : []));
  const found: string[] = [];
  const compared = sides.map((side, place) => {
    const { expects = [] } = side;
    const run = new WatchedRun(side, seed);
    const values = new Map<string, number | undefined>();
    const looks = [
      ...expects.flatMap((one) => ('figure' in one && !('firstOverSecond' in one) ? [lookAt(one, run, found)] : [])),
      ...ratios.map((one): Look => [one.atMs, () => values.set(one.figure, run.figure(one.figure))]),
      ...(place === 0 ? looksAt(run) : []),
    ];
    for (const [atMs, look] of looks.sort(([a], [b]) => a - b)) {
      run.runUntil(atMs);
      look();
    }
    run.runUntil(scenario.untilMs);
    for (const one of expects) {
      if (!('promise' in one)) continue;
      const verdict = run.verdict(one.promise);
      const late = verdict.kind === 'broken' && one.byMs !== undefined && verdict.atMicros > one.byMs * 1000;
      if (verdict.kind !== one.is || late) found.push(`${one.promise} is ${verdict.kind}${late ? ', too late' : ''}`);
    }
    return values;
  });
  for (const { figure, firstOverSecond } of ratios) {
    const [first = Number.NaN, second = Number.NaN] = compared.map((values) => values.get(figure));
    if (!(first / second >= firstOverSecond)) found.push(`${figure}: first over second is ${first / second}`);
  }
  return found;
}

function lookAt({ figure, atMs, min, max }: FigureExpected, run: WatchedRun, found: string[]): Look {
  const look = () => {
    const value = run.figure(figure);
    const holds = value !== undefined && value >= (min ?? value) && value <= (max ?? value);
    if (!holds) found.push(`${figure} is ${value} at ${atMs} ms, not from ${min ?? '…'} to ${max ?? '…'}`);
  };
  return [atMs, look];
}
