import { microsOfMs } from '../kernel/time.ts';
import { formatCounted, formatDuration } from '../words/format.ts';
import type { FoundAttempt } from './foundAttempt.ts';

/** So many times the usual silence is a gap: the export didn't run. */
const FAR_LONGER = 50;
const SHORTEST_MS = 30_000;

type Gap = { readonly fromMs: number; readonly longMs: number };

const momentsOf = ({ arrivedMs, startedMs, endedMs }: FoundAttempt): readonly number[] =>
  [arrivedMs, startedMs, endedMs].filter((ms) => ms !== undefined);

function gapsIn(attempts: readonly FoundAttempt[]): readonly Gap[] {
  const moments = attempts.flatMap(momentsOf).sort((a, b) => a - b);
  const usualMs = (moments.at(-1)! - moments[0]!) / moments.length;
  return moments.flatMap((ms, place) => {
    const longMs = ms - (moments[place - 1] ?? ms);
    return longMs > Math.max(SHORTEST_MS, FAR_LONGER * usualMs) ? [{ fromMs: ms - longMs, longMs }] : [];
  });
}

/** Leaves out the jobs that were open before a gap, and never seen again: they may well have been done in it. */
export function withoutUnseen(attempts: readonly FoundAttempt[], odd: string[]): readonly FoundAttempt[] {
  const gaps = gapsIn(attempts);
  const [longest] = gaps.toSorted((a, b) => b.longMs - a.longMs);
  if (longest === undefined) return attempts;
  const lastGapMs = gaps.at(-1)!.fromMs;
  const last = new Map<string, FoundAttempt>();
  const startOf = ({ startedMs = 0 }: FoundAttempt) => startedMs;
  for (const one of attempts) if (startOf(one) >= startOf(last.get(one.job) ?? one)) last.set(one.job, one);
  const isUnseen = ({ job }: FoundAttempt) => {
    const one = last.get(job)!;
    return one.endedMs === undefined && Math.max(...momentsOf(one)) <= lastGapMs;
  };
  const unseen = new Set(attempts.filter(isUnseen).map(({ job }) => job)).size;
  odd.push(
    `The file has a gap of ${formatDuration(microsOfMs(longest.longMs))}, as if the export hadn’t run.${unseen === 0 ? '' : ` We leave out ${formatCounted(unseen, 'job')} whose end nobody saw.`}`,
  );
  return attempts.filter((one) => !isUnseen(one));
}
