import type { FailureTexts } from '../../../failures/failureTexts.ts';
import type { Streams } from '../types.ts';
import { fixTexts } from './fixTexts.ts';

const LIBRDKAFKA_ERRORS =
  'https://github.com/confluentinc/librdkafka/blob/006fc9b20f15f0468a703c72906a3d0a709c5389/src/rdkafka.c';
const COMMIT_FAILED_REPORT = 'https://github.com/apache/kafka/pull/13930';
const JAVA_COMMIT_ERRORS = 'https://github.com/spring-projects/spring-kafka/issues/1445';
const GROUP_LOG_REPORT = 'https://github.com/spring-attic/spring-cloud-stream-binder-kafka/issues/664';
const DESERIALIZATION_REPORT = 'https://github.com/spring-cloud/spring-cloud-stream/issues/2256';
const OUT_OF_RANGE_REPORT = 'https://github.com/metatron-app/metatron-discovery/issues/1318';

const failures = {
  'offset-out-of-range': {
    name: 'Offset out of range',
    symptoms: [
      'Kafka messages are missing after the consumer was down over the weekend',
      'the consumer skipped its backlog and jumped to the latest offset, and the lag suddenly dropped to zero',
      'records expired and were deleted by retention before we consumed them',
      'there is a gap in the data after a long outage of the consumer group',
      'Kinesis or Event Hubs data was trimmed before it was read, and the reader restarted at TRIM_HORIZON',
    ],
    errorTexts: [
      { text: 'Broker: Offset out of range', source: LIBRDKAFKA_ERRORS },
      { text: 'is out of range for partition', source: 'https://github.com/spring-projects/spring-kafka/issues/1493' },
      { text: 'OffsetOutOfRangeException', source: OUT_OF_RANGE_REPORT },
      { text: 'Offsets out of range with no configured reset policy', source: OUT_OF_RANGE_REPORT },
    ],
    settings: ['retentionMs', 'offsetReset'],
    fixes: ['longer-retention', 'reset-earliest'],
    example: 'overtaken',
  },
  'failed-record-skipped': {
    name: 'Failed record skipped',
    symptoms: [
      'the Kafka listener throws an exception, and the message is never seen again',
      'we catch and log errors in the consumer, and some events are silently dropped',
      'the offset is committed although the handler failed, so the record is not retried',
    ],
    fixes: ['dead-letter-topic', 'retry-in-place'],
    example: { untilMs: 20_000, parameters: { poisonItems: [8], onFailure: 'skip' } },
  },
  'commit-before-processing': {
    name: 'At-most-once: commit before processing',
    symptoms: [
      'Kafka messages are lost when a consumer crashes or its pod is killed',
      'the lag is zero, but some events were never processed',
      'with auto commit, the message in progress does not come back after a restart',
      'the Confluent .NET or librdkafka consumer skips a message after a crash, unless we call StoreOffset ourselves',
      'the checkpoint moved past records that never reached the database',
    ],
    settings: ['commit'],
    fixes: ['commit-after', 'offset-with-result'],
    example: 'commit-first',
  },
  'log-lost': {
    name: 'Log without replicas',
    symptoms: [
      'the topic is empty after the Kafka broker’s disk was replaced',
      'acknowledged messages vanished when the broker came back without its volume',
      'we lost a broker with replication factor 1, and its partitions are gone',
    ],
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
  'reset-skips-records': {
    name: 'Offsets reset past unread records',
    symptoms: [
      'events are missing since somebody reset the consumer group to latest',
      'we moved the offsets forward to clear the lag, and now there is a gap',
      'after a seek to the end of the topic, the backlog was never processed',
    ],
    example: {
      untilMs: 20_000,
      parameters: {},
      script: [
        { atMs: 4_000, do: 'stopAll', forMs: 6_000 },
        { atMs: 9_000, do: 'resetOffsets', offset: 100 },
      ],
    },
  },
  replay: {
    name: 'Replay from an offset',
    symptoms: [
      'the consumer reads the whole Kafka topic again from the beginning',
      'old events were reprocessed after we reset the offsets or changed the group id',
      'we rewound the consumer group, and customers got old notifications again',
      'how to seek back and replay a stream without duplicate rows',
    ],
    errorTexts: [
      {
        text: 'Assignments can only be reset if the group',
        source:
          'https://github.com/apache/kafka/blob/06603ced2bc57c0b2cd62c93ae0a1c925c782c81/tools/src/main/java/org/apache/kafka/tools/consumer/group/ConsumerGroupCommand.java',
      },
    ],
    fixes: ['idempotent', 'offset-with-result'],
    example: 'replay',
  },
  'max-poll-exceeded': {
    name: 'Max poll interval exceeded',
    symptoms: [
      'the Kafka consumer group keeps rebalancing, in an endless rebalance loop or storm',
      'the consumer processes the same batch of messages over and over, and the offset never advances',
      'a consumer is kicked out of the group when a message takes long to process',
      'the offset commit fails after slow processing, and the lag keeps growing',
      'the consumer leaves the group and stops consuming after five minutes of work',
      'constant rebalancing and duplicates ever since a backlog built up',
      'the consumers are busy all the time, yet the group makes no progress',
    ],
    errorTexts: [
      {
        text: 'Application maximum poll interval',
        source: 'https://github.com/confluentinc/confluent-kafka-python/issues/552',
      },
      { text: 'Maximum application poll interval (max.poll.interval.ms) exceeded', source: LIBRDKAFKA_ERRORS },
      { text: 'Local_MaxPollExceeded', source: 'https://github.com/confluentinc/confluent-kafka-dotnet/issues/1220' },
      { text: 'consumer poll timeout has expired', source: 'https://jishuzhan.net/article/2036635972889280513' },
      { text: 'CommitFailedException', source: COMMIT_FAILED_REPORT },
      { text: 'Commit cannot be completed since the group has already rebalanced', source: COMMIT_FAILED_REPORT },
      { text: 'consumer is not part of an active group', source: JAVA_COMMIT_ERRORS },
    ],
    settings: ['maxPollIntervalMs', 'maxPollRecords'],
    fixes: ['smaller-batch', 'longer-poll-interval'],
    example: 'rebalance-loop',
  },
  'batch-outlasts-session': {
    name: 'Batch outlasts the session in a cooperative rebalance',
    symptoms: [
      'since we switched to the cooperative sticky assignor, busy consumers lose their partitions when another one joins',
      'commits fail during a rebalance, and a batch is processed twice when we scale out',
      'the session times out during a rebalance, although the batch is well within the max poll interval',
    ],
    errorTexts: [
      { text: 'RebalanceInProgressException', source: JAVA_COMMIT_ERRORS },
      { text: 'consumer is undergoing a rebalance for auto partition assignment', source: JAVA_COMMIT_ERRORS },
    ],
    fixes: ['smaller-batch', 'longer-session', 'idempotent'],
    example: {
      untilMs: 45_000,
      speed: 2,
      parameters: {
        consumers: 1,
        assignor: 'cooperativeSticky',
        processingMs: 1_800,
        maxPollIntervalMs: 30_000,
        arrivalRatePerSecond: 10,
        itemCount: 18,
        maxWaitMs: 60_000,
      },
      script: [{ atMs: 5_000, do: 'set', parameter: 'consumers', value: 2 }],
    },
  },
  'poison-blocks-partition': {
    name: 'Poison message',
    symptoms: [
      'the Kafka consumer is stuck on one offset, and logs the same exception for ever',
      'one partition is stuck and its lag grows, while the others are fine',
      'a malformed message that can’t be deserialized blocks everything behind it',
      'the listener retries a bad record in an infinite loop, even after a restart',
      'a poison pill stops the stream, and we have no dead letter topic (DLT)',
    ],
    errorTexts: [
      { text: 'This error handler cannot process … directly', source: DESERIALIZATION_REPORT },
      { text: 'SerializationException', source: DESERIALIZATION_REPORT },
      {
        text: 'Seek to current after exception',
        source: 'https://github.com/spring-projects/spring-kafka/issues/3056',
      },
      { text: 'Error deserializing key/value for partition', source: DESERIALIZATION_REPORT },
    ],
    fixes: ['dead-letter-topic', 'retry-topic'],
    example: 'poison-record',
  },
  'transient-dead-lettered': {
    name: 'Transient failures become dead letters',
    symptoms: [
      'valid Kafka messages end up in the dead letter topic after a brief error',
      'records from the DLT work fine when we replay them',
      'one hiccup of the database sends events to the dead letter topic without a retry',
    ],
    fixes: ['retry-topic', 'retry-in-place'],
    example: { untilMs: 20_000, parameters: { poisonItems: [8], poisonFailures: 1, onFailure: 'deadLetter' } },
  },
  'key-breaks-order': {
    name: 'Order holds only within a partition',
    symptoms: [
      'Kafka events for the same customer are processed out of order',
      'the update arrives before the create, and an older state overwrites a newer one',
      'message ordering broke when we went from one partition to several',
      'events are in the wrong sequence since we produce with a random key, or without one',
    ],
    fixes: ['key-by-entity'],
    example: 'finer-key',
  },
  'retry-breaks-order': {
    name: 'Retry topic breaks the order',
    symptoms: [
      'a retried message is processed after newer ones with the same key',
      'events are out of order since we added RetryableTopic or non-blocking retries',
      'a failed event comes back later, and overwrites newer data',
    ],
    fixes: ['retry-in-place'],
    example: 'retry-topic',
  },
  'zombie-consumer': {
    name: 'Zombie consumer',
    symptoms: [
      'two Kafka consumers process the same partition at the same time',
      'after a long GC pause, the old consumer still writes although its partitions were reassigned',
      'a frozen consumer wakes up, its commit is rejected, and we get duplicates',
      'the commit fails with an illegal generation or an unknown member id after a network blip',
    ],
    errorTexts: [
      { text: 'Broker: Unknown member', source: LIBRDKAFKA_ERRORS },
      { text: 'UNKNOWN_MEMBER_ID', source: LIBRDKAFKA_ERRORS },
      { text: 'ILLEGAL_GENERATION', source: LIBRDKAFKA_ERRORS },
      { text: 'Broker: Specified group generation id is not valid', source: LIBRDKAFKA_ERRORS },
      { text: 'Local: Erroneous state', source: LIBRDKAFKA_ERRORS },
      { text: 'Local: Group partition assignment lost', source: LIBRDKAFKA_ERRORS },
    ],
    fixes: ['offset-with-result', 'idempotent'],
    example: 'zombie',
  },
  'write-retried': {
    name: 'Retried write takes effect twice',
    symptoms: [
      'duplicate rows, although the Kafka consumer read each message only once',
      'the consumer’s write to the database timed out, but both it and the retry went through',
      'the sink gets duplicates when it is slow, without any rebalance',
    ],
    fixes: ['idempotent', 'offset-with-result'],
    example: {
      untilMs: 15_000,
      parameters: {},
      script: [{ atMs: 5_000, do: 'pause', target: 'result-store', forMs: 2_500 }],
    },
  },
  'session-too-short': {
    name: 'Session timeout too short',
    symptoms: [
      'healthy Kafka consumers are removed from the group, even when they are idle',
      'the group rebalances every few seconds, although nothing restarts and processing is fast',
      'consumers miss heartbeats on a slow network, and keep rejoining',
    ],
    errorTexts: [
      { text: 'Consumer group session timed out', source: 'https://github.com/confluentinc/librdkafka/issues/3253' },
      { text: 'Heartbeat session expired', source: 'https://github.com/dpkp/kafka-python/issues/1418' },
    ],
    settings: ['sessionTimeoutMs', 'heartbeatMs'],
    fixes: ['longer-session', 'shorter-heartbeat'],
    example: {
      untilMs: 20_000,
      parameters: { sessionTimeoutMs: 1_500, heartbeatMs: 3_000, arrivalRatePerSecond: 0.5 },
    },
  },
  'uncommitted-lag': {
    name: 'The lag is only uncommitted offsets',
    symptoms: [
      'Kafka shows consumer lag, but all messages are already processed',
      'the lag graph is a sawtooth that drops at every commit or checkpoint',
      'lag alerts fire, or KEDA scales out, while the consumers are idle',
    ],
    fixes: ['commit-more-often'],
    example: { untilMs: 40_000, speed: 2, parameters: { commit: 'auto', autoCommitMs: 25_000 } },
  },
  'hot-partition': {
    name: 'Hot partition',
    symptoms: [
      'one Kafka partition has a huge lag, while the others have none',
      'one consumer is at full load, and the rest are idle',
      'one big customer or tenant delays everybody on the same partition, and more consumers don’t help',
      'the partitions are skewed: a hot key gets most of the traffic',
      'one Kinesis shard is hot, and its iterator age keeps rising',
    ],
    fixes: ['finer-key', 'finer-key-and-consumers'],
    example: 'hot-key',
  },
  'batch-too-small': {
    name: 'A round trip for every record',
    symptoms: [
      'Kafka throughput dropped since we commit synchronously after each message',
      'the consumer is slow and falls behind, although the handler is fast and the CPU is idle',
      'the lag grows since we fetch one record in each poll',
    ],
    fixes: ['larger-batch'],
    example: {
      untilMs: 40_000,
      speed: 2,
      parameters: { partitions: 2, maxPollRecords: 1, processingMs: 50, arrivalRatePerSecond: 4.5 },
    },
  },
  'slow-rebalance': {
    name: 'A rebalance waits for its slowest member',
    symptoms: [
      'a Kafka rebalance takes minutes, and nobody consumes in the meantime',
      'the group is stuck in PreparingRebalance while one consumer finishes a long task',
      'a new consumer hangs while joining the group, and gets no partitions for a long time',
      'one pod restarted, and the whole consumer group froze',
    ],
    errorTexts: [{ text: 'Broker: Group rebalance in progress', source: LIBRDKAFKA_ERRORS }],
    fixes: ['static-members', 'cooperative-assignor', 'smaller-batch'],
    example: {
      untilMs: 50_000,
      speed: 2,
      parameters: { consumers: 3, maxPollRecords: 1, maxPollIntervalMs: 60_000, arrivalRatePerSecond: 1 },
      script: [
        { atMs: 4_000, do: 'slow', target: 'consumer-1', factor: 100, forMs: 22_000 },
        { atMs: 8_000, do: 'terminate', target: 'consumer-2', forMs: 2_000 },
      ],
    },
  },
  'restart-rebalances': {
    name: 'Rebalances at every restart',
    symptoms: [
      'every deployment causes a series of Kafka rebalances',
      'consumption stops and the lag spikes during a rolling restart on Kubernetes',
      'each time a pod restarts, all consumers pause and the partitions are reshuffled',
      'a restarted consumer waits for its old session before it gets any messages',
    ],
    errorTexts: [{ text: 'Preparing to rebalance group', source: GROUP_LOG_REPORT }],
    settings: ['staticMembers'],
    fixes: ['static-members', 'cooperative-assignor'],
    example: 'rolling-deploy',
  },
  'blocked-handler': {
    name: 'The handler waits for its storage',
    symptoms: [
      'the Kafka consumer hangs while the database is down',
      'a downstream outage makes the lag grow, and then the group starts to rebalance',
      'the listener blocks on a call that never answers, and stops polling',
    ],
    fixes: ['idempotent', 'offset-with-result'],
    example: {
      untilMs: 30_000,
      parameters: {},
      script: [
        { atMs: 5_000, do: 'crash', target: 'result-store' },
        { atMs: 12_000, do: 'restart', target: 'result-store' },
      ],
    },
  },
  redelivery: {
    name: 'At-least-once delivery',
    symptoms: [
      'Kafka messages are processed twice after a consumer crashes or restarts',
      'we get duplicate events after a rebalance',
      'the consumer reads the last few records again, from its last committed offset or checkpoint',
      'commitSync after each batch still gives duplicates, and we want exactly once',
      'Event Hubs or Kinesis delivers events again that we had already handled',
    ],
    settings: ['autoCommitMs'],
    fixes: ['idempotent', 'offset-with-result'],
    example: 'crash-before-commit',
  },
  'dead-lettered-poison': {
    name: 'Poison message, set aside',
    symptoms: [
      'records keep arriving in the Kafka dead letter topic',
      'an event went to the DLT, and fails again when we replay it',
      'the stream goes on, but one malformed record was never processed',
    ],
    example: { untilMs: 20_000, parameters: { poisonItems: [8], onFailure: 'deadLetter' } },
  },
  burst: {
    name: 'One burst delays everything behind it',
    symptoms: [
      'the Kafka lag spikes after a bulk import, then slowly drains',
      'a backfill floods the topic, and its last events wait for a long time',
      'the consumers need ages to catch up after the nightly batch is published',
    ],
    example: { untilMs: 30_000, parameters: { arrivalRatePerSecond: 50, itemCount: 40 } },
  },
  'consumers-stopped': {
    name: 'All consumers stopped',
    symptoms: [
      'the Kafka consumer group has no active members, and the lag keeps growing',
      'nothing was consumed during maintenance, and events arrive late',
      'the only consumer went down, and nobody noticed for hours',
    ],
    example: 'smaller-batches',
  },
  'too-few-partitions': {
    name: 'Partitions limit parallelism',
    symptoms: [
      'we added Kafka consumers, but the throughput didn’t go up',
      'some consumers are idle and get no messages, while the lag grows',
      'new pods join the group, but stay unassigned',
      'scaling out doesn’t help, because we have more consumers than partitions or shards',
    ],
    settings: ['partitions'],
    fixes: ['more-partitions'],
    example: 'six-consumers',
  },
  'consumer-lag': {
    name: 'Too few consumers',
    symptoms: [
      'the Kafka consumer lag keeps growing on all partitions',
      'the consumers can’t keep up with the producers, and fall further and further behind',
      'events are processed hours late at peak traffic',
      'the Kinesis iterator age or MillisBehindLatest rises steadily',
    ],
    fixes: ['more-consumers'],
    example: {
      untilMs: 40_000,
      speed: 2,
      parameters: { consumers: 2, partitions: 6, arrivalRatePerSecond: 3, processingMs: 700 },
    },
  },
  'static-member-gone': {
    name: 'Partitions wait for a stopped static member',
    symptoms: [
      'after we scaled down, some Kafka partitions were not consumed for minutes',
      'a consumer shut down cleanly, but still shows as a member of the group',
      'with static membership, there is no rebalance when a pod is removed',
    ],
    fixes: ['dynamic-members', 'shorter-session'],
    example: {
      untilMs: 30_000,
      parameters: { consumers: 3, staticMembers: true, sessionTimeoutMs: 10_000 },
      script: [{ atMs: 5_000, do: 'set', parameter: 'consumers', value: 2 }],
    },
  },
  'crash-detection': {
    name: 'Partitions wait for the session timeout',
    symptoms: [
      'after a Kafka consumer is killed, nobody reads its partitions for 45 seconds',
      'it takes long until another consumer takes over from a crashed one',
      'some partitions stall after a pod is OOMKilled, then recover by themselves',
    ],
    errorTexts: [
      { text: 'has failed, removing it from the group', source: GROUP_LOG_REPORT },
      { text: 'on heartbeat expiration', source: GROUP_LOG_REPORT },
    ],
    fixes: ['shorter-session'],
    example: 'idempotent-consumer',
  },
  'lease-stolen': {
    name: 'Lease stolen by another consumer',
    symptoms: [
      'we get duplicate Kinesis records whenever a worker is added, although nothing crashed',
      'Event Hubs events are processed twice after a scale-out or a deploy',
      'the checkpoint fails because another instance has taken the shard or partition',
    ],
    errorTexts: [
      {
        text: "instance doesn't hold the lease for this shard",
        source: 'Kinesis Client Library, DynamoDBCheckpointer.java',
      },
      { text: 'New receiver with higher epoch', source: 'Azure SDK for .NET, the tests of the Event Hubs trigger' },
    ],
    fixes: ['idempotent', 'offset-with-result'],
    example: 'lease-stolen',
  },
  'lease-expired': {
    name: 'Lease expires under a live consumer',
    symptoms: [
      'a Kinesis worker loses its leases after a long GC pause, and records are processed twice',
      'Event Hubs partitions keep moving between processors that are all healthy',
      'two KCL workers process the same shard after DynamoDB was unreachable',
    ],
    fixes: ['renew-sooner', 'idempotent', 'offset-with-result'],
    example: {
      untilMs: 30_000,
      parameters: { ownership: 'leases', consumers: 1, commit: 'auto' },
      script: [{ atMs: 9_000, do: 'pause', target: 'consumer-1', forMs: 7_000 }],
    },
  },
  'lease-takeover': {
    name: 'Partitions wait for a lease to expire',
    symptoms: [
      'after an Event Hubs processor crashes, nobody reads its partitions for two minutes',
      'it takes long until another KCL worker takes over the shards of a killed one',
      'some Event Hubs partitions stall after a restart, then recover by themselves',
    ],
    fixes: ['shorter-lease'],
    example: 'defaults-event-hubs',
  },
  'broker-unreachable': {
    name: 'Broker unreachable',
    symptoms: [
      'all consumers stall while a Kafka broker is down',
      'the consumer can’t reach the group coordinator, and its commits hang',
      'nothing is consumed during a network problem between the app and the brokers',
    ],
    errorTexts: [
      { text: 'Broker: Coordinator not available', source: LIBRDKAFKA_ERRORS },
      { text: 'Local: Broker transport failure', source: 'https://github.com/confluentinc/librdkafka/issues/3253' },
    ],
    example: {
      untilMs: 30_000,
      parameters: {},
      script: [
        { atMs: 5_000, do: 'crash', target: 'coordinator' },
        { atMs: 12_000, do: 'restart', target: 'coordinator' },
      ],
    },
  },
  'consumer-away': {
    name: 'Partitions wait for an absent member',
    symptoms: [
      'a few Kafka partitions stall for some seconds, without a rebalance',
      'the latency of one consumer’s events spikes during its garbage collection',
      'a static member’s partitions are not read while its pod restarts',
    ],
    fixes: ['shorter-session'],
    example: {
      untilMs: 30_000,
      parameters: { sessionTimeoutMs: 15_000, maxPollIntervalMs: 30_000 },
      script: [{ atMs: 5_000, do: 'pause', target: 'consumer-1', forMs: 8_000 }],
    },
  },
  'slow-consumer': {
    name: 'One slow consumer',
    symptoms: [
      'all partitions of one Kafka consumer lag, although the traffic is even',
      'one pod consumes much more slowly than the others, and keeps its partitions',
      'the lag goes away when we restart one particular consumer',
    ],
    example: {
      untilMs: 40_000,
      speed: 2,
      parameters: {},
      script: [{ atMs: 4_000, do: 'slow', target: 'consumer-1', factor: 5 }],
    },
  },
  'rare-heartbeats': {
    name: 'Members hear of a rebalance late',
    symptoms: [
      'Kafka rebalances are slow, although all consumers are idle',
      'partitions move late since we raised the heartbeat interval',
      'after a clean shutdown, the other consumers take a while to notice and take over',
    ],
    fixes: ['shorter-heartbeat'],
    example: {
      untilMs: 30_000,
      parameters: { consumers: 3, heartbeatMs: 15_000, sessionTimeoutMs: 45_000, maxPollIntervalMs: 60_000 },
      script: [{ atMs: 3_000, do: 'set', parameter: 'consumers', value: 2 }],
    },
  },
  'eager-rebalance': {
    name: 'Stop-the-world rebalance',
    symptoms: [
      'all Kafka consumers pause whenever one joins or leaves',
      'every partition is revoked and assigned again when we scale out',
      'autoscaling the consumers causes latency spikes on the whole topic',
      'with the RangeAssignor, consumers lose partitions that they get right back',
    ],
    errorTexts: [
      { text: 'Revoking previously assigned partitions', source: 'https://github.com/dpkp/kafka-python/issues/1787' },
      {
        text: 'The group is rebalancing, so a rejoin is needed',
        source: 'https://github.com/weiboad/kafka-php/issues/191',
      },
    ],
    settings: ['assignor'],
    fixes: ['cooperative-assignor'],
    example: 'one-more-joins',
  },
  'partitions-moved': {
    name: 'Partitions move to a new member',
    symptoms: [
      'we see two rebalances each time a Kafka consumer joins',
      'partitions are still revoked with the CooperativeStickyAssignor',
      'a new consumer gets an empty assignment first, and its partitions a moment later',
    ],
    example: 'cooperative-rebalance',
  },
  'retry-delay': {
    name: 'A record waits in the retry topic',
    symptoms: [
      'a few Kafka events are processed much later than the rest, but there is no lag',
      'failed messages sit in the retry topic before they are tried again',
      'the worst latency rose since we use non-blocking retries',
    ],
    example: {
      untilMs: 25_000,
      parameters: { itemCount: 12, poisonItems: [8], poisonFailures: 2, onFailure: 'retryTopic' },
    },
  },
  'slow-handler': {
    name: 'One record takes too long',
    symptoms: [
      'events miss their deadline, although the Kafka lag is near zero',
      'the end-to-end latency is high even when the topic is quiet',
      'more consumers and partitions didn’t make a single message faster',
    ],
    example: {
      untilMs: 30_000,
      parameters: { consumers: 3, arrivalRatePerSecond: 0.3, processingMs: 4_000, maxWaitMs: 3_000 },
    },
  },
} as const satisfies FailureTexts<Streams>['failures'];

export const failureTexts = { failures, fixes: fixTexts } as const;
