import { type Goal, whenIdle } from '#engine/curriculum/goal.ts';

export const deliverAJobTwice: Goal = {
  say: 'Make the queue deliver a job twice.',
  start: { script: [], opensAtMs: 5_000, untilMs: 30_000, actions: ['kill-worker'] },
  commands: [{ do: 'crash' }],
  // A job that is sent to a crashed idle worker is delivered again too, but the verdict is about a busy one.
  when: [
    { figure: 'interrupted', min: 1 },
    { figure: 'retries', min: 1 },
  ],
  missReasons: [
    {
      id: 'no-workers',
      presses: { min: 3 },
      afterMs: 1_500,
      isFinal: true,
      say: 'Every worker has crashed, so none is left to take the job.',
    },
    {
      id: 'idle-worker',
      latest: { do: 'crash' },
      when: [{ figure: 'interrupted', max: 0 }],
      afterMs: 1_500,
      say: 'That worker wasn’t in the middle of a job, so the crash didn’t interrupt anything.',
    },
    whenIdle(13_000, 'No worker has crashed, so each job is deleted after one delivery.'),
  ],
  missTitle: 'No interrupted job was delivered a second time.',
  hint: 'Kill a worker while it has a job, but leave at least one other worker running. Then watch the ring around that job.',
  solution: 'Press *Kill a worker* while a worker is busy, then wait for the visibility timeout to run out.',
};

export const loseAJob: Goal = {
  say: 'Make the workers lose a job.',
  start: { parameters: { itemCount: 0 }, script: [], untilMs: 30_000, actions: ['outage'] },
  commands: [{ do: 'outage' }, { do: 'recover' }],
  when: [{ figure: 'lost', min: 1 }],
  missReasons: [
    {
      id: 'short-outage',
      latest: { do: 'recover' },
      afterMs: 1_000,
      say: 'The photo store came back before any job had used up its attempts.',
    },
    whenIdle(8_000, 'The photo store is still up, so every attempt succeeds.'),
  ],
  missTitle: 'No job was lost.',
  hint: 'A job is lost when all its attempts fail, so keep the photo store down until a job has used them up.',
  solution: 'Press *Start an outage* and leave the photo store down for two seconds.',
};

export const duplicateWithoutACrash: Goal = {
  say: 'Make a job run twice without a crash.',
  start: { parameters: { processingMs: 1_000 }, untilMs: 30_000, actions: ['job-time'] },
  commands: [{ do: 'set', parameter: 'processingMs' }],
  values: { 'job-time': [1_000, 1_200, 1_500, 2_500] },
  when: [{ figure: 'duplicates', min: 1 }],
  missReasons: [
    {
      id: 'fast-enough',
      setting: { parameter: 'processingMs', min: 1_200, max: 1_200 },
      afterMs: 4_000,
      say: 'At this job time, the delete still arrives before the visibility timeout runs out.',
    },
    {
      id: 'idle',
      setting: { parameter: 'processingMs', max: 1_000 },
      afterMs: 8_000,
      say: 'Each job is deleted before its visibility timeout runs out.',
    },
  ],
  missTitle: 'No job was done twice.',
  hint: 'The queue can’t see that a worker is still busy. Make the job take so long that its ring runs out first.',
  solution: 'Set *Job time* to 2.5 s. Even 1.5 s works, because the messages to and from the worker take time too.',
};

export const rescueDeadLetters: Goal = {
  say: 'Get all 14 jobs done.',
  start: { script: [], opensAtMs: 8_500, actions: ['redrive', 'deploy-fix'] },
  commands: [{ do: 'redrive' }, { do: 'set', parameter: 'poisonMended' }],
  when: [{ figure: 'completions', min: 14 }],
  missReasons: [
    {
      id: 'not-fixed',
      presses: { of: { do: 'set' }, max: 0 },
      // The two jobs have failed three times each when the run opens.
      when: [{ figure: 'failures', min: 7 }],
      say: 'The two jobs failed again, because the bug is still there.',
    },
    {
      id: 'not-redriven',
      presses: { of: { do: 'set' }, min: 1 },
      when: [{ figure: 'deadLetters', min: 1 }],
      afterMs: 3_000,
      say: 'The bug is fixed, but dead letters don’t return by themselves.',
    },
    whenIdle(16_500, 'Two jobs are still in the dead-letter queue.'),
  ],
  missTitle: 'Not all 14 jobs were done.',
  hint: 'Dead letters stay where they are until you send them back, and they’ll fail again if the bug is still there.',
  solution: 'Press *Deploy the fix*, and then *Redrive*. Neither works alone.',
};
