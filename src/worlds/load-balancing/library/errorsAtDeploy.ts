import { distributionScenario, SETTLED_MS } from './define.ts';

export const errorsAtDeploy = distributionScenario('errors-at-deploy', {
  title: 'A deploy under load',
  watch: 'Watch the jobs that go to the worker that is stopping.',
  parameters: {
    workers: 3,
    arrivalRatePerSecond: 2,
    processingMs: 700,
    routingDelayMs: 3_000,
    gracePeriodMs: 30_000,
  },
  script: [{ atMs: 3_000, do: 'deploy', downMs: 2_500, gapMs: 500 }],
  compare: {
    first: { label: 'No hook', parameters: {} },
    second: { label: '3 s preStop hook', parameters: { preStopMs: 3_000 } },
  },
  headline: 'failed',
  actions: ['deploy', 'jobs', 'add-worker'],
  shownWhen: { figure: 'failures', min: 6 },
  question:
    'Workers restart one by one, each finishing its jobs first. Without a preStop hook to delay each shutdown, do any jobs fail?',
  answers: [
    { text: 'No: the other two workers take over in the meantime.' },
    { text: 'Only when the last worker stops.' },
    {
      text: 'Yes, every time a worker stops.',
      right: true,
      because:
        'The load balancer learns of each stop 3 seconds late, so it keeps sending jobs to that worker. A preStop hook keeps the worker serving until then.',
    },
  ],
  expects: [
    { side: 'first', figure: 'failures', atMs: SETTLED_MS, min: 5 },
    { side: 'first', promise: 'stopFailsNoJob', is: 'broken' },
    { side: 'first', promise: 'noJobLost', is: 'kept' },
    { side: 'second', figure: 'failures', atMs: SETTLED_MS, max: 0 },
    { side: 'second', promise: 'stopFailsNoJob', is: 'kept' },
  ],
});
