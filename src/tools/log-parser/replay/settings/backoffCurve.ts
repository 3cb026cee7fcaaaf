import { clamp, sumBy } from '#common/utils/math.ts';
import { exp, log, power } from '#engine/simulation/kernel/mathematics.ts';

/** The typical delay before the nth retry, without jitter. */
export type RetryDelay = { readonly retry: number; readonly delayMs: number };

export type BackoffCurve = {
  readonly firstMs: number;
  readonly factor: number;
  /** Where the delays stop growing, if the log shows that. */
  readonly capMs: number | undefined;
};

const DEFAULT_FACTOR = 2;
const MAX_FACTOR = 10;
/** Delays that reach this share of the longest are taken as equal to it. */
const PLATEAU_SHARE = 0.9;

export const getCurveDelayMs = ({ firstMs, factor, capMs = Number.POSITIVE_INFINITY }: BackoffCurve, retry: number) =>
  Math.min(capMs, firstMs * power(factor, retry - 1));

/** The index from which all delays are equal, if they grew before it and at least two follow. */
function findPlateauStart(delays: readonly RetryDelay[]): number | undefined {
  const longestMs = Math.max(...delays.map(({ delayMs }) => delayMs));
  const start = delays.findLastIndex(({ delayMs }) => delayMs < PLATEAU_SHARE * longestMs) + 1;
  return start > 0 && delays.length - start >= 2 ? start : undefined;
}

/** Least squares on a logarithmic scale, through the first delay. */
function fitFactor(first: RetryDelay, later: readonly RetryDelay[]): number {
  const covariance = sumBy(later, ({ retry, delayMs }) => (retry - first.retry) * log(delayMs / first.delayMs));
  const variance = sumBy(later, ({ retry }) => (retry - first.retry) * (retry - first.retry));
  return exp(covariance / variance);
}

/** Fits a capped exponential backoff to at least one delay. The factor is rounded to `1 / stepsPerUnit`. */
export function fitBackoffCurve(delays: readonly RetryDelay[], stepsPerUnit: number): BackoffCurve {
  const first = delays[0]!;
  if (delays.length === 1)
    return { firstMs: first.delayMs, factor: first.retry === 1 ? DEFAULT_FACTOR : 1, capMs: undefined };
  const plateauStart = findPlateauStart(delays);
  // A capped delay understates the factor, so it counts only if no other delay shows the growth.
  const growing = delays.slice(1, plateauStart && Math.max(2, plateauStart));
  const factor = clamp(Math.round(fitFactor(first, growing) * stepsPerUnit) / stepsPerUnit, 1, MAX_FACTOR);
  const isCapped = plateauStart !== undefined && factor > 1;
  return {
    firstMs: first.delayMs / power(factor, first.retry - 1),
    factor,
    capMs: isCapped ? Math.round(delays[plateauStart]!.delayMs) : undefined,
  };
}
