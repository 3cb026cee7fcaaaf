import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { type Goal, type MissReason, whenIdle } from '#engine/curriculum/goal.ts';
import { SLOW_SPELL } from '../library/slowSpell.ts';

const longestWait = { format: (ms: number) => `${formatMs(ms)} wait` };

export const makeAJobWait: Goal = {
  say: 'Make one job wait 10 seconds.',
  start: { parameters: { bigJobEvery: 6 }, actions: ['video-every'] },
  commands: [{ do: 'set', parameter: 'bigJobEvery' }],
  values: { 'video-every': [3, 4, 5, 6, 7, 8] },
  isTuned: true,
  attemptText: { formatValues: (jobs) => `One video in ${jobs} jobs`, figures: { longestWaitMs: longestWait } },
  when: [{ figure: 'longestWaitMs', min: 10_000 }],
  missReasons: [
    {
      id: 'rare-videos',
      setting: { parameter: 'bigJobEvery', min: 8 },
      afterMs: 18_000,
      say: 'One worker gets every video, but has time to catch up between them.',
    },
    {
      id: 'shared-videos',
      setting: { parameter: 'bigJobEvery', max: 7 },
      afterMs: 18_000,
      say: 'The videos go to different workers, so no queue grows long enough.',
    },
  ],
  missTitle: 'No job waited that long.',
  hint: 'Count the workers, and watch whose turn it is when each video arrives.',
  solution: 'Set *One video in* to 4, and press *Run it*. With 3 there are more videos, but the workers share them.',
};

export const tuneTheChecks: Goal = {
  say: 'Lose at most 3 jobs, with no wait over 1.5\u00a0s.',
  start: {
    // No single press wins from here. With a higher threshold, the most obvious one would: the shortest interval.
    parameters: { healthCheckMs: 3_000, unhealthyAfter: 2 },
    actions: ['check-interval', 'check-threshold'],
  },
  commands: [
    { do: 'set', parameter: 'healthCheckMs' },
    { do: 'set', parameter: 'unhealthyAfter' },
  ],
  values: { 'check-interval': [500, 1_000, 2_000, 3_000], 'check-threshold': [1, 2, 3, 4, 5] },
  isTuned: true,
  attemptText: {
    formatValues: (intervalMs, threshold) => `${formatExactMs(intervalMs)}, ${threshold} in a row`,
    figures: { lost: { format: (count) => `${count} lost` }, longestWaitMs: longestWait },
  },
  when: [
    { figure: 'lost', max: 3 },
    { figure: 'longestWaitMs', max: 1_500 },
  ],
  missReasons: [
    {
      id: 'lost',
      when: [{ figure: 'lost', min: 4 }],
      say: 'Too many jobs were lost, because the crashed worker stayed in rotation too long.',
    },
    {
      id: 'wait',
      when: [{ figure: 'longestWaitMs', min: 1_501 }],
      say: 'A job waited too long, because a busy worker was taken out of rotation.',
    },
  ],
  missTitle: 'These health checks missed the goal.',
  hint: 'A busy worker fails only a check or two in a row, but a crashed worker fails them all.',
  solution:
    'Set *Check every* to 500 ms, and *Failures in a row* to 3, 4 or 5. A check every second works only with 4 failures in a row.',
};

const CONCURRENCY_LIMITS = [0, 1, 4, 8, 16];
const WRONG_LIMITS: readonly MissReason[] = [
  {
    id: 'low-limit',
    setting: { parameter: 'openJobsLimit', min: 1, max: 1 },
    afterMs: 3_000,
    say: 'This limit is too low: jobs are rejected while workers stand idle.',
  },
  {
    id: 'high-limit',
    setting: { parameter: 'openJobsLimit', min: 16 },
    afterMs: 4_000,
    say: 'The limit is too high: jobs still wait until their clients time out.',
  },
  {
    id: 'late-limit',
    setting: { parameter: 'openJobsLimit', min: 4, max: 8 },
    afterMs: 3_000,
    say: 'This limit works, but you set it too late to get enough jobs answered.',
  },
];

export const answerInTime: Goal = {
  say: 'Get 30 jobs answered in time in this 30\u00a0s run.',
  start: { compare: null, untilMs: 30_000, actions: ['limit'] },
  commands: [{ do: 'set', parameter: 'openJobsLimit' }],
  values: { limit: CONCURRENCY_LIMITS },
  when: [{ figure: 'inTime', min: 30 }],
  missReasons: [
    ...WRONG_LIMITS,
    { id: 'no-limit', afterMs: 10_000, say: 'Without a limit, the queues grow until the clients time out.' },
  ],
  missTitle: 'Fewer than 30 jobs were answered in time.',
  hint: 'Accept only as many jobs as the workers can finish before the clients time out, and set the limit early.',
  solution: 'Set *Concurrency limit* to 4 or 8, within the first 10 seconds.',
};

export const recoverFromAStorm: Goal = {
  say: 'Get 35 jobs answered in time, with at most six workers.',
  start: { script: SLOW_SPELL, opensAtMs: 14_000, actions: ['add-worker', 'limit'] },
  commands: [
    { do: 'set', parameter: 'workers' },
    { do: 'set', parameter: 'openJobsLimit' },
  ],
  values: { limit: CONCURRENCY_LIMITS },
  when: [
    { figure: 'inTime', min: 35 },
    { figure: 'workersUp', max: 6 },
  ],
  missReasons: [
    // No control removes a worker.
    {
      id: 'too-many-workers',
      when: [{ figure: 'workersUp', min: 7 }],
      isFinal: true,
      say: 'You added a seventh worker, but the goal allows only six.',
    },
    ...WRONG_LIMITS,
    {
      id: 'workers-alone',
      presses: { min: 1 },
      afterMs: 4_000,
      say: 'The retries still bring more work than these workers can do.',
    },
    whenIdle(22_000, 'The retries keep the queues full, so the storm doesn’t end by itself.'),
  ],
  missTitle: 'The service didn’t recover with at most six workers.',
  hint: 'Work out how many jobs the workers can finish before a client times out.',
  solution: 'Set *Concurrency limit* to 4 or 8, before the clock shows 30 s. Two more workers alone are not enough.',
};
