import { capitalize, formatList, uncapitalize } from '#common/utils/text.ts';
import { listRepairs } from '#engine/failures/repairs.ts';
import type { Command, Parameters, WorldView } from '#engine/simulation/kernel/types.ts';
import {
  type FixOption,
  type FixSetting,
  getSettingCommands,
  getSettingName,
  isSwitch,
  listOtherSettings,
  readOption,
} from '#engine/simulation/scenarios/fixRows.ts';
import { type PlaygroundSlider, readSlider } from '#engine/simulation/scenarios/sliders.ts';
import type { PlaygroundRun } from '../playgroundRun.ts';

export const MAX_COMBINED_MOVES = 3;

/** One thing that a user can do with the panel or the picture. */
export type Move = {
  /** A `repair` ends a fault, or moves a slider back. A `rollback` takes a fix away. */
  readonly kind: 'fix' | 'capacity' | 'repair' | 'rollback';
  /** "Switch on", and "“Health checks”". */
  readonly verb: string;
  readonly object: string;
  /** As its control is named, if that is no verb and object: "Workers: 6". */
  readonly name?: string;
  readonly commands: readonly Command[];
  /** What a repair ends: "worker 2 is down". */
  readonly fault?: string | undefined;
  readonly setting?: FixSetting;
  readonly replaced?: FixOption | undefined;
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
      fault: `“${button.label}” is on`,
      name: button.getCurrentLabel!(view),
      verb: 'Press',
      object: `“${button.getCurrentLabel!(view)}”`,
      commands: [button.command(view)!],
    }));
  return [
    ...listOtherSettings(playground.fixes, world, view.parameters).map((setting) => toFixMove(setting, view)),
    ...[...repairs, ...presses, ...(playground.listRemedies?.(view) ?? [])].map(
      (repair): Move => ({ kind: 'repair', ...repair }),
    ),
    ...playground.sliders.flatMap((slider) => listSliderMoves(slider, world, view, usual)),
  ];
}

/** "Switch on “A” and “B”, and restart worker 1". */
export function describeMoves(moves: readonly Move[]): string {
  const verbs = [...new Set(moves.map(({ verb }) => verb))];
  const clauses = verbs.map(
    (verb) =>
      `${uncapitalize(verb)} ${formatList(moves.filter((move) => move.verb === verb).map(({ object }) => object))}`,
  );
  return capitalize(verbs.length < moves.length ? clauses.join(', and ') : formatList(clauses));
}

/** An offer's title. A single control goes by its name. */
export const nameMoves = (moves: readonly Move[]): string =>
  (moves.length === 1 ? moves[0]!.name : undefined) ?? describeMoves(moves);

function toFixMove(setting: FixSetting, view: WorldView): Move {
  const { row, option } = setting;
  const replaced = readOption(row, view.parameters);
  const isToggled = isSwitch(row) && !replaced?.isUnlisted;
  return {
    kind: option.improves === undefined ? 'rollback' : 'fix',
    verb: isToggled ? `Switch ${option.id}` : 'Set',
    object: isToggled ? `“${row.label}”` : `“${row.label}” to “${option.label}”`,
    name: getSettingName(setting),
    commands: getSettingCommands(setting, view.parameters),
    setting,
    replaced,
  };
}

/** Back to the usual value, or each higher step of a capacity, the smallest first. */
function listSliderMoves(
  slider: PlaygroundSlider,
  world: Panel['world'],
  view: WorldView,
  usual: Parameters,
): readonly Move[] {
  const state = readSlider(slider, world, view);
  if (slider.readSetting === undefined || state === undefined) return [];
  // A chance of failure is a fault even in a scenario that opens with it.
  const usualValue = slider.isChance ? state.min : slider.readSetting(usual);
  const toMove = (value: number): Move => ({
    kind: slider.isCapacity ? 'capacity' : 'repair',
    fault: value === usualValue ? `“${slider.label}” is ${slider.format(state.value, view)}` : undefined,
    verb: 'Set',
    object: `“${slider.label}” to ${slider.format(value, view)}`,
    name: `${slider.label}: ${slider.format(value, view)}`,
    commands: slider.commands(value, view),
    slider,
  });
  if (slider.isCapacity) {
    const max = Math.min(state.max, slider.getMaxUseful?.(view) ?? state.max);
    return Array.from({ length: (max - state.value) / state.step }, (_, index) =>
      toMove(state.value + (index + 1) * state.step),
    );
  }
  const isFault = slider.isWorseIfLower ? state.value < usualValue : state.value > usualValue;
  return isFault ? [toMove(usualValue)] : [];
}

/** Whether two moves are options of one row, which exclude each other. */
export const isSameRow = (a: Move, b: Move): boolean => a.setting !== undefined && a.setting.row === b.setting?.row;
