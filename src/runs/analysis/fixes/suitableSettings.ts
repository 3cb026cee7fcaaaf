import type { Parameters } from '#engine/simulation/kernel/types.ts';
import type { FixSetting } from '#engine/simulation/scenarios/fixRows.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { library } from '#worlds/registry/library.ts';

type Run = { readonly scenario: Scenario; readonly world: World; readonly playground: Playground };

/** The settings for which the values of a playground's controls were chosen. */
export function getSetupParameters({ scenario, playground, world }: Run): Parameters {
  const preset = isPlaygroundPreset(scenario) ? scenario.preset : playground.preset;
  return { ...getDefaultParameters(world), ...library.find((candidate) => candidate.preset === preset)!.parameters };
}

/** Whether the run starts with a number that is neither its setup's nor a control's. */
function hasOwnNumbers(run: Run): boolean {
  const usual = getSetupParameters(run);
  const options = run.playground.fixes.flatMap((row) => row.options);
  return Object.entries(run.scenario.parameters).some(
    ([name, value]) =>
      typeof value === 'number' && value !== usual[name] && !options.some(({ values }) => values[name] === value),
  );
}

/** Whether we can recommend a control under *Fix it*. One with a fixed number doesn't suit somebody's own numbers. */
export const isSuitable = (run: Run, { option }: FixSetting): boolean =>
  Object.values(option.values).every((value) => typeof value !== 'number') || !hasOwnNumbers(run);
