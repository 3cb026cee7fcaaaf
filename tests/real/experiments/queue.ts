// The work-queue playground beside RabbitMQ's quorum queues. RabbitMQ's delivery limit counts redeliveries, so the
// experiments that are about something else set it one lower than the simulation's limit.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { AmqpWorkerOptions, Progress } from '../processes/amqpWorker.ts';
import type { Experiment, Result } from '../support/experiment.ts';
import { type QueueOptions, startQueue } from '../support/rabbitmq.ts';
import { range } from '../support/range.ts';
import { hasExited, kill } from '../support/scope.ts';
import { at, type Command, simulate } from '../support/simulate.ts';
import { waitFor } from '../support/wait.ts';

type Outcome = { done: number; dead: number; lost: number; duplicates: number; order: number[] };

const BACKLOG = {
  workers: 0,
  arrivalRatePerSecond: 100,
  processingMs: 1_000,
  dependencyConcurrency: 0,
  linkMs: 1,
  storeLinkMs: 1,
  retryStrategy: 'requeue',
  maxAttempts: 0,
};

/** All jobs wait in the queue before the workers start, at 1 s. */
async function simulateQueue(changes: object, commands: Command[] = [], workers = 1): Promise<Outcome> {
  const parameters = { ...BACKLOG, ...changes };
  const script = [at(1_000, 'set', { parameter: 'workers', value: workers }), ...commands];
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-trace-'));
  try {
    const trace = join(folder, 'trace');
    const run = await simulate({ preset: 'sandbox-retries', parameters, script, untilMs: 150_000 }, ['--trace', trace]);
    const order = readFileSync(trace, 'utf8')
      .split('\n')
      .filter((line) => line.includes('"kind":"workStarted"'))
      .map((line) => JSON.parse(line).data.itemId);
    return { done: run.completions, dead: run.deadLetters, lost: run.lost, duplicates: run.duplicates, order };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const toCounts = ({ order, ...counts }: Outcome): Result => ({ ...counts, attempts: order.length });
const toOrder = ({ order }: Outcome): Result => ({ order: order.join(' ') });

const crash = (ms: number, downMs: number) => [
  at(ms, 'crash', { target: 'worker-1' }),
  at(ms + downMs, 'restart', { target: 'worker-1' }),
];

const killWorker = (ack: AmqpWorkerOptions['ack'], step: Progress['step'], jobs = 10): Experiment => ({
  name: `kill the worker when job 3 of ${jobs} is ${step}, ack ${ack}`,
  async observe(scope) {
    const queue = await startQueue(scope, { jobs });
    const worker = await queue.startWorker({ ack, fault: { job: 3, step, signal: 'SIGKILL' } });
    await waitFor('the crash', () => hasExited(worker));
    await queue.startWorker({ ack });
    return toCounts(await queue.drain());
  },
  async simulate() {
    const parameters = { retryStrategy: ack === 'after' ? 'requeue' : 'none', storeLinkMs: 100, itemCount: jobs };
    // At 4,560 ms, the result of job 3 is stored, but the job isn't acknowledged.
    return toCounts(await simulateQueue(parameters, crash(step === 'started' ? 3_900 : 4_560, 100)));
  },
});

const poison = (label: string, options: QueueOptions, parameters: object, toResult = toCounts): Experiment => ({
  name: `poison, ${label}`,
  async observe(scope) {
    const queue = await startQueue(scope, options);
    await queue.startWorker({ poisonJob: 1 });
    return toResult(await queue.drain());
  },
  simulate: async () => toResult(await simulateQueue({ itemCount: options.jobs, poisonItems: [1], ...parameters })),
});

const redrive: Experiment = {
  name: 'redrive before the fix, and after it',
  async observe(scope) {
    const queue = await startQueue(scope, { jobs: 1, deliveryLimit: 2 });
    const buggyWorker = await queue.startWorker({ poisonJob: 1 });
    await queue.drain();
    await queue.redrive();
    await queue.drain();
    await kill(buggyWorker);
    await queue.redrive();
    await queue.startWorker();
    return toCounts(await queue.drain());
  },
  async simulate() {
    const script = [
      at(20_000, 'redrive'),
      at(40_000, 'set', { parameter: 'poisonMended', value: true }),
      at(41_000, 'redrive'),
    ];
    return toCounts(await simulateQueue({ itemCount: 1, poisonItems: [1], maxReceiveCount: 3 }, script));
  },
};

const crashLoop: Experiment = {
  name: 'job 1 kills its worker three times, prefetch 5',
  async observe(scope) {
    const queue = await startQueue(scope, { jobs: 5, deliveryLimit: 2 });
    for (const _ of range(3)) {
      await waitFor('the jobs to return', queue.countWaiting);
      const worker = await queue.startWorker({ prefetch: 5, fault: { job: 1, step: 'started', signal: 'SIGKILL' } });
      await waitFor('the crash', () => hasExited(worker));
    }
    await queue.startWorker();
    return toCounts(await queue.drain());
  },
  async simulate() {
    const script = [1_500, 7_500, 13_500].flatMap((ms) => crash(ms, 5_500));
    return toCounts(await simulateQueue({ itemCount: 5, fetchCount: 5, maxReceiveCount: 3 }, script));
  },
};

const heartbeats = (label: string, options: Partial<AmqpWorkerOptions>, script: Command[] = []): Experiment => ({
  name: `${label}, heartbeats on`,
  async observe(scope) {
    const queue = await startQueue(scope, { jobs: 1 });
    const worker = await queue.startWorker({ heartbeatSeconds: 2, ...options });
    await waitFor('an attempt', () => queue.log.started.length);
    await queue.startWorker();
    await waitFor('a result', () => queue.log.done.length);
    worker.kill('SIGCONT');
    return toCounts(await queue.drain());
  },
  simulate: async () =>
    toCounts(await simulateQueue({ itemCount: 1, heartbeatMs: 1_000, processingMs: options.jobMs }, script, 2)),
});

export const queue: Experiment[] = [
  killWorker('before', 'started'),
  killWorker('after', 'started'),
  killWorker('after', 'done'),
  {
    ...killWorker('auto', 'started'),
    difference: { reason: 'autoAck', simulated: { done: 9, lost: 1, attempts: 10 } },
  },
  {
    ...killWorker('auto', 'started', 100),
    difference: { reason: 'autoAck', simulated: { done: 99, lost: 1, attempts: 100 } },
  },
  {
    ...poison('limit 5', { jobs: 1, deliveryLimit: 5 }, { maxReceiveCount: 5 }),
    difference: { reason: 'deliveryLimit', simulated: { attempts: 5 } },
  },
  {
    ...poison('default limit 20', { jobs: 1 }, { maxReceiveCount: 20 }),
    difference: { reason: 'deliveryLimit', simulated: { attempts: 20 } },
  },
  poison('four attempts, no DLQ', { jobs: 1, deliveryLimit: 3, hasDlq: false }, { maxAttempts: 4, maxReceiveCount: 0 }),
  {
    ...poison('order, as the playground requeues', { jobs: 4, deliveryLimit: 2 }, { maxReceiveCount: 3 }, toOrder),
    difference: { reason: 'requeueOrder', simulated: { order: '1 2 3 4 1 1' } },
  },
  poison('order, returnTo front', { jobs: 4, deliveryLimit: 2 }, { maxReceiveCount: 3, returnTo: 'front' }, toOrder),
  redrive,
  crashLoop,
  heartbeats('a job of 8 s', { jobMs: 8_000 }),
  heartbeats('a frozen worker wakes up', { jobMs: 1_000, fault: { job: 1, step: 'started', signal: 'SIGSTOP' } }, [
    at(1_500, 'pause', { target: 'busy-worker', forMs: 10_000 }),
  ]),
];
