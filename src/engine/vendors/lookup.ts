import type { VendorRow } from './row.ts';
import { STACKS, type StackId } from './stacks.ts';
import { VENDOR_ROWS } from './table.ts';

/** Drops case and separators, so that .NET's `MaxPollIntervalMs` equals `max.poll.interval.ms`. */
export const normalizeKey = (key: string): string => key.toLowerCase().replace(/[^\p{L}\d]/gu, '');

export const getWorldStacks = (world: string): readonly StackId[] =>
  (Object.keys(STACKS) as StackId[]).filter((stack) => STACKS[stack].worlds.includes(world));

const isInWorld = (row: VendorRow, world: string): boolean =>
  row.stacks.some((stack) => STACKS[stack].worlds.includes(world));

type Settings = { readonly [setting: string]: unknown };

const isModelledWith = (stack: StackId, settings: Settings): boolean =>
  Object.entries(STACKS[stack].modelledWith ?? {}).every(([name, value]) => (settings[name] ?? value) === value);

/** With a run's settings, only the rows of the stacks that the run models. */
export const getSettingRows = (world: string, setting: string, settings: Settings = {}): readonly VendorRow[] =>
  VENDOR_ROWS.filter(
    (row) =>
      row.setting === setting && isInWorld(row, world) && row.stacks.some((stack) => isModelledWith(stack, settings)),
  );

/** All vendors' keys for a setting, each once. */
export const getVendorKeys = (world: string, setting: string): readonly string[] => [
  ...new Set(getSettingRows(world, setting).flatMap(({ keys }) => keys)),
];

/** A row's keys as one stack takes them: alone, and after each of its prefixes. */
export const getSpellings = ({ keys }: VendorRow, stack: StackId): readonly string[] =>
  ['', ...(STACKS[stack].prefixes ?? [])].flatMap((prefix) => keys.map((key) => prefix + key));

export type KeyMatch = { readonly stack: StackId; readonly row: VendorRow };

/** Each stack that has the key, in any spelling, with its row. */
export const findRowsByKey = (key: string): readonly KeyMatch[] =>
  VENDOR_ROWS.flatMap((row) => row.stacks.map((stack) => ({ stack, row }))).filter(({ stack, row }) =>
    getSpellings(row, stack).some((spelling) => normalizeKey(spelling) === normalizeKey(key)),
  );

/** A stack's first row for a setting. Throws if it has none. */
export function getVendorRow(stack: StackId, setting: string): VendorRow {
  const row = VENDOR_ROWS.find((candidate) => candidate.setting === setting && candidate.stacks.includes(stack));
  if (row === undefined) throw new Error(`${stack} has no row for ${setting}`);
  return row;
}

/** A stack's default for a numeric setting. */
export function getVendorDefault(stack: StackId, setting: string): number {
  const value = getVendorRow(stack, setting).default;
  if (typeof value !== 'number') throw new Error(`the default of ${stack} for ${setting} is not a number`);
  return value;
}
