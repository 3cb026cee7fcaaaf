import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import { QUEUE_SOURCES } from '#engine/failures/queueSources.ts';
import type { WorkQueue } from '../../../model/types.ts';

export const stuckWork = {
  'poison-message': {
    name: 'Poison message',
    symptoms: [
      'The same message fails again and again in an endless loop',
      'One malformed message blocks the queue, and nothing behind it is processed',
      'The RabbitMQ consumer spins at full CPU, nacking and requeueing one message',
      'The log is flooded with the same exception for one bad payload',
      'A FIFO message group is stuck behind a job that always throws',
      'One huge message crashes every consumer that takes it, or runs it out of memory, and comes back after the restart',
      'A listener throws, and the message is redelivered in an infinite loop',
    ],
    errorTexts: [
      {
        text: 'org.springframework.amqp.…ListenerExecutionFailedException: Listener method … threw exception',
        product: 'RabbitMQ',
        source: 'https://github.com/spring-projects/spring-boot/issues/7631',
        isGeneric: true,
      },
    ],
    settings: ['maxReceiveCount'],
    page: {
      group: 'stuck',
      title: 'Poison message in a queue',
      cause:
        'One message fails on every delivery, and nothing limits its deliveries. It keeps returning until it expires, takes up the workers’ time, and blocks the messages behind it if the queue keeps their order.',
      confirm: [
        'One message id is delivered again and again, always with the same exception or crash.',
        'Look for a missing limit: an SQS queue without a `RedrivePolicy`, or a RabbitMQ consumer that requeues on every error. Spring AMQP requeues unless `defaultRequeueRejected` is false. RabbitMQ usually requeues at the front, so the message returns immediately.',
      ],
      confirmSources: [
        'https://github.com/spring-projects/spring-amqp/issues/2437',
        QUEUE_SOURCES.rabbitAcknowledgements,
        QUEUE_SOURCES.rabbitQuorumQueues,
      ],
      confusedWith: ['streams/poison-blocks-partition', 'work-queue/dead-lettered-poison', 'distribution/oom-killed'],
      fixes: ['dead-letter-queue', 'reject-message'],
    },
    example: 'poison',
  },
  'hung-job': {
    name: 'Job without a timeout',
    symptoms: [
      'One task hangs for ever and the worker stops taking new ones',
      'The Celery worker is alive but stuck, and only a restart gets the queue moving',
      'A job has been running for hours although it normally takes seconds',
      'The consumer freezes on an HTTP call that never returns, with no error in the log',
      'All Sidekiq threads are busy with old jobs, or BullMQ jobs stay active, and nothing moves',
    ],
    page: {
      group: 'stuck',
      cause:
        'A job waits for a call that never returns, and nothing stops it. The worker stays alive, and keeps the job for as long as it renews the lock. If the queue takes the job back, that worker is still blocked, and the next one can hang too.',
      confirm: [
        'A stack dump shows the worker in the same call for far longer than the job should take.',
        'List the running jobs with `celery inspect active`. Sidekiq logs the stack of each thread on `kill -TTIN`. Do either twice, a minute apart, and you’ll see the same job or call both times.',
      ],
      confirmSources: [QUEUE_SOURCES.celeryMonitoring, QUEUE_SOURCES.sidekiqCli],
      confusedWith: ['work-queue/slow-redelivery', 'distribution/dead-idle-connection'],
      fixes: ['restart-hung-worker', 'job-timeout'],
    },
    example: {
      untilMs: 90_000,
      speed: 2,
      parameters: {
        workers: 1,
        processingMs: 1_000,
        arrivalRatePerSecond: 0.4,
        visibilityTimeoutMs: 300_000,
        linkMs: 100,
        storeLinkMs: 50,
      },
      script: [
        { atMs: 9_000, do: 'set', parameter: 'processingMs', value: 600_000 },
        { atMs: 11_000, do: 'set', parameter: 'processingMs', value: 1_000 },
      ],
    },
  },
  'slow-redelivery': {
    name: 'A silent worker keeps its jobs',
    symptoms: [
      'After a worker crash, its job takes very long to be picked up again',
      'Messages are stuck in flight or invisible, and no consumer is working on them',
      'Now and then an SQS message is delayed by exactly the visibility timeout',
      'A job stays in the running state after its pod died',
      'Celery picks up the tasks of a killed worker only an hour later',
    ],
    page: {
      group: 'stuck',
      title: 'A crashed worker’s job waits for its timeout',
      cause:
        'A queue such as SQS can’t see that a worker crashed, so that worker’s job stays invisible until the visibility timeout or the lock runs out.',
      confirm: [
        'The delay equals the visibility timeout, and the job’s first worker restarted.',
        'In SQS, `ApproximateNumberOfMessagesNotVisible` is higher than the number of jobs that the workers hold. In Celery with Redis, the job returns no sooner than `visibility_timeout` after its first delivery.',
      ],
      confirmSources: [QUEUE_SOURCES.sqsMetrics, QUEUE_SOURCES.celeryRedis],
      confusedWith: ['shared-state/orphaned-claim', 'work-queue/hung-job'],
      fixes: ['shorter-visibility'],
    },
    example: 'worker-dies',
  },
  'no-workers': {
    name: 'Workers stopped',
    symptoms: [
      'Messages pile up and nothing consumes them',
      'Jobs stay pending for ever, and the queue shows zero consumers',
      'The workers were scaled to zero or crashed, and nobody noticed',
      'The worker looks healthy, but stops consuming after a reconnect or a broker restart, until it is restarted',
      'Jobs stay enqueued or waiting, and are never picked up',
      'RabbitMQ cancelled the consumer after a long job, and it gets no more messages although its channel is open',
    ],
    errorTexts: [
      {
        text: 'No nodes replied within time constraint',
        product: 'Celery',
        source: 'https://github.com/celery/celery/blob/5dc781f0bd/celery/bin/control.py',
      },
      {
        text: 'PRECONDITION_FAILED - unknown delivery tag',
        product: 'RabbitMQ',
        source: 'https://github.com/arobson/rabbot/issues/155',
      },
    ],
    page: {
      group: 'stuck',
      title: 'No consumers',
      cause:
        'Every worker has crashed, was scaled to zero, or lost its subscription. The broker keeps the messages until their retention ends.',
      confirm: [
        'Messages are waiting, but none is received or in flight. A broker that counts consumers, such as RabbitMQ or Kafka, shows none.',
        '`rabbitmqctl list_queues name consumers` shows 0 for the queue. In SQS, `NumberOfMessagesReceived` and `NumberOfEmptyReceives` are both 0.',
        'If the process is running, look in its log for a closed channel, a cancelled consumer or a reconnect around its last job. If this queue is missing from `celery inspect active_queues`, the worker isn’t listening to it at all.',
      ],
      confirmSources: [QUEUE_SOURCES.celeryMonitoring, QUEUE_SOURCES.sqsMetrics],
      confusedWith: ['streams/broker-unreachable', 'work-queue/hung-job', 'work-queue/backlog'],
      fixes: ['restart-workers', 'resubscribe'],
      productNotes: [
        {
          product: 'RabbitMQ',
          check:
            'From 4.3, a quorum queue cancels a consumer that exceeds `consumer_timeout`, and leaves its channel open. The client gets a `basic.cancel`, which is easy to miss. If it doesn’t support cancel notifications, the channel closes, as it did before 4.3.',
          fix: 'Subscribe again in the client’s cancel callback, such as Java’s `handleCancel`. Raise `consumer_timeout` above your longest job, or that job cancels the next consumer too.',
          sources: [PRODUCT_SOURCES.rabbit43Release],
        },
      ],
    },
    example: {
      untilMs: 45_000,
      parameters: { workers: 4 },
      script: [
        { atMs: 8_000, do: 'set', parameter: 'workers', value: 0 },
        { atMs: 22_000, do: 'set', parameter: 'workers', value: 4 },
      ],
    },
  },
  'broker-outage': {
    name: 'Queue outage',
    symptoms: [
      'All background jobs stopped while the message broker was down',
      'Consumers sat idle during a RabbitMQ restart, and everything ran late',
      'Workers can’t connect to the queue',
    ],
    errorTexts: [
      {
        text: 'consumer: Connection to broker lost',
        product: 'Celery',
        source: 'https://github.com/celery/celery/blob/5dc781f0bd/celery/worker/consumer/consumer.py',
        isGeneric: true,
      },
      {
        text: 'consumer: Cannot connect to',
        product: 'Celery',
        source: 'https://github.com/celery/celery/blob/5dc781f0bd/celery/worker/consumer/consumer.py',
      },
    ],
    page: 'streams/broker-unreachable',
    example: {
      untilMs: 60_000,
      speed: 2,
      parameters: { workers: 5, submitAttempts: 10, deduplicationMs: 300_000, idempotent: true, longPollMs: 1_000 },
      script: [
        { atMs: 8_000, do: 'crash', target: 'broker' },
        { atMs: 22_000, do: 'restart', target: 'broker' },
      ],
    },
  },
} as const satisfies FailureTexts<WorkQueue>['failures'];
