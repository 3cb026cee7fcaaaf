import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { PRODUCT_SOURCES } from '#engine/failures/productSources.ts';
import { QUEUE_SOURCES } from '#engine/failures/queueSources.ts';
import { SQS_DEDUPLICATION_NOTE } from '#engine/failures/unsimulated/messaging.ts';
import type { WorkQueue } from '../../../model/types.ts';

const FUNCTIONS_SCALE_IN = 'https://github.com/Azure/azure-functions-host/issues/6894';

export const failedJobs = {
  'job-timeout-too-short': {
    name: 'Job timeout too short',
    symptoms: [
      'Large files always fail after exactly the same number of seconds',
      'The Lambda function times out on big messages, and they are retried again and again',
      'Slow tasks are killed by the time limit and never complete',
      'Small jobs succeed, but long ones are aborted and end up as failed',
    ],
    errorTexts: [
      { text: 'Task timed out after … seconds', product: 'Lambda', source: 'https://github.com/apex/up/issues/663' },
      {
        text: 'Sandbox.Timedout',
        product: 'Lambda',
        source: 'https://github.com/aws/aws-appsync-community/issues/386',
      },
      {
        text: 'TimeLimitExceeded',
        product: 'Celery',
        source: 'https://github.com/refinery-platform/refinery-platform/issues/238',
      },
      {
        text: 'Hard time limit (…) exceeded',
        product: 'Celery',
        source: 'https://github.com/celery/celery/issues/2195',
      },
      {
        text: 'REPORT RequestId: … Status: timeout',
        product: 'Lambda',
        source: 'https://github.com/DataBiosphere/azul/issues/8140',
      },
      // The same line, whose fields can be longer than the search lets one ellipsis be.
      {
        text: 'Max Memory Used: … Status: timeout',
        product: 'Lambda',
        source: 'https://github.com/DataBiosphere/azul/issues/8140',
      },
      {
        text: 'SoftTimeLimitExceeded',
        product: 'Celery',
        source: 'https://github.com/celery/celery/blob/5dc781f0bd/celery/exceptions.py',
      },
      {
        text: 'Soft time limit (…) exceeded',
        product: 'Celery',
        source: 'https://github.com/celery/celery/blob/5dc781f0bd/celery/worker/request.py',
      },
      {
        text: 'Timeout value of … exceeded by function',
        product: 'Azure Functions',
        source: 'https://github.com/Azure/app-service-announcements/issues/73',
      },
      {
        text: 'FunctionTimeoutException',
        product: 'Azure Functions',
        source: 'https://github.com/Azure/azure-functions-host/issues/4067',
      },
    ],
    settings: ['jobTimeoutMs'],
    page: {
      group: 'failing',
      cause:
        'The platform or the worker stops each job after a fixed time. A job that needs longer is stopped on every attempt.',
      confirm: [
        'The failed attempts all last exactly as long as the limit, and the job is making progress until then.',
        'Look at what the job did last: you should see normal work. If it was waiting for one call that never returned, a longer timeout doesn’t help.',
        'The limit is `Timeout` in Lambda, `functionTimeout` in Azure Functions and `task_time_limit` in Celery. Search Lambda’s log for `Status: timeout`, which may be the only sign that the limit was hit.',
      ],
      confirmSources: [
        'https://docs.aws.amazon.com/lambda/latest/dg/lambda-runtime-environment.html',
        'https://github.com/Azure/Azure-Functions/issues/1901',
        QUEUE_SOURCES.celerySettings,
      ],
      confusedWith: ['work-queue/hung-job', 'work-queue/visibility-too-short'],
      fixes: ['longer-job-timeout'],
      productNotes: [
        {
          product: 'Lambda',
          fix: '`Timeout` can be at most 900 s, so split a longer job. Managed Instances allow 5,400 s for asynchronous calls and most event sources.',
          sources: [PRODUCT_SOURCES.lambdaTimeout],
        },
        {
          product: 'Celery',
          check:
            'The task fails just as it reaches its soft limit, which comes from `task_soft_time_limit`, or from the task’s own `soft_time_limit`.',
          fix: 'Raise both limits, and keep the soft one lower, so that the task can clean up.',
          sources: [QUEUE_SOURCES.celerySettings],
        },
      ],
    },
    example: {
      untilMs: 40_000,
      parameters: { processingMs: 4_000, jobTimeoutMs: 3_000, maxReceiveCount: 3, arrivalRatePerSecond: 0.25 },
    },
  },
  'retry-storm': {
    name: 'Retries without backoff',
    symptoms: [
      'A short outage of the database used up all retries within a second',
      'Workers hammer a service that is down, so it can’t recover',
      'Hundreds of good messages went to the DLQ during a brief downstream blip',
      'Failed messages are redelivered immediately, with no delay between attempts',
      'The database restarted, and everything from that minute is in the DLQ',
    ],
    errorTexts: [
      {
        text: 'MaxRetriesExceededError',
        product: 'Celery',
        source: 'https://github.com/celery/celery/blob/5dc781f0bd/celery/app/task.py',
        isGeneric: true,
      },
      {
        text: 'MaxDeliveryCountExceeded',
        product: 'Service Bus',
        source: QUEUE_SOURCES.serviceBusDeadLetters,
        isGeneric: true,
      },
    ],
    page: {
      group: 'failing',
      title: 'An outage uses up the retries',
      cause:
        'The attempts follow each other immediately, or their backoff ends before the outage does. Valid jobs use up their attempts, and the retries add load to the dependency.',
      confirm: [
        'The dead letters all date from one outage, and succeed when you redrive them.',
        'Add up the waits between a job’s attempts: the total is shorter than the outage. Celery’s `max_retries` is 3 by default, so with `retry_backoff=True` the waits last at most 7 s.',
      ],
      confirmSources: [QUEUE_SOURCES.celeryTasks],
      confusedWith: ['work-queue/too-few-attempts', 'work-queue/thundering-herd', 'distribution/retry-storm'],
      fixes: ['stop-workers', 'backoff', 'dead-letter-queue'],
      productNotes: [
        {
          product: 'Celery',
          fix: 'Use `autoretry_for` with `retry_backoff`, and raise `max_retries` until the waits outlast an outage.',
          sources: [QUEUE_SOURCES.celeryTasks],
        },
        {
          product: 'Service Bus',
          check:
            'An abandoned message returns immediately, so if your handler fails quickly, you can see all its deliveries (10 by default) within seconds.',
          fix: 'Stop the processor during the outage, or schedule a copy for later and then complete the original. Give the copy a new `MessageId`, or duplicate detection can drop it silently. Count its attempts yourself. The client’s retry options don’t apply to your handler.',
          sources: [QUEUE_SOURCES.serviceBusExceptions, PRODUCT_SOURCES.serviceBusDuplicates],
        },
      ],
    },
    example: 'retry-at-once',
  },
  'backoff-too-short': {
    name: 'Attempts run out during an outage',
    symptoms: [
      'We retry with backoff, but jobs still fail for good when the API is down for a few minutes',
      'Retries were exhausted before the service came back',
      'The dead-letter queue fills up during every maintenance window or database failover',
    ],
    page: 'work-queue/retry-storm',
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
  'too-few-attempts': {
    name: 'Transient failures use up the attempts',
    symptoms: [
      'A few random jobs fail for good, and work when we run them again by hand',
      'Messages in the DLQ succeed on redrive without any change',
      'A flaky API or an intermittent network error makes us drop some jobs',
    ],
    errorTexts: [
      {
        text: 'MaxRetriesExceededError',
        product: 'Celery',
        source: 'https://github.com/celery/celery/blob/5dc781f0bd/celery/app/task.py',
        isGeneric: true,
      },
      {
        text: 'has been attempted too many times',
        product: 'Laravel',
        source: 'https://github.com/faveosuite/faveo-helpdesk/issues/876',
        isGeneric: true,
      },
    ],
    page: {
      group: 'failing',
      title: 'Delivery limit too low',
      cause:
        'In most queues, every delivery counts against the limit, even one that ended in a transient error, a restart or an expired lock. With a low limit, valid jobs become dead letters by chance.',
      confirm: [
        'The dead letters are spread over time, have nothing in common, and succeed when you redrive them.',
        'The delivery limit allows only a few attempts. It’s called `maxReceiveCount` in SQS, `MaxDeliveryCount` in Service Bus, and `delivery-limit` in a RabbitMQ quorum queue. RabbitMQ counts only redeliveries, so 5 allows six attempts. BullMQ limits interrupted runs separately, with `maxStalledCount`.',
      ],
      confirmSources: [
        QUEUE_SOURCES.serviceBusDeadLetters,
        QUEUE_SOURCES.rabbitQuorumQueues,
        'https://github.com/taskforcesh/bullmq/issues/3282',
      ],
      confusedWith: [
        'work-queue/retry-storm',
        'work-queue/throttled',
        'work-queue/dead-lettered-poison',
        'work-queue/blocked-heartbeats',
      ],
      fixes: ['more-attempts', 'retry-in-place', 'dead-letter-queue'],
      productNotes: [
        {
          product: 'Celery',
          check: 'The task has used up its `max_retries`, which is 3 by default.',
          fix: 'Raise it, and wait longer between the attempts.',
          sources: [QUEUE_SOURCES.celeryTasks],
        },
        {
          product: 'Laravel',
          check:
            'Without `--tries` or a limit of its own, a job fails after only one attempt. Releasing the job also uses an attempt.',
          fix: 'Raise `--tries`, or the job’s own limit, which takes precedence.',
          sources: [PRODUCT_SOURCES.laravelQueues],
        },
        {
          product: 'BullMQ',
          fix: 'Raise `maxStalledCount`, which is 1 by default. More `attempts` don’t help a stalled job.',
          sources: [PRODUCT_SOURCES.bullWorker],
        },
      ],
    },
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
      {
        text: 'job stalled more than allowable limit',
        product: 'BullMQ',
        source: 'https://github.com/OptimalBits/bull/issues/1982',
      },
    ],
    page: 'work-queue/too-few-attempts',
    example: {
      untilMs: 30_000,
      parameters: { processingMs: 4_000, arrivalRatePerSecond: 0.25, maxReceiveCount: 1 },
      script: [{ atMs: 6_000, do: 'crash', target: 'busy-worker' }],
    },
  },
  'dead-lettered-poison': {
    name: 'Poison message, set aside',
    symptoms: [
      'A few messages land in the dead-letter queue, and fail again after a redrive',
      'The DLQ alarm fired, but all other jobs are fine',
      'How do we find out why a message was dead-lettered, and replay it?',
      'Jobs are moved to MassTransit’s _error queue, Sidekiq’s dead set or the poison queue of an Azure function',
      'Valid jobs reach the poison queue, although our function logs no exception',
      'We sent dead letters back to a FIFO queue, which accepted them without delivering them',
    ],
    errorTexts: [
      {
        text: 'MaxDeliveryCountExceeded',
        product: 'Service Bus',
        source: QUEUE_SOURCES.serviceBusDeadLetters,
        isGeneric: true,
      },
      {
        text: 'be consumed after … delivery attempts',
        product: 'Service Bus',
        source: QUEUE_SOURCES.serviceBusDeadLetters,
      },
    ],
    page: {
      group: 'failing',
      title: 'Messages in the dead-letter queue',
      cause:
        'A message failed on every allowed delivery, and the queue set it aside so that the others could continue. Nothing processes it until somebody sends it back, and SQS deletes it when its retention ends.',
      confirm: [
        'The same exception appears on every delivery of that message, and again after a redrive.',
        'Read the reason on the message: `DeadLetterReason` in Service Bus, the `x-death` header in RabbitMQ, or `MT-Fault-ExceptionType` in MassTransit. It shows that the message reached its delivery limit or was rejected, or it names your handler’s exception.',
        'If there is no exception at all, a scale-in or a deploy may have killed the worker mid-job, which also counts as a delivery. If instances stopped at those times, see “Jobs killed by a deploy”.',
      ],
      confirmSources: [
        QUEUE_SOURCES.serviceBusDeadLetters,
        QUEUE_SOURCES.rabbitDeadLetters,
        FUNCTIONS_SCALE_IN,
        'https://github.com/MassTransit/MassTransit/pull/1049',
      ],
      confusedWith: [
        'work-queue/too-few-attempts',
        'work-queue/killed-mid-job',
        'work-queue/visibility-too-short',
        'work-queue/poison-message',
      ],
      fixes: ['redrive'],
      productNotes: [
        {
          product: 'Azure Functions',
          check:
            'If your function never saw those messages, look for another app that reads the same queue: an old deployment, a staging slot, or a developer’s machine with the live connection string. Its failures use up the deliveries, and go to its own log. A Storage queue’s trigger also expects Base64 by default, and can set other messages aside without calling your function.',
          fix: 'Give each environment its own queue. In a slot, set `AzureWebJobs.NAME.Disabled` to `true` as a deployment slot setting, so that a swap doesn’t move it. For the encoding, send with `QueueMessageEncoding.Base64`.',
          sources: [
            PRODUCT_SOURCES.functionsDisabling,
            PRODUCT_SOURCES.functionsLocally,
            'https://github.com/Azure/azure-sdk-for-net/issues/28799',
          ],
        },
        SQS_DEDUPLICATION_NOTE,
      ],
    },
    example: 'dead-letters',
  },
  'rate-limited': {
    name: 'Rate limit exceeded',
    symptoms: [
      'After a bulk import, a third-party API answers 429 and jobs run out of attempts',
      'We exceed a quota of requests per second, although few calls run in parallel',
      'Cloud Tasks sends a burst of requests that overwhelms the target',
      'Retries make the rate limit errors worse',
      'DynamoDB, Cosmos DB or Kinesis throttles our reads and writes at peak times',
    ],
    errorTexts: [
      {
        text: '429 Too Many Requests',
        product: 'HTTP',
        source: 'https://datatracker.ietf.org/doc/rfc6585',
        isGeneric: true,
      },
      {
        text: 'ProvisionedThroughputExceededException',
        product: 'DynamoDB',
        source:
          'https://docs.aws.amazon.com/botocore/latest/reference/services/dynamodb/client/exceptions/ProvisionedThroughputExceededException.html',
        isGeneric: true,
      },
      {
        text: 'Rate exceeded for shard',
        product: 'Kinesis',
        source: 'https://github.com/awslabs/amazon-kinesis-client/issues/1521',
        isGeneric: true,
      },
      {
        text: 'RequestLimitExceeded',
        product: 'DynamoDB',
        source:
          'https://docs.aws.amazon.com/botocore/latest/reference/services/dynamodb/client/exceptions/RequestLimitExceeded.html',
      },
      {
        text: 'RequestThrottled',
        product: 'SQS',
        source:
          'https://docs.aws.amazon.com/botocore/latest/reference/services/sqs/client/exceptions/RequestThrottled.html',
      },
      {
        text: 'The request was terminated because the … is being throttled',
        product: 'Service Bus',
        source:
          'https://github.com/MicrosoftDocs/azure-docs/blob/03aad3cabf/articles/service-bus-messaging/service-bus-throttling.md',
      },
      { text: 'ServiceBusy', product: 'Service Bus', source: QUEUE_SOURCES.serviceBusExceptions, isGeneric: true },
      {
        text: 'Request rate is large',
        product: 'Cosmos DB',
        source:
          'https://learn.microsoft.com/en-us/training/modules/monitor-responses-events-azure-cosmos-db-sql-api/4-review-rate-limiting-errors',
        isGeneric: true,
      },
    ],
    settings: ['dispatchRatePerSecond', 'dispatchBurst'],
    page: {
      group: 'failing',
      names: ['ServerBusyException'],
      cause:
        'The workers call a dependency more times per second than its quota allows. The dependency refuses the excess, and the retries use up more of the quota.',
      confirm: [
        'The refusals begin at a fixed number of calls per second, even with few calls in parallel.',
        'Add up the rates of all callers: the total reaches the quota. Cloud Tasks sends up to `max_dispatches_per_second`, retries included. A Kinesis shard allows five reads per second, shared by everything that polls it.',
        'Find out which limit was hit: DynamoDB names it in the error’s `ThrottlingReasons`. If only one key or shard is refused, more total capacity may not help.',
      ],
      confirmSources: [
        'https://cloud.google.com/php/docs/reference/cloud-tasks/1.14.4/V2.RateLimits',
        'https://docs.aws.amazon.com/botocore/latest/reference/services/dynamodb/client/exceptions/ProvisionedThroughputExceededException.html',
      ],
      confusedWith: ['work-queue/throttled', 'streams/hot-partition'],
      fixes: ['dispatch-rate', 'backoff', 'raise-quota'],
      productNotes: [
        {
          product: 'Kinesis',
          fix: 'Give each reading application its own throughput with enhanced fan-out. For writes to a provisioned stream, add shards with `UpdateShardCount`.',
          sources: [PRODUCT_SOURCES.kinesisApi],
        },
        {
          product: 'SQS',
          check: 'Add up the calls per second of all clients: the total reaches the quota for your type of queue.',
          fix: 'Send up to ten messages in each `SendMessageBatch`, and check the result of each.',
          sources: [PRODUCT_SOURCES.sqsApi],
        },
        {
          product: 'Service Bus',
          check:
            'The Throttled Requests metric rises above 0. A Standard namespace has 1,000 credits a second, and each message that is sent or received costs one.',
          fix: 'Batches save no credits. Slow down, or move to Premium, where you can add messaging units.',
          sources: [PRODUCT_SOURCES.serviceBusThrottling],
        },
        {
          product: 'Cosmos DB',
          check: 'Split Normalized RU Consumption by `PartitionKeyRangeID`. You’ll see at least one range at 100%.',
          fix: 'If all ranges are at their limit, raise the throughput. If only one is, see “Hot row”.',
          sources: [PRODUCT_SOURCES.cosmosThroughput],
        },
      ],
    },
    example: 'cloud-tasks-rate',
  },
  throttled: {
    name: 'More concurrency than the dependency allows',
    symptoms: [
      'Messages go to the DLQ although the function was never invoked for them',
      'Lambda is throttled by its reserved concurrency, and SQS messages fail without any log',
      'Lambda processes one or a few messages, while the rest stay in flight and then reach the dead-letter queue',
      'We get 429 Too Many Requests or rate limit errors since we added workers',
      'The database runs out of connections when the consumers scale out',
      'Jobs fail only during bursts, because a third-party API rejects parallel calls over its quota',
      'Dead letters appear, but the logs show that our code never ran for them',
      'Pub/Sub or Cloud Tasks pushes more than Cloud Run’s maximum instances can take, and requests are aborted',
    ],
    errorTexts: [
      {
        text: 'TooManyRequestsException',
        product: 'Lambda',
        source: 'https://github.com/alexcasalboni/aws-lambda-power-tuning/issues/133',
        isGeneric: true,
      },
    ],
    page: {
      group: 'failing',
      cause:
        'More workers or invocations run at the same time than the function or its dependency allows. A refused delivery can count as an attempt, although your code may never have run. In SQS, a refused message can stay in flight until its visibility timeout ends.',
      confirm: ['Lambda’s `Throttles`, or the dependency’s refusals, rise with the number of parallel calls.'],
      confusedWith: ['work-queue/rate-limited', 'shared-state/pool-exhausted'],
      fixes: ['limit-concurrency', 'raise-quota'],
      productNotes: [
        {
          product: 'Lambda',
          fix: 'A trigger’s maximum concurrency can’t be below 2, so it can’t protect a reserved concurrency of 1. To run one invocation at a time, use a FIFO queue, and give every message the same `MessageGroupId`. A failing message then holds up the whole message group.',
          sources: [
            'https://docs.aws.amazon.com/lambda/latest/dg/API_ScalingConfig.html',
            'https://docs.aws.amazon.com/lambda/latest/dg/services-sqs-scaling.html',
          ],
        },
      ],
    },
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
  'queue-full': {
    name: 'Queue full',
    symptoms: [
      'Publishing fails because the queue has reached its maximum size',
      'The broker rejects new messages at peak times',
      'Producers get errors when the queue hits its length limit or quota',
      'Publishing hangs, and RabbitMQ shows the connections as blocked, with a memory or disk alarm',
      'Redis is full, and jobs can’t be enqueued or are evicted',
    ],
    errorTexts: [
      {
        text: 'The maximum entity size has been reached or exceeded',
        product: 'Service Bus',
        source: QUEUE_SOURCES.serviceBusExceptions,
        certainBecause: 'The broker compares the size of the queue or topic with its limit.',
      },
      { text: 'QuotaExceeded', product: 'Service Bus', source: QUEUE_SOURCES.serviceBusExceptions, isGeneric: true },
      {
        text: 'resource limit alarm set on node',
        product: 'RabbitMQ',
        source: 'https://github.com/rabbitmq/rabbitmq-server/blob/00251e9e37/deps/rabbit/src/rabbit_alarm.erl',
      },
      {
        text: 'Publishers will be blocked until this alarm clears',
        product: 'RabbitMQ',
        source: 'https://github.com/rabbitmq/rabbitmq-server/blob/00251e9e37/deps/rabbit/src/rabbit_alarm.erl',
      },
      { text: 'ConnectionBlockedTimeout', product: 'RabbitMQ', source: QUEUE_SOURCES.pikaExceptions },
      {
        text: 'OOM command not allowed when used memory',
        product: 'Redis',
        source: 'https://github.com/sidekiq/sidekiq/issues/5558',
      },
    ],
    page: {
      group: 'failing',
      cause:
        'The backlog has reached the queue’s length or size limit, or the broker is short of memory or disk (which can happen without a backlog). The broker then rejects new messages, blocks their publishers, or drops waiting ones.',
      confirm: [
        'The queue’s length or size is flat at its limit, or the broker reports an alarm. Sends may still succeed, because by default RabbitMQ drops the oldest messages instead.',
        '`rabbitmq-diagnostics alarms` names a node that is short of memory or disk. If there is none, run `rabbitmqctl list_queues name messages_ready arguments policy` and `rabbitmqctl list_policies`, and look for a `max-length` that the queue has reached. For `max-length-bytes`, list `message_bytes_ready` too. In Service Bus, dead letters count towards the size too.',
        'A full Redis refuses writes if its `maxmemory-policy` is `noeviction`. With another policy it can delete jobs or their locks silently.',
      ],
      confirmSources: [
        'https://www.rabbitmq.com/docs/alarms',
        QUEUE_SOURCES.rabbitLengthLimit,
        QUEUE_SOURCES.serviceBusExceptions,
        QUEUE_SOURCES.sidekiqCli,
      ],
      confusedWith: ['work-queue/backlog', 'work-queue/queue-unreachable'],
      fixes: ['clear-alarm', 'more-workers', 'raise-quota', 'larger-queue'],
      productNotes: [
        {
          product: 'Service Bus',
          check:
            'The exception’s message says that the size limit was reached. Check this, because `QuotaExceeded` can also mean too many connections or receivers.',
          fix: 'If dead letters take the space, save them elsewhere, and then complete them. More workers don’t remove them.',
          sources: [QUEUE_SOURCES.serviceBusExceptions],
        },
        {
          product: 'Redis',
          check: 'In `INFO memory`, `used_memory` has reached `maxmemory`.',
          fix: 'Raise `maxmemory` if the host has room, or move caches to another Redis. Keep `noeviction`.',
          sources: [PRODUCT_SOURCES.redisInfo],
        },
      ],
    },
    example: { untilMs: 40_000, parameters: { workers: 1, queueCapacity: 5, submitAttempts: 1 } },
  },
  'thundering-herd': {
    name: 'Thundering herd',
    symptoms: [
      'The service falls over again as soon as it comes back up',
      'All retries fire at the same moment',
      'After an outage, traffic arrives in synchronised waves with silence between them',
      'We use exponential backoff and still see regular spikes of errors',
    ],
    page: {
      group: 'errors',
      cause:
        'Many clients failed at the same moment, and they all wait equally long before retrying. Their retries arrive together and overload the dependency again.',
      confirm: [
        'The load comes in sharp waves, at the intervals of the backoff.',
        'The retry policy has no jitter (random variation in its waits). Polly’s `UseJitter` is off by default. Celery’s `retry_jitter` is on by default, but applies only with `retry_backoff`.',
      ],
      confirmSources: [QUEUE_SOURCES.celeryTasks],
      confusedWith: ['distribution/retry-storm', 'leader-election/herd-effect'],
      fixes: ['jitter'],
    },
    example: 'herd',
  },
  'submit-timeout-too-short': {
    name: 'Submit timeout shorter than the queue’s answer',
    symptoms: [
      'Sending a message times out, but it arrives in the queue anyway',
      'The producer reports a failure for jobs that were in fact processed',
      'Every publish to a broker in another region ends in a timeout',
    ],
    page: 'replicated-queue/no-retry',
    example: { untilMs: 20_000, parameters: { submitTimeoutMs: 400, submitAttempts: 1 } },
  },
  'sigterm-ignored': {
    name: 'Swallowed SIGTERM',
    symptoms: [
      'The container always takes the full 30 seconds to stop, then exits with code 137',
      'Our graceful shutdown handler never runs in Docker or Kubernetes',
      'The pod hangs in Terminating and keeps picking up new jobs until SIGKILL',
      'The app does not receive SIGTERM when a shell script or npm is the entrypoint (PID 1, shell form, tini, dumb-init)',
    ],
    errorTexts: [
      { text: 'Error R12 (Exit timeout)', product: 'Heroku', source: 'https://github.com/sidekiq/sidekiq/issues/1930' },
      {
        text: 'failed to exit within … of signal 15 - using the force',
        product: 'Docker',
        source: 'https://github.com/moby/moby/issues/32938',
        isGeneric: true,
      },
    ],
    page: {
      group: 'restarts',
      cause:
        'The signal goes to a shell or a wrapper that doesn’t pass it on, or the app is the container’s process 1 and has no handler. The app keeps working until it is killed at the end of the grace period.',
      confirm: [
        'Every stop takes the whole grace period, even when the app is idle, and the app doesn’t log a shutdown.',
        'Run `ps ax` in the container. Process 1 is typically a wrapper such as npm, or a shell or start script that launched the app without `exec`. If it’s the app itself, look in your code for a missing signal handler.',
      ],
      confirmSources: [
        PRODUCT_SOURCES.dockerStop,
        'https://github.com/nodejs/docker-node/blob/00f4831009/docs/BestPractices.md',
      ],
      confusedWith: ['work-queue/killed-mid-job', 'distribution/oom-killed'],
      fixes: ['handle-sigterm', 'release-on-sigterm'],
      productNotes: [
        {
          product: 'Docker',
          check: 'Time `docker stop` on an idle container. It takes the whole timeout, 10 s by default.',
          fix: 'Only the main process gets the signal. Write `CMD` as a JSON array, and let a start script `exec` the app.',
          sources: [PRODUCT_SOURCES.dockerStop],
        },
        {
          product: 'Heroku',
          check:
            'Every process of the dyno gets SIGTERM, and SIGKILL 30 s later. `heroku logs` shows `Stopping all processes with SIGTERM`, but no shutdown message from your worker. If the worker does begin to shut down, see “Jobs killed by a deploy”.',
          fix: 'Finish or release each job within those 30 s. The signal can arrive more than once.',
          sources: [PRODUCT_SOURCES.herokuShutdown],
        },
      ],
    },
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
      'An Azure function stops halfway at a scale-in, and its message reaches the poison queue with no error or exception',
    ],
    errorTexts: [
      {
        text: 'Sidekiq::Shutdown',
        product: 'Sidekiq',
        source: 'https://github.com/sidekiq/sidekiq/issues/897',
        certainBecause: 'Sidekiq reports it only when a shutdown interrupts a running job.',
      },
      {
        text: 'Terminating … busy worker threads',
        product: 'Sidekiq',
        source:
          'https://github.com/sidekiq/sidekiq/blob/fce05c9d4b4c0411c982078a4cf3a63f20f739bc/lib/sidekiq/manager.rb',
        certainBecause: 'Sidekiq reports it only when a shutdown interrupts a running job.',
      },
      {
        text: 'Terminating … busy threads',
        product: 'Sidekiq',
        source: 'Sidekiq, `lib/sidekiq/manager.rb`',
        certainBecause: 'Sidekiq reports it only when a shutdown interrupts a running job.',
      },
      {
        text: 'Pushed … jobs back to Redis',
        product: 'Sidekiq',
        source: 'https://github.com/sidekiq/sidekiq/blob/1bb4aa06e5/lib/sidekiq/fetch.rb',
      },
      {
        text: 'failed to exit within … of signal 15 - using the force',
        product: 'Docker',
        source: 'https://github.com/moby/moby/issues/32938',
        isGeneric: true,
      },
    ],
    settings: ['gracePeriodMs'],
    page: {
      group: 'restarts',
      title: 'Jobs killed by a deploy (grace period too short)',
      cause:
        'At a deploy or a scale-in, a worker gets SIGTERM and a grace period. A job that needs longer is killed, and starts again elsewhere or is lost.',
      confirm: [
        'The worker logs the start of its shutdown, but ends mid-job when the grace period or its framework’s shutdown timeout runs out.',
        'Your longest job takes longer than `terminationGracePeriodSeconds` in Kubernetes or `stopTimeout` in ECS, or than the framework’s own limit, such as Sidekiq’s `timeout` of 25 s.',
      ],
      confirmSources: ['https://github.com/sidekiq/sidekiq/blob/1bb4aa06e5/lib/sidekiq/config.rb'],
      confusedWith: ['work-queue/sigterm-ignored', 'distribution/oom-killed', 'distribution/killed-mid-request'],
      fixes: ['longer-grace-period', 'release-on-sigterm', 'finish-one-job', 'checkpoints'],
      productNotes: [
        {
          product: 'Azure Functions',
          check:
            'An invocation starts but never logs its end, at a time when the app scaled in. If that happens on every delivery, the message reaches the poison queue without an exception.',
          sources: [FUNCTIONS_SCALE_IN],
        },
        {
          product: 'Docker',
          check: 'The job ends just as `docker stop` times out, after 10 s by default.',
          fix: 'Raise it with `docker stop -t SECONDS`.',
          sources: [PRODUCT_SOURCES.dockerStop],
        },
        {
          product: 'Sidekiq',
          fix: 'Raise its `timeout` with `-t`, and keep the platform’s grace period some seconds longer.',
          sources: [QUEUE_SOURCES.sidekiqCli],
        },
      ],
    },
    example: 'deploy-mid-job',
  },
} as const satisfies FailureTexts<WorkQueue>['failures'];
