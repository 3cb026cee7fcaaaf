import { formatList } from '#common/utils/text.ts';
import { getSideScenario, SIDES } from './compare.ts';
import type { Scenario, World } from './types.ts';

/** A note on the settings that a scenario changes to no effect, such as an assignor with leases. */
export function describeUnusedSettings(scenario: Scenario, world: World): string | undefined {
  const { isParameterUsed } = world;
  if (isParameterUsed === undefined) return undefined;
  const sides = SIDES.map((side) => getSideScenario(scenario, side));
  // A setting counts as used if it is so at any time of either side.
  const states = sides.flatMap(({ parameters, script }) => {
    let current = parameters;
    const changes = script
      .filter((entry) => entry.do === 'set')
      .map(({ parameter, value }) => {
        current = { ...current, [String(parameter)]: value! };
        return current;
      });
    return [parameters, ...changes];
  });
  const unused = world.parameters.filter(
    ({ name, default: fallback }) =>
      sides.some(({ parameters }) => parameters[name] !== fallback) &&
      states.every((state) => !isParameterUsed(name, state)),
  );
  if (unused.length === 0) return undefined;
  const names = formatList(unused.map(({ label, name }) => `“${label}” (${name})`));
  return `${names} ${unused.length === 1 ? 'has' : 'have'} no effect with this scenario’s other settings, and ${unused.length === 1 ? 'is' : 'are'} ignored.`;
}
