import { mean } from 'd3-array';
import {
  CHANGE_NOTHING,
  type Deck,
  type Incident,
  type Options,
  type OptionVerdict,
  type Remedy,
} from '#engine/curriculum/incident.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { compare, type Difference, type FixAims } from '../forks/comparison.ts';
import { selectEffect } from '../forks/effect.ts';
import { readFailingPercent, readFigure } from '../playback/scoreboard.ts';
import { helps } from '../stories/effects.ts';
import { isHarm, isLevel, isTrouble } from '../stories/harms.ts';
import { type IncidentRun, runIncident, TICKS_PER_SECOND } from './incidentRun.ts';

/** A harm has stopped if this last share of a try has none of it. */
const QUIET_SHARE = 0.4;
const SMOOTHING_TICKS = TICKS_PER_SECOND;

/** One option, played and compared with the run in which nobody acts. */
export type Try = {
  readonly id: string;
  readonly remedy: Remedy;
  readonly run: IncidentRun;
  /** The alert's meter at every sample. */
  readonly series: readonly number[];
  /** The sample from which the harm has stopped, if it does. */
  readonly stopIndex: number | undefined;
  /** The alert's meter and the worst cost, each since the alert. */
  readonly harm: Difference;
  readonly cost: Difference | undefined;
  readonly reducesOtherHarm: boolean;
};

export const readSeries = ({ samples }: IncidentRun, outcome: Outcome): readonly number[] =>
  samples.map((to) => readFigure(outcome, { from: samples[0]!, to }));

/** The options at the first alert, or at the one after a first move. */
export const getStageOptions = (incident: Incident, firstMove: string | undefined): Options =>
  firstMove === undefined ? incident.options : incident.secondMoves![firstMove]!.options;

/** Plays an incident without a change, and with each of its options. A `firstMove` is in force in all of those runs. */
export function playTries({ remedies }: Deck, incident: Incident, seed: number, firstMove?: string) {
  const earlier = firstMove === undefined ? [] : [remedies[firstMove]!.set as Parameters];
  const unattendedRun = runIncident(incident, seed, [...earlier, {}]);
  const { outcomes, fixes } = unattendedRun.playground;
  const outcome = outcomes.find(({ id }) => id === incident.alert.outcomeId)!;
  const toPeriod = ({ samples, alertIndex }: IncidentRun) => ({
    from: samples[alertIndex]!,
    to: { ...samples.at(-1)!, leftovers: new Map() },
  });
  function play(id: string): Try {
    const remedy = remedies[id] ?? CHANGE_NOTHING;
    const run =
      remedy === CHANGE_NOTHING ? unattendedRun : runIncident(incident, seed, [...earlier, remedy.set as Parameters]);
    const control = fixes
      .flatMap(({ options }) => options)
      .findLast(({ fixIds }) => fixIds?.includes(remedy.fixId ?? ''));
    // A player means every option to help.
    const aims: FixAims = { improves: [outcome.id], worsens: control?.worsens ?? [] };
    const intent = { chosen: [aims], replaced: [], isConfounded: false };
    const differences = compare(outcomes, toPeriod(run), toPeriod(unattendedRun), intent);
    const harm = differences.find((difference) => difference.outcome === outcome)!;
    const otherHarms = differences.filter((other) => other !== harm && isHarm(other.outcome));
    const { cost } = selectEffect(otherHarms);
    const series = readSeries(run, outcome);
    const stopIndex = findStopIndex(outcome, series, run.alertIndex);
    return { id, remedy, run, series, stopIndex, harm, cost, reducesOtherHarm: otherHarms.some(helps) };
  }
  return { outcome, unattended: play('nothing'), tries: Object.keys(getStageOptions(incident, firstMove)).map(play) };
}

/** For an outcome with a gauge: the share that fails, in percent. It's a mean, because a gauge has only a few attempts. */
export function readFailingSeries({ samples }: IncidentRun, outcome: Outcome): readonly number[] {
  const percents = samples.map((sample) => readFailingPercent(outcome, sample));
  return percents.map((_, index) => mean(percents.slice(Math.max(0, index - SMOOTHING_TICKS), index + 1))!);
}

/** At each sample: whether a count rises, or a level is beyond its limit. */
export const markHarm = (outcome: Outcome, series: readonly number[]): readonly boolean[] =>
  series.map((figure, index) => (isLevel(outcome) ? isTrouble(outcome, figure) : figure > (series[index - 1] ?? 0)));

function findStopIndex(outcome: Outcome, series: readonly number[], alertIndex: number): number | undefined {
  const stopIndex = Math.max(alertIndex, markHarm(outcome, series).lastIndexOf(true)) + 1;
  return series.length - stopIndex >= QUIET_SHARE * (series.length - alertIndex) ? stopIndex : undefined;
}

/**
 * The verdicts that a try's figures allow. Whether a cost spoils a fix is a judgement, which its sentence must give.
 * If the harm ends by itself, a change has to do better than that.
 */
export function listFairVerdicts(played: Try, unattended: Try): readonly OptionVerdict[] {
  // Only the tries that follow it can show that a move is half of a fix.
  return [...judgeAlone(played, unattended), ...(played.stopIndex === undefined ? (['half'] as const) : [])];
}

function judgeAlone(played: Try, unattended: Try): readonly OptionVerdict[] {
  const { id, stopIndex, harm, cost, reducesOtherHarm } = played;
  if (id === 'nothing') return [stopIndex === undefined ? 'fails' : 'fixes'];
  if (harm.verdict === 'moved') return ['helps', 'fails'];
  if (!helps(harm)) {
    if (stopIndex !== undefined && unattended.stopIndex === undefined) return ['helps'];
    return reducesOtherHarm ? ['helps', 'fails'] : ['fails'];
  }
  if (stopIndex === undefined) return ['helps'];
  return cost ? ['fixes', 'helps', 'fails'] : ['fixes'];
}
