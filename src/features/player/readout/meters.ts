import type { WhySubject } from '../../../narration/why.ts';
import { getSampleMicros, isRaised } from '../../../playback/alarms.ts';
import { type MetricSample, MetricSampler } from '../../../playback/metricSamples.ts';
import type { Session } from '../../../playback/session.ts';
import type { SessionState } from '../../../playback/types.ts';
import type { Micros, TraceEntry } from '../../../simulation/kernel/types.ts';
import { applyTerms } from '../../../simulation/scenarios/terms.ts';
import type { MetricId } from '../../../worlds/registry/metricIds.ts';
import type { Playground, PlaygroundAlarm } from '../../../worlds/shared/picture/playground.ts';
import type { PlaygroundMeter } from '../../../worlds/shared/picture/setup.ts';

/* The meters and the status line. They depend only on the run and the moment in view. Durations are in viewing time. */

/** A sparkline covers 20 seconds. */
export const SPARKLINE_POINTS = 41;
/** A total is harm if it rose in the last five seconds. */
export const RECENT_SAMPLES = 10;

export type MeterReading = {
  readonly meter: PlaygroundMeter;
  readonly value: number;
  /** The value is in milliseconds. */
  readonly isDuration: boolean;
  readonly isAlarming: boolean;
  /** The tone of the meter's raised alarm. */
  readonly tone?: PlaygroundAlarm['tone'];
  /** At most `SPARKLINE_POINTS`, and the last is now. */
  readonly line: readonly number[];
};

export type PlaygroundStatus = {
  readonly alarm: PlaygroundAlarm;
  /** The recent rise of a total, or else the level. */
  readonly amount: number;
  readonly text: string;
};

export type PlaygroundReading = {
  readonly meters: readonly MeterReading[];
  /** How many samples the run has before the playhead. It places the lines in time. */
  readonly sampleCount: number;
  readonly raised: readonly PlaygroundAlarm[];
  /** Undefined while there is no harm. */
  readonly status: PlaygroundStatus | undefined;
};

/** Returns a function that reads the meters and alarms at the session's playhead. */
export function createPlaygroundReader(session: Session, playground: Playground): () => PlaygroundReading {
  const metricIds = [...playground.meters, ...playground.alarms].flatMap(({ metricId }) => metricId ?? []);
  const sampler = new MetricSampler(metricIds);
  return () => {
    const state = session.getState();
    // Only a playground draws sparklines. The alarms need a shorter replay.
    const times = getSampleTimes(state, state.isPlayground ? SPARKLINE_POINTS - 1 : RECENT_SAMPLES);
    const now = new Map(metricIds.map((id) => [id, state.frame.metrics.get(id as MetricId)?.value ?? 0]));
    const samples = [
      ...sampler.read(state.world, session.history(), times),
      { atMicros: state.viewMicros, values: now },
    ];
    return readPlayground(playground, state, samples);
  };
}

/** The last multiples of the sample interval before the playhead, oldest first. */
function getSampleTimes({ scenario, viewMicros }: SessionState, maxCount: number): readonly Micros[] {
  const intervalMicros = getSampleMicros(scenario);
  const next = Math.ceil(viewMicros / intervalMicros);
  const count = Math.min(next, maxCount);
  return Array.from({ length: count }, (_, index) => (next - count + index) * intervalMicros);
}

function readPlayground(
  playground: Playground,
  state: SessionState,
  samples: readonly MetricSample[],
): PlaygroundReading {
  const getLevels = (metricId: string) => samples.map(({ values }) => values.get(metricId) ?? 0);
  const getRises = (metricId: string) =>
    getLevels(metricId).map((value, index, all) => Math.max(0, value - all[Math.max(0, index - RECENT_SAMPLES)]!));
  const getAmount = ({ metricId, when }: PlaygroundAlarm) =>
    metricId === undefined ? 0 : (when?.kind === 'rising' ? getRises : getLevels)(metricId).at(-1)!;
  const active = playground.alarms
    .map((alarm) => ({ alarm, amount: getAmount(alarm) }))
    .filter(({ alarm, amount }) => isRaised(alarm, amount, state.scenario, state.frame));
  const harms = active.filter(({ alarm }) => !alarm.isIntended);
  const first = harms[0] ?? active[0];
  return {
    meters: playground.meters.map((meter) => ({
      meter,
      value: getLevels(meter.metricId).at(-1)!,
      isDuration: state.frame.metrics.get(meter.metricId as MetricId)?.unit === 'ms',
      isAlarming: harms.some(({ alarm }) => alarm.metricId === meter.metricId),
      tone: harms.find(({ alarm }) => alarm.metricId === meter.metricId)?.alarm.tone,
      line: getLevels(meter.metricId),
    })),
    sampleCount: Math.ceil(state.viewMicros / getSampleMicros(state.scenario)),
    raised: active.map(({ alarm }) => alarm),
    status: first && { ...first, text: applyTerms(state.world, first.alarm.describe(first.amount, state.frame)) },
  };
}

/** What *Why?* asks about the harm that an alarm names at the playhead. */
export function findAlarmSubject(session: Session, alarm: PlaygroundAlarm): WhySubject {
  return alarm.findSubject(replayRecent(session).entries, session.getState().frame);
}

/** The trace of the period in which a rise raises an alarm. */
export function replayRecent(session: Session) {
  const state = session.getState();
  const history = session.history();
  const [fromMicros = 0] = getSampleTimes(state, RECENT_SAMPLES);
  const recent: TraceEntry[] = [];
  history.replay(history.peek(fromMicros).eventCount, state.frame.eventCount, (entry) => recent.push(entry));
  return { fromMicros, entries: recent };
}
