import { formatCounted, formatDuration } from '../../format/format.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import { formatList } from '../../utils/text.ts';

const TENTH_MICROS = 100_000;
const MAX_NAMED = 3;

/** A duration as headlines and verdicts round it: "4.4 s". */
export const formatTenths = (micros: Micros): string =>
  formatDuration(micros < 10 * TENTH_MICROS ? micros : Math.round(micros / TENTH_MICROS) * TENTH_MICROS);

/** "job 3", "jobs 2 and 5", or "7 jobs". */
export function nameOrCount(ids: readonly number[], noun = 'job'): string {
  const unique = [...new Set(ids)].sort((a, b) => a - b);
  if (unique.length > MAX_NAMED) return formatCounted(unique.length, noun);
  return `${noun}${unique.length === 1 ? '' : 's'} ${formatList(unique)}`;
}

/** How many times a job was done, for the total of its lane. */
export const formatTimesDone = (count: number): string => ['not yet', 'once', 'twice'][count] ?? `${count} times`;
