import type { Address } from '#engine/simulation/kernel/types.ts';
import type { ForwardTarget, GroupError, LeaveReason } from './messages.ts';
import type { LeasedOffset, Partition, PartitionOffset } from './records.ts';
import type { ProposedAssignment } from './rules.ts';

/** A record and its place in a log. */
export type RecordRef = PartitionOffset & Readonly<{ itemId: number }>;

/** An offset that moved `from` an earlier value. */
export type OffsetChange = PartitionOffset & Readonly<{ from: number }>;

export type BrokerFact = Readonly<
  /** `recordKey` is what the partitioner hashed. */
  | ({ kind: 'recordAppended'; customer: string; recordKey: string } & RecordRef)
  /** `start` is the log's new first offset. */
  | { kind: 'recordsExpired'; partition: Partition; start: number; itemIds: readonly number[] }
  | { kind: 'recordForwarded'; itemId: number; to: ForwardTarget; by: Address; failures: number }
>;

export type RemovalReason = LeaveReason | 'sessionTimeout' | 'rebalanceTimeout';

/** `rejoined`: a member asked for it, as a cooperative one does after giving up a partition. */
export type RebalanceReason = 'joined' | 'rejoined' | 'retryTopicAdded' | RemovalReason;

export type MemberAssignment = Readonly<{ consumer: Address; partitions: readonly Partition[] }>;

export type CoordinatorFact = Readonly<
  /** `generation` is the one that it will begin. */
  | { kind: 'rebalanceStarted'; generation: number; reason: RebalanceReason; consumer: Address | undefined }
  | { kind: 'memberJoined'; consumer: Address; isNew: boolean }
  /** A static member has its partitions back, without a rebalance. */
  | ({ kind: 'memberReturned' } & MemberAssignment)
  | ({ kind: 'memberRemoved'; reason: RemovalReason } & MemberAssignment)
  /** `withheld`: partitions that their owner must give up first. `assignment` is empty once the last member has gone. */
  | {
      kind: 'rebalanceCompleted';
      generation: number;
      assignment: readonly MemberAssignment[];
      withheld: readonly Partition[];
      proposed?: ProposedAssignment;
    }
  | { kind: 'offsetsCommitted'; consumer: Address; generation: number; offsets: readonly OffsetChange[] }
  | {
      kind: 'commitRefused';
      consumer: Address;
      generation: number | undefined;
      error: GroupError;
      offsets: readonly PartitionOffset[];
    }
  /** `from`: the consumer whose lease was still valid. */
  | { kind: 'leaseTaken'; consumer: Address; partition: Partition; lease: number; from: Address | undefined }
  | ({ kind: 'leasesFreed'; reason: 'expired' | 'released' } & MemberAssignment)
  | { kind: 'checkpointRefused'; consumer: Address; offsets: readonly LeasedOffset[] }
  | { kind: 'offsetsReset'; offsets: readonly OffsetChange[] }
>;

/** `rebalance`: eager. `moved`: cooperative. `lost`: it is no longer a member. */
export type RevocationReason = 'rebalance' | 'moved' | 'lost' | 'leaseLost' | 'closed';

export type ConsumerFact = Readonly<
  /** `offsets`: only the partitions that are new to it, and where it starts. */
  | { kind: 'partitionsAssigned'; generation: number; offsets: readonly LeasedOffset[] }
  | { kind: 'partitionsRevoked'; partitions: readonly Partition[]; reason: RevocationReason }
  /** The reply to its `join` came during a batch, and stays unread until its next poll. */
  | { kind: 'assignmentDeferred'; generation: number }
  /** Its join is pending, so it sent no commit: Java's `RebalanceInProgressException`. */
  | { kind: 'commitFailed' }
  | { kind: 'batchFetched'; records: readonly RecordRef[] }
  | ({ kind: 'workStarted' } & RecordRef)
  | ({ kind: 'workFinished' } & RecordRef)
  | ({ kind: 'workFailed'; failures: number } & RecordRef)
  | ({ kind: 'recordSkipped' } & RecordRef)
  /** It will read this record again, after a rest. */
  | ({ kind: 'partitionBlocked' } & RecordRef)
  | { kind: 'pollIntervalExceeded'; batchSize: number; doneCount: number }
  /** Its position was not in the log, and `offsetReset` moved it. */
  | ({ kind: 'positionReset'; to: 'latest' | 'earliest' } & OffsetChange)
  /** Its position is not in the log, and `offsetReset` is `none`. */
  | ({ kind: 'pollFailed' } & PartitionOffset)
>;
