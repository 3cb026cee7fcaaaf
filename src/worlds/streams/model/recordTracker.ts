import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { emptyDeque, type PersistentDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Address, Fold, Micros } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../common/model/addresses.ts';
import { getLog } from './protocol/broker.ts';
import { getCommittedOffset } from './protocol/coordinator.ts';
import type { OffsetChange } from './protocol/facts.ts';
import type { StreamsMessage } from './protocol/messages.ts';
import { type PartitionOffset, RETRY_TOPIC } from './protocol/records.ts';
import { getGroup, getLiveConsumers, getTopics } from './queries.ts';
import type { AnyEntry, Kind, Streams, View } from './types.ts';

/** A record that is neither in the album, nor a dead letter, nor lost. Its place is that of its latest copy. */
export type OpenRecord = PartitionOffset & Readonly<{ itemId: number; appendedMicros: Micros; entryId: number }>;

type Loss = Readonly<{ itemId: number; atMicros: Micros; entryId: number; by?: Address; because: string }>;

/** Follows each record from its append until it is done, a dead letter or lost. */
export type RecordTracker = {
  readonly open: PersistentMap<number, OpenRecord>;
  /** The ids in the order of their append. The first is open; later ones may not be. */
  readonly order: PersistentDeque<number>;
  /** Records that the committed offset or the retention has passed, so that only a consumer can save them. Some may be done by now. */
  readonly passed: readonly number[];
  /** The records that are lost now. Resetting the offsets can bring one back. */
  readonly lost: PersistentMap<number, Loss>;
  /** Every loss so far, the oldest first. */
  readonly losses: ChunkedVector<Loss>;
};

/** After these entries, a record may be out of every consumer's reach. */
const LOSING_KINDS: ReadonlySet<Kind> = new Set([
  'recordsExpired',
  'recordSkipped',
  'offsetsCommitted',
  'offsetsReset',
  'positionReset',
  'partitionsRevoked',
  'partitionsAssigned',
  'partitionBlocked',
  'pollFailed',
  'resultIgnored',
  'batchFetched',
  'crashed',
  'diskWiped',
]);

export const TRACKED_KINDS: readonly Kind[] = [
  ...LOSING_KINDS,
  'recordAppended',
  'recordForwarded',
  'effectApplied',
  'duplicateRecognised',
  'messageDropped',
];

export const recordTracker: Fold<RecordTracker, Streams> = {
  id: 'record-tracker',
  entryKinds: TRACKED_KINDS,
  start: { open: emptyMap(), order: emptyDeque(), passed: [], lost: emptyMap(), losses: emptyVector() },
  step(before, entry, view) {
    const tracker = apply(before, entry, view);
    const mayLose =
      tracker.passed !== before.passed ||
      LOSING_KINDS.has(entry.kind) ||
      (entry.kind === 'messageDropped' && getCarriedIds(entry.data.message).length > 0);
    return mayLose && tracker.passed.length > 0 ? findLosses(tracker, entry, view) : tracker;
  },
};

/** The record that has waited longest. */
export function getOldestOpen({ open, order }: RecordTracker): OpenRecord | undefined {
  return order.front === undefined ? undefined : open.get(order.front);
}

function apply(tracker: RecordTracker, entry: AnyEntry, view: View): RecordTracker {
  switch (entry.kind) {
    case 'recordAppended': {
      const { itemId, partition, offset } = entry.data;
      const record = { itemId, partition, offset, appendedMicros: entry.atMicros, entryId: entry.id };
      const appended = { ...tracker, open: tracker.open.set(itemId, record), order: tracker.order.pushBack(itemId) };
      return offset < getCommittedOffset(getGroup(view), partition) ? markPassed(appended, [itemId]) : appended;
    }
    case 'recordForwarded': {
      const { itemId, to } = entry.data;
      if (to === 'deadLetters') return close(tracker, itemId);
      const record = tracker.open.get(itemId);
      if (record === undefined) return tracker;
      const offset = getTopics(view).retryLog.endIndex - 1;
      return { ...tracker, open: tracker.open.set(itemId, { ...record, partition: RETRY_TOPIC, offset }) };
    }
    case 'effectApplied':
    case 'duplicateRecognised':
      return close(tracker, entry.data.itemId);
    case 'recordsExpired':
      return markPassed(tracker, entry.data.itemIds);
    case 'diskWiped':
      return entry.address === BROKER ? markPassed(tracker, [...tracker.order]) : tracker;
    case 'offsetsCommitted':
    case 'offsetsReset':
      return markPassed(
        tracker,
        entry.data.offsets.flatMap((change) => getPassedIds(change, view)),
      );
    default:
      return tracker;
  }
}

