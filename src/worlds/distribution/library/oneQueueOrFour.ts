import { comparePolicies, distributionScenario, SETTLED_MS } from './define.ts';

export const oneQueueOrFour = distributionScenario('one-queue-or-four', {
  title: 'One queue or four',
  watch: 'Watch the cards behind a video.',
  parameters: { processingMs: 800, bigJobEvery: 6, bigJobFactor: 8 },
  compare: comparePolicies('leastBusy', 'sharedQueue'),
  actions: ['jobs', 'add-worker', 'slow-worker'],
  panels: ['charts', 'promises'],
  shownWhen: { figure: 'longestWaitMs', min: 3_500 },
  question: 'Four checkouts. Who waits less: four queues where you pick the shortest, or one for all?',
  answers: [
    { text: 'Four queues: you can choose.' },
    { text: 'No difference: it is the same work.' },
    {
      text: 'One for all.',
      right: true,
      because:
        'The shortest queue may have a full trolley in it. In one queue, the next free checkout is always yours.',
    },
  ],
  expects: [
    { side: 'first', figure: 'longestWaitMs', atMs: SETTLED_MS, min: 3_500 },
    { figure: 'longestWaitMs', atMs: SETTLED_MS, firstOverSecond: 1.5 },
  ],
});
