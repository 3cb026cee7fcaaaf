import type { VendorKey } from '#engine/narration/fix.ts';
import type { Json, Parameters } from '#engine/simulation/kernel/types.ts';
import { formatVendorValue } from '#engine/vendors/formatDefault.ts';
import { getSettingRows } from '#engine/vendors/lookup.ts';
import type { VendorRow } from '#engine/vendors/row.ts';
import { STACKS } from '#engine/vendors/stacks.ts';

/** For each changed setting, each vendor's first key that can make the change. */
export function getFixVendorKeys(changes: Parameters, worldId: string, settings?: Parameters): readonly VendorKey[] {
  return Object.entries(changes).flatMap(([name, value]) => {
    const byVendor = new Map<string, VendorKey>();
    for (const row of getSettingRows(worldId, name, settings)) {
      const [key] = row.keys;
      const { vendor } = row.stacks.map((id) => STACKS[id]).find(({ worlds }) => worlds.includes(worldId))!;
      if (key === undefined || byVendor.has(vendor) || !canSet(row, value)) continue;
      const limit = findExceededLimit(row, value);
      byVendor.set(vendor, { vendor, key, ...(limit && { limit }), ...(row.caveat && { caveat: row.caveat }) });
    }
    return [...byVendor.values()];
  });
}

/** A vendor may lack one of our choices, as ALB lacks the power of two choices. */
const canSet = (row: VendorRow, value: Json): boolean =>
  !row.isOnlyForNew && (typeof value !== 'string' || formatVendorValue(row, value) !== undefined);

function findExceededLimit(row: VendorRow, value: Json): string | undefined {
  const { min = 0, max } = row.range ?? {};
  if (typeof value !== 'number') return undefined;
  // Our 0 means "no limit".
  if (max !== undefined && (value > max || (value === 0 && row.default !== 0)))
    return `at most ${formatVendorValue(row, max)}`;
  return value !== 0 && value < min ? `at least ${formatVendorValue(row, min)}` : undefined;
}
