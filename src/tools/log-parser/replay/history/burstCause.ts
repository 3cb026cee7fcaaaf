import type { Groups } from '../../collections/groups.ts';
import { countWhere } from '../../collections/lists.ts';
import { groupByTemplate } from '../../values/messageTemplates.ts';
import type { StartedAttempt } from './startedAttempt.ts';

/**
 * Why many attempts failed in a row. Only an `outage` is modelled as one. The others give the reason why not:
 * - `repeatedFailures`: the same jobs failed at other times too, and never succeeded.
 * - `tooShort`: a batch of bad jobs explains it as well as an outage does.
 */
export type BurstCause = 'outage' | 'repeatedFailures' | 'tooShort';

/** Anything that a job depends on is rarely down for less. */
export const MIN_OUTAGE_MS = 1_000;

/** Whether the attempt's job succeeded in the end. */
export const hasRecovered = ({ job }: StartedAttempt, jobs: Groups<StartedAttempt>): boolean =>
  jobs.getLast(job)!.end === 'done';

/** The few failures in a burst that a retry cured, if their errors differ from all others. They prove nothing about those. */
export function listUnrelatedFailures(
  failed: readonly StartedAttempt[],
  jobs: Groups<StartedAttempt>,
): readonly StartedAttempt[] {
  const recovered = failed.filter((attempt) => hasRecovered(attempt, jobs));
  if (recovered.length === 0 || recovered.length >= failed.length / 2) return [];
  if (failed.some(({ error }) => error === undefined)) return [];
  const groups = groupByTemplate(
    failed,
    ({ error }) => error!,
    ({ job }) => job,
  );
  const isMixed = ({ items }: (typeof groups)[number]) =>
    new Set(items.map((attempt) => hasRecovered(attempt, jobs))).size > 1;
  return groups.some(isMixed) ? [] : recovered;
}

/** Judges by what became of the jobs. `jobs` holds each job's attempts. */
export function classifyBurst(
  failed: readonly StartedAttempt[],
  jobs: Groups<StartedAttempt>,
  durationMs: number,
): BurstCause {
  const inBurst = new Set(failed);
  const onePerJob = [...new Map(failed.map((attempt) => [attempt.job, attempt])).values()];
  const recovered = onePerJob.filter((attempt) => hasRecovered(attempt, jobs));
  const repeatCount = countWhere(
    onePerJob,
    (attempt) =>
      !hasRecovered(attempt, jobs) &&
      jobs.get(attempt.job).some((other) => other.end === 'failed' && !inBurst.has(other)),
  );
  if (repeatCount > onePerJob.length / 2) return 'repeatedFailures';
  return recovered.length === 0 && durationMs < MIN_OUTAGE_MS ? 'tooShort' : 'outage';
}
