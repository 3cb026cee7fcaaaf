import { createSimulation, type Simulation } from '#engine/simulation/kernel/simulation.ts';
import type { Fold, Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { playbackFolds } from '#runs/playback/folds.ts';
import type { RunView } from '#runs/playback/history.ts';

export function allFolds(world: World): readonly Fold[] {
  return [...world.checkers, ...world.metrics, ...playbackFolds] as readonly Fold[];
}

/** Runs a scenario straight from the start, without snapshots or seeking. Tests use it as their reference. */
export function freshRun(
  world: World,
  scenario: Scenario,
  untilMicros: Micros,
  onEntry?: (entry: TraceEntry) => void,
): Simulation {
  const simulation = createSimulation({
    world: world.kernel,
    parameters: scenario.parameters,
    seed: scenario.seed,
    script: toKernelScript(scenario, world),
    folds: allFolds(world),
    hash: true,
    onEntry,
  });
  simulation.runUntil(untilMicros);
  return simulation;
}

/** The whole observable state of a run at one instant, as plain data for comparison. */
export function captureRunState(run: RunView, world: World): unknown {
  const { view } = run;
  return {
    nowMicros: run.nowMicros,
    viewMicros: view.nowMicros,
    lastEventMicros: run.lastEventMicros,
    eventCount: run.eventCount,
    hash: run.hash(),
    parameters: view.parameters,
    rules: view.rules(),
    inFlight: view.inFlight(),
    processes: view.addresses().map((address) => {
      const process = view.process(address)!;
      return {
        address,
        status: process.status,
        state: process.state,
        data: process.data,
        disk: process.disk,
        clock: process.clock,
        timers: process.timers,
        held: process.heldCount,
        since: process.statusSinceMicros,
      };
    }),
    folds: allFolds(world).map((fold) => run.foldState(fold.id)),
  };
}

/** A cheaper `freshRun` for tests that read only metrics and processes: it has no checkers and no hash. */
export function freshUncheckedRun(world: World, scenario: Scenario, untilMicros: Micros): Simulation {
  const simulation = startRun(scenario, { ...world, checkers: [] });
  simulation.runUntil(untilMicros);
  return simulation;
}
