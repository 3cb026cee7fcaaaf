import {
  describeFigure,
  describeWindow,
  formatOutcome,
  isFelt,
  listTroubles,
  readAmount,
  readFigure,
  readValue,
  WEIGHTS,
} from '../../../playback/scoreboard.ts';
import { maxOf } from '../../../utils/math.ts';
import { capitalize } from '../../../utils/text.ts';
import type { Outcome } from '../../../worlds/shared/picture/outcome.ts';
import type { ScorePeriods } from './scorePeriods.ts';

/* Which outcomes are in trouble, and how the status line says so. Rises are in an outcome's steps. */

const MIN_FREQUENT_RISE = 3;
const MIN_TREND = 2;
/** A steady wait ranks just below one refusal. */
const MIN_WAIT_WEIGHT = 0.9;
const NEAR_LIMIT_SHARE = 0.75;

const getRise = (outcome: Outcome, { harm }: ScorePeriods): number =>
  (readValue(outcome, harm.to) - readValue(outcome, harm.from)) / (outcome.step ?? 1);

const isBacklog = ({ limit, unit }: Outcome): boolean => limit !== undefined && unit === undefined;

const isFalling = (outcome: Outcome, periods: ScorePeriods): boolean =>
  outcome.limit !== undefined &&
  getRise(outcome, periods) <= -MIN_TREND &&
  readValue(outcome, periods.growing.to) < readValue(outcome, periods.growing.from);

/** A short gap shows that a frequent harm has ended, whereas a rare one needs a longer gap. */
function isCurrent(outcome: Outcome, periods: ScorePeriods): boolean {
  const isRare = getRise(outcome, periods) < MIN_FREQUENT_RISE && isFelt(outcome);
  return listTroubles([outcome], isRare ? periods.quiet : periods.growing).length > 0;
}

/** A backlog within its limit that has stayed above anything that it was 10 to 20 s ago, and still rises. */
export function isBuildingUp(outcome: Outcome, periods: ScorePeriods): boolean {
  if (!isBacklog(outcome) || outcome.kind !== 'waiting' || getRise(outcome, periods) < MIN_TREND) return false;
  const { samples, full, serving, latest } = periods;
  const now = readValue(outcome, full.to);
  const readBetween = (fromMicros: number, toMicros: number) =>
    samples
      .filter(({ atMicros }) => atMicros >= fromMicros && atMicros <= toMicros)
      .map((sample) => readValue(outcome, sample));
  const recent = readBetween(latest.from.atMicros, latest.to.atMicros);
  const staysAbove = Math.min(...recent) > maxOf(readBetween(0, full.from.atMicros));
  const hasNewPeak = maxOf(recent) > maxOf(readBetween(0, serving.from.atMicros));
  return staysAbove && hasNewPeak && now > outcome.limit! / 2 && now < outcome.limit!;
}

/** Any wait but a growing backlog. */
export const isPassingWait = (outcome: Outcome, periods: ScorePeriods): boolean =>
  outcome.kind === 'waiting' && !(isBacklog(outcome) && getRise(outcome, periods) > 0);

/** Whether the clients' trouble is not getting worse. */
export function isEasing(outcome: Outcome, periods: ScorePeriods): boolean {
  if (!isFelt(outcome) || isFalling(outcome, periods)) return true;
  if (outcome.limit === undefined) return readAmount(outcome, periods.serving) <= 0;
  return isBacklog(outcome) && getRise(outcome, periods) <= 0;
}

/** The fastest growth comes first, but a cause before its consequence. */
export function rankTroubles(outcomes: readonly Outcome[], periods: ScorePeriods): readonly Outcome[] {
  const current = outcomes.filter((outcome) => isCurrent(outcome, periods));
  // All waits rank as the first of them, so that the line doesn't jump between them.
  const wait = current.find(({ kind }) => kind === 'waiting')!;
  function weigh(outcome: Outcome): number {
    if (outcome.kind === 'waiting')
      return Math.max(MIN_WAIT_WEIGHT, getRise(wait, periods) * WEIGHTS.waiting * (isBacklog(wait) ? 2 : 1));
    // A burst that is over counts as one case. The latest period is about a third of the window.
    const latestRate = (3 * readAmount(outcome, periods.latest)) / (outcome.step ?? 1);
    return WEIGHTS[outcome.kind] * Math.min(getRise(outcome, periods), 1 + latestRate);
  }
  const recent = listTroubles(outcomes, periods.full);
  const withCause = (outcome: Outcome) => [...recent.filter(({ id }) => id === outcome.causeId), outcome];
  return [...new Set(current.sort((a, b) => weigh(b) - weigh(a)).flatMap(withCause))];
}

/** No harm has come, no wait is about to reach its limit, and all clients are served. A proven gain needs less time. */
export function isQuiet(outcomes: readonly Outcome[], periods: ScorePeriods, hasGain: boolean): boolean {
  if (periods.isFresh && !hasGain) return false;
  const period = hasGain ? periods.quiet : periods.full;
  const isClimbing = (outcome: Outcome) =>
    outcome.describe !== undefined &&
    outcome.limit !== undefined &&
    readValue(outcome, period.to) >= NEAR_LIMIT_SHARE * outcome.limit &&
    getRise(outcome, periods) >= MIN_FREQUENT_RISE;
  const isIdle = (outcome: Outcome) => outcome.kind === 'done' && readAmount(outcome, periods.serving) <= 0;
  return listTroubles(outcomes, period).length === 0 && !outcomes.some(isClimbing) && !outcomes.some(isIdle);
}

/** What the status line and the heading of *Why?* say about one outcome, with its meter's figure. */
export function describeOutcome(outcome: Outcome, periods: ScorePeriods, isTrouble: boolean): string {
  const figure = readFigure(outcome, periods.all);
  if (isTrouble) return `${outcome.describe!(figure)}${describeTrend(outcome, periods, figure)}.`;
  if (isBuildingUp(outcome, periods))
    return `${outcome.describe!(figure)}, up from ${readValue(outcome, periods.harm.from)}.`;
  if (outcome.describeRemaining && figure > 0) return outcome.describeRemaining(figure);
  if (listTroubles([outcome], periods.all).length > 0) return `Earlier: ${describeFigure(outcome, figure)}.`;
  if (outcome.describe && outcome.limit === undefined) return `${capitalize(describeFigure(outcome, figure))} so far.`;
  return `${outcome.label}: ${formatOutcome(outcome, figure)}.`;
}

function describeTrend(outcome: Outcome, periods: ScorePeriods, figure: number): string {
  if (outcome.limit !== undefined) return isFalling(outcome, periods) ? ', and falling' : '';
  if (readAmount(outcome, periods.serving) <= 0) return `, none ${describeWindow(periods.serving)}`;
  if (outcome.unit || readAmount(outcome, periods.latest) <= 0) return ' so far';
  return figure > 1 ? ', the latest just now' : ' just now';
}
