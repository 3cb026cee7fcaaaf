import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { askLearnerRule } from '#engine/simulation/machines/ruleHook.ts';
import type { EventOf } from '#engine/simulation/machines/typedMachine.ts';
import { BACKOFF_MS, MAX_FAILURES } from './constants.ts';
import {
  type BatchRecord,
  type ConsumerData,
  type ConsumerSpec,
  type ConsumerEffect as Effect,
  type ConsumerEvent as Event,
  getCurrentRecord,
  type ConsumerResult as Result,
  updatePartition,
} from './consumer.ts';
import { commitsAheadOfWork } from './consumerCommit.actions.ts';
import { createKey, sendRequest, startTimer } from './consumerRequests.ts';
import type { RecordRef } from './facts.ts';
import type { Partition } from './records.ts';
import { OFFSET_TO_COMMIT, type OffsetToCommitQuestion, type RecordStatus } from './rules.ts';

/*
 * Fetching a batch, and working through it record by record.
 */

const toRef = ({ itemId, partition, offset }: RecordRef): RecordRef => ({ itemId, partition, offset });

const getRecordInHand = (consumer: ConsumerData): BatchRecord => getCurrentRecord(consumer)!;

const isAssigned = ({ partitions }: ConsumerData, partition: Partition): boolean =>
  partitions.some((owned) => owned.partition === partition);

const startBackoff = (partition: Partition): Effect => ({
  kind: 'startTimer',
  name: `backoff:${partition}`,
  afterMicros: msToMicros(BACKOFF_MS),
});

// ————— fetching —————

export const canFetch = ({ pendingRequest, partitions }: ConsumerData): boolean =>
  pendingRequest === undefined && partitions.some(({ isPaused }) => !isPaused);

/** Each batch begins with the next partition, so that none starves. */
export function sendFetch({ partitions, batchCount }: ConsumerData, { env }: Event): Result {
  const first = batchCount % partitions.length;
  const positions = [...partitions.slice(first), ...partitions.slice(0, first)]
    .filter(({ isPaused }) => !isPaused)
    .map(({ partition, position }) => ({ partition, offset: position }));
  return sendRequest({
    kind: 'fetch',
    key: createKey('fetch', env),
    positions,
    maxRecords: env.parameters.maxPollRecords,
  });
}

/** Drops the records of a partition that it has given up since the fetch. */
export function acceptBatch(consumer: ConsumerData, { message, env }: EventOf<ConsumerSpec, 'records'>): Result {
  const records = message.records.filter((record) => isAssigned(consumer, record.partition));
  if (records.length === 0) return {};
  const partitions = consumer.partitions.map((owned) => {
    const last = records.findLast(({ partition }) => partition === owned.partition);
    if (last === undefined) return owned;
    const position = last.offset + 1;
    return { ...owned, position, offsetToCommit: commitsAheadOfWork(env.parameters) ? position : owned.offsetToCommit };
  });
  const batch = records.map((record): BatchRecord => ({ ...record, status: 'waiting' }));
  return {
    data: { partitions, batch, batchIndex: 0, batchCount: consumer.batchCount + 1 },
    effects: [
      { kind: 'note', fact: { kind: 'batchFetched', records: records.map(toRef) } },
      startTimer('pollDeadline', env.parameters.maxPollIntervalMs),
    ],
  };
}

/** A position outside the log has no record to read, so `offsetReset` decides where it jumps, if at all. */
export function resetPositions(consumer: ConsumerData, { message, env }: EventOf<ConsumerSpec, 'outOfRange'>): Result {
  const to = env.parameters.offsetReset;
  const effects: Effect[] = [];
  const partitions = consumer.partitions.map((owned) => {
    const { partition, position: from } = owned;
    const range = message.ranges.find((candidate) => candidate.partition === partition);
    if (range === undefined) return owned;
    if (to === 'none') {
      effects.push({ kind: 'note', fact: { kind: 'pollFailed', partition, offset: from } }, startBackoff(partition));
      return { ...owned, isPaused: true };
    }
    const offset = to === 'latest' ? range.end : range.start;
    effects.push({ kind: 'note', fact: { kind: 'positionReset', partition, from, offset, to } });
    return { ...owned, position: offset, offsetToCommit: offset };
  });
  return { data: { partitions }, effects };
}

export function endBackoff({ partitions }: ConsumerData, { name }: EventOf<ConsumerSpec, 'timer.backoff'>): Result {
  const paused = partitions.find(({ partition }) => name === `backoff:${partition}`);
  return paused ? { data: { partitions: updatePartition(partitions, paused.partition, { isPaused: false }) } } : {};
}

// ————— working —————

export const startWork = (consumer: ConsumerData, { env }: Event): Result => ({
  effects: [
    { kind: 'note', fact: { kind: 'workStarted', ...toRef(getRecordInHand(consumer)) } },
    { kind: 'startTimer', name: 'work', afterMicros: msToMicros(env.parameters.processingMs), work: true },
  ],
});

