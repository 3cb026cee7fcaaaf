import { formatCounted } from '#common/format/format.ts';
import type { ResultFact } from '#engine/scene/result/fact.ts';
import { Periods } from '#engine/scene/result/periods.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { DISPATCHER, getCopyId } from '../../model/protocol/index.ts';
import type { AnyEntry } from '../../model/types.ts';
import { LANES } from './names.ts';

/** How many CPUs each node has free, and the pods that find no room. */
export function getNodeFacts(trace: readonly AnyEntry[], untilMicros: Micros, nodeCpus: number): ResultFact[] {
  const periods = new Periods();
  const used = new Map<Address, number>();
  const pending = new Set<string>();
  function setUsed(address: Address, cpus: number, atMicros: Micros): void {
    used.set(address, cpus);
    periods.end(address, atMicros);
    if (cpus === 0) return;
    const free = Math.max(0, nodeCpus - cpus);
    periods.begin(address, atMicros, () => ({
      kind: 'usedCpus',
      process: address,
      label: free === 0 ? 'full' : `${free} free`,
      shortLabel: String(free),
      tone: free === 0 ? 'active' : 'working',
      ...(free === 0 && { shape: 'solid' as const }),
    }));
  }
  for (const { kind, data, address, atMicros } of trace) {
    const before = used.get(address) ?? 0;
    if (kind === 'workStarted') setUsed(address, before + data.cpus!, atMicros);
    else if (kind === 'workFinished' || kind === 'workFailed') setUsed(address, before - data.cpus!, atMicros);
    else if (kind === 'crashed' && address === DISPATCHER) for (const key of pending) periods.end(key, atMicros);
    else if (kind === 'crashed') setUsed(address, 0, atMicros);
    else if (kind === 'jobDispatched') periods.end(`pod ${getCopyId(data)}`, atMicros);
    else if (kind === 'podPending') {
      pending.add(`pod ${getCopyId(data)}`);
      periods.begin(`pod ${getCopyId(data)}`, atMicros, () => ({
        kind: 'pending',
        process: LANES.pending,
        label: `pod ${data.itemId} needs ${formatCounted(data.cpus, 'CPU')}`,
        shortLabel: `needs ${data.cpus}`,
        tone: 'suspect',
        shape: 'dashed',
      }));
    }
  }
  return periods.getFacts(untilMicros);
}
