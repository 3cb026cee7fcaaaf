import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import type { WorkQueue } from '../model/types.ts';
import { workQueueScenario } from './define.ts';

const poisoned = 3;
const limitAtMs = 14_000;
const maxReceiveCount = 3;

/** One worker, and a queue that keeps its order. */
const poisonParameters = {
  workers: 1,
  returnTo: 'front',
  arrivalRatePerSecond: 0.7,
  processingMs: 500,
  linkMs: 200,
  storeLinkMs: 100,
  poisonItems: [poisoned],
} as const satisfies ParamOverrides<WorkQueue>;

export const poison = workQueueScenario('poison', {
  title: 'A poison message',
  watch: `Watch jobs ${poisoned} and ${poisoned + 1}.`,
  parameters: poisonParameters,
  script: [{ atMs: limitAtMs, do: 'set', parameter: 'maxReceiveCount', value: maxReceiveCount }],
  stops: [
    {
      when: { atMs: 13_000 },
      why: 'Job 3 has come back again and again. Someone is about to limit how many times a job is delivered.',
    },
  ],
  headline: 'letters',
  actions: ['redrive', 'kill-worker', 'add-worker'],
  shownWhen: { figure: 'retries', min: 3 },
  question: `Job ${poisoned} always fails and goes back to the front of the queue. What happens to job ${poisoned + 1}?`,
  answers: [
    { text: `It runs next, because job ${poisoned} has had its turn.` },
    {
      text: 'It has to wait.',
      right: true,
      because: `Job ${poisoned} keeps returning to the front. Without a delivery limit, the jobs behind it never get a turn.`,
    },
    { text: 'It fails too.' },
  ],
  expects: [
    { figure: 'completions', atMs: 6_000, min: poisoned - 1, max: poisoned - 1 },
    { figure: 'completions', atMs: limitAtMs, max: poisoned - 1 },
    { figure: 'deadLetters', atMs: 15_500, min: 1 },
    { figure: 'completions', atMs: 20_000, min: 5 },
  ],
});

export const poisonWithLimit = workQueueScenario('poison-with-limit', {
  title: 'A limit on deliveries',
  watch: `Watch job ${poisoned}.`,
  parameters: { ...poisonParameters, maxReceiveCount },
  headline: 'letters',
  actions: ['redrive', 'kill-worker', 'add-worker'],
  shownWhen: { figure: 'completions', min: poisoned + 1 },
  question: `Job ${poisoned} moves to the dead-letter queue after ${maxReceiveCount} deliveries. What happens to it there?`,
  answers: [
    { text: 'It’s retried when the worker is idle.' },
    { text: 'It’s deleted, and the customer is told.' },
    {
      text: 'Nothing, until a person acts.',
      right: true,
      because:
        'No worker reads the dead-letter queue. The job is safe there, along with the reason it failed, but it still isn’t done.',
    },
  ],
  expects: [
    { figure: 'deadLetters', atMs: 9_000, min: 1, max: 1 },
    { figure: 'deadLetters', atMs: 40_000, min: 1, max: 1 },
    { figure: 'completions', atMs: limitAtMs, min: 5 },
    { promise: 'noJobLost', is: 'kept' },
  ],
});
