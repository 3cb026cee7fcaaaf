import type { ProductNote, UnsimulatedFailures } from '../failureTexts.ts';
import { DESCRIBE_GROUP } from '../kafkaCommands.ts';
import { PRODUCT_SOURCES } from '../productSources.ts';
import { QUEUE_SOURCES } from '../queueSources.ts';

export const SQS_DEDUPLICATION_NOTE: ProductNote = {
  product: 'SQS',
  check:
    'A FIFO queue confirms a send but delivers nothing if it has seen that deduplication ID in the last 5 minutes, even if the first message is gone. With content-based deduplication, the same body is enough. This can hit a script that sends dead letters back.',
  fix: 'Give a deliberate resend a new `MessageDeduplicationId`, or wait until the 5 minutes are over. Check this before your script deletes the dead letters, because they may be the only copies.',
  sources: [PRODUCT_SOURCES.sqsFifo],
};

export const messaging: UnsimulatedFailures = {
  'work-queue/unconfirmed-publish': {
    name: 'Publisher doesn’t wait for the confirmation',
    symptoms: [
      'The send returned without an error, but the message never arrived',
      'A relay or an outbox records a message as sent, and the broker doesn’t have it',
      'The last messages before a shutdown, or at the end of a script or a Lambda function, go missing',
      'Messages that are published to an exchange without a matching binding are silently dropped',
    ],
    errorTexts: [
      {
        text: 'Producer terminating with … still in queue or transit',
        product: 'Kafka',
        source: 'https://github.com/confluentinc/librdkafka/blob/4c3b017c3/src/rdkafka.c#L1188',
        certainBecause: 'The client counts the unconfirmed messages that it abandons.',
      },
      {
        text: 'Local: Message timed out',
        product: 'Kafka',
        source: 'https://github.com/confluentinc/librdkafka/blob/4c3b017c3/src/rdkafka.c#L444',
        isGeneric: true,
      },
      {
        text: 'Expiring … record(s) for … ms has passed since batch creation',
        product: 'Kafka',
        source:
          'https://github.com/apache/kafka/blob/1eb7644349c/clients/src/main/java/org/apache/kafka/clients/producer/internals/Sender.java#L425',
        isGeneric: true,
      },
    ],
    page: {
      group: 'lost',
      names: ['publisher confirms', 'fire and forget', 'acks=0'],
      cause:
        'In many clients, the send call returns as soon as the message is in the client’s own buffer. If the connection breaks, the broker refuses the message or the process exits, the message is lost and the caller never finds out.',
      confirm: [
        'The producer recorded a success for a message that the broker never stored.',
        'Your sending code ignores the result of Kafka’s `send` or `Produce`, or uses a RabbitMQ channel without publisher confirms, which is the default.',
      ],
      confusedWith: ['shared-state/dual-write', 'work-queue/queue-unreachable', 'work-queue/ack-before-work'],
      fixes: ['await-confirmation', 'flush-before-exit'],
      productNotes: [SQS_DEDUPLICATION_NOTE],
    },
    nearest: 'dual-write',
  },
  'work-queue/scheduler-enqueues-again': {
    name: 'Scheduler enqueues pending work again',
    symptoms: [
      'The queue holds many copies of the same job, and more with every tick of the scheduler',
      'A periodic task adds a job for each unprocessed row, and the backlog explodes when the workers are slow',
      'Recurring jobs pile up while the workers are down, and then all run at once',
      'Celery beat or sidekiq-cron keeps adding a task that is already queued',
    ],
    page: {
      group: 'twice',
      names: ['unique jobs'],
      cause:
        'A periodic task enqueues a job for everything that is not done yet, including what is already waiting in the queue. Once the wait is longer than the period, each tick adds copies, and the copies lengthen the wait.',
      confirm: [
        'The waiting jobs have different ids but the same arguments, and were enqueued one period apart.',
        'Count the queue’s jobs by their arguments. You’ll find repeats, and the queue may hold more jobs than there are unfinished rows. In Sidekiq, each job of a `Sidekiq::Queue` has its `args`.',
      ],
      confirmSources: [QUEUE_SOURCES.sidekiqApi],
      confusedWith: [
        'work-queue/backlog',
        'work-queue/visibility-too-short',
        'shared-state/cron-on-every-replica',
        'work-queue/overlapping-runs',
      ],
      fixes: ['record-enqueued', 'unique-job-key', 'check-still-needed'],
    },
    nearest: 'one-is-not-enough',
  },
  'work-queue/overlapping-runs': {
    name: 'Recurring job overlaps its previous run',
    symptoms: [
      'A scheduled job starts again while the previous run is still going, and both process the same data',
      'The pods or processes of a cron job pile up, and each run is slower than the last',
      'A recurring job is skipped, or fails while it waits for a lock, whenever the run before it takes long',
      'A periodic task in Hangfire or Celery beat runs concurrently with itself, and its copies take all the workers',
    ],
    errorTexts: [
      {
        text: 'DistributedLockTimeoutException',
        product: 'Hangfire',
        source: 'https://github.com/HangfireIO/Hangfire/issues/1342',
      },
      {
        text: 'The timeout elapsed prior to obtaining a distributed lock',
        product: 'Hangfire',
        source: 'https://github.com/HangfireIO/Hangfire/issues/1342',
      },
      {
        text: 'Could not place a lock on the resource',
        product: 'Hangfire',
        source: 'https://github.com/HangfireIO/Hangfire/issues/685',
      },
      {
        text: 'skipped: maximum number of running instances reached',
        product: 'APScheduler',
        source: 'https://github.com/agronholm/apscheduler/issues/423',
      },
      {
        text: 'Not starting job because prior execution is … running and concurrency policy is Forbid',
        product: 'Kubernetes',
        source: 'https://github.com/kubernetes/kubernetes/pull/93370',
      },
    ],
    page: {
      group: 'twice',
      names: ['overlapping runs', 'concurrencyPolicy', 'DisableConcurrentExecution'],
      cause:
        'The scheduler starts a run in every period, whether or not the last one has finished. Once a run takes longer than the period, two runs work on the same data and slow each other down. If a lock keeps them apart, the later runs wait for it, occupy workers, and time out.',
      confirm: [
        'The runs start one period apart, and a run lasts longer than that period.',
        'In Kubernetes, the CronJob has several active Jobs if its `concurrencyPolicy` is `Allow`, the default. With `Forbid`, you’ll see `JobAlreadyActive` events instead. Hangfire’s `DisableConcurrentExecution` doesn’t skip a run: it waits for the lock, and then throws.',
        'The earlier run still exists and is making progress. Check this, because a run that hangs, or a lock left behind by a crashed run, gives the same errors.',
      ],
      confirmSources: [
        'https://github.com/kubernetes/website/pull/44796',
        'https://github.com/HangfireIO/Hangfire/issues/935',
        'https://github.com/kubernetes/kubernetes/blob/003e86297d18/pkg/controller/cronjob/cronjob_controllerv2.go',
      ],
      confusedWith: [
        'shared-state/cron-on-every-replica',
        'work-queue/scheduler-enqueues-again',
        'work-queue/hung-job',
      ],
      fixes: ['skip-while-running', 'bound-each-run', 'job-timeout', 'idempotent'],
      productNotes: [
        {
          product: 'APScheduler',
          check:
            'The warning names the job. Log when each of its runs starts and ends, and you’ll see one still going when the next is due.',
          fix: 'It already skips the run. Shorten the job, because a higher `max_instances` makes the runs overlap.',
          sources: [PRODUCT_SOURCES.apSchedulerExecutor],
        },
      ],
    },
    nearest: 'cron-times-three',
  },
  'work-queue/blocked-heartbeats': {
    name: 'Handler blocks its connection’s heartbeats',
    symptoms: [
      'RabbitMQ closes the connection during a long task, and the message is delivered again',
      'The work finishes, but the ack fails with a broken pipe, a connection reset or a closed channel',
      'CPU-heavy BullMQ jobs are marked as stalled and run twice, although the worker never crashed',
      'A pika, amqplib or PHP consumer disconnects whenever processing takes a few minutes',
    ],
    errorTexts: [
      {
        text: 'missed heartbeats from client',
        product: 'RabbitMQ',
        source: 'https://github.com/amqp-node/amqplib/issues/261',
      },
      { text: 'Too many heartbeats missed', product: 'RabbitMQ', source: 'https://github.com/celery/py-amqp/issues/6' },
      {
        text: 'Missed server heartbeat',
        product: 'RabbitMQ',
        source: 'https://github.com/php-amqplib/php-amqplib/issues/508',
      },
      {
        text: 'Error: Heartbeat timeout',
        product: 'RabbitMQ',
        source: 'https://github.com/amqp-node/amqplib/issues/557',
        isGeneric: true,
      },
      { text: 'StreamLostError', product: 'RabbitMQ', source: QUEUE_SOURCES.pikaExceptions },
      {
        text: 'Stream connection lost',
        product: 'RabbitMQ',
        source: 'https://github.com/pika/pika/blob/2126d43a76/pika/adapters/base_connection.py',
        isGeneric: true,
      },
      {
        text: 'could not renew lock for job',
        product: 'BullMQ',
        source: 'https://github.com/taskforcesh/bullmq/issues/3056',
      },
      {
        text: 'stalled more than allowable limit',
        product: 'BullMQ',
        source: 'https://github.com/OptimalBits/bull/issues/412',
        isGeneric: true,
      },
    ],
    page: {
      group: 'twice',
      names: ['blocked event loop', 'stalled jobs', 'AMQP heartbeat'],
      cause:
        'Some clients send their heartbeats, or renew a job’s lock, on the thread or event loop that also runs your handler. While the handler computes or waits in a blocking call, nothing is sent. The broker assumes a crash and gives the job to another worker, which blocks in the same way.',
      confirm: [
        'The connection or the lock is lost only during long jobs that keep the client’s thread or event loop busy, and the process stays alive.',
        'The longest blocking step outlasts RabbitMQ’s `heartbeat` timeout (60 s by default) or BullMQ’s `lockDuration` (30 s). RabbitMQ’s own log gives missed heartbeats as its reason for closing the connection.',
        'If connections also drop during short jobs, or on many hosts at the same time, look at the network instead.',
      ],
      confirmSources: [
        'https://github.com/rabbitmq/rabbitmq-website/blob/3afc34cfc5/docs/heartbeats.md',
        'https://github.com/pika/pika/blob/2126d43a76/README.md',
        'https://github.com/taskforcesh/bullmq/issues/3056',
      ],
      confusedWith: [
        'work-queue/visibility-too-short',
        'distribution/dead-idle-connection',
        'streams/max-poll-exceeded',
      ],
      fixes: ['work-off-thread', 'longer-heartbeat-timeout', 'idempotent'],
    },
    nearest: 'visibility-too-short',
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
        product: 'Kinesis',
        source:
          'https://github.com/awslabs/amazon-kinesis-client/blob/024eb86e/amazon-kinesis-client/src/main/java/software/amazon/kinesis/lifecycle/BlockOnParentShardTask.java#L69',
      },
    ],
    page: {
      group: 'backlog',
      names: ['resharding', 'shard split', 'parent shard'],
      cause:
        'Adding partitions or shards changes only where new records go. The existing backlog stays where it is, and is read at the old speed. In Kinesis, the client library (KCL) also finishes a parent shard before it starts the children.',
      confirm: [
        'All the lag is in partitions or shards that existed before the change.',
        `Look at the lag of each partition with \`${DESCRIBE_GROUP}\`. In Kinesis, turn on the shard-level metric \`IteratorAgeMilliseconds\`. The old partitions or shards are far behind, and the new ones have little or no lag. Kinesis measures only what is read, so the metric says nothing about a shard that the KCL hasn’t started.`,
      ],
      confirmSources: [
        'https://github.com/awsdocs/amazon-kinesis-data-streams-developer-guide/blob/14ff366249/doc_source/monitoring-with-cloudwatch.md',
      ],
      confusedWith: ['streams/hot-partition', 'streams/too-few-partitions'],
      fixes: ['raise-retention-first', 'faster-old-shards', 'skip-backlog'],
    },
    nearest: 'six-consumers',
  },
};
