import { distributionScenario } from './define.ts';

const itemCount = 24;

/**
 * A game in which the user picks the worker for each job. The policies' results on the same jobs are shown afterwards.
 */
export const beTheDispatcher = distributionScenario('be-the-dispatcher', {
  title: 'Be the load balancer',
  watch: 'Watch the jobs that are waiting for you.',
  parameters: {
    dispatchPolicy: 'byHand',
    itemCount,
    arrivalRatePerSecond: 0.8,
    processingMs: 3_000,
    bigJobEvery: 5,
    bigJobFactor: 4,
    submitLinkMs: 800,
  },
  script: [{ atMs: 0, do: 'slow', target: 'worker-3', factor: 2 }],
  headline: 'totalWait',
  actions: [],
  stops: [{ when: { figure: 'started', min: itemCount }, why: 'The last job has been started.' }],
  shownWhen: { figure: 'arrivals', min: itemCount },
  question: 'You pick a worker for each job. Can you beat the usual load balancing policies?',
  answers: [
    { text: 'Yes, most of them.', right: true, because: 'You can see how big each job is, but the policies can’t.' },
    { text: 'No: they are much faster than I am.' },
    { text: 'Only with a lot of luck.' },
  ],
  expects: [{ figure: 'arrivals', atMs: 40_000, min: itemCount, max: itemCount }],
});
