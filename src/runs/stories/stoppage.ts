import { sumBy } from '#common/utils/math.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { MIN_DONE_GAP } from '../forks/comparison.ts';
import { isRaised } from '../playback/alarms.ts';
import type { MetricSample } from '../playback/metricSamples.ts';
import { viewingToMicros } from '../playback/playground.ts';
import { readValue } from '../playback/scoreboard.ts';
import type { LookAhead, Replay, Replays } from './replays.ts';

/** No work gets done, although the run without its actions still does some. */
export type Stoppage = {
  /** The first sample that has all the work done. It's after the story's end if some work is still under way then. */
  readonly sinceMicros: Micros;
  /** The end of the stretch without any work: that of the look ahead, or else that of the story. */
  readonly untilMicros: Micros;
  /** What the run without its actions does in that stretch. */
  readonly missedCount: number;
  /** Set if the work goes on by itself after the story's end. */
  readonly resumesMicros: Micros | undefined;
  /** The status line's sentence about a part that is out of action at the story's end. */
  readonly outage: string | undefined;
};

/** In viewing time. A shorter gap may be chance, or a normal failover. */
const MIN_IDLE_MS = 10_000;
/** In viewing time. A look ahead lasts 30 s, which leaves 10 s for the work that is under way. */
const MIN_LASTING_MS = 20_000;
/** In viewing time. A replay that has done work this recently isn't played ahead to see whether it has stopped. */
const RECENT_MS = 3_000;

export const listWorkOutcomes = ({ run }: Pick<Replays, 'run'>): readonly Outcome[] =>
  run.playground.outcomes.filter(({ kind }) => kind === 'done');

const readWork = (replays: Replays, sample: MetricSample): number =>
  sumBy(listWorkOutcomes(replays), (outcome) => readValue(outcome, sample));

/** The work done between two moments of some samples. */
function countWork(replays: Replays, samples: readonly MetricSample[], fromMicros: Micros, toMicros: Micros): number {
  const readAt = (micros: Micros) => readWork(replays, samples.findLast(({ atMicros }) => atMicros <= micros)!);
  return readAt(toMicros) - readAt(fromMicros);
}

export const countWorkAhead = (replays: Replays, replay: Replay, ahead: LookAhead): number =>
  readWork(replays, ahead.samples.at(-1)!) - readWork(replays, replay.samples.at(-1)!);

function findLastWorkMicros(replays: Replays, samples: readonly MetricSample[]): Micros {
  const total = readWork(replays, samples.at(-1)!);
  return samples.find((sample) => readWork(replays, sample) >= total)!.atMicros;
}

const isIdleFor = (replays: Replays, samples: readonly MetricSample[], viewingMs: number): boolean =>
  samples.at(-1)!.atMicros - findLastWorkMicros(replays, samples) >= viewingToMicros(replays.run.scenario, viewingMs);

/** Whether the work of a look ahead ends for good. */
export const endsIdle = (replays: Replays, ahead: LookAhead): boolean =>
  isIdleFor(replays, ahead.samples, MIN_LASTING_MS);

/** What a replay does in the stretch in which the actual run does nothing. Undefined if it can't be played that far. */
export function countWorkDuring(
  replays: Replays,
  replay: Replay,
  { sinceMicros, untilMicros }: Pick<Stoppage, 'sinceMicros' | 'untilMicros'>,
): number | undefined {
  const later = untilMicros > replays.endMicros ? replays.lookAhead(replay)?.samples : [];
  return later && countWork(replays, [...replay.samples, ...later], sinceMicros, untilMicros);
}

const stoppages = new WeakMap<Replays, Stoppage | undefined>();

/** Whether the actual run's work has stopped at the story's end, or is about to. */
export function findStoppage(replays: Replays): Stoppage | undefined {
  if (!stoppages.has(replays)) stoppages.set(replays, measureStoppage(replays));
  return stoppages.get(replays);
}

function measureStoppage(replays: Replays): Stoppage | undefined {
  const { actual, actions } = replays;
  const ahead = replays.lookAhead(actual);
  const isLasting = ahead !== undefined && endsIdle(replays, ahead);
  if (!isLasting && !isIdleFor(replays, actual.samples, MIN_IDLE_MS)) return undefined;

  const samples = isLasting ? [...actual.samples, ...ahead.samples] : actual.samples;
  const stretch = { sinceMicros: findLastWorkMicros(replays, samples), untilMicros: samples.at(-1)!.atMicros };
  // A run also does nothing if nothing is asked of it.
  const calm = replays.without(actions.filter(({ kind }) => kind !== 'ordinary'));
  const outage = findOutage(replays);
  const missedCount = (calm && countWorkDuring(replays, calm, stretch)) ?? (outage ? MIN_DONE_GAP : 0);
  if (missedCount < MIN_DONE_GAP) return undefined;

  const doneCount = readWork(replays, samples.at(-1)!);
  const resumed = ahead?.samples.find((sample) => readWork(replays, sample) > doneCount);
  return { ...stretch, missedCount, outage, resumesMicros: resumed?.atMicros };
}

function findOutage(replays: Replays): string | undefined {
  const { actual, run } = replays;
  const simulation = replays.read(actual.last);
  const moment = { view: simulation.view, fold: <S>(id: string) => simulation.foldState<S>(id) };
  const getLevel = (metricId = '') => actual.samples.at(-1)!.values.get(metricId) ?? 0;
  const alarm = run.playground.alarms.find(
    (candidate) => candidate.isOutage?.(moment) && isRaised(candidate, getLevel(candidate.metricId), moment),
  );
  return alarm?.describe(getLevel(alarm.metricId), moment);
}

/** Whether a replay's work has stopped for good, while there is work to do. */
export function hasStopped(replays: Replays, replay: Replay): boolean {
  const stoppage = findStoppage(replays);
  if (stoppage === undefined && !isIdleFor(replays, replay.samples, RECENT_MS)) return false;
  const [ahead, actualAhead] = [replays.lookAhead(replay), replays.lookAhead(replays.actual)];
  const hasRunDry = stoppage === undefined && actualAhead !== undefined && endsIdle(replays, actualAhead);
  return ahead !== undefined && endsIdle(replays, ahead) && !hasRunDry;
}
