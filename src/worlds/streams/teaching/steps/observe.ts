import type { RunStep, Step } from '#engine/curriculum/step.ts';
import type { StreamsPresetId } from '../../library/index.ts';
import { loseAndRepeatNothing, spreadAHotKey } from '../choices.ts';
import { loseARecord, repeatThreeRecords } from '../goals.ts';

const commitAfter: RunStep<StreamsPresetId> = {
  kind: 'run',
  id: 'commit-after',
  title: 'Commit after',
  preset: 'commit-after',
  say: 'These consumers commit each batch only after they’ve processed it. One of them is about to crash.',
  minutes: 2.5,
  sections: ['commit-modes', 'commit-outcomes'],
  notes: 'Ask: *would a commit after every record help?* It leaves fewer duplicates, but can’t rule them out.',
};

const duplicateOrLoss: Step<StreamsPresetId> = {
  kind: 'ask',
  id: 'duplicate-or-loss',
  title: 'Duplicate or loss?',
  preset: 'commit-first',
  atMs: 20_000,
  question: 'Which is worse in your own system: processing a record twice, or never processing it?',
  answer:
    'A lost metric hardly matters, but a lost payment does. No commit setting prevents both losses and duplicates, because processing and committing happen in two different systems. Most teams should commit after processing and make it safe to process a record twice.',
  misconception: 'With the right commit setting, neither can happen.',
  minutes: 3,
  sections: ['dotnet'],
  removedFields: {
    'duplicate-or-loss':
      'Which is worse at your work: a record that is processed twice, or one that is never processed?',
  },
  notes:
    'Collect one example of each: a payment, a metric, an email. Committing in one transaction escapes the choice only because one database saves both the result and the offset.',
};

const moreConsumers: Step<StreamsPresetId> = {
  kind: 'run',
  id: 'more-consumers',
  title: 'More consumers',
  preset: 'six-consumers',
  say: 'Records arrive faster than they can be processed, so the lag grows. With a queue, you’d add workers, so let’s try {consumers} consumers.',
  minutes: 2.5,
  sections: ['six-consumers'],
  more: [
    {
      label: 'When do more consumers help?',
      steps: [
        {
          kind: 'ask',
          id: 'when-to-scale',
          title: 'When to scale out',
          preset: 'six-consumers',
          atMs: 10_000,
          question: 'Your lag keeps growing. When does it help to add consumers?',
          answer:
            'It only helps while some consumer owns several busy partitions. After that, you need faster processing or more partitions. But adding partitions moves keys between them, so new records can overtake old ones. Does your autoscaler know how many partitions you have?',
          misconception: 'Twice the consumers do twice the work.',
          minutes: 3,
        },
      ],
    },
  ],
};

