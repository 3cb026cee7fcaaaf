import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { WorkQueue } from '../model/types.ts';
import { workQueueScenario } from './define.ts';

/** Shared with `ack-first`: a worker crashes in the middle of a job. */
export const workerCrashParameters = {
  workers: 3,
  arrivalRatePerSecond: 0.25,
  processingMs: 4_000,
  visibilityTimeoutMs: 6_000,
} as const satisfies ParamOverrides<WorkQueue>;

export const workerCrashScript = [
  { atMs: 6_000, do: 'crash', target: 'busy-worker' },
  { atMs: 18_000, do: 'restart', target: 'worker-1' },
] as const satisfies readonly ScenarioEntry<WorkQueue>[];

export const workerDies = workQueueScenario('worker-dies', {
  title: 'A worker crashes',
  watch: 'When a worker crashes, watch its job.',
  parameters: workerCrashParameters,
  script: workerCrashScript,
  stops: [{ when: { atMs: 6_500 }, why: 'A worker has crashed in the middle of a job. Who notices?' }],
  pair: ['ack-first'],
  shownWhen: { after: 'crash', figure: 'retries', min: 1 },
  question: 'A worker crashes in the middle of a job from SQS. Who tells the queue?',
  answers: [
    { text: 'The worker, with its last message.' },
    { text: 'The network: the connection breaks.' },
    {
      text: 'Nobody.',
      right: true,
      because:
        'The queue can’t tell a crashed worker from a slow one. It just waits, and if nobody deletes the job in time, it delivers the job again. RabbitMQ also notices a closed connection.',
    },
  ],
  expects: [
    { figure: 'retries', atMs: 10_200, max: 0 },
    { figure: 'retries', atMs: 11_500, min: 1 },
    { promise: 'noJobLost', is: 'kept' },
  ],
});
