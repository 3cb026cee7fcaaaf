import type { NamePair } from '#engine/curriculum/lesson.ts';

/** Workshop 5 uses Kafka's terms. These are the terms of Amazon Kinesis (with its client library) and Azure Event Hubs. */
export const names: readonly NamePair[] = [
  {
    ours: 'Topic',
    theirs: 'data stream (Kinesis), event hub (Event Hubs)',
    is: 'All the partitions that hold one kind of record.',
  },
  {
    ours: 'Partition',
    theirs: 'shard (Kinesis), partition (Event Hubs)',
    is: 'A single log that records are appended to. It has nothing to do with a network partition.',
  },
  {
    ours: 'Record',
    theirs: 'record (Kinesis), event (Event Hubs)',
    is: 'One entry in a partition; here, a photo.',
  },
  {
    ours: 'Key',
    theirs: 'partition key (both)',
    is: 'The part of a record that decides its partition; here, the customer.',
  },
  {
    ours: 'Offset',
    theirs: 'sequence number (both)',
    is: 'The position of a record in its partition.',
  },
  {
    ours: 'Committed offset',
    theirs: 'checkpoint (both)',
    is: 'The saved position where the next owner resumes. A commit names the next record to read, while a checkpoint names the last finished record.',
  },
  {
    ours: 'Owner',
    theirs: 'holder of the lease (Kinesis), of the ownership (Event Hubs)',
    is: 'The one consumer of a group that reads a partition.',
  },
  {
    ours: 'Consumer group',
    theirs: 'application (Kinesis), consumer group (Event Hubs)',
    is: 'Consumers that share the partitions and one set of committed offsets.',
  },
];
