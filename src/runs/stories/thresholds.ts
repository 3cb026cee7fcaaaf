import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { isFelt, WEIGHTS } from '../playback/scoreboard.ts';

/* How a story weighs figures. The thresholds are our own choice, and match those of `forks/comparison.ts`. */

const MIN_CLEAR_SHARE = 0.2;
const ALMOST_NONE_SHARE = 0.1;
/** A count has cases to show, whereas a level often only accompanies it. */
const LEVEL_WEIGHT = 0.5;

export const isLevel = ({ limit }: Outcome): boolean => limit !== undefined;

/** Downtime is worth a story even where a queue hides it from the clients. */
export const isHarm = (outcome: Outcome): boolean =>
  outcome.describe !== undefined && outcome.kind !== 'done' && (isFelt(outcome) || outcome.unit === 'ms');

/** A level is no trouble within its limit. */
export const isTrouble = ({ limit = 1 }: Outcome, amount: number): boolean => amount >= limit;

export const isAlmostNone = (rest: number, amount: number): boolean => rest <= ALMOST_NONE_SHARE * amount;

/**
 * Any change shifts a run's random events. The difference of two counts, a and b, has the standard deviation √(a + b).
 * An expected difference must reach one of those, and a surprise needs two.
 */
export function isClearlySmaller(outcome: Outcome, amount: number, other: number, deviations: 1 | 2 = 1): boolean {
  const { step = 1 } = outcome;
  if (!isTrouble(outcome, other)) return false;
  if (amount === 0 && deviations === 1) return true;
  const gap = (other - amount) / step;
  return gap >= Math.max(deviations * Math.sqrt((amount + other) / step), (MIN_CLEAR_SHARE * other) / step);
}

/** Makes different outcomes comparable. */
export function getSeverity({ kind, limit, step = 1 }: Outcome, amount: number): number {
  const steps = limit === undefined ? amount / step : LEVEL_WEIGHT * (1 + (amount - limit) / step);
  return Math.max(WEIGHTS[kind], WEIGHTS.waiting) * steps;
}
