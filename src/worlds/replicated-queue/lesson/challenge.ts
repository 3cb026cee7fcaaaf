import { type Challenge, type Check, figure, isKept } from '../../../lessons/challenge.ts';
import type { ReplicatedQueue } from '../types.ts';

/** At most this many terms may begin in a run: the first, one for what happens in it, and one that was split. */
const termsMost = 3;
/** How long nobody may lead in total: the first election, the one after the crash, and one split vote. */
const leaderlessMostMs = 1000;
/** How many jobs the three runs with lost messages submit. */
const submitted = 6;

const noAcknowledgedJobIsLost: Check = {
  sentence: 'Nothing that a client was told is lost.',
  met: (result) => isKept(result, 'noAcknowledgedJobLost'),
};
const fewTerms: Check = {
  sentence: `At most ${termsMost} terms begin.`,
  met: (result) => figure(result, 'termsStarted') <= termsMost,
};

export const challenge: Challenge = {
  lesson: '04-consensus',
  choices: ['electionTimeoutMinMs', 'electionTimeoutMaxMs', 'heartbeatIntervalMs', 'preVote', 'delivery', 'readMode'],
  // How someone might start who wants everything to be fast.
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
        { sentence: 'Writes are committed.', met: (result) => figure(result, 'commits') > 0 },
        noAcknowledgedJobIsLost,
      ],
    },
    {
      preset: 'kill-the-leader-scripted',
      title: 'The crash',
      untilMs: 2500,
      checks: [
        {
          sentence: `In total, nobody leads for at most ${leaderlessMostMs / 1000} s, including the first election.`,
          met: (result) => figure(result, 'leaderlessMs') <= leaderlessMostMs,
        },
        noAcknowledgedJobIsLost,
      ],
    },
    {
      preset: 'disruptive',
      title: 'The return',
      untilMs: 2000,
      checks: [fewTerms],
    },
    {
      preset: 'at-least-once',
      title: 'The lost messages',
      untilMs: 3000,
      checks: [
        {
          sentence: `All ${submitted} jobs are done.`,
          met: (result) => figure(result, 'jobsDone') >= submitted,
        },
        {
          sentence: 'None is done twice.',
          met: (result) => figure(result, 'jobsDoneTwice') === 0 && isKept(result, 'eachJobTakesEffectOnce'),
        },
      ],
    },
    {
      preset: 'stale-read',
      title: 'The old leader',
      untilMs: 2700,
      // A client that asks elsewhere in time, and moments far enough apart for an election whose votes were split.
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
          sentence: 'No client gets an outdated value.',
          met: (result) => isKept(result, 'linearizable'),
        },
      ],
    },
  ],
  // The network becomes less even and the disks slower.
  roughConditions: { linkJitterMs: 24, diskSyncMs: 5 },
  runCount: 100,
} satisfies Challenge<ReplicatedQueue>;
