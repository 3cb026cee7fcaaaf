import { formatDuration } from '../format/duration.ts';
import { formatCounted } from '../format/format.ts';
import { sumBy } from '../utils/math.ts';
import { findJobsWithCommonFailure } from './commonFailures.ts';
import type { ImportReport } from './importReport.ts';
import { countWhere } from './lists.ts';
import type { QueueLog, RecordedJob } from './log.ts';
import { fitPoisonModel, type JobOutcome } from './poisonModel.ts';

export const isRunning = ({ attempts, hasOmittedAttempt }: RecordedJob): boolean =>
  hasOmittedAttempt ?? attempts.at(-1)?.isRunning ?? false;

const isRequeued = ({ attempts }: RecordedJob): boolean => attempts.at(-1)?.end === 'failedAtShutdown';

/** The number of jobs whose last attempt failed, or was lost with its worker. */
export const countFailedJobs = ({ jobs }: QueueLog): number =>
  jobs.filter(
    (job) => job.attempts.length > 0 && job.attempts.at(-1)!.end !== 'done' && !isRunning(job) && !isRequeued(job),
  ).length;

/** Estimates how many of the failed jobs would fail on every further attempt, because of their contents. */
function estimatePoisonJobs(log: QueueLog): number {
  const outcomes: (JobOutcome & { readonly job: RecordedJob })[] = [];
  let doneAtOnceCount = 0;
  for (const job of log.jobs) {
    if (isRunning(job) || isRequeued(job)) continue;
    const failures = countWhere(job.attempts, ({ end }) => end === 'failed');
    const isDone = job.attempts.at(-1)?.end === 'done';
    if (failures > 0) outcomes.push({ job, failures, isDone });
    else if (isDone) doneAtOnceCount++;
  }
  const poisonProbability = fitPoisonModel(outcomes, doneAtOnceCount);
  const excused = findJobsWithCommonFailure(log);
  const suspects = outcomes.filter(({ job, isDone }) => !isDone && !excused.has(job));
  return Math.round(sumBy(suspects, ({ failures }) => poisonProbability(failures)));
}

const describePoisonJobs = (poison: number, lost: number): string =>
  poison >= lost
    ? 'They would hardly succeed at a later attempt: look at what is in them.'
    : `About ${poison} of them would hardly succeed at a later attempt: look at what is in them. Later attempts might have saved the others.`;

/** Summarises a log in a few sentences. */
export function summarizeLog(log: QueueLog, report?: ImportReport): string {
  const { jobs, workers, lengthMs } = log;
  const lost = countFailedJobs(log);
  const poison = lost === 0 ? 0 : estimatePoisonJobs(log);
  const open = jobs.filter((job) => job.attempts.length === 0 && !isRunning(job)).length;
  const running = jobs.filter(isRunning).length;
  const requeued = jobs.filter(isRequeued).length;
  const hasSuccess = jobs.some(({ attempts }) => attempts.at(-1)?.end === 'done');
  const unused = report?.unusedFailures;
  return [
    `${formatCounted(jobs.length, 'job')} and ${formatCounted(workers.length, 'worker')} in ${formatDuration(lengthMs * 1_000)}.`,
    ...(lost + open + running + requeued === 0 && !unused ? ['All were done.'] : []),
    ...(lost > 0 ? [`${formatCounted(lost, 'job')} never got done.`] : []),
    ...(lost > 1 && !hasSuccess ? ['No attempt succeeded, so look first for a cause that all jobs share.'] : []),
    ...(poison > 0 ? [describePoisonJobs(poison, lost)] : []),
    ...(running > 0 ? [`${formatCounted(running, 'job was', 'jobs were')} still running when the log ended.`] : []),
    ...(requeued > 0 ? [`A shutdown put ${formatCounted(requeued, 'job')} back in the queue.`] : []),
    ...(open > 0 ? [`${formatCounted(open, 'job')} never began.`] : []),
    ...(unused ? [`The file may hold ${lost > 0 ? 'more ' : ''}failures that we couldn’t read.`] : []),
  ].join(' ');
}
