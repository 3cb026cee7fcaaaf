import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { DESCRIBE_GROUP } from '#engine/failures/kafkaCommands.ts';
import type { Streams } from '../../../model/types.ts';
import { KAFKA_ERRORS, KAFKA_OPERATIONS, KAFKAJS_ERRORS, KCL_LEASE_RENEWER, LIBRDKAFKA_SETTINGS } from './sources.ts';

export const duplicates = {
  'write-retried': {
    name: 'Retried write takes effect twice',
    symptoms: [
      'Duplicate rows, although the Kafka consumer read each message only once',
      'The consumer’s write to the database timed out, but both it and the retry went through',
      'The sink gets duplicates when it is slow, without any rebalance',
    ],
    page: 'replicated-queue/retry-duplicates',
    example: {
      untilMs: 15_000,
      parameters: {},
      script: [{ atMs: 5_000, do: 'pause', target: 'result-store', forMs: 2_500 }],
    },
  },
  redelivery: {
    name: 'At-least-once delivery',
    symptoms: [
      'Kafka messages are processed twice after a consumer crashes or restarts',
      'We get duplicate events after a rebalance',
      'The consumer reads the last few records again, from its last committed offset or checkpoint',
      'commitSync after each batch still gives duplicates, and we want exactly once',
      'Event Hubs or Kinesis delivers events again that we had already handled',
      'The same events are consumed again after every deployment',
    ],
    settings: ['autoCommitMs'],
    page: {
      group: 'twice',
      title: 'Records repeated since the last commit',
      cause:
        'A consumer that takes over a partition starts at the last committed offset or checkpoint. Everything that the previous owner processed after that point is processed again.',
      confirm: [
        'The duplicates are a run of consecutive offsets, right after a restart or a rebalance.',
        'The duplicates span up to about one commit interval: `auto.commit.interval.ms` (5 s by default), or the time between your own commits. A much longer span means that commits were failing, or the offsets were reset.',
      ],
      confirmSources: [LIBRDKAFKA_SETTINGS],
      confusedWith: ['streams/zombie-consumer', 'streams/lease-stolen', 'streams/replay'],
      fixes: ['idempotent', 'offset-with-result', 'commit-more-often', 'commit-first'],
    },
    example: 'crash-before-commit',
  },
  replay: {
    name: 'Replay from an offset',
    symptoms: [
      'The consumer reads the whole Kafka topic again from the beginning',
      'Old events were reprocessed after we reset the offsets or changed the group id',
      'We rewound the consumer group, and customers got old notifications again',
      'How to seek back and replay a stream without duplicate rows',
      'After some idle days, the restarted consumer starts over at offset zero',
    ],
    errorTexts: [
      {
        text: 'Assignments can only be reset if the group',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/06603ced2bc57c0b2cd62c93ae0a1c925c782c81/tools/src/main/java/org/apache/kafka/tools/consumer/group/ConsumerGroupCommand.java',
      },
      {
        text: 'no previously committed offset available',
        product: 'Kafka',
        source: 'https://github.com/confluentinc/librdkafka/issues/1370',
        isGeneric: true,
      },
    ],
    page: {
      group: 'twice',
      title: 'Topic is read again from the start',
      cause:
        'Either somebody reset the group’s committed offsets, or the group has none because it never commits, its id changed or the offsets expired. With `auto.offset.reset=earliest`, the group then reads all retained records again. With `latest`, it would skip the unread ones instead.',
      confirm: [
        'The consumed offsets jump back by far more than one commit interval.',
        'If it happens at every start, look for `enable.auto.commit=false` without a call that commits. `StoreOffset` alone keeps the offset only in memory.',
        'Otherwise, you may find that `group.id` changed, or that the group was stopped for longer than the brokers’ `offsets.retention.minutes`. To reset offsets on purpose, stop the group’s consumers first.',
      ],
      confirmSources: [LIBRDKAFKA_SETTINGS, 'https://github.com/confluentinc/librdkafka/issues/1442'],
      confusedWith: ['streams/redelivery', 'streams/offset-out-of-range'],
      fixes: ['start-committing', 'put-offsets-back', 'idempotent', 'offset-with-result'],
    },
    example: 'replay',
  },
  'zombie-consumer': {
    name: 'Zombie consumer',
    symptoms: [
      'Two Kafka consumers process the same partition at the same time',
      'After a long GC pause, the old consumer still writes although its partitions were reassigned',
      'A frozen consumer wakes up, its commit is rejected, and we get duplicates',
      'The commit fails with an illegal generation or an unknown member id after a network blip',
    ],
    errorTexts: [
      {
        text: 'Broker: Unknown member',
        product: 'Kafka',
        source:
          'https://github.com/confluentinc/librdkafka/blob/006fc9b20f15f0468a703c72906a3d0a709c5389/src/rdkafka.c',
        isGeneric: true,
      },
      {
        text: 'UNKNOWN_MEMBER_ID',
        product: 'Kafka',
        source:
          'https://github.com/confluentinc/librdkafka/blob/006fc9b20f15f0468a703c72906a3d0a709c5389/src/rdkafka.c',
        isGeneric: true,
      },
      {
        text: 'ILLEGAL_GENERATION',
        product: 'Kafka',
        source:
          'https://github.com/confluentinc/librdkafka/blob/006fc9b20f15f0468a703c72906a3d0a709c5389/src/rdkafka.c',
        isGeneric: true,
      },
      {
        text: 'Broker: Specified group generation id is not valid',
        product: 'Kafka',
        source:
          'https://github.com/confluentinc/librdkafka/blob/006fc9b20f15f0468a703c72906a3d0a709c5389/src/rdkafka.c',
        isGeneric: true,
      },
      {
        text: 'Local: Erroneous state',
        product: 'Kafka',
        source:
          'https://github.com/confluentinc/librdkafka/blob/006fc9b20f15f0468a703c72906a3d0a709c5389/src/rdkafka.c',
        isGeneric: true,
      },
      {
        text: 'Local: Group partition assignment lost',
        product: 'Kafka',
        source:
          'https://github.com/confluentinc/librdkafka/blob/006fc9b20f15f0468a703c72906a3d0a709c5389/src/rdkafka.c',
        isGeneric: true,
      },
      { text: 'FencedMemberEpochException', product: 'Kafka', source: KAFKA_ERRORS, isGeneric: true },
      {
        text: 'The coordinator is not aware of this member',
        product: 'Kafka',
        source: KAFKAJS_ERRORS,
        isGeneric: true,
      },
      {
        text: 'Producer attempted an operation with an old epoch',
        product: 'Kafka',
        source: KAFKAJS_ERRORS,
        isGeneric: true,
      },
      {
        text: 'ProducerFencedException',
        product: 'Kafka',
        source:
          'https://github.com/confluentinc/kafka/blob/606990486a/clients/src/main/java/org/apache/kafka/common/protocol/Errors.java',
        isGeneric: true,
      },
    ],
    page: {
      group: 'twice',
      cause:
        'A consumer was frozen or cut off for longer than its session, and its partitions went to another member. It still finishes the records that it holds, so two consumers write at the same time.',
      confirm: [
        'Two members log the same offsets at overlapping times, and the old one’s commit is rejected.',
        `\`${DESCRIBE_GROUP} --members --verbose\` shows who owns the partition now. Look in the other consumer’s log for a gap or an outage longer than its session.`,
      ],
      confirmSources: [KAFKA_OPERATIONS],
      confusedWith: ['streams/max-poll-exceeded', 'streams/redelivery'],
      fixes: ['offset-with-result', 'idempotent', 'longer-session'],
    },
    example: 'zombie',
  },
  'lease-stolen': {
    name: 'Lease stolen by another consumer',
    symptoms: [
      'We get duplicate Kinesis records whenever a worker is added, although nothing crashed',
      'Event Hubs events are processed twice after a scale-out or a deploy',
      'The checkpoint fails because another instance has taken the shard or partition',
      'Partition ownership changes frequently, although the number of processors is constant',
    ],
    errorTexts: [
      {
        text: "instance doesn't hold the lease for this shard",
        product: 'Kinesis',
        source:
          'https://github.com/awslabs/amazon-kinesis-client/blob/0a6a33308a16812a045acdf12fb07bd8f3a99c17/amazon-kinesis-client/src/main/java/software/amazon/kinesis/checkpoint/dynamodb/DynamoDBCheckpointer.java',
      },
      {
        text: 'New receiver … with higher epoch',
        product: 'Event Hubs',
        source: 'https://github.com/Azure/azure-sdk-for-java/issues/12483',
      },
      { text: 'lost lease with key', product: 'Kinesis', source: KCL_LEASE_RENEWER },
      {
        text: 'ReceiverDisconnectedException',
        product: 'Event Hubs',
        source: 'https://github.com/Azure/azure-event-hubs-java/issues/105',
      },
      {
        text: 'with a higher epoch … already exists',
        product: 'Event Hubs',
        source: 'https://github.com/Azure/azure-event-hubs-spark/issues/496',
      },
      {
        text: 'LeaseLostException',
        product: 'Event Hubs',
        source: 'https://github.com/Azure/Azure-Functions/issues/978',
        isGeneric: true,
      },
    ],
    page: {
      group: 'twice',
      title: 'Partition lease moves to another consumer',
      cause:
        'Event Hubs processors and the KCL balance the load by moving leases between instances, and a lease also expires during a freeze. The new owner starts at the last checkpoint, and the old owner may still be processing.',
      confirm: [
        'The duplicates follow a scale-out, a deploy or a freeze, and the old owner logs that it lost the partition.',
        'The KCL’s metric `LostLeases` rises when the old owner fails to renew a lease. If Event Hubs partitions move while the instances stay the same, look for a `PartitionOwnershipExpirationInterval` that is less than three times `LoadBalancingUpdateInterval`, or for another application that uses the same consumer group.',
      ],
      confirmSources: [
        KCL_LEASE_RENEWER,
        'https://github.com/Azure/azure-sdk-for-net/issues/45225',
        'https://github.com/Azure/azure-sdk-for-net/pull/31586',
      ],
      confusedWith: ['streams/redelivery', 'streams/lease-takeover'],
      fixes: ['idempotent', 'offset-with-result', 'renew-sooner'],
    },
    example: 'lease-stolen',
  },
  'lease-expired': {
    name: 'Lease expires under a live consumer',
    symptoms: [
      'A Kinesis worker loses its leases after a long GC pause, and records are processed twice',
      'Event Hubs partitions keep moving between processors that are all healthy',
      'Two KCL workers process the same shard after DynamoDB was unreachable',
    ],
    page: 'streams/lease-stolen',
    example: {
      untilMs: 30_000,
      parameters: { ownership: 'leases', consumers: 1, commit: 'auto' },
      script: [{ atMs: 9_000, do: 'pause', target: 'consumer-1', forMs: 7_000 }],
    },
  },
} as const satisfies FailureTexts<Streams>['failures'];
