import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Json, Parameters } from '#engine/simulation/kernel/types.ts';
import type { Catalogue } from '#engine/simulation/scenarios/catalogue.ts';
import { getSideScenario, withParameter } from '#engine/simulation/scenarios/compare.ts';
import type { InvariantResult, MetricResults } from '#engine/simulation/scenarios/runResult.ts';
import { recheckScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Checked, Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { accept, refuse } from '#engine/simulation/scenarios/validation.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import { getRunOutcome, startRun } from './run.ts';

const MAX_RUNS = 1_000_000;

/** One parameter and the values that it takes in turn. */
export type Variation = {
  readonly name: string;
  readonly values: readonly Json[];
  /** For each value, the other parameters that change with it. */
  readonly derived?: readonly Parameters[];
};

/** Seeds from first to last, both included. */
export type SeedRange = { readonly first: number; readonly last: number };

/** Part `index` of `of` (from 1): contiguous, so that the parts' outputs one after another are the whole output. */
export type Shard = { readonly index: number; readonly of: number };

/**
 * One run of a sweep: the scenario with a seed and parameter overrides. `index` is its position in the output, from 0.
 */
export type SweepJob = { readonly index: number; readonly seed: number; readonly vary: Parameters };

type SweepOutcome = {
  readonly seed: number;
  readonly endedAtMs: number;
  readonly events: number;
  readonly hash: string | null;
  readonly promises: readonly InvariantResult[];
  readonly measures: MetricResults<MetricId>;
};

/** One job's line in the sweep output. For a comparison, the top level is the base scenario, without either side's overrides. */
export type SweepLine = SweepOutcome & {
  readonly vary: Parameters;
  readonly first?: SweepOutcome;
  readonly second?: SweepOutcome;
};

export type SweepPlan = {
  readonly scenario: Scenario;
  readonly hash: boolean;
  /** Check only the invariants, and skip the metrics. */
  readonly verdictsOnly?: boolean | undefined;
  readonly jobs: readonly SweepJob[];
};

/**
 * The jobs of a sweep: for each seed, all combinations of the varied values, the last named changing fastest. Every
 * combination is checked against the scenario's rules before anything runs.
 */
export function planSweep(
  scenario: Scenario,
  catalogue: Catalogue,
  options: {
    readonly seeds: SeedRange;
    readonly vary?: readonly Variation[];
    readonly shard?: Shard;
    readonly hash?: boolean;
    readonly verdictsOnly?: boolean;
  },
): Checked<SweepPlan> {
  const { seeds, vary = [], shard = { index: 1, of: 1 }, hash = false, verdictsOnly } = options;
  const seedCount = seeds.last - seeds.first + 1;
  const combinationCount = vary.reduce((count, variation) => count * variation.values.length, 1);
  const total = seedCount * combinationCount;
  if (total > MAX_RUNS) return refuse('sweep', `the sweep has ${total} runs: expected at most ${MAX_RUNS}`);
  const combinations = combine(vary);
  for (const combination of combinations) {
    const checked = recheckScenario(withVariation(scenario, combination), catalogue);
    if (!checked.ok) return checked;
  }
  const first = Math.floor(((shard.index - 1) * total) / shard.of);
  const end = Math.floor((shard.index * total) / shard.of);
  const jobs: SweepJob[] = [];
  for (let position = first; position < end; position++) {
    const seed = seeds.first + Math.floor(position / combinations.length);
    jobs.push({ index: position - first, seed, vary: combinations[position % combinations.length]! });
  }
  return accept({ scenario, hash, verdictsOnly, jobs });
}

function combine(vary: readonly Variation[]): readonly Parameters[] {
  let combinations: readonly Parameters[] = [{}];
  for (const { name, values, derived } of vary) {
    combinations = combinations.flatMap((given) =>
      values.map((value, index) => ({ ...given, [name]: value, ...derived?.[index] })),
    );
  }
  return combinations;
}

const withVariation = (scenario: Scenario, vary: Parameters): Scenario =>
  Object.entries(vary).reduce((varied, [name, value]) => withParameter(varied, name, value), scenario);

/** Runs one job of a sweep. Pure. */
export function runSweepJob(scenario: Scenario, job: SweepJob, world: World, hash: boolean): SweepLine {
  const varied = withVariation({ ...scenario, seed: job.seed }, job.vary);
  const run = (one: Scenario): SweepOutcome => {
    const simulation = startRun(one, world, { hash });
    simulation.runUntil(msToMicros(one.untilMs));
    return { seed: one.seed, ...getRunOutcome(simulation, world, { hash }) };
  };
  const { seed, ...outcome } = run(varied);
  const line = { seed, vary: job.vary, ...outcome };
  if (varied.compare === undefined) return line;
  return { ...line, first: run(getSideScenario(varied, 'first')), second: run(getSideScenario(varied, 'second')) };
}
