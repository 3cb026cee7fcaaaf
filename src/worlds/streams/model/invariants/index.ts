import { formatExactMs } from '#common/format/duration.ts';
import type { Checker, Verdict } from '#engine/simulation/invariants/checker.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { createEffectOnceChecker } from '../../../common/model/eachJobTakesEffectOnce.ts';
import { DEFAULT_MAX_WAIT_MS } from '../parameters.ts';
import { formatPartition, type Partition } from '../protocol/records.ts';
import { getOldestOpen, type RecordTracker, recordTracker } from '../recordTracker.ts';
import type { Streams, View } from '../types.ts';

type Violation = Readonly<{ atMicros: Micros; entryId: number; because: string }>;

const toVerdict = (first: Violation | undefined): Verdict => (first ? { kind: 'broken', ...first } : { kind: 'kept' });

const noJobLost: Checker<RecordTracker, Streams> = {
  ...recordTracker,
  id: 'noJobLost',
  title: 'No record is lost',
  sentence:
    'Every committed or deleted record has been stored or forwarded, or is still in a running consumer’s batch.',
  verdict({ losses }) {
    if (losses.first === undefined) return { kind: 'kept' };
    const { atMicros, entryId, itemId, because } = losses.first;
    const others = losses.size === 1 ? '' : ` (the first of ${losses.size} so far)`;
    return { kind: 'broken', atMicros, entryId, because: `Record ${itemId} is lost: ${because}${others}.` };
  },
};

type Upload = Readonly<{ itemId: number; customer: string; entryId: number }>;

type OrderState = {
  /** The records without a result. */
  readonly open: PersistentMap<number, Upload>;
  /** By customer, the latest upload that has a result. */
  readonly latest: { readonly [customer: string]: Upload };
  readonly first?: Violation;
};

/** The order is that in which the broker appended the records. Only a record's first result counts. */
const customerOrderKept: Checker<OrderState, Streams, 'recordAppended' | 'effectApplied'> = {
  id: 'customerOrderKept',
  title: 'Each customer’s records stay in order',
  sentence: 'No record is stored before an earlier one from the same customer.',
  entryKinds: ['recordAppended', 'effectApplied'],
  start: { open: emptyMap(), latest: {} },
  step(state, { kind, data, id: entryId, atMicros }) {
    if (state.first) return state;
    const { itemId } = data;
    if (kind === 'recordAppended')
      return { ...state, open: state.open.set(itemId, { itemId, customer: data.customer, entryId }) };
    const upload = state.open.get(itemId);
    if (upload === undefined) return state;
    const { customer } = upload;
    const latest = state.latest[customer];
    if (latest === undefined || latest.entryId < upload.entryId)
      return { open: state.open.delete(itemId), latest: { ...state.latest, [customer]: upload } };
    const because = `${customer}’s record ${latest.itemId} was stored before record ${itemId}.`;
    return { ...state, first: { atMicros, entryId, because } };
  },
  verdict: ({ first }) => toVerdict(first),
};

type ByPartition<T> = { readonly [P in Partition]?: T };

type ExclusiveState = {
  /** By consumer, the ids of the entries with which it took over its partitions. */
  readonly takeovers: { readonly [consumer: Address]: ByPartition<number> };
  /** The latest takeover that was followed by work. */
  readonly latest: ByPartition<Readonly<{ consumer: Address; takeover: number }>>;
  readonly first?: Violation;
};

/** Broken when a consumer works on a partition although another one has taken it over since, and has started work. */
const oneConsumerPerPartition: Checker<ExclusiveState, Streams, 'partitionsAssigned' | 'workStarted' | 'workFinished'> =
  {
    id: 'oneConsumerPerPartition',
    title: 'One consumer works on a partition at a time',
    sentence: 'Once a consumer has taken over a partition, the previous owner does no more work on it.',
    entryKinds: ['partitionsAssigned', 'workStarted', 'workFinished'],
    start: { takeovers: {}, latest: {} },
    step(state, { kind, data, address: consumer, id: entryId, atMicros }) {
      if (state.first) return state;
      if (kind === 'partitionsAssigned') {
        const added = Object.fromEntries(data.offsets.map(({ partition }) => [partition, entryId]));
        return { ...state, takeovers: { ...state.takeovers, [consumer]: { ...state.takeovers[consumer], ...added } } };
      }
      const { partition, itemId } = data;
      const takeover = state.takeovers[consumer]![partition]!;
      const latest = state.latest[partition];
      if (latest?.takeover === takeover) return state;
      if (latest === undefined || latest.takeover < takeover)
        return { ...state, latest: { ...state.latest, [partition]: { consumer, takeover } } };
      const because = `Although ${latest.consumer} had taken over ${formatPartition(partition)}, ${consumer} worked on record ${itemId} there.`;
      return { ...state, first: { atMicros, entryId, because } };
    },
    verdict: ({ first }) => toVerdict(first),
  };

const describeWaitLimit = (maxWaitMs: number) => ({
  title: `No record waits more than ${formatExactMs(maxWaitMs)}`,
  sentence: `Within ${formatExactMs(maxWaitMs)} of reaching the log, a record is stored or becomes a dead letter, unless it’s lost.`,
});

function findLongWait(tracker: RecordTracker, nowMicros: Micros, { parameters }: View): Violation | undefined {
  const oldest = getOldestOpen(tracker);
  if (oldest === undefined) return undefined;
  const atMicros = oldest.appendedMicros + msToMicros(parameters.maxWaitMs);
  if (atMicros >= nowMicros) return undefined;
  const because = `Record ${oldest.itemId} was not processed ${formatExactMs(parameters.maxWaitMs)} after it reached the log.`;
  return { atMicros, entryId: oldest.entryId, because };
}

type WaitState = { readonly tracker: RecordTracker; readonly first?: Violation };

const noLongWait: Checker<WaitState, Streams> = {
  id: 'noLongWait',
  ...describeWaitLimit(DEFAULT_MAX_WAIT_MS),
  describe: ({ maxWaitMs }) => describeWaitLimit(maxWaitMs),
  entryKinds: recordTracker.entryKinds,
  start: { tracker: recordTracker.start },
  step(state, entry, view) {
    if (state.first) return state;
    const first = findLongWait(state.tracker, entry.atMicros, view);
    return { tracker: recordTracker.step(state.tracker, entry, view), first };
  },
  verdict: ({ tracker, first }, { atMicros, view }) => toVerdict(first ?? findLongWait(tracker, atMicros, view)),
};

/** The invariant checkers of the streams world. */
export const streamsCheckers: readonly Checker[] = [
  noJobLost,
  createEffectOnceChecker('record'),
  customerOrderKept,
  oneConsumerPerPartition,
  noLongWait,
];
