import { formatCounted } from '../format/format.ts';
import { fillMissingStarts } from './missingStarts.ts';
import type { ParsedAttempt } from './parsedAttempt.ts';
import { groupByJob } from './reusedIds.ts';
import { checkTimes, countMissingAttempts } from './timeChecks.ts';

export type ParsedJob = {
  readonly name: string;
  readonly arrivedMs: number;
  /** The attempts that started, in order. */
  readonly attempts: readonly ParsedAttempt[];
  /** The number of earlier attempts that are missing from the file. */
  readonly unseen: number;
};

const NEVER = Number.POSITIVE_INFINITY;

const hasStarted = ({ startedMs }: ParsedAttempt): boolean => startedMs !== undefined;

const getFirstStart = ({ attempts: [first] }: ParsedJob): number => first?.startedMs ?? NEVER;

/** Builds the jobs, sorted by arrival and then by first start. */
export function buildJobs(parsed: readonly ParsedAttempt[], warnings: string[]): readonly ParsedJob[] {
  const timed = parsed.filter((attempt) => (attempt.arrivedMs ?? attempt.startedMs ?? attempt.endedMs) !== undefined);
  const jobs = groupByJob(fillMissingStarts(timed, warnings));
  checkTimes(jobs, warnings);
  const redoneCount = jobs.filter((attempts) => attempts.slice(0, -1).some(({ end }) => end === 'done')).length;
  if (redoneCount > 0)
    warnings.push(
      `${formatCounted(redoneCount, 'job was', 'jobs were')} done, and then done again. We let the first attempt fail.`,
    );
  const unseen = countMissingAttempts(jobs);
  return jobs
    .map((attempts, index) => ({
      name: attempts[0]!.job,
      arrivedMs: attempts.reduce((a, { arrivedMs = a, startedMs = a }) => Math.min(a, arrivedMs, startedMs), NEVER),
      attempts: attempts.every(hasStarted) ? attempts : attempts.filter(hasStarted),
      unseen: unseen[index]!,
    }))
    .sort((a, b) => a.arrivedMs - b.arrivedMs || getFirstStart(a) - getFirstStart(b) || 0);
}
