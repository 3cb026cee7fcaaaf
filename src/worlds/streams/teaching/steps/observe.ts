import type { RunStep, Step } from '../../../../curriculum/step.ts';
import { loseAndRepeatNothing, spreadAHotKey } from '../choices.ts';
import { loseARecord, repeatThreeRecords } from '../goals.ts';

const commitAfter: RunStep = {
  kind: 'run',
  id: 'commit-after',
  title: 'Commit after',
  preset: 'commit-after',
  say: 'These consumers commit each batch only after they have processed it. Soon one crashes.',
  minutes: 2.5,
  sections: ['commit-modes', 'commit-outcomes'],
  notes: 'Ask: *would a commit after every record help?* It leaves fewer duplicates, but can’t rule them out.',
};

const duplicateOrLoss: Step = {
  kind: 'ask',
  id: 'duplicate-or-loss',
  title: 'Duplicate or loss?',
  preset: 'commit-first',
  atMs: 20_000,
  question: 'Which is worse at your work: a record that is processed twice, or one that is never processed?',
  answer:
    'A lost metric hardly matters; a lost payment does. No commit setting rules out both, because processing and committing happen in two systems. Most teams should commit after processing, and make a repeat harmless.',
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

const moreConsumers: Step = {
  kind: 'run',
  id: 'more-consumers',
  title: 'More consumers',
  preset: 'six-consumers',
  say: 'In this run, records arrive faster than they are processed, and the lag grows. In Workshop 2, more workers helped. So we start {consumers} consumers.',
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
          question: 'The lag grows. When do more consumers help?',
          answer:
            'Only while some consumer owns several busy partitions. After that you need faster processing, or more partitions. Adding partitions moves keys, so new records can overtake old ones. Does your autoscaler know the number of partitions?',
          misconception: 'Twice the consumers do twice the work.',
          minutes: 3,
        },
      ],
    },
  ],
};

export const observe: readonly Step[] = [
  {
    kind: 'run',
    id: 'crash',
    title: 'Commits on a timer',
    preset: 'crash-before-commit',
    opensAtMs: 4_000,
    say: 'A consumer **polls** for a batch of records, and processes it. Every {autoCommitMs}, Java’s client also **commits** during a poll. A ticked record is processed, but not committed yet.',
    // The preset's own fix would skip the commit modes.
    after:
      'No [heartbeat](heartbeats) came for {sessionTimeoutMs}, the **session timeout**. So the group [rebalanced](rebalances). The new owner knew only the committed offsets, and repeated all work since then.',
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
            question: 'After a crash, records wait for the session timeout. Why not make it very short?',
            answer:
              'The group’s coordinator can’t tell a crash from a pause. Each false alarm costs a rebalance, and leaves a consumer working on its old batch. Kafka’s default is 45 seconds. After a clean stop, nobody waits for it.',
            misconception: 'A shorter timeout only makes recovery faster.',
            minutes: 3,
            notes: 'It is the timeout trade-off of Workshop 3. A consumer that stops cleanly tells the coordinator.',
          },
          {
            kind: 'run',
            id: 'defaults-event-hubs',
            title: 'An Event Hubs processor crashes',
            preset: 'defaults-event-hubs',
            say: 'Event Hubs has no coordinator. Each consumer holds a **lease** on its partitions, in a store. In each cycle it renews them, and takes free ones. One side has the defaults of the .NET library.',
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
    say: 'The last crash left duplicates. So these consumers [commit](commit-modes) each batch as soon as they have fetched it, and process it afterwards. Uploads are faster too, so a batch holds several records.',
    minutes: 3,
    sections: ['commit-modes', 'commit-outcomes'],
    goal: loseARecord,
    notes:
      'Start a table on the board: commit mode, lost, duplicates. This run and the next step’s options each add a row.',
  },
  {
    kind: 'fix',
    id: 'idempotent-consumer',
    title: 'No loss, no duplicate',
    preset: 'idempotent-consumer',
    minutes: 4.5,
    sections: ['commit-modes', 'commit-outcomes'],
    notes:
      'The check and the write must be one atomic step, such as an insert with a unique key. Ask: *which id would you use at work?* Kafka’s `enable.idempotence` doesn’t do this: it only stops a producer’s retries from writing a record twice.',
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
            say: 'If your records have no id, use their offsets. This album saves each result together with its offset, in one database transaction.',
            minutes: 3,
            sections: ['commit-modes', 'commit-outcomes'],
            notes:
              'Here the new owner starts at Kafka’s committed offset, and the album ignores what it has. A real consumer can seek to the offset in its database, and then repeats no work.',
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
    say: 'Now nothing crashes. A hash of each record’s [key](partition-keys) picks its partition. Our key is the customer, and today most uploads are Ada’s. Watch the lag of each partition.',
    minutes: 3,
    sections: ['hot-key'],
    notes: 'Ask what the two idle consumers would have to give up to help: the order of Ada’s records.',
  },
  {
    kind: 'fix',
    id: 'finer-key',
    title: 'Help for one partition',
    preset: 'finer-key',
    minutes: 3.5,
    sections: ['hot-key'],
    notes:
      'Ask: *does an album need that order? Does a bank account?* If there is time, press *Tools* and *Keep playing*, and switch on “Everyone may break it” for a minute.',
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
              'A hash spreads keys, not load. Ask what must stay in order: a customer’s photos, one album’s, or only the edits of one photo? The smallest is the best key. And monitor each partition’s lag, not only the total.',
            misconception: 'A hash spreads the load evenly.',
            minutes: 3,
          },
          moreConsumers,
        ],
      },
    ],
  },
];
