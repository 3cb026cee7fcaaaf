import { microsOfMs } from '../kernel/time.ts';
import { formatCounted, formatDuration } from '../words/format.ts';
import type { FoundAttempt } from './foundAttempt.ts';
import { Unreadable } from './unreadable.ts';

type Jobs = readonly (readonly FoundAttempt[])[];

const QUARTER_MS = 900_000;
const least = (values: readonly number[]): number => values.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);

/** If all waits are a little more than some quarters of an hour, arrivals and starts have different time zones. */
function checkZones(waits: readonly number[], odd: string[]): void {
  const shortest = least(waits);
  const quarters = Math.round(shortest / QUARTER_MS);
  if (Math.abs(quarters) < 2 || Math.abs(quarters) > 56 || Math.abs(shortest - quarters * QUARTER_MS) > 60_000) return;
  const hours = Math.abs(quarters) / 4;
  const said = (which: string) => `Every job starts ${hours} ${hours === 1 ? 'hour' : 'hours'} ${which} it arrives.`;
  if (quarters < 0)
    throw new Unreadable('columns', `${said('before')} The two columns seem to have different time zones.`);
  odd.push(`${said('after')} Do the two columns have different time zones?`);
}

function checkArrivals(jobs: Jobs, odd: string[]): void {
  const waits = jobs.flatMap(([first]) =>
    first?.arrivedMs === undefined || first.startedMs === undefined ? [] : [first.startedMs - first.arrivedMs],
  );
  checkZones(waits, odd);
  const early = waits.filter((wait) => wait < 0);
  if (early.length > 0)
    odd.push(
      `${formatCounted(early.length, 'job starts', 'jobs start')} up to ${formatDuration(microsOfMs(-least(early)))} too early, before the arrival. Two clocks differ, so we move the arrival.`,
    );
  const lacking = jobs.filter((attempts) => attempts.every(({ arrivedMs }) => arrivedMs === undefined)).length;
  if (lacking === jobs.length)
    odd.push(
      'The file doesn’t say when jobs arrive, so we take their first start. No job waits then, and more workers seem to change nothing.',
    );
  else if (lacking > 0)
    odd.push(`${formatCounted(lacking, 'job has', 'jobs have')} no arrival. We take the first start.`);
}

/** How many attempts at each job came before those in the file: many programs keep only the last one, and count them. */
export function unseenIn(jobs: Jobs): readonly number[] {
  const counts = jobs.map((attempts) =>
    attempts.flatMap(({ startedMs, count }) => (startedMs === undefined ? [] : (count ?? []))),
  );
  // Some count from 0. A job that nobody has tried may say 0, too.
  const firstCount = Math.min(1, least(counts.map(least)));
  return counts.map((ofJob, job) =>
    ofJob.reduce((most, count) => Math.max(most, count - firstCount + 1 - jobs[job]!.length), 0),
  );
}

function checkCounts(jobs: Jobs, odd: string[]): void {
  const short = unseenIn(jobs).filter((unseen) => unseen > 0).length;
  if (short > 0)
    odd.push(
      `The file has only the last attempt of ${formatCounted(short, 'job')}. How long the earlier ones took is not known.`,
    );
}

/** What a person should know of the times in a file. Takes the attempts at each job, in order. */
export function checkTimes(jobs: Jobs, odd: string[]): void {
  checkArrivals(jobs, odd);
  checkCounts(jobs, odd);
}
