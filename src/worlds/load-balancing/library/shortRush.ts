import { distributionScenario, SETTLED_MS } from './define.ts';

export const shortRush = distributionScenario('short-rush', {
  title: 'A six-second traffic spike',
  watch: 'Watch when the new workers are ready.',
  parameters: { dispatchPolicy: 'leastBusy', arrivalRatePerSecond: 1 },
  script: [
    { atMs: 4_000, do: 'set', parameter: 'arrivalRatePerSecond', value: 4 },
    { atMs: 10_000, do: 'set', parameter: 'arrivalRatePerSecond', value: 1 },
  ],
  compare: {
    first: { label: '2 to 8 workers', parameters: { workers: 2, scaleEveryMs: 2_000 } },
    second: { label: 'Always 4 workers', parameters: {} },
  },
  actions: ['jobs', 'add-worker'],
  // By then the new workers are ready, and the jobs of the spike have stopped waiting.
  shownWhen: { figure: 'arrivals', min: 35 },
  question: 'A traffic spike lasts 6 seconds, and a new worker takes 6 seconds to start. Does autoscaling help?',
  answers: [
    { text: 'Yes: the new workers take half of the queue.' },
    {
      text: 'No: the new workers come too late.',
      right: true,
      because:
        'The autoscaler has to notice the spike, request workers and wait for them to start. Jobs that are already queued at a worker stay there.',
    },
    { text: 'Only in the second half of the spike.' },
  ],
  expects: [
    { side: 'first', figure: 'longestWaitMs', atMs: SETTLED_MS, min: 4_500 },
    { side: 'first', figure: 'workersUp', atMs: 16_500, min: 6 },
    { side: 'second', figure: 'longestWaitMs', atMs: SETTLED_MS, max: 1_500 },
  ],
});
