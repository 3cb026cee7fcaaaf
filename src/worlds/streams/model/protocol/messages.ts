import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { StoreReply, StoreRequest, SubmitReply, SubmitRequest } from '../../../common/model/messages.ts';
import type { LeasedOffset, LogRecord, Partition, PartitionOffset } from './records.ts';

/*
 * A reply has the `key` of its request. Kinds and field names are part of the trace: don't rename them.
 */

export type ForwardTarget = 'retryTopic' | 'deadLetters';

export type ConsumerToBroker = Readonly<
  | { kind: 'fetch'; key: string; positions: readonly PartitionOffset[]; maxRecords: number }
  | { kind: 'forward'; key: string; to: ForwardTarget; record: LogRecord }
>;

/** The first offset of a log, and the one that its next record will get. */
type LogRange = Readonly<{ partition: Partition; start: number; end: number }>;

export type BrokerToConsumer = Readonly<
  | { kind: 'records'; key: string; records: readonly LogRecord[] }
  | { kind: 'outOfRange'; key: string; ranges: readonly LogRange[] }
  | { kind: 'forwarded'; key: string; itemId: number }
>;

export type LeaveReason = 'closed' | 'pollTimeout';

/** `generation` is the one that the member last joined. It is undefined for a consumer that is not a member. */
export type ConsumerToCoordinator = Readonly<
  { key: string; memberId: string } /** `owned`: the partitions that a cooperative member keeps working on. */ & (
    | { kind: 'join'; generation: number | undefined; owned: readonly Partition[] }
    | { kind: 'heartbeat'; generation: number | undefined }
    | { kind: 'commit'; generation: number | undefined; offsets: readonly LeasedOffset[] }
    | { kind: 'leave'; reason: LeaveReason }
    /** A whole cycle: it renews its leases, lists the others, and takes some. */
    | { kind: 'renewLeases' }
    | { kind: 'releaseLeases' }
  )
>;

export type GroupError = 'unknownMember' | 'illegalGeneration';

/** `generation` is that of the request, so that a member can tell a stale reply. */
type GroupReply<Kind> = Readonly<{
  kind: Kind;
  key: string;
  request: 'join' | 'heartbeat' | 'commit';
  generation: number | undefined;
}>;

export type CoordinatorToConsumer =
  /** `offsets`: the member's partitions, each with its committed offset. */
  | Readonly<{ kind: 'joined'; key: string; generation: number; offsets: readonly PartitionOffset[] }>
  /** The leases that the consumer held at `readMicros`, each with its checkpoint. */
  | Readonly<{ kind: 'leases'; key: string; readMicros: Micros; offsets: readonly LeasedOffset[] }>
  /** The same, in answer to a commit that named a lease which it no longer holds. */
  | Readonly<{
      kind: 'leaseLost';
      key: string;
      readMicros: Micros;
      offsets: readonly LeasedOffset[];
      answered: readonly LeasedOffset[];
    }>
  /** The answer to a commit repeats its offsets. */
  | (GroupReply<'ok'> & { readonly offsets?: readonly LeasedOffset[] })
  | GroupReply<'rebalanceInProgress'>
  | GroupReply<'unknownMember'>
  | GroupReply<'illegalGeneration'>;

export type StreamsMessage =
  | SubmitRequest
  | SubmitReply
  | StoreRequest
  | StoreReply
  | ConsumerToBroker
  | BrokerToConsumer
  | ConsumerToCoordinator
  | CoordinatorToConsumer;

/** Without `offset`, to the start of each log. */
export type ResetOffsetsCommand = Readonly<{ do: 'resetOffsets'; offset?: number }>;

/** `resetOffsets` as the coordinator gets it, after the tool has looked up the logs' ranges. */
export type SetOffsetsCommand = Readonly<{ do: 'resetOffsets'; offsets: readonly PartitionOffset[] }>;
