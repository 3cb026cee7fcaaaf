import { sumBy } from '#common/utils/math.ts';
import type { ErrorCounts, RetryEvidence } from '#engine/simulation/log-evidence/errorGroup.ts';
import { countWhere } from '../../collections/lists.ts';
import { MIN_OUTAGE_MS } from '../history/burstCause.ts';
import { awaitsRetry, countAttempts, isRunning } from '../history/failedJobs.ts';
import type { RecordedAttempt, RecordedJob } from '../history/log.ts';

/* Counts what became of the jobs that had an error, and classifies the error by those counts alone. */

/** A job, and its attempts that failed with the error. */
export type FailedJob = {
  readonly job: RecordedJob;
  /** Its class or function. In a log without those, all jobs are of one kind. */
  readonly kind: string | undefined;
  readonly isUnlinked: boolean;
  readonly failures: RecordedAttempt[];
};

export type Successes = {
  /** When each successful attempt started, in order. */
  readonly startsByKind: ReadonlyMap<string | undefined, readonly number[]>;
  readonly hiddenRecoveryCount: number;
};

/** Fewer jobs than this are an anecdote, unless they are at least half of their group. */
const MIN_JOBS = 3;
/** If a smaller share of the jobs recovers, that says nothing about the others. */
const MIN_RECOVERED_SHARE = 1 / 4;
/** Failures at random also come in a row now and then, so most of the jobs must have failed in bursts. */
const MIN_BURST_SHARE = 2 / 3;
const MIN_FAILED_RETRIES = 2;

export const isDone = ({ attempts }: RecordedJob): boolean => attempts.at(-1)?.end === 'done';

const getFirstMs = ({ failures }: FailedJob): number => failures[0]!.startMs;
const getLastMs = ({ failures }: FailedJob): number => failures.at(-1)!.startMs;

/** Binary search for the number of sorted times up to `atMs`. */
function countUpTo(timesMs: readonly number[], atMs: number): number {
  let [low, high] = [0, timesMs.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (timesMs[middle]! <= atMs) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Splits the jobs into streaks in which no job of their kinds succeeded, and keeps the streaks that a success ended. */
function listStreaks(failed: readonly FailedJob[], { startsByKind }: Successes): readonly (readonly FailedJob[])[] {
  const streaks: FailedJob[][] = [];
  let streakEndMs = Number.NEGATIVE_INFINITY;
  for (const entry of failed.toSorted((a, b) => getFirstMs(a) - getFirstMs(b))) {
    const starts = startsByKind.get(entry.kind) ?? [];
    const nextSuccessMs = starts[countUpTo(starts, getFirstMs(entry))];
    // A job that fails again after others have succeeded has outlasted the burst.
    if (nextSuccessMs === undefined || nextSuccessMs < getLastMs(entry)) continue;
    if (getFirstMs(entry) > streakEndMs) {
      streaks.push([]);
      streakEndMs = nextSuccessMs;
    }
    streaks.at(-1)!.push(entry);
    streakEndMs = Math.min(streakEndMs, nextSuccessMs);
  }
  return streaks;
}

function measureBursts(failed: readonly FailedJob[], successes: Successes) {
  let [burstJobCount, burstMs] = [0, 0];
  for (const streak of listStreaks(failed, successes)) {
    const endMs = streak.reduce((max, entry) => Math.max(max, getLastMs(entry) + entry.failures.at(-1)!.workMs), 0);
    const durationMs = endMs - getFirstMs(streak[0]!);
    const isBurst = streak.length >= MIN_JOBS && durationMs >= MIN_OUTAGE_MS;
    // In a partial outage, a few successes come between the failures.
    const isInOutage = ({ failures }: FailedJob) => failures.every(({ end }) => end === 'failedInOutage');
    burstJobCount += isBurst ? streak.length : countWhere(streak, isInOutage);
    if (isBurst) burstMs = Math.max(burstMs, Math.round(durationMs));
  }
  return { burstJobCount, burstMs };
}

/** Attempts before the job first had this error say nothing about it. Those that the file hides may have had it too. */
function countRetries({ job, failures }: FailedJob): number {
  const index = job.attempts.indexOf(failures[0]!);
  return countAttempts(index === 0 ? job : { ...job, attempts: job.attempts.slice(index), unseen: 0 }) - 1;
}

const isRetried = (entry: FailedJob): boolean => countRetries(entry) > 0;

export function countOutcomes(failed: readonly FailedJob[], successes: Successes): ErrorCounts {
  const firstMs = failed.reduce((min, entry) => Math.min(min, getFirstMs(entry)), Number.POSITIVE_INFINITY);
  const lastMs = failed.reduce((max, entry) => Math.max(max, getLastMs(entry)), 0);
  const startsOfKinds = [...new Set(failed.map(({ kind }) => kind))].map(
    (kind) => successes.startsByKind.get(kind) ?? [],
  );
  const countDoneAfter = (atMs: number) => sumBy(startsOfKinds, (starts) => starts.length - countUpTo(starts, atMs));
  return {
    attemptCount: sumBy(failed, ({ failures }) => failures.length),
    jobCount: failed.length,
    retriedCount: countWhere(failed, isRetried),
    recoveredCount: countWhere(failed, ({ job }) => isDone(job)),
    pendingCount: countWhere(failed, ({ job }) => awaitsRetry(job) || isRunning(job)),
    unlinkedCount: countWhere(failed, (entry) => entry.isUnlinked && !isRetried(entry)),
    failingClassCount: countWhere(failed, ({ job }) => job.hasFailingClass === true),
    ...measureBursts(failed, successes),
    doneLaterCount: countDoneAfter(firstMs),
    doneMeanwhileCount: countDoneAfter(firstMs) - countDoneAfter(lastMs),
    hiddenRecoveryCount: successes.hiddenRecoveryCount,
  };
}

export function classifyError(failed: readonly FailedJob[], counts: ErrorCounts): RetryEvidence {
  const { jobCount, retriedCount, recoveredCount, pendingCount, burstJobCount } = counts;
  const isEnough = (count: number) => count >= MIN_JOBS || count >= jobCount / 2;
  const isRecoveryRare = recoveredCount < MIN_RECOVERED_SHARE * retriedCount;
  const speaksForOthers = recoveredCount >= MIN_RECOVERED_SHARE * (jobCount - pendingCount);
  if (isEnough(recoveredCount) && !isRecoveryRare && speaksForOthers) return 'retriesHelp';
  if (burstJobCount >= MIN_BURST_SHARE * jobCount) return 'burstPassed';
  const failedRetries = sumBy(failed, (entry) => (isDone(entry.job) ? 0 : countRetries(entry)));
  return isRecoveryRare && isEnough(retriedCount) && failedRetries >= MIN_FAILED_RETRIES ? 'retriesFail' : 'unknown';
}
