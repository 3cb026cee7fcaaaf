import type { SettingValue, VendorRow } from './row.ts';
import { formatTimeSpan } from './timeSpan.ts';

/** A value of our setting as the vendor's configuration takes it. Undefined if it can't be written there. */
export function writeVendorValue({ unit, values = {} }: VendorRow, value: SettingValue): string | undefined {
  const word = Object.keys(values).find((theirs) => values[theirs] === value);
  if (unit === 'presence') return value === true ? '<a stable id for each instance>' : undefined;
  // Our 0 means "off" or "no limit", which a vendor spells differently, if at all.
  if (word !== undefined || typeof value !== 'number' || value === 0) return word;
  if (unit === 'count' || unit === 'rate') return String(value);
  if (unit === 'ms' || unit === 'springDuration') return String(value);
  if (unit === 'timeSpan') return formatTimeSpan(value);
  const seconds = value / 1_000;
  // Envoy takes only seconds, and Go takes their fractions too.
  if (unit === 'goDuration') return `${seconds}s`;
  if (unit === 'isoDuration') return Number.isInteger(seconds / 60) ? `PT${seconds / 60}M` : `PT${seconds}S`;
  return unit === 's' && Number.isInteger(seconds) ? String(seconds) : undefined;
}
