import type { Detour, Step } from '../../../../curriculum/step.ts';

/** One side is overloaded, and the other sheds load. */
const OVERLOADED = { preset: 'more-than-they-can-do', atMs: 17_000 };

const furtherReading: Detour = {
  label: 'What is still open, and what to read',
  steps: [
    {
      kind: 'read',
      id: 'still-open',
      title: 'What is still open',
      ...OVERLOADED,
      say: `- If our one load balancer crashes, no job gets a worker. Workshop 3 adds a standby, with [leader election](leader-election).
- How many workers do you need? See [autoscaling](auto-scaling).
- A simulation fails only in ways we thought of. See [Not modelled](#/limits).`,
      minutes: 1,
      hidesRun: true,
    },
    {
      kind: 'read',
      id: 'reading',
      title: 'What to read',
      ...OVERLOADED,
      say: `- [The Power of Two Choices in Randomized Load Balancing](https://www.eecs.harvard.edu/~michaelm/postscripts/mythesis.pdf), by Michael Mitzenmacher: why comparing two workers is nearly as good as comparing all.
- [Addressing Cascading Failures](https://sre.google/sre-book/addressing-cascading-failures/), in Google’s SRE book: overload in practice.
- [Further reading](#/reading) has more.`,
      minutes: 1,
      hidesRun: true,
    },
  ],
};

export const reflect: readonly Step[] = [
  {
    kind: 'read',
    id: 'policies',
    title: 'No policy wins every day',
    ...OVERLOADED,
    say: 'Each policy assumes something. Round robin assumes equal workers and equal jobs. Least outstanding requests assumes that an idle worker is a healthy one. A queue without a limit assumes that clients wait for ever.',
    part: 'policies',
    minutes: 3,
    sections: ['policies'],
    slack: 'Leave out the table.',
  },
  {
    kind: 'ask',
    id: 'your-settings',
    title: 'Your own two settings',
    ...OVERLOADED,
    say: 'Look up the policy and the limit of a load balancer or queue at work. [In the cloud](#/cloud) lists the defaults.',
    question: 'What do your two settings assume, and is that true for you?',
    field: 'what-they-assume',
    answer:
      'Most people find round robin and no limit, because nobody ever chose. **Little’s law** gives a ceiling: throughput × client timeout. In the overload, that was 2 jobs/s × 5 s = 10 jobs. Stay below it.',
    minutes: 5,
    sections: ['discuss', 'this-week'],
    hidesRun: true,
    replaces: ['your-limit'],
    removedFields: {
      'your-limit':
        'Which load balancer or queue do you use at work, and how many requests does it accept before it says “not now”?',
    },
    misconception: 'The longer the queue, the safer.',
    notes:
      'Round robin without a limit assumes equal requests, equal servers and clients that wait for ever. In the first 20 seconds of the overload, a limit of 9 serves 36 in time, and 12 only 16. Three people read their answers aloud.',
    slack: 'Never leave this out.',
  },
  {
    kind: 'read',
    id: 'recap',
    title: 'Check these on Monday',
    ...OVERLOADED,
    hidesRun: true,
    part: 'takeaways',
    say: `- **Uneven load:** least outstanding requests, two choices or work stealing.
- **Fast errors:** a circuit breaker.
- **Crashes:** health checks, not too strict.
- **Overload:** load shedding or backpressure.
- **Metastable failure:** a retry budget.
- **Deploys:** a preStop hook.`,
    minutes: 2,
    sections: ['this-week'],
    notes:
      'Everyone names the setting that they will check first. The link of a run replays exactly what they saw and did, so they can show it to their team. Then press “Keep this workshop”.',
    more: [furtherReading],
  },
];
