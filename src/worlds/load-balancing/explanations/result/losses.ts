import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { getCopyId, toJobId } from '../../model/protocol/job.ts';
import type { AnyEntry } from '../../model/types.ts';
import { LANES } from './names.ts';

const describeLoss = (job: number, fromMicros: Micros): ResultFact => ({
  kind: 'lostJob',
  process: LANES.lostJobs,
  label: 'lost',
  shortLabel: String(job),
  tone: 'failed',
  shape: 'card',
  fromMicros,
  severity: FACT_SEVERITY.moderate,
});

/** The jobs that a worker had when it crashed, and those that were sent to it afterwards. */
export function getLossFacts(trace: readonly AnyEntry[]): ResultFact[] {
  const crashed = new Set<Address>();
  /** By unfinished copy of a job, its worker. */
  const holders = new Map<number, Address>();
  return trace.flatMap(({ kind, data, address, atMicros }) => {
    if (kind === 'jobDispatched' && crashed.has(data.to)) return describeLoss(data.itemId, atMicros);
    if (kind === 'jobDispatched') holders.set(getCopyId(data), data.to);
    if (kind === 'jobStolen') holders.set(getCopyId(data), address);
    if (kind === 'workFinished' || kind === 'workFailed' || kind === 'connectionFailed')
      holders.delete(getCopyId(data));
    if (kind === 'restarted') crashed.delete(address);
    if (kind !== 'crashed' || data.stop !== undefined || data.isProcessOnly) return [];
    crashed.add(address);
    const held = [...holders.keys()].filter((copyId) => holders.get(copyId) === address);
    for (const copyId of held) holders.delete(copyId);
    return held.map((copyId) => describeLoss(toJobId(copyId), atMicros));
  });
}
