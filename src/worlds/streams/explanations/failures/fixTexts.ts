import type { FixTexts } from '#engine/failures/failureTexts.ts';

export const fixTexts = {
  'longer-retention': {
    name: 'Keep records longer, and fall back to the earliest',
    phrase: 'Keep records in the stream for longer',
    term: 'retention',
    steps:
      'Do this first, because records are still being deleted. Raise `retention.ms`, and `retention.bytes` if it is set. Check that the disks have room, because a full disk stops its broker.',
    price:
      'The log needs more disk space, and a new group replays all of it. The group is still behind, so alert on the lag.',
  },
  'reset-earliest': {
    name: 'Fall back to the earliest offset',
    phrase: 'Carry on from the oldest record that is left',
    steps:
      'Set `auto.offset.reset=earliest`. It applies only when the group has no valid offset, so it doesn’t bring back what has been skipped.',
    price: 'Deleted records stay lost. A new group, or one whose offsets have expired, replays the whole log.',
  },
  'dead-letter-topic': {
    name: 'Send failed records to a dead-letter topic',
    phrase: 'Set a failing record aside for a person to check',
    term: 'dead-letter topic',
    price:
      'Somebody has to look after the records that are set aside. Later records of the same key go on without them. An outage turns healthy records into dead letters too.',
    recipe: 'retry-topic',
    shows: ['photos-dlt', '@DltHandler'],
  },
  'retry-topic': {
    name: 'Retry in a retry topic',
    phrase: 'Put a failed record aside and retry it later',
    term: 'retry topic',
    soThat: 'the records behind it can go on meanwhile',
    price:
      'Later records overtake the failed one. So records with that key end up out of order. A record that keeps failing becomes a dead letter.',
    recipe: 'retry-topic',
    shows: [': "photos-retry"', '@RetryableTopic'],
  },
  'retry-in-place': {
    name: 'Retry in place',
    phrase: 'Retry a failed record before moving on',
    price:
      'The records behind it wait during the retries. A record that never succeeds blocks its partition forever, so limit the attempts.',
  },
  'commit-after': {
    name: 'Commit after processing, and make the write idempotent',
    phrase: 'Report records only once done, and ignore repeats',
    term: 'at-least-once delivery',
    price:
      'A crash now repeats records. Each record needs a stable id, which must be saved in the same transaction as its effect.',
    recipe: 'commit-after',
    shows: ['StoreOffset(record)', 'ack-mode=record'],
  },
  idempotent: {
    name: 'Make the write idempotent',
    phrase: 'Ignore a record’s result if it’s already saved',
    term: 'idempotency',
    soThat: 'a repeat does no harm',
    steps: 'Do this in any case, because any rebalance can repeat records.',
    price:
      'A repeat still takes time, although its result is thrown away. Each record needs a stable id, which must be saved in the same transaction as its effect.',
    recipe: 'inbox',
    shows: ['db.Inbox.Add', 'INSERT INTO inbox'],
  },
  'offset-with-result': {
    name: 'Save the offset with the result',
    phrase: 'Save each result and the progress in one step',
    term: 'transaction',
    soThat: 'the two can never disagree',
    steps:
      'When a partition is assigned, start after the saved offset, and write only records beyond it. That check also refuses a deliberate replay until you lower that offset, and it doesn’t cover a new group id.',
    price: 'Results and progress must be kept in one database. Effects outside it, such as emails, can still repeat.',
    recipe: 'offsets-in-storage',
    shows: ['INSERT INTO offsets', 'o.Last < offset'],
  },
  'smaller-batch': {
    name: 'Poll smaller batches',
    phrase: 'Take fewer records at a time',
    term: 'smaller batches',
    soThat: 'a consumer checks in sooner',
    steps:
      'In Java, lower `max.poll.records` until a batch takes at most half the max poll interval. It limits what a poll returns, not what the client fetches. Confluent’s .NET consumer returns one record at a time, so it has no batch to shrink.',
    price: 'Consumers that commit after each batch do so more often, so they get less done.',
    recipe: 'max-poll',
    shows: ['max-poll-records=50'],
  },
  'larger-batch': {
    name: 'Poll larger batches',
    phrase: 'Take more records at a time',
    price:
      'A crash repeats more records. A batch must also still fit into the max poll interval when records are slow.',
  },
  'larger-batch-and-consumers': {
    name: 'Poll larger batches, and add consumers',
    phrase: 'Take more records at a time, and add consumers',
    price: 'More consumers cost more, and a crash repeats more records. You can undo both changes.',
  },
  'consumer-per-partition': {
    name: 'Run a consumer for each partition',
    phrase: 'Run one consumer for each part of the stream',
    price: 'You pay for the extra consumers, but you can remove them again.',
  },
  'longer-poll-interval': {
    name: 'Raise the max poll interval',
    phrase: 'Give a consumer more time for its records',
    term: 'max poll interval',
    steps: 'Set it to twice your slowest batch.',
    price:
      'A consumer that hangs keeps its share for longer. The interval is also the rebalance timeout, so one busy member can hold up the group for that long.',
    recipe: 'max-poll',
    shows: ['MaxPollIntervalMs = 600_000'],
  },
  'longer-session': {
    name: 'Raise the session timeout',
    phrase: 'Wait longer before giving up on a silent consumer',
    term: 'session timeout',
    steps:
      'Stay within the broker’s limits for the session, 6 s to 30 min by default, or the consumer can’t join. Confluent’s .NET client also needs a max poll interval at least as long. With `group.protocol=consumer`, set the group’s `consumer.session.timeout.ms` instead. The brokers allow 45 s to 60 s by default, so for more, first raise their `group.consumer.max.session.timeout.ms`.',
    price: 'After a crash, the consumer’s partitions wait a whole session timeout for a new owner.',
  },
  'shorter-session': {
    name: 'Lower the session timeout',
    phrase: 'Give up on a silent consumer sooner',
    term: 'session timeout',
    steps:
      'Stay within the broker’s limits for the session, 6 s to 30 min by default, or the consumer can’t join. Confluent’s .NET client also needs a max poll interval at least as long. With `group.protocol=consumer`, set the group’s `consumer.session.timeout.ms` instead. Its default of 45 s is also the brokers’ minimum, so first lower their `group.consumer.min.session.timeout.ms`.',
    price: 'A freeze or a slow restart triggers a rebalance sooner, which causes duplicates.',
  },
  'shorter-heartbeat': {
    name: 'Send heartbeats more often',
    phrase: 'Let consumers check in more often',
    term: 'heartbeats',
    steps:
      'Keep `heartbeat.interval.ms` at a third of the session timeout or less. With `group.protocol=consumer`, the brokers hold this setting.',
    price: 'The coordinator gets more requests.',
  },
  'shorter-lease': {
    name: 'Shorten the leases and their cycle',
    phrase: 'Let a silent consumer’s share expire sooner',
    term: 'shorter leases',
    price: 'The lease store gets more requests, and a frozen consumer loses its leases sooner.',
    recipe: 'partition-leases',
    shows: ['PartitionOwnershipExpirationInterval'],
  },
  'renew-sooner': {
    name: 'Renew the leases three times within their expiry',
    phrase: 'Let consumers renew their shares more often',
    price: 'The lease store gets more requests.',
    recipe: 'partition-leases/renew',
    shows: ['LoadBalancingUpdateInterval'],
  },
  'commit-more-often': {
    name: 'Commit more often',
    phrase: 'Let consumers report their progress more often',
    price:
      'The coordinator gets more commits. No record is processed sooner, and a crash still repeats those since the last commit.',
  },
  'static-members': {
    name: 'Use static members',
    phrase: 'Keep a consumer’s share for it while it restarts',
    term: 'static membership',
    steps:
      'Make the session timeout longer than a restart. Two running consumers must never share an id. With the classic protocol, the older one is fenced and stops. With `group.protocol=consumer`, the newer one fails with `UNRELEASED_INSTANCE_ID`.',
    price:
      'Each consumer needs its own id that survives a restart. Its partitions wait while it is away, for up to the session timeout.',
    recipe: 'static-membership',
    shows: ['GroupInstanceId', 'group.instance.id'],
  },
  'dynamic-members': {
    name: 'Turn static members off',
    phrase: 'Hand over a consumer’s share as soon as it stops',
    steps: 'It helps only if a consumer stops cleanly. A killed one keeps its partitions until its session expires.',
    price: 'Every restart causes two rebalances again.',
  },
  'cooperative-assignor': {
    name: 'Use the cooperative assignor',
    phrase: 'Move only the parts of the stream that have to move',
    term: 'cooperative rebalancing',
    soThat: 'the other consumers keep working',
    steps:
      'Java’s default list already has it, so a group on the defaults needs one deploy that lists it alone. Otherwise, list it beside the old assignor in one deploy, and remove the old one in the next. Confluent’s .NET client refuses such a list, so stop all consumers of the group, and then start them with the new setting.',
    price:
      'Moving a part of the stream takes two rounds instead of one. Commits can fail during those rebalances. With Kafka’s Java client, a batch must fit into the session timeout. All members must support the assignor before the group switches.',
    recipe: 'static-membership/cooperative',
    shows: ['CooperativeSticky'],
  },
  'key-by-entity': {
    name: 'Use the entity’s id as the key',
    phrase: 'Send a customer’s records to one part of the stream',
    term: 'partition key',
    steps: 'Choose the entity whose records must stay in order, such as the customer.',
    price:
      'A busy entity makes a hot partition. During the switch, old and new records of an entity are in different partitions.',
  },
  'finer-key': {
    name: 'Use a finer key',
    phrase: 'Spread a customer’s records over the whole stream',
    term: 'finer key',
    steps: 'It spreads only new records. The existing backlog stays in the hot partition.',
    price: 'Records that shared the old key no longer stay in order.',
    recipe: 'partitions',
    shows: ['Key = photoId'],
  },
  'finer-key-and-consumers': {
    name: 'Use a finer key, and add consumers',
    phrase: 'Spread each customer’s records, and add consumers',
    steps:
      'Do this if the consumers can’t keep up after the load is spread. The existing backlog stays in the hot partition.',
    price:
      'Records that shared the old key no longer stay in order. More consumers cost more, and added partitions can never be removed.',
    recipe: 'partitions',
    shows: ['Key = photoId'],
  },
  'more-partitions': {
    name: 'Add partitions',
    phrase: 'Split the stream into more parts',
    term: 'partitions',
    soThat: 'more consumers can work at the same time',
    steps:
      'First set `auto.offset.reset=earliest` in every group that reads the topic. With `latest`, a group can miss the first records of a new partition. The existing backlog stays in the old partitions.',
    price:
      'Partitions can never be removed. Keys move to other partitions, so a key’s new records can overtake its old ones.',
    recipe: 'partitions/commands',
    shows: ['--alter --topic'],
  },
  'more-consumers': {
    name: 'Add consumers',
    phrase: 'Add consumers',
    price:
      'You pay for each one, and each needs its own part of the stream. If you add partitions for them, you can never remove those, and keys move, which breaks their order.',
  },
} as const satisfies FixTexts;
