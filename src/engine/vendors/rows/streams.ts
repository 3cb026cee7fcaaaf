import type { VendorRow } from '../row.ts';
import type { StackId } from '../stacks.ts';

const CONSUMER_CONFIG = 'Apache Kafka, ConsumerConfig.java, commit 0025adef';
const BROKER_CONFIG = 'Apache Kafka, the broker’s source (LogConfig)';
const LIBRDKAFKA = 'librdkafka, CONFIGURATION.md and src/rdkafka_conf.c, commit 4c3b017c3';
const WITH_DOTNET_ENUM = `${LIBRDKAFKA}; confluent-kafka-dotnet, Config_gen.cs, commit 004c0c17f`;
const BOTH_CLIENTS = `${CONSUMER_CONFIG}; ${LIBRDKAFKA}`;
const SPRING_KAFKA = 'Spring for Apache Kafka, “Committing Offsets”, commit 3f3cf7d88';
const SPRING_BOOT = 'Spring Boot, KafkaProperties.Consumer, and pull request 44901';

const EVENT_HUBS = 'Azure SDK for .NET, EventProcessorClientOptions.cs';

const JAVA: readonly StackId[] = ['kafka-java', 'kafka-spring'];
const KAFKA: readonly StackId[] = [...JAVA, 'librdkafka'];

const kafkaRows: readonly VendorRow[] = [
  {
    stacks: KAFKA,
    setting: 'maxPollIntervalMs',
    keys: ['max.poll.interval.ms'],
    unit: 'ms',
    default: 300_000,
    source: BOTH_CLIENTS,
  },
  {
    stacks: KAFKA,
    setting: 'sessionTimeoutMs',
    keys: ['session.timeout.ms'],
    unit: 'ms',
    default: 45_000,
    // The broker's default limits.
    range: { min: 6_000, max: 1_800_000 },
    source: BOTH_CLIENTS,
  },
  {
    stacks: KAFKA,
    setting: 'heartbeatMs',
    keys: ['heartbeat.interval.ms'],
    unit: 'ms',
    default: 3_000,
    source: BOTH_CLIENTS,
  },
  {
    stacks: KAFKA,
    setting: 'autoCommitMs',
    keys: ['auto.commit.interval.ms'],
    unit: 'ms',
    default: 5_000,
    source: BOTH_CLIENTS,
  },
  {
    stacks: KAFKA,
    setting: 'staticMembers',
    keys: ['group.instance.id'],
    unit: 'presence',
    default: false,
    source: BOTH_CLIENTS,
  },
  {
    stacks: KAFKA,
    setting: 'partitions',
    keys: ['num.partitions'],
    unit: 'count',
    default: 1,
    isOnlyForNew: true,
    source: BROKER_CONFIG,
  },
  {
    stacks: KAFKA,
    setting: 'retentionMs',
    keys: ['retention.ms'],
    unit: 'ms',
    default: 604_800_000,
    // Kafka's “no limit” is -1, and ours is 0.
    values: { '-1': 0, 0: 1 },
    source: BROKER_CONFIG,
  },
  {
    stacks: JAVA,
    setting: 'offsetReset',
    keys: ['auto.offset.reset'],
    unit: 'word',
    default: 'latest',
    values: { latest: 'latest', earliest: 'earliest', none: 'none' },
    source: CONSUMER_CONFIG,
  },
  {
    stacks: JAVA,
    setting: 'assignor',
    keys: ['partition.assignment.strategy'],
    unit: 'list',
    default: 'range',
    values: {
      RangeAssignor: 'range',
      RoundRobinAssignor: 'roundRobin',
      CooperativeStickyAssignor: 'cooperativeSticky',
    },
    source: CONSUMER_CONFIG,
  },
  {
    stacks: JAVA,
    setting: 'maxPollRecords',
    keys: ['max.poll.records'],
    unit: 'count',
    default: 500,
    caveat: 'only in the Java client',
    source: CONSUMER_CONFIG,
  },
  // Without automatic commits, the application's code decides. We assume that it commits after the work.
  {
    stacks: ['kafka-java'],
    setting: 'commit',
    keys: ['enable.auto.commit'],
    unit: 'word',
    default: 'auto',
    values: { true: 'auto', false: 'after' },
    caveat:
      'in Java, with a commit call; in .NET, leave it on, set EnableAutoOffsetStore = false, and call StoreOffset',
    source: CONSUMER_CONFIG,
  },
  {
    stacks: ['kafka-spring'],
    setting: 'commit',
    keys: ['enable.auto.commit'],
    unit: 'word',
    default: 'after',
    values: { true: 'auto', false: 'after' },
    source: SPRING_KAFKA,
  },
  {
    stacks: ['librdkafka'],
    setting: 'commit',
    keys: ['enable.auto.commit'],
    unit: 'word',
    default: 'background',
    values: { true: 'background', false: 'after' },
    source: LIBRDKAFKA,
  },
  // We assume that an application that stores its own offsets does so after the work.
  {
    stacks: ['librdkafka'],
    setting: 'commit',
    keys: ['enable.auto.offset.store'],
    unit: 'word',
    default: 'background',
    values: { true: 'background', false: 'auto' },
    overriddenBy: 'enable.auto.commit',
    source: LIBRDKAFKA,
  },
  {
    stacks: ['librdkafka'],
    setting: 'offsetReset',
    keys: ['auto.offset.reset'],
    unit: 'word',
    default: 'latest',
    values: {
      latest: 'latest',
      largest: 'latest',
      end: 'latest',
      earliest: 'earliest',
      smallest: 'earliest',
      beginning: 'earliest',
      error: 'none',
    },
    enumWords: ['latest', 'earliest', 'error'],
    source: WITH_DOTNET_ENUM,
  },
  {
    stacks: ['librdkafka'],
    setting: 'assignor',
    keys: ['partition.assignment.strategy'],
    unit: 'list',
    default: 'range',
    values: { range: 'range', roundrobin: 'roundRobin', 'cooperative-sticky': 'cooperativeSticky' },
    enumWords: ['range', 'roundrobin', 'cooperative-sticky'],
    source: WITH_DOTNET_ENUM,
  },
  // A poll returns one record. Its `max.poll.records` is for share consumers.
  { stacks: ['librdkafka'], setting: 'maxPollRecords', keys: [], unit: 'count', default: 1, source: LIBRDKAFKA },
];

