import { DAY_MS, HOUR_MS, MAX_JOB_MS } from '#engine/simulation/scenarios/commands.ts';
import {
  choice,
  count,
  group,
  ms,
  numbers,
  off,
  type ParamsOf,
} from '#engine/simulation/scenarios/parameterBuilder.ts';
import type { ParameterDescription } from '#engine/simulation/scenarios/types.ts';
import { arrivalParameters } from '../../common/model/arrivalParameters.ts';
import { plainJobsParameter } from '../../common/model/plainJobs.ts';
import { MAX_POISON_ID, MAX_POISON_ITEMS } from '../../common/model/poison.ts';

/** The most partitions that the lessons use, and the end of the slider. */
export const TEACHING_PARTITIONS = 6;
export const MAX_CONSUMERS = 12;
export const DEFAULT_MAX_WAIT_MS = 15_000;

const MAX_POLL_INTERVAL_MS = DAY_MS;

// No type annotation here: it would erase the names and types that `Params` is inferred from.
const definitions = [
  ...group('Offsets', {
    commit: choice(
      'When to commit',
      'When a consumer tells the group how far it has read.',
      {
        before: [
          'Commit first (at-most-once)',
          'The consumer commits a batch, then processes it. A crash loses the rest of the batch.',
        ],
        after: [
          'Commit after (at-least-once)',
          'The consumer processes a batch, then commits it. After a crash, the processed part is repeated.',
        ],
        auto: [
          'Auto-commit in poll (Java)',
          'A poll commits the finished batches once the interval is over, as in Kafka’s Java client.',
        ],
        background: [
          'Background auto-commit (.NET)',
          'A timer commits every fetched record, even if it isn’t processed yet. With a batch size of 1, this matches Confluent’s .NET client.',
        ],
        withResult: [
          'In one transaction',
          'The album saves each result together with its offset and ignores repeated records.',
        ],
      },
      {
        default: 'after',
        hearers: ['consumer'],
        unsafe: {
          before: 'offsets are committed before their records are processed',
          background: 'a timer commits the offsets of records that are not yet processed',
        },
        hiddenCosts: {
          after: 'A crash can repeat records.',
          auto: 'A crash can repeat records.',
          withResult: 'The results and the offsets must be in one database.',
        },
      },
    ),
    autoCommitMs: ms('Auto-commit interval', 'The time between two automatic commits.', 5_000, {
      min: 100,
      max: DAY_MS,
      sliderMax: 600_000,
      step: 100,
      hearers: ['consumer'],
      hiddenCosts: { lowered: 'A crash at another moment still repeats records.' },
    }),
    offsetReset: choice(
      'Offset reset',
      'Where a consumer resumes if its offset is no longer in the log.',
      {
        latest: ['Latest', 'At the end of the log, skipping all the records that are still there.'],
        earliest: ['Earliest', 'At the oldest record that is still there.'],
        none: ['None', 'The consumer doesn’t resume, and its polls report an error.'],
      },
      {
        unsafe: { none: 'a consumer whose offset has expired has nowhere to resume' },
        hiddenCosts: { earliest: 'Expired records are still lost.' },
      },
    ),
    idempotent: off('Idempotent album', 'The album recognises a record it already has and ignores it.', {
      hiddenCosts: { true: 'The work is still repeated, but its result is only saved once.' },
    }),
  }),
  ...group('Consumers', {
    consumers: count('Consumers', 'How many consumers are in the group.', 2, {
      min: 1,
      max: MAX_CONSUMERS,
      sliderMax: 6,
      changes: 'now',
      role: 'capacity',
    }),
    maxPollRecords: count('Batch size', 'The most records that one poll returns.', 4, {
      min: 1,
      max: 10_000,
      sliderMax: 500,
      scale: 'log',
      hiddenCosts: { lowered: 'The consumers poll and commit more often.' },
      phrase: (value) => `a poll returns up to ${value} ${value === '1' ? 'record' : 'records'}`,
    }),
    maxPollIntervalMs: ms('Max poll interval', 'A consumer that doesn’t poll for this long leaves the group.', 10_000, {
      min: 1_000,
      max: MAX_POLL_INTERVAL_MS,
      sliderMax: 600_000,
      step: 100,
      appliesToNew: 'timeouts',
      hiddenCosts: { raised: 'A consumer that hangs is replaced later.' },
    }),
    onFailure: choice(
      'When a record fails',
      'What a consumer does with a record that it can’t process.',
      {
        block: ['Retry in place', 'The consumer tries again after a second, while the rest of the partition waits.'],
        skip: ['Skip', 'The consumer moves on, so the record is lost.'],
        deadLetter: ['Dead letter', 'The consumer copies the record to the dead-letter topic and moves on.'],
        retryTopic: [
          'Retry topic',
          'The consumer copies the record to a retry topic and moves on. After three failures, the record becomes a dead letter.',
        ],
      },
      {
        hearers: ['coordinator'],
        unsafe: { skip: 'a consumer skips a record that fails' },
        hiddenCosts: {
          block: 'A record that always fails stops its partition.',
          deadLetter: 'Somebody has to look after the dead letters.',
          retryTopic: 'A retried record is processed out of order.',
        },
      },
    ),
  }),
  ...group('Group', {
    ownership: choice(
      'Partition ownership',
      'How the consumers find out which partitions to read.',
      {
        group: ['Group coordinator (Kafka)', 'The coordinator assigns all partitions in a rebalance.'],
        leases: [
          'Leases (Event Hubs, Kinesis)',
          'Each consumer takes its share of the leases in a shared store, even if others hold them. A commit is called a checkpoint.',
        ],
      },
      { changes: 'restart', role: 'given', selectsTerms: true },
    ),
    assignor: choice(
      'Assignor',
      'How the next rebalance assigns the partitions.',
      {
        range: ['Range', 'Every consumer gives up all its partitions, then gets a block of them.'],
        roundRobin: ['Round robin', 'Every consumer gives up all its partitions, which are then dealt out one by one.'],
        cooperativeSticky: [
          'Cooperative sticky',
          'As few partitions as possible move, and reading stops only on those.',
        ],
      },
      {
        hiddenCosts: {
          cooperativeSticky: 'Moving a partition takes two rebalances, and a batch must fit into the session timeout.',
        },
      },
    ),
    sessionTimeoutMs: ms(
      'Session timeout',
      'A consumer that is silent for this long is removed from the group, or its leases expire.',
      6_000,
      {
        min: 1_000,
        max: HOUR_MS,
        sliderMax: 600_000,
        step: 100,
        appliesToNew: 'timeouts',
        hiddenCosts: {
          raised: 'A crashed consumer is replaced later.',
          lowered: 'A short freeze then gets a consumer removed.',
        },
      },
    ),
    heartbeatMs: ms(
      'Heartbeat interval',
      'The time between a consumer’s heartbeats, or between its lease renewals.',
      1_000,
      {
        min: 100,
        max: HOUR_MS,
        sliderMax: 60_000,
        step: 100,
        staysBelow: 'sessionTimeoutMs',
        onlyLowered: true,
      },
    ),
    staticMembers: off(
      'Static members',
      'A consumer that returns within the session timeout gets its partitions back without a rebalance, or keeps its leases.',
      { hiddenCosts: { true: 'Nobody reads a stopped consumer’s partitions while it’s away.' } },
    ),
  }),
  ...group('Topic', {
    partitions: count('Partitions', 'How many logs the topic consists of.', 3, {
      min: 1,
      max: 32,
      sliderMax: TEACHING_PARTITIONS,
      changes: 'restart',
      role: 'capacity',
      onlyRaised: true,
      hiddenCosts: { raised: 'In a topic that is in use, keys move to other partitions.' },
    }),
    key: choice(
      'Key',
      'What decides a record’s partition.',
      {
        customer: ['Customer', 'All of a customer’s records go to the same partition, so they stay in order.'],
        photo: ['Photo id', 'The records are spread over all partitions, so they may not stay in order.'],
      },
      { hiddenCosts: { customer: 'A busy customer can overload one partition.' } },
    ),
    retentionMs: ms('Retention', 'Records older than this are deleted, even if nobody has read them.', 0, {
      max: 365 * DAY_MS,
      sliderMax: HOUR_MS,
      step: 100,
      words: { 0: 'forever' },
      hearers: ['broker'],
      isZeroUnlimited: true,
      onlyRaised: true,
      hiddenCosts: { raised: 'The log needs more disk space.' },
    }),
  }),
  ...group('Arrivals', {
    arrivalRatePerSecond: {
      ...arrivalParameters.arrivalRatePerSecond,
      sentence: 'How many records are produced each second.',
      noun: 'record',
      default: 1.5,
    },
    itemCount: {
      ...arrivalParameters.itemCount,
      label: 'Total records',
      sentence: 'No more records are produced after this many.',
    },
    hotKey: off('Hot key', 'Three records in four are Ada’s.', {
      role: 'workload',
      phrase: () => 'three records in four have the same key',
    }),
  }),
  ...group('Work', {
    processingMs: ms('Processing time', 'How long a consumer takes to process a record.', 300, {
      min: 1,
      max: MAX_JOB_MS,
      sliderMax: 60_000,
      step: 100,
      appliesToNew: 'attempts',
      role: 'workload',
      phrase: (value) => `a record takes ${value}`,
    }),
    poisonItems: numbers('Poison messages', 'The ids of the records that fail.', {
      noun: 'record',
      verb: 'Poison',
      min: 1,
      max: MAX_POISON_ID,
      most: MAX_POISON_ITEMS,
      role: 'fault',
      phrase: (value, count) =>
        count === 1 ? `record ${value} is a poison message` : `records ${value} are poison messages`,
    }),
    poisonFailures: count('Poison message failures', 'How many times a poison message fails before it succeeds.', 0, {
      max: 20,
      words: { 0: 'always' },
      role: 'given',
    }),
    plainJobs: {
      ...plainJobsParameter.plainJobs,
      label: 'Plain records',
      sentence: 'The picture shows numbered records, as in any service. This doesn’t affect the run.',
    },
  }),
  ...group('Network', {
    // An empty fetch, which the broker holds, must be answered before its request times out.
    linkMs: ms('Link delay', 'How long a message takes, one way.', 100, {
      min: 1,
      max: 200,
      changes: 'restart',
      role: 'hardware',
      phrase: (value) => `a message takes ${value}`,
    }),
  }),
  ...group('Guarantees', {
    maxWaitMs: ms(
      'Longest wait allowed',
      'A guarantee is violated if a record still isn’t processed this long after reaching the log.',
      DEFAULT_MAX_WAIT_MS,
      { min: 100, max: DAY_MS, sliderMax: 600_000, step: 100, changes: 'restart', role: 'given' },
    ),
  }),
];

/** The streams world's parameters, in display order. */
export const streamsParameters: readonly ParameterDescription[] = definitions;

/** The parameters' values, as the processes see them. */
export type Params = ParamsOf<typeof definitions>;

export const usesLeases = ({ ownership }: Pick<Params, 'ownership'>): boolean => ownership === 'leases';

const GROUP_PARAMETERS: readonly string[] = ['assignor', 'maxPollIntervalMs'] satisfies (keyof Params)[];

export const isParameterUsed = (name: string, params: Params): boolean =>
  !(usesLeases(params) && GROUP_PARAMETERS.includes(name));

/** The time for a request and its answer, such as saving a result or committing. */
export const getRoundTripMs = (linkMs: number): number => 2 * linkMs;
