import { greatest } from 'd3-array';
import { formatCounted } from '#common/format/format.ts';
import { sum } from '#common/utils/math.ts';
import type { ResultFact } from '#engine/scene/result/fact.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { AnyEntry } from '../../model/types.ts';

/** A smaller lag is only the batch in progress. */
const MIN_HOT_LAG = 6;

/** The group as a whole: its rebalances, and the lag of each partition. */
export function getGroupFacts(trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] {
  // The first generation only forms the group.
  const rebalances = trace
    .filter(({ kind, data }) => kind === 'rebalanceStarted' && data.generation > 1)
    .map(
      ({ atMicros }): ResultFact => ({ kind: 'rebalance', label: 'rebalance', tone: 'suspect', fromMicros: atMicros }),
    );
  const result = formatCounted(rebalances.length, 'rebalance');
  return [
    ...rebalances,
    { kind: 'rebalanceCount', label: '', result, tone: 'neutral', shape: 'total', fromMicros: untilMicros },
    ...getSessionTimeouts(trace),
    ...getLagFacts(trace, untilMicros),
  ];
}

/** From a consumer's crash or pause until the group gave up on its heartbeats. */
function getSessionTimeouts(trace: readonly AnyEntry[]): ResultFact[] {
  const silentSince = new Map<Address, Micros>();
  return trace.flatMap(({ kind, data, address, atMicros }): ResultFact | ResultFact[] => {
    if ((kind === 'crashed' || kind === 'paused') && !silentSince.has(address)) silentSince.set(address, atMicros);
    if (kind === 'restarted' || kind === 'resumed') silentSince.delete(address);
    if (kind !== 'memberRemoved' || data.reason !== 'sessionTimeout') return [];
    const fromMicros = silentSince.get(data.consumer);
    if (fromMicros === undefined) return [];
    return {
      kind: 'sessionTimeout',
      label: 'session timeout',
      shortLabel: 'timeout',
      tone: 'suspect',
      process: data.consumer,
      shape: 'bracket',
      fromMicros,
      toMicros: atMicros,
    };
  });
}

function getLagFacts(trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] {
  const ends: number[] = [];
  const committed: number[] = [];
  const lags = new Map<number, number>();
  const changes: { partition: number; value: number; fromMicros: Micros }[] = [];
  function update(partition: number, fromMicros: Micros): void {
    const value = Math.max(0, (ends[partition] ?? 0) - (committed[partition] ?? 0));
    lags.set(partition, value);
    changes.push({ partition, value, fromMicros });
  }
  for (const { kind, data, atMicros } of trace) {
    if (kind === 'recordAppended' && typeof data.partition === 'number') {
      ends[data.partition] = data.offset + 1;
      update(data.partition, atMicros);
    }
    if (kind !== 'offsetsCommitted' && kind !== 'offsetsReset') continue;
    for (const { partition, offset } of data.offsets) {
      if (typeof partition !== 'number') continue;
      committed[partition] = offset;
      update(partition, atMicros);
    }
  }
  const total = sum([...lags.values()]);
  const [worst, worstLag = 0] = greatest(lags, ([, lag]) => lag) ?? [];
  const hot = worstLag >= MIN_HOT_LAG && worstLag > total / 2 ? worst : undefined;
  return [
    ...changes.map(
      ({ partition, ...level }): ResultFact => ({
        ...level,
        kind: 'lag',
        label: `partition ${partition}`,
        tone: partition === hot ? 'neutral' : 'waiting',
      }),
    ),
    {
      kind: 'totalLag',
      label: '',
      result: `lag of ${total}`,
      tone: 'neutral',
      shape: 'total',
      fromMicros: untilMicros,
    },
  ];
}
