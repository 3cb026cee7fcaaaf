import type { NumberParameter } from '#engine/simulation/scenarios/parameters.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { Run } from '#runs/forks/gestures.ts';
import { type TypedField, toParameterField } from '../../details/Actions/typedField.ts';

/** These are the likeliest to hold a user's system back, so they come first. */
const isResource = ({ role }: NumberParameter): boolean => role === 'hardware' || role === 'capacity';

/** The numbers that a run uses: those that its setup asks for, and the others. */
export function listSettings({ world, scenario, playground }: Run) {
  const numbers = world.parameters.filter((parameter) => parameter.kind === 'number');
  const main = playground.normalDay.flatMap((name) => numbers.filter((parameter) => parameter.name === name));
  const isUsed = ({ name }: NumberParameter) => world.isParameterUsed?.(name, scenario.parameters) ?? true;
  const others = numbers.filter((parameter) => !main.includes(parameter) && isUsed(parameter));
  return { main, others: others.toSorted((a, b) => Number(isResource(b)) - Number(isResource(a))) };
}

/** How to scale a system down, so that it behaves as before. */
function adviseScaling({ unit, role }: NumberParameter): string | undefined {
  if (unit === 'ms') return 'Divide all your times by the same number, and multiply your rates by it.';
  if (unit !== 'perSecond' && role !== 'capacity') return undefined;
  return 'Divide your load and your capacity by the same number, such as 10, and keep your times as they are.';
}

export function toSettingField(world: World, parameter: NumberParameter): TypedField {
  const field = toParameterField(parameter);
  return {
    ...field,
    unit: applyTerms(world, field.unit),
    ...(parameter.unit === 'ms' && { kind: 'duration', unit: '', scale: 1 }),
    min: parameter.playgroundMin ?? parameter.min,
    advice: adviseScaling(parameter),
  };
}
