import { maxOf } from '#common/utils/math.ts';
import { power } from '#engine/simulation/kernel/mathematics.ts';
import type {
  ClassFinding,
  LogFinding,
  RepeatFinding,
  ShutdownFinding,
} from '#engine/simulation/log-evidence/finding.ts';
import type { Groups } from '../collections/groups.ts';
import { countWhere, keepWhere } from '../collections/lists.ts';
import { hasStarted, type ParsedAttempt } from '../formats/parsedAttempt.ts';
import { hasExpiredLock, isShutdownError, shortenError } from '../values/errorMessages.ts';

/* Reads the findings from the attempts as they were parsed, before anything is changed for the replay. */

/** `index` is its place in the order of arrival. */
type Job = { readonly index: number; readonly attempts: readonly ParsedAttempt[] };

/** A shorter overlap may come from rounding, from clock skew, or from a retry that was logged before its failure. */
const MIN_OVERLAP_MS = 2_000;
/** Runs that start closer together are two copies of a message, because no visibility timeout is this short. */
const MIN_TIMEOUT_MS = 1_000;
/** With fewer than these, the fault may lie with single jobs instead of their class. */
const MIN_CLASS_JOBS = 2;
const MIN_CLASS_FAILURES = 3;
/** A class is blamed only if, at the other classes' failure rate, failing every time is less likely than this. */
const SIGNIFICANCE_LEVEL = 0.01;
/** Each candidate takes a pass over the log, so only those with the most failures are checked. */
const MAX_CLASSES = 10;

const isDone = ({ end }: ParsedAttempt): boolean => end === 'done';

export const isInterrupted = ({ end, isRequeued, error }: ParsedAttempt): boolean =>
  isRequeued === true || (end === 'failed' && isShutdownError(error));

const isFailure = (attempt: ParsedAttempt): boolean =>
  attempt.end === 'failed' && !attempt.isEndAssumed && !isInterrupted(attempt);

/** An end without an outcome may be a success. */
function mayHaveSucceeded(attempts: readonly ParsedAttempt[]): boolean {
  const last = attempts.at(-1);
  return attempts.some(isDone) || (last?.endedMs !== undefined && last.end !== 'failed');
}

export const findClass = (attempts: readonly ParsedAttempt[]): string | undefined =>
  attempts.find(({ jobType }) => jobType !== undefined)?.jobType;

const summarizeJobs = (jobs: readonly Job[], example = jobs[0]!) => ({
  jobCount: jobs.length,
  exampleJob: example.index + 1,
  exampleId: example.attempts[0]!.job,
});

/** How far into a run the job started again, if it did. */
function findRestartMs({ attempts }: Job, minOverlapMs: number): number | undefined {
  for (let index = 1; index < attempts.length; index++) {
    const { startedMs, endedMs, isEndAssumed } = attempts[index - 1]!;
    const nextMs = attempts[index]!.startedMs!;
    const overlaps = endedMs !== undefined && !isEndAssumed && endedMs - nextMs > minOverlapMs;
    if (overlaps && nextMs - startedMs! >= MIN_TIMEOUT_MS) return Math.round(nextMs - startedMs!);
  }
  return undefined;
}

/** These jobs are known to have run twice, so any overlap counts. */
function toRepeatFinding(kind: RepeatFinding['kind'], jobs: readonly Job[]): readonly RepeatFinding[] {
  if (jobs.length === 0) return [];
  const overlapping = jobs.filter((job) => findRestartMs(job, 0) !== undefined);
  const restartsMs = overlapping.map((job) => findRestartMs(job, 0)!).sort((a, b) => a - b);
  const range = restartsMs.length > 0 && { minRestartMs: restartsMs[0]!, maxRestartMs: restartsMs.at(-1)! };
  const maxDoneCount = maxOf(jobs.map(({ attempts }) => countWhere(attempts, isDone)));
  const completions = maxDoneCount > 2 && { maxDoneCount };
  return [{ kind, ...summarizeJobs(jobs, overlapping[0]), overlapCount: overlapping.length, ...range, ...completions }];
}

function detectRepeats(jobs: readonly Job[], precisionMs: number): readonly RepeatFinding[] {
  const isCompletedTwice = ({ attempts }: Job) => countWhere(attempts, isDone) > 1;
  const isStartedTwice = (job: Job) =>
    job.attempts.slice(0, -1).some(isDone) || findRestartMs(job, Math.max(MIN_OVERLAP_MS, precisionMs)) !== undefined;
  const others = jobs.filter((job) => !isCompletedTwice(job) && isStartedTwice(job));
  return [
    ...toRepeatFinding('completedTwice', jobs.filter(isCompletedTwice)),
    ...toRepeatFinding('startedTwice', others),
  ];
}

