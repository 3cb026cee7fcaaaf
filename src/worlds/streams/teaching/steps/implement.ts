import type { Step } from '#engine/curriculum/step.ts';
import type { StreamsPresetId } from '../../library/index.ts';

/** Just before the crash, with processed records that are not committed. */
const UNCOMMITTED = { preset: 'crash-before-commit', atMs: 9_400 } as const;

const AFTER_DOTNET_CRASH = { preset: 'dotnet-auto-commit', atMs: 6_000 } as const;

export const implement: readonly Step<StreamsPresetId>[] = [
  {
    kind: 'code',
    id: 'which-offset',
    title: 'Which offset?',
    ...UNCOMMITTED,
    exercise: 'offset-to-commit',
    sliders: `Find settings that handle all three cases:

- **A crash:** no loss, no duplicates, no long wait.
- **A poison message:** no loss, and no other record waits for it.
- **A rolling deploy:** no rebalance.`,
    minutes: 13,
    replaces: ['hundred-crashes'],
    sections: ['rule', 'attack'],
    notes: `Work in pairs: one types, and before each change the other says which check will turn green. They swap after each green check. Ask: *where does the next owner start?* At the committed offset. Quick pairs run the stress test, or write the assignor.

The starter commits the last processed offset. So each new owner repeats a record, because a commit names the **next** record to read. Many pairs then commit the end of the batch, and lose the record that failed. You want to hear someone say: “the first one that isn’t done, or else the last plus one”.

With the sliders these settings work: commit in one transaction, dead letters or a retry topic, static members, and a session timeout of 3 or 4 s. With 2 s a restart takes too long, and with 5 s the records wait too long after the crash.`,
    ifRunningLate: 'After 8 minutes of work, read the first hint aloud.',
    needs: ['three-words'],
    more: [
      {
        label: 'Why crashes still leave duplicates',
        steps: [
          {
            kind: 'read',
            id: 'only-losses',
            title: 'Why only losses count',
            preset: 'commit-after',
            atMs: 10_000,
            say: 'Your rule can’t prevent duplicates, because a crash can always come between processing and committing. But it can prevent losses. If a run loses a record, look at the committed offset just before the crash.',
            minutes: 1,
            sections: ['attack'],
          },
        ],
      },
      {
        label: 'A tip for the sliders',
        steps: [
          {
            kind: 'read',
            id: 'slider-tip',
            title: 'A tip for the sliders',
            ...UNCOMMITTED,
            say: 'Keep the session timeout short, because a crashed consumer’s records wait until it expires. But leave enough time for a [static member](static-membership) (a consumer with a fixed id) to restart, or it loses its partitions.',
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
            say: 'At every [rebalance](rebalances), a rule called the **assignor** decides which consumer reads which partition. Nothing fails in this run, but one more consumer joins to help.',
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
            say: 'Kinesis has no assignor: a consumer needs a partition’s **lease** to read it. Each consumer takes its share of the leases, even if others hold them. This run follows version 2 of the Kinesis Client Library (KCL). Commits are called **checkpoints** and happen every {autoCommitMs}.',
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
              'The obvious rule reassigns all partitions round robin. That gives each one an owner and spreads them evenly, but it moves partitions that could have stayed. Ask: *what does a move cost you at work?* A delay, an empty cache, and any work that wasn’t committed.',
          },
        ],
      },
    ],
  },
  {
    kind: 'run',
    id: 'dotnet',
    title: 'Auto-commit in .NET',
    preset: 'dotnet-auto-commit',
    say: 'By default, Kafka’s client library commits offsets for you. The Java client does that during a poll, but Confluent’s .NET client uses a background timer, every {autoCommitMs}. Your loop calls `Consume` and processes one record at a time.',
    minutes: 3,
    sections: ['dotnet'],
    notes:
      'The crash comes just after the timer. At most other moments it leaves duplicates instead, so tests rarely show the loss. Ask the C# developers to look up `EnableAutoOffsetStore` in their code.',
    ifRunningLate: 'Skip it if everyone uses the Java client.',
    more: [
      {
        label: 'Why .NET differs from Java',
        steps: [
          {
            kind: 'read',
            id: 'dotnet-and-java',
            title: 'One name, two behaviours',
            ...AFTER_DOTNET_CRASH,
            say: 'Kafka’s Java and .NET clients both have `enable.auto.commit`. The Java client commits during the next poll, after your loop has finished the batch. The .NET client is built on librdkafka, which commits from its own thread, whether you’ve finished or not.',
            minutes: 1,
            sections: ['dotnet'],
          },
          {
            kind: 'read',
            id: 'dotnet-batches',
            title: 'If you collect batches',
            ...AFTER_DOTNET_CRASH,
            say: 'In .NET, auto-commit covers every record that `Consume` has returned. A crash just after a commit loses the unfinished ones: at most one in a simple loop, but many if you collect batches or feed a `Channel`. A later crash can cause duplicates instead.',
            minutes: 1,
            sections: ['dotnet', 'commit-outcomes'],
          },
          {
            kind: 'read',
            id: 'dotnet-store-offset',
            title: 'At-least-once in C#',
            ...AFTER_DOTNET_CRASH,
            say: `- Leave \`EnableAutoCommit\` on.
- Set \`EnableAutoOffsetStore\` to \`false\`.
- Call \`StoreOffset(result)\` after processing.

The timer then commits only processed records. You can still get duplicates. See Confluent’s [Delivery Guarantees & Transactions](https://developer.confluent.io/courses/apache-kafka-for-dotnet/delivery-guarantees-and-transactions/).`,
            minutes: 1,
            sections: ['dotnet'],
          },
        ],
      },
    ],
  },
];
