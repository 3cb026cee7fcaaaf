import type { Step } from '../../../../curriculum/step.ts';
import { batches, deploys } from './deploys.ts';

export const test: readonly Step[] = [
  {
    kind: 'test',
    id: 'stress-test',
    title: 'A hundred random runs',
    preset: 'visibility-too-short',
    minutes: 6,
    exercise: 'after-failure',
    say: 'One good run proves little. The policy below now meets each situation a hundred times, with random arrivals and transient failures. If a run fails, watch it and press the job that went wrong.',
    notes: `“Most, but not all” is the dangerous result: on your own machine everything looks fine. Ask: *would you ship 97 of 100?* Random waits are shorter on average, so a pair that added jitter but no attempts probably sees this.

Let two pairs with different rules compare their counts. If both survive everything, the pair with fewer calls to the store has the better rule. Ask: *which of these numbers would you put on a dashboard at work?*`,
    slack: 'Stress-test one rule, on the wall.',
    sections: ['attack'],
    more: [
      {
        label: 'If you used the sliders',
        steps: [
          {
            kind: 'read',
            id: 'stress-test-sliders',
            title: 'Test your settings',
            preset: 'retry-at-once',
            minutes: 3,
            part: 'hundred',
            say: 'The sliders’ settings meet each situation a hundred times, with random arrivals and transient failures.',
            sections: ['attack'],
          },
        ],
      },
    ],
  },
  {
    kind: 'run',
    id: 'visibility-too-short',
    title: 'A slow job',
    preset: 'visibility-too-short',
    minutes: 2.5,
    say: 'A retry policy handles failures. In this run nothing fails and nobody crashes. The work takes {processingMs}, and the visibility timeout is {visibilityTimeoutMs}.\n\nWatch the ring around job 1, and the album.',
    sections: ['visibility-too-short'],
    more: [
      {
        label: 'How long should the timeout be?',
        steps: [
          {
            kind: 'ask',
            id: 'how-long',
            title: 'Choosing the timeout',
            preset: 'visibility-too-short',
            atMs: 5_500,
            minutes: 3,
            question: 'How long should the visibility timeout be?',
            answer:
              'Too short, and a second worker starts while the first is still busy. Too long, and a crashed worker’s job waits all that time. A fixed number is always a compromise, so renew a short timeout during the work.',
            misconception: 'As long as the longest job ever seen; or very long, to be safe.',
          },
          {
            kind: 'run',
            id: 'heartbeat-extends',
            title: 'A timeout that is renewed',
            preset: 'heartbeat-extends',
            minutes: 2.5,
            say: 'The timeout is still {visibilityTimeoutMs}, but a busy worker renews it every second. The Service Bus processor does this for you, for up to `MaxAutoLockRenewalDuration`. At {script.crash.atMs} a worker crashes.\n\nWatch the rings.',
            sections: ['heartbeat-extends'],
          },
        ],
      },
    ],
  },
  {
    kind: 'fix',
    id: 'idempotent',
    title: 'A store that checks',
    preset: 'idempotent',
    minutes: 2.5,
    notes:
      'No timeout can rule out a second delivery, so the last protection has to be where the result is stored. Checking the key and storing the result must be one atomic step: with a lookup and then an insert, both workers can pass the lookup.',
    sections: ['idempotent'],
  },
  {
    kind: 'ask',
    id: 'queue-deduplicates',
    title: 'A queue that deduplicates',
    preset: 'idempotent',
    atMs: 8_000,
    minutes: 3.5,
    say: 'Here the album checks. But SQS FIFO queues and Service Bus offer deduplication of their own.',
    question: 'The queue removes duplicates. Can a job still be done twice?',
    field: 'queue-deduplicates',
    answer:
      'Yes. The queue drops a second *submission* within a time window. It can’t prevent a second *delivery*: storing the result and deleting the job are two steps, and a crash fits between them.',
    misconception: 'Deduplication at the queue makes the consumer idempotent.',
    notes: 'Ask for the idempotency key: for resizing a photo, for charging a card, for sending an email.',
    slack: 'Leave out this question.',
    sections: ['idempotent'],
  },
  {
    kind: 'read',
    id: 'exactly-once',
    title: 'Exactly once?',
    preset: 'idempotent',
    atMs: 15_000,
    minutes: 1.5,
    say: '[Exactly once](exactly-once) usually means what you see here: **at-least-once delivery plus an idempotent effect**.\n\nIt holds only where the key is checked. A mailbox checks none, so you have to choose between possibly no email and possibly two.',
    notes: 'This is the sentence that people should remember.',
    sections: ['idempotent'],
    more: [deploys, batches],
  },
];
