import type { FailureTexts } from '../../../failures/failureTexts.ts';

export const fixTexts = {
  'longer-visibility': {
    name: 'Raise the visibility timeout',
    price:
      'The jobs of a crashed worker wait that much longer. A job that outlasts the new timeout is still done twice.',
    recipe: 'renew-lock',
  },
  heartbeat: {
    name: 'Renew the visibility timeout with a heartbeat',
    price:
      'A worker that hangs can keep its job for ever, so give jobs a timeout too. A renewal can fail, so duplicates become rare, not impossible.',
    recipe: 'renew-lock',
  },
  'shorter-visibility': {
    name: 'Shorten the visibility timeout, and renew it',
    price:
      'Long jobs now depend on the heartbeat. If a worker stalls for longer than the timeout, its job is done twice.',
    recipe: 'renew-lock',
  },
  'smaller-batch': {
    name: 'Fetch fewer jobs at once',
    price: 'The workers call the queue more often.',
    recipe: 'renew-lock',
  },
  idempotent: {
    name: 'Make the results idempotent',
    price:
      'The work is still repeated. The idempotency key and the effect must commit together, or a crash between them repeats or loses the effect.',
    recipe: 'inbox',
  },
  'ack-after-work': {
    name: 'Delete a job only after its work',
    price:
      'A job can now run twice, so its idempotency key and its effect must commit together. Somebody has to look after the dead letters.',
    recipe: 'ack-after-work',
  },
  'partial-batch-response': {
    name: 'Fail only the job that failed',
    price:
      'The handler must catch each error and report that job. If the queue is not set up to read the report, it deletes the failed jobs too.',
    recipe: 'partial-batch',
  },
  'handle-sigterm': {
    name: 'Handle SIGTERM: stop fetching, and finish',
    price: 'The signal must reach your process, not only a shell that started it. A deploy waits for the jobs in work.',
    recipe: 'graceful-shutdown',
  },
  'longer-grace-period': {
    name: 'Raise the grace period',
    price:
      'Deploys and scale-ins take longer, and a crash still interrupts the job. Raise your framework’s own shutdown timeout too.',
    recipe: 'graceful-shutdown',
  },
  'finish-one-job': {
    name: 'Hold one job at a time, and finish it',
    price:
      'The workers call the queue more often, and a deploy waits for one job. To keep the batches, release their unstarted jobs on SIGTERM.',
    recipe: 'graceful-shutdown',
  },
  'release-on-sigterm': {
    name: 'Release the jobs before the grace period ends',
    price:
      'The interrupted job starts again from the beginning, unless it saves checkpoints. It must be idempotent, and each release counts as a delivery.',
  },
  'job-timeout': {
    name: 'Stop a job that takes far too long',
    price: 'A job that really needs longer never finishes. A stopped job may have done a part of its work.',
  },
  'longer-job-timeout': { name: 'Raise the job timeout', price: 'A job that hangs blocks its worker for longer.' },
  'dead-letter-queue': {
    name: 'Move a job that keeps failing to a dead-letter queue',
    price:
      'Somebody has to look after the dead letters. In an outage healthy jobs end up there too, and need a redrive.',
    recipe: 'dead-letter',
  },
  backoff: {
    name: 'Retry with exponential backoff and jitter',
    price: 'A job that failed waits longer, even after the outage has ended. A poison message is noticed later.',
    recipe: 'backoff',
  },
  'shorter-backoff': {
    name: 'Start the backoff at seconds, and cap it',
    price: 'A service that is down gets more calls, and a job uses up its attempts sooner.',
    recipe: 'backoff',
  },
  'retry-in-queue': {
    name: 'Return a failed job to the queue, with backoff',
    price: 'Each retry waits, and counts as a delivery.',
    recipe: 'delayed-redelivery',
  },
  jitter: {
    name: 'Add jitter to the backoff',
    price: 'The waits are half as long on average, so the attempts run out sooner.',
    recipe: 'backoff',
  },
  'more-attempts': {
    name: 'Allow more attempts',
    price: 'A poison message is tried more times too, and is noticed later.',
  },
  'limit-concurrency': {
    name: 'Run no more workers than the dependency serves',
    price: 'Jobs wait in the queue instead. The limit must hold for all instances together, also when they scale out.',
  },
  'dispatch-rate': {
    name: 'Deliver no faster than the dependency allows',
    price: 'Jobs wait in the queue instead. Every other caller of the dependency counts against its limit too.',
    recipe: 'rate-limit',
  },
  'higher-dispatch-rate': {
    name: 'Raise the dispatch rate',
    price: 'Whatever the rate protects must be able to take the load.',
    recipe: 'rate-limit',
  },
  'fair-queue': {
    name: 'Use a fair queue',
    price: 'Each job must name its tenant, and the import finishes later.',
    recipe: 'fair-queue',
  },
  'raise-quota': {
    name: 'Raise the dependency’s capacity',
    price: 'This works only if that limit is yours to raise, and the service behind it can take the load.',
  },
  'longer-retention': {
    name: 'Keep the jobs for longer',
    price: 'That only buys time, and old jobs may be out of date. Alert on the age of the oldest job.',
  },
  'more-workers': {
    name: 'Add workers',
    price: 'More workers cost more, and press harder on the services that they call.',
  },
  'more-groups': {
    name: 'Use finer FIFO groups',
    price: 'Order then holds only within each finer group, so jobs that depend on each other must still share one.',
  },
  'long-polling': { name: 'Use long polling', price: 'Each idle worker keeps a request open.' },
  'larger-queue': {
    name: 'Let the queue hold more jobs',
    price: 'Jobs wait longer, and the producers notice an overload later.',
  },
  'producer-retries': {
    name: 'Let the producers retry for longer',
    price: 'The producers hold the jobs in memory, and lose them if they crash. An outbox would survive that too.',
    recipe: 'backoff',
  },
  'longer-submit-timeout': {
    name: 'Raise the submit timeout',
    price: 'A producer notices an outage later. A lost answer still makes it submit a job twice.',
  },
  deduplicate: {
    name: 'Let the queue drop repeated submissions',
    price:
      'Each job needs an id that stays the same in a retry. A job that the queue delivers again is still done twice.',
  },
} as const satisfies FailureTexts['fixes'];
