import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import { QUEUE_SOURCES } from '#engine/failures/queueSources.ts';
import type { WorkQueue } from '../../../model/types.ts';

export const delays = {
  backlog: {
    name: 'Too few workers',
    symptoms: [
      'The queue keeps growing and never drains',
      'Jobs arrive faster than the workers can process them',
      'The age of the oldest message rises all day, and every worker is busy',
      'Background jobs are hours behind, with no errors',
      'Sidekiq’s queue latency, or the number of unacked Pub/Sub messages, climbs without end',
    ],
    page: {
      group: 'backlog',
      cause:
        'Jobs arrive faster than the workers finish them. As long as that continues, the backlog keeps growing, however large the queue is.',
      confirm: [
        'Every worker is busy, and arrivals per second × job time is more than the number of jobs that the workers can run at the same time.',
        'In SQS, `NumberOfMessagesSent` stays above `NumberOfMessagesDeleted`, and `ApproximateAgeOfOldestMessage` rises. In RabbitMQ, run `rabbitmqctl list_queues name messages_ready messages_unacknowledged` a few times: the first count grows, and the second is flat.',
      ],
      confirmSources: [QUEUE_SOURCES.sqsMetrics, QUEUE_SOURCES.celeryMonitoring],
      confusedWith: ['work-queue/burst', 'work-queue/fifo-bottleneck', 'work-queue/scheduler-enqueues-again'],
      fixes: ['more-workers', 'raise-quota', 'backpressure'],
    },
    example: 'one-is-not-enough',
  },
  'no-spare-workers': {
    name: 'No spare workers',
    symptoms: [
      'We lost one worker, and now the rest can’t keep up',
      'The backlog has grown ever since a node went down',
      'The queue is fine until a single instance fails',
    ],
    page: 'work-queue/backlog',
    example: {
      untilMs: 90_000,
      speed: 2,
      parameters: { workers: 3, arrivalRatePerSecond: 1.1 },
      script: [{ atMs: 8_000, do: 'crash', target: 'worker-1' }],
    },
  },
  burst: {
    name: 'One burst delays everything behind it',
    symptoms: [
      'After a spike of jobs, it takes long until the queue is empty again',
      'Password reset emails are late whenever the newsletter goes out',
      'The nightly batch enqueues thousands of jobs at once, and they take hours to drain',
    ],
    page: {
      group: 'backlog',
      cause:
        'Many jobs or requests arrive together, and the later ones wait for the earlier ones, even though there is enough capacity on average.',
      confirm: [
        'The backlog jumps, and then falls steadily.',
        'In SQS, `NumberOfMessagesSent` has one peak, and `ApproximateNumberOfMessagesVisible` falls from then on.',
      ],
      confirmSources: [QUEUE_SOURCES.sqsMetrics],
      confusedWith: ['work-queue/backlog', 'work-queue/noisy-tenant'],
      fixes: ['bulk-queue', 'spread-starts', 'more-workers'],
    },
    example: {
      untilMs: 45_000,
      parameters: { arrivals: 'bursts', burstSize: 40, itemCount: 40, arrivalRatePerSecond: 40 },
    },
  },
  'noisy-tenant': {
    name: 'Noisy tenant',
    symptoms: [
      'One customer’s bulk import delays the jobs of all other customers',
      'A noisy neighbor fills our shared multi-tenant queue',
      'A bulk import floods the queue, and urgent jobs wait behind it',
      'One big account hogs all the workers, and small accounts starve',
    ],
    settings: ['fairQueue'],
    page: {
      group: 'backlog',
      title: 'Noisy neighbour',
      cause:
        'One tenant fills a shared queue, which delivers in order of arrival. Every other tenant’s jobs wait behind that backlog.',
      confirm: [
        'Most of the waiting jobs belong to one tenant.',
        'Count a sample of the waiting jobs by tenant, for example from the `args` of the jobs in a `Sidekiq::Queue`. You’ll see that one tenant has far more than the rest. In a standard SQS queue that uses the tenant as `MessageGroupId`, `ApproximateNumberOfNoisyGroups` is above 0.',
      ],
      confirmSources: [QUEUE_SOURCES.sidekiqApi, QUEUE_SOURCES.sqsMetrics],
      confusedWith: ['work-queue/burst', 'streams/hot-partition'],
      fixes: ['fair-queue', 'bulk-queue'],
    },
    example: 'noisy-tenant',
  },
  'prefetch-hoarding': {
    name: 'Prefetch starves idle workers',
    symptoms: [
      'One worker has all the jobs while the others sit idle',
      'Celery tasks stay reserved behind a long one although other workers are free',
      'New consumers get no messages, and RabbitMQ shows many unacked on one channel',
      'Tasks are distributed unevenly, and the worker that started first grabs the whole queue',
    ],
    page: {
      group: 'backlog',
      cause:
        'A worker fetches many jobs in advance, and they wait behind its current one. Idle workers can’t take them.',
      confirm: [
        'One consumer holds many unacknowledged messages while others hold none.',
        'Run `celery inspect reserved`: one worker lists waiting tasks, and the idle ones list none. `worker_prefetch_multiplier` is 4 by default.',
      ],
      confirmSources: [QUEUE_SOURCES.celeryMonitoring, QUEUE_SOURCES.celerySettings],
      confusedWith: ['work-queue/prefetch-expiry', 'work-queue/fifo-bottleneck'],
      fixes: ['smaller-batch'],
    },
    example: {
      untilMs: 40_000,
      parameters: {
        workers: 4,
        fetchCount: 8,
        processingMs: 3_000,
        visibilityTimeoutMs: 60_000,
        arrivals: 'bursts',
        burstSize: 8,
        itemCount: 8,
        arrivalRatePerSecond: 8,
        longPollMs: 0,
        pollIntervalMs: 1_000,
      },
    },
  },
  'fifo-bottleneck': {
    name: 'Too few FIFO groups',
    symptoms: [
      'The FIFO queue processes one message at a time, however many consumers we add',
      'Lambda does not scale out on our SQS FIFO queue',
      'All messages have the same message group id or session id, and throughput is low',
      'The FIFO queue has messages available, but a receive returns nothing while one is in flight',
      'A bulk import or a redrive from the dead-letter queue drains serially from a FIFO queue, with one consumer busy and the others idle',
    ],
    page: {
      group: 'backlog',
      cause:
        'A FIFO queue or a session delivers each group’s messages to one consumer at a time, so the number of groups limits the parallelism.',
      confirm: [
        'The number of busy consumers equals the number of group or session ids.',
        'In SQS, `ApproximateNumberOfGroupsWithInflightMessages` stays low while `ApproximateNumberOfMessagesVisible` grows.',
        'If it began when you imported messages, or moved them back from a dead-letter queue, check whether your script or tool gave them all the same group id.',
      ],
      confirmSources: [QUEUE_SOURCES.sqsMetrics],
      confusedWith: ['streams/too-few-partitions', 'work-queue/poison-message'],
      fixes: ['more-groups'],
    },
    example: { untilMs: 40_000, parameters: { workers: 5, fifoGroups: 1 } },
  },
  'stalled-worker': {
    name: 'One slow or frozen worker',
    symptoms: [
      'Jobs are slow only when one particular host gets them',
      'A few jobs take much longer during garbage collection pauses or CPU throttling',
      'One consumer is far slower than the others',
    ],
    page: 'streams/slow-consumer',
    example: {
      untilMs: 40_000,
      parameters: { workers: 4, visibilityTimeoutMs: 30_000 },
      script: [{ atMs: 4_000, do: 'slow', target: 'worker-1', factor: 6 }],
    },
  },
  'backoff-too-long': {
    name: 'Backoff longer than the trouble',
    symptoms: [
      'A job that failed once waits ages for its next try',
      'The outage was over in seconds, but jobs stay scheduled for retry for hours',
      'Workers are idle while the retry set is full of delayed jobs',
    ],
    page: {
      group: 'slow',
      cause:
        'The backoff has grown far longer than the outage itself, so jobs stay scheduled for later even though the dependency is back.',
      confirm: [
        'The late jobs are waiting for a retry, and the workers are idle.',
        'Look up when the retries are due, in `Sidekiq::RetrySet` or with `celery inspect scheduled`. You’ll see times long after the outage ended. Sidekiq’s wait grows with the fourth power of the retry count, and is hours long after ten retries.',
      ],
      confirmSources: [
        'https://github.com/sidekiq/sidekiq/blob/1bb4aa06e5/lib/sidekiq/job_retry.rb',
        QUEUE_SOURCES.celeryMonitoring,
      ],
      confusedWith: ['work-queue/slow-redelivery', 'work-queue/slow-polling'],
      fixes: ['shorter-backoff'],
    },
    example: {
      untilMs: 100_000,
      speed: 3,
      parameters: {
        processingMs: 0,
        dependencyConcurrency: 20,
        dependencyMs: 1_000,
        linkMs: 150,
        storeLinkMs: 50,
        workers: 4,
        retryStrategy: 'exponential',
        backoffBaseMs: 30_000,
        backoffCapMs: 600_000,
        itemCount: 12,
      },
      script: [
        { atMs: 4_000, do: 'outage' },
        { atMs: 8_000, do: 'recover' },
      ],
    },
  },
  'slow-polling': {
    name: 'Short polling',
    symptoms: [
      'A job waits many seconds before it starts, although the workers are idle',
      'The queue is nearly empty, but messages are picked up late',
      'Background jobs begin only at the next polling interval',
      'SQS returns an empty response although there are messages in the queue',
    ],
    page: {
      group: 'slow',
      cause: 'An idle worker asks for a job, and sleeps if there is none. A new job waits for the rest of that sleep.',
      confirm: [
        'A new job waits for anything up to the polling interval, even when the queue is otherwise empty.',
        'In SQS, the receive call’s `WaitTimeSeconds` is 0, or it is unset and the queue’s wait time is 0. `NumberOfEmptyReceives` rises with each call that finds nothing.',
      ],
      confirmSources: [
        'https://github.com/awsdocs/amazon-sqs-developer-guide/blob/1b8b7dab9f/doc_source/sqs-short-and-long-polling.md',
        QUEUE_SOURCES.sqsMetrics,
      ],
      confusedWith: ['work-queue/queueing'],
      fixes: ['long-polling'],
    },
    example: { untilMs: 45_000, parameters: { workers: 8, longPollMs: 0, pollIntervalMs: 15_000 } },
  },
  queueing: {
    name: 'Ordinary queueing',
    symptoms: [
      'The workers are idle on average, but jobs still wait at peak times',
      'Queue latency spikes for a moment and then recovers by itself',
      'The backlog comes and goes with uneven traffic',
    ],
    page: {
      group: 'slow',
      title: 'Queueing at high utilisation',
      cause:
        'Work arrives unevenly, so some of it waits even if you can handle the average load. The wait grows steeply as the utilisation approaches 100%.',
      confirm: [
        'The wait rises and falls with the utilisation, and no instance is slower than the others.',
        'Plot SQS’s `ApproximateAgeOfOldestMessage`, or the `latency` of a `Sidekiq::Queue`, beside the share of busy workers. The two rise together, and the wait returns to about zero between the peaks.',
      ],
      confirmSources: [QUEUE_SOURCES.sqsMetrics, QUEUE_SOURCES.sidekiqApi],
      confusedWith: ['distribution/overload', 'distribution/slow-backend', 'streams/hot-partition'],
      fixes: ['more-workers', 'raise-quota'],
      productNotes: [
        {
          product: 'Kafka',
          check: 'The lag comes and goes, on different partitions each time.',
          fix: 'Add consumers, up to one for each partition. In a consumer group, an idle consumer can’t take records from another’s partitions, so you need more spare capacity than with a shared queue. If the order doesn’t matter, use a share group (Kafka 4.2), where several consumers read the same partition.',
          sources: [PRODUCT_SOURCES.kafkaShareConsumer],
        },
      ],
    },
    example: {
      untilMs: 60_000,
      speed: 2,
      parameters: { arrivals: 'bursts', burstSize: 12, arrivalRatePerSecond: 0.6 },
    },
  },
} as const satisfies FailureTexts<WorkQueue>['failures'];
