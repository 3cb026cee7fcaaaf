import { formatVendorDefault } from '../../vendors/formatDefault.ts';
import { getVendorRow } from '../../vendors/lookup.ts';
import type { ComparisonRow } from './comparisonRow.ts';

export const STREAM_SERVICES = ['Apache Kafka', 'Amazon Kinesis', 'Azure Event Hubs'] as const;
export type StreamService = (typeof STREAM_SERVICES)[number];
type StreamRow = ComparisonRow<StreamService>;

/** The vendors' documents, by name. */
export const streamSources: { readonly [Service in StreamService]: string } = {
  'Apache Kafka':
    'Apache Kafka documentation, “Consumer Rebalance Protocol”, and the defaults in its source (ConsumerConfig, LogConfig); Spring for Apache Kafka, “Handling Exceptions”; librdkafka, CONFIGURATION.md',
  'Amazon Kinesis':
    'Kinesis Data Streams Developer Guide, “KCL concepts”, “KCL configurations” and “Handle startup, shutdown, and throttling”; the source of the Kinesis Client Library (KCL); AWS Lambda Developer Guide, “Lambda parameters for Amazon Kinesis Data Streams event source mappings”',
  'Azure Event Hubs':
    'Microsoft Learn, “Features and terminology in Azure Event Hubs”, and the .NET reference of “EventProcessorClient” and “EventProcessorOptions”',
};

const row = (ours: string, preset: string, kafka: string, kinesis?: string, eventHubs?: string): StreamRow => ({
  ours,
  preset,
  theirs: { 'Apache Kafka': kafka, 'Amazon Kinesis': kinesis, 'Azure Event Hubs': eventHubs },
});

export const streamTerms: readonly StreamRow[] = [
  row('Topic', 'replay', 'Topic.', 'Data stream.', 'Event hub.'),
  row('Partition', 'six-consumers', 'Partition.', 'Shard.', 'Partition.'),
  row('Offset', 'replay', 'Offset.', 'Sequence number.', 'Sequence number. Each event has an offset as well.'),
  row(
    'Committed offset',
    'crash-before-commit',
    'Committed offset: the next record to read.',
    'Checkpoint: the last record that was done. The Kinesis Client Library (KCL) keeps it in DynamoDB.',
    'Checkpoint. The consumer keeps it, usually in Blob Storage.',
  ),
  row(
    'Consumer group',
    'six-consumers',
    'Consumer group (group.id).',
    'A KCL application.',
    'Consumer group. With the Kafka endpoint, Kafka’s clients and their words apply.',
  ),
  row(
    'Owner of a partition',
    'lease-stolen',
    'The member that the partition is assigned to.',
    'The worker that holds the shard’s lease.',
    'The event processor that has claimed its ownership.',
  ),
  row('Lag', 'hot-key', 'Consumer lag, in records.', 'Iterator age, in milliseconds.'),
];

function describeKafkaDefault(setting: string): string {
  const vendorRow = getVendorRow('kafka-java', setting);
  return `${vendorRow.keys[0]} is ${formatVendorDefault(vendorRow)}.`;
}

export const streamSettings: readonly StreamRow[] = [
  row(
    'When to commit',
    'crash-before-commit',
    `${describeKafkaDefault('commit')} The Java client then commits in a poll. librdkafka and Confluent’s .NET client commit on a timer, up to the last record handed to your code. So a plain loop loses at most one record.`,
    'Your code calls checkpoint.',
    'Your code calls UpdateCheckpointAsync.',
  ),
  row('Auto-commit interval', 'crash-before-commit', describeKafkaDefault('autoCommitMs')),
  row(
    'Offset reset',
    'overtaken',
    `${describeKafkaDefault('offsetReset')} It also applies to a new group, which here always starts at offset 0.`,
    'Without a checkpoint, KCL starts at LATEST. TRIM_HORIZON is the oldest record.',
    'Without a checkpoint, the .NET processor starts at the earliest event.',
  ),
  row('Batch size', 'rebalance-loop', describeKafkaDefault('maxPollRecords'), 'maxRecords is 10,000.'),
  row(
    'Max poll interval',
    'rebalance-loop',
    `${describeKafkaDefault('maxPollIntervalMs')} After that, a commit fails with CommitFailedException.`,
    undefined,
    'None: the processor waits for your handler without a limit.',
  ),
  row(
    'When a record fails',
    'poison-record',
    'Your code decides. Spring for Apache Kafka tries ten times, then logs the record and skips it.',
    'After an exception, KCL logs the batch and skips all of it. Lambda, by default, retries until the record expires, and its shard waits.',
    'After an exception, the partition usually starts again at its checkpoint, or the process crashes.',
  ),
  row(
    'Assignor',
    'one-more-joins',
    `${describeKafkaDefault('assignor')} CooperativeStickyAssignor comes second in that list. With KIP-848, the broker assigns.`,
    'Leases move between workers. KCL 3 aims at an even CPU load.',
    'Each processor claims its share of the partitions (LoadBalancingStrategy).',
  ),
  row(
    'Session timeout',
    'defaults-event-hubs',
    `${describeKafkaDefault('sessionTimeoutMs')} With KIP-848, it is the broker’s group.consumer.session.timeout.ms.`,
    'failoverTimeMillis is 10 s.',
    'PartitionOwnershipExpirationInterval is 2 minutes in .NET.',
  ),
  row(
    'Heartbeat interval',
    'zombie',
    `${describeKafkaDefault('heartbeatMs')} With KIP-848, it is the broker’s group.consumer.heartbeat.interval.ms.`,
    'KCL renews a lease about three times within failoverTimeMillis.',
    'LoadBalancingUpdateInterval is 30 s in .NET.',
  ),
  row(
    'Static members',
    'rolling-deploy',
    `${describeKafkaDefault('staticMembers')} Give each consumer its own to make it static.`,
  ),
  row(
    'Partitions',
    'six-consumers',
    describeKafkaDefault('partitions'),
    'You choose the number of shards, or the on-demand mode does.',
    'You choose the number when you create the event hub. Only the higher tiers can change it later.',
  ),
  row(
    'Key',
    'hot-key',
    'The record’s key. The Java client hashes it with murmur2, as we do. librdkafka uses CRC32, which picks other partitions.',
    'PartitionKey, hashed with MD5.',
    'Partition key.',
  ),
  row(
    'Retention',
    'overtaken',
    describeKafkaDefault('retentionMs'),
    '24 hours. You can set up to 365 days.',
    'At most 7 days in the Standard tier, and 90 days in Premium and Dedicated.',
  ),
];
