import { isSwitch } from '#engine/simulation/scenarios/fixRows.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { getPlayground } from '../../state/worldModules.ts';

/** For naming the user's actions: in a playground, a parameter takes its control's label, such as "Load". */
export function withControlLabels(run: Pick<SessionState, 'world' | 'scenario' | 'isPlayground'>): World {
  const { world, scenario, isPlayground } = run;
  if (!isPlayground) return world;
  const playground = getPlayground(scenario);
  const parameters = world.parameters.map((parameter) => {
    const control = findControl(playground, parameter.name);
    return control ? { ...parameter, label: applyTerms(world, control.label) } : parameter;
  });
  return { ...world, parameters };
}

/** The slider or switch that shows a parameter's own value. */
const findControl = ({ sliders, fixes }: Playground, name: string) =>
  sliders.find(({ parameter }) => parameter === name) ??
  fixes.find((row) => isSwitch(row) && row.options[1]!.values[name] === true);
