import type { FixTexts } from '#engine/failures/failureTexts.ts';

/* Steps that a detector's advice quotes without the rest of their procedure. */
export const REPLICATE_JOBS = 'Use a queue that replicates its jobs, or keep them in an outbox until they are done.';

/** The fixes that no detector replays, mostly because the simulation has no setting for them. */
export const procedures = {
  backpressure: {
    name: 'Bound the queue, and make producers wait (backpressure)',
    steps: 'Let producers that can slow down, such as an import, wait while the queue is long.',
    price:
      'It adds no capacity, and the wait moves to the producers. Before you set a length limit in the broker, check that it rejects new messages instead of dropping old ones.',
  },
  outbox: {
    name: 'Write each job to an outbox',
    steps: 'Let a relay send it when the queue is back. Retries in memory bridge only a short outage.',
    price: 'Jobs wait for the relay, and can be sent twice.',
    recipe: 'outbox',
    shows: ['db.Outbox.Add', 'INSERT INTO outbox'],
  },
  'find-old-volume': {
    name: 'Look for the old volume or a backup before you change anything',
    price: 'A restore overwrites what was written since, and can bring back jobs that are already done.',
    canLoseData: true,
  },
  'keep-replicas': {
    name: 'Replicate the data, and keep backups',
    steps: `Copy the data out first, because adding a volume restarts the store. Turn on persistence too: a Redis primary that restarts empty also empties its replicas. ${REPLICATE_JOBS}`,
    price:
      'Either each write waits for a second copy, and stalls while there is none, or a failover can lose the newest ones. Restores need practice.',
  },
  'await-confirmation': {
    name: 'Wait for the broker’s answer before you record a success',
    steps:
      'In Kafka, use `acks=all`, and await `ProduceAsync` or the future of `send`. In RabbitMQ, turn on publisher confirms, await them, and send persistent messages to a durable queue. Publish as `mandatory`, and count a returned message as failed, because a message that no queue receives is confirmed too.',
    price: 'Each send costs a round trip, unless you await a batch together. A retry can duplicate a message.',
  },
  'flush-before-exit': {
    name: 'Flush before the process exits',
    steps: 'Call the producer’s `flush` during the shutdown.',
    price: 'It doesn’t help after a crash.',
  },
  'record-enqueued': {
    name: 'Record that the work is enqueued',
    steps: 'Set a timestamp on the row, and select only rows that have none, or one far older than the longest wait.',
    price: 'A job that gets lost waits until its timestamp is old.',
  },
  'unique-job-key': {
    name: 'Give each job a key that the queue accepts only once',
    steps: 'Build it from a prefix and the row’s id, for example as BullMQ’s `jobId` or with sidekiq-unique-jobs.',
    price: 'A key that is left behind blocks later jobs, so it needs an expiry.',
  },
  'check-still-needed': {
    name: 'Let the job check whether it is still needed',
    steps: 'Return immediately if the row is done.',
    price: 'The copies still pass through the queue.',
  },
  'stop-workers': {
    name: 'Stop the workers during a long outage, and redrive afterwards',
    steps: 'For Lambda, disable the trigger. A reserved concurrency of 0 can use up the deliveries.',
    price:
      'Somebody or a circuit breaker has to stop and start them. Meanwhile the jobs can expire or fill the queue, and RabbitMQ deletes an auto-delete queue when its last consumer leaves.',
    canLoseData: true,
  },
  'retry-in-place': {
    name: 'In a stream, retry in place before you set a record aside',
    price:
      'The partition waits meanwhile, so limit the attempts. In Kafka, they must end within the max poll interval.',
  },
  redrive: {
    name: 'Fix the handler or the data, then redrive slowly',
    price:
      'Redriven jobs arrive late, out of order and with a new message id, and they repeat whatever their failed attempts had done.',
    recipe: 'redrive',
    shows: ['SubQueue.DeadLetter', 'start-message-move-task'],
  },
  'restart-hung-worker': {
    name: 'Take a stack dump, then restart the worker',
    price: 'Its other jobs are interrupted too, and those that it has already acknowledged are lost.',
    canLoseData: true,
  },
  'restart-workers': {
    name: 'Restart the workers, and alert on the age of the oldest job',
    steps: 'Run at least two workers, so that one crash doesn’t stop the work.',
    price: 'The backlog then arrives at the dependencies at full speed.',
  },
  'bulk-queue': {
    name: 'Give bulk work a queue of its own',
    steps: 'Do this if urgent jobs must not wait. More workers only shorten the wait, until the next burst is larger.',
    price: 'There are two queues to run and to watch.',
  },
  'spread-starts': {
    name: 'Spread the senders’ start times with jitter',
    price: 'Some of the work starts later.',
  },
  checkpoints: {
    name: 'Save checkpoints, or split the job',
    steps: 'Another worker can then continue where the first one stopped.',
    price: 'Each step must be safe to repeat.',
  },
  'reject-message': {
    name: 'In RabbitMQ, reject a message that can never succeed',
    steps:
      'Give the queue a dead-letter exchange, and then reject such a message with `requeue` set to false. This also works in a classic queue, which has no delivery limit.',
    price:
      'Without a dead-letter exchange, the message is discarded. The handler has to tell permanent errors from transient ones.',
    canLoseData: true,
  },
  resubscribe: {
    name: 'Subscribe again after a cancellation, or a closed channel or connection',
    steps:
      'A new connection has no consumers. Unless your client restores them, open a channel, declare the queue and consume again, or exit so that the process is restarted. Acknowledge each message once, on the channel that delivered it, or RabbitMQ closes the channel.',
    price:
      'The unacknowledged messages are delivered again. If the client restores its consumers too, you end up with two.',
  },
  'schedule-in-database': {
    name: 'If a job is due much later, keep it in a database until then',
    steps:
      'Let a periodic task enqueue what is due. A Celery worker holds a task with an `eta` unacknowledged, so with Redis it is delivered again after each visibility timeout.',
    price: 'A job starts up to one period late. The copies that the workers already hold still run.',
  },
  'skip-while-running': {
    name: 'Skip a run while the previous one is still going',
    steps:
      'In a CronJob, set `concurrencyPolicy: Forbid`. Elsewhere, try to take a lock without waiting, and end the run without an error or a retry if it is taken.',
    price:
      'The next run must pick up the skipped work. A run that hangs stops all later ones, so alert on the time since the last success. The lock must expire after a crash, but not during a run.',
  },
  'bound-each-run': {
    name: 'Make a run shorter than its period',
    steps: 'Limit the work that one run takes on, or lengthen the period.',
    price: 'The remaining work waits longer, and one slow run can still overlap the next.',
  },
  'work-off-thread': {
    name: 'Run the work on another thread or process',
    steps:
      'Leave the connection’s thread free. With pika’s `BlockingConnection`, pass the acknowledgement back through `add_callback_threadsafe`. In Node.js, use a worker thread, or a sandboxed processor in BullMQ.',
    price:
      'The heartbeats now continue while a job hangs, so give jobs a timeout. Limit the prefetch count, or every waiting message starts a thread. RabbitMQ’s `consumer_timeout` still applies.',
  },
  'longer-heartbeat-timeout': {
    name: 'Raise the heartbeat timeout or the lock duration',
    steps:
      'Set it above the longest blocking step. In RabbitMQ, raise it on the broker and in the client, because many clients take the lower value.',
    price: 'A lost worker is noticed that much later, and a proxy may close the quiet connection first.',
  },
  'clear-alarm': {
    name: 'If RabbitMQ has an alarm, free or add what it names',
    steps:
      'One node’s alarm blocks the publishers of the whole cluster. For disk, enlarge the volume or remove old log files, but delete nothing in the data directory. For memory, run `rabbitmq-diagnostics memory_breakdown` on that node, and reduce the largest use or add memory. More workers help only if waiting messages take the space.',
    price:
      'The blocked publishers all start again at the same time. Moving only the alarm’s threshold frees nothing, and the node can then crash.',
  },
  'update-workers': {
    name: 'Give every worker on the queue the job’s code',
    steps:
      'Stop enqueueing that type until the last old worker has gone. If you renamed or removed a class, put the old name back. If another app reads the same queue, give each app its own.',
    price: 'The feature that needs those jobs waits meanwhile.',
  },
  'resend-unknown-jobs': {
    name: 'Retry the failed jobs, and enqueue the discarded ones again',
    price: 'You have to rebuild a discarded job from the log or from your own data.',
  },
  'deploy-workers-first': {
    name: 'Deploy the workers before the code that enqueues a new type',
    steps:
      'For a rename or a removal, keep the old class until none of its jobs is queued, scheduled or waiting for a retry.',
    price: 'One change takes two deploys, or a feature flag.',
  },
  'weigh-queues': {
    name: 'Give the queues weights instead of a strict order',
    steps:
      'In Sidekiq, use `-q critical,4 -q low,1`. In RQ, `--dequeue-strategy round_robin` takes from each queue in turn.',
    price: 'It adds no capacity, so urgent jobs now wait longer.',
  },
  'reserve-workers': {
    name: 'Reserve some workers for the starved queue',
    steps: 'Let them read only that queue, or read it first. Alert on the age of each queue’s oldest job.',
    price: 'Workers that read only one queue are idle while it is empty.',
  },
} as const satisfies FixTexts;
