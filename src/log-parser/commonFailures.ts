import { listAttempts } from './lists.ts';
import type { QueueLog, RecordedAttempt, RecordedJob } from './log.ts';

/** Two poison jobs in a row may be chance. */
const MIN_JOBS_IN_STREAK = 3;

/** The jobs that failed between one success and the next. The last streak lasts to the end of the log. */
function listFailureStreaks({ jobs }: QueueLog): readonly ReadonlySet<RecordedJob>[] {
  const jobByFailure = new Map<RecordedAttempt, RecordedJob>();
  for (const job of jobs)
    for (const attempt of job.attempts) if (attempt.end === 'failed') jobByFailure.set(attempt, job);
  const attempts = listAttempts(jobs).sort((a, b) => a.startMs + a.workMs - (b.startMs + b.workMs));
  const streaks = [new Set<RecordedJob>()];
  for (const attempt of attempts) {
    if (attempt.end === 'failed') streaks.at(-1)!.add(jobByFailure.get(attempt)!);
    else if (attempt.end === 'done' && streaks.at(-1)!.size > 0) streaks.push(new Set());
  }
  return streaks;
}

/**
 * The jobs that failed only while nothing else succeeded. Their failures may have a common cause, such as a missing
 * permission, and so say nothing about their contents.
 */
export function findJobsWithCommonFailure(log: QueueLog): ReadonlySet<RecordedJob> {
  const streaks = listFailureStreaks(log);
  const isCommonByJob = new Map<RecordedJob, boolean>();
  for (const streak of streaks) {
    const isCommon = streak.size >= MIN_JOBS_IN_STREAK || streak === streaks.at(-1);
    // If a job is in two streaks, another succeeded between its failures.
    for (const job of streak) isCommonByJob.set(job, isCommon && !isCommonByJob.has(job));
  }
  return new Set([...isCommonByJob].flatMap(([job, isCommon]) => (isCommon ? [job] : [])));
}
