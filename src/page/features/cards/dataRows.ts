import type { Micros } from '#engine/simulation/kernel/types.ts';
import { formatCounted, formatDuration, formatNumber, formatTime } from '../../ui/index.ts';

export type DataRow = { readonly path: string; readonly label: string; readonly depth: number; readonly text: string };

const MAX_ROWS = 60;
const MAX_DEPTH = 3;

/** Fields that only the simulation needs: no real process has them. */
const INTERNAL_FIELDS = ['outbox', 'shift', 'configuredUpTo'];

/**
 * Flattens a process's data into display rows. Long lists become counts, and a field's suffix (`Micros`, `Ms`)
 * determines its unit.
 */
export function toDataRows(value: unknown, nowMicros: Micros): readonly DataRow[] {
  const rows: DataRow[] = [];
  const walk = (node: unknown, name: string, path: string, depth: number): void => {
    if (rows.length >= MAX_ROWS) return;
    const words = formatLeaf(node, name, nowMicros);
    if (words !== undefined) {
      if (name !== '') rows.push({ path, label: toLabel(name), depth: Math.max(0, depth - 1), text: words });
      return;
    }
    if (name !== '') rows.push({ path, label: toLabel(name), depth: Math.max(0, depth - 1), text: '' });
    if (depth > MAX_DEPTH) return;
    const children = Array.isArray(node)
      ? node.map((item, index) => [String(index + 1), item] as const)
      : Object.entries(node as object);
    for (const [key, child] of children.slice(0, 20))
      if (!INTERNAL_FIELDS.includes(key)) walk(child, key, `${path}.${key}`, depth + 1);
  };
  walk(value, '', '', 0);
  return rows;
}

/** Formats a leaf value. Returns undefined for a value whose children get their own rows. */
function formatLeaf(value: unknown, name: string, nowMicros: Micros): string | undefined {
  if (value === undefined || value === null) return '–';
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'string') return value === '' ? '–' : value;
  if (typeof value === 'number') return formatNumericField(value, name, nowMicros);
  if (Array.isArray(value)) {
    if (value.length === 0) return 'none';
    if (value.length > 6 && typeof value[0] === 'string') return `${value.length} entries`;
    if (value.every((item) => typeof item !== 'object'))
      return value.slice(0, 12).join(', ') + (value.length > 12 ? ' …' : '');
    return value.length > 6 ? `${value.length} entries` : undefined;
  }
  const size = (value as { size?: unknown }).size;
  const isCollection =
    typeof size === 'number' && typeof (value as { toArray?: unknown; forEach?: unknown }).forEach === 'function';
  if (isCollection || (typeof size === 'number' && typeof (value as { toArray?: unknown }).toArray === 'function'))
    return size === 0 ? 'none' : formatCounted(size as number, 'entry', 'entries');
  return undefined;
}

function formatNumericField(value: number, name: string, nowMicros: Micros): string {
  if (!name.endsWith('Micros')) return name.endsWith('Ms') ? formatDuration(value * 1000) : formatNumber(value);
  // A `Micros` field is a timestamp, unless its name indicates a duration or its value is far beyond the current time.
  return /(work|delay|for|after)Micros$/i.test(name) || value > nowMicros * 4 + 1e9
    ? formatDuration(value)
    : formatTime(value);
}

function toLabel(name: string): string {
  const words = name
    .replace(/(Micros|Ms)$/, '')
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase();
  return words === '' ? name : words;
}
