import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import { Periods } from '#engine/scene/result/periods.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { isCounting, type Params } from '../../model/parameters.ts';
import type { AnyEntry } from '../../model/types.ts';

/** When each app works or waits for a lock, and how long all jobs took. */
export function getPeriodFacts(trace: readonly AnyEntry[], untilMicros: Micros, parameters: Params): ResultFact[] {
  const periods = new Periods();
  const waiting = new Set<Address>();
  const firsts = trace.filter((entry) => entry.kind === 'effectApplied' && entry.data.times === 1);
  const repeats = findRepeatedWorkIds(trace);
  for (const { id, kind, data, address, atMicros } of trace) {
    if (kind === 'crashed' || kind === 'left') {
      if (waiting.has(address)) periods.end(address, atMicros);
      else periods.fail(address, atMicros, 'cut short');
    } else if (kind === 'effectApplied' || kind === 'duplicateRecognised') periods.end(data.by, atMicros);
    else if (kind === 'programRestarted') periods.end(address, atMicros);
    else if (kind === 'workStarted') {
      const { itemId } = data;
      waiting.delete(address);
      const bar = { process: address, label: `job ${itemId}`, shortLabel: String(itemId) };
      const repeat = {
        kind: 'repeatedWork',
        tone: 'duplicate',
        shape: 'solid',
        sentence: isCounting(parameters) ? `Email ${itemId} was sent again.` : `Job ${itemId} was done again.`,
        severity: FACT_SEVERITY.moderate,
      } as const;
      periods.begin(address, atMicros, () => ({
        ...bar,
        ...(repeats.has(id) ? repeat : { kind: 'work', tone: 'working' }),
      }));
    } else if (kind === 'statementExecuted') {
      const process = data.by;
      if (data.result.status === 'blocked') waiting.add(process);
      if (data.result.status !== 'blocked') periods.end(process, atMicros);
      // A blocked statement appears again when the lock passes to another app.
      else if (!periods.isOpen(process))
        periods.begin(process, atMicros, () => ({
          kind: 'lockWait',
          process,
          label: 'waits for a lock',
          shortLabel: 'waits',
          tone: 'suspect',
          shape: 'dashed',
        }));
    }
  }
  const last = firsts.at(-1);
  if (last === undefined) return periods.getFacts(untilMicros);
  const total = { result: formatCounted(firsts.length, 'job'), label: `in ${formatMs(last.atMicros / 1_000)}` };
  return [
    ...periods.getFacts(untilMicros),
    { ...total, kind: 'progress', tone: 'working', shape: 'total', fromMicros: untilMicros },
  ];
}

/** The ids of the `workStarted` entries that led to a duplicate. */
function findRepeatedWorkIds(trace: readonly AnyEntry[]): ReadonlySet<number | undefined> {
  const latestWorkIds = new Map<Address, number>();
  const repeats = new Set<number | undefined>();
  for (const { id, kind, data, address } of trace) {
    if (kind === 'workStarted') latestWorkIds.set(address, id);
    else if (kind === 'effectApplied' && data.times > 1) repeats.add(latestWorkIds.get(data.by));
  }
  return repeats;
}
