import { distributionScenario, SETTLED_MS } from './define.ts';

export const deadWorker = distributionScenario('dead-worker', {
  title: 'One worker crashes',
  watch: 'Watch which jobs go to worker 2.',
  script: [{ atMs: 3_000, do: 'crash', target: 'worker-2' }],
  compare: {
    first: { label: 'No health checks', parameters: {} },
    second: { label: 'Health checks', parameters: { healthCheckMs: 2_000 } },
  },
  headline: 'lost',
  actions: ['kill-worker', 'jobs', 'add-worker'],
  shownWhen: { figure: 'arrivals', min: 36 },
  question: 'Health checks run every 2 s, and 3 must fail in a row. When is a crashed worker taken out of rotation?',
  answers: [
    { text: 'Immediately: the connection is gone.' },
    { text: 'After about 2 seconds.' },
    {
      text: 'After about 6 seconds.',
      right: true,
      because:
        'The next check is up to 2 seconds away. Two more checks follow, and the last one takes 1.5 seconds to time out.',
    },
  ],
  expects: [
    { side: 'first', figure: 'lost', atMs: SETTLED_MS, min: 7 },
    { side: 'second', figure: 'lost', atMs: SETTLED_MS, max: 5 },
    { side: 'second', figure: 'takenOut', atMs: 10_600, min: 1, max: 1 },
    { side: 'second', promise: 'takenOutGetsNothing', is: 'kept' },
  ],
});
