import { comparePolicies, distributionScenario, SETTLED_MS } from './define.ts';

export const oneDieOrTwo = distributionScenario('one-die-or-two', {
  title: 'One random pick or two',
  seed: 9,
  watch: 'Watch the longest queue.',
  parameters: { workers: 5, processingMs: 1_800 },
  compare: comparePolicies('random', 'twoChoices'),
  actions: ['jobs', 'add-worker', 'slow-worker'],
  panels: ['charts', 'promises'],
  shownWhen: { figure: 'arrivals', min: 28 },
  question: 'What changes if each job gets the less busy of two random workers?',
  answers: [
    { text: 'Nothing much: both are luck.' },
    {
      text: 'The longest wait is about half.',
      right: true,
      because: 'To end up in a long queue, both picks have to be bad.',
    },
    { text: 'Half of the jobs wait less, the other half more.' },
  ],
  expects: [{ figure: 'longestWaitMs', atMs: SETTLED_MS, firstOverSecond: 1.25 }],
});
