import { maxOf } from '#common/utils/math.ts';
import { uncapitalize } from '#common/utils/text.ts';
import {
  describeFigure,
  isFelt,
  listTroubles,
  readAmount,
  readFigure,
  readValue,
  WEIGHTS,
} from '#runs/playback/scoreboard.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { formatOutcome } from '#worlds/common/picture/outcome.ts';
import type { ScorePeriods } from './scorePeriods.ts';

/* Which outcomes are in trouble, and how the status line says so. Rises are in an outcome's steps. */

const MIN_FREQUENT_RISE = 3;
/** A healthy backlog goes up and down by one. */
const MIN_TREND = 2;
/** A steady wait ranks just below one refusal. */
const MIN_WAIT_WEIGHT = 0.9;
const NEAR_LIMIT_SHARE = 0.75;

const getRise = (outcome: Outcome, { harm }: ScorePeriods): number =>
  (readValue(outcome, harm.to) - readValue(outcome, harm.from)) / (outcome.step ?? 1);

const isBacklog = ({ limit, unit }: Outcome): boolean => limit !== undefined && unit === undefined;

/** A short gap shows that a frequent harm has ended, whereas a rare one needs a longer gap. */
function isOngoing(outcome: Outcome, periods: ScorePeriods): boolean {
  const isRare = getRise(outcome, periods) < MIN_FREQUENT_RISE && isFelt(outcome);
  return listTroubles([outcome], isRare ? periods.quiet : periods.growing).length > 0;
}

/** The fastest growth comes first, but a cause before its consequence. */
export function rankTroubles(outcomes: readonly Outcome[], periods: ScorePeriods): readonly Outcome[] {
  const current = outcomes.filter((outcome) => isOngoing(outcome, periods));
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

/** A backlog that is about half way to its limit, and higher than anything that it was 10 to 20 s ago. */
export function isAtNewPeak(outcome: Outcome, periods: ScorePeriods): boolean {
  if (!isBacklog(outcome) || outcome.kind !== 'waiting') return false;
  const now = readValue(outcome, periods.full.to);
  return now >= Math.floor(outcome.limit! / 2) && now > getEarlierPeak(outcome, periods);
}

const getEarlierPeak = (outcome: Outcome, { samples, full }: ScorePeriods): number =>
  maxOf(samples.filter(({ atMicros }) => atMicros <= full.from.atMicros).map((sample) => readValue(outcome, sample)));

/** Such a backlog has stayed above its earlier peak and still rises, but is within its limit. */
export function isBuildingUp(outcome: Outcome, periods: ScorePeriods): boolean {
  if (!isAtNewPeak(outcome, periods) || getRise(outcome, periods) < MIN_TREND) return false;
  const { samples, full, latest, serving } = periods;
  const now = readValue(outcome, full.to);
  const recent = samples.filter(({ atMicros }) => atMicros >= latest.from.atMicros).map((to) => readValue(outcome, to));
  const staysAbove = Math.min(...recent) > getEarlierPeak(outcome, periods);
  const peak = maxOf(samples.map((sample) => readValue(outcome, sample)));
  const isDraining = now < readValue(outcome, latest.from) || peak - now >= MIN_TREND;
  const isRising = now > readValue(outcome, serving.from) && !isDraining;
  return staysAbove && isRising && now > outcome.limit! / 2 && now < outcome.limit!;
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

/** A total that rises in bursts isn't over in a gap between two of them, unless a fix has come since the last one. */
function isRecurring(outcome: Outcome, { all, earlier, full, fixMicros }: ScorePeriods): boolean {
  const stretches = [{ from: all.from, to: earlier.from }, { from: earlier.from, to: full.from }, full].filter(
    (period) => readAmount(outcome, period) > 0,
  );
  const isUntreated = stretches.some(({ from }) => from.atMicros >= fixMicros);
  return outcome.limit === undefined && stretches.length > 1 && isUntreated && readAmount(outcome, earlier) > 0;
}

/** What the status line and the heading of *Why?* say about one outcome, with its meter's figure. */
export function describeOutcome(outcome: Outcome, periods: ScorePeriods, isCurrent: boolean): string {
  const figure = readFigure(outcome, periods.all);
  if (outcome.describeRemaining && figure > 0) return outcome.describeRemaining(figure);
  if (isCurrent || outcome.kind === 'done') return `${outcome.describe!(figure)}.`;
  if (isBuildingUp(outcome, periods)) return `${outcome.describe!(figure)}, and the backlog is growing.`;
  if (listTroubles([outcome], periods.all).length === 0) return `${outcome.label}: ${formatOutcome(outcome, figure)}.`;
  if (isRecurring(outcome, periods)) return `${outcome.describe!(figure)} so far.`;
  if (outcome.readCurrent) return `Earlier, there was ${describeFigure(outcome, figure)}.`;
  if (outcome.unit) return `Earlier, ${uncapitalize(outcome.describe!(figure))}.`;
  return `Earlier, there ${figure === 1 ? 'was' : 'were'} ${describeFigure(outcome, figure)}.`;
}
