import { isRaised } from '../playback/alarms.ts';
import type { RunView } from '../playback/history.ts';
import type { MetricSample } from '../playback/metricSamples.ts';
import { readMetrics } from '../playback/metricSamples.ts';
import { microsToMs } from '../simulation/kernel/time.ts';
import { maxOf } from '../utils/math.ts';
import type { PlaygroundAlarm } from '../worlds/shared/picture/playground.ts';
import type { PlaygroundRun } from './playgroundRun.ts';

export type Sample = MetricSample & {
  /** The raised alarms that describe a state. A rise takes two samples to see. */
  readonly raised: readonly PlaygroundAlarm[];
};

/** A stretch of a run, oldest first. It has at least one sample. */
export type Samples = readonly Sample[];

export function takeSample({ world, playground, scenario }: PlaygroundRun, run: RunView): Sample {
  const values = readMetrics(world, run);
  const moment = { view: run.view, fold: <S>(id: string) => run.foldState<S>(id) };
  const raised = playground.alarms.filter(
    (alarm) =>
      alarm.when?.kind !== 'rising' && isRaised(alarm, values.get(alarm.metricId ?? '') ?? 0, scenario, moment),
  );
  return { atMicros: run.nowMicros, values, raised };
}

export const readLevel = (samples: Samples, metricId: string): number => samples.at(-1)!.values.get(metricId) ?? 0;

export const readPeak = (samples: Samples, metricId: string): number =>
  maxOf(samples.map(({ values }) => values.get(metricId) ?? 0));

export const readRise = (samples: Samples, metricId: string): number =>
  Math.max(0, readLevel(samples, metricId) - (samples[0]!.values.get(metricId) ?? 0));

export function readRaisedMs(samples: Samples, alarm: PlaygroundAlarm): number {
  let micros = 0;
  for (const [index, { raised, atMicros }] of samples.entries())
    if (index > 0 && raised.includes(alarm)) micros += atMicros - samples[index - 1]!.atMicros;
  return microsToMs(micros);
}
