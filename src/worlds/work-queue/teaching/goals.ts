import { type Goal, whenIdle } from '../../../curriculum/goal.ts';

export const deliverAJobTwice: Goal = {
  say: 'Get one job delivered twice.',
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
      say: 'That worker had no unfinished job, so the crash interrupted nothing.',
    },
    whenIdle(13_000, 'No worker has crashed, so each job is deleted after one delivery.'),
  ],
  missTitle: 'No interrupted job was delivered a second time.',
  hint: 'Kill a worker while it has a job, and leave another one alive. Then watch that job’s ring.',
  solution: 'Press *Kill a worker* while one is busy, and wait for the visibility timeout.',
};

export const loseAJob: Goal = {
  say: 'Lose a job.',
  start: { parameters: { itemCount: 0 }, script: [], untilMs: 30_000, actions: ['outage'] },
  commands: [{ do: 'outage' }, { do: 'recover' }],
  when: [{ figure: 'lost', min: 1 }],
  missReasons: [
    {
      id: 'short-outage',
      latest: { do: 'recover' },
      afterMs: 1_000,
      say: 'The store came back before any job had used up its attempts.',
    },
    whenIdle(8_000, 'The store is up, so no attempt fails.'),
  ],
  missTitle: 'No job was lost.',
  hint: 'A job is lost when all its attempts fail. Keep the store down for that long.',
  solution: 'Press *Photo store down*, and leave it down for two seconds.',
};

export const duplicateWithoutACrash: Goal = {
  say: 'Get a job done twice, without a crash.',
  start: { parameters: { processingMs: 1_000 }, untilMs: 30_000, actions: ['job-time'] },
  commands: [{ do: 'set', parameter: 'processingMs' }],
  values: { 'job-time': [1_000, 1_200, 1_500, 2_500] },
  when: [{ figure: 'duplicates', min: 1 }],
  missReasons: [
    {
      id: 'fast-enough',
      setting: { parameter: 'processingMs', min: 1_200, max: 1_200 },
      afterMs: 4_000,
      say: 'At this job time, the delete still arrives before the visibility timeout.',
    },
    {
      id: 'idle',
      setting: { parameter: 'processingMs', max: 1_000 },
      afterMs: 8_000,
      say: 'Each job is deleted before its visibility timeout.',
    },
  ],
  missTitle: 'No job was done twice.',
  hint: 'The queue only sees the ring. Let it run out during the work.',
  solution: 'Set *Job time* to 2.5 s. 1.5 s works too, because messages take time.',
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
  hint: 'A dead letter fails again for the same reason, and never returns by itself.',
  solution: 'Press *Deploy the fix*, and then *Redrive*. Neither works alone.',
};
