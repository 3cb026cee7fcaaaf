import { SEVERITY } from '../../simulation/scenarios/harm.ts';
import { type Difference, isClear, measure, onlyPostpones, selectClear } from '../differences.ts';
import { readRise } from '../samples.ts';
import { getAims, hasRepair } from './moves.ts';
import type { Target } from './target.ts';
import type { Trial, Trials } from './trials.ts';

/** What a trial does to a harm, and to everything else, compared with doing nothing. */
export type Assessment = Trial & {
  readonly harm: Difference;
  readonly work: Difference;
  readonly price: Difference | undefined;
  /** The backlog, if repairs lower it clearly, but the harm outlasts the trial. */
  readonly relief: Difference | undefined;
  readonly endsHarm: boolean;
  /** It has a fix that is meant for this harm. */
  readonly isAimed: boolean;
  readonly doesMoreWork: boolean;
  /** It avoids the harm by not working: a system that does nothing loses nothing. */
  readonly avoidsWork: boolean;
  /** Its price undoes much of its gain. */
  readonly isCostly: boolean;
};

/** Of the rejected calls. The calls in progress are answered even if every new one is rejected. */
const MIN_SERVED_SHARE = 0.1;

export function assess({ run, tallies }: Trials, target: Target, trial: Trial, untouched: Trial): Assessment {
  const { moves, samples } = trial;
  const differences = tallies.map((tally) => measure(tally, samples, untouched.samples));
  const chosen = moves.flatMap(({ setting }) => setting?.option ?? []);
  const { gains, prices } = selectClear(run, differences, chosen);
  const harm = measure(target.tally, samples, untouched.samples);
  const work = differences.find(({ tally }) => tally.isWork)!;
  const isRepair = hasRepair(moves);
  const { loadMetricId } = run.playground.harmRules;
  const usualLoad = readRise(untouched.samples, loadMetricId);
  const loadShare = isRepair && usualLoad > 0 ? readRise(samples, loadMetricId) / usualLoad : 1;
  const halvesWork = prices.includes(work) && work.amount < (loadShare * work.other) / 2;
  const rejected = prices.find(({ tally }) => tally.unit === 'jobs' && tally.severity === SEVERITY.delay);
  const onlyRejects = rejected !== undefined && work.amount < MIN_SERVED_SHARE * rejected.amount;
  const endsHarm = target.findEndMicros(trial) !== undefined;
  const isStillRecovering = !endsHarm && harm.tally.kind !== 'level' && moves.every(({ kind }) => kind === 'repair');
  return {
    ...trial,
    harm,
    work,
    // Less load finishes fewer jobs, and a repaired process may be slow. Only wrong data is worth a word after a repair.
    price: prices.find((price) => !isRepair || isWrongData(price)),
    relief: isStillRecovering ? gains.find(({ tally }) => tally.unit === 'backlog') : undefined,
    endsHarm,
    isAimed: getAims(moves).includes(target.tally.id),
    doesMoreWork: !isRepair && gains.includes(work),
    avoidsWork: halvesWork || onlyRejects || onlyPostpones(differences, chosen),
    isCostly: !isRepair && prices.some((price) => outweighs(price, harm, work)),
  };
}

export const isWrongData = (difference: Difference | undefined): boolean =>
  difference?.tally.severity === SEVERITY.wrongData;

export const getPriceSeverity = ({ price }: Assessment): number => price?.tally.severity ?? SEVERITY.waste;

function outweighs(price: Difference, harm: Difference, work: Difference): boolean {
  if (harm.tally.kind !== 'total') return isWrongData(price);
  if (work.amount === 0) return true;
  // A backlog can still be worked off, so it weighs less than a total.
  const tolerated = price.tally.kind === 'total' ? (harm.other - harm.amount) / 2 : harm.other;
  return price.tally.severity >= harm.tally.severity && price.amount - price.other > tolerated;
}

/** Whether one trial has clearly less of the harm than another. */
export function beats({ run }: Trials, trial: Assessment, rival: Assessment): boolean {
  const difference = { ...trial.harm, other: rival.harm.amount };
  if (difference.amount >= difference.other) return false;
  // Any change shifts the run's chance events, so a fix for something else must pass the stricter test.
  const isExpected = trial.isAimed || trial.moves.every(({ kind }) => kind !== 'fix');
  // By chance, a fix can move a harm to the start of its trial without lowering it much.
  const mayBeFluke = trial.isAimed && difference.tally.kind !== 'level';
  const isEnded = trial.endsHarm && !rival.endsHarm && !mayBeFluke;
  return (isExpected && isEnded) || isClear(run, difference, isExpected);
}

/** Whether one trial is nearer to working again than another: it does clearly more work, or leaves less of a backlog. */
export function recoversFaster({ run }: Trials, { harm, work, relief }: Assessment, rival: Assessment): boolean {
  if (harm.amount > rival.harm.amount) return false;
  if (relief !== undefined && relief.amount < (rival.relief?.amount ?? relief.other)) return true;
  return work.amount > rival.work.amount && isClear(run, { ...work, other: rival.work.amount }, false);
}
