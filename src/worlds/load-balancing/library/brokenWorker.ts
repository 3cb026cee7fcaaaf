import { comparePolicies, distributionScenario, SETTLED_MS } from './define.ts';

export const brokenWorker = distributionScenario('broken-worker', {
  title: 'One worker fails everything',
  watch: 'Watch how many jobs worker 2 gets.',
  parameters: { arrivalRatePerSecond: 3, processingMs: 1_300 },
  script: [{ atMs: 4_000, do: 'set', parameter: 'brokenWorkers', value: [2] }],
  compare: comparePolicies('roundRobin', 'leastBusy'),
  headline: 'failed',
  actions: ['break-worker', 'jobs', 'add-worker'],
  // At 14 s, when the worker of `breaker` recovers, so that both show the same number of failures without a breaker.
  shownWhen: { figure: 'arrivals', min: 42 },
  question: 'Worker 2 is broken and fails every job immediately. Which policy sends it more jobs?',
  answers: [
    { text: 'Round robin, because it doesn’t look at the workers.' },
    { text: 'Neither: each sends it every fourth job.' },
    {
      text: 'Least outstanding requests.',
      right: true,
      because:
        'The broken worker fails its jobs so quickly that it looks like the best choice to a policy that counts unfinished jobs.',
    },
  ],
  expects: [
    { side: 'first', figure: 'failures', atMs: SETTLED_MS, min: 9, max: 13 },
    { side: 'second', figure: 'failures', atMs: SETTLED_MS, min: 15 },
  ],
});
