import type { Simulation } from '#engine/simulation/kernel/simulation.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';

/** Work that yields often, so that a page can run it in slices. */
export type Task<Result = void> = Generator<void, Result>;

const EVENTS_PER_YIELD = 32;

/** Runs a task without pauses. */
export function complete<Result>(task: Task<Result>): Result {
  for (let step = task.next(); ; step = task.next()) if (step.done) return step.value;
}

export function* runUntil(simulation: Simulation, micros: Micros): Task {
  while (simulation.stepUntil(micros)) if (simulation.eventCount % EVENTS_PER_YIELD === 0) yield;
  simulation.runUntil(micros);
  yield;
}
