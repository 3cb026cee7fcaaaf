import { comparePolicies, distributionScenario, SETTLED_MS } from './define.ts';

export const oneQueueOrFour = distributionScenario('one-queue-or-four', {
  title: 'One queue or four',
  watch: 'Watch the jobs behind a video.',
  parameters: { processingMs: 800, bigJobEvery: 6, bigJobFactor: 8 },
  compare: comparePolicies('leastBusy', 'sharedQueue'),
  actions: ['jobs', 'add-worker', 'slow-worker'],
  shownWhen: { figure: 'longestWaitMs', min: 3_500 },
  question: 'Jobs either join the shortest of four queues or share one queue. Which keeps the longest wait shorter?',
  answers: [
    { text: 'Four queues: each job gets the shortest.' },
    { text: 'No difference: it’s the same work.' },
    {
      text: 'One shared queue.',
      right: true,
      because:
        'The shortest queue may have a long video in it. In a shared queue, the oldest job always gets the next free worker.',
    },
  ],
  expects: [
    { side: 'first', figure: 'longestWaitMs', atMs: SETTLED_MS, min: 3_500 },
    { figure: 'longestWaitMs', atMs: SETTLED_MS, firstOverSecond: 1.5 },
  ],
});
