import { compiled, names, run, validated } from '../checks.ts';
import { getRegion } from '../getRegion.ts';
import type { Recipes } from '../recipe.ts';
import { DOTNET, TECH_STACKS } from '../techStack.ts';

const EVENT_HUBS = compiled('Azure.Messaging.EventHubs.Processor 5.12');

export const streamRecipes = {
  'commit-after': {
    title: 'Commit after processing',
    blocks: [
      {
        stacks: DOTNET,
        label: 'Confluent.Kafka',
        check: run('librdkafka’s mock broker'),
        language: 'csharp',
        code: getRegion('commit-after'),
        excerpts: [['EnableAutoOffsetStore', 'ProcessAsync', 'StoreOffset(record)']],
        trap: 'Leave `EnableAutoCommit` on. Don’t catch an error and go on: the next `StoreOffset` commits past the failed record. `StoreOffset` throws if the partition has just been revoked.',
      },
      {
        stacks: ['java'],
        label: 'Spring Kafka',
        check: names('Spring Kafka and Spring Boot'),
        language: 'properties',
        code: `\
spring.kafka.consumer.enable-auto-commit=false
spring.kafka.consumer.auto-offset-reset=earliest
spring.kafka.listener.ack-mode=record`,
        excerpts: [['enable-auto-commit', 'ack-mode']],
        trap: 'Spring commits after the listener returns, by default once for each batch. But after ten failures with no delay, it logs the record and skips it. Add a retry topic.',
      },
    ],
    related: ['inbox', 'retry-topic'],
  },
  'max-poll': {
    title: 'Return to poll in time',
    blocks: [
      {
        stacks: DOTNET,
        label: 'Confluent.Kafka',
        check: compiled('Confluent.Kafka 2.16'),
        language: 'csharp',
        code: getRegion('max-poll'),
        trap: '`Consume` returns one record, so there is no batch to shrink. `MaxPollRecords` is only for share consumers. The interval must be at least the session timeout.',
      },
      {
        stacks: ['java'],
        label: 'Spring Kafka',
        check: names('Spring Kafka and Spring Boot'),
        language: 'properties',
        code: `\
# 50 records at 2 s each take 100 s, well below the interval.
spring.kafka.consumer.max-poll-records=50
spring.kafka.consumer.properties.max.poll.interval.ms=300000`,
        excerpts: [['# 50 records', 'max-poll-records']],
        trap: 'The interval covers the whole batch, which is 500 records by default.',
      },
    ],
  },
  'static-membership': {
    title: 'Keep rebalances rare and short',
    blocks: [
      {
        stacks: DOTNET,
        label: 'Confluent.Kafka',
        check: validated('Confluent.Kafka 2.15'),
        language: 'csharp',
        code: getRegion('static-membership-instance-id'),
        excerpts: [['GroupInstanceId', 'SessionTimeoutMs']],
        note: 'With `group.protocol=consumer`, leave the session timeout out, or the client won’t start. Set the group’s `consumer.session.timeout.ms` instead.',
        trap: 'A Deployment’s pods get new names, so use a StatefulSet. A static member doesn’t leave when it stops, so its partitions wait for the session timeout.',
      },
      {
        stacks: ['java'],
        label: 'Spring Kafka',
        check: names('Spring Kafka and Spring Boot'),
        language: 'properties',
        code: `\
spring.kafka.consumer.properties.group.instance.id=\${HOSTNAME}
spring.kafka.consumer.properties.session.timeout.ms=60000`,
        excerpts: [['group.instance.id', 'session.timeout.ms']],
        note: 'With `group.protocol=consumer`, leave the session timeout out, or the client won’t start. Set the group’s `consumer.session.timeout.ms` instead.',
        trap: 'A Deployment’s pods get new names, so use a StatefulSet. A static member doesn’t leave when it stops, so its partitions wait for the session timeout.',
      },
      {
        id: 'cooperative',
        stacks: DOTNET,
        label: 'The cooperative assignor, with Confluent.Kafka',
        check: validated('Confluent.Kafka 2.15'),
        language: 'csharp',
        code: getRegion('static-membership-cooperative'),
        note: 'With `group.protocol=consumer`, leave this setting out, or the client won’t start. The broker assigns the partitions.',
        trap: 'You can’t list the cooperative assignor together with the others, so a running group can’t change to it one consumer at a time.',
      },
      {
        id: 'cooperative',
        stacks: ['java'],
        label: 'The cooperative assignor, with Spring Kafka',
        check: names('Spring Kafka and Spring Boot'),
        language: 'properties',
        code: 'spring.kafka.consumer.properties.partition.assignment.strategy=org.apache.kafka.clients.consumer.CooperativeStickyAssignor',
        note: 'With `group.protocol=consumer`, leave this setting out, or the client won’t start. The broker assigns the partitions.',
        trap: 'The default list already has it, so a group on the defaults needs one deploy. Otherwise, first deploy it beside the old assignor, and remove the old one in the next deploy.',
      },
    ],
  },
  'partition-leases': {
    title: 'Set how long a partition’s lease lasts',
    related: ['inbox'],
    blocks: [
      {
        stacks: ['azure'],
        label: 'Azure.Messaging.EventHubs.Processor',
        check: EVENT_HUBS,
        language: 'csharp',
        code: getRegion('partition-leases-expiry'),
        excerpts: [['LoadBalancingUpdateInterval', 'PartitionOwnershipExpirationInterval']],
        trap: 'Keep the expiry at three cycles or more, or partitions move between healthy processors. Await `StopProcessingAsync` at shutdown: it releases the leases. Each processor needs its own `Identifier`, and a Deployment’s pods get new names, so use a StatefulSet.',
      },
      {
        id: 'renew',
        stacks: ['azure'],
        label: 'More renewals in the same lease',
        check: EVENT_HUBS,
        language: 'csharp',
        code: getRegion('partition-leases-renew'),
        trap: 'Leave the expiry as it is. With a shorter one, a frozen processor loses its partitions sooner.',
        details: 'These are the defaults of version 5.12. Those of version 5.6 are 10 s and 30 s.',
      },
      {
        stacks: ['java'],
        label: 'Kinesis Client Library',
        check: names('the Kinesis Client Library'),
        language: 'java',
        code: `\
Scheduler scheduler = new Scheduler(configs.checkpointConfig(), configs.coordinatorConfig(),
    configs.leaseManagementConfig().failoverTimeMillis(30_000),
    configs.lifecycleConfig(), configs.metricsConfig(), configs.processorConfig(), configs.retrievalConfig());`,
        trap: 'The default is 10 s, so 30 s lengthens the lease. Use it if leases expire under live consumers: it slows the takeover after a crash. Checkpoint in `shutdownRequested`, but never in `leaseLost`: the shard has a new owner by then.',
      },
    ],
  },
  'retry-topic': {
    title: 'Move a failed record aside',
    blocks: [
      {
        stacks: DOTNET,
        label: 'Confluent.Kafka',
        check: run('librdkafka’s mock broker'),
        language: 'csharp',
        code: getRegion('retry-topic'),
        excerpts: [['ProcessAsync', 'catch', 'ProduceAsync', 'Key =', 'StoreOffset']],
        trap: 'Await the produce before you store the offset. Don’t reuse `record.Message`: it has the old timestamp. Keep the wait below the max poll interval. Later records of that key overtake the failed one.',
      },
      {
        stacks: ['java'],
        label: 'Spring Kafka 4',
        check: names('Spring Kafka'),
        language: 'java',
        code: `\
@RetryableTopic(attempts = "4", backOff = @BackOff(delay = 1000, multiplier = 2))
@KafkaListener(topics = "photos", groupId = "thumbnails")
void handle(String photo) { process(photo); }

@DltHandler
void dead(String photo) { log.error("Gave up on {}", photo); }`,
        excerpts: [
          ['@RetryableTopic', '@KafkaListener', 'void handle'],
          ['@DltHandler', 'void dead'],
        ],
        trap: 'It doesn’t work with batch listeners or container transactions, and the order is lost. A record that can’t be deserialized also needs `ErrorHandlingDeserializer`. Before Spring Kafka 4, write `backoff = @Backoff(…)`.',
      },
    ],
  },
  partitions: {
    title: 'Choose the key, add partitions, or replay',
    blocks: [
      {
        stacks: DOTNET,
        label: 'The key, with Confluent.Kafka',
        check: validated('Confluent.Kafka 2.15'),
        language: 'csharp',
        code: getRegion('partitions'),
        trap: '.NET and Java hash keys differently by default. Order holds only within one key.',
      },
      {
        id: 'commands',
        stacks: TECH_STACKS,
        label: 'More partitions for an existing topic',
        check: names('Kafka’s source'),
        language: 'sh',
        code: 'kafka-topics.sh --bootstrap-server "$SERVERS" --alter --topic photos --partitions 6',
        trap: 'First set `auto.offset.reset=earliest` in every group, or it can miss the first records of a new partition. Adding partitions moves keys, and you can’t remove any. `num.partitions` is only the broker’s default for new topics.',
      },
      {
        id: 'replay',
        stacks: TECH_STACKS,
        label: 'Read a topic again',
        check: names('Kafka’s source'),
        language: 'sh',
        code: `\
# Stop the group's consumers, check this plan, then replace --dry-run with --execute.
kafka-consumer-groups.sh --bootstrap-server "$SERVERS" --group thumbnails --topic photos \\
  --reset-offsets --to-earliest --dry-run`,
        excerpts: [['kafka-consumer-groups', '--reset-offsets']],
        trap: 'The group processes every retained record again, so make its writes idempotent first.',
      },
    ],
  },
  'offsets-in-storage': {
    title: 'Store the offset with the result',
    needsFirstTwoBlocks: true,
    blocks: [
      {
        stacks: ['aws', 'java'],
        label: 'PostgreSQL',
        check: run('PostgreSQL 15, without `grp`'),
        language: 'sql',
        code: `\
-- In the same transaction as the result. 0 rows: a duplicate or a zombie, so roll back.
INSERT INTO offsets (grp, topic, part, last_offset) VALUES (@group, @topic, @part, @offset)
ON CONFLICT (grp, topic, part) DO UPDATE SET last_offset = excluded.last_offset
WHERE offsets.last_offset < excluded.last_offset;`,
        excerpts: [['same transaction', 'INSERT', 'ON CONFLICT', 'WHERE']],
        trap: 'A plain `UPDATE` matches nothing while the partition has no row, and a row that starts at 0 drops offset 0.',
      },
      {
        stacks: ['azure'],
        label: 'EF Core',
        check: compiled('EF Core 11'),
        language: 'csharp',
        code: getRegion('offsets-in-storage-ef-core'),
        excerpts: [
          [
            'db.Offsets',
            '.Where',
            '.ExecuteUpdateAsync',
            'rows == 0',
            'db.Thumbnails.Add',
            'SaveChangesAsync',
            'CommitAsync',
          ],
        ],
        trap: 'Without the transaction, `ExecuteUpdateAsync` commits alone, and a crash loses the record.',
      },
      {
        stacks: DOTNET,
        label: 'The consumer, with Confluent.Kafka',
        check: run('librdkafka’s mock broker, with `Offset.Beginning` for `Offset.Unset`'),
        language: 'csharp',
        code: getRegion('offsets-in-storage-kafka'),
        trap: 'Resume at the last offset plus one. Return the offsets from the handler; `Seek` works only on a partition that is already being consumed.',
      },
    ],
  },
} as const satisfies Recipes;
