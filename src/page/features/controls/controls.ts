import { formatParameterValue } from '#engine/simulation/scenarios/formatParameter.ts';
import { getSliderMax } from '#engine/simulation/scenarios/parameters.ts';
import { type PlaygroundSlider, parameterSlider, partitionSlider } from '#engine/simulation/scenarios/sliders.ts';
import type { StageAction, World } from '#engine/simulation/scenarios/types.ts';
import type { Session } from '#runs/playback/session.ts';
import type { PlaygroundButton } from '#worlds/common/picture/setup.ts';
import { resumeForAction } from '../session/actions.ts';

/* What buttons and sliders show and do. */

export type Controls = { readonly buttons: readonly PlaygroundButton[]; readonly sliders: readonly PlaygroundSlider[] };

/** A scenario's actions, as the controls that a playground has. */
export const toControls = (world: World, actions: readonly StageAction[]): Controls => ({
  buttons: actions.filter((action) => action.kind === 'press'),
  sliders: actions.flatMap((action) => toSlider(world, action) ?? []),
});

function toSlider(world: World, action: StageAction): PlaygroundSlider | undefined {
  if (action.kind === 'press') return undefined;
  if (action.kind === 'cutOff') return partitionSlider([action]);
  const parameter = world.parameters.find(({ name }) => name === action.parameter);
  if (parameter?.kind !== 'number') return undefined;
  const { id, label, max } = action;
  const { name, min, step, scale, words } = parameter;
  const slider = parameterSlider(
    { id, label, parameter: name, format: (value) => words?.[value] ?? formatParameterValue(parameter, value) },
    max === undefined ? { min, step, scale, max: getSliderMax(parameter) } : { min, step, max },
  );
  return { ...slider, isShownIfUnused: true };
}

/** Returns false if there was nothing to change. With `continuesGesture`, the change joins the last undo step. */
export function moveSlider(
  session: Session,
  slider: PlaygroundSlider,
  value: number,
  continuesGesture: boolean,
): boolean {
  const { frame, isPlayground, performAll, setParameter } = session.getState();
  const commands = value === slider.read(frame.view)?.value ? [] : slider.commands(value, frame.view);
  if (commands.length === 0) return false;
  resumeForAction(session);
  // A scenario's parameter may apply only from the start of the run, which `setParameter` knows.
  if (!isPlayground && slider.parameter !== undefined) setParameter(slider.parameter, value);
  else performAll(commands, { continuesGesture });
  return true;
}
