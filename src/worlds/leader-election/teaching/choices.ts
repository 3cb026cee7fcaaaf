import type { Choice } from '../../../curriculum/choice.ts';
import { duplicates, overlapBesideDrift, staleWrite, staleWriteAfterDeadline } from './evidence.ts';

const twoLeadersFor = 'Two led for {metric.splitBrainMs}';
const jobsAssignedTwice = { figure: 'jobsAssignedTwice', min: 3 } as const;

export const keepOneLeader: Choice = {
  problem: 'naive-heartbeat',
  question: 'The leader is cut off, but keeps working. Which change prevents a second leader?',
  say: 'Ask another service who may lead',
  result: 'Never two leaders',
  rightAt: 1,
  wrong: [
    {
      say: 'Let the standbys wait longer to take over',
      set: { strategy: 'heartbeat', failureTimeoutMs: 6_000 },
      failsWhen: jobsAssignedTwice,
      result: 'Two leaders, later',
      because:
        'The links stay cut for longer than any timeout. The standby takes over later, and the old leader still doesn’t know.',
      rightWhen: 'This change helps when heartbeats are only late.',
      evidence: duplicates,
    },
    {
      say: 'Have the leader send extra heartbeats',
      set: { strategy: 'heartbeat', heartbeatIntervalMs: 250 },
      failsWhen: jobsAssignedTwice,
      result: 'Two leaders',
      because: 'No heartbeat crosses a broken link, however many the leader sends. Nothing makes the old leader stop.',
      rightWhen: 'This change helps when single heartbeats get lost.',
      evidence: duplicates,
    },
  ],
};

/** The overlap is over, so its whole length is known. */
const afterOverlap = { promise: 'atMostOneLeader', is: 'broken', figure: 'leadersNow', max: 1 } as const;

export const tolerateASlowClock: Choice = {
  problem: 'drift',
  question: 'The slow leader steps down too late. Which change keeps the two leaders apart?',
  say: 'Lengthen only the lease',
  result: 'Never two leaders',
  rightAt: 2,
  wrong: [
    {
      say: 'Leave less time between renewals',
      set: { leaseDurationMs: 4_000, retryPeriodMs: 250 },
      failsWhen: afterOverlap,
      result: twoLeadersFor,
      because:
        'No renewal crosses the broken link, however many the leader sends. The overlap is shorter in this run, but jobs were still assigned twice.',
      rightWhen: 'This change helps when single renewals get lost.',
      evidence: overlapBesideDrift,
    },
    {
      say: 'Lengthen the lease and the deadline alike',
      set: { leaseDurationMs: 8_000, renewDeadlineMs: 5_000 },
      failsWhen: afterOverlap,
      result: twoLeadersFor,
      because:
        'Both are doubled, so their ratio is the same, and that is the margin. The slow clock now has twice as long to fall behind.',
      rightWhen: 'This change helps when a slow lock service costs healthy leaders their lease.',
      evidence: overlapBesideDrift,
    },
  ],
};

const staleWriteAccepted = { figure: 'staleWritesAccepted', min: 1 } as const;

export const refuseStaleWrites: Choice = {
  problem: 'paused-zombie',
  question: 'A paused leader resumes, and finishes its write. Which change keeps it out of storage?',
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
        'The check passed, and then came the pause. A pause fits between any check and its write, so the sender can’t close this [race](race-conditions).',
      evidence: staleWrite,
    },
    {
      say: 'Make the leader step down earlier',
      set: { storageChecksTokens: false, renewDeadlineMs: 1_500 },
      failsWhen: staleWriteAccepted,
      result: 'Write accepted',
      because:
        'A paused process can’t step down, because it doesn’t run. It resumes in the middle of its write, and sees its deadline only afterwards.',
      rightWhen: 'This change helps when a leader’s clock is slow.',
      evidence: staleWriteAfterDeadline,
    },
  ],
};