function detectShutdowns(failedOrRepeated: readonly Job[]): readonly ShutdownFinding[] {
  const jobs = failedOrRepeated.filter(({ attempts }) => attempts.some(isInterrupted));
  if (jobs.length === 0) return [];
  const attempts = jobs.flatMap((job) => job.attempts);
  const graceMs = attempts.find((attempt) => attempt.graceMs !== undefined)?.graceMs;
  const durations = attempts.filter(isDone).flatMap(({ startedMs, endedMs }) => (endedMs ? endedMs - startedMs! : []));
  const resumableCount = countWhere(jobs, (job) =>
    job.attempts.filter(isInterrupted).every((one) => !!one.isResumable),
  );
  return [
    {
      kind: 'interruptedByShutdown',
      ...summarizeJobs(jobs),
      ...(resumableCount > 0 && { resumableCount }),
      ...(graceMs !== undefined && { graceMs: Math.round(graceMs) }),
      ...(durations.length > 0 && { neededMs: Math.round(maxOf(durations)) }),
    },
  ];
}

const listFailures = (jobs: readonly Job[]) => jobs.flatMap(({ attempts }) => attempts.filter(isFailure));

/** Whether the class fared worse than the others did meanwhile. If none ran, nothing rules out an outage. */
function failsAlone(jobs: readonly Job[], all: readonly ParsedAttempt[]): boolean {
  const failures = listFailures(jobs).sort((a, b) => a.startedMs! - b.startedMs!);
  const last = failures.at(-1)!;
  const [fromMs, toMs] = [failures[0]!.startedMs!, last.endedMs ?? last.startedMs!];
  const isMeanwhile = ({ startedMs }: ParsedAttempt) =>
    startedMs !== undefined && startedMs >= fromMs && startedMs <= toMs;
  const doneCount = countWhere(all, (attempt) => isMeanwhile(attempt) && isDone(attempt));
  const failedCount = countWhere(all, (attempt) => isMeanwhile(attempt) && isFailure(attempt)) - failures.length;
  if (doneCount + failedCount === 0) return false;
  return power(failedCount / (doneCount + failedCount), failures.length) < SIGNIFICANCE_LEVEL;
}

/** The failed jobs of each class that never succeeds. */
function listFailingClasses(
  failedOrRepeated: readonly Job[],
  doneClasses: ReadonlySet<string | undefined>,
  all: readonly ParsedAttempt[],
): readonly (readonly Job[])[] {
  if (doneClasses.size === 0) return [];
  const byClass = new Map<string, Job[]>();
  for (const job of failedOrRepeated) {
    const jobClass = findClass(job.attempts);
    if (jobClass === undefined || doneClasses.has(jobClass) || !job.attempts.some(isFailure)) continue;
    if (!byClass.has(jobClass)) byClass.set(jobClass, []);
    byClass.get(jobClass)!.push(job);
  }
  return [...byClass.values()]
    .filter((jobs) => jobs.length >= MIN_CLASS_JOBS && listFailures(jobs).length >= MIN_CLASS_FAILURES)
    .sort((a, b) => b.length - a.length)
    .slice(0, MAX_CLASSES)
    .filter((jobs) => failsAlone(jobs, all));
}

function toClassFinding(jobs: readonly Job[], otherDoneCount: number): ClassFinding {
  const failures = listFailures(jobs);
  const [error, ...otherErrors] = new Set(failures.map((attempt) => shortenError(attempt.error)));
  const expiredLockCount = countWhere(failures, hasExpiredLock);
  return {
    kind: 'classNeverSucceeds',
    ...summarizeJobs(jobs),
    attemptCount: failures.length,
    otherDoneCount,
    ...(expiredLockCount > 0 && { expiredLockCount }),
    jobClass: findClass(jobs[0]!.attempts)!,
    ...(error !== undefined && otherErrors.length === 0 && { error }),
  };
}

export type DetectedFindings = {
  readonly findings: readonly LogFinding[];
  /** The indexes of the failed jobs whose class never succeeds. */
  readonly failingClassJobs: ReadonlySet<number>;
};

/** `order` lists the groups of `jobs` by arrival. */
export function detectFindings(
  jobs: Groups<ParsedAttempt>,
  order: readonly number[],
  precisionMs: number,
): DetectedFindings {
  const failedOrRepeated: Job[] = [];
  const doneClasses = new Set<string | undefined>();
  let doneCount = 0;
  order.forEach((group, index) => {
    const attempts = keepWhere(jobs.get(group), hasStarted);
    if (attempts.length > 1 || attempts[0]?.end === 'failed') failedOrRepeated.push({ index, attempts });
    if (!mayHaveSucceeded(attempts)) return;
    doneClasses.add(findClass(attempts));
    doneCount++;
  });
  const classes = listFailingClasses(failedOrRepeated, doneClasses, jobs.items);
  return {
    findings: [
      ...detectRepeats(failedOrRepeated, precisionMs),
      ...classes.map((failed) => toClassFinding(failed, doneCount)),
      ...detectShutdowns(failedOrRepeated),
    ],
    failingClassJobs: new Set(classes.flat().map(({ index }) => index)),
  };
}
