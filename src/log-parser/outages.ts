import { log } from '../simulation/kernel/mathematics.ts';
import { clamp, sum, sumBy } from '../utils/math.ts';
import { median } from './median.ts';
import { listDurations, type StartedAttempt } from './startedAttempt.ts';

/** An interval in which far more attempts failed than usual, regardless of the job. */
export type LoggedOutage = {
  readonly fromMs: number;
  readonly toMs: number;
  readonly failureRate: number;
  /** How long an attempt ran before it failed. */
  readonly failAfterMs: number;
};

/** With fewer attempts, failures or jobs, a run of failures may be chance. */
const MIN_ATTEMPTS = 20;
const MIN_FAILURES = 10;
const MIN_JOBS = 5;
/** The minimum log-likelihood ratio of an outage against normal operation. */
const MIN_LOG_LIKELIHOOD_RATIO = 15;
const RATE_IN_OUTAGE = 0.9;
const MIN_SHARE_WITH_TIES = 0.7;

/** A half-open range of attempt indexes. */
type IndexRange = { readonly from: number; readonly to: number };

const getFailures = (attempts: readonly StartedAttempt[]): readonly StartedAttempt[] =>
  attempts.filter(({ end }) => end === 'failed');

/** Returns each attempt's log-likelihood ratio for an outage, given the baseline failure rate. */
function createScorer(baselineRate: number): (attempt: StartedAttempt) => number {
  const rate = clamp(baselineRate, 0.01, 0.8);
  const [failureScore, successScore] = [log(RATE_IN_OUTAGE / rate), log((1 - RATE_IN_OUTAGE) / (1 - rate))];
  return ({ end }) => (end === 'failed' ? failureScore : successScore);
}

/** A range with the running total of the scores before and after it. */
type ScoredRange = IndexRange & {
  readonly totalBefore: number;
  readonly totalAfter: number;
  /** The index of the last earlier range with a lower `totalBefore`, or -1. */
  readonly lower: number;
};

/** Finds all maximal scoring ranges, in order and in linear time (Ruzzo and Tompa, 1999). */
function findMaximalRanges(
  attempts: readonly StartedAttempt[],
  getScore: (attempt: StartedAttempt) => number,
): readonly ScoredRange[] {
  const ranges: ScoredRange[] = [];
  let total = 0;
  for (const [index, attempt] of attempts.entries()) {
    const score = getScore(attempt);
    let [from, totalBefore] = [index, total];
    total += score;
    if (score <= 0) continue;
    let lower = ranges.length - 1;
    for (;;) {
      while (lower >= 0 && ranges[lower]!.totalBefore >= totalBefore) lower = ranges[lower]!.lower;
      const earlier = ranges[lower];
      if (earlier === undefined || earlier.totalAfter >= total) break;
      ranges.length = lower;
      ({ from, totalBefore, lower } = earlier);
    }
    ranges.push({ from, to: index + 1, totalBefore, totalAfter: total, lower });
  }
  return ranges;
}

/** Attempts with the same start have no known order, so a run of failures among them may be an accident of sorting. */
function survivesTies(attempts: readonly StartedAttempt[], { from, to }: IndexRange, precisionMs: number): boolean {
  // Assigning workers spreads out attempts with the same rounded start, in an order that the file doesn't have.
  const startAt = (index: number) => (precisionMs > 1 ? attempts[index]?.loggedStartMs : attempts[index]?.startMs);
  let [first, end] = [from, to];
  while (startAt(first - 1) === startAt(from)) first--;
  while (startAt(end) === startAt(to - 1)) end++;
  const getRate = (start: number, stop: number) => getFailures(attempts.slice(start, stop)).length / (stop - start);
  return getRate(first, end) >= MIN_SHARE_WITH_TIES * getRate(from, to);
}

/** Finds the ranges that look like outages, in order. */
function findCandidates(
  attempts: readonly StartedAttempt[],
  score: (attempt: StartedAttempt) => number,
  precisionMs: number,
): readonly IndexRange[] {
  if (attempts.length < MIN_ATTEMPTS) return [];
  return findMaximalRanges(attempts, score).filter(({ from, to, totalBefore, totalAfter }) => {
    if (totalAfter - totalBefore <= MIN_LOG_LIKELIHOOD_RATIO) return false;
    const failed = getFailures(attempts.slice(from, to));
    return (
      failed.length >= MIN_FAILURES &&
      new Set(failed.map(({ job }) => job)).size >= MIN_JOBS &&
      survivesTies(attempts, { from, to }, precisionMs)
    );
  });
}

/** With times in whole seconds the median may be 0; fall back to the mean. */
const typicalDuration = (durations: readonly number[]): number =>
  median(durations) || Math.round(sum(durations) / durations.length);

function toOutage(attempts: readonly StartedAttempt[], { from, to }: IndexRange): LoggedOutage {
  const inside = attempts.slice(from, to);
  const failed = getFailures(inside);
  const lastMs = failed.at(-1)!.startMs;
  const next = attempts[to];
  return {
    fromMs: inside[0]!.startMs,
    toMs: next === undefined ? lastMs + 1 : Math.ceil((lastMs + next.startMs) / 2),
    failureRate: failed.length / inside.length,
    failAfterMs: typicalDuration(listDurations(failed)),
  };
}

/** Detects outages among ended attempts, sorted by start. Candidates are confirmed against the failure rate outside them. */
export function detectOutages(attempts: readonly StartedAttempt[], precisionMs: number): readonly LoggedOutage[] {
  const failureCount = getFailures(attempts).length;
  const initialScore = createScorer(Math.min(0.3, failureCount / attempts.length / 2));
  const found = findCandidates(attempts, initialScore, precisionMs);
  const inside = found.flatMap(({ from, to }) => attempts.slice(from, to));
  const outsideCount = attempts.length - inside.length;
  const outsideFailures = failureCount - getFailures(inside).length;
  const refinedScore = outsideCount < MIN_ATTEMPTS ? initialScore : createScorer(outsideFailures / outsideCount);
  return found
    .filter(
      ({ from, to }) => sumBy(attempts.slice(from, to), (attempt) => refinedScore(attempt)) >= MIN_LOG_LIKELIHOOD_RATIO,
    )
    .map((range) => toOutage(attempts, range));
}

/** Binary search in `outages`, which are in order. */
export function isInOutage(outages: readonly LoggedOutage[], atMs: number): boolean {
  let [low, high] = [0, outages.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (outages[middle]!.toMs <= atMs) low = middle + 1;
    else high = middle;
  }
  return low < outages.length && outages[low]!.fromMs <= atMs;
}
