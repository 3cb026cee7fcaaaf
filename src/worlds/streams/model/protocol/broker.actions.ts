import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { BaseEvent, EffectOf, EventOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import {
  type BrokerData,
  type BrokerDisk,
  type BrokerSpec,
  EMPTY_TOPICS,
  type FetchRequest,
  getLog,
} from './broker.ts';
import { MAX_FETCH_WAIT_MS, RETENTION_CHECK_INTERVAL_MS, RETRY_DELAY_MS } from './constants.ts';
import type { BrokerToConsumer } from './messages.ts';
import { getCustomer, getPartition } from './partitioner.ts';
import { type LogRecord, listPartitions, RETRY_TOPIC } from './records.ts';

type Event = BaseEvent<BrokerSpec>;
type Effect = EffectOf<BrokerSpec>;
type Result = ResultOf<BrokerSpec>;

export const boot = (_: BrokerData, { disk = EMPTY_TOPICS }: EventOf<BrokerSpec, 'boot'>): Result => ({
  data: { topics: disk, waiting: [] },
});

// ————— writing —————

/** Appends a resent `submit` only once. In Kafka the producer picks the partition; the result is the same. */
export function append({ topics, waiting }: BrokerData, { message, from, env }: EventOf<BrokerSpec, 'submit'>): Result {
  const itemId = message.item.id;
  const reply: Effect = { kind: 'send', to: from, message: { kind: 'submitted', key: message.key, itemId } };
  if (topics.appended.has(itemId)) return { effects: [reply] };
  const { hotKey, key, partitions } = env.parameters;
  const customer = getCustomer(itemId, hotKey, partitions);
  const recordKey = key === 'customer' ? customer : String(itemId);
  const partition = getPartition(recordKey, partitions);
  const log = getLog(topics, partition);
  const offset = log.endIndex;
  const record: LogRecord = { partition, offset, itemId, customer, appendedMicros: env.elapsedMicros, failures: 0 };
  const disk: BrokerDisk = {
    ...topics,
    logs: { ...topics.logs, [partition]: log.append(record) },
    appended: topics.appended.set(itemId, true),
  };
  const woken = waiting.filter(({ request }) => request.positions.some((position) => position.partition === partition));
  const then: Effect[] = [
    { kind: 'note', fact: { kind: 'recordAppended', itemId, partition, offset, customer, recordKey } },
    reply,
    ...woken.flatMap(({ consumer, request }) => answerFetch(consumer, read(disk, request, env.elapsedMicros))),
  ];
  return {
    data: { topics: disk, waiting: waiting.filter((fetch) => !woken.includes(fetch)) },
    effects: [{ kind: 'persist', disk, then }],
  };
}

/** Appends a failed record to the retry topic or to the dead letters, so that its partition can go on. */
export function forward({ topics }: BrokerData, { message, from, env }: EventOf<BrokerSpec, 'forward'>): Result {
  const { key, to, record } = message;
  const { itemId, failures } = record;
  const reply: Effect = { kind: 'send', to: from, message: { kind: 'forwarded', key, itemId } };
  const requestId = `${from}:${key}` as const;
  if (topics.forwarded.has(requestId)) return { effects: [reply] };
  const { retryLog, deadLetters } = topics;
  const copy = { ...record, appendedMicros: env.elapsedMicros };
  const disk: BrokerDisk = {
    ...topics,
    forwarded: topics.forwarded.set(requestId, true),
    retryLog:
      to === 'retryTopic' ? retryLog.append({ ...copy, partition: RETRY_TOPIC, offset: retryLog.endIndex }) : retryLog,
    deadLetters: to === 'deadLetters' ? deadLetters.append(copy) : deadLetters,
  };
  const note: Effect = { kind: 'note', fact: { kind: 'recordForwarded', itemId, to, by: from, failures } };
  return { data: { topics: disk }, effects: [{ kind: 'persist', disk, then: [note, reply] }] };
}

// ————— reading —————

/** The broker doesn't know the group, so it serves a zombie like any other consumer. */
export function fetch({ topics, waiting }: BrokerData, { message, from, env }: EventOf<BrokerSpec, 'fetch'>): Result {
  const others = waiting.filter(({ consumer }) => consumer !== from);
  const reply = read(topics, message, env.elapsedMicros);
  if (reply.kind === 'outOfRange' || reply.records.length > 0)
    return { data: { waiting: others }, effects: answerFetch(from, reply) };
  return {
    data: { waiting: [...others, { consumer: from, request: message }] },
    effects: [{ kind: 'startTimer', name: `fetchWait:${from}`, afterMicros: msToMicros(MAX_FETCH_WAIT_MS) }],
  };
}

export function endFetchWait(
  { topics, waiting }: BrokerData,
  { name, env }: EventOf<BrokerSpec, 'timer.fetchWait'>,
): Result {
  const ended = waiting.find(({ consumer }) => name === `fetchWait:${consumer}`)!;
  return {
    data: { waiting: waiting.filter((other) => other !== ended) },
    effects: answerFetch(ended.consumer, read(topics, ended.request, env.elapsedMicros)),
  };
}

const answerFetch = (consumer: Address, message: BrokerToConsumer): Effect[] => [
  { kind: 'cancelTimer', name: `fetchWait:${consumer}` },
  { kind: 'send', to: consumer, message },
];

/** Takes up to `maxRecords`, partition by partition in the order of the request, which the consumer rotates. */
function read(
  topics: BrokerDisk,
  { key, positions, maxRecords }: FetchRequest,
  nowMicros: Micros,
): Exclude<BrokerToConsumer, { kind: 'forwarded' }> {
  const ranges = positions.flatMap(({ partition, offset }) => {
    const { firstIndex: start, endIndex: end } = getLog(topics, partition);
    return offset < start || offset > end ? [{ partition, start, end }] : [];
  });
  if (ranges.length > 0) return { kind: 'outOfRange', key, ranges };
  const isDue = ({ partition, appendedMicros }: LogRecord) =>
    partition !== RETRY_TOPIC || appendedMicros + msToMicros(RETRY_DELAY_MS) <= nowMicros;
  const records: LogRecord[] = [];
  for (const { partition, offset } of positions) {
    const log = getLog(topics, partition);
    const end = Math.min(log.endIndex, offset + maxRecords - records.length);
    if (end > offset) records.push(...log.slice(offset, end).filter(isDue));
  }
  return { kind: 'records', key, records };
}

// ————— retention —————

export function scheduleRetention(_: BrokerData, { env }: Event): Result {
  if (env.parameters.retentionMs === 0) return { effects: [{ kind: 'cancelTimer', name: 'retention' }] };
  const intervalMicros = msToMicros(RETENTION_CHECK_INTERVAL_MS);
  const afterMicros = intervalMicros - (env.elapsedMicros % intervalMicros);
  return { effects: [{ kind: 'startTimer', name: 'retention', afterMicros }] };
}

/** Deletes the records that are past the retention, read or not, because the broker doesn't track its readers. */
export function expireRecords({ topics }: BrokerData, { env }: Event): Result {
  const { retentionMs, partitions } = env.parameters;
  if (retentionMs === 0) return {};
  const oldestMicros = env.elapsedMicros - msToMicros(retentionMs);
  const logs = { ...topics.logs };
  const notes: Effect[] = [];
  for (const partition of listPartitions(partitions)) {
    const log = getLog(topics, partition);
    const start = log.firstWhere(({ appendedMicros }) => appendedMicros >= oldestMicros);
    if (start === log.firstIndex) continue;
    const itemIds = log.slice(log.firstIndex, start).map(({ itemId }) => itemId);
    logs[partition] = log.dropFront(itemIds.length);
    notes.push({ kind: 'note', fact: { kind: 'recordsExpired', partition, start, itemIds } });
  }
  if (notes.length === 0) return {};
  const disk = { ...topics, logs };
  return { data: { topics: disk }, effects: [{ kind: 'persist', disk, then: notes }] };
}