export const observe: readonly Step<StreamsPresetId>[] = [
  {
    kind: 'run',
    id: 'crash',
    title: 'Commits on a timer',
    preset: 'crash-before-commit',
    opensAtMs: 4_000,
    say: 'Each consumer **polls** for a batch of records. Every {autoCommitMs}, Kafka’s Java client also **commits** (saves its progress) during a poll. Ticked records are processed but not yet committed.',
    // The preset's own fix would skip the commit modes.
    after:
      'After {sessionTimeoutMs} without a [heartbeat](heartbeats) (the **session timeout**), the group [rebalanced](rebalances): it gave the partitions a new owner. That owner only knew the committed offsets, so it repeated everything since the last commit.',
    minutes: 4.5,
    sections: ['crash-before-commit'],
    notes:
      'In the solution, pause just before the crash, and let the room name the records that will be duplicates. Then ask why nothing happens for so long: the group’s **coordinator** waits for the **session timeout**.',
    goal: repeatThreeRecords,
    more: [
      {
        label: 'Shorter timeouts, and Event Hubs',
        steps: [
          {
            kind: 'ask',
            id: 'short-session',
            title: 'A shorter session timeout?',
            preset: 'crash-before-commit',
            atMs: 13_000,
            question:
              'When a consumer crashes, its records wait until the session timeout expires. Why not make that timeout very short?',
            answer:
              'A short timeout mistakes a briefly frozen consumer for a crashed one. A rebalance moves its partitions, but it wakes up and keeps working on its old batch. Kafka’s default timeout is 45 seconds, but the group doesn’t wait for it when a consumer stops cleanly.',
            misconception: 'A shorter timeout only makes recovery faster.',
            minutes: 3,
            notes: 'Every failure detector has this trade-off. A consumer that stops cleanly tells the coordinator.',
          },
          {
            kind: 'run',
            id: 'defaults-event-hubs',
            title: 'An Event Hubs processor crashes',
            preset: 'defaults-event-hubs',
            say: 'Event Hubs has no coordinator, so consumers claim partitions with **leases**: entries in a shared store that expire unless renewed. In every cycle, a consumer renews its leases and takes free ones. The side labelled “Defaults” uses the .NET library’s default settings.',
            minutes: 3,
          },
        ],
      },
    ],
  },
  {
    kind: 'run',
    id: 'commit-first',
    title: 'Commit first',
    preset: 'commit-first',
    say: 'The last crash caused duplicates, so these consumers [commit](commit-modes) each batch as soon as they fetch it, before processing it. Uploads also arrive faster now, so a batch holds several records.',
    minutes: 3,
    sections: ['commit-modes', 'commit-outcomes'],
    goal: loseARecord,
    notes:
      'Start a table on the board: commit mode, lost, duplicates. This run and the next step’s options each add a row.',
    mentions: [
      {
        of: ['crash'],
        text: 'The last crash caused duplicates, so these',
        otherwise: 'To avoid duplicates after a crash, these',
      },
      { of: ['crash'], text: 'Uploads also arrive faster now,', otherwise: 'Uploads arrive quickly,' },
      {
        of: ['idempotent-consumer'],
        text: 'This run and the next step’s options each add a row.',
        otherwise:
          'This run is its first row. Ask what committing after processing would add: no loss, but duplicates.',
      },
    ],
  },
  {
    kind: 'fix',
    id: 'idempotent-consumer',
    title: 'No loss, no duplicate',
    preset: 'idempotent-consumer',
    minutes: 4.5,
    sections: ['commit-modes', 'commit-outcomes'],
    notes:
      'The check and the write must be one atomic step, such as an insert with a unique key. Ask: *which id would you use at work?* Use one that the producer sets, such as an order’s id, so that it survives a resend. Kafka’s `enable.idempotence` doesn’t do this: it only stops a producer’s retries from writing a record twice.',
    choice: loseAndRepeatNothing,
    replaces: [commitAfter],
    more: [
      {
        label: 'One transaction, and your own risk',
        steps: [
          {
            kind: 'run',
            id: 'one-transaction',
            title: 'Result and offset together',
            preset: 'one-transaction',
            say: 'If your records don’t have ids, you can recognise duplicates by their offsets. Here the album saves each result together with its offset, in one database transaction.',
            minutes: 3,
            sections: ['commit-modes', 'commit-outcomes'],
            notes:
              'Here the new owner starts at Kafka’s committed offset, and the album ignores the records it already has. A real consumer can seek to the offset saved in its database, so it doesn’t repeat any work.',
          },
          duplicateOrLoss,
        ],
      },
    ],
  },
  {
    kind: 'run',
    id: 'hot-key',
    title: 'One busy customer',
    preset: 'hot-key',
    opensAtMs: 2_000,
    skipsBet: true,
    say: 'Nothing crashes this time. A hash of each record’s [key](partition-keys) decides which partition it goes to. Our key is the customer, and today most uploads come from Ada. Watch each partition’s lag.',
    minutes: 3,
    sections: ['hot-key'],
    notes: 'Ask what the two idle consumers would have to give up to help: the order of Ada’s records.',
    mentions: [{ of: ['crash', 'commit-first'], text: 'Nothing crashes this time.' }],
  },
  {
    kind: 'fix',
    id: 'finer-key',
    title: 'Help for one partition',
    preset: 'finer-key',
    minutes: 3.5,
    sections: ['hot-key'],
    notes:
      'Ask: *does an album need that order? Does a bank account?* An album doesn’t, but an account’s transactions do. In a live room with time to spare, press *Tools* and *Keep playing*, and switch on “Everyone may break it” for a minute. To return to the step, switch it off and press Page Up, or the back arrow in your notes.',
    ifRunningLate: 'Run only the right option.',
    choice: spreadAHotKey,
    more: [
      {
        label: 'Choosing a key, and adding consumers',
        steps: [
          {
            kind: 'ask',
            id: 'which-key',
            title: 'Choosing a key',
            preset: 'hot-key',
            atMs: 15_000,
            question: 'One customer sends most of the records. Which key do you choose?',
            answer:
              'Records with the same key stay in order, but they all go to one partition. So choose the narrowest key that keeps the order you need. If only the edits to each photo must stay in order, use the photo’s id. Also monitor each partition’s lag, not just the total.',
            misconception: 'A hash spreads the load evenly.',
            minutes: 3,
          },
          moreConsumers,
        ],
      },
    ],
  },
];
