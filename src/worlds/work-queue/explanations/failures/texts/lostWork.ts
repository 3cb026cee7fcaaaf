import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import { QUEUE_SOURCES } from '#engine/failures/queueSources.ts';
import type { WorkQueue } from '../../../model/types.ts';

export const lostWork = {
  'retention-expiry': {
    name: 'Message retention runs out',
    symptoms: [
      'Old messages vanish from the queue without being processed',
      'After the consumers were down for days, part of the backlog is missing',
      'Queued webhooks expired and were dropped before we caught up',
      'SQS or Service Bus silently deletes messages that wait too long (TTL, time to live)',
    ],
    errorTexts: [
      {
        text: 'TTLExpiredException',
        product: 'Service Bus',
        source: QUEUE_SOURCES.serviceBusDeadLetters,
        certainBecause: 'The broker gives this reason only to a message that has outlived its time to live.',
      },
    ],
    settings: ['retentionMs'],
    page: {
      group: 'lost',
      title: 'Messages expire',
      cause:
        'The queue deletes a message that has waited longer than its retention or time to live. In a standard SQS queue a dead letter keeps its original age, so it can expire soon after it arrives.',
      confirm: [
        'The missing messages were sent more than one retention period ago, and the age of the oldest message levels off near that limit. In SQS, `ApproximateAgeOfOldestMessage` can stay lower: it leaves out messages that keep failing, and counts a dead letter’s age from when it was moved.',
        'If RabbitMQ has a dead-letter exchange, the `x-death` header of these messages has the reason `expired`.',
      ],
      confirmSources: [QUEUE_SOURCES.sqsMetrics, QUEUE_SOURCES.rabbitDeadLetters],
      confusedWith: ['work-queue/ack-before-work', 'streams/offset-out-of-range'],
      fixes: ['longer-retention', 'more-workers', 'raise-quota'],
      productNotes: [
        {
          product: 'Service Bus',
          check: 'The dead letter’s `DeadLetterReason` is `TTLExpiredException`.',
          fix: 'First raise the time to live of both the queue and the messages. Then send the dead letters again, each with a new `MessageId`, or duplicate detection can drop them silently.',
          sources: [QUEUE_SOURCES.serviceBusDeadLetters, PRODUCT_SOURCES.serviceBusDuplicates],
        },
      ],
    },
    example: 'github-2018-webhooks',
  },
  'dead-letter-expiry': {
    name: 'Dead letters expire',
    symptoms: [
      'Messages disappear from the dead-letter queue before anyone has looked at them',
      'The DLQ was full on Friday and is empty on Monday',
      'We wanted to redrive failed SQS messages, but they are gone',
    ],
    page: 'work-queue/retention-expiry',
    example: {
      untilMs: 45_000,
      parameters: { maxReceiveCount: 3, poisonItems: [2], itemCount: 6, retentionMs: 30_000 },
    },
  },
  'ack-before-work': {
    name: 'At-most-once delivery',
    symptoms: [
      'Jobs disappear without a trace when a worker crashes or runs out of memory',
      'A message is gone from the queue although the handler threw an exception',
      'Some orders or emails are never processed, and nothing retries them',
      'Celery loses the running task when it is OOMKilled (acks_late or task_reject_on_worker_lost is off)',
      'Messages get lost with RabbitMQ auto ack or Service Bus ReceiveAndDelete',
      'Sidekiq jobs vanish after a SIGKILL, and are in neither the retry set nor the dead set',
    ],
    errorTexts: [
      {
        text: 'WorkerLostError',
        product: 'Celery',
        source:
          'https://github.com/celery/billiard/blob/08b34d38cb7f8487bef5a55bf1cb5ef8f4b695f2/billiard/exceptions.py',
        isGeneric: true,
      },
    ],
    page: {
      group: 'lost',
      title: 'Acknowledged before the work (at-most-once)',
      cause:
        'The worker acknowledges or deletes a message when it receives it. If the worker then crashes or the handler throws, the queue has nothing left to deliver.',
      confirm: [
        'Each lost job was received before a crash, a restart or an exception. You’ll also find that the consumer acknowledges on receipt, as with RabbitMQ’s `autoAck`, Service Bus’s `ReceiveAndDelete` or Celery’s default.',
        'With `autoAck`, you can lose the backlog too, because RabbitMQ then ignores the prefetch count. In our test of version 4.2.5, one crash lost 98 of 100 waiting jobs.',
      ],
      confirmSources: [QUEUE_SOURCES.rabbitAcknowledgements],
      confusedWith: ['work-queue/unconfirmed-publish', 'streams/commit-before-processing', 'shared-state/dual-write'],
      fixes: ['ack-after-work', 'longer-grace-period', 'finish-one-job'],
    },
    example: 'ack-first',
  },
  'queue-unreachable': {
    name: 'Producers give up during a queue outage',
    symptoms: [
      'Jobs created while the broker was down never reached the queue',
      'We lost events during a RabbitMQ or Redis restart, because publishing failed',
      'Enqueueing throws a connection error, and the job is never sent',
    ],
    errorTexts: [
      {
        text: 'kombu.exceptions.OperationalError',
        product: 'Celery',
        source: QUEUE_SOURCES.celeryCalling,
        isGeneric: true,
      },
      {
        text: 'None of the specified endpoints were reachable',
        product: 'RabbitMQ',
        source: 'https://github.com/rabbitmq/rabbitmq-dotnet-client/issues/1054',
        isGeneric: true,
      },
    ],
    page: {
      group: 'lost',
      cause:
        'The producer’s send fails while the broker is down, and the producer gives up or only logs the error. The job never reaches the queue.',
      confirm: [
        'The producer’s log has a connection error for each missing job.',
        'The producer stopped retrying before the outage ended. In Celery, `task_publish_retry_policy` sets how long it retries.',
      ],
      confirmSources: [QUEUE_SOURCES.celeryCalling],
      confusedWith: ['work-queue/unconfirmed-publish', 'shared-state/dual-write'],
      fixes: ['producer-retries', 'outbox'],
      productNotes: [
        {
          product: 'Celery',
          fix: 'Raise `max_retries` and `interval_max` in `task_publish_retry_policy`. The caller blocks meanwhile.',
          sources: [QUEUE_SOURCES.celeryCalling],
        },
        {
          product: 'RabbitMQ',
          check:
            'Run `rabbitmq-diagnostics check_running` on the broker. It fails while RabbitMQ is stopped. If it passes, read the client’s inner exception, and check the address and the credentials.',
          fix: 'Retry the first connection in your own code, and not only the send.',
          sources: [PRODUCT_SOURCES.rabbitMonitoring],
        },
      ],
    },
    example: 'broker-dies',
  },
  'queue-data-lost': {
    name: 'The queue loses its disk',
    symptoms: [
      'The queue is empty after the broker restarted',
      'All pending jobs vanished when the Redis or RabbitMQ pod was recreated',
      'Acknowledged messages are missing since the broker’s volume was replaced',
    ],
    page: {
      group: 'lost',
      title: 'Data on a single disk',
      cause:
        'The broker or database kept its only copy in memory or on one volume. When the container or the disk was replaced, everything on it was gone.',
      confirm: [
        'The store started empty at the time of a restart, and it has no replica or no persistent volume.',
        'Run `rabbitmqctl list_queues name durable` and look for `false` beside your queue. A queue that is not durable doesn’t survive a restart, and a classic queue keeps only the messages that were sent with delivery mode 2 (persistent). Even a durable queue is lost with its only disk.',
      ],
      confirmSources: [
        QUEUE_SOURCES.rabbitLengthLimit,
        QUEUE_SOURCES.rabbitConsumers,
        'https://github.com/rabbitmq/rabbitmq-website/blob/0acf2a429b/docs/queues.md',
      ],
      confusedWith: ['streams/log-lost', 'replicated-queue/wiped-disk'],
      fixes: ['find-old-volume', 'keep-replicas'],
    },
    example: {
      untilMs: 30_000,
      parameters: { workers: 2, itemCount: 12 },
      script: [
        { atMs: 10_000, do: 'crash', target: 'broker' },
        { atMs: 11_000, do: 'wipeDisk', target: 'broker' },
        { atMs: 12_000, do: 'restart', target: 'broker' },
      ],
    },
  },
} as const satisfies FailureTexts<WorkQueue>['failures'];
