import type { Step } from '../../../../curriculum/step.ts';
import { deliverAJobTwice } from '../goals.ts';

const lostJob: Step = {
  kind: 'read',
  id: 'lost-job',
  title: 'Who tells the couple?',
  preset: 'naive',
  atMs: 14_000,
  minutes: 1,
  say: 'The queue is empty and the workers are idle, but `wedding-1.jpg` is lost: it is the torn photo. Press it to see why. Each time in the answer takes you to that moment.',
  sections: ['naive'],
  more: [
    {
      label: 'Follow one photo',
      steps: [
        {
          kind: 'read',
          id: 'a-photo',
          title: 'What happens to a photo',
          preset: 'naive',
          atMs: 1_500,
          minutes: 1,
          part: 'photo',
          say: 'The server that takes your photo only queues a job, and answers “upload complete”. A worker fetches the photo later. Agreeing on who does what is called **coordination**. It is easy as long as nothing fails.',
          sections: ['a-photo'],
        },
      ],
    },
    {
      label: 'Why not one worker?',
      steps: [
        {
          kind: 'run',
          id: 'one-is-not-enough',
          title: 'One worker',
          preset: 'one-is-not-enough',
          minutes: 2,
          say: 'A photo arrives every second. The only worker needs {processingMs} for each, and a little more to fetch the job and store the result. Watch the queue.',
          sections: ['one-is-not-enough'],
        },
      ],
    },
  ],
};

const deleteAfter: Step = {
  kind: 'run',
  id: 'delete-after',
  title: 'Work first, then delete',
  preset: 'delete-after',
  skipsBet: true,
  minutes: 2.5,
  say: 'The same photos, and attempts fail just as often. Now the queue **delivers** a job to a worker, who deletes it only after the work.\n\nWatch a job whose attempt fails.',
};

export const context: readonly Step[] = [
  {
    kind: 'run',
    id: 'naive',
    preview: { opensAtMs: 1_500, untilMs: 8_000, speed: 0.5, parameters: { failureProbability: 0 } },
    title: 'Where is wedding-1.jpg?',
    preset: 'naive',
    minutes: 3.5,
    say: 'One server can’t handle millions of photos, so **workers** must coordinate who does which. Each deletes a **job** from the [queue](message-queues), then stores its thumbnail in the **album**. Soon, {failureProbability} of the attempts will fail.\n\nWatch job 1, `wedding-1.jpg`.',
    notes:
      'Show the QR code, and let everyone come in. Point at the queue, a worker and the album. Everyone bets. Press “Show the bets”, then play, and explain afterwards. Press *Tools* and then the lost job 1, and read the answer aloud: the job was deleted before it failed. Ask: *who would have told you at work?* Nearly always a customer complains first. Come back to this in Reflect.',
    sections: ['naive'],
    replaces: ['work-queue'],
    more: [
      { label: 'Try the fix', steps: [deleteAfter] },
      { label: 'Trace the lost job', steps: [lostJob] },
    ],
  },
  {
    kind: 'run',
    id: 'two-grab-one',
    title: 'Two workers, one job',
    preset: 'two-grab-one',
    minutes: 2,
    say: 'So a job must stay in the queue during its work. This queue does only that: it keeps each job until a worker deletes it.\n\nTwo workers are idle. Watch job 1.',
    more: [
      {
        label: 'Try the fix',
        steps: [
          {
            kind: 'fix',
            id: 'race',
            title: 'Hide the job',
            preset: 'race',
            minutes: 2,
            notes:
              'Point at the ring around the job: it counts down the visibility timeout. The room will need it all day.',
            sections: ['two-grab-one', 'one-is-not-enough'],
            more: [
              {
                label: 'Try a larger photo',
                steps: [
                  {
                    kind: 'run',
                    id: 'race-large-photo',
                    title: 'A larger photo',
                    preset: 'race-large-photo',
                    minutes: 2,
                    say: 'Only the *seed* differs: the number that decides everything random. This time the photo is larger. The ring around the job counts down its visibility timeout of {visibilityTimeoutMs}.',
                    after:
                      'The timeout ended before the delete arrived, so the job was done twice. A single test could have drawn the small photo, and passed.',
                    sections: ['one-is-not-enough'],
                  },
                ],
              },
            ],
          },
        ],
      },
    ],
    notes:
      'If someone says “so use a lock”: good. Ask what happens when the worker that holds the lock crashes. The next run gives the queue’s answer, and Workshop 3 is all about it.',
    sections: ['two-grab-one'],
  },
  {
    kind: 'run',
    id: 'worker-dies',
    title: 'A job is hidden',
    preset: 'worker-dies',
    minutes: 4.5,
    say: 'Now the queue hides a delivered job for {visibilityTimeoutMs}: its [visibility timeout](visibility-timeouts), drawn as a ring. The worker needs {processingMs}, and then deletes the job.',
    notes:
      'Ask who told the queue about the crash: nobody. Someone may know RabbitMQ, which requeues a job, usually at the front, when it notices that the connection has closed. If the machine loses power, that takes a timeout too. It also redelivers after `consumer_timeout`; from version 4.3, only in quorum queues. After the solution, play on for two minutes with “Everyone may break it” on.',
    ifRunningLate: 'Leave out “Everyone may break it”.',
    sections: ['worker-dies'],
    goal: deliverAJobTwice,
    more: [
      {
        label: 'What if it had deleted the job first?',
        steps: [
          {
            kind: 'run',
            id: 'ack-first',
            title: 'Delete first, then crash',
            preset: 'ack-first',
            minutes: 2,
            say: 'A busy worker crashes at {script.crash.atMs}. This time it has deleted its job before starting on it. Watch that job.',
            sections: ['ack-first'],
          },
        ],
      },
    ],
  },
];
