import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import {
  compare,
  countsUndoneJobs,
  type Difference,
  type FixAims,
  type FixVerdict,
  getGap,
  MIN_DISPLACED_SHARE,
} from '../forks/comparison.ts';
import { selectEffect } from '../forks/effect.ts';
import type { ForkPeriod } from '../forks/fork.ts';
import type { MetricSample } from '../playback/metricSamples.ts';
import { readValue } from '../playback/scoreboard.ts';
import { isHarm, isLevel, type MeasuredHarm } from './harms.ts';
import type { Figures, Replay, Replays } from './replays.ts';
import { endsIdle, hasStopped } from './stoppage.ts';

/**
 * Which figures of two replays are compared.
 * - `total`: the totals and peaks up to the story's end.
 * - `end`: the meters at the story's end, which show whether a backlog has cleared.
 * - `ahead`: the totals and peaks after a look ahead.
 * - `repaired`: the same, if the faults end with the story.
 */
type Horizon = 'total' | 'end' | 'ahead' | 'repaired';

/** What a fix does about a harm. */
export type FixEffect = {
  readonly verdict: FixVerdict;
  /** The comparison that decided the verdict, and its figures. At the `end`, those may be of another harm. */
  readonly horizon: Horizon;
  readonly evidence: Difference;
  /** The worst thing that is clearly worse with the fix. */
  readonly cost: Difference | undefined;
  /** Another harm that it has lessened. */
  readonly relief: Difference | undefined;
  /** Within the story's period, it only postpones the harm. A later horizon shows its gain. */
  readonly paysOffLater?: boolean;
  /** Set if a job that it seems to save has waited through a whole look ahead, and still isn't done: its wait by then. */
  readonly endlessWait?: MeasuredHarm | undefined;
};

/** Two replays that differ in one fix. `aims` is undefined for more capacity or a redrive. */
export type FixPair = { readonly fixed: Replay; readonly unfixed: Replay; readonly aims: FixAims | undefined };

export const helps = ({ verdict }: { readonly verdict: FixVerdict }): boolean =>
  verdict === 'prevented' || verdict === 'improved';

/** Whether the work stays stopped with a fix, or a job that it seems to save is never done. Then it isn't shown as a cure. */
export const isPartial = (replays: Replays, effect: FixEffect & { readonly replay: Replay }): boolean =>
  effect.endlessWait !== undefined || hasStopped(replays, effect.replay);

export const removesMost = ({ evidence }: FixEffect): boolean => 2 * evidence.amount < evidence.other;

/** A fix for a harm's cause is also meant for the harm, if the run has that cause. */
export function isAimedAt(replays: Replays, aims: FixAims | undefined, { id, causeId }: Outcome): boolean {
  const cause = replays.run.playground.outcomes.find((outcome) => outcome.id === causeId);
  const hasCause = cause !== undefined && replays.measure(cause, replays.actual).amount > 0;
  return aims?.improves?.some((aim) => aim === id || (hasCause && aim === causeId)) === true;
}

/** Judges a fix by the story's own period first. Only if that leaves a doubt does a later one decide. */
export function judgeFix(replays: Replays, outcome: Outcome, pair: FixPair): FixEffect {
  const compareAt = (horizon: Horizon) => compareReplays(replays, pair, horizon);
  const findOwn = (differences: readonly Difference[] | undefined) =>
    differences?.find((difference) => difference.outcome === outcome);
  const totals = compareAt('total')!;
  const total = findOwn(totals)!;
  const others = totals.filter((other) => other !== total && (isHarm(other.outcome) || other.isKnownCost));
  const { gain: relief, cost } = selectEffect(others.filter((other) => other.outcome.kind !== 'done'));
  const decide = (horizon: Horizon, evidence: Difference, verdict = evidence.verdict): FixEffect => ({
    verdict,
    horizon,
    evidence,
    cost,
    relief,
  });
  function findGain(horizon: 'ahead' | 'repaired'): FixEffect | undefined {
    const evidence = findOwn(compareAt(horizon));
    if (evidence === undefined || !helps(evidence)) return undefined;
    const endlessWait = countsUndoneJobs(outcome) ? findEndlessWait(replays, pair, horizon) : undefined;
    return { ...decide(horizon, evidence), endlessWait };
  }

  if (total.verdict === 'worsened' || total.verdict === 'moved') return decide('total', total);
  if (helps(total) && !comesLater(replays, total, pair)) return decide('total', total);
  if (total.verdict !== 'unclear') {
    // A fix that buys time pays off once its jobs are done, or else once the fault has ended.
    const ahead = total.verdict === 'postponed' ? findGain('ahead') : undefined;
    const later = (ahead?.endlessWait ? undefined : ahead) ?? findGain('repaired');
    return later ? { ...later, paysOffLater: true } : decide('total', total, 'postponed');
  }

  const isMeantFor = ({ isAim }: Difference) => isAim || pair.aims === undefined;
  const cleared = compareAt('end')!.filter(
    (end) => isHarm(end.outcome) && isMeantFor(end) && end.verdict === 'prevented',
  );
  const evidence = findOwn(cleared) ?? cleared.find((end) => isLevel(end.outcome) || end.outcome.describeRemaining);
  if (evidence) return decide('end', evidence, 'improved');
  return (total.isAim && !isLevel(outcome) ? findGain('ahead') : undefined) ?? decide('total', total);
}