/** Spring Boot's own name for one of Kafka's keys. */
function springBootRow(setting: string, name: string): VendorRow {
  const row = kafkaRows.find(
    (candidate) => candidate.setting === setting && candidate.stacks.includes('kafka-spring'),
  )!;
  const unit = row.unit === 'ms' ? 'springDuration' : row.unit;
  return { ...row, stacks: ['kafka-spring'], keys: [`spring.kafka.consumer.${name}`], unit, source: SPRING_BOOT };
}

export const streamRows: readonly VendorRow[] = [
  ...kafkaRows,
  {
    stacks: ['event-hubs'],
    setting: 'sessionTimeoutMs',
    keys: ['PartitionOwnershipExpirationInterval'],
    unit: 'timeSpan',
    default: 120_000,
    source: EVENT_HUBS,
  },
  {
    stacks: ['event-hubs'],
    setting: 'heartbeatMs',
    keys: ['LoadBalancingUpdateInterval'],
    unit: 'timeSpan',
    default: 30_000,
    source: EVENT_HUBS,
  },
  {
    stacks: ['kcl'],
    setting: 'sessionTimeoutMs',
    keys: ['failoverTimeMillis'],
    unit: 'ms',
    default: 10_000,
    // A worker renews three times for each lease, 25 ms early (`DynamoDBLeaseCoordinator`).
    derives: { heartbeatMs: (leaseMs) => Math.floor(leaseMs / 3) - 25 },
    source: 'Kinesis Client Library 3.5.1, LeaseManagementConfig.java',
  },
  springBootRow('maxPollRecords', 'max-poll-records'),
  springBootRow('maxPollIntervalMs', 'max-poll-interval'),
  springBootRow('heartbeatMs', 'heartbeat-interval'),
  springBootRow('autoCommitMs', 'auto-commit-interval'),
  springBootRow('offsetReset', 'auto-offset-reset'),
  springBootRow('commit', 'enable-auto-commit'),
];
