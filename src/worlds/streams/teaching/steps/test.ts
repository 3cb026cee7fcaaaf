import type { Step } from '#engine/curriculum/step.ts';
import type { StreamsPresetId } from '../../library/index.ts';
import { endARebalanceLoop } from '../choices.ts';
import { wakeAZombie } from '../goals.ts';

const IN_THE_LOOP = { preset: 'rebalance-loop', atMs: 24_000 } as const;

const storageChecksOffsets: Step<StreamsPresetId> = {
  kind: 'fix',
  id: 'storage-checks-offsets',
  title: 'Storage checks offsets',
  preset: 'storage-checks-offsets',
  minutes: 2.5,
  sections: ['zombie'],
  notes:
    'Two consumers still work on one partition for a moment, so that guarantee stays violated. The check makes it harmless.',
  more: [
    {
      label: 'What if the result is an email?',
      steps: [
        {
          kind: 'ask',
          id: 'second-email',
          title: 'A second email',
          preset: 'zombie',
          atMs: 16_500,
          question: 'Your consumer sends an email for each record. What stops it from sending the same email twice?',
          answer:
            'Nothing in Kafka does, because generations and transactions only protect data in Kafka. Give the email service an idempotency key, such as the topic, partition and offset, so that it can ignore repeats. If it can’t check keys, you have to accept a rare duplicate email or a rare missing one.',
          misconception: 'Kafka has exactly-once, so nothing happens twice.',
          minutes: 3,
          sections: ['zombie'],
          hidesRun: true,
        },
      ],
    },
  ],
};

const yourConsumer: Step<StreamsPresetId> = {
  kind: 'ask',
  id: 'your-consumer',
  title: 'Your own consumer',
  ...IN_THE_LOOP,
  say: 'Multiply your batch size (`max.poll.records`) by the time your slowest record takes. A batch must finish within the poll limit: `max.poll.interval.ms`, or a queue’s [visibility timeout](visibility-timeouts).',
  question: 'At work, is batch size × slowest record below your poll limit?',
  field: 'below-poll-limit',
  recalls: 'slowest-record',
  answer:
    'Java’s defaults allow 5 minutes for 500 records, or 0.6 seconds each. If each takes a second, the consumer drops out of its group and the batch starts again. In .NET, count everything you do between two calls to `Consume`. [Check your configuration](#/check?stack=kafka-java).',
  minutes: 4,
  sections: ['this-week'],
  notes: 'Everyone does the calculation for their own consumer, and three read theirs aloud.',
};

export const test: readonly Step<StreamsPresetId>[] = [
  {
    kind: 'run',
    id: 'zombie',
    title: 'An old generation',
    preset: 'zombie',
    say: 'These consumers commit correctly. A freeze here outlasts the session timeout, so the group rebalances and raises its [generation](generations) number. Kafka refuses commits that carry an older number.',
    minutes: 3,
    sections: ['zombie'],
    goal: wakeAZombie,
    notes:
      'These consumers commit only processed records, as the exercise’s rule does. Point at the generation above them, and ask: *who checks that number?* Only Kafka does, and only for commits. Then say that the database needs a check of its own. To show that, press *Tools* and *Try the fix*.',
    mentions: [{ of: ['which-offset'], text: ', as the exercise’s rule does' }],
    more: [{ label: 'Try the fix', steps: [storageChecksOffsets] }],
  },
  {
    kind: 'run',
    id: 'rebalance-loop',
    title: 'After an outage',
    preset: 'rebalance-loop',
    opensAtMs: 2_000,
    say: 'A consumer leaves the group if it doesn’t poll for {maxPollIntervalMs}, the **max poll interval**. A poll returns up to {maxPollRecords} records, but usually just one. Soon all the consumers will stop, then come back to a backlog.',
    minutes: 4,
    sections: ['rebalance-loop'],
    notes: 'At the verdict, press *Tools* and *Why?*. Don’t name a fix yet: the room chooses one in the next step.',
    mentions: [{ of: ['smaller-batches'], text: 'Don’t name a fix yet: the room chooses one in the next step.' }],
    more: [
      {
        label: 'Which alarm would show this?',
        steps: [
          {
            kind: 'ask',
            id: 'which-alarm',
            title: 'Which alarm?',
            ...IN_THE_LOOP,
            question: 'In a rebalance loop, consumers stay busy repeating the same batch. Which alarm would show that?',
            answer:
              'The health check, the CPU load and the number of records processed all look fine. Instead, alert on refused commits, on the rebalance rate, and on a committed offset that doesn’t move while the lag grows.',
            misconception: 'A consumer that sends heartbeats is making progress.',
            minutes: 3,
            sections: ['rebalance-loop'],
          },
        ],
      },
    ],
  },
  {
    kind: 'fix',
    id: 'smaller-batches',
    title: 'Out of the loop',
    preset: 'smaller-batches',
    minutes: 3.5,
    sections: ['rebalance-loop'],
    choice: endARebalanceLoop,
    more: [
      {
        label: 'Other fixes, and your own consumer',
        steps: [
          {
            kind: 'read',
            id: 'what-ends-the-loop',
            title: 'What ends the loop?',
            ...IN_THE_LOOP,
            say: 'Like a retry storm, a rebalance loop outlasts its cause. Restarting doesn’t help, because the backlog fills the next batch, which takes too long again. More consumers or a longer session timeout won’t help either. You need smaller batches or a longer max poll interval.',
            minutes: 1,
            sections: ['rebalance-loop'],
          },
          yourConsumer,
        ],
      },
    ],
    notes:
      'A longer max poll interval works too, but then a consumer that hangs keeps its partitions for longer. Let everyone put the time of their own slowest record into the verdict’s formula. Java’s defaults allow 5 minutes for 500 records: 0.6 seconds each.',
  },
];
