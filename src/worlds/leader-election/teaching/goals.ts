import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { type Goal, whenIdle } from '#engine/curriculum/goal.ts';

export const assignJobsTwice: Goal = {
  say: 'Get the same jobs assigned twice.',
  start: { script: [], untilMs: 30_000, actions: ['kill-leader', 'cut-from-standbys'] },
  commands: [{ do: 'crash' }, { do: 'cut' }],
  when: [{ figure: 'jobsAssignedTwice', min: 3 }],
  missReasons: [
    {
      id: 'too-few-coordinators',
      when: [{ figure: 'crashes', min: 2 }],
      afterMs: 1_500,
      isFinal: true,
      say: 'After two crashes, too few coordinators are left for two leaders.',
    },
    {
      id: 'killed',
      latest: { do: 'crash' },
      afterMs: 3_000,
      say: 'A crashed leader assigns nothing, so its successor works alone.',
    },
    whenIdle(9_000, 'The standbys hear every heartbeat, so none of them takes over.'),
  ],
  missTitle: 'No two leaders assigned the same jobs for long.',
  hint: 'You need two leaders, so make a standby take over while the old leader is still working.',
  solution: 'Press *Cut its links to the standbys*, and wait. Killing the leader only replaces it.',
};

export const tuneTheTimeout: Goal = {
  // A limit in seconds would name the winning button.
  say: 'Find the shortest timeout that never replaces a healthy leader.',
  start: { parameters: { failureTimeoutMs: 6_000 }, actions: ['timeout'] },
  commands: [{ do: 'set', parameter: 'failureTimeoutMs' }],
  values: { timeout: [1_500, 2_000, 2_500, 3_000, 4_000, 6_000] },
  isTuned: true,
  attemptText: {
    formatValues: formatExactMs,
    figures: {
      falseSuspicions: { format: (count) => formatCounted(count, 'false alarm') },
      leaderlessLastMs: { format: (ms) => `${formatMs(ms)} failover`, absent: 'no leader' },
    },
  },
  when: [
    { figure: 'falseSuspicions', max: 0 },
    { figure: 'leaderlessLastMs', max: 2_500 },
  ],
  missReasons: [
    {
      id: 'false-alarm',
      when: [{ figure: 'falseSuspicions', min: 1 }],
      say: 'That’s too short: a late heartbeat got a healthy leader replaced.',
    },
    {
      id: 'slow-failover',
      when: [{ figure: 'crashes', min: 1 }],
      setting: { parameter: 'failureTimeoutMs', min: 3_000 },
      say: 'That’s too long: a shorter timeout is also safe and fails over sooner.',
    },
  ],
  missTitle: 'This isn’t the shortest safe timeout.',
  hint: 'Look for the longest gap between heartbeats while the leader is healthy.',
  solution: 'Set *Timeout* to 2.5 s, and press *Run it*. The healthy leader’s longest silence is just below that.',
};

export const landAStaleWrite: Goal = {
  say: 'Make a replaced leader write to storage.',
  start: { script: [], untilMs: 30_000, actions: ['kill-leader', 'pause-writing-leader'] },
  commands: [{ do: 'crash' }, { do: 'pause' }],
  when: [{ figure: 'staleWritesAccepted', min: 1 }],
  missReasons: [
    {
      id: 'no-coordinators',
      when: [{ figure: 'crashes', min: 3 }],
      afterMs: 1_500,
      isFinal: true,
      say: 'Every coordinator has crashed, so none is left to write.',
    },
    {
      id: 'killed',
      latest: { do: 'crash' },
      afterMs: 2_000,
      say: 'A crashed leader never comes back, so it can’t send a late write.',
    },
    {
      id: 'no-standby',
      when: [{ figure: 'crashes', min: 2 }],
      afterMs: 2_000,
      say: 'No standby is left to replace the frozen leader.',
    },
    {
      id: 'no-newer-write',
      latest: { do: 'pause' },
      afterMs: 2_000,
      say: 'A new leader has to write to storage before the frozen leader wakes up.',
    },
    whenIdle(9_000, 'Nothing has interrupted the leader, so all its writes arrive on time.'),
  ],
  missTitle: 'No old leader wrote after a new one.',
  hint: 'The old leader has to come back, so interrupt it without killing it.',
  solution: 'Press *Freeze the leader* and wait until it wakes up.',
};
