import { formatCounted } from '../format/format.ts';
import { createClock } from './clock.ts';
import type { ClockFormat } from './dates.ts';
import type { AttemptOutcome, QueueLog } from './log.ts';
import { listLostWorkers, markLostAttempts } from './lostWorkers.ts';
import { detectOutages, isInOutage, type LoggedOutage } from './outages.ts';
import { markRunningAttempts } from './runningAttempts.ts';
import { compareStarts, resolveOverlap, type StartedAttempt } from './startedAttempt.ts';
import type { StartedJobs } from './startedJobs.ts';
import { type Lane, mergeThreads, nameWorkers, ThreadAssignment } from './workers.ts';

/** A job's own attempts keep their order, even if they have the same start. */
function sortByStart(jobs: readonly (readonly StartedAttempt[])[]): StartedAttempt[] {
  const remaining = jobs.map((attempts) => attempts.values());
  const sorted = jobs.flat().sort(compareStarts);
  return sorted.map(({ job }) => remaining[job]!.next().value!);
}

/** Assigns each attempt to a thread, and resolves overlaps with earlier attempts. */
function assignThreads(inOrder: readonly StartedAttempt[], precisionMs: number, warnings: string[]): readonly Lane[] {
  const assignment = new ThreadAssignment(precisionMs);
  const lastAttemptByJob = new Map<number, StartedAttempt>();
  let overlapCount = 0;
  for (const attempt of inOrder) {
    const before = lastAttemptByJob.get(attempt.job);
    if (before !== undefined && resolveOverlap(attempt, before, precisionMs)) overlapCount++;
    lastAttemptByJob.set(attempt.job, attempt);
    assignment.assign(attempt);
  }
  if (overlapCount > 0)
    warnings.push(
      `A second worker got ${formatCounted(overlapCount, 'job')} while the first was still at work. We end the first attempt there.`,
    );
  if (inOrder.length > 0 && inOrder.every(({ worker }) => worker === undefined))
    warnings.push(`The file names no workers. We take as many as the jobs need: ${assignment.threads.length}.`);
  return assignment.threads;
}

const isKept = ({ fate }: StartedAttempt): boolean => fate !== 'omitted';

function getOutcome(
  { startMs, endMs, end, isRequeued }: StartedAttempt,
  outages: readonly LoggedOutage[],
): AttemptOutcome {
  if (endMs === undefined || end === undefined) return 'unknown';
  if (isRequeued) return 'failedAtShutdown';
  return end === 'failed' && isInOutage(outages, startMs) ? 'failedInOutage' : end;
}

/** Builds the queue's history, appending to `warnings`. */
export function buildLog(
  { jobs, zeroMs, precisionMs }: StartedJobs,
  warnings: string[],
  clockFormat?: ClockFormat,
): QueueLog {
  const started = jobs.map(({ attempts }) => attempts);
  const inOrder = sortByStart(started);
  markRunningAttempts(started, inOrder, precisionMs);
  // Assigning workers spreads out attempts with the same rounded start, in an order that the file doesn't have.
  const loggedStarts = new Map(precisionMs > 1 ? inOrder.map((attempt) => [attempt, attempt.startMs]) : []);
  const threads = assignThreads(inOrder.filter(isKept), precisionMs, warnings);
  markLostAttempts(started, threads, warnings);
  const workers = nameWorkers(mergeThreads(threads, precisionMs));
  const workerNumbers = new Map<StartedAttempt, number>();
  for (const [index, { attempts }] of workers.entries())
    for (const attempt of attempts) workerNumbers.set(attempt, index + 1);
  const outages = detectOutages(
    inOrder.flatMap((attempt) => {
      const { job, startMs, endMs, end } = attempt;
      const loggedMs = loggedStarts.get(attempt) ?? startMs;
      return endMs === undefined || attempt.isRequeued
        ? []
        : [{ job, startMs, loggedMs, workMs: endMs - startMs, isFailed: end === 'failed' }];
    }),
  );
  const recorded = jobs.map(({ name, arrivedMs, attempts, unseen }) => ({
    name,
    arrivedMs,
    attempts: attempts.filter(isKept).map((attempt) => ({
      worker: workerNumbers.get(attempt)!,
      startMs: attempt.startMs,
      workMs: (attempt.endMs ?? attempt.startMs) - attempt.startMs,
      end: getOutcome(attempt, outages),
      ...(attempt.fate === 'running' && { isRunning: true as const }),
      ...(attempt.end !== 'done' && attempt.error !== undefined && { error: attempt.error }),
    })),
    ...(unseen > 0 && { unseen }),
    ...(!attempts.every(isKept) && { hasOmittedAttempt: true as const }),
  }));
  const omittedCount = recorded.filter((job) => job.hasOmittedAttempt).length;
  if (omittedCount > 0)
    warnings.push(
      `Too many attempts have no end to show them all. We leave out ${formatCounted(omittedCount, 'attempt')}, and let the jobs wait.`,
    );
  return {
    jobs: recorded,
    workers: workers.map(({ name }) => name),
    outages,
    lostWorkers: listLostWorkers(workers),
    lengthMs: inOrder.reduce((a, { startMs, endMs = startMs }) => Math.max(a, endMs), recorded.at(-1)!.arrivedMs),
    precisionMs,
    clock: createClock(zeroMs, clockFormat),
  };
}
