import { formatExactMs } from '#common/format/duration.ts';
import type { SettingValue, VendorRow } from './row.ts';

/** A value of our setting in the vendor's terms: "5 min", "true", "RangeAssignor". Undefined if it has no word for it. */
export function formatVendorValue({ unit, values = {} }: VendorRow, value: SettingValue): string | undefined {
  if (unit === 'presence') return value ? 'set' : 'not set';
  if (typeof value !== 'number') return Object.keys(values).find((word) => values[word] === value);
  if (value === 0) return 'not set';
  return unit === 'count' || unit === 'rate' ? String(value) : formatExactMs(value);
}

export const formatVendorDefault = (row: VendorRow): string => formatVendorValue(row, row.default) ?? 'not set';
