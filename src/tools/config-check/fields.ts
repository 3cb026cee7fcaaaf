import { formatList } from '#common/utils/text.ts';
import { formatVendorValue } from '#engine/vendors/formatDefault.ts';
import type { SettingValue, VendorRow } from '#engine/vendors/row.ts';
import type { StackId } from '#engine/vendors/stacks.ts';
import { VENDOR_ROWS } from '#engine/vendors/table.ts';
import { writeVendorValue } from '#engine/vendors/writeValue.ts';
import type { Field, FieldValue } from './reader/types.ts';
import { isLegalValue } from './reader/values.ts';
import type { Settings, StackCheck } from './rule.ts';

/** A setting's field, from the vendor table. */
export function getField(stack: StackId, setting: string): Field {
  const [first, ...others] = VENDOR_ROWS.filter((row) => row.setting === setting && row.stacks.includes(stack));
  if (first === undefined) throw new Error(`${stack} has no row for ${setting}`);
  return { id: setting, rows: [first, ...others] };
}

/** The known values, by our setting's name. */
export function toSettings({ constants }: StackCheck, values: readonly FieldValue[]): Settings {
  const settings: Record<string, SettingValue | undefined> = {};
  for (const { row, value } of values) if (row.overriddenBy === undefined) settings[row.setting] = value;
  for (const { row, value } of values)
    if (row.overriddenBy !== undefined && settings[row.setting] === row.default) settings[row.setting] = value;
  return omitUnknown({ ...settings, ...constants });
}

export const omitUnknown = (values: Partial<Settings>): Settings =>
  Object.fromEntries(Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])));

/** Whether a fix may propose this value. */
export const isInVendorRange = (row: VendorRow, value: SettingValue): boolean =>
  isLegalValue(row, value) &&
  (typeof value !== 'number' || (value >= (row.range?.min ?? 0) && value <= (row.range?.max ?? Infinity))) &&
  writeVendorValue(row, value) !== undefined;

export const formatKeys = (values: readonly FieldValue[]): string =>
  formatList(
    values.map(({ origin }) => origin.key),
    'or',
  );

/** "5 min", "true", "not set". */
export function formatFieldValue(row: VendorRow, value: SettingValue): string {
  if (row.unit === 'count' && row.values?.[String(value)] !== undefined)
    return value === row.default ? 'not set' : String(value);
  const isZero = typeof value === 'number' && row.unit !== 'count' && (value === 0 || value === row.values?.[0]);
  return isZero ? '0 s' : (formatVendorValue(row, value) ?? String(value));
}
