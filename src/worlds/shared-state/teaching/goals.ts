import type { Goal, MissReason } from '#engine/curriculum/goal.ts';

/** One upload has arrived, and every app waits for its next step. */
const BY_HAND = { parameters: { byHand: true, itemCount: 1 }, script: [], opensAtMs: 5_500, untilMs: 60_000, speed: 1 };
const BOTH_APPS = ['step-app-1', 'step-app-2'];
const STEPS = [{ do: 'step' }];
const APPS = ['app-1', 'app-2'];

export const loseALike: Goal = {
  say: 'Make the counter lose a like.',
  start: { actions: BOTH_APPS },
  commands: STEPS,
  when: [{ figure: 'lostUpdates', min: 1 }],
  missReasons: [
    {
      id: 'in-sequence',
      when: [{ figure: 'likesCounted', min: 2 }],
      isFinal: true,
      say: 'The second app read the count after the first had committed.',
    },
    ...APPS.map((target) => ({
      id: 'early-commit',
      // An app reads with its second step.
      presses: { of: { do: 'step', target }, max: 1 },
      when: [{ figure: 'likesCounted', min: 1 }],
      say: 'One app committed before the other had read the count.',
    })),
  ],
  missTitle: 'Both likes were counted.',
  hint: 'Let both apps read the count before either commits.',
  solution: 'Step the two apps in turn, until both have committed.',
};

export const claimOneJobTwice: Goal = {
  say: 'Get both apps to do job 1.',
  start: { ...BY_HAND, actions: BOTH_APPS },
  commands: STEPS,
  when: [{ figure: 'duplicates', min: 1 }],
  missReasons: [
    {
      id: 'already-taken',
      when: [
        { figure: 'emptyPolls', min: 1 },
        { figure: 'jobsDone', max: 0 },
      ],
      isFinal: true,
      say: 'The second app read the row after the first had marked it “taken”.',
    },
    ...APPS.map(
      (target): MissReason => ({
        id: 'already-done',
        presses: { of: { do: 'step', target }, max: 0 },
        when: [{ figure: 'jobsDone', min: 1 }],
        isFinal: true,
        say: 'One app finished the job before the other had read its row.',
      }),
    ),
    // The other app may have read the row in time, and can then still do the job.
    {
      id: 'empty-poll',
      when: [{ figure: 'emptyPolls', min: 1 }],
      say: 'An app looked again when the row no longer said “new”.',
    },
  ],
  missTitle: 'Only one app did job 1.',
  hint: 'Both apps must read the row while it still says “new”.',
  solution: 'Step the two apps in turn, three times each.',
};

export const overtakeTheCommit: Goal = {
  say: 'Make the worker look for the row too early.',
  start: { ...BY_HAND, actions: ['step-web-app', 'step-worker'] },
  commands: STEPS,
  when: [{ figure: 'missingRows', min: 1 }],
  missReasons: [
    {
      id: 'committed',
      when: [{ figure: 'arrivals', min: 1 }],
      afterMs: 300,
      isFinal: true,
      say: 'The row was committed before the worker looked.',
    },
  ],
  missTitle: 'No job was dropped.',
  hint: 'The worker can’t see the row until it’s committed, but it can get the job before then.',
  solution: 'Step the web app three times, until it has sent the job. Then step the worker twice.',
};

export const forgetAJob: Goal = {
  say: 'Get a photo saved without its job being sent.',
  start: { ...BY_HAND, actions: ['step-web-app', 'kill-app'] },
  commands: [...STEPS, { do: 'crash' }],
  when: [{ figure: 'forgotten', min: 1 }],
  missReasons: [
    {
      id: 'too-early',
      presses: { of: { do: 'crash' }, min: 1 },
      when: [{ figure: 'arrivals', max: 0 }],
      afterMs: 500,
      isFinal: true,
      say: 'That was too early. The row wasn’t committed yet, so the photo was never saved.',
    },
    {
      id: 'too-late',
      presses: { of: { do: 'step' }, min: 4 },
      when: [{ figure: 'arrivals', min: 1 }],
      afterMs: 500,
      isFinal: true,
      say: 'It’s too late, because the web app has already sent the job.',
    },
  ],
  missTitle: 'No photo was saved without its job.',
  hint: 'A crash before the commit rolls the row back, so let the web app commit before you kill it.',
  solution: 'Step the web app three times, until it has committed. Then kill it.',
};
