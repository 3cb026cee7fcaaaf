import type { FailureTexts } from '../../../failures/failureTexts.ts';
import type { WorkQueue } from '../types.ts';

/** The failures that are true of many runs. */
export const generalTexts = {
  redelivery: {
    name: 'At-least-once delivery',
    symptoms: [
      'Once in a while a job runs twice, after a crash or a network glitch',
      'A webhook or payment was handled twice although the first run succeeded',
      'Finished messages came back after the broker restarted',
      'Why do we get duplicates, and how do we process each message exactly once?',
    ],
    fixes: ['idempotent'],
    example: 'broker-dies',
  },
  'no-workers': {
    name: 'Workers stopped',
    symptoms: [
      'Messages pile up and nothing consumes them',
      'Jobs stay pending for ever, and the queue shows zero consumers',
      'The workers were scaled to zero or crashed, and nobody noticed',
    ],
    example: {
      untilMs: 45_000,
      parameters: { workers: 4 },
      script: [
        { atMs: 8_000, do: 'set', parameter: 'workers', value: 0 },
        { atMs: 22_000, do: 'set', parameter: 'workers', value: 4 },
      ],
    },
  },
  'prefetch-hoarding': {
    name: 'Prefetch starves idle workers',
    symptoms: [
      'One worker has all the jobs while the others sit idle',
      'Celery tasks stay reserved behind a long one although other workers are free',
      'New consumers get no messages, and RabbitMQ shows many unacked on one channel',
    ],
    fixes: ['smaller-batch'],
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
    ],
    fixes: ['more-groups'],
    example: { untilMs: 40_000, parameters: { workers: 5, fifoGroups: 1 } },
  },
  'backoff-too-long': {
    name: 'Backoff longer than the trouble',
    symptoms: [
      'A job that failed once waits ages for its next try',
      'The outage was over in seconds, but jobs stay scheduled for retry for hours',
      'Workers are idle while the retry set is full of delayed jobs',
    ],
    fixes: ['shorter-backoff'],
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
    ],
    fixes: ['long-polling'],
    example: { untilMs: 45_000, parameters: { workers: 8, longPollMs: 0, pollIntervalMs: 15_000 } },
  },
  'dispatch-rate-too-low': {
    name: 'Dispatch rate too low',
    symptoms: [
      'Tasks pile up in Cloud Tasks, although the workers are idle',
      'We added workers, but the queue drains no faster than its rate limit',
      'Since we throttled the queue, its backlog keeps growing',
    ],
    fixes: ['higher-dispatch-rate'],
    example: { untilMs: 30_000, parameters: { arrivalRatePerSecond: 1, dispatchRatePerSecond: 0.5 } },
  },
  burst: {
    name: 'One burst delays everything behind it',
    symptoms: [
      'After a spike of jobs, it takes long until the queue is empty again',
      'Password reset emails are late whenever the newsletter goes out',
      'The nightly batch enqueues thousands of jobs at once, and they take hours to drain',
    ],
    example: {
      untilMs: 45_000,
      parameters: { arrivals: 'bursts', burstSize: 40, itemCount: 40, arrivalRatePerSecond: 40 },
    },
  },
  backlog: {
    name: 'Too few workers',
    symptoms: [
      'The queue keeps growing and never drains',
      'Jobs arrive faster than the workers can process them',
      'The age of the oldest message rises all day, and every worker is busy',
      'Background jobs are hours behind, with no errors',
    ],
    fixes: ['more-workers', 'raise-quota'],
    example: 'one-is-not-enough',
  },
  'broker-outage': {
    name: 'Queue outage',
    symptoms: [
      'All background jobs stopped while the message broker was down',
      'Consumers sat idle during a RabbitMQ restart, and everything ran late',
      'Workers can’t connect to the queue',
    ],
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
  'no-spare-workers': {
    name: 'No spare workers',
    symptoms: [
      'We lost one worker, and now the rest can’t keep up',
      'The backlog has grown ever since a node went down',
      'The queue is fine until a single instance fails',
    ],
    fixes: ['more-workers', 'raise-quota'],
    example: {
      untilMs: 90_000,
      speed: 2,
      parameters: { workers: 3, arrivalRatePerSecond: 1.1 },
      script: [{ atMs: 8_000, do: 'crash', target: 'worker-1' }],
    },
  },
  'slow-redelivery': {
    name: 'A silent worker keeps its jobs',
    symptoms: [
      'After a worker crash, its job takes very long to be picked up again',
      'Messages are stuck in flight or invisible, and no consumer is working on them',
      'Now and then an SQS message is delayed by exactly the visibility timeout',
      'A job stays in the running state after its pod died',
    ],
    fixes: ['shorter-visibility'],
    example: 'worker-dies',
  },
  'stalled-worker': {
    name: 'One slow or paused worker',
    symptoms: [
      'Jobs are slow only when one particular host gets them',
      'A few jobs take much longer during garbage collection pauses or CPU throttling',
      'One consumer is far slower than the others',
    ],
    example: {
      untilMs: 40_000,
      parameters: { workers: 4, visibilityTimeoutMs: 30_000 },
      script: [{ atMs: 4_000, do: 'slow', target: 'worker-1', factor: 6 }],
    },
  },
  'dead-lettered-poison': {
    name: 'Poison message, set aside',
    symptoms: [
      'A few messages land in the dead-letter queue, and fail again after a redrive',
      'The DLQ alarm fired, but all other jobs are fine',
      'How do we find out why a message was dead-lettered, and replay it?',
    ],
    errorTexts: [
      { text: 'MaxDeliveryCountExceeded', source: 'https://github.com/MicrosoftDocs/azure-docs/issues/101077' },
      // The documentation writes “couldn't”, and the service “could not”.
      {
        text: 'be consumed after … delivery attempts',
        source:
          'https://github.com/MicrosoftDocs/azure-docs/blob/01e30bd33d9db828ebab1cfa5ad9ba0aa4f3ebc4/articles/service-bus-messaging/service-bus-dead-letter-queues.md',
      },
    ],
    example: 'dead-letters',
  },
  queueing: {
    name: 'Ordinary queueing',
    symptoms: [
      'The workers are idle on average, but jobs still wait at peak times',
      'Queue latency spikes for a moment and then recovers by itself',
      'The backlog comes and goes with uneven traffic',
    ],
    fixes: ['more-workers', 'raise-quota'],
    example: {
      untilMs: 60_000,
      speed: 2,
      parameters: { arrivals: 'bursts', burstSize: 12, arrivalRatePerSecond: 0.6 },
    },
  },
  'waiting-for-recovery': {
    name: 'Retries wait for recovery',
    symptoms: [
      'Jobs finished late after a downstream outage, but none was lost',
      'Some jobs take several attempts before they succeed',
      'Latency went up while a flaky dependency returned transient errors',
    ],
    example: 'exponential',
  },
  'large-jobs': {
    name: 'A few large jobs',
    symptoms: [
      'Most jobs are fast, but the slowest take many times as long',
      'The p99 of job duration is high although nothing waits in the queue',
      'Big uploads or reports take much longer than the rest',
    ],
    example: {
      untilMs: 40_000,
      parameters: { itemSize: 'exponential', processingMs: 3_000, workers: 8, visibilityTimeoutMs: 60_000 },
    },
  },
} as const satisfies FailureTexts<WorkQueue>['failures'];
