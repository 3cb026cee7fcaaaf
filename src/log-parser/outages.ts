import { log } from '../simulation/kernel/mathematics.ts';
import { median } from './median.ts';

/** An interval in which nearly every attempt failed, regardless of the job. */
export type Outage = {
  readonly fromMs: number;
  readonly toMs: number;
  readonly failureRate: number;
  /** How long an attempt ran before it failed. */
  readonly failAfterMs: number;
};

export type AttemptSample = {
  /** The job's index. */
  readonly job: number;
  readonly startMs: number;
  readonly workMs: number;
  readonly isFailed: boolean;
};

/** With fewer attempts, failures or jobs, a run of failures may be chance. */
const MIN_ATTEMPTS = 20;
const MIN_FAILURES = 10;
const MIN_JOBS = 5;
/** The minimum log-likelihood ratio of an outage against normal operation. */
const MIN_LOG_LIKELIHOOD_RATIO = 15;
const RATE_IN_OUTAGE = 0.9;

/** A half-open range of attempt indexes. */
type IndexRange = { readonly from: number; readonly to: number };

const getFailures = (attempts: readonly AttemptSample[]): readonly AttemptSample[] =>
  attempts.filter(({ isFailed }) => isFailed);

/** Returns each attempt's log-likelihood ratio for an outage, given the baseline failure rate. */
function createScorer(baselineRate: number): (attempt: AttemptSample) => number {
  const rate = Math.min(0.8, Math.max(0.01, baselineRate));
  const [failureScore, successScore] = [log(RATE_IN_OUTAGE / rate), log((1 - RATE_IN_OUTAGE) / (1 - rate))];
  return ({ isFailed }) => (isFailed ? failureScore : successScore);
}

/** Finds the range with the most evidence (Kadane's maximum subarray); undefined if it is below the threshold. */
function findBestRange(
  attempts: readonly AttemptSample[],
  { from, to }: IndexRange,
  score: (attempt: AttemptSample) => number,
): IndexRange | undefined {
  let [sum, start, bestSum] = [0, from, MIN_LOG_LIKELIHOOD_RATIO];
  let best: IndexRange | undefined;
  for (let index = from; index < to; index++) {
    if (sum <= 0) [sum, start] = [0, index];
    sum += score(attempts[index]!);
    if (sum > bestSum) [bestSum, best] = [sum, { from: start, to: index + 1 }];
  }
  return best;
}

/** Recursively finds all ranges that look like outages, in order. */
function findCandidates(
  attempts: readonly AttemptSample[],
  part: IndexRange,
  score: (attempt: AttemptSample) => number,
): readonly IndexRange[] {
  if (part.to - part.from < MIN_ATTEMPTS) return [];
  const found = findBestRange(attempts, part, score);
  if (found === undefined) return [];
  const { from, to } = found;
  const failed = getFailures(attempts.slice(from, to));
  if (failed.length < MIN_FAILURES || new Set(failed.map(({ job }) => job)).size < MIN_JOBS) return [];
  const before = findCandidates(attempts, { from: part.from, to: from }, score);
  return [...before, found, ...findCandidates(attempts, { from: to, to: part.to }, score)];
}

/** With times in whole seconds the median may be 0; fall back to the mean. */
const typicalDuration = (durations: readonly number[]): number =>
  median(durations) || Math.round(durations.reduce((sum, workMs) => sum + workMs, 0) / durations.length);

function toOutage(attempts: readonly AttemptSample[], { from, to }: IndexRange): Outage {
  const inside = attempts.slice(from, to);
  const failed = getFailures(inside);
  const lastMs = failed.at(-1)!.startMs;
  const next = attempts[to];
  return {
    fromMs: inside[0]!.startMs,
    toMs: next === undefined ? lastMs + 1 : Math.ceil((lastMs + next.startMs) / 2),
    failureRate: failed.length / inside.length,
    failAfterMs: typicalDuration(failed.map(({ workMs }) => workMs)),
  };
}

/** Detects outages among attempts sorted by start. Candidates are confirmed against the failure rate outside them. */
export function detectOutages(attempts: readonly AttemptSample[]): readonly Outage[] {
  const initialScore = createScorer(Math.min(0.3, getFailures(attempts).length / attempts.length / 2));
  const found = findCandidates(attempts, { from: 0, to: attempts.length }, initialScore);
  const outside = attempts.filter((_, index) => !found.some(({ from, to }) => index >= from && index < to));
  const refinedScore =
    outside.length < MIN_ATTEMPTS ? initialScore : createScorer(getFailures(outside).length / outside.length);
  return found
    .filter(
      ({ from, to }) =>
        attempts.slice(from, to).reduce((sum, attempt) => sum + refinedScore(attempt), 0) >= MIN_LOG_LIKELIHOOD_RATIO,
    )
    .map((range) => toOutage(attempts, range));
}
