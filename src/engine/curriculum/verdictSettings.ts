import type { Scenario } from '../simulation/scenarios/types.ts';
import { formatVendorDefault, formatVendorValue } from '../vendors/formatDefault.ts';
import { getVendorRow } from '../vendors/lookup.ts';
import type { SettingValue } from '../vendors/row.ts';
import { STACKS } from '../vendors/stacks.ts';
import type { RunVerdict } from './verdict.ts';

export type SettingsTable = {
  readonly vendor: string;
  readonly rows: readonly {
    readonly key: string | undefined;
    /** One for each side of the run. Undefined where the vendor has no word for our value. */
    readonly values: readonly (string | undefined)[];
    readonly default: string;
  }[];
};

/** A verdict's settings in the vendor's terms. `sides` holds the run's scenario, or those of both sides of a comparison. */
export function getSettingsTable(
  { stack, names }: NonNullable<RunVerdict['settings']>,
  sides: readonly Scenario[],
): SettingsTable {
  const rows = names.map((name) => {
    const row = getVendorRow(stack, name);
    const values = sides.map((side) => formatVendorValue(row, getFinalValue(side, name)));
    return { key: row.keys[0], values, default: formatVendorDefault(row) };
  });
  return { vendor: STACKS[stack].client ?? STACKS[stack].vendor, rows };
}

/** A script may change a setting during the run. */
function getFinalValue({ parameters, script }: Scenario, name: string): SettingValue {
  const change = script.findLast((entry) => entry.do === 'set' && entry.parameter === name);
  return (change === undefined ? parameters[name] : change.value) as SettingValue;
}
