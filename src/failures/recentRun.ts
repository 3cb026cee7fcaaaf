import { getEntryMs } from '../narration/runEvents.ts';
import type { RecordedRun } from '../narration/runHistory.ts';
import { isKind } from '../simulation/kernel/trace.ts';
import type { TraceEntry } from '../simulation/kernel/types.ts';
import type { HarmRules } from './harmRules.ts';

/**
 * A run as if it had begun at `sinceMs`: it starts with the settings of that moment, and lacks the jobs that were over
 * by then. The entries about processes and the network stay, because their state comes from those.
 */
export function toRecentRun(recorded: RecordedRun, rules: HarmRules, sinceMs: number): RecordedRun {
  const isPast = (entry: TraceEntry) => getEntryMs(entry) < sinceMs;
  const isEnd = ({ kind }: TraceEntry) => kind === rules.jobDoneKind || rules.jobOutcomeKinds.includes(kind);
  const parameters = { ...recorded.scenario.parameters };
  const changesInForce = new Map<string, TraceEntry>();
  const pastJobIds = new Set<number>();
  for (const entry of recorded.entries) {
    if (isPast(entry) && isKind(entry, 'parameterChanged')) {
      parameters[entry.data.name] = entry.data.value;
      changesInForce.set(entry.data.name, entry);
    }
    const jobId = rules.getJobId(entry);
    if (jobId === undefined) continue;
    if (!isPast(entry)) pastJobIds.delete(jobId);
    else if (isEnd(entry)) pastJobIds.add(jobId);
  }
  const isKept = (entry: TraceEntry) => {
    if (!isPast(entry)) return true;
    // A cause may say since when a setting has had its value.
    if (isKind(entry, 'parameterChanged')) return changesInForce.get(entry.data.name) === entry;
    const jobId = rules.getJobId(entry);
    return jobId === undefined || !pastJobIds.has(jobId);
  };
  return { ...recorded, scenario: { ...recorded.scenario, parameters }, entries: recorded.entries.filter(isKept) };
}
