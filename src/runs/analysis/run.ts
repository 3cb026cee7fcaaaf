import type { Verdict } from '#engine/simulation/invariants/checker.ts';
import { createSimulation, type Simulation } from '#engine/simulation/kernel/simulation.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Decider, TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import type { Band, MetricValue } from '#engine/simulation/metrics/metric.ts';
import { MAX_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { getRecordedDecider } from '#engine/simulation/scenarios/recordedRule.ts';
import type {
  FinalProcess,
  InvariantResult,
  MetricResults,
  RunResult,
} from '#engine/simulation/scenarios/runResult.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';
import { reportProgressOf } from './runObserver.ts';

export type RunOptions = {
  /** Keep the digest of the whole trace. */
  readonly hash?: boolean;
  /** Called with every trace entry, and the world as it is then; changes neither ids nor hash. */
  readonly onEntry?: (entry: TraceEntry, view: WorldView) => void;
  /** Overrides the decisions recorded in the scenario. */
  readonly decider?: Decider | undefined;
  /** Defaults to `MAX_EVENTS`. */
  readonly maxEvents?: number;
};

/** Creates a simulation at time 0, with the world's checkers and metrics attached. */
export function startRun(scenario: Scenario, world: World, options: RunOptions = {}): Simulation {
  return createSimulation({
    world: world.kernel,
    parameters: scenario.parameters,
    seed: scenario.seed,
    script: toKernelScript(scenario, world),
    start: scenario.start,
    decider: options.decider ?? getRecordedDecider(scenario),
    folds: [...world.checkers, ...world.metrics],
    ...(options.onEntry && { onEntry: options.onEntry }),
    hash: options.hash === true,
    maxEvents: options.maxEvents ?? MAX_EVENTS,
    onProgress: reportProgressOf(scenario),
  });
}

/** Runs a validated scenario to its end. Deterministic: the same scenario gives a bit-identical result. */
export function runScenario(scenario: Scenario, world: World, options: RunOptions = {}): RunResult<MetricId> {
  const simulation = startRun(scenario, world, options);
  simulation.runUntil(msToMicros(scenario.untilMs));
  return getRunResult(simulation, scenario, world, options);
}

/** The run's result at the simulation's current time. */
export function getRunResult(
  simulation: Simulation,
  scenario: Scenario,
  world: World,
  options: RunOptions,
): RunResult<MetricId> {
  return {
    scenario,
    ...getRunOutcome(simulation, world, options),
    final: { processes: getFinalProcesses(simulation) },
  };
}

/** Like `getRunResult`, without the scenario and the process data. */
export function getRunOutcome(
  simulation: Simulation,
  world: World,
  options: RunOptions,
): Omit<RunResult<MetricId>, 'scenario' | 'final'> {
  return {
    endedAtMs: microsToMs(simulation.nowMicros),
    events: simulation.eventCount,
    hash: options.hash === true ? simulation.hash() : null,
    promises: getInvariantResults(simulation, world),
    measures: toMetricResults(getMetricValues(simulation, world)),
  };
}

/** All current metric values, in the order of the world's metrics. */
export function getMetricValues(simulation: Simulation, world: World): readonly MetricValue[] {
  return world.metrics.flatMap((metric) => metric.getValues(simulation.foldState(metric.id), simulation.nowMicros));
}

export const getBands = (simulation: Simulation, world: World): readonly Band[] =>
  world.metrics.flatMap((metric) => metric.bands?.(simulation.foldState(metric.id)) ?? []);

export function isBroken(result: { readonly promises: readonly InvariantResult[] }): boolean {
  return result.promises.some((invariant) => invariant.kept === false);
}

export function getInvariantResults(simulation: Simulation, world: World): readonly InvariantResult[] {
  const ending = { atMicros: simulation.nowMicros, view: simulation.view };
  return world.checkers.map((checker) => {
    return toInvariantResult(checker.id, checker.verdict(simulation.foldState(checker.id), ending));
  });
}

function toInvariantResult(id: string, verdict: Verdict): InvariantResult {
  switch (verdict.kind) {
    case 'kept':
      return { id, kept: true };
    case 'broken':
      return { id, kept: false, brokenAtMs: microsToMs(verdict.atMicros), because: verdict.because };
    case 'pending':
    case 'unknown':
      return { id, kept: null, because: verdict.because };
  }
}

function toMetricResults(metricValues: readonly MetricValue[]): MetricResults<MetricId> {
  const byId = new Map<string, MetricValue[]>();
  for (const metric of metricValues) byId.set(metric.id, [...(byId.get(metric.id) ?? []), metric]);
  const results: { [metric: string]: number | null | { [window: string]: number | null } } = {};
  for (const [id, windows] of byId) {
    const [first] = windows;
    results[id] =
      windows.length === 1 && first !== undefined
        ? (first.value ?? null)
        : Object.fromEntries(windows.map(({ window, value }) => [window, value ?? null]));
  }
  return results;
}

function getFinalProcesses(simulation: Simulation): { readonly [address: string]: FinalProcess } {
  const processes: { [address: string]: FinalProcess } = {};
  for (const address of simulation.view.addresses()) {
    const view = simulation.view.process(address);
    if (view === undefined) continue;
    const { kind, status, stop, termination, version, state } = view;
    processes[address] = {
      kind,
      status,
      ...(stop !== undefined && { stop }),
      ...(view.refusesConnections && { refusesConnections: true }),
      ...(termination !== undefined && { draining: true }),
      ...(version !== undefined && { version }),
      state,
      data: view.inspect(),
    };
  }
  return processes;
}
