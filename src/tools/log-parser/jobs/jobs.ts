import type { Groups } from '../collections/groups.ts';
import { keepWhere } from '../collections/lists.ts';
import { hasStarted, hasTime, type ParsedAttempt } from '../formats/parsedAttempt.ts';
import { fillMissingStarts } from './missingStarts.ts';
import { groupByJob } from './reusedIds.ts';
import { checkArrivals, countMissingAttempts } from './timeChecks.ts';

/** `attempts`, `arrivalsMs` and `unseenCounts` have an entry for each job. */
export type ParsedJobs = {
  /** In order, including those that never started. */
  readonly attempts: Groups<ParsedAttempt>;
  readonly arrivalsMs: readonly number[];
  /** The number of earlier attempts that are missing from the file. */
  readonly unseenCounts: readonly number[];
  /** The jobs' indexes, sorted by arrival and then by first start. */
  readonly order: readonly number[];
};

const NEVER = Number.POSITIVE_INFINITY;

export function buildJobs(parsed: readonly ParsedAttempt[], warnings: string[]): ParsedJobs {
  const timed = keepWhere(parsed, hasTime);
  const jobs = groupByJob(fillMissingStarts(timed, warnings));
  checkArrivals(jobs, warnings);
  const unseenCounts = countMissingAttempts(jobs, warnings);
  const arrivalsMs = jobs.map((attempts) =>
    attempts.reduce((a, { arrivedMs = a, startedMs = a }) => Math.min(a, arrivedMs, startedMs), NEVER),
  );
  const firstStartsMs = jobs.map((attempts) => attempts.find(hasStarted)?.startedMs ?? NEVER);
  const order = arrivalsMs
    .map((_, job) => job)
    .sort((a, b) => arrivalsMs[a]! - arrivalsMs[b]! || firstStartsMs[a]! - firstStartsMs[b]! || 0);
  return { attempts: jobs, arrivalsMs, unseenCounts, order };
}
