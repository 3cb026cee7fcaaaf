import type { FixTexts } from '#engine/failures/failureTexts.ts';

export const fixTexts = {
  'longer-visibility': {
    name: 'Raise the visibility timeout',
    phrase: 'Give a worker more time before its job is delivered again',
    term: 'longer visibility timeout',
    steps:
      'Set it to twice your longest job, including its wait in a prefetch buffer. Service Bus allows at most 5 min, and SQS 12 h. In RabbitMQ, raise `consumer_timeout`.',
    price:
      'The jobs of a crashed worker wait that much longer. A job that outlasts the new timeout is still done twice.',
  },
  heartbeat: {
    name: 'Renew the visibility timeout with a heartbeat',
    phrase: 'Let a busy worker keep telling the queue that it’s alive',
    term: 'heartbeat',
    soThat: 'the queue leaves the job with it',
    steps: 'Extend the timeout at regular intervals for as long as the job runs.',
    price:
      'A worker that hangs can keep its job forever. So limit a job’s total time. A renewal can fail, so duplicates become rare, not impossible.',
    recipe: 'renew-lock',
    shows: ['MaxAutoLockRenewalDuration', 'ChangeMessageVisibilityAsync', 'visibility.changeTo'],
  },
  'shorter-visibility': {
    name: 'Shorten the visibility timeout, and renew it',
    phrase: 'Take a job back sooner unless its worker keeps checking in',
    term: 'heartbeat',
    steps: 'Deploy the renewal to every worker first, and shorten the timeout afterwards.',
    price:
      'If a worker stalls for too long, its job is done twice. Long jobs now depend on a heartbeat within each timeout.',
    recipe: 'renew-lock',
    shows: ['MaxAutoLockRenewalDuration', 'ChangeMessageVisibilityAsync', 'visibility.changeTo'],
  },
  'smaller-batch': {
    name: 'Fetch fewer jobs at a time',
    phrase: 'Let a worker take fewer jobs at a time',
    term: 'smaller prefetch',
    steps:
      'Fetch about as many jobs as the worker runs at the same time. A prefetch count of 0 turns prefetching off in Service Bus, but means no limit in RabbitMQ, which also ignores the count with `autoAck`.',
    price: 'The workers call the queue more often.',
    recipe: 'renew-lock',
    shows: ['PrefetchCount = 0'],
  },
  idempotent: {
    name: 'Make the results idempotent',
    phrase: 'Remember which jobs are done, and ignore a second result',
    term: 'idempotency',
    steps: 'Do this in any case, because no setting prevents every duplicate.',
    price:
      'The work is still repeated. The idempotency key and the effect must commit together, or a crash between them repeats or loses the effect.',
    recipe: 'inbox',
    shows: ['db.Inbox.Add', 'INSERT INTO inbox'],
  },
  'ack-after-work': {
    name: 'Delete a job only after finishing it',
    phrase: 'Delete a job from the queue only after finishing it',
    term: 'at-least-once delivery',
    soThat: 'an unfinished job gets another try',
    steps:
      'Set a delivery limit and a dead-letter queue first, or a job that crashes its worker comes back again and again. Celery needs both `acks_late` and `task_reject_on_worker_lost`.',
    price:
      'A job can now run twice. So its idempotency key and its effect must commit together. Somebody has to look after the dead letters.',
    recipe: 'ack-after-work',
    shows: ['CompleteMessageAsync', 'DeleteMessageAsync', 'Returning deletes'],
  },
  'partial-batch-response': {
    name: 'Fail only the job that failed',
    phrase: 'Send back only the job that failed, not its whole batch',
    term: 'partial batch response',
    steps:
      'Turn on `ReportBatchItemFailures` in the trigger first, and only then deploy the handler that catches the errors.',
    price:
      'The handler must catch each error and report that job. If the queue is not set up to read the report, it deletes the failed jobs too.',
    recipe: 'partial-batch',
    shows: ['BatchItemFailures.Add', 'ReportBatchItemFailures'],
  },
  'handle-sigterm': {
    name: 'Handle SIGTERM: stop fetching, and finish',
    phrase: 'Let a stopping worker finish its jobs and take no new ones',
    term: 'graceful shutdown',
    price:
      'The signal must reach your process, not only a shell that started it. A deploy waits for the jobs in progress.',
    recipe: 'graceful-shutdown',
    shows: ['ReceiveAsync(stopping)'],
  },
  'longer-grace-period': {
    name: 'Raise the grace period',
    phrase: 'Give a stopping worker more time to finish',
    term: 'longer grace period',
    steps: 'The deploy that raises it still stops the old workers with the old value, so let their jobs finish first.',
    price:
      'Deploys and scale-ins take longer, and a crash still interrupts the job. Raise your framework’s own shutdown timeout too, but keep it below what a preStop hook leaves of the grace period. Otherwise SIGKILL comes first, and the job can be lost.',
    recipe: 'graceful-shutdown',
    shows: ['terminationGracePeriodSeconds: 60'],
  },
  'finish-one-job': {
    name: 'Hold one job at a time, and finish it',
    phrase: 'Let a stopping worker hold just one job, and finish it',
    price:
      'The workers call the queue more often, and a deploy waits for one job. To keep the batches, release their unstarted jobs on SIGTERM.',
    recipe: 'graceful-shutdown',
    shows: ['DoWorkAsync(job, CancellationToken.None)'],
  },
  'release-on-sigterm': {
    name: 'Release the jobs before the grace period ends',
    phrase: 'Let a stopping worker hand its jobs back to the queue',
    soThat: 'another worker can start on them immediately',
    price:
      'The interrupted job starts again from the beginning, unless it saves checkpoints. It must be idempotent, and each release counts as a delivery.',
  },
  'job-timeout': {
    name: 'Stop a job that takes far too long',
    phrase: 'Stop a job that takes far too long',
    term: 'job timeout',
    price: 'A job that really needs longer never finishes. A stopped job may have done a part of its work.',
  },
  'longer-job-timeout': {
    name: 'Raise the job timeout',
    phrase: 'Let a job run for longer before it’s stopped',
    term: 'longer job timeout',
    steps:
      'First raise or renew the visibility timeout, or the longer job is delivered twice. If the platform allows no longer timeout, split the job.',
    price: 'A job that hangs blocks its worker for longer.',
  },
  'dead-letter-queue': {
    name: 'Move a job that keeps failing to a dead-letter queue',
    phrase: 'Set a job aside if it keeps failing',
    term: 'dead-letter queue',
    soThat: 'somebody can look at it and run it later',
    steps:
      'Set up the dead-letter queue before the limit: without one, RabbitMQ discards the message. Only its quorum queues have a limit, which since 4.0 is 20 even if you set none. It counts redeliveries, so 5 allows six attempts. From 4.3, consumer timeouts and `basic.nack` don’t count towards it, so return a failed job with `basic.reject`. In an ordered queue, later messages overtake a dead letter.',
    price:
      'Somebody has to look after the jobs that are set aside. In an outage, valid jobs become dead letters too and need a redrive.',
    recipe: 'dead-letter',
    shows: ['maxDeliveryCount', 'RedrivePolicy'],
  },
  backoff: {
    name: 'Retry with exponential backoff and jitter',
    phrase: 'Wait longer before each retry',
    term: 'backoff',
    soThat: 'jobs still have tries left when the trouble is over',
    steps: 'Waits inside the handler count against the visibility timeout, so leave long waits to the queue.',
    price: 'A job that failed waits longer, even after the outage has ended. A poison message is noticed later.',
    recipe: 'backoff',
    shows: ['DelayBackoffType.Exponential', 'ofExponentialRandomBackoff'],
  },
  'shorter-backoff': {
    name: 'Start the backoff at seconds, and cap it',
    phrase: 'Wait less before each retry',
    term: 'shorter backoff',
    price: 'A service that is down gets more calls, and a job uses up its attempts sooner.',
  },
  'retry-in-queue': {
    name: 'Return a failed job to the queue, with backoff',
    phrase: 'Put a failed job back in the queue, to retry it later',
    steps: 'If the handler retries and waits between its attempts, let the queue do the waiting.',
    price: 'Each retry has to wait. It also counts as a delivery.',
    recipe: 'delayed-redelivery',
    shows: ['ScheduledEnqueueTime', 'ChangeMessageVisibilityAsync'],
  },
  jitter: {
    name: 'Add jitter to the backoff',
    phrase: 'Make each wait before a retry a bit random',
    term: 'jitter',
    soThat: 'the retries don’t all come together',
    price: 'The delays vary, so some retries come sooner or later than planned.',
    recipe: 'backoff',
    shows: ['UseJitter = true', 'ofExponentialRandomBackoff'],
  },
  'more-attempts': {
    name: 'Allow more attempts',
    phrase: 'Give each job more tries',
    price: 'A job that can never succeed is tried more times too, and is noticed later.',
  },
  'limit-concurrency': {
    name: 'Run no more workers than the dependency serves',
    phrase: 'Run only as many workers as the photo store can serve',
    term: 'concurrency limit',
    steps:
      'For Lambda with SQS, set the trigger’s maximum concurrency, no higher than the function’s reserved concurrency. A reserved concurrency alone causes these refusals.',
    price: 'Jobs wait in the queue instead. The limit must hold for all instances together, even when they scale out.',
  },
  'dispatch-rate': {
    name: 'Deliver no faster than the dependency allows',
    phrase: 'Deliver jobs no faster than the photo store allows',
    term: 'rate limit',
    price: 'Jobs wait in the queue instead. Every other caller of the dependency counts against its limit too.',
    recipe: 'rate-limit',
    shows: ['TokensPerPeriod', '--max-dispatches-per-second'],
  },
  'higher-dispatch-rate': {
    name: 'Raise the dispatch rate',
    phrase: 'Let the queue deliver more jobs a second',
    price: 'Whatever the rate protects must be able to take the load.',
  },
  'fair-queue': {
    name: 'Use a fair queue',
    phrase: 'Let the customers’ jobs take turns',
    term: 'fair queuing',
    steps: 'It can’t hold back jobs that were sent without their tenant, so it doesn’t help with today’s backlog.',
    price:
      'Each job must name its tenant, and the busy tenant’s jobs finish later. If your broker has no fair queues, use a second queue.',
    recipe: 'fair-queue',
    shows: ['MessageGroupId = tenantId', 'messageGroupId(tenantId)'],
  },
  'raise-quota': {
    name: 'Raise the dependency’s capacity',
    phrase: 'Let the photo store serve more calls at a time',
    price:
      'This works only if the dependency’s limit is the bottleneck and yours to raise, and the service behind it can take the load.',
  },
  'longer-retention': {
    name: 'Keep the jobs for longer',
    phrase: 'Keep unfinished jobs for longer',
    term: 'longer retention',
    steps:
      'SQS allows 14 days, and the change can take 15 min. Lowering it again deletes the older messages. A time to live on the message itself stays as it is, so dead-letter expired messages if your broker can.',
    price: 'That only buys time, and old jobs may be out of date. Alert on the age of the oldest job.',
  },
  'more-workers': {
    name: 'Add workers',
    phrase: 'Add more workers',
    price: 'You pay for the extra workers. They also put more load on the services that they call.',
  },
  'more-groups': {
    name: 'Use finer FIFO groups',
    phrase: 'Split the jobs into more groups, each kept in order',
    soThat: 'more of them can run side by side',
    steps:
      'If the order matters, let the old groups drain before you switch. Otherwise new jobs overtake the waiting ones.',
    price: 'Order then holds only within each finer group, so jobs that depend on each other must still share one.',
  },
  'long-polling': {
    name: 'Use long polling',
    phrase: 'Let a free worker wait at the queue for the next job',
    term: 'long polling',
    price: 'Each idle worker always has a request in flight.',
  },
  'larger-queue': {
    name: 'Let the queue hold more jobs',
    phrase: 'Let the queue hold more jobs',
    steps:
      'Check the broker’s memory and disk first: when either runs low, RabbitMQ blocks all publishers. Don’t delete a queue to change its limit, because its messages go with it. Use a policy. If the limit is a queue argument, the lower of the two applies, so move to a new queue and drain the old one.',
    price: 'Jobs wait longer, and the producers notice an overload later.',
  },
  'producer-retries': {
    name: 'Let the producers retry for longer',
    phrase: 'Let a producer keep sending a job for longer',
    steps: 'A submission that timed out may have arrived, so keep the job’s id the same in each retry.',
    price: 'The producers hold the jobs in memory, and lose them if they crash. An outbox would survive that too.',
  },
  'longer-submit-timeout': {
    name: 'Raise the submit timeout',
    phrase: 'Let a producer wait longer for the queue’s answer',
    price: 'A producer notices an outage later. A lost answer still makes it submit a job twice.',
  },
  deduplicate: {
    name: 'Let the queue drop repeated submissions',
    phrase: 'Let the queue ignore a job that it has already seen',
    term: 'deduplication',
    price:
      'Each job needs an id that stays the same in a retry. A job that the queue delivers again is still done twice.',
  },
} as const satisfies FixTexts;
