import type { ResultRun } from '#engine/scene/result/drawResult.ts';
import type { WorldFacts } from '#engine/scene/result/fact.ts';
import { isFactEntry, readFacts, withFactTerms } from '#engine/scene/result/readFacts.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { Session } from '#runs/playback/session.ts';
import { TraceReplay } from '#runs/playback/traceReplay.ts';
import { findViolationWindow } from './violationWindow.ts';

/**
 * Reads a session's facts up to its playhead. Returns undefined if the trace isn't replayed that far within the time
 * budget; the next call continues.
 */
export type FactReader = (withinMs: number) => ResultRun | undefined;

/** Each event is replayed once, so playing and scrubbing only cost reading the entries that were kept. */
export function createFactReader(session: Session, facts: WorldFacts): FactReader {
  const replay = new TraceReplay(session, () => {
    const entries: TraceEntry[] = [];
    const addEntry = (entry: TraceEntry) => {
      if (isFactEntry(facts, entry)) entries.push(entry);
    };
    return { entries, addEntry };
  });
  return (withinMs) => {
    const { world, scenario, side, viewMicros, frame } = session.getState();
    if (!replay.replayRange(0, viewMicros, withinMs)) return undefined;
    // The playhead may stand between two events with the same timestamp.
    const isInView = ({ id }: TraceEntry) => id <= frame.entryCount;
    const entries = replay.collectors().flatMap(({ entries }) => entries.filter(isInView));
    const { parameters } = scenario.compare === undefined ? scenario : getSideScenario(scenario, side);
    const violation = findViolationWindow(world, frame);
    return {
      ...(violation && { violation }),
      ...(scenario.compare && { label: scenario.compare[side].label }),
      facts: readFacts(withFactTerms(facts, world), entries, viewMicros, parameters),
      untilMicros: viewMicros,
    };
  };
}
