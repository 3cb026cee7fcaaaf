import type { MetricSample } from '../../playback/metricSamples.ts';
import { isFelt, listTroubles, readAmount, readValue } from '../../playback/scoreboard.ts';
import { maxOf } from '../../utils/math.ts';
import type { Outcome } from '../../worlds/shared/picture/outcome.ts';
import type { PlaygroundAlarm } from '../../worlds/shared/picture/playground.ts';
import type { Trial } from './trials.ts';

/** What *Why?* asks about. */
export type Topic = {
  readonly asked: Outcome | undefined;
  /** Set if the question is about a state, such as having no leader. */
  readonly state: PlaygroundAlarm | undefined;
  /** False for a meter with which nothing is wrong. */
  readonly isHarm: boolean;
};

/** What becomes of the asked harm if the user does nothing. */
export type Outlook =
  | 'goesOn'
  | 'recurs'
  /** A total rises no more. In a `lull`, it may after the forecast's end. If it `stays`, its cases need an action. */
  | 'stopped'
  | 'lull'
  | 'stays'
  /** A total rises a little longer. */
  | 'ends'
  /** For a level or a state. */
  | 'clears'
  | 'shrinks'
  /** A state lasts, but harms no client. */
  | 'unfelt'
  /** There is no harm, and none comes. */
  | 'fine';

const MAX_SHRINKING_SHARE = 0.9;

/** A level has cleared if it is mostly within its limit, and never gets back to half of what it was. */
export function hasCleared(level: Outcome, start: MetricSample, later: readonly MetricSample[]): boolean {
  const excesses = later.map((sample) => readValue(level, sample)).filter((value) => value >= level.limit!);
  return excesses.length <= later.length / 3 && maxOf(excesses) < readValue(level, start) / 2;
}

/** `forecast` is a trial without moves. What holds throughout its second half counts as lasting. */
export function getOutlook(outcomes: readonly Outcome[], forecast: Trial, { asked, state, isHarm }: Topic): Outlook {
  const lateSamples = forecast.samples.slice(Math.floor((forecast.samples.length - 1) / 2));
  const late = { from: lateSamples[0]!, to: forecast.to };
  const lateTroubles = lateSamples.flatMap((to) => listTroubles(outcomes, { ...late, to }));
  const isHarmless = forecast.samples.every((to) => !listTroubles(outcomes, { ...forecast, to }).some(isFelt));

  if (!state && isHarm && asked?.describeRemaining && readAmount(asked, forecast) === 0) return 'stays';
  // A harm also ends when nobody is served, which is no good news.
  if (!outcomes.some((outcome) => outcome.kind === 'done' && readAmount(outcome, late) > 0)) return 'goesOn';
  if (state) {
    if (lateSamples.some(({ states }) => states.includes(state))) return isHarmless ? 'unfelt' : 'goesOn';
    // A state can recur between two samples, and can leave its harm behind.
    const lingers = listTroubles(outcomes, late).some((outcome) => outcome === asked || outcome.id === state.outcomeId);
    return lingers ? 'goesOn' : 'clears';
  }
  if (!asked || !isHarm) return isHarmless ? 'fine' : 'goesOn';
  if (asked.limit === undefined) {
    const rise = readAmount(asked, forecast);
    if (rise <= 0) return rise < 0 ? 'shrinks' : 'stopped';
    return lateTroubles.length === 0 && !asked.describeRemaining ? 'ends' : 'goesOn';
  }
  // A backlog that drains by failing doesn't clear.
  if (lateTroubles.some(({ limit }) => limit === undefined)) return 'goesOn';
  if (hasCleared(asked, forecast.from, lateSamples.slice(lateSamples.length / 2))) return 'clears';
  const [first, middle, last] = [
    readValue(asked, forecast.from),
    readValue(asked, late.from),
    readValue(asked, late.to),
  ];
  // One wait is a matter of chance, unlike the length of a backlog.

  if (asked.unit || middle > first) return last < asked.limit ? 'recurs' : 'goesOn';
  if (last < asked.limit) return 'clears';
  return last < MAX_SHRINKING_SHARE * middle ? 'shrinks' : 'goesOn';
}
