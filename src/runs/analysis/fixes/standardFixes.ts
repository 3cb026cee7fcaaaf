import { least } from 'd3-array';
import type { StandardFix } from '#engine/failures/failure.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { type FixSetting, getSettingCommands, listOtherSettings } from '#engine/simulation/scenarios/fixRows.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { getPlaygrounds } from '#worlds/registry/setups.ts';
import { getEffectiveChanges, getParametersBefore, isInForceFrom, toChanges } from './changes.ts';
import type { Match } from './matches.ts';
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
 * have a control come first, with that control's values, because a user can try them.
 */
export function listStandardFixes(
  { fixes = [] }: Match,
  run: RunSummary,
  onsetMs: number,
  playground = findSetup(run),
): readonly ApplicableFix[] {
  const parameters = getParametersBefore(run.scenario, onsetMs);
  const settings = playground ? listOtherSettings(playground.fixes, run.world, parameters) : [];
  const applicable: ApplicableFix[] = [];
  for (const fix of fixes.flatMap((candidate) => candidate || [])) {
    const unused = settings.filter((setting) => !applicable.some((other) => other.setting === setting));
    const setting = findControl(fix, unused, parameters);
    const changes = getEffectiveChanges(
      setting ? toChanges(getSettingCommands(setting, parameters)) : fix.changes,
      run,
    );
    if (!isInForceFrom(run.scenario, changes, onsetMs)) applicable.push({ ...fix, changes, setting });
  }
  return [...applicable.filter(({ setting }) => setting), ...applicable.filter(({ setting }) => !setting)];
}

/** The option that is a form of the fix, and comes nearest to its values. A row can list a fix for both directions. */
function findControl({ id, changes }: StandardFix, settings: readonly FixSetting[], current: Parameters) {
  const listShared = ({ option }: FixSetting) =>
    Object.entries(option.values)
      .filter(([name, value]) => name in changes && changes[name] !== current[name] && value !== current[name])
      .map(([name, value]) => ({ from: Number(current[name]), offered: Number(value), wanted: Number(changes[name]) }));
  const isFormOfFix = (setting: FixSetting) => {
    const shared = listShared(setting);
    const isOpposite = shared.some(({ from, offered, wanted }) => (offered - from) * (wanted - from) < 0);
    return setting.option.fixIds?.includes(id) === true && shared.length > 0 && !isOpposite;
  };
  const getDistance = (setting: FixSetting) => {
    const { offered, wanted } = listShared(setting)[0]!;
    return Math.abs(offered - wanted) || 0;
  };
  return least(settings.filter(isFormOfFix), getDistance);
}
