import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { RESULT_STORE } from '../../common/model/addresses.ts';
import { EMPTY_RESULT_STORE } from '../../common/model/resultStore.ts';
import { getLog } from '../model/protocol/broker.ts';
import { COORDINATOR } from '../model/protocol/constants.ts';
import { findOwner, getCommittedOffset } from '../model/protocol/coordinator.ts';
import { findOffset, type LogRecord, type Partition } from '../model/protocol/records.ts';
import { type Consumer, getGroup, getLiveConsumers, getPartitions, getTopics } from '../model/queries.ts';
import type { RecordTracker } from '../model/recordTracker.ts';
import type { View } from '../model/types.ts';
import { findHeld, isMember, isRightfulHolder } from './ownership.ts';

/** What will become of records if the run goes on without further faults, and every paused consumer wakes up. */
export type Forecast = {
  /** Records of which the album will get one more result than it needs. */
  readonly again: ReadonlySet<number>;
  /** Records that are not lost yet, but that nobody will read. */
  readonly doomed: ReadonlySet<number>;
};

export function getForecast(view: View, { open }: RecordTracker): Forecast {
  const { ledger } = getDataOrDisk(getProcess(view, RESULT_STORE)) ?? EMPTY_RESULT_STORE;
  const pending = countPendingResults(view);
  const again = new Set<number>();
  const doomed = new Set<number>();
  const check = (itemId: number, results: number): void => {
    const canFail = view.parameters.poisonItems.includes(itemId);
    if (!canFail && results + (ledger.has(itemId) ? 1 : 0) > 1) again.add(itemId);
  };
  for (const [itemId, results] of pending) check(itemId, results);
  for (const partition of getPartitions(view)) {
    const log = getLog(getTopics(view), partition);
    const next = getNextRead(view, partition);
    const from = Math.min(next, getCommittedOffset(getGroup(view), partition));
    for (const { itemId, offset } of log.slice(from)) {
      if (offset >= next) check(itemId, (pending.get(itemId) ?? 0) + 1);
      else if (open.get(itemId)?.partition === partition && !pending.has(itemId)) doomed.add(itemId);
    }
  }
  return { again, doomed };
}

/** How many results of each record are on their way, or will come from the consumers' batches. */
function countPendingResults(view: View): ReadonlyMap<number, number> {
  const counts = new Map<number, number>();
  const add = (itemId: number, count = 1) => counts.set(itemId, (counts.get(itemId) ?? 0) + count);
  for (const { message } of view.inFlight()) {
    if (message.kind === 'store') add(message.itemId);
    if (message.kind === 'forward') add(message.record.itemId, 0);
  }
  for (const consumer of getLiveConsumers(view)) {
    const { batch = [], batchIndex = 0 } = consumer.data ?? {};
    if (willDropBatch(consumer, view)) continue;
    for (const { itemId } of getZombieDelivery(consumer, view)) add(itemId);
    // The record in hand has had its turn once its result is sent.
    const isSent = consumer.state === 'storing' || consumer.state === 'forwarding';
    for (const [i, { itemId }] of batch.slice(batchIndex).entries()) add(itemId, i === 0 && isSent ? 0 : 1);
  }
  return counts;
}

/** The batch that is on its way to a consumer that is out of the group. Fetches are not fenced, so it will work on it. */
function getZombieDelivery(consumer: Consumer, view: View): readonly LogRecord[] {
  if (view.parameters.commit === 'before' || isMember(consumer, getGroup(view))) return [];
  const awaited = consumer.data?.pendingRequest?.key;
  for (const { to, message } of view.inFlight())
    if (to === consumer.address && message.kind === 'records' && message.key === awaited) return message.records;
  return [];
}

/** A consumer that commits first doesn't start on a batch whose commit is refused. */
const willDropBatch = (consumer: Consumer, view: View): boolean =>
  consumer.state === 'committing' && !isMember(consumer, getGroup(view));

/** The offset from which the group will go on reading: its owner's position, or else where the next owner starts. */
function getNextRead(view: View, partition: Partition): number {
  const group = getGroup(view);
  const owner = getLiveConsumers(view).find((consumer) => isRightfulHolder(consumer, partition, group));
  const offset = (owner && findHeld(owner, partition)?.position) ?? getSettledOffset(view, partition);
  const { firstIndex, endIndex } = getLog(getTopics(view), partition);
  const isFetched = view
    .inFlight()
    .some(
      ({ message }) => message.kind === 'records' && message.records.some((record) => record.partition === partition),
    );
  // If retention has deleted the record, `latest` jumps to the end of the log, past all that is still there.
  return offset < firstIndex && !isFetched && view.parameters.offsetReset === 'latest' ? endIndex : offset;
}

/** The committed offset, once the commits that are on their way have arrived. */
function getSettledOffset(view: View, partition: Partition): number {
  const group = getGroup(view);
  let offset = getCommittedOffset(group, partition);
  if (view.process(COORDINATOR)?.status === 'crashed') return offset;
  for (const { message } of view.inFlight()) {
    if (message.kind !== 'commit') continue;
    const isAccepted = group.leases
      ? findOwner(group, partition)?.id === message.memberId
      : message.generation === group.generation && group.members.some(({ id }) => id === message.memberId);
    if (isAccepted) offset = findOffset(message.offsets, partition) ?? offset;
  }
  return offset;
}