function countFailures(consumer: ConsumerData): number {
  const { itemId, failures } = getRecordInHand(consumer);
  return Math.max(failures, consumer.failures[itemId] ?? 0);
}

export function workSucceeds(consumer: ConsumerData, { env }: Event): boolean {
  const { poisonItems, poisonFailures } = env.parameters;
  if (!poisonItems.includes(getRecordInHand(consumer).itemId)) return true;
  return poisonFailures > 0 && countFailures(consumer) >= poisonFailures;
}

export const finishWork = (consumer: ConsumerData): Result => ({
  effects: [{ kind: 'note', fact: { kind: 'workFinished', ...toRef(getRecordInHand(consumer)) } }],
});

/**
 * With `withResult`, the result carries its offset, so that the album can ignore a repeat. It never carries the
 * generation, so a zombie's result counts.
 */
export function sendResult(consumer: ConsumerData, { env }: Event): Result {
  const { itemId, partition, offset } = getRecordInHand(consumer);
  const position = env.parameters.commit === 'withResult' ? { log: String(partition), offset } : undefined;
  return sendRequest({ kind: 'store', key: createKey('store', env), itemId, position });
}

/** Marks the record in hand, and goes on to the next one whose partition has not failed in this batch. */
function advance(consumer: ConsumerData, status: RecordStatus): Pick<ConsumerData, 'batch' | 'batchIndex'> {
  const record = getRecordInHand(consumer);
  const batch = consumer.batch.with(consumer.batchIndex, { ...record, status });
  let batchIndex = consumer.batchIndex + 1;
  while (status === 'failed' && batch[batchIndex]?.partition === record.partition) batchIndex++;
  return { batch, batchIndex };
}

export const completeRecord = (consumer: ConsumerData): Result => ({ data: advance(consumer, 'done') });

// ————— failures —————

export function failWork(consumer: ConsumerData): Result {
  const record = getRecordInHand(consumer);
  const failures = countFailures(consumer) + 1;
  return {
    data: { failures: { ...consumer.failures, [record.itemId]: failures } },
    effects: [{ kind: 'note', fact: { kind: 'workFailed', ...toRef(record), failures } }],
  };
}

export function hasRecordAfterFailure(consumer: ConsumerData, { env }: Event): boolean {
  const status = env.parameters.onFailure === 'skip' ? 'done' : 'failed';
  return advance(consumer, status).batchIndex < consumer.batch.length;
}

/** Skips the record, or seeks back to it and rests its partition. */
export function skipOrBlock(consumer: ConsumerData, { env }: Event): Result {
  const record = toRef(getRecordInHand(consumer));
  if (env.parameters.onFailure === 'skip')
    return { data: advance(consumer, 'done'), effects: [{ kind: 'note', fact: { kind: 'recordSkipped', ...record } }] };
  const partitions = updatePartition(consumer.partitions, record.partition, {
    position: record.offset,
    isPaused: true,
  });
  return {
    data: { ...advance(consumer, 'failed'), partitions },
    effects: [{ kind: 'note', fact: { kind: 'partitionBlocked', ...record } }, startBackoff(record.partition)],
  };
}

export function sendForward(consumer: ConsumerData, { env }: Event): Result {
  const { status: _, ...record } = getRecordInHand(consumer);
  const failures = countFailures(consumer);
  const to = env.parameters.onFailure === 'retryTopic' && failures < MAX_FAILURES ? 'retryTopic' : 'deadLetters';
  return sendRequest({ kind: 'forward', key: createKey('forward', env), to, record: { ...record, failures } });
}

// ————— the end of a batch —————

/**
 * A new owner starts at the committed offset, so it is that of the first record that is not done, or else the one after
 * the last.
 */
export function finishBatchIfDone({ partitions, batch, batchIndex }: ConsumerData, { env }: Event): Result {
  if (batchIndex < batch.length) return {};
  const finished = partitions.map((owned) => {
    const records = batch.filter(({ partition }) => partition === owned.partition);
    const last = records.at(-1);
    if (last === undefined) return owned;
    const ask = (): OffsetToCommitQuestion => ({ records: records.map(({ offset, status }) => ({ offset, status })) });
    const offsetToCommit =
      askLearnerRule(env, OFFSET_TO_COMMIT, ask) ??
      records.find(({ status }) => status !== 'done')?.offset ??
      last.offset + 1;
    return { ...owned, offsetToCommit };
  });
  return { data: { partitions: finished } };
}

/** Polling ends the poll interval. A batch that is left over was never started, because its commit was refused. */
export const beginPoll = ({ batch }: ConsumerData): Result => ({
  data: { batchIndex: batch.length },
  effects: [{ kind: 'cancelTimer', name: 'pollDeadline' }],
});
