import type { Detour, Step } from '../../../../curriculum/step.ts';
import { storeEachResultOnce } from '../choices.ts';
import { duplicateWithoutACrash } from '../goals.ts';
import { batches, deploys } from './deploys.ts';

const realBackoff: Detour = {
  label: 'Backoff in your stack',
  steps: [
    {
      kind: 'read',
      id: 'backoff-in-the-worker',
      title: 'Waiting in the worker',
      preset: 'exponential',
      atMs: 9_000,
      minutes: 0.5,
      say: 'Here a failed job waits in the queue, so its worker is free. Polly and the SDKs wait *inside* the worker, while the visibility timeout runs. Use them for short waits, and leave long ones to the queue.',
    },
    {
      kind: 'read',
      id: 'backoff-in-the-queue',
      title: 'Waiting in the queue',
      preset: 'exponential',
      atMs: 9_000,
      minutes: 0.5,
      recipe: 'delayed-redelivery',
      say: `- **SQS:** call \`ChangeMessageVisibility\` with the delay.
- **Service Bus:** schedule a copy with a new message id, complete the original, and count the attempts yourself.
- **Pub/Sub:** set \`minimumBackoff\` and \`maximumBackoff\` in the subscription’s \`retryPolicy\`.`,
    },
  ],
};

export const test: readonly Step[] = [
  {
    kind: 'test',
    id: 'stress-test',
    title: 'A hundred random runs',
    preset: 'visibility-too-short',
    minutes: 5,
    exercise: 'after-failure',
    say: 'One good run proves little. The **retry policy** below meets each situation a hundred times. If a run fails, watch it.\n\nAt work, keep it in *one* place. If the SDK, your code and the queue all retry, attempts multiply.',
    notes: `“Most, but not all” is the dangerous result: on your own machine everything looks fine. Ask: *would you ship 97 of 100?* Random waits are shorter on average, so a pair that added jitter but no attempts probably sees this.

Let two pairs with different rules compare their counts. If both survive everything, the pair with fewer calls to the store has the better rule. Ask: *which of these numbers would you put on a dashboard at work?*`,
    slack: 'Stress-test one rule, on the wall.',
    sections: ['designed', 'attack'],
    replaces: ['designed'],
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
      realBackoff,
    ],
  },
  {
    kind: 'run',
    id: 'visibility-too-short',
    title: 'Nothing fails',
    preset: 'visibility-too-short',
    minutes: 3.5,
    say: 'In this run nothing fails and nobody crashes. The visibility timeout is {visibilityTimeoutMs}.\n\nWatch the ring around each job, and the album.',
    sections: ['visibility-too-short'],
    goal: duplicateWithoutACrash,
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
    title: 'Two deliveries, one result',
    preset: 'idempotent',
    minutes: 5,
    choice: storeEachResultOnce,
    replaces: ['queue-deduplicates'],
    removedFields: { 'queue-deduplicates': 'The queue removes duplicates. Can a job still be done twice?' },
    notes:
      'No timeout can rule out a second delivery, so the last protection has to be where the result is stored. Checking the key and storing the result must be one atomic step: with a lookup and then an insert, both workers can pass the lookup. Ask for the key: for resizing a photo, for charging a card, for sending an email.',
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
