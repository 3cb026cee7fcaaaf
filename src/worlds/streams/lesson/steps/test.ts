import type { Step } from '../../../../curriculum/step.ts';
import { endARebalanceLoop } from '../choices.ts';
import { wakeAZombie } from '../goals.ts';

const IN_THE_LOOP = { preset: 'rebalance-loop', atMs: 24_000 };

export const test: readonly Step[] = [
  {
    kind: 'test',
    id: 'hundred-crashes',
    title: 'A hundred crashes',
    preset: 'rebalance-loop',
    // Before the consumers stop.
    atMs: 2_800,
    exercise: 'offset-to-commit',
    say: 'A wrong commit does no harm until a new owner reads it, so it can hide for months. Stress-test the rule below: a hundred runs, with failing records and random crashes.',
    minutes: 4,
    sections: ['attack'],
    notes: 'Let two pairs compare. If a run fails, watch it, and look at the committed offset just before the crash.',
    slack: 'Stress-test one rule, on the wall.',
    more: [
      {
        label: 'Why do only losses count?',
        steps: [
          {
            kind: 'read',
            id: 'only-losses',
            title: 'Why only losses count',
            preset: 'commit-after',
            atMs: 10_000,
            say: 'Even the right rule leaves duplicates when a crash comes between processing and committing. No choice of offset prevents that. If a run loses a record, watch it, and look at the committed offset just before the crash.',
            minutes: 1,
            sections: ['attack'],
          },
        ],
      },
    ],
  },
  {
    kind: 'run',
    id: 'rebalance-loop',
    title: 'After an outage',
    preset: 'rebalance-loop',
    opensAtMs: 2_000,
    say: 'A consumer that doesn’t poll for {maxPollIntervalMs} leaves the group: that is the **max poll interval**. A poll returns up to {maxPollRecords} records, usually just one. Now all consumers stop, and come back to a backlog.',
    minutes: 4,
    sections: ['rebalance-loop'],
    notes:
      'Press “Why?” when a consumer leaves. After the next step, write on the board, and leave it there for Reflect: **batch size × time for a record < max poll interval**.',
    more: [
      {
        label: 'Which alarm would show this?',
        steps: [
          {
            kind: 'ask',
            id: 'which-alarm',
            title: 'Which alarm?',
            ...IN_THE_LOOP,
            question: 'All consumers are running and busy. Which alarm would show a rebalance loop?',
            answer:
              'Not the health check, the CPU load or the number of records processed: all three look fine. Alert on a committed offset that stands still while the lag grows, on refused commits, and on the rebalance rate.',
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
        label: 'What else ends the loop?',
        steps: [
          {
            kind: 'read',
            id: 'what-ends-the-loop',
            title: 'What ends the loop?',
            ...IN_THE_LOOP,
            say: 'Like Workshop 2’s retry storm, the loop outlasts its cause. A restart doesn’t help, because the first batch is full again. Nor do more consumers, or a longer session timeout. Smaller batches or a longer max poll interval do.',
            minutes: 1,
            sections: ['rebalance-loop'],
          },
        ],
      },
    ],
    notes: 'A longer max poll interval works too. Its price: a consumer that hangs keeps its partitions for longer.',
  },
  {
    kind: 'run',
    id: 'zombie',
    title: 'An old generation',
    preset: 'zombie',
    say: 'Each rebalance starts a new [generation](generations), shown above the consumers. Every commit carries that number, and Kafka refuses old ones. A pause lasts longer than the session timeout, like the leader’s in Workshop 3.',
    minutes: 3,
    sections: ['zombie'],
    goal: wakeAZombie,
    notes: 'Ask: *who checks the number?*',
  },
  {
    kind: 'fix',
    id: 'storage-checks-offsets',
    title: 'Storage checks offsets',
    preset: 'storage-checks-offsets',
    minutes: 2.5,
    sections: ['zombie'],
    notes:
      'Two consumers still work on one partition for a moment, so that guarantee stays violated. The check makes it harmless.',
    slack: 'Skip the run, and say that the database needs a check of its own.',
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
            question: 'Your consumer sends an email for each record. What stops a second email?',
            answer:
              'Nothing in Kafka: generations guard offsets, and transactions guard writes to Kafka. Send an idempotency key, such as topic, partition and offset. If the receiver can’t check it, choose between a rare second email and a rare missing one.',
            misconception: 'Kafka has exactly-once, so nothing happens twice.',
            minutes: 3,
            sections: ['zombie'],
            hidesRun: true,
          },
        ],
      },
    ],
  },
];
