import type { Step } from '#engine/curriculum/step.ts';
import type { StreamsPresetId } from '../../library/index.ts';

const BLOCKED = { preset: 'poison-record', atMs: 14_000 } as const;

export const discuss: readonly Step<StreamsPresetId>[] = [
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
      'Everyone writes **before** anyone talks or looks it up. Remind them to count timeouts and retries. The number matters in the Test stage.',
    mentions: [{ of: ['smaller-batches'], text: 'The number matters in the Test stage.' }],
  },
  {
    kind: 'run',
    id: 'poison-message',
    title: 'A poison message',
    preset: 'poison-record',
    opensAtMs: 2_000,
    say: 'Ben’s record 8 is a corrupt file, so it can never succeed. That’s called a [poison message](poison-messages). The consumer mustn’t lose the record, so it retries every second. Watch each partition’s lag.',
    minutes: 3,
    sections: ['poison-record'],
    notes:
      'First ask: *a record fails. What matters more to you: order, or progress?* Let one person argue for each. This run and the next show the cost of each answer.',
    mentions: [
      {
        of: ['retry-topic'],
        text: 'This run and the next show the cost of each answer.',
        otherwise: 'This run shows the cost of keeping the order.',
      },
    ],
    more: [
      {
        label: 'A log or a queue?',
        steps: [
          {
            kind: 'ask',
            id: 'log-or-queue',
            title: 'A log or a queue?',
            ...BLOCKED,
            question:
              'Your service makes thumbnails, and their order doesn’t matter. Would you choose a log or a queue?',
            answer:
              'A queue gives each job to any free worker and retries jobs individually. A log gives you ordering and replay, but one slow record delays its whole partition. If you don’t need ordering or replay, a queue is simpler.',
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
            question:
              'When a record fails, what matters more to you: keeping the records in order, or moving on to the next one?',
            answer:
              'With thumbnails you want to move on, but changes to an account must stay in order. Kafka doesn’t count attempts or set failed records aside for a consumer group, so your framework decides. Some retry forever, and others log one line and skip the record.',
            misconception: 'The broker puts a failing record aside, as a queue does.',
            minutes: 3,
            sections: ['poison-record'],
          },
          {
            kind: 'read',
            id: 'park-the-key',
            title: 'A third way',
            ...BLOCKED,
            say: 'When one of Ben’s records fails, you can set it aside with **all later records that have the same key**. His records stay in order, and other customers’ get through. But Ben still has to wait, and the consumer must remember which keys it has set aside, even after a crash.',
            minutes: 1,
            sections: ['retry-topic'],
          },
        ],
      },
    ],
  },
];
