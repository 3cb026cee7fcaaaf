import type { Step } from '../../../../curriculum/step.ts';

/** Just before the crash, with processed records that are not committed. */
const UNCOMMITTED = { preset: 'crash-before-commit', atMs: 9_400 };

export const implement: readonly Step[] = [
  {
    kind: 'code',
    id: 'which-offset',
    title: 'Which offset?',
    ...UNCOMMITTED,
    exercise: 'offset-to-commit',
    sliders: `Find one set of settings for all three:

- **A crash:** no loss, no duplicates, no long wait.
- **A poison message:** no loss, and no other record waits for it.
- **A rolling deploy:** no rebalance.`,
    minutes: 13,
    sections: ['rule'],
    notes: `Work in pairs: one types, and before each change the other says which check will turn green. They swap after each green check. Ask: *where does the next owner start?* Quick pairs go on to the assignor.

The starter commits the last processed offset. So each new owner repeats a record, because a commit names the **next** record to read. Many pairs then commit the end of the batch, and lose the record that failed. The sentence to hear from the room: “the first one that isn’t done, or else the last plus one”.

With the sliders these settings work: commit in one transaction, dead letters or a retry topic, static members, and a session timeout of 3 or 4 s. With 2 s a restart takes too long, and with 5 s the records wait too long after the crash.`,
    slack: 'After 8 minutes of work, read the first hint aloud.',
    more: [
      {
        label: 'A tip for the sliders',
        steps: [
          {
            kind: 'read',
            id: 'slider-tip',
            title: 'A tip for the sliders',
            ...UNCOMMITTED,
            say: 'The session timeout has a limit on both sides. After a crash, records wait until it is over. In a deploy, a [static member](static-membership) has to be back before it is over.',
            minutes: 1,
            sections: ['rule'],
          },
        ],
      },
      {
        label: 'Second exercise: write the assignor',
        steps: [
          {
            kind: 'run',
            id: 'one-more-joins',
            title: 'Who gets which partition?',
            preset: 'one-more-joins',
            say: 'The first exercise’s rule says where a new owner starts. Another rule, the **assignor**, says who the new owner is. It runs at every [rebalance](rebalances). Nothing fails here: one more consumer joins, to help.',
            minutes: 3,
            sections: ['assign'],
          },
          {
            kind: 'fix',
            id: 'cooperative-rebalance',
            title: 'A cooperative rebalance',
            preset: 'cooperative-rebalance',
            minutes: 2,
            sections: ['assign'],
          },
          {
            kind: 'run',
            id: 'lease-stolen',
            title: 'A second Kinesis consumer',
            preset: 'lease-stolen',
            say: 'Kinesis has no assignor. Each consumer takes its share of the **leases** in a store, also from others. This shows version 2 of its client library, KCL. A commit is called a **checkpoint**, and comes every {autoCommitMs}.',
            minutes: 3,
          },
          {
            kind: 'code',
            id: 'assignor',
            title: 'Write the assignor',
            preset: 'one-more-joins',
            atMs: 7_500,
            exercise: 'assign',
            minutes: 10,
            sections: ['assign'],
            notes:
              'The obvious rule deals the partitions afresh, round robin. That gives each one an owner, and it is even, but it moves partitions that could have stayed. Ask: *what does a move cost you at work?* A pause, an empty cache, and all that wasn’t committed.',
          },
        ],
      },
    ],
  },
];