/** Whether the run with the fix loses half of its lead after the story's end, or leaves a client waiting for good. */
function comesLater(replays: Replays, total: Difference, pair: FixPair): boolean {
  const { outcome, amount } = total;
  const ahead = isLevel(outcome) ? undefined : replays.lookAhead(pair.fixed);
  if (ahead === undefined) return false;
  const isEndless = (wait: Outcome) => isLevel(wait) && 1_000 * replays.measure(wait, ahead).end >= replays.aheadMicros;
  const hasEndlessWait = () =>
    compareReplays(replays, pair, 'end')!.some(
      (end) => end.outcome.unit === 'ms' && end.verdict === 'worsened' && isEndless(end.outcome),
    );
  if (outcome.kind !== 'wrong' && hasEndlessWait()) return true;
  if (replays.measure(outcome, ahead).amount <= amount) return false;
  const later = compareReplays(replays, pair, 'ahead')?.find((difference) => difference.outcome === outcome);
  return later !== undefined && -getGap(later) <= MIN_DISPLACED_SHARE * -getGap(total);
}

/** A wait that lasts from before the story's end to the end of the look ahead, but only with the fix. */
function findEndlessWait(replays: Replays, pair: FixPair, horizon: Horizon): MeasuredHarm | undefined {
  const [own, other] = [pair.fixed, pair.unfixed].map((replay) => toPeriod(replays, replay, horizon)!.end!);
  const isEndless = (wait: Outcome, end: MetricSample) => msToMicros(readValue(wait, end)) >= replays.aheadMicros;
  const outcome = replays.run.playground.outcomes.find(
    (wait) => isLevel(wait) && wait.unit === 'ms' && isEndless(wait, own!) && !isEndless(wait, other!),
  );
  return outcome && { outcome, amount: readValue(outcome, own!) };
}

/** Undefined if a look ahead can't be played, or has no fault to end. */
export function compareReplays(replays: Replays, { fixed, unfixed, aims }: FixPair, horizon: Horizon) {
  const { outcomes } = replays.run.playground;
  const own = toPeriod(replays, fixed, horizon);
  const other = own && toPeriod(replays, unfixed, horizon);
  const improves = outcomes.filter((outcome) => isAimedAt(replays, aims, outcome)).map(({ id }) => id);
  const chosen = aims ? [{ ...aims, improves }] : [];
  return own && other && compare(outcomes, own, other, { chosen, replaced: [], isConfounded: false });
}

/** A replay as a period in which each meter goes from zero to its figure. */
function toPeriod(replays: Replays, replay: Replay, horizon: Horizon): ForkPeriod | undefined {
  const { outcomes } = replays.run.playground;
  const isLater = horizon === 'ahead' || horizon === 'repaired';
  const ahead = horizon === 'repaired' ? replays.lookAheadRepaired(replay) : isLater && replays.lookAhead(replay);
  if (ahead === undefined) return undefined;
  const period = { opening: replay.opening, samples: [...replay.samples, ...(ahead ? ahead.samples : [])] };
  const figures = outcomes.map((outcome) => [outcome.label, replays.measure(outcome, period)] as const);
  const toSample = (read: (meter: Figures) => number) => ({
    atMicros: replays.endMicros,
    values: new Map(figures.map(([label, meter]) => [label, read(meter)])),
  });
  const end = toSample((meter) => meter.end);
  const to = horizon === 'end' ? end : toSample(({ amount }) => amount);
  return {
    from: toSample(() => 0),
    to: { ...to, leftovers: new Map() },
    end,
    hasStopped: ahead && horizon === 'repaired' ? endsIdle(replays, ahead) : hasStopped(replays, replay),
  };
}
