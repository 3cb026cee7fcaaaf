import type { Step } from '#engine/curriculum/step.ts';
import type { WorkQueuePresetId } from '../../library/index.ts';
import { storeEachResultOnce } from '../choices.ts';
import { duplicateWithoutACrash } from '../goals.ts';
import { batches, deploys } from './deploys.ts';
import { storeExercise } from './implement.ts';

const exactlyOnce: Step<WorkQueuePresetId> = {
  kind: 'read',
  id: 'exactly-once',
  title: 'Exactly once?',
  preset: 'idempotent',
  atMs: 15_000,
  minutes: 1.5,
  say: '[Exactly once](exactly-once) usually means what you see here: **at-least-once delivery plus an idempotent effect**. A job may run twice, but only one result counts.\n\nThe receiver has to recognise repeats by the job’s key. A mailbox doesn’t, so you must risk either losing an email or sending it twice.',
  sections: ['idempotent'],
  more: [storeExercise, deploys, batches],
};

export const test: readonly Step<WorkQueuePresetId>[] = [
  {
    kind: 'run',
    id: 'visibility-too-short',
    title: 'Nothing fails',
    preset: 'visibility-too-short',
    minutes: 3.5,
    say: 'In this run, no attempt fails and no worker crashes. The visibility timeout, shown as a ring around each job, is {visibilityTimeoutMs}. Use *Job time* to choose how long the work takes.',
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
              'If it’s too short, a second worker starts the job while the first is still busy. If it’s too long, a crashed worker’s job waits all that time. Any fixed value is a compromise, so use a short timeout and keep renewing it during the work.',
            misconception: 'As long as the longest job ever seen; or very long, to be safe.',
          },
          {
            kind: 'run',
            id: 'heartbeat-extends',
            title: 'Renewing the timeout',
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
      'No timeout can rule out a second delivery, so the last protection has to be where the result is stored. Checking the key and storing the result must be one atomic step: with a lookup and then an insert, both workers can pass the lookup. Ask what the key would be for resizing a photo, charging a card or sending an email: the photo’s id, the order’s id, and the id of the event that the email is about. The sentence to remember: “exactly once” usually means at-least-once delivery plus an idempotent effect.',
    sections: ['idempotent'],
    more: [{ label: 'Exactly once, deploys and batches', steps: [exactlyOnce] }],
  },
  {
    kind: 'program',
    id: 'last-level',
    title: 'Test your worker',
    preset: 'retry-at-once',
    program: 'worker',
    task: 'build',
    levels: ['duplicates', 'bad-day'],
    minutes: 10,
    notes:
      '*Duplicates*, 3 minutes: pass `job.id` as the key. A random key differs in each delivery.\n\n*Bad day*, 7 minutes: all the faults together. Only `ResizeFailed` may lead to a dead letter, because crashes and timeouts raise the delivery count too. Ask who passed without a change.',
    ifRunningLate: 'Leave *Bad day* as homework.',
    sections: [],
  },
  {
    kind: 'program',
    id: 'break-it',
    title: 'Break your worker',
    preset: 'retry-at-once',
    program: 'worker',
    task: 'break',
    levels: ['free-play'],
    minutes: 4,
    say: 'Kill a busy worker. Or switch to *Freeze* and freeze one, wait until its job is delivered again, then wake it. Which work is done twice? Is anything saved twice?',
    notes:
      'Pairs swap laptops and predict each outcome first. With our solution, a photo is resized twice, but saved only once, because the album knows its key. Ask: *what if the worker also sent an email?* It could go out twice.',
    ifRunningLate: 'Try one fault, on the screen only.',
    sections: [],
  },
];
