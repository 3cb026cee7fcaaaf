import { distributionScenario, SETTLED_MS } from './define.ts';

export const breaker = distributionScenario('breaker', {
  title: 'A circuit breaker per worker',
  watch: 'Watch how many jobs reach worker 2.',
  parameters: { dispatchPolicy: 'leastBusy', arrivalRatePerSecond: 3, processingMs: 1_300 },
  script: [
    { atMs: 4_000, do: 'set', parameter: 'brokenWorkers', value: [2] },
    { atMs: 14_000, do: 'set', parameter: 'brokenWorkers', value: [] },
  ],
  compare: {
    first: { label: 'No breaker', parameters: {} },
    second: { label: 'Circuit breaker', parameters: { breakerFailures: 3 } },
  },
  headline: 'failed',
  actions: ['break-worker', 'jobs', 'add-worker'],
  shownWhen: { figure: 'arrivals', min: 55 },
  question: 'Worker 2 fails every job for 10 seconds. With a circuit breaker, how many still fail?',
  answers: [
    { text: 'None: the breaker acts first.' },
    {
      text: 'About 4.',
      right: true,
      because:
        'Three jobs have to fail before the breaker opens. A fourth fails when the breaker tests the worker before it has recovered.',
    },
    { text: 'About 13, as many as without it.' },
  ],
  expects: [
    { side: 'first', figure: 'failures', atMs: SETTLED_MS, min: 9 },
    { side: 'second', figure: 'failures', atMs: SETTLED_MS, max: 5 },
  ],
});
