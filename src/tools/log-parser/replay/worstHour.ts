import { DAY_MS, HOUR_MS } from '#engine/simulation/scenarios/commands.ts';
import type { QueueLog, RecordedAttempt, RecordedJob } from './history/log.ts';

/** The limits of one run. */
export const MAX_JOBS = 20_000;
const MAX_RUN_MS = DAY_MS;

/** The part of a large log that plays. Its zero is at `fromMs` of the whole log. */
export type Excerpt = { readonly log: QueueLog; readonly fromMs: number };

const isLogTooLarge = ({ jobs, lengthMs }: QueueLog): boolean => lengthMs > MAX_RUN_MS || jobs.length > MAX_JOBS;

/** A shorter wait is only delivery latency. */
const NO_WAIT_MS = 50;

const getWaitMs = ({ arrivedMs, attempts: [first] }: RecordedJob): number => {
  const waitMs = (first?.startMs ?? arrivedMs) - arrivedMs;
  return waitMs < NO_WAIT_MS ? 0 : waitMs;
};

/** The index of the first job of the hour with the largest total wait. */
function findWorstHourStart(jobs: readonly RecordedJob[]): number {
  let [from, waitedMs, worst, maxWaitMs] = [0, 0, 0, -1];
  for (const job of jobs) {
    waitedMs += getWaitMs(job);
    while (jobs[from]!.arrivedMs < job.arrivedMs - HOUR_MS) waitedMs -= getWaitMs(jobs[from++]!);
    if (waitedMs > maxWaitMs) [worst, maxWaitMs] = [from, waitedMs];
  }
  return worst;
}

/** When each failed attempt starts, if that is within the log's length. */
function getFailureTimes({ jobs, lengthMs }: QueueLog, includesAssumed = true): number[] {
  const times: number[] = [];
  for (const { attempts } of jobs)
    for (const { end, startMs, isAssumed } of attempts)
      if (end.startsWith('failed') && startMs <= lengthMs && (includesAssumed || !isAssumed)) times.push(startMs);
  return times;
}

const countFailedAttempts = (log: QueueLog): number => getFailureTimes(log).length;

/** Without the failures that the replay only assumes. */
export const countLoggedFailures = (log: QueueLog): number => getFailureTimes(log, false).length;

/** The first failure of the hour with the most failures. Undefined if nothing failed. */
function findFailingHourMs(log: QueueLog): number | undefined {
  const times = getFailureTimes(log).sort((a, b) => a - b);
  let [from, worst, maxCount] = [0, 0, 0];
  for (const [index, atMs] of times.entries()) {
    while (times[from]! < atMs - HOUR_MS) from++;
    if (index - from + 1 > maxCount) [worst, maxCount] = [from, index - from + 1];
  }
  return times[worst];
}

/**
 * The last job up to `index` that arrived at an empty queue. Starting there includes every job that delayed another.
 */
function findEmptyQueueBefore(jobs: readonly RecordedJob[], index: number): number {
  let [calm, waitingUntilMs] = [0, 0];
  for (const [current, job] of jobs.slice(0, index + 1).entries()) {
    if (waitingUntilMs <= job.arrivedMs) calm = current;
    if (getWaitMs(job) > 0) waitingUntilMs = Math.max(waitingUntilMs, job.arrivedMs + getWaitMs(job));
  }
  return calm;
}

/**
 * When a run must end that has no room for the job at `index`: just before it arrives. After a burst, the run goes on
 * until the last job that fits has had its turn.
 */
function findFullMs(jobs: readonly RecordedJob[], index: number): number {
  const [last, next] = [jobs[index - 1], jobs[index]];
  if (last === undefined || next === undefined) return Number.POSITIVE_INFINITY;
  const [first] = last.attempts;
  const isWaiting = first !== undefined && getWaitMs(last) > 0 && first.startMs >= next.arrivedMs;
  return isWaiting ? first.startMs + first.workMs : next.arrivedMs - 1;
}

/** Clips an attempt at `zeroMs`, and makes its times relative to it. */
function clipAttempt(attempt: RecordedAttempt, zeroMs: number): RecordedAttempt {
  const startMs = Math.max(attempt.startMs, zeroMs);
  return { ...attempt, startMs: startMs - zeroMs, workMs: attempt.startMs + attempt.workMs - startMs };
}

