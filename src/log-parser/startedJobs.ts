import { shortenError } from './errorGroups.ts';
import { buildJobs, type ParsedJob } from './jobs.ts';
import { LogParseError } from './logParseError.ts';
import type { ParsedAttempt } from './parsedAttempt.ts';
import type { StartedAttempt } from './startedAttempt.ts';

type StartedJob = Omit<ParsedJob, 'attempts'> & { readonly attempts: readonly StartedAttempt[] };

/** Jobs with times relative to `zeroMs`. They don't refer to the parsed attempts, whose memory can then be freed. */
export type StartedJobs = {
  readonly jobs: readonly StartedJob[];
  readonly zeroMs: number;
  readonly precisionMs: number;
};

/** Detects the timestamps' resolution: minutes, seconds or finer. Excel drops what its cell format doesn't show. */
function detectPrecisionMs(jobs: readonly ParsedJob[]): number {
  const attempts = jobs.flatMap((job) => job.attempts);
  const isWhole = (unitMs: number) =>
    attempts.length > 5 &&
    attempts.every(({ startedMs, endedMs = 1 }) => startedMs! % unitMs === 0 || endedMs % unitMs === 0);
  return [60_000, 1_000].find(isWhole) ?? (attempts.some(({ isRounded }) => isRounded) ? 1_000 : 1);
}

/** Groups parsed attempts into jobs, appending to `warnings`. */
export function toStartedJobs(parsed: readonly ParsedAttempt[], warnings: string[]): StartedJobs {
  const jobs = buildJobs(parsed, warnings);
  if (jobs.length === 0)
    throw new LogParseError('file', 'No job in this file has a time: expected when jobs arrive, start and end.');
  const precisionMs = detectPrecisionMs(jobs);
  if (precisionMs > 1)
    warnings.push(
      `The times are whole ${precisionMs === 1_000 ? 'seconds' : 'minutes'}, so shorter waits can’t be seen.`,
    );

  const zeroMs = jobs[0]!.arrivedMs;
  const toRelativeMs = (ms: number) => Math.round(ms - zeroMs);
  const started = jobs.map(({ name, arrivedMs, attempts, unseen }, job) => ({
    name,
    arrivedMs: toRelativeMs(arrivedMs),
    unseen,
    attempts: attempts.map((attempt, index): StartedAttempt => {
      const { startedMs, endedMs, worker, process, end = 'done', error, isRequeued, span, startSlackMs } = attempt;
      return {
        job,
        startMs: toRelativeMs(startedMs!),
        endMs: endedMs === undefined ? undefined : toRelativeMs(endedMs),
        worker,
        process,
        // An attempt that was followed by a retry counts as failed, whatever the worker reported.
        end: endedMs === undefined ? undefined : index < attempts.length - 1 ? 'failed' : end,
        error: shortenError(error),
        isRequeued,
        span,
        latestStartMs: startSlackMs === undefined ? undefined : toRelativeMs(startedMs! + startSlackMs),
      };
    }),
  }));
  return { jobs: started, zeroMs, precisionMs };
}
