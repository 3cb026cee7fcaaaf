import type { Json } from '../kernel/types.ts';
import type { Expectation, Scenario, ScenarioEntry, Side, SideName } from './types.ts';

/** In display order. */
export const SIDES: readonly SideName[] = ['first', 'second'];

/**
 * The scenario of one side of a comparison: the base with that side's overrides. The side's script is merged into the
 * base script, so base entries, including the user's actions, apply to both sides.
 */
export function getSideScenario(scenario: Scenario, side: SideName): Scenario {
  const { compare, ...base } = scenario;
  const own = compare?.[side];
  if (own === undefined) return scenario;
  return {
    ...base,
    seed: own.seed ?? base.seed,
    parameters: { ...base.parameters, ...own.parameters },
    script: own.script === undefined ? base.script : mergeScripts(own.script, base.script),
    expects: getSideExpectations(scenario, side),
  };
}

/** The expectations that apply to one side. */
function getSideExpectations({ expects = [] }: Scenario, side: SideName): readonly Expectation[] {
  return expects.filter((expectation) => !('firstOverSecond' in expectation) && (expectation.side ?? side) === side);
}

/** Sets a parameter, on both sides of a comparison. */
export function withParameter(scenario: Scenario, name: string, value: Json): Scenario {
  const changed = { ...scenario, parameters: { ...scenario.parameters, [name]: value } };
  return mapSides(changed, ({ parameters: { [name]: _, ...parameters } = {}, ...side }) => ({ ...side, parameters }));
}

/** Removes the script's changes of these parameters, on both sides of a comparison. */
export function withoutScriptedChanges(scenario: Scenario, names: readonly string[]): Scenario {
  const isKept = (entry: ScenarioEntry) => entry.do !== 'set' || !names.includes(String(entry.parameter));
  return mapSides({ ...scenario, script: scenario.script.filter(isKept) }, (side) =>
    side.script === undefined ? side : { ...side, script: side.script.filter(isKept) },
  );
}

/** Sets the seed, on both sides of a comparison. */
export function withSeed(scenario: Scenario, seed: number): Scenario {
  return mapSides({ ...scenario, seed }, ({ seed: _, ...side }) => side);
}

/** Changes both sides of a comparison. Any other scenario stays as it is. */
export function mapSides(scenario: Scenario, change: (side: Side) => Side): Scenario {
  const { compare } = scenario;
  if (compare === undefined) return scenario;
  return { ...scenario, compare: { first: change(compare.first), second: change(compare.second) } };
}

/** Merges two scripts by time. The sort is stable, so the first script's entries win ties. */
export function mergeScripts<T extends { readonly atMs: number }>(
  first: readonly T[],
  second: readonly T[],
): readonly T[] {
  return [...first, ...second].sort((a, b) => a.atMs - b.atMs);
}
