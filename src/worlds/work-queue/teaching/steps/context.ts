import type { Step } from '#engine/curriculum/step.ts';
import type { WorkQueuePresetId } from '../../library/index.ts';
import { deliverAJobTwice } from '../goals.ts';

const lostJob: Step<WorkQueuePresetId> = {
  kind: 'read',
  id: 'lost-job',
  title: 'Who tells the couple?',
  preset: 'naive',
  atMs: 14_000,
  minutes: 1,
  say: 'The queue is empty and the workers are idle, but `wedding-1.jpg` is lost. Press its torn photo, job 1, to see why. You can then press any timestamp in the explanation to jump to that moment.',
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
          say: 'When you upload a photo, the server just queues a job and replies “upload complete”. A worker resizes the photo later. The workers must agree on who takes which job. That’s called **coordination**, and it’s easy as long as nothing fails.',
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
          say: 'A photo arrives every second. The only worker needs {processingMs} per photo, plus a little time to fetch the job and store the result. Watch the queue.',
          sections: ['one-is-not-enough'],
        },
      ],
    },
  ],
};

const deleteAfter: Step<WorkQueuePresetId> = {
  kind: 'run',
  id: 'delete-after',
  title: 'Work first, then delete',
  preset: 'delete-after',
  skipsBet: true,
  minutes: 2.5,
  say: 'Attempts still fail as often as before. But now, when the queue **delivers** a job, the worker finishes the work before deleting the job.\n\nWatch what happens to a job when an attempt fails.',
};

export const context: readonly Step<WorkQueuePresetId>[] = [
  {
    kind: 'run',
    id: 'naive',
    preview: { opensAtMs: 1_500, untilMs: 8_000, speed: 0.5, parameters: { failureProbability: 0 } },
    title: 'Where is wedding-1.jpg?',
    preset: 'naive',
    minutes: 3.5,
    say: 'One server can’t resize millions of photos, so **workers** must coordinate. Each takes a **job**, deletes it from the [queue](message-queues), then saves a thumbnail in the **album**. Soon, {failureProbability} of attempts will fail.\n\nWatch job 1, `wedding-1.jpg`.',
    notes:
      'Point at the queue, a worker and the album. Once everyone has bet, press “Show the bets”. Play the run before you explain it. Press *Tools* and then the lost job 1, and read the answer aloud: the job was deleted before it failed. Ask: *at work, who would have told you?* It’s nearly always a customer. Come back to this at the end.',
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
    say: 'To avoid losing jobs, this queue has just one rule: it keeps each job until a worker has finished and deleted it.\n\nTwo workers are idle. Watch job 1.',
    mentions: [
      {
        of: ['worker-dies', 'race'],
        text: 'The next run gives the queue’s answer,',
        otherwise: 'The queue’s answer is a timeout,',
      },
    ],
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
              'Point at the ring around the job: it counts down the visibility timeout. The ring comes up throughout the workshop.',
            sections: ['two-grab-one', 'one-is-not-enough'],
            mentions: [
              { of: ['worker-dies', 'visibility-too-short'], text: 'The ring comes up throughout the workshop.' },
            ],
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
                    say: 'This run has a different *seed*, the number behind every random choice, and this time the photo is larger. Watch the ring around the job, which counts down its visibility timeout of {visibilityTimeoutMs}.',
                    after:
                      'The worker finished in time, but its delete reached the queue just after the timeout, so the job was done twice. A test that happened to use a small photo would have missed this bug.',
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
      'If someone says “so use a lock”, that’s a good start. Ask what happens when the worker that holds the lock crashes: nobody releases it. The next run gives the queue’s answer, and Workshop 3 is all about it.',
    sections: ['two-grab-one'],
  },
  {
    kind: 'run',
    id: 'worker-dies',
    title: 'A job is hidden',
    preset: 'worker-dies',
    minutes: 4.5,
    say: 'After delivering a job, this queue hides it from other workers for {visibilityTimeoutMs}. This is the [visibility timeout](visibility-timeouts), drawn as a ring. A worker needs {processingMs} to finish the job, then deletes it.',
    notes:
      'Ask who told the queue about the crash: nobody. Someone may know RabbitMQ, which requeues a job, usually at the front, when it notices that the connection has closed. If the machine loses power, that takes a timeout too. It also redelivers after `consumer_timeout`; from version 4.3, only in quorum queues. In a live room, wait for the solution’s verdict, press *Tools* and *Keep playing*, and switch on “Everyone may break it” for two minutes. To return to the step, switch it off and press Page Up, or the back arrow in your notes.',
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