/**
 * Cuts out the hour from `zeroMs`, with the jobs from the index `from`. An earlier, unfinished job arrives when its next
 * attempt starts.
 */
function cutHour(log: QueueLog, from: number, zeroMs: number): Excerpt {
  const fullMs = findFullMs(log.jobs, from + MAX_JOBS);
  const endMs = Math.min(log.lengthMs, zeroMs + HOUR_MS, fullMs);
  const lengthMs = Math.max(0, endMs - zeroMs);
  const reachesZero = ({ startMs, workMs }: RecordedAttempt) => startMs + workMs > zeroMs || startMs >= zeroMs;
  const clippedJobs = log.jobs.flatMap((job, index) => {
    if (index >= from + MAX_JOBS || job.arrivedMs > zeroMs + lengthMs) return [];
    if (index < from && !job.attempts.some(reachesZero)) return [];
    const clipped = job.attempts.filter(reachesZero).map((attempt) => clipAttempt(attempt, zeroMs));
    const { unseen, hasOmittedAttempt, ...kept } = job;
    const arrivedMs = index < from ? clipped[0]!.startMs : job.arrivedMs - zeroMs;
    return [{ numberInLog: index + 1, job: { ...kept, arrivedMs, attempts: clipped } }];
  });
  const played = clippedJobs.sort((a, b) => a.job.arrivedMs - b.job.arrivedMs).slice(0, MAX_JOBS);
  const excerpt: QueueLog = {
    ...log,
    clock: log.clock && { ...log.clock, zeroMs: log.clock.zeroMs + zeroMs },
    lengthMs,
    bursts: undefined,
    jobs: played.map(({ job }) => job),
    outages: log.outages
      .filter((item) => item.toMs > zeroMs && item.fromMs < endMs)
      .map((outage) => ({
        ...outage,
        fromMs: Math.max(0, outage.fromMs - zeroMs),
        toMs: Math.min(lengthMs, outage.toMs - zeroMs),
      })),
    lostWorkers: log.lostWorkers
      .filter(({ atMs, restartMs = endMs }) => atMs < endMs && restartMs > zeroMs)
      .map((item) => ({
        ...item,
        atMs: Math.max(0, item.atMs - zeroMs),
        restartMs: item.restartMs === undefined || item.restartMs > endMs ? undefined : item.restartMs - zeroMs,
      })),
  };
  const findings = log.findings?.map(({ exampleJob, ...finding }) => {
    // Its id can't identify the example, because ids may be reused.
    const index = played.findIndex(({ numberInLog }) => numberInLog === exampleJob);
    return index < 0 ? finding : { ...finding, exampleJob: index + 1 };
  });
  return { log: { ...excerpt, findings }, fromMs: zeroMs };
}

function cutFromEmptyQueue(log: QueueLog, index: number): Excerpt {
  const from = findEmptyQueueBefore(log.jobs, index);
  return cutHour(log, from, log.jobs[from]!.arrivedMs);
}

/**
 * Cuts a log down to its hour with the most failures, or to its most congested hour if that has as many. Undefined if all
 * of it fits into a run.
 */
export function findExcerpt(log: QueueLog): Excerpt | undefined {
  if (!isLogTooLarge(log)) return undefined;
  const congested = cutFromEmptyQueue(log, findWorstHourStart(log.jobs));
  const failureMs = findFailingHourMs(log);
  if (failureMs === undefined) return congested;
  const last = Math.max(
    0,
    log.jobs.findLastIndex(({ arrivedMs }) => arrivedMs <= failureMs),
  );
  const fromEmptyQueue = cutFromEmptyQueue(log, last);
  const fromFailure = cutHour(log, last + 1, failureMs);
  // Starting at an empty queue explains every wait, but that may be so early that most failures are cut off.
  const isTooEarly = countFailedAttempts(fromEmptyQueue.log) < countFailedAttempts(fromFailure.log) / 2;
  const failing = isTooEarly ? fromFailure : fromEmptyQueue;
  return countFailedAttempts(failing.log) > countFailedAttempts(congested.log) ? failing : congested;
}
