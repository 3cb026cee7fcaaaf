import { formatMs } from '#common/format/duration.ts';
import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import { Periods } from '#engine/scene/result/periods.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { AnyEntry } from '../../model/types.ts';

/** Each consumer's batches: the work on each record, the max poll interval, and what became of the commit. */
export function getBatchFacts(trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] {
  const work = new Periods();
  const finished = new Set<number>();
  const fetchedAt = new Map<Address, Micros>();
  /** By consumer, the limit that its running batch has exceeded. */
  const exceeded = new Map<Address, string>();
  const paused = new Set<Address>();
  const moments = trace.flatMap(({ kind, data, address: process, atMicros }): ResultFact | ResultFact[] => {
    switch (kind) {
      case 'batchFetched':
        fetchedAt.set(process, atMicros);
        exceeded.delete(process);
        paused.delete(process);
        return [];
      case 'paused':
        paused.add(process);
        return [];
      case 'workStarted': {
        const bar = {
          kind: 'work',
          process,
          label: 'records',
          shortLabel: String(data.itemId),
          tone: 'working',
        } as const;
        const isRepeat = finished.has(data.itemId);
        work.begin(process, atMicros, () =>
          isRepeat ? { ...bar, label: 'same batch again', tone: 'duplicate', shape: 'solid' } : bar,
        );
        return [];
      }
      case 'workFinished':
      case 'workFailed':
      case 'crashed':
        if (kind === 'workFinished') finished.add(data.itemId);
        work.end(process, atMicros);
        return [];
      case 'pollIntervalExceeded': {
        const fromMicros = fetchedAt.get(process);
        // A paused consumer notices only when it resumes.
        if (fromMicros === undefined || paused.has(process)) return [];
        const limit = `${formatMs((atMicros - fromMicros) / 1_000)} limit`;
        exceeded.set(process, limit);
        return {
          kind: 'pollLimit',
          process,
          label: limit,
          tone: 'suspect',
          shape: 'bracket',
          fromMicros,
          toMicros: atMicros,
        };
      }
      case 'offsetsCommitted':
        return { kind: 'commit', process: data.consumer, label: 'commit', tone: 'active', fromMicros: atMicros };
      case 'checkpointRefused':
      case 'commitRefused': {
        const limit = exceeded.get(data.consumer);
        const sentence =
          limit === undefined
            ? `The ${kind === 'commitRefused' ? 'group' : 'lease store'} refused a late commit.`
            : `A batch exceeds the ${limit}, so its commit is refused.`;
        const cross = { process: data.consumer, tone: 'failed', shape: 'cross', fromMicros: atMicros } as const;
        return { ...cross, kind: 'refusedCommit', label: 'commit refused', sentence, severity: FACT_SEVERITY.minor };
      }
      default:
        return [];
    }
  });
  return [...work.getFacts(untilMicros), ...moments];
}
