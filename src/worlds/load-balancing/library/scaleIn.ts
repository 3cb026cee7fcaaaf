import { distributionScenario, SETTLED_MS } from './define.ts';

export const scaleIn = distributionScenario('scale-in', {
  title: 'One worker too many',
  watch: 'Watch worker 3 and its video.',
  parameters: {
    dispatchPolicy: 'leastBusy',
    workers: 3,
    arrivalRatePerSecond: 1,
    bigJobEvery: 3,
    bigJobFactor: 10,
    scaleEveryMs: 5_000,
  },
  script: [{ atMs: 3_500, do: 'set', parameter: 'bigJobEvery', value: 0 }],
  compare: {
    first: { label: 'Grace period of 4 s', parameters: { gracePeriodMs: 4_000 } },
    second: { label: 'Grace period of 15 s', parameters: { gracePeriodMs: 15_000 } },
  },
  headline: 'failed',
  actions: ['jobs', 'deploy', 'add-worker'],
  shownWhen: { figure: 'failures', min: 1 },
  question: 'One of three workers is processing a long video when the autoscaler removes a worker. Is the video safe?',
  answers: [
    { text: 'Yes: the autoscaler picks a worker that has nothing to do.' },
    {
      text: 'Only with a long grace period.',
      right: true,
      because:
        'The autoscaler only lowers the worker count, so the last worker has to stop even if it’s busy. That worker is killed when its grace period ends.',
    },
    { text: 'Yes: another worker takes it over.' },
  ],
  expects: [
    { side: 'first', figure: 'failures', atMs: SETTLED_MS, min: 1 },
    { side: 'first', promise: 'stopFailsNoJob', is: 'broken' },
    { side: 'second', figure: 'failures', atMs: SETTLED_MS, max: 0 },
    { side: 'second', figure: 'workersUp', atMs: SETTLED_MS, max: 2 },
    { side: 'second', promise: 'stopFailsNoJob', is: 'kept' },
  ],
});
