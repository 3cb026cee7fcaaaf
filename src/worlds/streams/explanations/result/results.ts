import { capitalize } from '#common/utils/text.ts';
import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import { nameOrCount } from '#engine/scene/result/factText.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { formatPartition } from '../../model/protocol/records.ts';
import type { AnyEntry, Entry } from '../../model/types.ts';

const describeAll = (ids: readonly number[], predicate: string): string =>
  `${capitalize(nameOrCount(ids, 'record'))} ${new Set(ids).size === 1 ? 'was' : 'were'} ${predicate}.`;

/** What reached the album. Only a record that came twice gets its number, so that the pairs stand out. */
export function getResultFacts(trace: readonly AnyEntry[]): ResultFact[] {
  const repeated = trace.flatMap(({ kind, data }) => (kind === 'effectApplied' && data.times > 1 ? data.itemId : []));
  const ignored = trace.flatMap(({ kind, data }) => (kind === 'duplicateRecognised' ? data.itemId : []));
  const numbered = new Set([...repeated, ...ignored]);
  const repeat = {
    kind: 'repeat',
    label: 'again',
    tone: 'duplicate',
    sentence: describeAll(repeated, 'processed again'),
    severity: FACT_SEVERITY.moderate,
  } as const;
  const ignore = {
    kind: 'ignored',
    label: 'ignored',
    tone: 'delayed',
    sentence: describeAll(ignored, 'repeated, but stored once'),
  } as const;
  const results = trace.flatMap(({ kind, data, atMicros }): ResultFact | ResultFact[] => {
    if (kind !== 'effectApplied' && kind !== 'duplicateRecognised') return [];
    const at = { process: data.by, fromMicros: atMicros };
    if (!numbered.has(data.itemId)) return { ...at, kind: 'processed', label: 'records', tone: 'working' };
    const card = { ...at, shape: 'card', shortLabel: String(data.itemId) } as const;
    if (kind === 'duplicateRecognised') return { ...card, ...ignore };
    return data.times > 1
      ? { ...card, ...repeat }
      : { ...card, kind: 'firstResult', label: 'records', tone: 'working' };
  });
  return [...results, ...getLastCommits(trace), ...getFirstOvertaking(trace)];
}

/** The last commit of a consumer before it crashed or was paused. Its successor starts there. */
function getLastCommits(trace: readonly AnyEntry[]): ResultFact[] {
  const latest = new Map<Address, Micros>();
  return trace.flatMap(({ kind, data, address, atMicros }): ResultFact | ResultFact[] => {
    if (kind === 'offsetsCommitted') latest.set(data.consumer, atMicros);
    const fromMicros = latest.get(address);
    if (fromMicros === undefined || (kind !== 'paused' && (kind !== 'crashed' || data.stop !== undefined))) return [];
    return { kind: 'lastCommit', process: address, label: 'last commit', tone: 'active', fromMicros };
  });
}

/**
 * The first record that reached the album after a later one of its customer: its way through the retry topic, or else
 * only the moment.
 */
function getFirstOvertaking(trace: readonly AnyEntry[]): ResultFact[] {
  let direct: ResultFact | undefined;
  const records = new Map<number, Entry<'recordAppended'>>();
  const forwardedAt = new Map<number, Micros>();
  const latest = new Map<string, { readonly record: Entry<'recordAppended'>; readonly atMicros: Micros }>();
  for (const entry of trace) {
    if (entry.kind === 'recordAppended') records.set(entry.data.itemId, entry);
    if (entry.kind === 'recordForwarded') forwardedAt.set(entry.data.itemId, entry.atMicros);
    const record = entry.kind === 'effectApplied' && entry.data.times === 1 && records.get(entry.data.itemId);
    if (!record) continue;
    const { itemId: job, customer, partition } = record.data;
    const other = latest.get(customer);
    const failedMicros = forwardedAt.get(job);
    if (other === undefined || other.record.id < record.id) latest.set(customer, { record, atMicros: entry.atMicros });
    else if (failedMicros === undefined) {
      const label = `${customer}’s record ${other.record.data.itemId} overtakes ${job}`;
      direct ??= { kind: 'reordering', label, shortLabel: 'out of order', tone: 'failed', fromMicros: other.atMicros };
    } else {
      const later = other.record.data.itemId;
      const [own, retry] = [capitalize(formatPartition(partition)), 'Retry topic'];
      const sentence = `${customer}’s record ${later} overtook record ${job}.`;
      return [
        { kind: 'order', job, column: own, label: `from ${customer} fails`, tone: 'failed', fromMicros: failedMicros },
        { kind: 'order', job, column: retry, label: 'waits', tone: 'waiting', fromMicros: failedMicros },
        {
          kind: 'order',
          job: later,
          column: own,
          label: `from ${customer} is done`,
          tone: 'working',
          fromMicros: other.atMicros,
        },
        {
          kind: 'overtaken',
          job,
          column: retry,
          label: `from ${customer} is done`,
          tone: 'failed',
          fromMicros: entry.atMicros,
          sentence,
        },
      ];
    }
  }
  return direct === undefined ? [] : [direct];
}
