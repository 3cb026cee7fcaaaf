import { formatDuration } from '../format/duration.ts';
import { formatCounted } from '../format/format.ts';
import { sumBy } from '../utils/math.ts';
import { findJobsWithCommonFailure } from './commonFailures.ts';
import { awaitsRetry, isRunning } from './failedJobs.ts';
import type { ImportReport } from './importReport.ts';
import { countWhere } from './lists.ts';
import type { QueueLog, RecordedJob } from './log.ts';
import type { NextRetry } from './nextRetry.ts';
import { fitPoisonModel, type JobOutcome } from './poisonModel.ts';

const isRequeued = ({ attempts }: RecordedJob): boolean => attempts.at(-1)?.end === 'failedAtShutdown';

export const isUnderWay = (job: RecordedJob): boolean => isRunning(job) || isRequeued(job) || awaitsRetry(job);

/** The number of jobs whose last attempt failed or was lost with its worker, and that aren't waiting for a retry. */
export const countFailedJobs = ({ jobs }: QueueLog): number =>
  countWhere(jobs, (job) => job.attempts.length > 0 && job.attempts.at(-1)!.end !== 'done' && !isUnderWay(job));

/** Estimates how many of the failed jobs would fail on every further attempt, because of their contents. */
function estimatePoisonJobs(log: QueueLog): number {
  const outcomes: (JobOutcome & { readonly job: RecordedJob })[] = [];
  let doneAtOnceCount = 0;
  for (const job of log.jobs) {
    if (isUnderWay(job) || job.hasFailingClass) continue;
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

function describePoisonJobs(poison: number, lost: number, hasFailingClass: boolean): string {
  if (poison >= lost) return 'Another attempt probably wouldn’t help, so look at what is in them.';
  const estimate = `We estimate that another attempt wouldn’t help ${poison} of them, so look at what is in them.`;
  return hasFailingClass ? estimate : `${estimate} It might have saved the others.`;
}

/** Summarises a log in a few sentences. */
export function summarizeLog(log: QueueLog, report?: ImportReport): string {
  const { jobs, workers, lengthMs } = log;
  const lost = countFailedJobs(log);
  const poison = lost === 0 ? 0 : estimatePoisonJobs(log);
  const open = jobs.filter((job) => job.attempts.length === 0 && !isRunning(job)).length;
  const running = jobs.filter(isRunning).length;
  const requeued = jobs.filter(isRequeued).length;
  const count = (wanted: NextRetry) => countWhere(jobs, ({ nextRetry }) => nextRetry === wanted);
  const [announced, assumed] = [count('announced'), count('assumed')];
  const hasSuccess = jobs.some(({ attempts }) => attempts.at(-1)?.end === 'done');
  const hasFailingClass = jobs.some((job) => job.hasFailingClass);
  const unused = report?.unusedFailures;
  return [
    `${formatCounted(jobs.length, 'job')} and ${formatCounted(workers.length, 'worker')} in ${formatDuration(lengthMs * 1_000)}.`,
    ...(lost + open + running + requeued + announced + assumed === 0 && !unused ? ['All were done.'] : []),
    ...(lost > 0
      ? [`${formatCounted(lost, 'job')} never got done${lost > count('ruledOut') ? ' in this log' : ''}.`]
      : []),
    ...(lost + announced + assumed > 1 && !hasSuccess
      ? ['No attempt succeeded, so look first for a cause that all jobs share.']
      : []),
    ...(poison > 0 ? [describePoisonJobs(poison, lost, hasFailingClass)] : []),
    ...(announced > 0
      ? [`${formatCounted(announced, 'job was', 'jobs were')} waiting for a retry when the log ended.`]
      : []),
    ...(assumed > 0 ? [`${formatCounted(assumed, 'job')} failed, and may still get a retry.`] : []),
    ...(running > 0 ? [`${formatCounted(running, 'job was', 'jobs were')} still running when the log ended.`] : []),
    ...(requeued > 0 ? [`A shutdown put ${formatCounted(requeued, 'job')} back in the queue.`] : []),
    ...(open > 0 ? [`${formatCounted(open, 'job')} hadn’t started when the log ended.`] : []),
    ...(unused ? [`The file may hold ${lost > 0 ? 'more ' : ''}failures that we couldn’t read.`] : []),
  ].join(' ');
}
