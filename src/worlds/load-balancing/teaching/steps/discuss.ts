import type { Step } from '#engine/curriculum/step.ts';
import type { DistributionPresetId } from '../../library/index.ts';

export const discuss: readonly Step<DistributionPresetId>[] = [
  {
    kind: 'ask',
    id: 'your-settings',
    title: 'Your own two settings',
    preset: 'more-than-they-can-do',
    atMs: 17_000,
    say: 'Look up the policy and the concurrency limit of a load balancer or queue that you use at work. Compare them with the [cloud services’ defaults](#/cloud).',
    question: 'What do your two settings assume, and is that true for you?',
    field: 'what-they-assume',
    answer:
      'Most people find round robin, which assumes equal jobs and workers, and no limit, which assumes clients wait forever. To answer in time, keep your limit below throughput × client timeout (**Little’s law**). In our overloaded run, that was 2 jobs/s × 5 s = 10 jobs.',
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
      'Round robin without a limit assumes equal requests, equal servers and clients that wait for ever. In the first 20 seconds of the overload, a limit of 9 serves 36 jobs in time, but a limit of 12 serves only 16. Ask three people to read their answers aloud.',
    ifRunningLate: 'Never leave this out.',
    mentions: [
      { of: ['overload'], text: 'In our overloaded run, that was', otherwise: 'For example,' },
      {
        of: ['overload'],
        text: 'In the first 20 seconds of the overload, a limit of 9 serves 36 jobs in time, but a limit of 12 serves only 16.',
      },
    ],
  },
];
