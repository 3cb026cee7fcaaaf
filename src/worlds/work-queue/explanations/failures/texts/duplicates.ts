import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import { QUEUE_SOURCES } from '#engine/failures/queueSources.ts';
import type { WorkQueue } from '../../../model/types.ts';

export const duplicates = {
  'visibility-too-short': {
    name: 'Visibility timeout too short for the job',
    symptoms: [
      'A long job starts again on another worker while the first is still running',
      'Customers get the same email twice or are charged twice when processing is slow',
      'A slow task is redelivered over and over and never completes',
      'The same SQS message is processed several times by different consumers',
      'Pub/Sub, Service Bus or RabbitMQ redelivers a message before we can acknowledge it (ack deadline, lock duration, peek lock, consumer timeout)',
      'Celery or Laravel runs a long-running task again every hour or every few minutes',
      'A Celery task that is scheduled for later, with an ETA or a countdown on Redis, is executed many times',
      'A Hangfire job starts a second time after 30 minutes',
    ],
    errorTexts: [
      {
        text: 'The lock supplied is invalid',
        product: 'Service Bus',
        source: 'https://github.com/Azure/azure-sdk-for-java/issues/40655',
      },
      {
        text: 'MessageLockLost',
        product: 'Service Bus',
        source: 'https://learn.microsoft.com/en-us/dotnet/api/azure.messaging.servicebus.servicebusfailurereason',
      },
      {
        text: 'The receipt handle has expired',
        product: 'SQS',
        source: 'https://github.com/aws/aws-sdk-js/issues/1750',
      },
      {
        text: 'Message does not exist or is not available for visibility timeout change',
        product: 'SQS',
        source: 'https://github.com/mapbox/ecs-watchbot/issues/135',
      },
      {
        text: 'Queue visibility timeout: … seconds is less than Function timeout',
        product: 'SQS',
        source: 'https://github.com/winglang/wing/issues/1507',
        certainBecause: 'It comes from comparing two settings, whatever the load.',
      },
      {
        text: 'PRECONDITION_FAILED - delivery acknowledgement on channel … timed out',
        product: 'RabbitMQ',
        source: 'https://github.com/amqp-rs/lapin/issues/357',
      },
      { text: 'Missing lock for job', product: 'BullMQ', source: 'https://github.com/taskforcesh/bullmq/issues/489' },
      {
        text: 'MaxDeliveryCountExceeded',
        product: 'Service Bus',
        source: QUEUE_SOURCES.serviceBusDeadLetters,
        isGeneric: true,
      },
      { text: 'SessionLockLost', product: 'Service Bus', source: QUEUE_SOURCES.serviceBusExceptions },
      {
        text: 'Some acknowledgement ids in the request were invalid',
        product: 'Pub/Sub',
        source: 'https://github.com/googleapis/java-pubsub/issues/2555',
      },
      {
        text: 'Dropping … items because they were leased too long',
        product: 'Pub/Sub',
        source: 'https://github.com/googleapis/google-cloud-python/pull/5210',
      },
      {
        text: 'has been attempted too many times',
        product: 'Laravel',
        source: 'https://github.com/faveosuite/faveo-helpdesk/issues/876',
        isGeneric: true,
      },
    ],
    settings: ['visibilityTimeoutMs'],
    page: {
      group: 'twice',
      cause:
        'A queue hides a delivered message for a fixed time, called the visibility timeout, lock duration or ack deadline. If the worker has not acknowledged the message by then, the queue assumes a crash and gives it to another worker. The first worker keeps going, so the job runs twice, and its late acknowledgement may be refused.',
      confirm: [
        'The same message id starts again one timeout after its first start, while the first run is still going.',
        'Log the delivery count with each start: `ApproximateReceiveCount` in SQS, `DeliveryCount` in Service Bus. It is above 1 for the slow jobs only.',
        'Your longest job, including any retries inside its handler, takes longer than the timeout. The defaults are 30 s in SQS, 1 min in Service Bus and 10 s in Pub/Sub. RabbitMQ’s `consumer_timeout` is 30 min, and from 4.3 applies only to quorum queues. In Celery with Redis, the wait for an `eta` or `countdown` counts against `visibility_timeout` too.',
      ],
      confirmSources: [QUEUE_SOURCES.rabbitConsumers, QUEUE_SOURCES.celeryRedis],
      confusedWith: [
        'work-queue/prefetch-expiry',
        'work-queue/redelivery',
        'replicated-queue/retry-duplicates',
        'work-queue/blocked-heartbeats',
      ],
      fixes: ['heartbeat', 'longer-visibility', 'retry-in-queue', 'idempotent', 'schedule-in-database'],
      productNotes: [
        {
          product: 'Pub/Sub',
          fix: 'The high-level clients renew the deadline by themselves, by default for up to an hour. Raise their maximum extension period, such as Java’s `MaxAckExtensionPeriod`.',
          sources: [PRODUCT_SOURCES.pubSubLeases],
        },
        {
          product: 'BullMQ',
          check:
            'The worker renews its lock by itself. Look for a blocked event loop, or a lost connection to Redis, that outlasts `lockDuration`, 30 s by default.',
          fix: 'Move heavy computing to a sandboxed processor, or raise `lockDuration`.',
          sources: [PRODUCT_SOURCES.bullWorker],
        },
        {
          product: 'Laravel',
          check:
            'Your longest job takes longer than `retry_after` in `config/queue.php`. On SQS, the queue’s visibility timeout takes its place.',
          fix: 'Raise `retry_after`, and keep the worker’s `--timeout` several seconds below it.',
          sources: [PRODUCT_SOURCES.laravelQueues],
        },
        {
          product: 'RabbitMQ',
          check:
            'Before 4.3, the timeout closes the channel with an error. From 4.3, a quorum queue cancels the consumer and leaves the channel open, if the client supports cancel notifications, so look for a `basic.cancel`. That timeout doesn’t count towards the delivery limit, so a slow job can repeat without end.',
          fix: 'Raise `consumer_timeout`, and subscribe again when the consumer is cancelled or its channel closes.',
          sources: [PRODUCT_SOURCES.rabbit43Release],
        },
      ],
    },
    example: 'visibility-too-short',
  },
  'retries-outlast-visibility': {
    name: 'Retries in the worker outlast the visibility timeout',
    symptoms: [
      'A message is processed twice, but only when its first attempts failed',
      'The message lock expires while Polly is still retrying inside the handler',
      'A second consumer picks up the job during our retry loop',
    ],
    page: 'work-queue/visibility-too-short',
    example: {
      untilMs: 40_000,
      parameters: {
        retryStrategy: 'immediate',
        failureProbability: 0.4,
        workers: 5,
        arrivalRatePerSecond: 0.5,
        visibilityTimeoutMs: 4_000,
      },
    },
  },
  'prefetch-expiry': {
    name: 'Timeout runs out in the prefetch buffer',
    symptoms: [
      'Each job is quick, but the last messages of a batch are processed twice',
      'Message locks are lost under load since we raised the prefetch count',
      'The Service Bus lock has already expired when the handler starts, despite auto renewal',
      'Duplicates and ack timeouts appear only when there is a backlog',
      'The delivery count rises and messages are dead-lettered, although the handler is fast and never fails',
    ],
    errorTexts: [
      {
        text: 'MaxDeliveryCountExceeded',
        product: 'Service Bus',
        source: QUEUE_SOURCES.serviceBusDeadLetters,
        isGeneric: true,
      },
    ],
    settings: ['fetchCount'],
    page: {
      group: 'twice',
      title: 'Lock expires in the prefetch buffer',
      cause:
        'The lock or visibility timeout of a message starts when the client fetches it, not when the handler starts. Messages at the end of the buffer use up their time waiting, and are delivered again.',
      confirm: [
        'Each job is much shorter than the timeout, but prefetch count × job time ÷ concurrency is longer.',
        'In Service Bus, the receiver’s `PrefetchCount` is above 0. As each handler starts, log when its message’s lock ends. You’ll see locks that are about to end or have already ended.',
      ],
      confirmSources: [
        'https://github.com/MicrosoftDocs/azure-docs/blob/0dc0fed25a/articles/service-bus-messaging/service-bus-prefetch.md',
      ],
      confusedWith: ['work-queue/visibility-too-short', 'work-queue/prefetch-hoarding'],
      fixes: ['smaller-batch', 'longer-visibility'],
    },
    example: 'several-at-once',
  },
  redelivery: {
    name: 'At-least-once delivery',
    symptoms: [
      'Once in a while a job runs twice, after a crash or a network glitch',
      'A webhook or payment was handled twice although the first run succeeded',
      'Finished messages came back after the broker restarted',
      'Why do we get duplicates, and how do we process each message exactly once?',
      'The subscriber gets a message again that it has already acked or deleted',
    ],
    page: {
      group: 'twice',
      cause:
        'The work and its acknowledgement are two separate steps. After a crash, a failover or a lost reply between them, the job is delivered again even though it has already taken effect.',
      confirm: [
        'The duplicates are rare, have the same message id, and cluster around restarts or network errors.',
        'Log the message id with RabbitMQ’s `redelivered` flag, or with the delivery count. The duplicate has the flag set, or a higher count than the first delivery. A copy that arrives as a first delivery was probably sent twice.',
      ],
      confirmSources: [QUEUE_SOURCES.rabbitConsumers],
      confusedWith: ['work-queue/visibility-too-short', 'replicated-queue/retry-duplicates', 'streams/redelivery'],
      fixes: ['idempotent', 'longer-visibility'],
    },
    example: 'broker-dies',
  },
  'whole-batch-retry': {
    name: 'Partial batch failure',
    symptoms: [
      'One bad message makes the whole batch run again',
      'Lambda reprocesses SQS messages that already succeeded when another one throws',
      'Good messages land in the DLQ together with the one that failed',
      'Do I need ReportBatchItemFailures and batchItemFailures?',
    ],
    settings: ['batchFailure'],
    page: {
      group: 'twice',
      cause:
        'When the handler throws for one message, Lambda returns the whole batch to the queue. The messages that succeeded run again and can become dead letters.',
      confirm: [
        'The repeated messages share a batch with one that failed, and the trigger lacks `ReportBatchItemFailures`.',
      ],
      confusedWith: ['work-queue/redelivery', 'work-queue/poison-message'],
      fixes: ['partial-batch-response', 'idempotent'],
    },
    example: 'whole-batch',
  },
  'duplicate-submission': {
    name: 'Producer retry duplicates a job',
    symptoms: [
      'The queue holds the same job twice, with different message ids',
      'A send timed out and was retried, and now the order exists twice',
      'We see duplicates although each message was delivered only once',
      'We publish a task once, and after a reconnect or a missing confirm the broker has two copies',
    ],
    page: 'replicated-queue/retry-duplicates',
    example: { untilMs: 20_000, parameters: { submitTimeoutMs: 400, arrivalRatePerSecond: 0.5 } },
  },
} as const satisfies FailureTexts<WorkQueue>['failures'];
