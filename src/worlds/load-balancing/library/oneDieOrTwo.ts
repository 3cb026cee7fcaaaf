import { comparePolicies, distributionScenario, SETTLED_MS } from './define.ts';

export const oneDieOrTwo = distributionScenario('one-die-or-two', {
  title: 'One random pick or two',
  seed: 9,
  watch: 'Watch the longest queue.',
  parameters: { workers: 5, processingMs: 1_800 },
  compare: comparePolicies('random', 'twoChoices'),
  actions: ['jobs', 'add-worker', 'slow-worker'],
  shownWhen: { figure: 'arrivals', min: 28 },
  question: 'Instead of one random worker, each job goes to the less busy of two random workers. What changes?',
  answers: [
    { text: 'Not much: it’s still down to luck.' },
    {
      text: 'The longest wait is roughly halved.',
      right: true,
      because: 'A job only ends up in a long queue if both picks are bad.',
    },
    { text: 'Half of the jobs wait less, the other half more.' },
  ],
  expects: [{ figure: 'longestWaitMs', atMs: SETTLED_MS, firstOverSecond: 1.25 }],
});
