import { formatExactMs } from '#common/format/duration.ts';
import { type Challenge, type Check, invariantHeld } from '#engine/curriculum/challenge.ts';
import { getRunMetric } from '../../registry/runMetric.ts';
import type { ReplicatedQueuePresetId } from '../library/index.ts';
import type { ReplicatedQueue } from '../model/types.ts';

/** Allows for the first term, one for the scenario's fault, and one split vote. */
const MAX_TERMS = 3;
/** Allows for the first election, the one after the crash, and one split vote. */
const MAX_LEADERLESS_MS = 1000;
/** How many jobs the scenarios with lost messages submit. */
const SUBMITTED_JOBS = 6;

const noAcknowledgedJobIsLost: Check = {
  sentence: 'No acknowledged job is lost.',
  met: (result) => invariantHeld(result, 'noAcknowledgedJobLost'),
};
const fewTerms: Check = {
  sentence: `At most ${MAX_TERMS} terms begin.`,
  met: (result) => getRunMetric(result, 'termsStarted') <= MAX_TERMS,
};

export const challenge: Challenge = {
  lesson: '04-consensus',
  choices: ['electionTimeoutMinMs', 'electionTimeoutMaxMs', 'heartbeatIntervalMs', 'preVote', 'delivery', 'readMode'],
  // A likely first attempt: everything as fast as possible.
  start: {
    electionTimeoutMinMs: 25,
    electionTimeoutMaxMs: 50,
    heartbeatIntervalMs: 20,
    preVote: false,
    delivery: 'atLeastOnce',
    readMode: 'leaderLocal',
  },
  goals: [
    {
      preset: 'too-tight',
      title: 'The slow network',
      untilMs: 2500,
      checks: [
        fewTerms,
        { sentence: 'Writes are committed.', met: (result) => getRunMetric(result, 'commits') > 0 },
        noAcknowledgedJobIsLost,
      ],
    },
    {
      preset: 'kill-the-leader-scripted',
      title: 'The crash',
      untilMs: 2500,
      checks: [
        {
          sentence: `The total time without a leader is at most ${formatExactMs(MAX_LEADERLESS_MS)}, including the first election.`,
          met: (result) => getRunMetric(result, 'leaderlessMs') <= MAX_LEADERLESS_MS,
        },
        noAcknowledgedJobIsLost,
      ],
    },
    {
      preset: 'disruptive',
      title: 'The returning server',
      untilMs: 2000,
      checks: [fewTerms],
    },
    {
      preset: 'at-least-once',
      title: 'The lost messages',
      untilMs: 3000,
      checks: [
        {
          sentence: `All ${SUBMITTED_JOBS} jobs are done.`,
          met: (result) => getRunMetric(result, 'jobsDone') >= SUBMITTED_JOBS,
        },
        {
          sentence: 'There are no duplicates.',
          met: (result) =>
            getRunMetric(result, 'jobsDoneTwice') === 0 && invariantHeld(result, 'eachJobTakesEffectOnce'),
        },
      ],
    },
    {
      preset: 'stale-read',
      title: 'The old leader',
      untilMs: 2700,
      // The short timeout lets the client try another server in time, and the steps are far enough apart to allow for a
      // split vote.
      changes: { clientTimeoutMs: 200 },
      script: [
        { atMs: 20, do: 'elect', target: 'server-1' },
        { atMs: 300, do: 'write', client: 'client-1', key: 'x', value: 1 },
        { atMs: 400, do: 'write', client: 'client-2', key: 'y', value: 1 },
        { atMs: 650, do: 'partition', sides: [['server-1', 'server-5', 'client-1'], ['rest']] },
        { atMs: 1400, do: 'write', client: 'client-2', key: 'x', value: 2 },
        { atMs: 2300, do: 'read', client: 'client-1', key: 'x', at: 'old-leader' },
      ],
      checks: [
        {
          sentence: 'No client gets a stale read.',
          met: (result) => invariantHeld(result, 'linearizable'),
        },
      ],
    },
  ],
  // More network jitter, and slower disks.
  roughConditions: { linkJitterMs: 24, diskSyncMs: 5 },
  runCount: 100,
} satisfies Challenge<ReplicatedQueue, ReplicatedQueuePresetId>;
