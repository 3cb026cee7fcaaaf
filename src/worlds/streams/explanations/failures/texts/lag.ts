import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { DESCRIBE_GROUP } from '#engine/failures/kafkaCommands.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import type { Streams } from '../../../model/types.ts';
import { KAFKA_FETCH_METRICS, KAFKA_OPERATIONS, KINESIS_METRICS } from './sources.ts';

export const lag = {
  burst: {
    name: 'One burst delays everything behind it',
    symptoms: [
      'The Kafka lag spikes after a bulk import, then slowly drains',
      'A backfill floods the topic, and its last events wait for a long time',
      'The consumers need ages to catch up after the nightly batch is published',
    ],
    page: 'work-queue/burst',
    example: { untilMs: 30_000, parameters: { arrivalRatePerSecond: 50, itemCount: 40 } },
  },
  queueing: {
    name: 'Ordinary queueing',
    symptoms: [
      'The Kafka consumer group keeps up on average, but some records wait much longer than others',
      'Records bunch up briefly on a different consumer each time',
    ],
    page: 'work-queue/queueing',
    example: {
      untilMs: 60_000,
      speed: 2,
      parameters: {
        key: 'photo',
        consumers: 3,
        partitions: 6,
        arrivalRatePerSecond: 1.5,
        processingMs: 1_200,
        maxPollRecords: 1,
        linkMs: 20,
        maxWaitMs: 4_000,
      },
    },
  },
  'consumer-lag': {
    name: 'Too few consumers',
    symptoms: [
      'The Kafka consumer lag keeps growing on all partitions',
      'The consumers can’t keep up with the producers, and fall further and further behind',
      'Events are processed hours late at peak traffic',
      'The Kinesis iterator age or MillisBehindLatest rises steadily',
    ],
    page: {
      group: 'backlog',
      title: 'Consumer lag: too few consumers',
      cause:
        'Records are produced faster than the group processes them. Each consumer has several partitions, and is busy all the time.',
      confirm: [
        'The lag rises on all partitions, even though the committed offsets advance steadily.',
        `Run \`${DESCRIBE_GROUP}\` twice, several commits apart. You’ll see that both \`CURRENT-OFFSET\` and \`LAG\` have risen in every row.`,
        'Rule out throttling, which more consumers can’t fix: Java’s `fetch-throttle-time-avg` and Kinesis’s `ReadProvisionedThroughputExceeded` should be 0.',
      ],
      confirmSources: [KAFKA_OPERATIONS, KAFKA_FETCH_METRICS, KINESIS_METRICS],
      confusedWith: [
        'streams/too-few-partitions',
        'streams/hot-partition',
        'streams/max-poll-exceeded',
        'streams/uncommitted-lag',
      ],
      fixes: ['more-consumers', 'cheaper-records', 'share-group'],
    },
    example: {
      untilMs: 40_000,
      speed: 2,
      parameters: { consumers: 2, partitions: 6, arrivalRatePerSecond: 3, processingMs: 700 },
    },
  },
  'too-few-partitions': {
    name: 'Partitions limit parallelism',
    symptoms: [
      'We added Kafka consumers, but the throughput didn’t go up',
      'Some consumers are idle and get no messages, while the lag grows',
      'New pods join the group, but stay unassigned',
      'Scaling out doesn’t help, because we have more consumers than partitions or shards',
      'Only one instance receives events, however many we start',
    ],
    errorTexts: [
      {
        text: 'No activities assigned',
        product: 'Kinesis',
        source:
          'https://github.com/awslabs/amazon-kinesis-client/blob/024eb86e/amazon-kinesis-client/src/main/java/software/amazon/kinesis/coordinator/Scheduler.java',
        isGeneric: true,
      },
    ],
    settings: ['partitions'],
    page: {
      group: 'backlog',
      names: ['share group', 'share groups'],
      cause:
        'Each partition is read by only one consumer in a group. If you have more consumers than partitions, the extra ones get nothing.',
      confirm: [`\`${DESCRIBE_GROUP} --members\` lists members with no partitions.`],
      confusedWith: ['streams/hot-partition', 'streams/backlog-in-old-shards'],
      fixes: ['cheaper-records', 'more-partitions', 'share-group'],
      productNotes: [
        {
          product: 'Kinesis',
          check: 'You have more workers than the `OpenShardCount` in `DescribeStreamSummary`.',
          fix: 'Add shards to a provisioned stream with `UpdateShardCount`. The backlog stays in the old ones. Share groups are only for Kafka.',
          sources: [PRODUCT_SOURCES.kinesisApi],
        },
      ],
    },
    example: 'six-consumers',
  },
  'hot-partition': {
    name: 'Hot partition',
    symptoms: [
      'One Kafka partition has a huge lag, while the others have none',
      'One consumer is at full load, and the rest are idle',
      'One big customer or tenant delays everybody on the same partition, and more consumers don’t help',
      'The partitions are skewed: a hot key gets most of the traffic',
      'One Kinesis shard is hot, and its iterator age keeps rising',
      'Kinesis throttles PutRecords, although the stream is far below its total capacity',
    ],
    errorTexts: [
      {
        text: 'Rate exceeded for shard',
        product: 'Kinesis',
        source: 'https://github.com/zendesk/maxwell/pull/548',
        isGeneric: true,
      },
    ],
    page: {
      group: 'backlog',
      cause:
        'One key has a large share of the traffic, and all its records go to one partition. That partition’s consumer falls behind, and more consumers can’t help it.',
      confirm: [
        'One partition receives far more records than the others, and its offset still advances.',
        `Run \`${DESCRIBE_GROUP}\` twice. One partition’s \`LOG-END-OFFSET\` grows much faster than the others.`,
        'In Kinesis, turn on the shard-level metrics `IncomingRecords` and `WriteProvisionedThroughputExceeded`, and look for one shard far above the rest. If `ReadProvisionedThroughputExceeded` rises on all shards instead, a finer key won’t help: the readers share five calls and 2 MB per second for each shard.',
      ],
      confirmSources: [KAFKA_OPERATIONS, KINESIS_METRICS, PRODUCT_SOURCES.kinesisApi],
      confusedWith: ['streams/poison-blocks-partition', 'streams/slow-consumer', 'streams/backlog-in-old-shards'],
      fixes: ['finer-key', 'finer-key-and-consumers'],
    },
    example: 'hot-key',
  },
  'slow-consumer': {
    name: 'One slow consumer',
    symptoms: [
      'All partitions of one Kafka consumer lag, although the traffic is even',
      'One pod consumes much more slowly than the others, and keeps its partitions',
      'The lag goes away when we restart one particular consumer',
    ],
    page: {
      group: 'backlog',
      cause:
        'One instance is slowed by its host, by CPU throttling or by garbage collection. It is alive, so it keeps its partitions or jobs.',
      confirm: [
        'The lag follows one instance, not one key, and moves when its partitions move.',
        `In \`${DESCRIBE_GROUP}\`, the rows with a high \`LAG\` have the same \`HOST\`. If CPU throttling is the cause, that container’s \`container_cpu_cfs_throttled_periods_total\` rises faster than the others’.`,
      ],
      confirmSources: [
        KAFKA_OPERATIONS,
        'https://github.com/google/cadvisor/blob/a52ec5d60c/docs/storage/prometheus.md',
      ],
      confusedWith: ['streams/hot-partition', 'distribution/slow-backend'],
      fixes: ['replace-slow-consumer'],
    },
    example: {
      untilMs: 40_000,
      speed: 2,
      parameters: {},
      script: [{ atMs: 4_000, do: 'slow', target: 'consumer-1', factor: 5 }],
    },
  },
  'batch-too-small': {
    name: 'A round trip for every record',
    symptoms: [
      'Kafka throughput dropped since we commit synchronously after each message',
      'The consumer is slow and falls behind, although the handler is fast and the CPU is idle',
      'The lag grows since each poll returns only one record',
      'An Event Hubs processor checkpoints after every event, and waits for Blob Storage each time',
      'A Kinesis (KCL) reader is slow, and waits for DynamoDB to save a checkpoint after each record',
    ],
    page: {
      group: 'backlog',
      cause:
        'The consumer waits after each record, to commit its offset, save a checkpoint or fetch the next record. The round trips take longer than the work.',
      confirm: [
        'The throughput per consumer is about one record per round trip, and the CPU is idle.',
        'In Java, `commit-sync-time-ns-total` grows by more than 500 million nanoseconds per second if the consumer spends most of its time committing. If it waits for fetches instead, `records-per-request-avg` is near 1 despite the lag.',
      ],
      confirmSources: ['https://docs.confluent.io/platform/current/kafka/consumer-metrics.html', KAFKA_FETCH_METRICS],
      confusedWith: ['streams/consumer-lag'],
      fixes: ['commit-less-often', 'larger-batch'],
      productNotes: [
        {
          product: 'Event Hubs',
          check:
            'Time the checkpoint call apart from your handler. Each checkpoint is an HTTP request to Blob Storage, and the partition’s next event waits for it.',
          fix: 'Checkpoint after a batch or a number of events, not after each one. In Java, use `processEventBatch`. A crash then repeats the events since the last checkpoint. Try this before you add partitions.',
          sources: [PRODUCT_SOURCES.eventHubsPerformance],
        },
        {
          product: 'Kinesis',
          check:
            'Time the checkpoint call apart from your handler. In the KCL, each checkpoint is a write to DynamoDB.',
          fix: 'Checkpoint once at the end of `processRecords`, or at an interval. A crash then repeats the records since the last checkpoint.',
          sources: ['https://github.com/awslabs/amazon-kinesis-client-nodejs/issues/35'],
        },
      ],
    },
    example: {
      untilMs: 40_000,
      speed: 2,
      parameters: { partitions: 2, maxPollRecords: 1, processingMs: 50, arrivalRatePerSecond: 4.5 },
    },
  },
  'uncommitted-lag': {
    name: 'The lag is only uncommitted offsets',
    symptoms: [
      'Kafka shows consumer lag, but all messages are already processed',
      'The lag graph is a sawtooth that drops at every commit or checkpoint',
      'Lag alerts fire, or KEDA scales out, while the consumers are idle',
      'An Azure function on Event Hubs doesn’t scale in when traffic has stopped, because it sees a phantom backlog',
    ],
    page: {
      group: 'backlog',
      cause:
        'Tools such as `kafka-consumer-groups.sh` measure the lag from the committed offset, not from what has been processed. So the lag rises between commits, even though the consumers keep up.',
      confirm: [
        'The lag falls to about zero at every commit.',
        'A lag metric that ignores commits stays near zero. Look at `records-lag-max` in Java, or `consumer_lag_stored` in librdkafka’s statistics, which works only if offsets are stored for each record (the default).',
      ],
      confirmSources: [KAFKA_FETCH_METRICS, 'https://github.com/confluentinc/librdkafka/blob/4c3b017c3/STATISTICS.md'],
      confusedWith: ['streams/consumer-lag'],
      fixes: ['alert-on-growth', 'commit-more-often'],
      productNotes: [
        {
          product: 'Event Hubs',
          check:
            'In Azure Functions, look for a `batchCheckpointFrequency` above 1. The last batches before traffic stops may then get no checkpoint, so the scaler still counts them as a backlog.',
          fix: 'Set `batchCheckpointFrequency` to 1, which costs more writes to the storage account.',
          sources: ['https://github.com/Azure/azure-sdk-for-net/pull/59801'],
        },
      ],
    },
    example: { untilMs: 40_000, speed: 2, parameters: { commit: 'auto', autoCommitMs: 25_000 } },
  },
} as const satisfies FailureTexts<Streams>['failures'];
