import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { isFelt, WEIGHTS } from '../playback/scoreboard.ts';
import type { LookAhead, Replay, Replays } from './replays.ts';

/** A meter's total or peak in one replay. */
export type MeasuredHarm = { readonly outcome: Outcome; readonly amount: number };

/** A count has cases to show, whereas a level often only accompanies it. */
const LEVEL_WEIGHT = 0.5;
/** As a multiple of a level's limit. */
const HIGH_PEAK_FACTOR = 1.5;

export const isLevel = ({ limit }: Outcome): boolean => limit !== undefined;

export const isDowntime = (outcome: Outcome): boolean => isHarm(outcome) && outcome.unit === 'ms' && !isLevel(outcome);

/** Downtime is worth a story even where a queue hides it from the clients. */
export const isHarm = (outcome: Outcome): boolean =>
  outcome.describe !== undefined && outcome.kind !== 'done' && (isFelt(outcome) || outcome.unit === 'ms');

export const respondsToCapacity = (outcome: Outcome): boolean => isLevel(outcome) || outcome.isOverload === true;

/** Failed work or a wrong result. */
export const isGrave = ({ kind }: Outcome): boolean => WEIGHTS[kind] >= WEIGHTS.failed;

/** A level is no trouble within its limit. */
export const isTrouble = ({ limit = 1 }: Outcome, amount: number): boolean => amount >= limit;

/** Makes different outcomes comparable. */
export function getSeverity({ outcome: { kind, limit, step = 1 }, amount }: MeasuredHarm): number {
  const steps = limit === undefined ? amount / step : LEVEL_WEIGHT * (1 + (amount - limit) / step);
  return Math.max(WEIGHTS[kind], WEIGHTS.waiting) * steps;
}

/** Whether a harm may only count the jobs of another once more, as the timeouts of lost jobs do. */
export function isEcho({ outcome, amount }: MeasuredHarm, others: readonly MeasuredHarm[]): boolean {
  const source = others.find((other) => other.outcome.id === outcome.words?.follows);
  return source !== undefined && amount <= source.amount;
}

/** The worst other count, and a backlog that was high or is still there at the end. A wait says nothing new beside a backlog. */
export function selectOtherHarms(replays: Replays, harms: readonly MeasuredHarm[], told: Outcome) {
  const others = harms.filter(({ outcome }) => outcome !== told).sort((a, b) => getSeverity(b) - getSeverity(a));
  const counts = others
    .filter(({ outcome }) => !isLevel(outcome))
    .filter(({ outcome }, index) => index === 0 || isGrave(outcome));
  if (isLevel(told) || told.isOverload) return counts;
  function isNotable({ outcome, amount }: MeasuredHarm): boolean {
    const isLasting = isTrouble(outcome, replays.measure(outcome, replays.actual).end);
    return isLasting || (told.unit === undefined && amount >= HIGH_PEAK_FACTOR * outcome.limit!);
  }
  const levels = others.filter((harm) => isLevel(harm.outcome) && isNotable(harm));
  const backlog = levels.find(({ outcome }) => outcome.unit === undefined) ?? levels[0];
  return backlog ? [...counts, backlog] : counts;
}

/** Whether a harm would grow or last after the story's end. */
export function hasMoreAhead(replays: Replays, outcome: Outcome, replay: Replay, ahead: LookAhead): boolean {
  const { series } = replays.measure(outcome, ahead);
  const { end } = replays.measure(outcome, replay);
  return series.some((figure) => (isLevel(outcome) ? isTrouble(outcome, figure) : figure > end));
}

/** The periods in which a total of downtime rose. One that begins between two samples begins as late as its rise allows. */
export function listGaps(times: readonly Micros[], totalsMs: readonly number[]) {
  const gaps: { fromMicros: Micros; toMicros: Micros }[] = [];
  for (let index = 1; index < times.length; index++) {
    const rise = msToMicros(totalsMs[index]! - totalsMs[index - 1]!);
    if (rise <= 0) continue;
    const latest = gaps.at(-1);
    const continues = latest !== undefined && latest.toMicros >= times[index - 1]! - 1;
    if (continues) latest.toMicros += rise;
    else gaps.push({ fromMicros: times[index]! - rise, toMicros: times[index]! });
  }
  return gaps;
}
