import type { Simulation } from '#engine/simulation/kernel/simulation.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';

/** Is called again and again while a run plays. It may end the whole command by throwing, but never changes a run. */
export type RunObserver = (simulation: Pick<Simulation, 'nowMicros' | 'eventCount'>, scenario: Scenario) => void;

/** Thrown by an observer. `reachedMicros` is the furthest that a run got. */
export class MemoryLimitError extends Error {
  override name = 'MemoryLimitError';

  constructor(readonly reachedMicros: Micros) {
    super(`too much memory by ${reachedMicros / 1000} ms`);
  }
}

let current: RunObserver | undefined;

/** Observes every run that this thread starts, however deep in an analysis. Returns the function that stops it. */
export function observeRuns(observer: RunObserver): () => void {
  current = observer;
  return () => {
    if (current === observer) current = undefined;
  };
}

/** The `onProgress` option for a simulation of this scenario. */
export const reportProgressOf = (scenario: Scenario) => (simulation: Simulation) => current?.(simulation, scenario);
