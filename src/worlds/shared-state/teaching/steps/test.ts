import type { Step } from '#engine/curriculum/step.ts';
import type { SharedStatePresetId } from '../../library/index.ts';
import { keepRowAndJobTogether } from '../choices.ts';
import { forgetAJob } from '../goals.ts';

const cardPayment: Step<SharedStatePresetId> = {
  kind: 'ask',
  id: 'card-payment',
  title: 'A card payment',
  preset: 'inbox',
  atMs: 10_000,
  question: 'A worker with an inbox calls a payment service. Can a customer be charged twice?',
  answer:
    'Yes. A crash before the commit rolls back the inbox row but not the payment, so the retried job charges again. An inbox protects only the writes in its own transaction. Send the job’s id to the payment service as an [idempotency key](idempotency).',
  misconception: 'With an outbox and an inbox, everything happens exactly once.',
  minutes: 3,
  removedFields: {
    'inbox-payment': 'A worker with an inbox calls a payment service. Can a customer be charged twice?',
  },
  hidesRun: true,
  notes: 'In the runs, the album stood for the payment service. The setting “Idempotent album” stands for the key.',
};

export const test: readonly Step<SharedStatePresetId>[] = [
  {
    kind: 'run',
    id: 'dual-write',
    title: 'Commit, then send',
    preset: 'dual-write',
    say: 'Back to the uploads. The web app now commits each photo’s row before sending its job, so the worker always finds the row. You can run the web app line by line and kill it at any point.',
    minutes: 3.5,
    sections: ['outbox'],
    goal: forgetAJob,
    notes: 'Ask: *which alarm would ring?* The queue is empty, and no job has failed. Only the row’s age shows it.',
    mentions: [
      {
        of: ['slow-commit'],
        text: 'Back to the uploads. The web app now commits each photo’s row before sending its job, so the worker always finds the row.',
        otherwise:
          'A **web app** commits a row for each uploaded photo, then sends a job to a **queue** for a **worker**.',
      },
    ],
  },
  {
    kind: 'fix',
    id: 'outbox',
    title: 'Two writes, one crash',
    preset: 'outbox',
    minutes: 4.5,
    sections: ['outbox'],
    choice: keepRowAndJobTogether,
    notes:
      'The crash comes at the same moment in all three runs. Point at the two inserts before the one commit. The outbox must be in the same database as the row.',
  },
  {
    kind: 'run',
    id: 'relay-crashes',
    title: 'The relay crashes',
    preset: 'relay-crashes',
    say: 'The **relay** reads a row from the outbox, sends its job to the queue and deletes the row. Like the web app before, it writes to two systems. Here it crashes and restarts {script.crash..restart} later.',
    minutes: 3,
    sections: ['inbox'],
    notes: 'Ask: *why not delete first?* Then the same crash would lose the job.',
    needs: ['outbox'],
  },
  {
    kind: 'run',
    id: 'inbox',
    title: 'An inbox table',
    preset: 'inbox',
    skipsBet: true,
    say: 'The relay will crash again. But the worker now inserts each job’s id into an **inbox** table, which allows each id only once. Watch whether each insert adds a row.',
    minutes: 3,
    sections: ['inbox'],
    notes:
      'In a live room, wait for the verdict, press *Tools* and *Keep playing*, and switch on “Everyone may break it”. Let the room crash and restart the web app, the relay and the worker. For a duplicate, the worker must crash between saving its thumbnail and its commit. To return to the step, switch it off and press Page Up, or the back arrow in your notes.',
    ifRunningLate: 'Go on right after the verdict.',
    needs: ['relay-crashes'],
    more: [{ label: 'What if the work is a payment?', steps: [cardPayment] }],
  },
];
