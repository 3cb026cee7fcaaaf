import type { Address, CommandOf, Parameters, ParamName, WorldTypes, WorldView } from '../kernel/types.ts';
import { cutOffCommand } from './cutOff.ts';
import { findRulesWithCutPartition, getMendCommands, withRules } from './cutPartition.ts';
import type { StageAction, World } from './types.ts';

/** In viewing time. Changes this close together are one, such as a drag, or stepping through a choice. */
export const SAME_CHANGE_MS = 2_000;

export type SliderState = {
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly scale?: 'linear' | 'log' | undefined;
};

export type PlaygroundSlider<W extends WorldTypes = WorldTypes, Name extends string = ParamName<W>> = {
  readonly id: string;
  readonly label: string;
  /** The parameter that it sets, if any. The slider is hidden in a run that doesn't use it. */
  readonly parameter?: Name;
  /** More of it can help, so *What would help* tries its higher steps. */
  readonly isCapacity?: true;
  /** For a capacity: what more of it addresses, and what it can't. */
  readonly purpose?: string;
  /** For a capacity: the value beyond which instances would be idle. */
  getMaxUseful?(view: WorldView<W>): number;
  /** It does harm below its usual value, and not above. */
  readonly isWorseIfLower?: true;
  /** It is a probability, so its harm can return after a quiet period. */
  readonly isChance?: true;
  /** Set if a scenario lists the slider: only the second side of its comparison may use the parameter. */
  readonly isShownIfUnused?: true;
  /** Undefined if the run lacks what the slider acts on. */
  read(view: WorldView<W>): SliderState | undefined;
  format(value: number, view: WorldView<W>): string;
  /** Its value under some settings. A slider without it causes a fault, which has its own repair. */
  readSetting?(parameters: W['params']): number;
  /** None if there is nothing to do. */
  commands(value: number, view: WorldView<W>): readonly CommandOf<W>[];
  /** The processes that the picture marks while the slider is dragged to this value. */
  preview?(value: number, view: WorldView<W>): readonly Address[];
};

const isUsed = (world: World, view: WorldView, parameter: string): boolean =>
  world.isParameterUsed?.(parameter, view.parameters) ?? true;

/** The range grows to include the value, and up to twice that of a normal day. Undefined if the slider is hidden. */
export function readSlider(
  slider: PlaygroundSlider,
  world: World,
  view: WorldView,
  normalDay?: Parameters,
): SliderState | undefined {
  const isShown = slider.isShownIfUnused || slider.parameter === undefined || isUsed(world, view, slider.parameter);
  const state = isShown ? slider.read(view) : undefined;
  if (state === undefined) return undefined;
  const normal = (normalDay && slider.readSetting?.(normalDay)) ?? state.min;
  const parameter = world.parameters.find(({ name }) => name === slider.parameter);
  const highest = normal > state.max && parameter?.kind === 'number' ? Math.min(2 * normal, parameter.max) : normal;
  return { ...state, min: Math.min(state.min, state.value, normal), max: Math.max(state.max, state.value, highest) };
}

export function parameterSlider<W extends WorldTypes>(
  slider: Pick<
    PlaygroundSlider<W>,
    'id' | 'label' | 'format' | 'isCapacity' | 'purpose' | 'getMaxUseful' | 'isChance' | 'isWorseIfLower'
  > & {
    readonly parameter: ParamName<W>;
  },
  range: Omit<SliderState, 'value'>,
): PlaygroundSlider<W> {
  const { parameter } = slider;
  return {
    ...slider,
    read: ({ parameters }) => ({ ...range, value: Number(parameters[parameter]) }),
    readSetting: (parameters) => Number(parameters[parameter]),
    commands: (value) => [{ do: 'set', parameter, value } as CommandOf<W>],
  };
}

/** The slider for the world's `cutOff` action. Cuts that split the cluster count as its partition. */
export function partitionSlider<W extends WorldTypes>(
  actions: readonly StageAction<W>[],
  getClusterLinks?: (view: WorldView<W>) => readonly (readonly [Address, Address])[],
): PlaygroundSlider<W> {
  const action = actions.find((candidate) => candidate.kind === 'cutOff')!;
  const findSplit = (view: WorldView<W>) =>
    findRulesWithCutPartition(view, () => (getClusterLinks ?? action.getClusterLinks)?.(view));
  const getSides = (view: WorldView<W>, count: number) => action.sides(withRules(view, findSplit(view)), count);
  return {
    id: action.id,
    label: action.label,
    read(view) {
      const { most, now } = action.range(withRules(view, findSplit(view)));
      return most === 0 ? undefined : { value: now, min: 0, max: most, step: 1 };
    },
    format(count, view) {
      // Both sides are named, because cutting off four of five is the same as cutting off the fifth.
      if (count > 0) return `${count} vs ${action.range(view).of - count}`;
      // Single failed links put no process on a side of its own, but "none" would suggest a healthy network.
      return view.rules().some(({ kind }) => kind === 'cut') && !findSplit(view) ? 'partial' : 'none';
    },
    commands(count, view) {
      const mends = getMendCommands(findSplit(view) ?? []);
      const cutOff = cutOffCommand({ ...action, sides: getSides }, view, count);
      return (cutOff ? [...mends, cutOff] : mends) as CommandOf<W>[];
    },
    preview: (count, view) => (count === 0 ? [] : getSides(view, count)[0]!),
  };
}
