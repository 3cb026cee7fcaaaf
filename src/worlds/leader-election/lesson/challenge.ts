import { type Challenge, type Check, figure, isKept } from '../../../lessons/challenge.ts';
import type { LeaderElection } from '../types.ts';

/*
 * The longest total time without a leader in a run, including the first election. In rough conditions the settings in the notes need
 * at most 9.5 s, 4 s and 4.5 s. A lease twice as long needs 12 s after a crash, and a shutdown without a release at least 7 s.
 */
const crashLeaderlessMostMs = 10_500;
const stopLeaderlessMostMs = 5_000;
const unevenLeaderlessMostMs = 6_000;

const leaderlessAtMost = (mostMs: number): Check => ({
  sentence: `In total, nobody leads for at most ${mostMs / 1000} s, including the first election.`,
  met: (result) => figure(result, 'leaderlessMs') <= mostMs,
});
const neverTwo: Check = {
  sentence: 'There are never two leaders at once.',
  met: (result) => isKept(result, 'atMostOneLeader'),
};
const noJobIsLost: Check = { sentence: 'No job is lost.', met: (result) => isKept(result, 'noJobLost') };

export const challenge: Challenge = {
  lesson: '03-leader-election',
  choices: ['leaseDurationMs', 'renewDeadlineMs', 'retryPeriodMs', 'releasesOnStop', 'storageChecksTokens'],
  // A likely first try: as little waiting as possible, and full trust in the lease.
  start: {
    leaseDurationMs: 4000,
    renewDeadlineMs: 3800,
    retryPeriodMs: 1000,
    releasesOnStop: false,
    storageChecksTokens: false,
  },
  goals: [
    {
      preset: 'kill-the-coordinator-scripted',
      title: 'The crash',
      untilMs: 20_000,
      checks: [leaderlessAtMost(crashLeaderlessMostMs), neverTwo, noJobIsLost],
    },
    {
      preset: 'hand-over',
      title: 'The deployment',
      untilMs: 20_000,
      // The clean stop alone: the crash is the first situation.
      script: [{ atMs: 3000, do: 'stop', target: 'leader' }],
      checks: [leaderlessAtMost(stopLeaderlessMostMs), neverTwo],
    },
    {
      preset: 'drift',
      title: 'The slow clock',
      untilMs: 25_000,
      // At half speed there are settings that work; at the library scenario’s speed they would take too long to find.
      script: [
        { atMs: 0, do: 'skew', target: 'coordinator-1', ratePpm: 500_000 },
        { atMs: 2000, do: 'cut', from: 'coordinator-1', to: 'lock-service' },
      ],
      checks: [neverTwo],
    },
    {
      preset: 'paused-zombie',
      title: 'The pause',
      untilMs: 20_000,
      checks: [{ sentence: 'No late write is accepted.', met: (result) => isKept(result, 'noStaleWriteAccepted') }],
    },
    {
      preset: 'timeout-too-short',
      title: 'The unreliable network',
      untilMs: 40_000,
      // Judged by the lease, like the others; chance loses the messages, not the script.
      changes: { strategy: 'lease', messageLossProbability: 0.03 },
      script: [],
      checks: [leaderlessAtMost(unevenLeaderlessMostMs)],
    },
  ],
  // Messages become less even, and the lock service’s disk slower.
  roughConditions: { linkJitterMs: 60, lockServiceDiskSyncMs: 30 },
  runCount: 100,
} satisfies Challenge<LeaderElection>;
