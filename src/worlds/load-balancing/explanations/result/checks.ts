import type { ResultFact } from '#engine/scene/result/fact.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { AnyEntry, Entry } from '../../model/types.ts';

/** Failed health checks, in their worker's lane. Those in a row that got it taken out or restarted are decisive. */
export function getCheckFacts(trace: readonly AnyEntry[]): ResultFact[] {
  const failures: Entry<'checkFailed'>[] = [];
  const streaks = new Map<Address, AnyEntry[]>();
  const decisive = new Set<AnyEntry>();
  for (const entry of trace) {
    if (entry.kind === 'checkFailed') {
      failures.push(entry);
      if (entry.data.inARow === 1) streaks.set(entry.data.worker, []);
      streaks.get(entry.data.worker)?.push(entry);
    }
    if (entry.kind === 'workerTakenOut' || entry.kind === 'workerReplaced')
      for (const failure of streaks.get(entry.data.worker) ?? []) decisive.add(failure);
  }
  return failures.map((failure) => ({
    kind: decisive.has(failure) ? 'decisiveCheck' : 'otherFailedCheck',
    process: failure.data.worker,
    label: 'check fails',
    tone: 'suspect',
    fromMicros: failure.atMicros,
  }));
}
