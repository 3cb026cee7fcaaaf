import type { Step } from '../../../../curriculum/step.ts';

const BLOCKED = { preset: 'poison-record', atMs: 14_000 };

export const discuss: readonly Step[] = [
  {
    kind: 'ask',
    id: 'slowest-record',
    title: 'Your slowest record',
    preset: 'poison-record',
    // Before the poison message arrives.
    atMs: 4_400,
    say: 'Think of a service at work that reads a log or a queue.',
    question: 'How long does your consumer need for its slowest record, on a bad day?',
    field: 'slowest-record',
    minutes: 3,
    sections: ['discuss'],
    hidesRun: true,
    notes:
      'Everyone writes **before** anyone talks or looks it up. Remind them to count timeouts and retries. The number matters in the stage Test.',
  },
  {
    kind: 'run',
    id: 'poison-message',
    title: 'A poison message',
    preset: 'poison-record',
    opensAtMs: 2_000,
    say: 'Some records never succeed. Ben’s record 8 is a corrupt file: a [poison message](poison-messages). Its consumer must not lose it, so it retries every second. Watch the lag of each partition.',
    minutes: 3,
    sections: ['poison-record'],
    notes:
      'First ask: *a record fails. What matters more to you: order, or progress?* Hear one voice for each. This run and the next show the price of each answer.',
    more: [
      {
        label: 'A log or a queue?',
        steps: [
          {
            kind: 'ask',
            id: 'log-or-queue',
            title: 'A log or a queue?',
            ...BLOCKED,
            question: 'You make thumbnails, in any order. Do you choose a log or a queue?',
            answer:
              'A queue gives each job to any free worker, and retries it alone. A log gives you order and replay, but one slow record delays a whole partition. If you need neither, Workshop 1’s queue is simpler.',
            misconception: 'A log can do everything that a queue can.',
            minutes: 3,
            notes: 'Ask why their team chose what it has.',
          },
        ],
      },
    ],
  },
  {
    kind: 'fix',
    id: 'retry-topic',
    title: 'A retry topic',
    preset: 'retry-topic',
    opensAtMs: 2_000,
    minutes: 3,
    sections: ['retry-topic'],
    notes:
      'This time the failure is transient, so that the record comes back. A poison message would end in the dead-letter topic. While a record fails, you can keep the order or keep going, but not both.',
    ifRunningLate: 'Take the bet by a show of hands.',
    more: [
      {
        label: 'Order, or progress?',
        steps: [
          {
            kind: 'ask',
            id: 'order-or-progress',
            title: 'Order, or progress?',
            ...BLOCKED,
            question: 'A record fails. What matters more to you: order, or progress?',
            answer:
              'Thumbnails need progress; an account’s changes need order. For a consumer group, the broker counts no attempts and has no dead-letter queue. Check your framework: some retry for ever, and some skip the record with one log line.',
            misconception: 'The broker puts a failing record aside, as a queue does.',
            minutes: 3,
            sections: ['poison-record'],
          },
          {
            kind: 'read',
            id: 'park-the-key',
            title: 'A third way',
            ...BLOCKED,
            say: 'You can set aside the failed record **and all later ones with its key**. That keeps Ben’s order, and lets Cleo pass. But Ben still waits, and the consumer must remember such keys, even across a crash.',
            minutes: 1,
            sections: ['retry-topic'],
          },
        ],
      },
    ],
  },
];
