import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { getSettingRows } from '#engine/vendors/lookup.ts';
import { STACKS } from '#engine/vendors/stacks.ts';
import styles from './Controls.module.css';

type Props = { readonly world: string; readonly setting: string; readonly values: Parameters };

/** What real systems call a setting: the usual key of each vendor that has one. */
export function VendorKeys({ world, setting, values }: Props) {
  const keyByVendor = new Map<string, string>();
  for (const { stacks, keys } of getSettingRows(world, setting, values)) {
    const { vendor } = STACKS[stacks[0]!];
    if (keys[0] !== undefined && !keyByVendor.has(vendor)) keyByVendor.set(vendor, keys[0]);
  }
  if (keyByVendor.size === 0) return null;
  return (
    <p className={styles.vendorKeys}>
      {[...keyByVendor].map(([vendor, key]) => (
        <span key={vendor}>
          {vendor}: <code translate="no">{key}</code>
        </span>
      ))}
    </p>
  );
}
