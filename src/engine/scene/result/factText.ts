import { formatCounted } from '#common/format/format.ts';
import { formatList } from '#common/utils/text.ts';

export const MAX_NAMED = 3;

/** "job 3", "jobs 2 and 5", or "7 jobs". */
export function nameOrCount(ids: readonly number[], noun = 'job'): string {
  const unique = [...new Set(ids)].sort((a, b) => a - b);
  if (unique.length > MAX_NAMED) return formatCounted(unique.length, noun);
  return `${noun}${unique.length === 1 ? '' : 's'} ${formatList(unique)}`;
}

/** How many times a job was done, for the total of its lane. */
export const formatTimesDone = (count: number): string => ['not yet', 'once', 'twice'][count] ?? `${count} times`;
