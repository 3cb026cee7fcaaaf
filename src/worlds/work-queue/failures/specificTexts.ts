import type { FailureTexts } from '../../../failures/failureTexts.ts';
import type { WorkQueue } from '../types.ts';

/** The failures that a setting or the workers’ code causes. */
export const specificTexts = {
  'dead-letter-expiry': {
    name: 'Dead letters expire',
    symptoms: [
      'Messages disappear from the dead-letter queue before anyone has looked at them',
      'The DLQ was full on Friday and is empty on Monday',
      'We wanted to redrive failed SQS messages, but they are gone',
    ],
    fixes: ['longer-retention'],
    example: {
      untilMs: 45_000,
      parameters: { maxReceiveCount: 3, poisonItems: [2], itemCount: 6, retentionMs: 30_000 },
    },
  },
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
        source:
          'https://github.com/MicrosoftDocs/azure-docs/blob/01e30bd33d9db828ebab1cfa5ad9ba0aa4f3ebc4/articles/service-bus-messaging/service-bus-dead-letter-queues.md',
      },
    ],
    settings: ['retentionMs'],
    fixes: ['longer-retention', 'raise-quota', 'more-workers'],
    example: 'github-2018-webhooks',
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
    fixes: ['partial-batch-response'],
    example: 'whole-batch',
  },
  'sigterm-ignored': {
    name: 'Swallowed SIGTERM',
    symptoms: [
      'The container always takes the full 30 seconds to stop, then exits with code 137',
      'Our graceful shutdown handler never runs in Docker or Kubernetes',
      'The pod hangs in Terminating and keeps picking up new jobs until SIGKILL',
      'The app does not receive SIGTERM when a shell script or npm is the entrypoint (PID 1, shell form, tini, dumb-init)',
    ],
    errorTexts: [{ text: 'Error R12 (Exit timeout)', source: 'https://github.com/sidekiq/sidekiq/issues/1930' }],
    fixes: ['handle-sigterm', 'release-on-sigterm'],
    example: 'signal-ignored',
  },
  'killed-mid-job': {
    name: 'Grace period too short',
    symptoms: [
      'Long-running jobs are interrupted and start over whenever we deploy',
      'Background tasks get killed halfway when pods restart or KEDA scales down',
      'Sidekiq or Celery jobs are lost or left half done after a release',
      'ECS or Fargate stops the task before the worker has finished its message',
      'The worker begins a graceful shutdown, but gets SIGKILL and exit code 137 before it is done',
    ],
    errorTexts: [
      { text: 'Sidekiq::Shutdown', source: 'https://github.com/sidekiq/sidekiq/issues/897' },
      { text: 'Terminating … busy worker threads', source: 'https://github.com/d34ndev/sidekiq-limit_fetch/issues/99' },
      {
        text: 'Worker exited prematurely: signal 15 (SIGTERM)',
        source: 'https://github.com/celery/celery/issues/7324',
      },
    ],
    settings: ['gracePeriodMs'],
    fixes: ['longer-grace-period', 'release-on-sigterm', 'finish-one-job'],
    example: 'deploy-mid-job',
  },
  'ack-before-work': {
    name: 'At-most-once delivery',
    symptoms: [
      'Jobs disappear without a trace when a worker crashes or runs out of memory',
      'A message is gone from the queue although the handler threw an exception',
      'Some orders or emails are never processed, and nothing retries them',
      'Celery loses the running task when the pod is OOMKilled (acks_late is off)',
      'Messages get lost with RabbitMQ auto ack or Service Bus ReceiveAndDelete',
    ],
    errorTexts: [{ text: 'WorkerLostError', source: 'https://github.com/celery/celery/issues/682' }],
    fixes: ['ack-after-work', 'longer-grace-period', 'finish-one-job'],
    example: 'ack-first',
  },
  'hung-job': {
    name: 'Job without a timeout',
    symptoms: [
      'One task hangs for ever and the worker stops taking new ones',
      'The Celery worker is alive but stuck, and only a restart gets the queue moving',
      'A job has been running for hours although it normally takes seconds',
      'The consumer freezes on an HTTP call that never returns, with no error in the log',
    ],
    fixes: ['job-timeout'],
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
  'job-timeout-too-short': {
    name: 'Job timeout too short',
    symptoms: [
      'Large files always fail after exactly the same number of seconds',
      'The Lambda function times out on big messages, and they are retried again and again',
      'Slow tasks are killed by the time limit and never complete',
      'Small jobs succeed, but long ones are aborted and end up as failed',
    ],
    errorTexts: [
      { text: 'Task timed out after … seconds', source: 'https://github.com/apex/up/issues/663' },
      { text: 'Sandbox.Timedout', source: 'https://github.com/aws/aws-appsync-community/issues/386' },
      { text: 'TimeLimitExceeded', source: 'https://github.com/refinery-platform/refinery-platform/issues/238' },
      { text: 'Hard time limit (…) exceeded', source: 'https://github.com/celery/celery/issues/2195' },
    ],
    settings: ['jobTimeoutMs'],
    fixes: ['longer-job-timeout'],
    example: {
      untilMs: 40_000,
      parameters: { processingMs: 4_000, jobTimeoutMs: 3_000, maxReceiveCount: 3, arrivalRatePerSecond: 0.25 },
    },
  },
  'prefetch-expiry': {
    name: 'Timeout runs out in the prefetch buffer',
    symptoms: [
      'Each job is quick, but the last messages of a batch are processed twice',
      'Message locks are lost under load since we raised the prefetch count',
      'The Service Bus lock has already expired when the handler starts, despite auto renewal',
      'Duplicates and ack timeouts appear only when there is a backlog',
    ],
    settings: ['fetchCount'],
    fixes: ['smaller-batch', 'longer-visibility'],
    example: 'several-at-once',
  },
  'visibility-too-short': {
    name: 'Visibility timeout shorter than the job',
    symptoms: [
      'A long job starts again on another worker while the first is still running',
      'Customers get the same email twice or are charged twice when processing is slow',
      'A slow task is redelivered over and over and never completes',
      'The same SQS message is processed several times by different consumers',
      'Pub/Sub, Service Bus or RabbitMQ redelivers a message before we can acknowledge it (ack deadline, lock duration, peek lock, consumer timeout)',
      'Celery or Laravel runs a long-running task again every hour or every few minutes',
    ],
    errorTexts: [
      { text: 'The lock supplied is invalid', source: 'https://github.com/Azure/azure-sdk-for-java/issues/40655' },
      {
        text: 'MessageLockLost',
        source: 'https://learn.microsoft.com/en-us/dotnet/api/azure.messaging.servicebus.servicebusfailurereason',
      },
      { text: 'MessageLockLostException', source: 'https://github.com/MicrosoftDocs/azure-docs/pull/88668' },
      { text: 'The receipt handle has expired', source: 'https://github.com/aws/aws-sdk-js/issues/1750' },
      { text: 'ReceiptHandleIsInvalid', source: 'https://github.com/smaskalik/sqsmover/issues/54' },
      {
        text: 'Message does not exist or is not available for visibility timeout change',
        source: 'https://github.com/mapbox/ecs-watchbot/issues/135',
      },
      {
        text: 'Queue visibility timeout: … seconds is less than Function timeout',
        source: 'https://github.com/winglang/wing/issues/1507',
      },
      {
        text: 'PRECONDITION_FAILED - delivery acknowledgement on channel … timed out',
        source: 'https://github.com/amqp-rs/lapin/issues/357',
      },
      { text: 'Missing lock for job', source: 'https://github.com/taskforcesh/bullmq/issues/489' },
    ],
    settings: ['visibilityTimeoutMs'],
    fixes: ['longer-visibility', 'heartbeat', 'idempotent'],
    example: 'visibility-too-short',
  },
  'poison-message': {
    name: 'Poison message',
    symptoms: [
      'The same message fails again and again in an endless loop',
      'One malformed message blocks the queue, and nothing behind it is processed',
      'The RabbitMQ consumer spins at full CPU, nacking and requeueing one message',
      'The log is flooded with the same exception for one bad payload',
      'A FIFO message group is stuck behind a job that always throws',
    ],
    settings: ['maxReceiveCount'],
    fixes: ['dead-letter-queue'],
    example: 'poison',
  },
  'retry-storm': {
    name: 'Retries without backoff',
    symptoms: [
      'A short outage of the database used up all retries within a second',
      'Workers hammer a service that is down, so it can’t recover',
      'Hundreds of good messages went to the DLQ during a brief downstream blip',
      'Failed messages are redelivered immediately, with no delay between attempts',
    ],
    fixes: ['backoff', 'dead-letter-queue'],
    example: 'retry-at-once',
  },
  'backoff-too-short': {
    name: 'Attempts run out during an outage',
    symptoms: [
      'We retry with backoff, but jobs still fail for good when the API is down for a few minutes',
      'Retries were exhausted before the service came back',
      'The dead-letter queue fills up during every maintenance window or database failover',
    ],
    fixes: ['backoff', 'dead-letter-queue'],
    example: {
      untilMs: 40_000,
      parameters: {
        processingMs: 0,
        dependencyConcurrency: 20,
        dependencyMs: 1_000,
        linkMs: 150,
        storeLinkMs: 50,
        workers: 4,
        retryStrategy: 'exponential',
        backoffBaseMs: 100,
        maxReceiveCount: 4,
        itemCount: 24,
      },
      script: [
        { atMs: 4_000, do: 'outage' },
        { atMs: 14_000, do: 'recover' },
      ],
    },
  },
  'thundering-herd': {
    name: 'Thundering herd',
    symptoms: [
      'The service falls over again as soon as it comes back up',
      'All retries fire at the same moment',
      'After an outage, traffic arrives in synchronised waves with silence between them',
      'We use exponential backoff and still see regular spikes of errors',
    ],
    fixes: ['jitter'],
    example: 'herd',
  },
  'rate-limited': {
    name: 'Rate limit exceeded',
    symptoms: [
      'After a bulk import, a third-party API answers 429 and jobs run out of attempts',
      'We exceed a quota of requests per second, although few calls run in parallel',
      'Cloud Tasks sends a burst of requests that overwhelms the target',
      'Retries make the rate limit errors worse',
    ],
    errorTexts: [{ text: '429 Too Many Requests', source: 'RFC 6585, section 4' }],
    settings: ['dispatchRatePerSecond', 'dispatchBurst'],
    fixes: ['dispatch-rate'],
    example: 'cloud-tasks-rate',
  },
  'noisy-tenant': {
    name: 'Noisy tenant',
    symptoms: [
      'One customer’s bulk import delays the jobs of all other customers',
      'A noisy neighbor fills our shared multi-tenant queue',
      'A bulk import floods the queue, and urgent jobs wait behind it',
    ],
    settings: ['fairQueue'],
    fixes: ['fair-queue'],
    example: 'noisy-tenant',
  },
  throttled: {
    name: 'More concurrency than the dependency allows',
    symptoms: [
      'Messages go to the DLQ although the function was never invoked for them',
      'Lambda is throttled by its reserved concurrency, and SQS messages fail without any log',
      'We get 429 Too Many Requests or rate limit errors since we added workers',
      'The database runs out of connections when the consumers scale out',
      'Jobs fail only during bursts, because a third-party API rejects parallel calls over its quota',
      'Dead letters appear, but the logs show that our code never ran for them',
    ],
    errorTexts: [
      {
        text: 'TooManyRequestsException',
        source: 'https://github.com/alexcasalboni/aws-lambda-power-tuning/issues/133',
      },
    ],
    fixes: ['limit-concurrency', 'raise-quota'],
    example: {
      untilMs: 30_000,
      parameters: {
        workers: 8,
        processingMs: 0,
        dependencyConcurrency: 3,
        dependencyMs: 3_000,
        maxReceiveCount: 2,
        arrivals: 'bursts',
        burstSize: 12,
        itemCount: 12,
        arrivalRatePerSecond: 6,
      },
    },
  },
  'retries-outlast-visibility': {
    name: 'Retries in the worker outlast the visibility timeout',
    symptoms: [
      'A message is processed twice, but only when its first attempts failed',
      'The message lock expires while Polly is still retrying inside the handler',
      'A second consumer picks up the job during our retry loop',
    ],
    fixes: ['retry-in-queue', 'heartbeat'],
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
  'too-few-attempts': {
    name: 'Transient failures use up the attempts',
    symptoms: [
      'A few random jobs fail for good, and work when we run them again by hand',
      'Messages in the DLQ succeed on redrive without any change',
      'A flaky API or an intermittent network error makes us drop some jobs',
    ],
    fixes: ['more-attempts', 'dead-letter-queue'],
    example: {
      untilMs: 40_000,
      parameters: { failureProbability: 0.3, maxReceiveCount: 2, workers: 5, itemCount: 24 },
    },
  },
  'too-few-deliveries': {
    name: 'An interrupted delivery uses up the limit',
    symptoms: [
      'A message is dead-lettered although the handler never threw an error',
      'Every worker restart or crash puts healthy messages into the DLQ',
      'With maxReceiveCount 1, jobs are never retried after a pod dies',
    ],
    errorTexts: [
      { text: 'job stalled more than allowable limit', source: 'https://github.com/OptimalBits/bull/issues/1982' },
    ],
    fixes: ['more-attempts'],
    example: {
      untilMs: 30_000,
      parameters: { processingMs: 4_000, arrivalRatePerSecond: 0.25, maxReceiveCount: 1 },
      script: [{ atMs: 6_000, do: 'crash', target: 'busy-worker' }],
    },
  },
  'queue-full': {
    name: 'Queue full',
    symptoms: [
      'Publishing fails because the queue has reached its maximum size',
      'The broker rejects new messages at peak times',
      'Producers get errors when the queue hits its length limit or quota',
    ],
    fixes: ['more-workers', 'larger-queue', 'raise-quota'],
    example: { untilMs: 40_000, parameters: { workers: 1, queueCapacity: 5, submitAttempts: 1 } },
  },
  'submit-timeout-too-short': {
    name: 'Submit timeout shorter than the queue’s answer',
    symptoms: [
      'Sending a message times out, but it arrives in the queue anyway',
      'The producer reports a failure for jobs that were in fact processed',
      'Every publish to a broker in another region ends in a timeout',
    ],
    fixes: ['longer-submit-timeout'],
    example: { untilMs: 20_000, parameters: { submitTimeoutMs: 400, submitAttempts: 1 } },
  },
  'queue-unreachable': {
    name: 'Producers give up during a queue outage',
    symptoms: [
      'Jobs created while the broker was down never reached the queue',
      'We lost events during a RabbitMQ or Redis restart, because publishing failed',
      'Enqueueing throws a connection error, and the job is never sent',
    ],
    fixes: ['producer-retries'],
    example: 'broker-dies',
  },
  'duplicate-submission': {
    name: 'Producer retry duplicates a job',
    symptoms: [
      'The queue holds the same job twice, with different message ids',
      'A send timed out and was retried, and now the order exists twice',
      'We see duplicates although each message was delivered only once',
    ],
    fixes: ['idempotent', 'deduplicate', 'longer-submit-timeout'],
    example: { untilMs: 20_000, parameters: { submitTimeoutMs: 400, arrivalRatePerSecond: 0.5 } },
  },
  'queue-data-lost': {
    name: 'The queue loses its disk',
    symptoms: [
      'The queue is empty after the broker restarted',
      'All pending jobs vanished when the Redis or RabbitMQ pod was recreated',
      'Acknowledged messages are missing since the broker’s volume was replaced',
    ],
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
