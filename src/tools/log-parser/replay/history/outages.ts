import { clamp, sum, sumBy } from '#common/utils/math.ts';
import { log } from '#engine/simulation/kernel/mathematics.ts';
import { type BurstEvidence, isSilence, measureBurst } from '#engine/simulation/log-evidence/burstEvidence.ts';
import type { Groups } from '../../collections/groups.ts';
import { median } from '../../collections/median.ts';
import { type BurstCause, classifyBurst, hasRecovered, listUnrelatedFailures } from './burstCause.ts';
import { listDurations, type StartedAttempt } from './startedAttempt.ts';

/** An interval in which far more attempts failed than usual, regardless of the job. */
export type LoggedOutage = {
  readonly fromMs: number;
  /** When the simulation ends it. The log doesn't show this moment, so never present it as a fact. */
  readonly toMs: number;
  readonly failureRate: number;
  /** How long an attempt ran before it failed. */
  readonly failAfterMs: number;
};

export type FailureBurst = LoggedOutage & { readonly cause: BurstCause; readonly evidence: BurstEvidence };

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

/** The simulation's attempts may come a little later than the log's, so an outage gets this share of its length extra. */
const END_SLACK_SHARE = 0.1;

/**
 * When the simulation ends an outage: halfway to the next attempt if that comes soon. A silence says nothing about the
 * outage, so then it is only as long as the log shows.
 */
function chooseEndMs(firstMs: number, lastMs: number, nextMs: number | undefined, durationMs: number): number {
  if (nextMs === undefined) return lastMs + 1;
  const midpointMs = Math.ceil((lastMs + nextMs) / 2);
  if (!isSilence(nextMs - firstMs - durationMs, durationMs)) return midpointMs;
  return Math.min(midpointMs, Math.ceil(firstMs + (1 + END_SLACK_SHARE) * durationMs) + 1);
}

function toBurst(
  attempts: readonly StartedAttempt[],
  { from, to }: IndexRange,
  jobs: Groups<StartedAttempt>,
  precisionMs: number,
): FailureBurst {
  const candidates = attempts.slice(from, to);
  for (const failure of listUnrelatedFailures(getFailures(candidates), jobs)) failure.hasOwnCause = true;
  const inside = candidates.filter(({ hasOwnCause }) => !hasOwnCause);
  const failed = getFailures(inside);
  const fromMs = inside[0]!.startMs;
  const nextMs = attempts[to]?.startMs;
  const evidence = measureBurst(
    failed.map(({ startMs, endMs = startMs }) => ({ startMs, endMs })),
    nextMs,
    failed.some((attempt) => hasRecovered(attempt, jobs)),
  );
  return {
    fromMs,
    toMs: chooseEndMs(fromMs, failed.at(-1)!.startMs, nextMs, evidence.durationMs),
    failureRate: failed.length / inside.length,
    failAfterMs: typicalDuration(listDurations(failed)),
    // Rounded times may hide some of its length.
    cause: classifyBurst(failed, jobs, evidence.durationMs + precisionMs - 1),
    evidence,
  };
}

/**
 * Detects bursts of failures among ended attempts, sorted by start. Candidates are confirmed against the failure rate
 * outside them. `jobs` holds each job's attempts. Marks the unrelated failures in a burst with `hasOwnCause`.
 */
export function detectBursts(
  attempts: readonly StartedAttempt[],
  jobs: Groups<StartedAttempt>,
  precisionMs: number,
): readonly FailureBurst[] {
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
    .map((range) => toBurst(attempts, range, jobs, precisionMs));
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
