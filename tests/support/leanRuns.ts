import type { Simulation } from '#engine/simulation/kernel/simulation.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { type RunOptions, startRun } from '#runs/analysis/run.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

// Checkers and metrics only observe a run, and take about a third of its time. These runs omit what a test doesn't read.

/** For tests that read only the trace and the processes. */
export function startBareRun(scenario: Scenario, options?: RunOptions): Simulation {
  return startRun(scenario, { ...getWorld(scenario.world)!, checkers: [], metrics: [] }, options);
}

/** Has all metrics, and the only checker that a picture reads. */
export function startPictureRun(scenario: Scenario, options?: RunOptions): Simulation {
  const world = getWorld(scenario.world)!;
  const checkers = world.checkers.filter(({ id }) => world.id === 'work-queue' && id === 'noJobLost');
  return startRun(scenario, { ...world, checkers }, options);
}
