import { distributionScenario, SETTLED_MS } from './define.ts';
import { ATTEMPTS, SLOW_SPELL, SLOW_SPELL_SETUP } from './slowSpell.ts';

export const stormFixes = distributionScenario('storm-cures', {
  ...SLOW_SPELL_SETUP,
  title: 'Ending a retry storm',
  watch: 'Watch the requests per second.',
  parameters: { ...SLOW_SPELL_SETUP.parameters, maxAttempts: ATTEMPTS },
  compare: {
    first: { label: 'Backoff', parameters: { backoffBaseMs: 500, jitter: 'full' } },
    second: { label: 'Retry budget', parameters: { retryBudget: 0.1 } },
  },
  actions: ['jobs', 'limit', 'budget'],
  shownWhen: { figure: 'arrivals', min: 36 },
  question:
    'Retries keep the workers overloaded. Which ends the overload: delaying them (backoff) or capping them (a retry budget)?',
  answers: [
    {
      text: 'A retry budget.',
      right: true,
      because:
        'Backoff delays the retries but doesn’t remove them, and three requests for each job are still too many.',
    },
    { text: 'Exponential backoff with jitter.' },
    { text: 'Either of them, after some time.' },
  ],
  expects: [
    { side: 'first', figure: 'inTime', atMs: SETTLED_MS, max: 10 },
    { side: 'second', figure: 'inTime', atMs: SETTLED_MS, min: 18 },
    { side: 'first', promise: 'answeredInTime', is: 'broken' },
    { side: 'second', promise: 'answeredInTime', is: 'broken' },
  ],
});

/** The solution of a goal, in which the clients can't be changed. */
export const endTheStorm = distributionScenario('end-the-storm', {
  ...SLOW_SPELL_SETUP,
  title: 'Three in the morning',
  watch: 'Watch the number of jobs done in time.',
  parameters: { ...SLOW_SPELL_SETUP.parameters, maxAttempts: ATTEMPTS },
  script: [...SLOW_SPELL, { atMs: 14_000, do: 'set', parameter: 'openJobsLimit', value: 8 }],
  opensAtMs: 12_000,
  shownWhen: { figure: 'inTime', min: 35 },
  question: 'Retries keep the workers overloaded. What changes if you reject new jobs while 8 are unfinished?',
  answers: [
    {
      text: 'The service recovers.',
      right: true,
      because: 'The queues get short enough for the workers to answer before the clients time out.',
    },
    { text: 'Nothing: rejected clients retry too.' },
    { text: 'Even fewer jobs are answered in time.' },
  ],
  expects: [
    { figure: 'inTime', atMs: 60_000, min: 87, max: 87 },
    { figure: 'workersUp', atMs: 60_000, max: 4 },
  ],
});
