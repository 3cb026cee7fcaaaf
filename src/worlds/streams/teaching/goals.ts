import { type Goal, type MissReason, whenIdle } from '#engine/curriculum/goal.ts';

const untilMs = 36_000;
const NO_CONSUMER_LEFT: MissReason = {
  id: 'no-consumers',
  presses: { min: 2 },
  afterMs: 1_500,
  isFinal: true,
  say: 'Both consumers have crashed, so there’s nobody left to take over.',
};

export const repeatThreeRecords: Goal = {
  say: 'Kill one consumer so that three records get processed twice.',
  start: { script: [], opensAtMs: 4_000, untilMs, actions: ['kill-consumer'] },
  commands: [{ do: 'crash' }],
  when: [{ figure: 'duplicates', min: 3 }],
  missReasons: [
    NO_CONSUMER_LEFT,
    {
      id: 'just-committed',
      latest: { do: 'crash' },
      afterMs: 2_000,
      say: 'That consumer had processed fewer than three records since its last commit.',
    },
    whenIdle(12_000, 'No consumer has crashed, so each record is processed once.'),
  ],
  missTitle: 'Fewer than three records were processed twice.',
  hint: 'Wait until one consumer has at least three ticked records, then kill it before its markers move.',
  solution: 'Press *Kill a consumer* a few seconds after a commit, and wait for the rebalance.',
};

export const loseARecord: Goal = {
  say: 'Kill a consumer so that a record gets lost.',
  start: { parameters: { itemCount: 0 }, script: [], untilMs, actions: ['kill-consumer'] },
  commands: [{ do: 'crash' }],
  // The loss shows once the next owner has started.
  when: [
    { figure: 'lost', min: 1 },
    { figure: 'rebalances', min: 1 },
    { figure: 'rebalancing', max: 0 },
  ],
  missReasons: [
    NO_CONSUMER_LEFT,
    {
      id: 'batch-done',
      latest: { do: 'crash' },
      afterMs: 2_000,
      say: 'That consumer had already processed every record that it had committed.',
    },
    whenIdle(14_000, 'No consumer has crashed, so each committed record gets processed.'),
  ],
  missTitle: 'Every committed record was processed.',
  hint: 'Kill one consumer while a record to the left of its marker hasn’t reached the album yet.',
  solution: 'Press *Kill a consumer* just after a marker has jumped, and wait for the rebalance.',
};

export const wakeAZombie: Goal = {
  say: 'Get a record processed twice, without a crash.',
  start: { script: [], opensAtMs: 4_000, untilMs, actions: ['pause-consumer'] },
  commands: [{ do: 'pause' }],
  when: [
    { figure: 'duplicates', min: 1 },
    { figure: 'refusedCommits', min: 1 },
  ],
  missReasons: [
    {
      id: 'no-record',
      presses: { min: 1, max: 1 },
      afterMs: 2_000,
      say: 'That consumer wasn’t working on a record when it froze.',
    },
    {
      id: 'no-zombie',
      latest: { do: 'pause' },
      afterMs: 2_000,
      say: 'After this freeze, there’s no replaced consumer with a record left to finish.',
    },
    whenIdle(12_000, 'Both consumers are still sending heartbeats, so neither gets replaced.'),
  ],
  missTitle: 'No replaced consumer repeated a record.',
  hint: 'Freeze just one consumer while it’s working on a record. The other will take over before it wakes up.',
  solution: 'Press *Freeze a consumer* once, while one has a record. Wait until it wakes up.',
};
