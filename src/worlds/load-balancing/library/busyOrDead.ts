import { distributionScenario, SETTLED_MS } from './define.ts';

export const busyOrDead = distributionScenario('busy-or-dead', {
  title: 'Strict health checks',
  watch: 'Watch which workers get no jobs.',
  parameters: {
    dispatchPolicy: 'leastBusy',
    arrivalRatePerSecond: 0.5,
    processingMs: 1_300,
    healthCheckMs: 2_000,
    healthTimeoutMs: 1_000,
  },
  script: [{ atMs: 4_000, do: 'set', parameter: 'arrivalRatePerSecond', value: 2.5 }],
  compare: {
    first: { label: 'Threshold 1', parameters: { unhealthyAfter: 1 } },
    second: { label: 'Threshold 3', parameters: { unhealthyAfter: 3 } },
  },
  actions: ['jobs', 'add-worker', 'kill-worker'],
  shownWhen: { figure: 'takenOut', min: 4 },
  question: 'One late health check takes a worker out of rotation. What happens to the workers as the load rises?',
  answers: [
    {
      text: 'They’re all taken out of rotation.',
      right: true,
      because:
        'To a health check, a busy worker looks like a crashed one. Taking it out of rotation makes the others even busier.',
    },
    { text: 'The slowest is taken out of rotation.' },
    { text: 'Nothing happens: a check finds only workers that have failed.' },
  ],
  expects: [
    { side: 'first', figure: 'takenOut', atMs: SETTLED_MS, min: 5 },
    { side: 'first', figure: 'longestWaitMs', atMs: SETTLED_MS, min: 3_000 },
    { side: 'second', figure: 'takenOut', atMs: SETTLED_MS, max: 1 },
    { side: 'second', figure: 'longestWaitMs', atMs: SETTLED_MS, max: 1_500 },
  ],
});
