import type { Json } from '../kernel/types.ts';
import type { Expectation, Scenario, Side, SideName } from './types.ts';

/** Both, in the order in which they stand. */
export const SIDES: readonly SideName[] = ['first', 'second'];

/**
 * The run of one side: the scenario with what that side has otherwise. Its own entries join the script, so that what stands in the
 * scenario's, like all that a person does, happens on both sides.
 */
export function sideOf(scenario: Scenario, side: SideName): Scenario {
  const { compare, ...base } = scenario;
  const own = compare?.[side];
  if (own === undefined) return scenario;
  return {
    ...base,
    seed: own.seed ?? base.seed,
    parameters: { ...base.parameters, ...own.parameters },
    script: own.script === undefined ? base.script : mergeScripts(own.script, base.script),
    expects: expectedOf(scenario, side),
  };
}

/** What is expected of one side; of a scenario without sides, everything. */
function expectedOf({ expects = [] }: Scenario, side: SideName): readonly Expectation[] {
  return expects.filter((one) => !('firstOverSecond' in one) && (one.side ?? side) === side);
}

/** The scenario with another value of a parameter, on both sides. */
export function withParameter(scenario: Scenario, name: string, value: Json): Scenario {
  const changed = { ...scenario, parameters: { ...scenario.parameters, [name]: value } };
  return withSides(changed, ({ parameters: { [name]: _, ...parameters } = {}, ...side }) => ({ ...side, parameters }));
}

/** The scenario with another seed, on both sides. */
export function withSeed(scenario: Scenario, seed: number): Scenario {
  return withSides({ ...scenario, seed }, ({ seed: _, ...side }) => side);
}

function withSides(scenario: Scenario, change: (side: Side) => Side): Scenario {
  const { compare } = scenario;
  if (compare === undefined) return scenario;
  return { ...scenario, compare: { first: change(compare.first), second: change(compare.second) } };
}

/** Both in order of time. The sort is stable, so at equal times the first script's entries come first. */
export function mergeScripts<T extends { readonly atMs: number }>(
  first: readonly T[],
  second: readonly T[],
): readonly T[] {
  return [...first, ...second].sort((a, b) => a.atMs - b.atMs);
}
