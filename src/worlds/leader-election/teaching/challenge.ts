import { formatExactMs } from '#common/format/duration.ts';
import { type Challenge, type Check, invariantHeld } from '#engine/curriculum/challenge.ts';
import { getRunMetric } from '../../registry/runMetric.ts';
import type { LeaderElectionPresetId } from '../library/index.ts';
import type { LeaderElection } from '../model/types.ts';

/*
 * Limits on a run's total leaderless time, including the first election. In rough conditions the settings from the
 * facilitator notes need at most 9.5 s, 4 s and 4.5 s. A lease twice as long needs 12 s after a crash, and a shutdown
 * without a release at least 7 s.
 */
const MAX_LEADERLESS_AFTER_CRASH_MS = 10_500;
const MAX_LEADERLESS_AFTER_STOP_MS = 5_000;
const MAX_LEADERLESS_WITH_LOSS_MS = 6_000;

const leaderlessAtMost = (maxMs: number): Check => ({
  sentence: `The total time without a leader is at most ${formatExactMs(maxMs)}, including the first election.`,
  met: (result) => getRunMetric(result, 'leaderlessMs') <= maxMs,
});
const neverTwoLeaders: Check = {
  sentence: 'There are never two leaders at the same time.',
  met: (result) => invariantHeld(result, 'atMostOneLeader'),
};
const noJobIsLost: Check = { sentence: 'No job is lost.', met: (result) => invariantHeld(result, 'noJobLost') };

export const challenge: Challenge = {
  lesson: '03-leader-election',
  choices: ['leaseDurationMs', 'renewDeadlineMs', 'retryPeriodMs', 'releasesOnStop', 'storageChecksTokens'],
  // A likely first attempt: minimal waiting, and no fencing.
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
      checks: [leaderlessAtMost(MAX_LEADERLESS_AFTER_CRASH_MS), neverTwoLeaders, noJobIsLost],
    },
    {
      preset: 'hand-over',
      title: 'The deployment',
      untilMs: 20_000,
      // Only the clean shutdown: the first goal covers the crash.
      script: [{ atMs: 3000, do: 'stop', target: 'leader' }],
      checks: [leaderlessAtMost(MAX_LEADERLESS_AFTER_STOP_MS), neverTwoLeaders],
    },
    {
      preset: 'drift',
      title: 'The slow clock',
      untilMs: 25_000,
      // At half speed there are settings that work; at the library scenario's clock rate they would take too long to
      // find.
      script: [
        { atMs: 0, do: 'skew', target: 'coordinator-1', ratePpm: 500_000 },
        { atMs: 2000, do: 'cut', from: 'coordinator-1', to: 'lock-service' },
      ],
      checks: [neverTwoLeaders],
    },
    {
      preset: 'paused-zombie',
      title: 'The freeze',
      untilMs: 20_000,
      checks: [
        {
          sentence: 'No write is accepted after a newer leader’s.',
          met: (result) => invariantHeld(result, 'noStaleWriteAccepted'),
        },
      ],
    },
    {
      preset: 'timeout-too-short',
      title: 'The unreliable network',
      untilMs: 40_000,
      // Use the lease strategy like the other goals, and random message loss instead of scripted delays.
      changes: { strategy: 'lease', messageLossProbability: 0.03 },
      script: [],
      checks: [leaderlessAtMost(MAX_LEADERLESS_WITH_LOSS_MS)],
    },
  ],
  // More network jitter, and a slower disk at the lock service.
  roughConditions: { linkJitterMs: 60, lockServiceDiskSyncMs: 30 },
  runCount: 100,
} satisfies Challenge<LeaderElection, LeaderElectionPresetId>;
