import { listRepairs } from '../../failures/repairs.ts';
import type { Command, Parameters, WorldView } from '../../simulation/kernel/types.ts';
import {
  type FixSetting,
  getSettingCommands,
  isSwitch,
  listOtherSettings,
} from '../../simulation/scenarios/fixRows.ts';
import { type PlaygroundSlider, readSlider } from '../../simulation/scenarios/sliders.ts';
import type { PlaygroundRun } from '../playgroundRun.ts';

export const MAX_COMBINED_MOVES = 3;

/** One thing that a user can do with the panel or the picture. */
export type Move = {
  /** A `repair` ends a fault, or moves a slider back. A `rollback` takes a fix away. */
  readonly kind: 'fix' | 'capacity' | 'repair' | 'rollback';
  /** "Switch on", and "“Health checks”". */
  readonly verb: string;
  readonly object: string;
  readonly commands: readonly Command[];
  readonly setting?: FixSetting;
  readonly slider?: PlaygroundSlider;
};

type Panel = Pick<PlaygroundRun, 'playground' | 'world'>;

/** `usual` are the settings with which the playground opens. */
export function listMoves({ playground, world }: Panel, view: WorldView, usual: Parameters): readonly Move[] {
  const repairs = listRepairs(view, world, playground.harmRules);
  // A fault that is a setting has no repair but its button.
  const presses = playground.buttons
    .filter((button) => button.isOn?.(view) && button.command(view)?.do === 'set')
    .map((button) => ({
      verb: 'Press',
      object: `“${button.getCurrentLabel!(view)}”`,
      commands: [button.command(view)!],
    }));
  return [
    ...listOtherSettings(playground.fixes, world, view.parameters).map((setting) => toFixMove(setting, view)),
    ...[...repairs, ...presses].map((repair): Move => ({ kind: 'repair', ...repair })),
    ...playground.sliders.flatMap((slider) => toSliderMove(slider, world, view, usual) ?? []),
  ];
}

export const getAims = (moves: readonly Move[]): readonly string[] =>
  moves.flatMap(({ setting }) => setting?.option.aims ?? []);

export const hasRepair = (moves: readonly Move[]): boolean => moves.some(({ kind }) => kind === 'repair');

function toFixMove(setting: FixSetting, view: WorldView): Move {
  const { row, option } = setting;
  return {
    kind: option.aims === undefined ? 'rollback' : 'fix',
    verb: isSwitch(row) ? `Switch ${option.id}` : 'Set',
    object: isSwitch(row) ? `“${row.label}”` : `“${row.label}” to “${option.label}”`,
    commands: getSettingCommands(setting, view.parameters),
    setting,
  };
}

function toSliderMove(
  slider: PlaygroundSlider,
  world: Panel['world'],
  view: WorldView,
  usual: Parameters,
): Move | undefined {
  const state = readSlider(slider, world, view);
  if (slider.readSetting === undefined || state === undefined) return undefined;
  // A chance of failure is a fault even in a scenario that opens with it.
  const usualValue = slider.isChance ? state.min : slider.readSetting(usual);
  const repairedValue = (slider.isWorseIfLower ? Math.max : Math.min)(usualValue, state.value);
  const value = slider.isCapacity ? state.max : repairedValue;
  if (value === state.value) return undefined;
  return {
    kind: slider.isCapacity ? 'capacity' : 'repair',
    verb: 'Set',
    object: `“${slider.label}” to ${slider.format(value, view)}`,
    commands: slider.commands(value, view),
    slider,
  };
}

/** Whether two moves are options of one row, which exclude each other. */
export const isSameRow = (a: Move, b: Move): boolean => a.setting !== undefined && a.setting.row === b.setting?.row;
