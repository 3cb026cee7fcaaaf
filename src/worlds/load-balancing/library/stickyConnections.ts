import { distributionScenario } from './define.ts';

export const stickyConnections = distributionScenario('sticky-connections', {
  title: 'Connections that stay open',
  watch: 'Watch workers 3 and 4. A blue dot at a queue is a connection.',
  untilMs: 30_000,
  parameters: { workers: 2, connections: 4, arrivalRatePerSecond: 3 },
  script: [{ atMs: 4_000, do: 'set', parameter: 'workers', value: 4 }],
  compare: {
    first: { label: 'Kept open', parameters: {} },
    second: { label: 'Renewed after 5 s', parameters: { connectionMaxAgeMs: 5_000 } },
  },
  actions: ['jobs', 'add-worker', 'kill-worker'],
  shownWhen: { figure: 'longestWaitMs', min: 6_000 },
  question: 'Clients keep 4 connections open, and you scale from two workers to four. What do the new workers get?',
  answers: [
    { text: 'Half of the jobs.' },
    { text: 'All jobs, until they have caught up.' },
    {
      text: 'Nothing.',
      right: true,
      because: 'The load balancer picks a worker only when a connection opens, and all four were already open.',
    },
  ],
  expects: [
    { side: 'first', figure: 'given:worker-2', atMs: 30_000, min: 44, max: 44 },
    { side: 'first', figure: 'longestWaitMs', atMs: 30_000, min: 10_000 },
    { side: 'second', figure: 'given:worker-4', atMs: 30_000, min: 18, max: 18 },
    { side: 'second', figure: 'longestWaitMs', atMs: 30_000, max: 2_800 },
  ],
});
