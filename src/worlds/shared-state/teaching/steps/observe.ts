import type { RunStep, Step } from '#engine/curriculum/step.ts';
import type { SharedStatePresetId } from '../../library/index.ts';
import { runEachSlotOnce } from '../choices.ts';
import { claimOneJobTwice } from '../goals.ts';

const stuckClaim: Step<SharedStatePresetId> = {
  kind: 'ask',
  id: 'stuck-claim',
  title: 'Taken an hour ago',
  preset: 'conditional-claim',
  atMs: 7_000,
  question: 'A job was marked as taken an hour ago and still isn’t done. Can you safely reset it?',
  answer:
    'Only if the job is safe to repeat. The app that took it may have crashed before or after doing the work, or it may just be slow. Give each claim an expiry time, like a [visibility timeout](visibility-timeouts), and make the work [idempotent](idempotency).',
  misconception: 'A job that isn’t marked as done has had no effect.',
  minutes: 3,
  removedFields: { 'stuck-claim': 'A job was marked as taken an hour ago, and isn’t done. Can you safely reset it?' },
  notes: 'One minute in pairs, then hear two answers.',
  more: [
    {
      label: 'Let the claims expire',
      steps: [
        {
          kind: 'run',
          id: 'orphaned-claim',
          title: 'A crash with a claim',
          preset: 'orphaned-claim',
          say: 'An app claims job 1 and crashes while working on it. The picture compares two runs. In the run with a claim timeout, the database resets a row to “new” once it’s been taken for 5 seconds. In your own system, a cleanup task would reset it.',
          minutes: 3,
        },
        {
          kind: 'run',
          id: 'claim-too-short',
          title: 'A job outlasts its claim',
          preset: 'claim-too-short',
          say: 'Nothing crashes this time, but the job takes {processingMs}. The two runs in the picture differ only in their claim timeout: how long a job stays “taken” before another app may take it.',
          minutes: 3,
        },
      ],
    },
  ],
};

const cron: RunStep<SharedStatePresetId> = {
  kind: 'run',
  id: 'cron',
  title: 'Cron on three apps',
  preset: 'cron-times-three',
  say: 'A **cron job** should make one collage per time slot, but its timer runs in all {apps} apps. Each app looks in the `runs` table for a row with the current `slot`, and inserts one if it’s missing.',
  minutes: 3,
  sections: ['cron'],
  notes: 'Ask: *where else do you check, then insert?* User names, orders, and every “get or create”.',
};

export const observe: readonly Step<SharedStatePresetId>[] = [
  {
    kind: 'run',
    id: 'two-claim-one',
    title: 'A table as a queue',
    preset: 'two-claim-one',
    say: 'Here, each uploaded photo is a **job**, stored as a row in a table. An app looks for a “new” row and **claims** it by marking it as “taken”. Then the app makes a thumbnail for the album.',
    minutes: 4,
    sections: ['claim'],
    goal: claimOneJobTwice,
    notes:
      'Ask: *who has a table with a status column?* Someone will suggest a transaction. In read committed, the second update then waits, and still succeeds.',
  },
  {
    kind: 'run',
    id: 'conditional-claim',
    title: 'An update with a condition',
    preset: 'conditional-claim',
    skipsBet: true,
    say: 'Each app’s update now has a condition: the row must still be “new”. The database replies with the number of rows it changed. Watch which **row count** each app gets.',
    minutes: 2.5,
    sections: ['claim'],
    notes:
      'This is also called compare-and-set: the status does what the version did. After the verdict, press *Tools* and *Keep playing*, and kill an app while it works. Its row stays taken.',
    ifRunningLate: 'Leave out the kill after the verdict.',
    needs: ['two-claim-one'],
    mentions: [{ of: ['version-check'], text: ': the status does what the version did' }],
    more: [{ label: 'What if an app crashes with a claim?', steps: [stuckClaim] }],
  },
  {
    kind: 'run',
    id: 'lock-convoy',
    title: 'Three apps lock rows',
    preset: 'lock-convoy',
    say: '`SELECT … FOR UPDATE` locks the row it reads, which is called **pessimistic locking**. Unlike a “taken” mark, the lock ends with the transaction. These {apps} apps are about to share {itemCount} jobs, and each holds its lock while it works.',
    minutes: 3.5,
    sections: ['locks'],
    notes:
      'Every guarantee holds, so no test of correctness finds this. Ask: *what would you see in production?* More instances, the same throughput.',
    mentions: [{ of: ['two-claim-one'], text: 'Unlike a “taken” mark, the lock', otherwise: 'The lock' }],
  },
  {
    kind: 'run',
    id: 'skip-locked',
    title: 'Skipping locked rows',
    preset: 'skip-locked',
    skipsBet: true,
    say: 'The same apps share the same jobs, but each `SELECT` now ends with `SKIP LOCKED`. Watch which row each app locks.',
    minutes: 3,
    sections: ['locks'],
    notes:
      'Compare the time with the last run’s. Without a transaction, the lock ends with the statement, and two apps can get the same row again.',
    needs: ['lock-convoy'],
    more: [
      {
        label: 'When does a crashed app’s lock end?',
        steps: [
          {
            kind: 'read',
            id: 'silent-lock',
            title: 'When an app goes silent',
            preset: 'skip-locked',
            atMs: 2_500,
            say: 'If an app’s connection closes, PostgreSQL immediately rolls back its transaction and frees its locks. But an app that just goes silent keeps its locks until `idle_in_transaction_session_timeout` expires. That timeout is {idleTimeoutMs} here, but it’s off by default. Make it longer than your longest job.',
            minutes: 1,
          },
        ],
      },
    ],
  },
  {
    kind: 'run',
    id: 'unique-key',
    title: 'One collage for each slot',
    preset: 'unique-key',
    // A phone has room only for the question and its options.
    say: '',
    minutes: 4,
    sections: ['cron'],
    replaces: [cron],
    choice: runEachSlotOnce,
    notes:
      'Before the vote, say that a cron job makes one collage for each time slot: an app looks for the slot’s row, and inserts it if it is missing. Ask: *where else do you check, then insert?* User names, orders, and every “get or create”.\n\nThe key is the planned slot, not the time at which an app starts. Ask: *what do the fixes so far have in common?* No other write can come between the check and the write.',
    ifRunningLate: 'Skip this step first if time is short.',
    mentions: [
      {
        of: ['version-check', 'atomic-update', 'conditional-claim', 'skip-locked'],
        text: 'what do the fixes so far have in common?',
        otherwise: 'why does the unique key work?',
      },
    ],
  },
];
