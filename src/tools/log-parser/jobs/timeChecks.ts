import { formatDuration } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Groups } from '../collections/groups.ts';
import { countWhere } from '../collections/lists.ts';
import { LogParseError } from '../file/logParseError.ts';
import type { ParsedAttempt } from '../formats/parsedAttempt.ts';

type Jobs = Groups<ParsedAttempt>;

const QUARTER_HOUR_MS = 900_000;

/**
 * If the shortest wait is close to a multiple of 15 minutes (30 minutes to 14 hours), arrivals and starts probably use
 * different time zones.
 */
function checkZones(shortest: number, warnings: string[]): void {
  const quarters = Math.round(shortest / QUARTER_HOUR_MS);
  if (Math.abs(quarters) < 2 || Math.abs(quarters) > 56 || Math.abs(shortest - quarters * QUARTER_HOUR_MS) > 60_000)
    return;
  const hours = Math.abs(quarters) / 4;
  const describeOffset = (which: string) =>
    `Every job starts ${hours} ${hours === 1 ? 'hour' : 'hours'} ${which} it arrives.`;
  if (quarters < 0)
    throw new LogParseError(
      'columns',
      `${describeOffset('before')} The two columns seem to have different time zones.`,
    );
  warnings.push(`${describeOffset('after')} Do the two columns have different time zones?`);
}

/** Adds warnings about suspicious arrival times. `jobs` holds each job's attempts, in order. */
export function checkArrivals(jobs: Jobs, warnings: string[]): void {
  let shortestMs = Number.POSITIVE_INFINITY;
  let earlyCount = 0;
  for (const attempts of jobs) {
    const { arrivedMs, startedMs } = attempts[0]!;
    if (arrivedMs === undefined || startedMs === undefined) continue;
    shortestMs = Math.min(shortestMs, startedMs - arrivedMs);
    if (startedMs < arrivedMs) earlyCount++;
  }
  checkZones(shortestMs, warnings);
  if (earlyCount > 0)
    warnings.push(
      `${formatCounted(earlyCount, 'job starts', 'jobs start')} up to ${formatDuration(msToMicros(-shortestMs))} too early, before the arrival. We assume that two clocks differ, and move the arrival.`,
    );
  const lacking = countWhere(jobs, (attempts) => attempts.every(({ arrivedMs }) => arrivedMs === undefined));
  if (lacking === jobs.length)
    warnings.push(
      'The file doesn’t say when jobs arrive, so we take their first start. No job waits then, and more workers seem to change nothing.',
    );
  else if (lacking > 0)
    warnings.push(`${formatCounted(lacking, 'job has', 'jobs have')} no arrival. We take the first start.`);
}

/** For each job, the number of attempts missing from the file: many programs keep only the last one and a counter. */
export function countMissingAttempts(jobs: Jobs, warnings: string[]): readonly number[] {
  // Some programs count from 0. Unstarted jobs are excluded, because they may say 0 too.
  const getNumber = ({ startedMs, attemptNumber }: ParsedAttempt) =>
    startedMs === undefined ? undefined : attemptNumber;
  const firstNumber = jobs.items.reduce((min, attempt) => Math.min(min, getNumber(attempt) ?? min), 1);
  const counts = jobs.map((attempts) => {
    const lastNumber = attempts.reduce((max, attempt) => Math.max(max, getNumber(attempt) ?? max), firstNumber);
    return Math.max(0, lastNumber - firstNumber + 1 - attempts.length);
  });
  const incomplete = countWhere(counts, (count) => count > 0);
  if (incomplete > 0)
    warnings.push(
      `The file lacks earlier attempts of ${formatCounted(incomplete, 'job')}. How long they took is not known.`,
    );
  return counts;
}
