import type { Limitation } from '#engine/simulation/scenarios/types.ts';

/** What the work-queue world leaves out, and what real services do instead. */
export const notModelled: readonly Limitation[] = [
  {
    what: 'Killing a process is like a power cut: the machine goes silent.',
    real: 'If only the process crashes, its connections close. RabbitMQ then requeues its jobs immediately, but SQS waits for the visibility timeout, as here.',
  },
  {
    what: 'The queue is one process with one disk.',
    real: 'A managed queue keeps each message on several machines. It keeps working when one of them crashes. It may deliver a message twice, because the machines can disagree.',
  },
  {
    what: 'A worker that takes several jobs at a time does them one by one, and only renews the timeout of its current job or batch.',
    real: 'Many consumers work on several messages at the same time. Some client libraries also renew those that wait. RabbitMQ requeues all messages of a consumer as soon as its connection breaks.',
  },
  {
    what: 'Each setting applies to all processes of a kind, so a new version behaves like the old one.',
    real: 'During a deploy, the two versions can differ in their settings, their bugs and the messages that they understand.',
  },
  {
    what: 'A deploy stops one worker at a time, and then starts it again under the same address.',
    real: 'Kubernetes starts extra pods first (maxSurge) and replaces several at a time (maxUnavailable), each 25% by default. Blue-green and canary deploys keep the old version running until the new one has proved itself.',
  },
  {
    what: 'A job that is interrupted or released starts again from the beginning.',
    real: 'A long job can save its progress, or be split into short ones. Then a stop costs only the last step.',
  },
  {
    what: 'The worker tells the queue that a batch has failed, and a job that fails alone can return immediately.',
    real: 'Lambda only leaves failed messages undeleted. They return when their visibility timeout ends, even with ReportBatchItemFailures.',
  },
  {
    what: 'A batch has no time limit of its own.',
    real: 'Lambda calls your function once for the whole batch. If that call times out or throws an exception, the whole batch fails, even with ReportBatchItemFailures.',
  },
  {
    what: 'A dead letter says why the job failed last.',
    real: 'SQS stores no reason. Service Bus has a field for it, which your code has to fill. Otherwise you have to search the logs.',
  },
  {
    what: 'FIFO groups and deduplication use the number of the job.',
    real: 'The sender names the group and the deduplication id of each message. SQS FIFO remembers an id for five minutes, Service Bus for ten by default. Neither makes the consumer idempotent.',
  },
  {
    what: 'Workers ask for jobs, and the dispatch rate and its burst are as you set them.',
    real: 'Cloud Tasks pushes jobs, picks the burst itself unless you use queue.yaml, and also slows down after a 429 or 503.',
  },
  {
    what: 'A fair queue knows immediately which tenant is noisy.',
    real: 'SQS first has to notice: a tenant with over 10% of the processing time, or over 10% of the messages in flight and at least 30.',
  },
  {
    what: 'Nothing costs money, and the queue has no quotas.',
    real: 'You pay for each request, even if the queue is empty. The number of messages in flight is limited (about 120,000 in an SQS standard queue).',
  },
  {
    what: 'An attempt fails because of a transient failure, an outage or a poison message.',
    real: 'Real failures often come together: a bad deployment, a full disk, a network that is very slow but not down.',
  },
  {
    what: 'Client libraries do nothing on their own.',
    real: 'Many of them renew the visibility timeout or the lock while you work, and retry failed requests. Find out what yours does before you add your own retries.',
  },
  {
    what: 'Everything runs in one web page, in simulated time.',
    real: 'Real machines have clocks that disagree, and messages can be large. Often the machine that fails is the one that should report the failure.',
  },
];
