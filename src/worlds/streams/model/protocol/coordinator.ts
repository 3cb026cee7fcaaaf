import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../parameters.ts';
import type { CoordinatorFact } from './facts.ts';
import type { ConsumerToCoordinator, CoordinatorToConsumer, SetOffsetsCommand } from './messages.ts';
import { findOffset, type Partition, type PartitionOffset } from './records.ts';

export type CoordinatorSpec = {
  data: CoordinatorData;
  params: Params;
  receives: ConsumerToCoordinator;
  sends: CoordinatorToConsumer;
  facts: CoordinatorFact;
  commands: SetOffsetsCommand;
  timers: 'session' | 'initialDelay' | 'rebalance';
  disk: Group;
};

export type Member = {
  /** A dynamic consumer has a new id after each restart, so one address can be two members for a while. */
  readonly id: string;
  readonly address: Address;
  /** Its assignment in the current generation. */
  readonly partitions: readonly Partition[];
  /** The partitions that it may still be working on. A rebalance gives them to nobody else. */
  readonly owned: readonly Partition[];
  /** It has joined the current rebalance, and waits for its end. */
  readonly hasJoined: boolean;
  /** The key of its latest `join`. */
  readonly joinKey: string;
  /** The key of its latest `commit`, or else of the `join` with which it started afresh. */
  readonly commitKey: string;
};

export type Group = {
  /** 0 until the first rebalance has ended. */
  readonly generation: number;
  /** Sorted by id. */
  readonly members: readonly Member[];
  readonly isRebalancing: boolean;
  readonly offsets: readonly PartitionOffset[];
  /** Once the group reads the retry topic it goes on doing so, whatever `onFailure` is. */
  readonly hasRetryTopic: boolean;
  /** Only in a lease store: each partition's latest lease. */
  readonly leases?: { readonly [P in Partition]?: number };
};

export type CoordinatorData = {
  readonly group: Group;
  /** A group that was empty waits briefly for more members. */
  readonly isDelaying: boolean;
  /** The rebalance timeout has passed, so static members that are missing are no longer waited for. */
  readonly isOverdue: boolean;
};

export const NEW_COORDINATOR: CoordinatorData = {
  group: { generation: 0, members: [], isRebalancing: false, offsets: [], hasRetryTopic: false },
  isDelaying: false,
  isOverdue: false,
};

/** The next offset that the group will read. Without a commit it is 0, the start of the log. */
export const getCommittedOffset = ({ offsets }: Group, partition: Partition): number =>
  findOffset(offsets, partition) ?? 0;

export const findOwner = ({ members }: Group, partition: Partition): Member | undefined =>
  members.find(({ partitions }) => partitions.includes(partition));
