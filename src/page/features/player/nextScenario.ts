import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { isListed } from '#worlds/registry/worldIndex.ts';

/**
 * The scenario that *Next* opens: the next of its pair, which is usually the fix, or else the next in its world's
 * library. Undefined after the last one, and for a scenario from elsewhere.
 */
export function findNextScenario({ preset, pair = [] }: Scenario, library: readonly Scenario[]): Scenario | undefined {
  const listed = library.filter((scenario) => isListed(scenario.preset));
  const index = listed.findIndex((scenario) => scenario.preset === preset);
  const later = index < 0 ? [] : listed.slice(index + 1);
  return later.find((scenario) => pair.includes(scenario.preset ?? '')) ?? later[0];
}
