import type { Micros, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { getSampleMicros, isRaised } from '#runs/playback/alarms.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { PlaygroundAlarm } from '#worlds/common/picture/playground.ts';
import type { MetricId } from '#worlds/registry/metricIds.ts';

/** Five seconds of viewing. */
const RECENT_SAMPLES = 10;

export type RaisedAlarm = { readonly alarm: PlaygroundAlarm; readonly text: string };

export const getRecentMicros = ({ scenario, viewMicros }: SessionState): Micros =>
  Math.max(0, Math.ceil(viewMicros / getSampleMicros(scenario)) - RECENT_SAMPLES) * getSampleMicros(scenario);

/** The first that is raised at the playhead. */
export function findRaisedAlarm(
  alarms: readonly PlaygroundAlarm[],
  { frame, world }: SessionState,
): RaisedAlarm | undefined {
  const getLevel = ({ metricId }: PlaygroundAlarm) => frame.metrics.get(metricId as MetricId)?.value ?? 0;
  const alarm = alarms.find((candidate) => isRaised(candidate, getLevel(candidate), frame));
  return alarm && { alarm, text: applyTerms(world, alarm.describe(getLevel(alarm), frame)) };
}

/** The trace from a moment to the playhead. */
export function replaySince(session: Session, fromMicros: Micros): readonly TraceEntry[] {
  const history = session.history();
  const entries: TraceEntry[] = [];
  history.replay(history.peek(fromMicros).eventCount, session.getState().frame.eventCount, (entry) =>
    entries.push(entry),
  );
  return entries;
}