const getPassedIds = ({ partition, from, offset }: OffsetChange, view: View): number[] =>
  getLog(getTopics(view), partition)
    .slice(from, offset)
    .map(({ itemId }) => itemId);

function markPassed(tracker: RecordTracker, itemIds: readonly number[]): RecordTracker {
  const added = itemIds.filter((id) => tracker.open.has(id));
  return added.length === 0 ? tracker : { ...tracker, passed: [...new Set([...tracker.passed, ...added])] };
}

function close(tracker: RecordTracker, itemId: number): RecordTracker {
  const open = tracker.open.delete(itemId);
  let { order } = tracker;
  while (order.front !== undefined && !open.has(order.front)) order = order.popFront()![1];
  return { ...tracker, open, order, lost: tracker.lost.delete(itemId) };
}

function findLosses(before: RecordTracker, entry: AnyEntry, view: View): RecordTracker {
  const held = getHeldIds(view);
  const passed: number[] = [];
  let tracker = before;
  for (const itemId of before.passed) {
    const record = before.open.get(itemId);
    if (record === undefined || isAheadOfGroup(record, view)) continue;
    if (held.has(itemId) || isAheadOfConsumer(record, view)) {
      passed.push(itemId);
      continue;
    }
    const loss: Loss = { itemId, atMicros: entry.atMicros, entryId: entry.id, ...describeLoss(record, entry, view) };
    const closed = close(tracker, itemId);
    tracker = { ...closed, lost: closed.lost.set(itemId, loss), losses: closed.losses.append(loss) };
  }
  return { ...tracker, passed };
}

const isInLog = ({ partition, offset, itemId }: OpenRecord, view: View): boolean =>
  getLog(getTopics(view), partition).get(offset)?.itemId === itemId;

const isAheadOfGroup = (record: OpenRecord, view: View): boolean =>
  getCommittedOffset(getGroup(view), record.partition) <= record.offset && isInLog(record, view);

/** Whether a running consumer has yet to fetch it, as after a seek back to a failed record. */
function isAheadOfConsumer(record: OpenRecord, view: View): boolean {
  if (!isInLog(record, view)) return false;
  const { partition, offset } = record;
  const { firstIndex } = getLog(getTopics(view), partition);
  return getLiveConsumers(view).some(({ data }) =>
    data?.partitions.some(
      (owned) => owned.partition === partition && firstIndex <= owned.position && owned.position <= offset,
    ),
  );
}

/** The records that a running consumer has yet to do in its batch, and those in messages that will be acted on. */
function getHeldIds(view: View): ReadonlySet<number> {
  const consumers = getLiveConsumers(view);
  const isStale = (message: StreamsMessage, to: Address): boolean =>
    message.kind === 'records' &&
    !consumers.some(({ address, data }) => address === to && data?.pendingRequest?.key === message.key);
  const batches = consumers.flatMap(({ data }) => data?.batch.slice(data.batchIndex) ?? []);
  const carried = view.inFlight().flatMap(({ message, to }) => (isStale(message, to) ? [] : getCarriedIds(message)));
  return new Set([...batches.map(({ itemId }) => itemId), ...carried]);
}

function getCarriedIds(message: StreamsMessage): readonly number[] {
  if (message.kind === 'records') return message.records.map(({ itemId }) => itemId);
  if (message.kind === 'forward') return [message.record.itemId];
  return message.kind === 'store' ? [message.itemId] : [];
}

function describeLoss(record: OpenRecord, entry: AnyEntry, view: View): Pick<Loss, 'by' | 'because'> {
  if (record.offset < getLog(getTopics(view), record.partition).firstIndex)
    return { by: BROKER, because: 'the retention deleted it before it was done' };
  if (!isInLog(record, view)) return { by: BROKER, because: 'the broker’s disk was wiped before it was done' };
  switch (entry.kind) {
    case 'crashed':
      return {
        by: entry.address,
        because: `it was committed, but not done, when ${entry.address} ${entry.data.stop === undefined ? 'crashed' : 'stopped'}`,
      };
    case 'offsetsCommitted':
      return {
        by: entry.data.consumer,
        because: `${entry.data.consumer} committed an offset past it, although it was not done`,
      };
    case 'offsetsReset':
      return { because: 'the offsets were reset past it' };
    default:
      return { because: 'the committed offset is past it, and no consumer will read it again' };
  }
}
