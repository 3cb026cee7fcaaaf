import type { Step } from '../../../../curriculum/step.ts';

export const discuss: readonly Step[] = [
  {
    kind: 'run',
    id: 'one-queue',
    title: 'One queue or four?',
    preset: 'one-queue-or-four',
    say: 'Where should accepted jobs wait? Supermarkets have a queue at each checkout, and you pick the shortest. Airports have one queue for all desks. Here, every sixth job is a long video.',
    minutes: 3,
    sections: ['discuss'],
    notes: 'Before the run, let pairs argue for a minute: *who is right, the airport or the supermarket?*',
    more: [
      {
        label: 'Why have several queues at all?',
        steps: [
          {
            kind: 'ask',
            id: 'several-queues',
            title: 'The case for several queues',
            preset: 'one-queue-or-four',
            atMs: 11_000,
            question: 'A shared queue has the shortest worst wait. What speaks for a queue at each worker?',
            answer:
              'A shared queue is one place that everyone depends on, and it must have room for all jobs. A free worker also has to fetch its next job, so many jobs wait a little longer.',
            misconception: 'Choosing the shortest queue is as good as having one.',
            minutes: 3,
            sections: ['discuss'],
          },
        ],
      },
    ],
  },
];
