import { comparePolicies, distributionScenario, SETTLED_MS } from './define.ts';

export const oneSlowWorker = distributionScenario('one-slow-worker', {
  title: 'One worker is slow',
  watch: 'Watch the workers’ queues.',
  script: [{ atMs: 3_000, do: 'slow', target: 'worker-3', factor: 4 }],
  compare: comparePolicies('roundRobin', 'leastBusy'),
  actions: ['slow-worker', 'jobs', 'add-worker'],
  shownWhen: { figure: 'longestWaitMs', min: 6_000 },
  question: 'One worker slows down. Which policy notices: round robin or least outstanding requests?',
  answers: [
    { text: 'Both of them.' },
    {
      text: 'Only least outstanding requests.',
      right: true,
      because:
        'Round robin only tracks whose turn it is. Least outstanding requests counts unfinished jobs, and a slow worker has more of them.',
    },
    { text: 'Neither: only the worker itself knows that.' },
  ],
  expects: [
    { side: 'first', figure: 'longestWaitMs', atMs: SETTLED_MS, min: 6_000 },
    { side: 'second', figure: 'longestWaitMs', atMs: SETTLED_MS, max: 1_500 },
    { side: 'first', promise: 'noIdleBesideQueue', is: 'broken', byMs: 12_000 },
    { side: 'second', promise: 'noIdleBesideQueue', is: 'kept' },
  ],
});
