import { sumBy } from '#common/utils/math.ts';
import { isRetryPending } from '#engine/simulation/log-evidence/nextRetry.ts';
import { isUndone } from '../../report/logReport.ts';
import type { QueueLog, RecordedJob } from './log.ts';

/* What became of the jobs whose last attempt in the log failed. */

export const isRunning = ({ attempts, hasOmittedAttempt }: RecordedJob): boolean =>
  hasOmittedAttempt ?? attempts.at(-1)?.isRunning ?? false;

export function endsInFailure(job: RecordedJob): boolean {
  const end = job.attempts.at(-1)?.end;
  return (end === 'failed' || end === 'failedInOutage') && !isRunning(job);
}

export const awaitsRetry = ({ nextRetry }: RecordedJob): boolean => isRetryPending(nextRetry);

/** Attempts of lost workers are excluded, as in many queues, and so are those that were repeated without failing. */
export const countAttempts = ({ attempts, unseen = 0 }: RecordedJob): number =>
  unseen + sumBy(attempts, ({ end }) => (end === 'unknown' || end === 'repeated' ? 0 : 1));

export const listUndoneJobs = ({ jobs }: QueueLog): readonly RecordedJob[] => jobs.filter(({ fate }) => isUndone(fate));

export const hasKeptJobs = ({ jobs }: QueueLog): boolean => jobs.some(({ fate }) => fate === 'kept');
