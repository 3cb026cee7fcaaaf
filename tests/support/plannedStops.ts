import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

/** A work queue with 5 s of grace, in which one of two workers is busy with a job of 20 s. */
export function createStopScenario(script: Scenario['script'], parameters: Scenario['parameters'] = {}): Scenario {
  const busy = { workers: 2, itemCount: 1, processingMs: 20_000, visibilityTimeoutMs: 30_000, gracePeriodMs: 5_000 };
  return {
    format: 1,
    world: 'work-queue',
    title: 'A planned stop',
    seed: 1,
    untilMs: 30_000,
    speed: 1,
    parameters: { ...getDefaultParameters(getWorld('work-queue')!), ...busy, ...parameters },
    script,
  };
}
