import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { DESCRIBE_GROUP, DESCRIBE_TOPICS } from '#engine/failures/kafkaCommands.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import { QUEUE_SOURCES } from '#engine/failures/queueSources.ts';
import type { Streams } from '../../../model/types.ts';
import {
  KAFKA_COORDINATOR,
  KAFKA_OPERATIONS,
  KAFKA_TOPIC_SETTINGS,
  KAFKAJS_ERRORS,
  LIBRDKAFKA_ERRORS,
} from './sources.ts';

export const stuckPartitions = {
  'poison-blocks-partition': {
    name: 'Poison message',
    symptoms: [
      'The Kafka consumer is stuck on one offset, and logs the same exception for ever',
      'One partition is stuck and its lag grows, while the others are fine',
      'A malformed message that can’t be deserialized blocks everything behind it',
      'The listener retries a bad record in an infinite loop, even after a restart',
      'A poison pill stops the stream, and we have no dead letter topic (DLT)',
      'The Lambda function retries one Kinesis batch until it expires, and the shard is blocked',
    ],
    errorTexts: [
      {
        text: 'This error handler cannot process … directly',
        product: 'Kafka',
        source:
          'https://github.com/spring-projects/spring-kafka/blob/9fa16caf09e07ddee96897aeeeb245e22ab239b8/spring-kafka/src/main/java/org/springframework/kafka/listener/SeekUtils.java',
      },
      {
        text: 'SerializationException',
        product: 'Kafka',
        source: 'https://github.com/spring-cloud/spring-cloud-stream/issues/2256',
        isGeneric: true,
      },
      {
        text: 'Seek to current after exception',
        product: 'Kafka',
        source:
          'https://github.com/spring-projects/spring-kafka/blob/08e86606cebaabe3921a914a8adbd25106f2ce8f/spring-kafka/src/main/java/org/springframework/kafka/listener/SeekUtils.java',
      },
      {
        text: 'Record in retry and not yet recovered',
        product: 'Kafka',
        source:
          'https://github.com/spring-projects/spring-kafka/blob/9fa16caf09e07ddee96897aeeeb245e22ab239b8/spring-kafka/src/main/java/org/springframework/kafka/listener/SeekUtils.java',
      },
      {
        text: 'Error deserializing … for partition',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/00b63173cd0a2fbd80afbca85fbc97f45d84b560/clients/src/main/java/org/apache/kafka/clients/consumer/internals/CompletedFetch.java',
      },
      { text: 'Local: Value deserialization error', product: 'Kafka', source: LIBRDKAFKA_ERRORS },
      { text: 'Local: Key deserialization error', product: 'Kafka', source: LIBRDKAFKA_ERRORS },
    ],
    page: {
      group: 'stuck',
      title: 'Poison record blocks its partition',
      cause:
        'The consumer can’t deserialize or process one record, and retries it without a limit. Offsets advance only in order, so the rest of the partition waits.',
      confirm: [
        'One partition’s committed offset stands still, and the same exception repeats for that offset.',
        `Run \`${DESCRIBE_GROUP}\` twice, at least one commit interval apart. One row keeps its \`CURRENT-OFFSET\` while its \`LAG\` grows. The poison record is at that offset, or in the batch that starts there.`,
      ],
      confirmSources: [KAFKA_OPERATIONS],
      confusedWith: ['streams/max-poll-exceeded', 'streams/hot-partition', 'work-queue/poison-message'],
      fixes: ['dead-letter-topic', 'retry-topic', 'skip-record', 'share-group', 'skip-failed'],
      productNotes: [
        {
          product: 'Spring Kafka',
          check:
            'If the exception comes from a deserializer, it happens inside the poll, so the listener never sees that record.',
          fix: 'Wrap the deserializer in `ErrorHandlingDeserializer`. Only then can the error handler pass the record to a `DeadLetterPublishingRecoverer`.',
          sources: [PRODUCT_SOURCES.springKafkaSerdes],
        },
      ],
    },
    example: 'poison-record',
  },
  'consumers-stopped': {
    name: 'All consumers stopped',
    symptoms: [
      'The Kafka consumer group has no active members, and the lag keeps growing',
      'Nothing was consumed during maintenance, and events arrive late',
      'The only consumer went down, and nobody noticed for hours',
    ],
    page: 'work-queue/no-workers',
    example: 'smaller-batches',
  },
  'broker-unreachable': {
    name: 'Broker unreachable',
    symptoms: [
      'All consumers stall while a Kafka broker is down',
      'The consumer can’t reach the group coordinator, and its commits hang',
      'Nothing is consumed during a network problem between the app and the brokers',
    ],
    errorTexts: [
      {
        text: 'Broker: Coordinator not available',
        product: 'Kafka',
        source:
          'https://github.com/confluentinc/librdkafka/blob/006fc9b20f15f0468a703c72906a3d0a709c5389/src/rdkafka.c',
      },
      {
        text: 'Local: Broker transport failure',
        product: 'Kafka',
        source: 'https://github.com/confluentinc/librdkafka/issues/3253',
        isGeneric: true,
      },
      {
        text: 'Broker may not be available',
        product: 'Kafka',
        source: 'https://github.com/bitnami/charts/issues/12815',
      },
      {
        text: 'Group coordinator … is unavailable or invalid',
        product: 'Kafka',
        source: 'https://github.com/bitnami/charts/issues/12815',
        isGeneric: true,
      },
      { text: 'Local: All broker connections are down', product: 'Kafka', source: LIBRDKAFKA_ERRORS },
      {
        text: 'There is no leader for this topic-partition',
        product: 'Kafka',
        source: KAFKAJS_ERRORS,
        isGeneric: true,
      },
      { text: 'Broker: Not leader for partition', product: 'Kafka', source: LIBRDKAFKA_ERRORS, isGeneric: true },
      { text: 'fewer in-sync replicas than required', product: 'Kafka', source: KAFKAJS_ERRORS, isGeneric: true },
    ],
    page: {
      group: 'stuck',
      cause:
        'The broker or the network to it is down. Consumers can’t fetch or commit, but they continue by themselves when it’s back.',
      confirm: [
        'All clients log connection errors at the same time.',
        `Run \`${DESCRIBE_GROUP} --state\`, which names the \`COORDINATOR\`, on a consumer’s host and again next to the brokers. If it fails in both places, suspect the brokers. If it fails only on the consumer’s host, look at the network and at the addresses that the brokers advertise.`,
        `If writes are refused for too few in-sync replicas, the leader is reachable. \`${DESCRIBE_TOPICS} --under-min-isr-partitions\` lists the partitions: repair the brokers that are in \`Replicas\` but not in \`Isr\`. If none is missing, \`min.insync.replicas\` exceeds the replication factor.`,
      ],
      confirmSources: ['https://github.com/apache/kafka/pull/6224', KAFKA_TOPIC_SETTINGS, KAFKA_OPERATIONS],
      confusedWith: ['work-queue/no-workers', 'work-queue/queue-unreachable'],
      fixes: ['repair-broker'],
      productNotes: [
        {
          product: 'Celery',
          check:
            'The error has the broker’s URL. If this is your problem, you can’t connect to it from the worker’s host. On a RabbitMQ node, `rabbitmq-diagnostics check_running` fails if RabbitMQ isn’t running.',
          fix: 'Correct `broker_url`, or repair the broker. A worker gives up after `broker_connection_max_retries`, 100 by default, and then needs a restart.',
          sources: [QUEUE_SOURCES.celerySettings, PRODUCT_SOURCES.rabbitMonitoring],
        },
      ],
    },
    example: {
      untilMs: 30_000,
      parameters: {},
      script: [
        { atMs: 5_000, do: 'crash', target: 'coordinator' },
        { atMs: 12_000, do: 'restart', target: 'coordinator' },
      ],
    },
  },
  'max-poll-exceeded': {
    name: 'Max poll interval exceeded',
    symptoms: [
      'The Kafka consumer group keeps rebalancing, in an endless rebalance loop or storm',
      'The consumer processes the same batch of messages over and over, and the offset never advances',
      'A consumer is kicked out of the group when a message takes long to process',
      'The offset commit fails after slow processing, and the lag keeps growing',
      'The consumer leaves the group and stops consuming after five minutes of work',
      'Constant rebalancing and duplicates ever since a backlog built up',
      'The consumers are busy all the time, yet the group makes no progress',
    ],
    errorTexts: [
      {
        text: 'consumer poll timeout has expired',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/1eb7644349c/clients/src/main/java/org/apache/kafka/clients/consumer/internals/AbstractCoordinator.java#L1148',
      },
      {
        text: 'Application maximum poll interval',
        product: 'Kafka',
        source: 'https://github.com/confluentinc/librdkafka/blob/4c3b017c3/src/rdkafka_cgrp.c#L5704',
      },
      {
        text: 'Maximum application poll interval (max.poll.interval.ms) exceeded',
        product: 'Kafka',
        source:
          'https://github.com/confluentinc/librdkafka/blob/006fc9b20f15f0468a703c72906a3d0a709c5389/src/rdkafka.c',
      },
      {
        text: 'Local_MaxPollExceeded',
        product: 'Kafka',
        source: 'https://github.com/confluentinc/confluent-kafka-dotnet/issues/1220',
      },
      {
        text: 'CommitFailedException',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/1eb7644349c/clients/src/main/java/org/apache/kafka/clients/consumer/CommitFailedException.java',
        isGeneric: true,
      },
      {
        text: 'Commit cannot be completed since the group has already rebalanced',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/1eb7644349c/clients/src/main/java/org/apache/kafka/clients/consumer/CommitFailedException.java#L36',
      },
      {
        text: 'consumer is not part of an active group',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/1eb7644349c/clients/src/main/java/org/apache/kafka/clients/consumer/internals/ConsumerCoordinator.java#L1281',
      },
      { text: 'failed to transition from epoch', product: 'Kafka', source: KAFKA_COORDINATOR },
    ],
    settings: ['maxPollIntervalMs', 'maxPollRecords'],
    page: {
      group: 'stuck',
      cause:
        'A consumer must call poll again within `max.poll.interval.ms`, 5 min by default, or it leaves the group. Its commit then fails, and the next owner of the partition fetches the same records. If those take too long again, the group rebalances for ever and makes no progress.',
      confirm: [
        'The time between two polls reaches the max poll interval just before each rebalance.',
        'In Java, the consumer’s metric `time-between-poll-max` reaches that interval, but only after the next poll. Until then, `last-poll-seconds-ago` keeps rising. To estimate the worst case, multiply `max.poll.records` (500 by default) by the time your slowest record takes: 0.6 s each is enough to reach the limit.',
        `Run \`${DESCRIBE_GROUP}\` twice, some minutes apart. If the group is in a rebalance loop, \`CURRENT-OFFSET\` stays the same while \`CONSUMER-ID\` usually changes.`,
      ],
      confirmSources: [
        'https://github.com/apache/kafka/blob/16b5b03cef/clients/src/main/java/org/apache/kafka/clients/consumer/internals/metrics/KafkaConsumerMetrics.java',
      ],
      confusedWith: [
        'streams/session-too-short',
        'streams/poison-blocks-partition',
        'streams/restart-rebalances',
        'streams/zombie-consumer',
      ],
      fixes: ['smaller-batch', 'longer-poll-interval', 'bound-handler', 'idempotent'],
    },
    example: 'rebalance-loop',
  },
  'blocked-handler': {
    name: 'The handler waits for its storage',
    symptoms: [
      'The Kafka consumer hangs while the database is down',
      'A downstream outage makes the lag grow, and then the group starts to rebalance',
      'The listener blocks on a call that never answers, and stops polling',
    ],
    page: 'streams/max-poll-exceeded',
    example: {
      untilMs: 30_000,
      parameters: {},
      script: [
        { atMs: 5_000, do: 'crash', target: 'result-store' },
        { atMs: 12_000, do: 'restart', target: 'result-store' },
      ],
    },
  },
  'crash-detection': {
    name: 'Partitions wait for the session timeout',
    symptoms: [
      'After a Kafka consumer is killed, nobody reads its partitions for 45 seconds',
      'It takes long until another consumer takes over from a crashed one',
      'Some partitions stall after a pod is OOMKilled, then recover by themselves',
    ],
    errorTexts: [
      {
        text: 'has failed, removing it from the group',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/01394d939a2f9caabfbad975d67c4b262d046efb/core/src/main/scala/kafka/coordinator/group/GroupCoordinator.scala',
      },
      {
        text: 'on heartbeat expiration',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/01394d939a2f9caabfbad975d67c4b262d046efb/core/src/main/scala/kafka/coordinator/group/GroupCoordinator.scala',
      },
      {
        text: 'fenced from the group because the member session expired',
        product: 'Kafka',
        source: KAFKA_COORDINATOR,
        isGeneric: true,
      },
    ],
    page: {
      group: 'stuck',
      cause:
        'A consumer that is killed, or a static member that stops, doesn’t leave its group. Nobody reads its partitions until its session expires.',
      confirm: [
        'The stall lasts `session.timeout.ms`, 45 s by default, and ends with a rebalance.',
        'Check that the removed consumer’s process really ended. If it kept running, its heartbeats were late, and a lower session timeout makes that worse.',
      ],
      confusedWith: [
        'streams/lease-takeover',
        'streams/slow-rebalance',
        'streams/session-too-short',
        'streams/zombie-consumer',
      ],
      fixes: ['shorter-session', 'remove-static-member', 'dynamic-members'],
    },
    example: 'idempotent-consumer',
  },
  'static-member-gone': {
    name: 'Partitions wait for a stopped static member',
    symptoms: [
      'After we scaled down, some Kafka partitions were not consumed for minutes',
      'A consumer shut down cleanly, but still shows as a member of the group',
      'With static membership, there is no rebalance when a pod is removed',
    ],
    page: 'streams/crash-detection',
    example: {
      untilMs: 30_000,
      parameters: { consumers: 3, staticMembers: true, sessionTimeoutMs: 10_000 },
      script: [{ atMs: 5_000, do: 'set', parameter: 'consumers', value: 2 }],
    },
  },
  'lease-takeover': {
    name: 'Partitions wait for a lease to expire',
    symptoms: [
      'After an Event Hubs processor crashes, nobody reads its partitions for two minutes',
      'It takes long until another KCL worker takes over the shards of a killed one',
      'Some Event Hubs partitions stall after a restart, then recover by themselves',
    ],
    page: {
      group: 'stuck',
      cause:
        'An Event Hubs processor or a KCL worker stopped without releasing its leases. The others may take its partitions only when the leases have expired.',
      confirm: [
        'The stall lasts about as long as a lease takes to expire, and the stopped instance is still listed as the owner.',
        'In the KCL’s lease table, `leaseOwner` names the stopped worker, and `leaseCounter` stands still. The wait depends on `failoverTimeMillis`, which is 10 s by default. For Event Hubs, it depends on `PartitionOwnershipExpirationInterval`.',
      ],
      confirmSources: [
        'https://github.com/awslabs/amazon-kinesis-client/blob/024eb86e/amazon-kinesis-client/src/main/java/software/amazon/kinesis/leases/dynamodb/DynamoDBLeaseSerializer.java',
        'https://github.com/awslabs/amazon-kinesis-client/blob/024eb86e/amazon-kinesis-client/src/main/java/software/amazon/kinesis/leases/LeaseManagementConfig.java',
      ],
      confusedWith: ['streams/crash-detection', 'streams/lease-stolen'],
      fixes: ['stop-cleanly', 'shorter-lease'],
    },
    example: 'defaults-event-hubs',
  },
} as const satisfies FailureTexts<Streams>['failures'];
