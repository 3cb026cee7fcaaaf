import type { Limitation } from '#engine/simulation/scenarios/types.ts';

/** What the streams world leaves out, and what real services do instead. */
export const notModelled: readonly Limitation[] = [
  {
    what: 'Kill is a power cut: the machine goes silent.',
    real: 'If only the process crashes, its connections close. Kafka still waits for the session timeout, as here.',
  },
  {
    what: 'The group follows Kafka’s classic protocol: a rebalance waits until every member has joined again.',
    real: 'Since Kafka 4.0 you can choose a newer protocol, KIP-848 (group.protocol=consumer). It stops only the partitions that move and doesn’t wait for the whole group, and the broker sets the session timeout and the heartbeat interval. Offsets, lag and the max poll interval work as here. Kafka plans to retire the classic protocol (KIP-1274).',
  },
  {
    what: 'The coordinator assigns the partitions itself, as soon as all members have joined.',
    real: 'In Kafka’s classic protocol one member works out the assignment, and a second round of messages (SyncGroup) spreads it.',
  },
  {
    what: 'With leases, a consumer renews, lists and takes them in one request, and an old owner reads on until its next cycle or checkpoint.',
    real: 'Event Hubs disconnects the old reader, and doesn’t check a checkpoint against the ownership. KCL 2 steals one lease every 20 s. KCL 3 has a leader that assigns them, and hands over gracefully.',
  },
  {
    what: 'The background auto-commit covers the whole batch that was fetched.',
    real: 'librdkafka and Confluent’s .NET client commit only up to the last record handed to your code. A plain loop loses at most one record, as with a batch size of 1 here.',
  },
  {
    what: 'There is one broker, and its disk never loses a record.',
    real: 'Each partition has copies on several brokers, and a change of its leader can lose records, depending on the settings. Workshop 4 is about replication.',
  },
  {
    what: 'Kafka’s transactions are left out. “In one transaction” saves the offset in the album.',
    real: 'A Kafka transaction commits offsets together with records written to other topics. It doesn’t cover your database.',
  },
  {
    what: 'Records are deleted one by one, and only because of their age.',
    real: 'Kafka deletes whole files (segments), by age or size, so records can outlive the retention. A compacted topic keeps the latest record of each key.',
  },
  {
    what: 'A consumer fetches only when it polls, and works on one record at a time.',
    real: 'Clients fetch ahead, whatever max.poll.records is, so a small batch costs no extra fetch. Many applications work on several partitions at the same time.',
  },
  {
    what: 'There is one group, and one topic besides those for retries and dead letters. The group starts at offset 0.',
    real: 'Many groups can read a topic, each with its own offsets. By default, a new group in Kafka starts at the end, and never sees the older records.',
  },
  {
    what: 'The number of partitions stays the same during a run.',
    real: 'You can add partitions, or split shards. Keys then move, and a customer’s new records can overtake the old ones.',
  },
  {
    what: 'A partition has one owner. Kafka’s share groups are left out.',
    real: 'In a share group, several consumers take single records from one partition, like the workers in Workshop 1.',
  },
  {
    what: 'A consumer that is asked to stop always has time to finish its batch and commit.',
    real: 'It is killed at the end of its grace period, which is the same as a crash.',
  },
  {
    what: 'Timeouts are a few seconds, and batches a few records, so that you can watch them.',
    real: 'Kafka’s Java client has a session timeout of 45 s, a max poll interval of 5 minutes, and batches of up to 500 records. You can find the defaults on the page “In the cloud”.',
  },
];
