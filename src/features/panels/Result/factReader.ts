import type { Session } from '../../../playback/session.ts';
import { TraceReplay } from '../../../playback/traceReplay.ts';
import { ACTION_ENTRY_KINDS } from '../../../scene/result/actionSummary/actions.ts';
import type { ResultRun } from '../../../scene/result/drawResult.ts';
import type { WorldFacts } from '../../../scene/result/fact.ts';
import { isFactEntry, readFacts, withFactTerms } from '../../../scene/result/readFacts.ts';
import type { TraceEntry } from '../../../simulation/kernel/types.ts';
import { getSideScenario } from '../../../simulation/scenarios/compare.ts';

/** A run's facts, and the entries that record its commands. */
export type RunReading = { readonly run: ResultRun; readonly actionEntries: readonly TraceEntry[] };

/**
 * Reads a session's facts up to its playhead. Returns undefined if the trace isn't replayed that far within the time
 * budget; the next call continues.
 */
export type FactReader = (withinMs: number) => RunReading | undefined;

/** Each event is replayed once, so playing and scrubbing only cost reading the entries that were kept. */
export function createFactReader(session: Session, facts: WorldFacts): FactReader {
  const replay = new TraceReplay(session, () => {
    const entries: TraceEntry[] = [];
    const actionEntries: TraceEntry[] = [];
    const addEntry = (entry: TraceEntry) => {
      if (isFactEntry(facts, entry)) entries.push(entry);
      if (ACTION_ENTRY_KINDS.has(entry.kind)) actionEntries.push(entry);
    };
    return { entries, actionEntries, addEntry };
  });
  return (withinMs) => {
    const { world, scenario, side, viewMicros, frame } = session.getState();
    if (!replay.replayRange(0, viewMicros, withinMs)) return undefined;
    // The playhead may stand between two events with the same timestamp.
    const isInView = ({ id }: TraceEntry) => id <= frame.entryCount;
    const collectors = replay.collectors();
    const entries = collectors.flatMap(({ entries }) => entries.filter(isInView));
    const actionEntries = collectors.flatMap(({ actionEntries }) => actionEntries.filter(isInView));
    const { parameters } = scenario.compare === undefined ? scenario : getSideScenario(scenario, side);
    const run = {
      ...(scenario.compare && { label: scenario.compare[side].label }),
      facts: readFacts(withFactTerms(facts, world), entries, viewMicros, parameters),
      untilMicros: viewMicros,
    };
    return { run, actionEntries };
  };
}
