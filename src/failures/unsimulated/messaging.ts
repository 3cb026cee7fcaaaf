import type { UnsimulatedFailures } from '../failureTexts.ts';

export const messaging: UnsimulatedFailures = {
  'work-queue/unconfirmed-publish': {
    name: 'Publisher doesn’t wait for the confirmation',
    symptoms: [
      'The send returned without an error, but the message never arrived',
      'A relay or an outbox records a message as sent, and the broker doesn’t have it',
      'The last messages before a shutdown, or at the end of a script or a Lambda function, go missing',
    ],
    errorTexts: [
      {
        text: 'Producer terminating with … still in queue or transit',
        source: 'https://github.com/confluentinc/librdkafka/blob/4c3b017c3/src/rdkafka.c#L1188',
        certainBecause: 'The client counts the unconfirmed messages that it abandons.',
      },
      {
        text: 'Local: Message timed out',
        source: 'https://github.com/confluentinc/librdkafka/blob/4c3b017c3/src/rdkafka.c#L444',
        isGeneric: true,
      },
      {
        text: 'Expiring … record(s) for … ms has passed since batch creation',
        source:
          'https://github.com/apache/kafka/blob/1eb7644349c/clients/src/main/java/org/apache/kafka/clients/producer/internals/Sender.java#L425',
        isGeneric: true,
      },
    ],
    page: {
      group: 'lost',
      names: ['publisher confirms', 'fire and forget', 'acks=0'],
      cause:
        'Many clients return from a send as soon as the message is in their own buffer. If the connection breaks, the broker refuses the message or the process exits, the message is lost and the caller never learns of it.',
      confirm: [
        'The producer recorded a success for a message that the broker never stored.',
        'Read the sending code. Look for Kafka’s `send` or `Produce` with an ignored result, or a RabbitMQ channel without publisher confirms, which is the default.',
      ],
      confusedWith: ['shared-state/dual-write', 'work-queue/queue-unreachable', 'work-queue/ack-before-work'],
      fixes: ['await-confirmation', 'flush-before-exit'],
    },
    nearest: 'dual-write',
  },
  'work-queue/scheduler-enqueues-again': {
    name: 'Scheduler enqueues pending work again',
    symptoms: [
      'The queue holds many copies of the same job, and more with every tick of the scheduler',
      'A periodic task adds a job for each unprocessed row, and the backlog explodes when the workers are slow',
      'Recurring jobs pile up while the workers are down, and then all run at once',
    ],
    page: {
      group: 'twice',
      names: ['unique jobs', 'overlapping runs'],
      cause:
        'A periodic task enqueues a job for everything that is not done yet, including what is already waiting in the queue. Once the wait is longer than the period, each tick adds copies, and the copies lengthen the wait.',
      confirm: [
        'The waiting jobs have different ids but the same arguments, and were enqueued one period apart.',
        'Count the queue’s jobs by their arguments, and compare the queue’s length with the number of unfinished rows.',
      ],
      confusedWith: ['work-queue/backlog', 'work-queue/visibility-too-short', 'shared-state/cron-on-every-replica'],
      fixes: ['record-enqueued', 'unique-job-key', 'check-still-needed'],
    },
    nearest: 'one-is-not-enough',
  },
  'streams/backlog-in-old-shards': {
    name: 'Backlog stays in the old shards or partitions',
    symptoms: [
      'We added partitions or split the shards, and the lag did not fall',
      'The new shards’ consumers are idle while the old ones are hours behind',
    ],
    errorTexts: [
      {
        text: 'Parent shard not yet done',
        source:
          'https://github.com/awslabs/amazon-kinesis-client/blob/024eb86e/amazon-kinesis-client/src/main/java/software/amazon/kinesis/lifecycle/BlockOnParentShardTask.java#L69',
      },
    ],
    page: {
      group: 'backlog',
      names: ['resharding', 'shard split', 'parent shard'],
      cause:
        'Adding partitions or shards changes only where new records go. The existing backlog stays where it is, and is read at the old speed. In Kinesis, the KCL also finishes a parent shard before it starts the children.',
      confirm: [
        'All the lag is in partitions or shards that existed before the change.',
        'Look at the lag of each partition with `kafka-consumer-groups.sh --describe`. In Kinesis, turn on the shard-level metric `IteratorAgeMilliseconds`.',
      ],
      confusedWith: ['streams/hot-partition', 'streams/too-few-partitions'],
      fixes: ['raise-retention-first', 'faster-old-shards', 'skip-backlog'],
    },
    nearest: 'six-consumers',
  },
};
