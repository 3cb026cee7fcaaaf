import type { World } from '../../simulation/scenarios/types.ts';

/** What the work-queue world leaves out, and what real services do instead. */
export const notModelled: World['notModelled'] = [
  {
    what: 'The queue is one process with one disk.',
    real: 'A managed queue keeps each message on several machines. It keeps working when one of them crashes. It may deliver a message twice, because the machines can disagree.',
  },
  {
    what: 'A worker that takes several jobs at once does one after the other, and renews only the job that it works on.',
    real: 'Many consumers work on several messages at the same time. Some client libraries also renew those that wait. RabbitMQ requeues all messages of a consumer as soon as its connection breaks.',
  },
  {
    what: 'Each setting holds for all processes of a kind.',
    real: 'In a rolling upgrade, old and new versions run side by side for a while, each with its own settings.',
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
    what: 'Nothing costs money, and there are no rate limits.',
    real: 'You pay for each request, even if the queue is empty. The number of messages in flight is limited (about 120,000 in an SQS standard queue).',
  },
  {
    what: 'An attempt fails by chance, in an outage, or because the file is broken.',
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
