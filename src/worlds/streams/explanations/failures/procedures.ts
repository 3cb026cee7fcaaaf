import type { FixTexts } from '#engine/failures/failureTexts.ts';
import { DESCRIBE_GROUP, RESET_OFFSETS } from '#engine/failures/kafkaCommands.ts';

/** The fixes that no detector replays, mostly because the simulation has no setting for them. */
export const procedures = {
  'commit-first': {
    name: 'Commit first (at-most-once), only if a loss is better than a duplicate',
    phrase: 'Report records as done before processing them',
    term: 'at-most-once delivery',
    soThat: 'a crash can’t repeat them',
    price: 'A crash loses the records that were reported but not yet processed.',
    canLoseData: true,
  },
  'skip-failed': {
    name: 'Log and skip a record that fails, only if you can do without it',
    phrase: 'Skip a record that fails',
    soThat: 'the records behind it can go on',
    price:
      'A skipped record is never processed. While a dependency is down, every record fails and is lost, so skip only on errors that a retry can’t cure.',
    canLoseData: true,
  },
  'keep-replicas': {
    name: 'Keep three replicas, and wait for two',
    steps:
      'Add the replicas first, with a throttled partition reassignment. Only then set `min.insync.replicas=2` and `acks=all`, because too few replicas can stop the writes.',
    price: 'The log takes three times the disk, and writes stop while two brokers are down.',
  },
  'clean-elections': {
    name: 'Turn unclean leader election off',
    steps: 'Set `unclean.leader.election.enable=false` on the brokers, and on each topic that overrides it.',
    price: 'A partition that loses all its in-sync replicas is unavailable until one returns. Lost records stay lost.',
  },
  'start-committing': {
    name: 'If the consumer never commits, commit after processing',
    steps:
      'Call `Commit` once the result is saved. If your code calls `StoreOffset` there, set `enable.auto.commit=true` and `enable.auto.offset.store=false` instead.',
    price: 'The next start still follows `auto.offset.reset`, unless you set the offsets first.',
  },
  'unique-instance-ids': {
    name: 'If you already use static members, give each a unique id',
    steps:
      'Build `group.instance.id` from a name that survives a restart, such as a StatefulSet pod’s. Add a number for each consumer in the process. Stop the old process before its replacement starts.',
    price: 'Changing the ids causes rebalances, and an old id can keep its partitions until its session expires.',
  },
  'reset-before-gap': {
    name: 'Reset the offsets to before the gap',
    steps: `Stop the group’s consumers, and save the output of \`${DESCRIBE_GROUP}\`. Run \`${RESET_OFFSETS} --topic TOPIC:PARTITION --to-offset OFFSET\` for each affected partition with \`--dry-run\`, and only then with \`--execute\`.`,
    price:
      'Everything after the gap is repeated, so make the write idempotent first. The skipped records arrive after newer ones, and deleted records stay lost.',
  },
  'put-offsets-back': {
    name: 'Stop the consumers, and put the offsets back',
    steps: `Return to the old group id, or use \`${RESET_OFFSETS} --topic TOPIC --to-datetime YYYY-MM-DDThh:mm:ss.sss\` with a time in UTC shortly before the oldest unprocessed record, first with \`--dry-run\` and then with \`--execute\`.`,
    price: 'A later time, or `--to-latest`, skips records that nobody has processed.',
    canLoseData: true,
  },
  'version-records': {
    name: 'Give records a version, and ignore older ones',
    steps: 'Let the storage compare the versions, in the same operation as the write.',
    price: 'The producer must number each key’s records, and each must carry the whole state.',
  },
  'skip-record': {
    name: 'Copy the record, and move the offset past it',
    steps: `Stop the group’s consumers, and run \`${RESET_OFFSETS} --topic TOPIC:PARTITION --to-offset OFFSET\` with the record’s offset plus one, first with \`--dry-run\` and then with \`--execute\`. Without the partition’s number, it moves every partition.`,
    price: 'Nothing processes that record, or any before it that were still waiting.',
    canLoseData: true,
  },
  'repair-broker': {
    name: 'Repair the broker or the network, and replicate the broker',
    steps: 'No consumer setting helps. With replicas, another broker takes over from a failed one.',
    price: 'Replicas cost machines, and a failover still takes seconds.',
  },
  'bound-handler': {
    name: 'Bound the handler, or pause the partitions',
    steps:
      'Give each call in the handler a timeout. For long work or an outage of the storage, first turn auto-commit off, or it commits records that are still being processed, and a crash loses them. Then pause the partitions, work on another thread, keep polling, and resume afterwards.',
    price: 'You have to commit the offsets yourself, and to handle a rebalance during the work.',
  },
  'remove-static-member': {
    name: 'Remove a static member that is to stay away',
    steps:
      'Make sure that it has stopped, and call `removeMembersFromConsumerGroup` of Java’s admin client with its instance id.',
    price: 'It causes one rebalance.',
  },
  'stop-cleanly': {
    name: 'Stop the processor cleanly, and give it a stable identifier',
    steps:
      'Each instance needs its own. Never delete the lease table or the blob container to end the wait, because the checkpoints are in it: by default, the KCL then skips to the newest record, and Event Hubs’ .NET processor reads everything again.',
    price: 'It doesn’t help after a crash of an instance that never returns.',
  },
  'cheaper-records': {
    name: 'Make each record cheaper',
    steps: 'For example, save a batch’s results together. Or process several keys side by side in each consumer.',
    price: 'Parallel work inside a consumer makes order and commits harder.',
  },
  'replace-slow-consumer': {
    name: 'Find what slows it down, or replace it',
    steps: 'Alert on the lag of each partition, because the total hides one slow consumer.',
    price: 'In a stream, replacing it causes a rebalance.',
  },
  'commit-less-often': {
    name: 'Commit less often, or asynchronously',
    steps: 'This also works with Confluent’s .NET consumer, which has no batch to enlarge.',
    price: 'A crash repeats more records.',
  },
  'alert-on-growth': {
    name: 'Alert on lag that keeps growing',
    steps: 'Or alert on the age of the oldest unprocessed record.',
    price: 'The alert fires later.',
  },
  'raise-retention-first': {
    name: 'Raise the retention first',
    steps:
      'Make it longer than the backlog’s age plus the time to catch up. In Kafka, also raise `retention.bytes` if it is set.',
    price: 'Storage costs more, and a Kafka broker whose disk fills up stops. What has expired doesn’t come back.',
  },
  'faster-old-shards': {
    name: 'Process each old shard faster',
    steps:
      'Work on several keys side by side, and commit only up to the oldest unfinished record. For Lambda, raise `ParallelizationFactor`, which allows up to 10 batches per shard.',
    price: 'Order holds only within a key, and the dependencies get more load.',
  },
  'skip-backlog': {
    name: 'Skip the backlog, and process it separately',
    steps:
      'Do this only if the order doesn’t matter. In Kafka, stop the group’s consumers, and save each partition’s committed offset, because the reset overwrites it. Move the group to the end, note the new offsets, and read the range between the two with another job.',
    price:
      'Old records arrive after newer ones, and can overwrite newer data. The group’s lag no longer shows them, and those that expire before the job reads them are lost.',
    canLoseData: true,
  },
  'consumer-protocol': {
    name: 'Use `group.protocol=consumer`',
    steps:
      'Remove `session.timeout.ms`, `heartbeat.interval.ms` and `partition.assignment.strategy` from the client, or it refuses to start.',
    price: 'It needs Kafka 4 on the brokers and a client that supports it.',
  },
  'share-group': {
    name: 'Use a share group, if the order doesn’t matter',
    steps:
      'Several consumers then read one partition, and acknowledge each record separately. The new group doesn’t inherit the old one’s offsets, so set where it starts before you switch.',
    price:
      'Records lose their order, even within a key. After five deliveries, by default, the group skips a record. From Kafka 4.4, you can name a dead-letter topic for such records (`errors.deadletterqueue.topic.name`). A share group needs Kafka 4.2, and a client with a share consumer.',
    canLoseData: true,
  },
} as const satisfies FixTexts;
