import type { Micros } from '#engine/simulation/kernel/types.ts';
import { findFixChange } from '#runs/forks/counterfactual/fixChange.ts';
import { getSampleMicros } from '#runs/playback/alarms.ts';
import type { MetricSample, MetricSampler } from '#runs/playback/metricSamples.ts';
import { getOpeningMicros, type Period } from '#runs/playback/scoreboard.ts';
import type { Session } from '#runs/playback/session.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';

/* Two samples are one second of viewing. */

const STATUS_SAMPLES = 20;
export const LINE_SAMPLES = 40;
const GROWING_SAMPLES = 10;
/** Nothing is concluded from a shorter time. */
const MIN_SAMPLES = 6;
const EARLIER_SAMPLES = 60;

/** The windows of the scoreboard, which all end at its instant. Times are viewing time. */
type Windows<T> = {
  /** From the opening, or from the first action if that is earlier. The meters count this. */
  readonly all: T;
  /** The last 30 to 60 s. A harm that has passed is named this long. */
  readonly earlier: T;
  /** The last 10 s since the opening. */
  readonly full: T;
  /** The same, but since the latest fix once that is 3 s old. `work` can reach back before the opening. */
  readonly harm: T;
  readonly work: T;
  /** The last 10 s and 5 s, without the time just after a fix, in which work that was under way ends. */
  readonly quiet: T;
  readonly growing: T;
  /** The last 5 s and 3 s. */
  readonly serving: T;
  readonly latest: T;
};

export type ScorePeriods = Windows<Period> & {
  readonly samples: readonly MetricSample[];
  /** The latest fix or repair is less than 5 s old. */
  readonly isFresh: boolean;
  /** When it came, or 0 without one. */
  readonly fixMicros: Micros;
};

export function readPeriods(
  session: Session,
  playground: Playground,
  sampler: MetricSampler,
  nowMicros: Micros,
): ScorePeriods {
  const { scenario, world, viewMicros, tried } = session.getState();
  const step = getSampleMicros(scenario);
  const onGrid = (micros: Micros, size = step) => Math.floor(micros / size) * size;
  const opening = getOpeningMicros(scenario, nowMicros);
  const change = findFixChange({ scenario, world, playground, tried }, viewMicros);
  const back = (count: number, ...limits: Micros[]) => Math.max(0, nowMicros - count * step, ...limits);
  const restart = change && change.atMicros <= back(MIN_SAMPLES) ? change.atMicros - 1 : 0;
  const afterRestart = (share: number) =>
    restart && Math.max(restart, Math.min(back(MIN_SAMPLES), onGrid(restart + share * (nowMicros - restart))));
  const starts: Windows<Micros> = {
    all: opening,
    earlier: Math.max(opening, onGrid(nowMicros, EARLIER_SAMPLES * step) - EARLIER_SAMPLES * step),
    full: back(STATUS_SAMPLES, opening),
    harm: back(STATUS_SAMPLES, opening, restart),
    work: back(STATUS_SAMPLES, restart),
    quiet: back(STATUS_SAMPLES, opening, afterRestart(0.5)),
    growing: back(GROWING_SAMPLES, opening, afterRestart(0.75)),
    serving: back(GROWING_SAMPLES),
    latest: back(MIN_SAMPLES),
  };
  const grid = Array.from({ length: LINE_SAMPLES }, (_, index) => Math.max(0, onGrid(nowMicros) - index * step));
  const times = [...new Set([...Object.values(starts), nowMicros, ...grid])].sort((a, b) => a - b);
  const samples = sampler.read(world, session.history(), times);
  const since = (micros: Micros): Period => ({ from: samples[times.indexOf(micros)]!, to: samples.at(-1)! });
  const periods = Object.fromEntries(Object.entries(starts).map(([name, micros]) => [name, since(micros)]));
  return {
    ...(periods as Windows<Period>),
    samples,
    fixMicros: change?.atMicros ?? 0,
    isFresh: change !== undefined && change.atMicros > back(GROWING_SAMPLES),
  };
}
