import type { Narration, NarrationOptions } from '#engine/narration/types.ts';
import type { RunResult } from '#engine/simulation/scenarios/runResult.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

// The test files of a worker share this module, so a scenario that several of them read runs once.
// A test of determinism must make its own runs.

/** Enough for the library at several speeds. Traces would be too large to keep. */
const MAX_CACHED_RESULTS = 2_000;

const cache = new Map<string, unknown>();

/** Returns a copy, so that no test can change what another reads. */
function getOrCompute<Result>(inputs: readonly unknown[], compute: () => Result): Result {
  const key = JSON.stringify(inputs);
  if (!cache.has(key)) cache.set(key, compute());
  const [oldestKey] = cache.keys();
  if (cache.size > MAX_CACHED_RESULTS) cache.delete(oldestKey!);
  return structuredClone(cache.get(key) as Result);
}

/** `narrate` in the scenario's own world, cached. */
export function getNarration(scenario: Scenario, options: Partial<NarrationOptions> = {}): Narration {
  const all = { speed: scenario.speed, isAuto: true, ...options };
  return getOrCompute(['narration', scenario, all], () => narrate(scenario, getWorld(scenario.world)!, all));
}

/** `runScenario` in the scenario's own world, cached. */
export function getResult(scenario: Scenario): RunResult {
  return getOrCompute(['result', scenario], () => runScenario(scenario, getWorld(scenario.world)!));
}
