import { least, sort } from 'd3-array';
import type { StandardFix } from '#engine/failures/failure.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import {
  type FixSetting,
  getSettingCommands,
  isSwitch,
  listOtherSettings,
} from '#engine/simulation/scenarios/fixRows.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { getPlaygrounds } from '#worlds/registry/setups.ts';
import { getEffectiveChanges, getParametersBefore, isInForceFrom, toChanges } from './changes.ts';
import type { Match } from './matches.ts';
import { isSuitable } from './suitableSettings.ts';
import type { RunSummary } from './summary.ts';

/** A standard fix, with the settings that it really changes in one run. */
export type ApplicableFix = Omit<StandardFix, 'changes'> & {
  readonly changes: Parameters;
  /** The playground's control for it, whose values it has. */
  readonly setting: FixSetting | undefined;
};

const findSetup = ({ scenario }: RunSummary): Playground | undefined =>
  isPlaygroundPreset(scenario)
    ? getPlaygrounds(scenario.world).find(({ preset }) => preset === scenario.preset)
    : undefined;

/**
 * A failure's fixes that weren't in force when the harm began, in the catalogue's order. In a playground, those that
 * have a control come first, because a user can try them. They have that control's values, if those suit the run.
 */
export function listStandardFixes(
  { fixes = [] }: Match,
  run: RunSummary,
  onsetMs: number,
  playground = findSetup(run),
): readonly ApplicableFix[] {
  const parameters = getParametersBefore(run.scenario, onsetMs);
  const settings = playground ? listOtherSettings(playground.fixes, run.world, parameters) : [];
  const suitable = settings.filter((setting) => isSuitable({ ...run, playground: playground! }, setting));
  const controlledIds = new Set<string>();
  const applicable: ApplicableFix[] = [];
  for (const fix of fixes.flatMap((candidate) => candidate || [])) {
    const unused = settings.filter((setting) => !applicable.some((other) => other.setting === setting));
    const control = findControl(fix, unused, parameters);
    if (control) controlledIds.add(fix.id);
    const setting = suitable.find((other) => other === control);
    const changes = getEffectiveChanges(
      setting ? toChanges(getSettingCommands(setting, parameters)) : withControlValues(fix, suitable, parameters),
      run,
    );
    if (!isInForceFrom(run.scenario, changes, onsetMs)) applicable.push({ ...fix, changes, setting });
  }
  return sort(applicable, ({ id }) => !controlledIds.has(id));
}

/** A fix of several parts has the values of the control for any of them, so that the control can show it. */
function withControlValues(
  { id, changes }: StandardFix,
  settings: readonly FixSetting[],
  current: Parameters,
): Parameters {
  const part = settings.find(
    ({ option }) => option.fixIds?.includes(id) && Object.keys(option.values).every((name) => name in changes),
  );
  const isSwitchedOn =
    part !== undefined && isSwitch(part.row) && Object.keys(changes).length > Object.keys(part.option.values).length;
  return isSwitchedOn ? { ...changes, ...toChanges(getSettingCommands(part, current)) } : changes;
}

/**
 * The option that is a form of the fix: it lists the fix, and moves the first setting that the fix changes the same way.
 * A row can list a fix for both directions, or for its side effect. Of several, the one with the nearest value counts.
 */
function findControl({ id, changes }: StandardFix, settings: readonly FixSetting[], current: Parameters) {
  const name = Object.keys(changes).find((key) => changes[key] !== current[key]);
  if (name === undefined) return undefined;
  const [from, wanted] = [current[name], changes[name]];
  const getOffered = (setting: FixSetting) => toChanges(getSettingCommands(setting, current))[name];
  function isFormOfFix(setting: FixSetting): boolean {
    const offered = getOffered(setting);
    const isNumeric = typeof offered === 'number' && typeof wanted === 'number' && typeof from === 'number';
    const movesAlike = isNumeric ? (offered - from) * (wanted - from) > 0 : offered === wanted;
    return movesAlike && setting.option.fixIds?.includes(id) === true;
  }
  return least(settings.filter(isFormOfFix), (setting) => Math.abs(Number(getOffered(setting)) - Number(wanted)) || 0);
}
