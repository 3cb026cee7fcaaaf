import { getSideScenario, SIDES } from './compare.ts';
import { sortedJson } from './json.ts';
import type { Scenario, ScenarioEntry, Side, SideName } from './types.ts';

/**
 * Combines two scenarios of one world into a comparison: what they share goes in the scenario, and the rest in each
 * side. `getSideScenario` recovers each original run.
 */
export function sideBySide(
  firstRun: Scenario,
  secondRun: Scenario,
  labels: { readonly [side in SideName]: string } = { first: firstRun.title, second: secondRun.title },
): Scenario {
  const first = getSideScenario(firstRun, 'first');
  const second = getSideScenario(secondRun, 'first');
  const parameters = Object.entries(second.parameters).filter(
    ([name, value]) => sortedJson(value) !== sortedJson(first.parameters[name]),
  );
  const withSharedScript = (script: readonly ScenarioEntry[]): Scenario => {
    const own = (side: Scenario) => subtractEntries(side.script, script);
    return {
      ...firstRun,
      ...(secondRun.names && { names: secondRun.names }),
      parameters: first.parameters,
      untilMs: Math.max(first.untilMs, second.untilMs),
      script,
      compare: {
        first: createSide(labels.first, own(first), {}),
        second: createSide(labels.second, own(second), {
          ...(second.seed !== first.seed && { seed: second.seed }),
          ...(parameters.length > 0 && { parameters: Object.fromEntries(parameters) }),
        }),
      },
    };
  };
  const scenario = withSharedScript(subtractEntries(first.script, subtractEntries(first.script, second.script)));
  // Factoring out shared entries can reorder simultaneous ones. In that case, share nothing.
  const isExact = [first, second].every(
    ({ script }, index) => sortedJson(getSideScenario(scenario, SIDES[index]!).script) === sortedJson(script),
  );
  return isExact ? scenario : withSharedScript([]);
}

/** Whether two scenarios can be compared side by side. */
export const areComparable = (first: Scenario, second: Scenario): boolean =>
  first.world === second.world && sortedJson(first.start) === sortedJson(second.start);

const createSide = (label: string, script: readonly ScenarioEntry[], rest: Partial<Side>): Side => ({
  label,
  ...rest,
  ...(script.length > 0 && { script }),
});

/** Multiset difference: removes one matching entry for each entry in `removed`. */
export function subtractEntries(
  script: readonly ScenarioEntry[],
  removed: readonly ScenarioEntry[],
): readonly ScenarioEntry[] {
  const remaining = removed.map(sortedJson);
  return script.filter((entry) => {
    const index = remaining.indexOf(sortedJson(entry));
    if (index >= 0) remaining.splice(index, 1);
    return index < 0;
  });
}
