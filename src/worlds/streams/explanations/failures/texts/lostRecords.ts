import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { DESCRIBE_TOPICS } from '#engine/failures/kafkaCommands.ts';
import type { Streams } from '../../../model/types.ts';
import {
  KAFKA_FETCH_METRICS,
  KAFKA_TOPIC_SETTINGS,
  KAFKAJS_ERRORS,
  KCL_PROCESS_TASK,
  LIBRDKAFKA_ERRORS,
  LIBRDKAFKA_SETTINGS,
  SPRING_FAILED_RECORDS,
} from './sources.ts';

export const lostRecords = {
  'log-lost': {
    name: 'Log without replicas',
    symptoms: [
      'The topic is empty after the Kafka broker’s disk was replaced',
      'Acknowledged messages vanished when the broker came back without its volume',
      'We lost a broker with replication factor 1, and its partitions are gone',
      'Confirmed records disappeared after an unclean leader election',
    ],
    errorTexts: [{ text: 'Local: Partition log truncation detected', product: 'Kafka', source: LIBRDKAFKA_ERRORS }],
    page: {
      group: 'lost',
      title: 'Topic without replicas',
      cause:
        'The partition had only one copy, or the producer got its acknowledgement before a second broker had the record. Losing that broker’s disk loses acknowledged records.',
      confirm: [
        `\`${DESCRIBE_TOPICS}\` shows a replication factor of 1, the producer doesn’t use \`acks=all\`, or \`min.insync.replicas\` is 1, which is the default.`,
        'Also look for `unclean.leader.election.enable=true`. With that setting, even a replicated topic can lose records, because a replica that lacks them may become the leader.',
      ],
      confirmSources: [KAFKA_TOPIC_SETTINGS],
      confusedWith: ['streams/offset-out-of-range', 'work-queue/unconfirmed-publish'],
      fixes: ['keep-replicas', 'clean-elections'],
    },
    example: {
      untilMs: 15_000,
      parameters: { itemCount: 12 },
      script: [
        { atMs: 4_000, do: 'stopAll' },
        { atMs: 9_000, do: 'crash', target: 'broker' },
        { atMs: 10_000, do: 'wipeDisk', target: 'broker' },
        { atMs: 11_000, do: 'restart', target: 'broker' },
      ],
    },
  },
  'offset-out-of-range': {
    name: 'Offset out of range',
    symptoms: [
      'Kafka messages are missing after the consumer was down over the weekend',
      'The consumer skipped its backlog and jumped to the latest offset, and the lag suddenly dropped to zero',
      'Records expired and were deleted by retention before we consumed them',
      'There is a gap in the data after a long outage of the consumer group',
      'Kinesis or Event Hubs data was trimmed before it was read, and the reader restarted at TRIM_HORIZON',
      'We deleted and recreated the event hub, and now its function or processor fails at the old checkpoint',
    ],
    errorTexts: [
      {
        text: 'Broker: Offset out of range',
        product: 'Kafka',
        source:
          'https://github.com/confluentinc/librdkafka/blob/006fc9b20f15f0468a703c72906a3d0a709c5389/src/rdkafka.c',
      },
      {
        text: 'is out of range for partition',
        product: 'Kafka',
        source: 'https://github.com/spring-projects/spring-kafka/issues/1493',
      },
      {
        text: 'OffsetOutOfRangeException',
        product: 'Kafka',
        source: 'https://github.com/metatron-app/metatron-discovery/issues/1318',
      },
      {
        text: 'Offsets out of range with no configured reset policy',
        product: 'Kafka',
        source: 'https://github.com/metatron-app/metatron-discovery/issues/1318',
      },
      { text: 'The requested offset is not within the range of offsets', product: 'Kafka', source: KAFKAJS_ERRORS },
      {
        text: 'The supplied offset … is invalid. The last offset in the system is',
        product: 'Event Hubs',
        source: 'https://github.com/Azure/azure-sdk-for-python/issues/30931',
      },
    ],
    settings: ['retentionMs', 'offsetReset'],
    page: {
      group: 'lost',
      title: 'Offset out of range, or reset past unread records',
      cause:
        'Retention deleted records before the group read them, or somebody moved its offsets forward. With `auto.offset.reset=latest`, the default, a consumer whose offset was deleted also skips everything that is still in the log. An offset can also point past the end, because a recreated event hub starts its offsets again while the old checkpoints remain.',
      confirm: [
        'The committed offset jumped forward, to the oldest record or to the end, without any processing.',
        'In Java, `records-lead-min` is the consumer’s distance from the oldest record. If retention was the cause and the consumer was running, you’ll see that this metric fell towards zero before the jump.',
      ],
      confirmSources: [KAFKA_FETCH_METRICS],
      confusedWith: ['streams/commit-before-processing', 'work-queue/retention-expiry'],
      fixes: ['longer-retention', 'reset-before-gap', 'reset-earliest'],
      productNotes: [
        {
          product: 'Event Hubs',
          check:
            'If the error’s supplied offset is higher than its last offset, find out whether the hub was recreated or failed over. Also check that the readers use the right hub and checkpoint container.',
          fix: 'If the hub was recreated, stop the readers, delete the checkpoint blobs of that hub and consumer group, and start the readers again. Azure Functions keeps these blobs in the container `azure-webjobs-eventhub`. Without a checkpoint, a reader begins at its configured initial position, so it may repeat or skip events.',
          sources: [
            'https://github.com/Azure/azure-sdk-for-net/issues/53741',
            'https://github.com/Azure/azure-sdk-for-java/issues/28990',
          ],
        },
      ],
    },
    example: 'overtaken',
  },
  'reset-skips-records': {
    name: 'Offsets reset past unread records',
    symptoms: [
      'Events are missing since somebody reset the consumer group to latest',
      'We moved the offsets forward to clear the lag, and now there is a gap',
      'After a seek to the end of the topic, the backlog was never processed',
    ],
    page: 'streams/offset-out-of-range',
    example: {
      untilMs: 20_000,
      parameters: {},
      script: [
        { atMs: 4_000, do: 'stopAll', forMs: 6_000 },
        { atMs: 9_000, do: 'resetOffsets', offset: 100 },
      ],
    },
  },
  'failed-record-skipped': {
    name: 'Failed record skipped',
    symptoms: [
      'The Kafka listener throws an exception, and the message is never seen again',
      'We catch and log errors in the consumer, and some events are silently dropped',
      'The offset is committed although the handler failed, so the record is not retried',
    ],
    errorTexts: [
      { text: 'Backoff … exhausted for', product: 'Kafka', source: SPRING_FAILED_RECORDS },
      { text: 'Application processRecords() threw an exception', product: 'Kinesis', source: KCL_PROCESS_TASK },
      { text: 'Skipping over the following data records', product: 'Kinesis', source: KCL_PROCESS_TASK },
    ],
    page: {
      group: 'lost',
      cause:
        'The handler catches an exception, and the consumer commits the offset anyway. A consumer group doesn’t offer redelivery of single records, so nothing tries that record again. Spring Kafka’s default error handler skips a record after ten attempts.',
      confirm: [
        'The log has an exception for each missing record, and the committed offset is past it.',
        'Spring Kafka’s default error handler logs `exhausted for`. The KCL logs `Skipping over` and skips the whole batch if `processRecords` throws. You won’t see either line if your own code catches the exception.',
      ],
      confirmSources: [SPRING_FAILED_RECORDS, KCL_PROCESS_TASK],
      confusedWith: ['streams/commit-before-processing', 'streams/poison-blocks-partition'],
      fixes: ['retry-in-place', 'dead-letter-topic'],
      productNotes: [
        {
          product: 'Kinesis',
          fix: 'Catch each record’s exception inside `processRecords`. Retry it there, or save it to a queue of your own, before you checkpoint.',
          sources: [KCL_PROCESS_TASK],
        },
      ],
    },
    example: { untilMs: 20_000, parameters: { poisonItems: [8], onFailure: 'skip' } },
  },
  'commit-before-processing': {
    name: 'At-most-once: commit before processing',
    symptoms: [
      'Kafka messages are lost when a consumer crashes or its pod is killed',
      'The lag is zero, but some events were never processed',
      'With auto commit, the message in progress does not come back after a restart',
      'The Confluent .NET or librdkafka consumer skips a message after a crash, unless we call StoreOffset ourselves',
      'The checkpoint moved past records that never reached the database',
    ],
    settings: ['commit'],
    page: {
      group: 'lost',
      title: 'Offset committed before processing (at-most-once)',
      cause:
        'The offset is committed, often by auto-commit in the background, while the record is still being processed or waits in memory. After a crash or a rebalance, the next owner starts after that record. Confluent’s .NET client can do this with its defaults, and so can Java’s client if the records go to another thread.',
      confirm: [
        'The missing records lie just below the committed offset at the time of a restart, and no exception names them.',
        'You’ll often find that `enable.auto.commit` is on. Confluent’s .NET, Python and Go clients then commit every record they have returned to you, even if you haven’t finished it, unless `enable.auto.offset.store` is `false`.',
      ],
      confirmSources: [LIBRDKAFKA_SETTINGS],
      confusedWith: ['streams/failed-record-skipped', 'streams/offset-out-of-range'],
      fixes: ['commit-after', 'offset-with-result'],
    },
    example: 'commit-first',
  },
  'key-breaks-order': {
    name: 'Order holds only within a partition',
    symptoms: [
      'Kafka events for the same customer are processed out of order',
      'The update arrives before the create, and an older state overwrites a newer one',
      'Message ordering broke when we went from one partition to several',
      'Events are in the wrong sequence since we produce with a random key, or without one',
      'The same key lands in different partitions, depending on which service produced it',
    ],
    page: {
      group: 'wrong',
      cause:
        'Records keep their order only inside one partition. If events for one entity have different keys or no key, they can go to different partitions and be processed side by side. One key can also be split if you add partitions or if producers hash it differently, as Java’s client and Confluent’s .NET client do by default.',
      confirm: [
        'The events that swapped places are in different partitions.',
        'Log each record’s key and partition. You’ll see different or missing keys for one entity, or the same key in several partitions. If it’s the same key, check whether the producers use a different `partitioner`: librdkafka’s default is `consistent_random`, and `murmur2_random` matches Java’s.',
      ],
      confirmSources: [LIBRDKAFKA_SETTINGS],
      confusedWith: ['streams/retry-breaks-order'],
      fixes: ['key-by-entity'],
    },
    example: 'finer-key',
  },
  'retry-breaks-order': {
    name: 'Retry topic breaks the order',
    symptoms: [
      'A retried message is processed after newer ones with the same key',
      'Events are out of order since we added RetryableTopic or non-blocking retries',
      'A failed event comes back later, and overwrites newer data',
    ],
    page: {
      group: 'wrong',
      cause:
        'A failed record waits in a retry topic while later records with the same key are processed. When the failed record returns, it overwrites newer data.',
      confirm: [
        'The late event came from the retry topic, while the others came from the same partition of the main topic.',
        'With Spring Kafka, the late record has the header `retry_topic-attempts`.',
      ],
      confirmSources: [
        'https://github.com/spring-projects/spring-kafka/blob/3f3cf7d88/spring-kafka/src/main/java/org/springframework/kafka/retrytopic/RetryTopicHeaders.java',
      ],
      confusedWith: ['streams/key-breaks-order'],
      fixes: ['retry-in-place', 'version-records'],
    },
    example: 'retry-topic',
  },
  'transient-dead-lettered': {
    name: 'Transient failures become dead letters',
    symptoms: [
      'Valid Kafka messages end up in the dead letter topic after a brief error',
      'Records from the DLT work fine when we replay them',
      'One hiccup of the database sends events to the dead letter topic without a retry',
    ],
    page: 'work-queue/too-few-attempts',
    example: { untilMs: 20_000, parameters: { poisonItems: [8], poisonFailures: 1, onFailure: 'deadLetter' } },
  },
  'dead-lettered-poison': {
    name: 'Poison message, set aside',
    symptoms: [
      'Records keep arriving in the Kafka dead letter topic',
      'An event went to the DLT, and fails again when we replay it',
      'The stream goes on, but one malformed record was never processed',
    ],
    page: 'work-queue/dead-lettered-poison',
    example: { untilMs: 20_000, parameters: { poisonItems: [8], onFailure: 'deadLetter' } },
  },
} as const satisfies FailureTexts<Streams>['failures'];
