import type { Choice } from '#engine/curriculum/choice.ts';
import type { LeaderElectionPresetId } from '../library/index.ts';
import { duplicates, overlapBesideDrift, staleWrite, staleWriteAfterDeadline } from './evidence.ts';

const twoLeadersFor = 'Two leaders for {metric.splitBrainMs}';
const jobsAssignedTwice = { figure: 'jobsAssignedTwice', min: 3 } as const;

export const keepOneLeader: Choice<LeaderElectionPresetId> = {
  problem: 'naive-heartbeat',
  question: 'The leader is cut off but keeps working. Which change prevents a second leader?',
  say: 'Ask another service who may lead',
  result: 'Leaders didn’t overlap',
  rightAt: 1,
  wrong: [
    {
      say: 'Let the standbys wait longer to take over',
      set: { strategy: 'heartbeat', failureTimeoutMs: 6_000 },
      failsWhen: jobsAssignedTwice,
      result: 'Two leaders, later',
      because:
        'The links stay cut for longer than the timeout, so a standby just takes over later. The old leader still doesn’t know that it’s been replaced.',
      rightWhen: 'This change helps when heartbeats are only late.',
      evidence: duplicates,
    },
    {
      say: 'Have the leader send extra heartbeats',
      set: { strategy: 'heartbeat', heartbeatIntervalMs: 250 },
      failsWhen: jobsAssignedTwice,
      result: 'Two leaders',
      because:
        'Heartbeats can’t cross a cut link, however many the leader sends. A standby still takes over, and nothing makes the old leader stop.',
      rightWhen: 'This change helps when an occasional heartbeat gets lost.',
      evidence: duplicates,
    },
  ],
};

/** The overlap is over, so its whole length is known. */
const afterOverlap = { promise: 'atMostOneLeader', is: 'broken', figure: 'leadersNow', max: 1 } as const;

export const tolerateASlowClock: Choice<LeaderElectionPresetId> = {
  problem: 'drift',
  question: 'A slow clock makes the leader step down too late. Which change prevents two leaders?',
  say: 'Lengthen only the lease',
  result: 'Leaders didn’t overlap',
  rightAt: 2,
  wrong: [
    {
      say: 'Leave less time between renewals',
      set: { leaseDurationMs: 4_000, retryPeriodMs: 250 },
      failsWhen: afterOverlap,
      result: twoLeadersFor,
      because:
        'Renewals can’t cross the cut link, however many the leader sends. The two leaders overlapped for less time, but jobs were still assigned twice.',
      rightWhen: 'This change helps when an occasional renewal gets lost.',
      evidence: overlapBesideDrift,
    },
    {
      say: 'Lengthen the lease and the deadline alike',
      set: { leaseDurationMs: 8_000, renewDeadlineMs: 5_000 },
      failsWhen: afterOverlap,
      result: twoLeadersFor,
      because:
        'Doubling both leaves their ratio the same, and that ratio decides how slow a clock can safely be. The slow clock now has twice as long to fall behind.',
      rightWhen: 'This change helps when the lock service answers renewals too slowly.',
      evidence: overlapBesideDrift,
    },
  ],
};

const staleWriteAccepted = { figure: 'staleWritesAccepted', min: 1 } as const;

export const refuseStaleWrites: Choice<LeaderElectionPresetId> = {
  problem: 'paused-zombie',
  question: 'A replaced leader wakes up and writes. Which change prevents the damage?',
  say: 'Let storage refuse older leaders',
  result: 'Write refused',
  rightAt: 0,
  wrong: [
    {
      say: 'Check the lease before each write',
      set: { storageChecksTokens: false, leaderChecksBeforeWrite: true },
      failsWhen: staleWriteAccepted,
      result: 'Write accepted',
      concept: 'Check-then-write race',
      because:
        'The check passed, and then the leader froze. That can happen between any check and its write, so the leader can’t prevent this [race](race-conditions) by itself.',
      evidence: staleWrite,
    },
    {
      say: 'Make the leader step down earlier',
      set: { storageChecksTokens: false, renewDeadlineMs: 1_500 },
      failsWhen: staleWriteAccepted,
      result: 'Write accepted',
      because:
        'A frozen leader can’t step down, because it isn’t running. It wakes up in the middle of its write and only sees its deadline afterwards.',
      rightWhen: 'This change helps when a leader’s clock is slow.',
      evidence: staleWriteAfterDeadline,
    },
  ],
};
