import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { BaseEvent, EffectOf, ResultOf } from '#engine/simulation/machines/typedMachine.ts';
import type { StoreReply, StoreRequest } from '../../../common/model/messages.ts';
import type { Params } from '../parameters.ts';
import type { ConsumerFact } from './facts.ts';
import type { BrokerToConsumer, ConsumerToBroker, ConsumerToCoordinator, CoordinatorToConsumer } from './messages.ts';
import type { LeasedOffset, LogRecord, Partition } from './records.ts';
import type { RecordStatus } from './rules.ts';

export type ConsumerSpec = {
  data: ConsumerData;
  params: Params;
  receives: BrokerToConsumer | CoordinatorToConsumer | StoreReply;
  sends: ConsumerRequest;
  facts: ConsumerFact;
  commands: never;
  timers: 'request' | 'join' | 'heartbeat' | 'pollDeadline' | 'autoCommit' | 'work' | 'backoff';
  disk: Pick<ConsumerData, 'starts' | 'memberId'>;
};

export type ConsumerEvent = BaseEvent<ConsumerSpec>;
export type ConsumerEnv = ConsumerEvent['env'];
export type ConsumerEffect = EffectOf<ConsumerSpec>;
export type ConsumerResult = ResultOf<ConsumerSpec>;
export type ConsumerRequest = ConsumerToBroker | ConsumerToCoordinator | StoreRequest;
export type JoinReply = Extract<CoordinatorToConsumer, { kind: 'joined' }>;

export type OwnedPartition = {
  readonly partition: Partition;
  readonly lease?: number;
  /** The next offset to fetch. */
  readonly position: number;
  /** What its next commit will name. */
  readonly offsetToCommit: number;
  /** What its latest commit named, answered or not. */
  readonly lastSent: number;
  /** What its last accepted commit named. */
  readonly committed: number;
  /** It is not fetched during the backoff after a failure. */
  readonly isPaused: boolean;
};

/** A record that was skipped or forwarded counts as `done`. */
export type BatchRecord = LogRecord & { readonly status: RecordStatus };

export type ConsumerData = {
  /** How many times a consumer has started at this address. */
  readonly starts: number;
  readonly memberId: string;
  /** The generation that it last joined. Undefined before that, and once it has dropped its membership. */
  readonly generation: number | undefined;
  /** What its next poll must do: `rejoin` in a rebalance, or, when `lost`, drop its partitions and join afresh. */
  readonly membership: 'current' | 'rejoin' | 'lost';
  /** Its `join`, until it reads the reply. A cooperative member works meanwhile, without heartbeats or commits. */
  readonly pendingJoin: ConsumerToCoordinator | undefined;
  /** The reply to that `join`, if it came during a batch. The next poll reads it. */
  readonly deferredReply: JoinReply | undefined;
  /** What the last rebalance gave it, until its next poll. */
  readonly newAssignment: readonly LeasedOffset[] | undefined;
  /** When the store read the latest list of leases that this consumer has seen. */
  readonly leasesReadMicros?: Micros;
  readonly partitions: readonly OwnedPartition[];
  /** The batch that it is working on, or the last one. */
  readonly batch: readonly BatchRecord[];
  /** The index of the record in hand; the batch's length once it is finished. */
  readonly batchIndex: number;
  readonly batchCount: number;
  /** The fetch, store, forward or commit whose answer it waits for. */
  readonly pendingRequest: ConsumerRequest | undefined;
  readonly isAutoCommitDue: boolean;
  /** It has got SIGTERM, and closes at its next poll. */
  readonly isClosing: boolean;
  /** How often it has seen each broken record fail. */
  readonly failures: { readonly [itemId: number]: number };
};

export const NEW_CONSUMER: ConsumerData = {
  starts: 0,
  memberId: '',
  generation: undefined,
  membership: 'current',
  pendingJoin: undefined,
  deferredReply: undefined,
  newAssignment: undefined,
  partitions: [],
  batch: [],
  batchIndex: 0,
  batchCount: 0,
  pendingRequest: undefined,
  isAutoCommitDue: false,
  isClosing: false,
  failures: {},
};

/** Undefined between two batches. */
export const getCurrentRecord = ({ batch, batchIndex }: ConsumerData): BatchRecord | undefined => batch[batchIndex];

/** A lease that was lost and taken again is another one: the partition may have had another owner in between. */
export const isSameTenure = (a: Omit<LeasedOffset, 'offset'>, b: Omit<LeasedOffset, 'offset'>): boolean =>
  a.partition === b.partition && a.lease === b.lease;

export const updatePartition = (
  partitions: readonly OwnedPartition[],
  partition: Partition,
  change: Partial<OwnedPartition>,
): readonly OwnedPartition[] =>
  partitions.map((owned) => (owned.partition === partition ? { ...owned, ...change } : owned));
