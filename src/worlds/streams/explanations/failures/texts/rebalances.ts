import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { DESCRIBE_GROUP } from '#engine/failures/kafkaCommands.ts';
import type { Streams } from '../../../model/types.ts';
import {
  KAFKA_COORDINATOR,
  KAFKA_ERRORS,
  KAFKA_OPERATIONS,
  KAFKAJS_ERRORS,
  LIBRDKAFKA_ERRORS,
  LIBRDKAFKA_SETTINGS,
} from './sources.ts';

export const rebalances = {
  'session-too-short': {
    name: 'Session timeout too short',
    symptoms: [
      'Healthy Kafka consumers are removed from the group, even when they are idle',
      'The group rebalances every few seconds, although nothing restarts and processing is fast',
      'Consumers miss heartbeats on a slow network, and keep rejoining',
      'A KafkaJS consumer rejoins and repeats its message whenever eachMessage is slow',
    ],
    errorTexts: [
      {
        text: 'Consumer group session timed out',
        product: 'Kafka',
        source: 'https://github.com/confluentinc/librdkafka/issues/3253',
      },
      {
        text: 'Heartbeat session expired',
        product: 'Kafka',
        source: 'https://github.com/dpkp/kafka-python/issues/1418',
      },
      {
        text: 'The coordinator is not aware of this member',
        product: 'Kafka',
        source: KAFKAJS_ERRORS,
        isGeneric: true,
      },
      {
        text: 'Marking the coordinator dead',
        product: 'Kafka',
        source: 'https://github.com/dpkp/kafka-python/issues/1418',
        isGeneric: true,
      },
      {
        text: 'fenced from the group because the member session expired',
        product: 'Kafka',
        source: KAFKA_COORDINATOR,
        isGeneric: true,
      },
    ],
    settings: ['sessionTimeoutMs', 'heartbeatMs'],
    page: {
      group: 'restarts',
      cause:
        'The session timeout leaves room for too few heartbeats, so even a short freeze or a slow network removes a healthy consumer from its group.',
      confirm: [
        'Members are removed for missing heartbeats while they are idle or polling on time.',
        'You’ll find that `session.timeout.ms` is less than three times `heartbeat.interval.ms`, or that your longest freeze or network delay comes close to the timeout or exceeds it. In KafkaJS, a slow handler counts as a freeze, unless it calls `heartbeat()` within the `sessionTimeout`.',
      ],
      confirmSources: [LIBRDKAFKA_SETTINGS, 'https://github.com/tulios/kafkajs/blob/55b0b41630/docs/Consuming.md'],
      confusedWith: ['streams/max-poll-exceeded', 'streams/zombie-consumer'],
      fixes: ['longer-session', 'shorter-heartbeat'],
    },
    example: {
      untilMs: 20_000,
      parameters: { sessionTimeoutMs: 1_500, heartbeatMs: 3_000, arrivalRatePerSecond: 0.5 },
    },
  },
  'restart-rebalances': {
    name: 'Rebalances at every restart',
    symptoms: [
      'Every deployment causes a series of Kafka rebalances',
      'Consumption stops and the lag spikes during a rolling restart on Kubernetes',
      'Each time a pod restarts, all consumers pause and the partitions are reshuffled',
      'A restarted consumer waits for its old session before it gets any messages',
    ],
    errorTexts: [
      {
        text: 'Preparing to rebalance group',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/01394d939a2f9caabfbad975d67c4b262d046efb/core/src/main/scala/kafka/coordinator/group/GroupCoordinator.scala',
        isGeneric: true,
      },
      { text: 'UnreleasedInstanceIdException', product: 'Kafka', source: KAFKA_ERRORS },
      { text: 'FENCED_INSTANCE_ID', product: 'Kafka', source: 'https://github.com/twmb/franz-go/issues/931' },
      { text: 'Static consumer fenced by other consumer', product: 'Kafka', source: LIBRDKAFKA_ERRORS },
    ],
    settings: ['staticMembers'],
    page: {
      group: 'restarts',
      cause:
        'Each restarted consumer leaves the group and joins again as a new member. A rolling deploy therefore causes up to two rebalances for each instance.',
      confirm: [
        'The rebalances line up with the restarts of a deploy.',
        'Usually, the consumers don’t have a `group.instance.id` that survives the restart, so each returns as a new member.',
        'An error about a fenced or unreleased instance id means that you already use static members, and two of them have the same id. Either the old process still runs or holds its session, or the id is not unique.',
      ],
      confirmSources: [LIBRDKAFKA_SETTINGS, KAFKA_ERRORS],
      confusedWith: ['streams/eager-rebalance', 'streams/max-poll-exceeded'],
      fixes: ['unique-instance-ids', 'static-members', 'cooperative-assignor', 'consumer-protocol'],
    },
    example: 'rolling-deploy',
  },
  'eager-rebalance': {
    name: 'Stop-the-world rebalance',
    symptoms: [
      'All Kafka consumers pause whenever one joins or leaves',
      'Every partition is revoked and assigned again when we scale out',
      'Autoscaling the consumers causes latency spikes on the whole topic',
      'With the RangeAssignor, consumers lose partitions that they get right back',
    ],
    errorTexts: [
      {
        text: 'Revoking previously assigned partitions',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/0062cdac3a39509a4e6203a58350a662282f6408/clients/src/main/java/org/apache/kafka/clients/consumer/internals/ConsumerCoordinator.java',
        isGeneric: true,
      },
      {
        text: 'The group is rebalancing, so a rejoin is needed',
        product: 'Kafka',
        source: 'https://github.com/weiboad/kafka-php/issues/191',
        isGeneric: true,
      },
      {
        text: 'Revoke previously assigned partitions',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/00b63173cd0a2fbd80afbca85fbc97f45d84b560/clients/src/main/java/org/apache/kafka/clients/consumer/internals/ConsumerRebalanceListenerInvoker.java',
        isGeneric: true,
      },
      {
        text: 'Heartbeat failed for group … because it is rebalancing',
        product: 'Kafka',
        source: 'https://github.com/dpkp/kafka-python/issues/1418',
        isGeneric: true,
      },
    ],
    settings: ['assignor'],
    page: {
      group: 'restarts',
      cause:
        'With an eager assignor, every member gives up all its partitions whenever one joins or leaves. The whole group stops until the new assignment is made.',
      confirm: [
        'Members lose partitions and get the same ones back.',
        `\`${DESCRIBE_GROUP} --state\` shows the \`ASSIGNMENT-STRATEGY\`. Look for \`range\`, \`roundrobin\` or \`sticky\`, which are all eager with the classic protocol.`,
      ],
      confirmSources: [
        KAFKA_OPERATIONS,
        'https://github.com/apache/kafka/blob/0b90bf1f0b/clients/src/main/java/org/apache/kafka/clients/consumer/CooperativeStickyAssignor.java',
      ],
      confusedWith: ['streams/slow-rebalance', 'streams/restart-rebalances'],
      fixes: ['cooperative-assignor', 'consumer-protocol'],
    },
    example: 'one-more-joins',
  },
  'slow-rebalance': {
    name: 'A rebalance waits for its slowest member',
    symptoms: [
      'A Kafka rebalance takes minutes, and nobody consumes in the meantime',
      'The group is stuck in PreparingRebalance while one consumer finishes a long task',
      'A new consumer hangs while joining the group, and gets no partitions for a long time',
      'One pod restarted, and the whole consumer group froze',
      'We start a second instance of a MassTransit or other Kafka consumer, and it waits 5 minutes for its partitions',
    ],
    errorTexts: [
      {
        text: 'Broker: Group rebalance in progress',
        product: 'Kafka',
        source:
          'https://github.com/confluentinc/librdkafka/blob/006fc9b20f15f0468a703c72906a3d0a709c5389/src/rdkafka.c',
        isGeneric: true,
      },
    ],
    page: {
      group: 'restarts',
      cause:
        'With Kafka’s classic protocol, a rebalance ends only when every member has polled again. So one member that is busy with a long batch can hold up the group for as long as the max poll interval.',
      confirm: [
        'The group stays in `PreparingRebalance` until one member finishes its batch.',
        'With the cooperative assignor, you may also see failed commits and repeated batches. A longer session and an idempotent write help with those, but don’t shorten the wait.',
      ],
      confusedWith: ['streams/max-poll-exceeded', 'streams/crash-detection'],
      fixes: [
        'smaller-batch',
        'static-members',
        'cooperative-assignor',
        'consumer-protocol',
        'longer-session',
        'idempotent',
      ],
      productNotes: [
        {
          product: 'MassTransit',
          check:
            'Compare the wait with the topic endpoint’s `MaxPollInterval`, which is 5 minutes by default. If they match, a running instance didn’t poll during the rebalance.',
          sources: ['https://github.com/MassTransit/MassTransit/issues/3642'],
        },
      ],
    },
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
  'batch-outlasts-session': {
    name: 'Batch outlasts the session in a cooperative rebalance',
    symptoms: [
      'Since we switched to the cooperative sticky assignor, busy consumers lose their partitions when another one joins',
      'Commits fail during a rebalance, and a batch is processed twice when we scale out',
      'The session times out during a rebalance, although the batch is well within the max poll interval',
    ],
    errorTexts: [
      {
        text: 'RebalanceInProgressException',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/289af301b9936bee2685e1a855ed3475dfba92bf/clients/src/main/java/org/apache/kafka/common/errors/RebalanceInProgressException.java',
        isGeneric: true,
      },
      {
        text: 'consumer is undergoing a rebalance for auto partition assignment',
        product: 'Kafka',
        source: 'https://github.com/spring-projects/spring-kafka/issues/1445',
        isGeneric: true,
      },
    ],
    page: 'streams/slow-rebalance',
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
} as const satisfies FailureTexts<Streams>['failures'];
