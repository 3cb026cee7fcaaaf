import type { Command, WorldView } from '../../simulation/kernel/types.ts';
import type { StageAction, World } from '../../simulation/scenarios/types.ts';
import type { Desk, DeskSlider, DeskSwitch, SliderState } from '../../worlds/shared/desk.ts';

/* What a desk's controls show at one moment of a run. Outside a sandbox, those that don't suit the run are left out. */

export type DeskButton = Extract<StageAction, { readonly kind: 'press' }>;

const isUsed = (world: World, view: WorldView, parameter: string): boolean =>
  world.isParameterUsed?.(parameter, view.parameters) ?? true;

export const getButtons = (desk: Desk, world: World): readonly DeskButton[] =>
  desk.buttons.flatMap((id) => world.actions.filter((action): action is DeskButton => action.id === id));

/** The range grows to include the value. Undefined if the slider is hidden. */
export function readSlider(slider: DeskSlider, world: World, view: WorldView): SliderState | undefined {
  const state = slider.parameter === undefined || isUsed(world, view, slider.parameter) ? slider.read(view) : undefined;
  return state && { ...state, min: Math.min(state.min, state.value), max: Math.max(state.max, state.value) };
}

const getValuePairs = ({ values }: DeskSwitch) =>
  Object.entries(values).map(([parameter, pair]) => ({ parameter, off: pair![0], on: pair![1] }));

/** Whether a switch is on. Undefined if it is hidden: it doesn't apply, or a parameter has a third value. */
export function readSwitch(fix: DeskSwitch, world: World, view: WorldView): boolean | undefined {
  const pairs = getValuePairs(fix);
  const hasThirdValue = pairs.some(({ parameter, off, on }) => ![off, on].includes(view.parameters[parameter]!));
  const applies = isUsed(world, view, pairs[0]!.parameter) && (fix.appliesTo?.(view.parameters) ?? true);
  if (hasThirdValue || !applies) return undefined;
  return pairs.every(({ parameter, on }) => view.parameters[parameter] === on);
}

export function getSwitchCommands(fix: DeskSwitch, isOn: boolean): readonly Command[] {
  const commands = getValuePairs(fix).map(({ parameter, off, on }) => ({
    do: 'set',
    parameter,
    value: isOn ? on : off,
  }));
  return isOn ? commands : commands.toReversed();
}
