import { formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { HEADROOM } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { MAX_CONSUMERS, type Params } from '../../model/parameters.ts';
import type { Partition } from '../../model/protocol/records.ts';
import { getCostMs } from '../recordCost.ts';
import { describeLoad, getAssignments, getLoad, withReversibleFirst } from './capacity.ts';
import { getDurationMs, getWaits, maxBy, type Wait } from './timing.ts';
import { type StreamsEvidence, type StreamsFailure, type StreamsFix, WAITS } from './types.ts';

/* The group keeps up on average, but records bunch up on one consumer. */

/**
 * The busy period of these partitions' owner in which a record waited. It is computed from the arrivals alone, so a
 * backlog that a fault left behind doesn't count.
 */
function getBusyPeriod(run: StreamsEvidence, partitions: readonly Partition[], wait: Wait) {
  const arrivalsMs = run.all('recordAppended', ({ data }) => partitions.includes(data.partition)).map(getEntryMs);
  let period = { fromMs: 0, toMs: 0, lastArrivalMs: 0, recordCount: 0 };
  for (const atMs of arrivalsMs) {
    const isIdle = atMs >= period.toMs;
    if (atMs > wait.toMs || (isIdle && atMs > wait.fromMs)) break;
    if (isIdle) period = { fromMs: atMs, toMs: atMs, lastArrivalMs: atMs, recordCount: 0 };
    period.toMs += getCostMs(run.getParametersAt(atMs));
    period.lastArrivalMs = atMs;
    period.recordCount += 1;
  }
  return period;
}

/** Partitions can never be removed, so they are added only if every one already has its own consumer. */
function addConsumers({ consumers, partitions }: Params): StreamsFix | undefined {
  const active = Math.min(consumers, partitions);
  const wanted = Math.min(MAX_CONSUMERS, HEADROOM * active);
  if (wanted <= active) return undefined;
  const trades = ['revocations'] as const;
  return consumers < partitions
    ? { id: 'more-consumers', changes: { consumers: Math.min(wanted, partitions) }, trades }
    : { id: 'more-partitions', changes: { consumers: Math.max(wanted, consumers), partitions: wanted }, trades };
}

export const queueing: StreamsFailure = {
  id: 'queueing',
  harms: WAITS,
  isGeneral: true,
  detect(run, harmId) {
    const waits = getWaits(run).filter(({ isOpen }) => harmId !== 'lag' || isOpen);
    const wait = maxBy(waits, getDurationMs);
    if (wait === undefined) return undefined;
    const members = getAssignments(run).findLast(({ entry }) => getEntryMs(entry) <= wait.toMs)?.members ?? [];
    const active = members.filter(({ partitions }) => partitions.length > 0);
    const owner = active.find(({ partitions }) => partitions.includes(wait.record.partition));
    const parameters = run.getParametersAt(wait.fromMs);
    if (owner === undefined || getLoad(parameters) >= active.length) return undefined;
    const busy = getBusyPeriod(run, owner.partitions, wait);
    if (busy.recordCount === 1) return undefined;

    const others = active.length > 1 ? ' The other consumers can’t help, because each partition has one owner.' : '';
    return {
      cause: `${describeLoad(parameters)} With ${formatCounted(active.length, 'active consumer')}, the group keeps up on average, but records bunch up: ${run.name(owner.consumer)} got ${formatCounted(busy.recordCount, 'record')} within ${formatMs(busy.lastArrivalMs - busy.fromMs)}, which take ${formatMs(getDurationMs(busy))} to process.${others}`,
      explanation:
        'The consumers keep up on average, but records don’t arrive evenly. Several reached one consumer close together, and it handles one at a time, so they had to wait for their turn.',
      fixes: withReversibleFirst(addConsumers(parameters), parameters),
      advice: `Some waiting is normal. To shorten it, make each record quicker, or add consumers if the waiting records are in different partitions.`,
      expectedDelayMs: busy.toMs - wait.fromMs,
    };
  },
};
