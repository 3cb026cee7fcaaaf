import { distributionScenario, SETTLED_MS } from './define.ts';

const itemCount = 24;

export const fullHouse = distributionScenario('full-house', {
  title: 'Reject, or make them wait',
  watch: 'Watch the number in the load balancer.',
  untilMs: SETTLED_MS,
  parameters: {
    dispatchPolicy: 'leastBusy',
    itemCount,
    arrivalRatePerSecond: 4,
    processingMs: 2_000,
    openJobsLimit: 8,
  },
  compare: {
    first: { label: 'Reject', parameters: { whenFull: 'refuse' } },
    second: { label: 'Make them wait', parameters: { whenFull: 'wait' } },
  },
  headline: 'refused',
  actions: ['limit', 'jobs', 'add-worker'],
  shownWhen: { figure: 'refused', min: 8 },
  question: 'The load balancer is full, so it makes the senders wait. What happens to the queue of extra jobs?',
  answers: [
    { text: 'It disappears.' },
    {
      text: 'It moves to the senders.',
      right: true,
      because: 'Making someone wait doesn’t remove a queue. It moves the queue to whoever can still slow down.',
    },
    { text: 'It’s spread over the workers’ queues.' },
  ],
  expects: [
    { side: 'first', figure: 'refused', atMs: SETTLED_MS, min: 6, max: 10 },
    { side: 'second', figure: 'refused', atMs: SETTLED_MS, max: 0 },
    { side: 'second', figure: 'completions', atMs: SETTLED_MS, min: itemCount, max: itemCount },
  ],
});
