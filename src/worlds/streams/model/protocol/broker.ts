import { type ChunkedVector, emptyVector } from '#engine/simulation/kernel/chunkedVector.ts';
import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { SubmitReply, SubmitRequest } from '../../../common/model/messages.ts';
import type { Params } from '../parameters.ts';
import type { BrokerFact } from './facts.ts';
import type { BrokerToConsumer, ConsumerToBroker } from './messages.ts';
import { type LogRecord, type Partition, RETRY_TOPIC } from './records.ts';

export type BrokerSpec = {
  data: BrokerData;
  params: Params;
  receives: SubmitRequest | ConsumerToBroker;
  sends: SubmitReply | BrokerToConsumer;
  facts: BrokerFact;
  commands: never;
  timers: 'fetchWait' | 'retention';
  disk: BrokerDisk;
};

/** Indexed by offset: `firstIndex` is the log's start, and `endIndex` the next record's offset. */
export type Log = ChunkedVector<LogRecord>;

export type BrokerDisk = {
  /** By partition. A partition without an entry is empty. */
  readonly logs: { readonly [partition: number]: Log };
  readonly retryLog: Log;
  /** Each keeps the partition and offset that it was read from. */
  readonly deadLetters: ChunkedVector<LogRecord>;
  /** The ids of the appended records, to recognise a repeated `submit`. */
  readonly appended: PersistentMap<number, true>;
  /** The sender and key of every `forward`, because a repeat may arrive after later requests. */
  readonly forwarded: PersistentMap<`${Address}:${string}`, true>;
};

export type FetchRequest = Extract<ConsumerToBroker, { kind: 'fetch' }>;

export type BrokerData = {
  readonly topics: BrokerDisk;
  /** Fetches that wait for records. */
  readonly waiting: readonly { readonly consumer: Address; readonly request: FetchRequest }[];
};

const EMPTY_LOG: Log = emptyVector();

export const EMPTY_TOPICS: BrokerDisk = {
  logs: {},
  retryLog: EMPTY_LOG,
  deadLetters: emptyVector(),
  appended: emptyMap(),
  forwarded: emptyMap(),
};

export const getLog = ({ logs, retryLog }: BrokerDisk, partition: Partition): Log =>
  partition === RETRY_TOPIC ? retryLog : (logs[partition] ?? EMPTY_LOG);
