import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import type { CheckFailure } from '#engine/narration/entries.ts';
import { formatEntryTime, getEntriesOfKind } from '#engine/narration/entries.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { type Exercise, type ExerciseTestCase, parseRuleVersions } from '../../../../common/exercises/exercise.ts';
import { getCallsUntil, withMistake } from '../../../../common/exercises/ruleCall.ts';
import { GRANT_VOTE } from '../../../model/protocol/rules.ts';
import type { RaftRun, RaftTraceEntry, ReplicatedQueue } from '../../../model/types.ts';
import { committedEntryLost, createRandomFaultsCheck } from '../committedEntryLost.ts';
import { describeNeedlessRefusal, describeSecondVote, describeVoteForStaleLog, type VoteCall } from './mistakes.ts';
import * as versions from './versions.ts';
import text from './versions.ts?raw';

/** Enough time for ten elections. */
const MAX_LEADERLESS_MICROS = 1_000_000;

/** Finds two servers that were elected in the same term. */
function findSecondLeader(run: RaftRun, calls: readonly VoteCall[]): CheckFailure | undefined {
  const firstByTerm = new Map<number, RaftTraceEntry<'leaderElected'>>();
  for (const second of getEntriesOfKind(run, 'leaderElected')) {
    const { term } = second.data;
    const first = firstByTerm.get(term);
    if (first === undefined) firstByTerm.set(term, second);
    else if (first.address !== second.address) {
      const [firstName, secondName] = [first, second].map(({ address }) => formatAddress(address));
      const voters = getVoters(run, first);
      const both = getVoters(run, second).filter((voter) => voters.includes(voter)).length;
      const because = `${capitalize(firstName!)} was elected in term ${term} ${formatEntryTime(first)}, and so was ${secondName}, ${formatEntryTime(second)}. ${both} of ${run.scenario.parameters.servers} servers voted for both.`;
      const { atMicros } = second;
      return withMistake({ atMicros, because }, describeSecondVote(getCallsUntil(calls, atMicros)));
    }
  }
  return undefined;
}

/** Includes the candidate, which votes for itself. */
const getVoters = (
  run: RaftRun,
  { address: candidate, data: { term } }: RaftTraceEntry<'leaderElected'>,
): readonly Address[] => [
  candidate,
  ...getEntriesOfKind(run, 'voteGranted')
    .filter(({ data }) => data.term === term && data.candidate === candidate)
    .map(({ address }) => address),
];

function findLongLeaderlessGap({ bands, scenario }: RaftRun, calls: readonly VoteCall[]): CheckFailure | undefined {
  const endMicros = scenario.untilMs * 1_000;
  const getDuration = ({ fromMicros, toMicros = endMicros }: (typeof bands)[number]) => toMicros - fromMicros;
  const gap = bands.find((band) => band.kind === 'nobody' && getDuration(band) > MAX_LEADERLESS_MICROS);
  if (gap === undefined) return undefined;
  const because = `There was no leader for ${formatMs(getDuration(gap) / 1_000)}, because no candidate got a majority.`;
  const atMicros = gap.fromMicros + MAX_LEADERLESS_MICROS;
  return withMistake({ atMicros, because }, describeNeedlessRefusal(getCallsUntil(calls, atMicros)));
}

function findLostEntry(run: RaftRun, calls: readonly VoteCall[]): CheckFailure | undefined {
  const failure = committedEntryLost(run);
  return failure && withMistake(failure, describeVoteForStaleLog(getCallsUntil(calls, failure.atMicros)));
}

const IDLE_CLUSTER = {
  clients: 1,
  workload: 'nothing',
  preVote: false,
  leaderStickiness: false,
  checkQuorum: false,
  electionTimeoutMinMs: 400,
  electionTimeoutMaxMs: 500,
} as const;

const STALE_SURVIVOR = 'server-3';

/**
 * The leader of three servers has crashed after committing `upToDate` with server 2. Each survivor needs the other's
 * vote. The stale one asks first, and must lose. Logs list their entries' terms.
 */
const createSurvivorsCase = (
  id: string,
  label: string,
  upToDate: string,
  stale: string,
): ExerciseTestCase<ReplicatedQueue> => ({
  id,
  label,
  preset: 'figure-7',
  untilMs: 1_200,
  parameters: { ...IDLE_CLUSTER, servers: 3 },
  start: {
    logs: { 'server-1': upToDate, 'server-2': upToDate, [STALE_SURVIVOR]: stale },
    terms: Number(upToDate.split(' ').at(-1)),
  },
  script: [
    { atMs: 0, do: 'crash', target: 'server-1' },
    { atMs: 20, do: 'elect', target: STALE_SURVIVOR },
    { atMs: 150, do: 'elect', target: 'server-2' },
  ],
  stressParameters: { linkJitterMs: 10 },
});

const SURVIVORS_CASES = [
  createSurvivorsCase('newer-shorter', 'A newer log is shorter', '1 2', '1 1 1 1 1 1 1 1 1 1 1 1'),
  createSurvivorsCase('newer-as-long', 'A newer log is just as long', '1 4 6', '1 4 5'),
  createSurvivorsCase('newer-longer', 'A newer log is longer', '1 1 4 4', '1 1'),
  createSurvivorsCase('one-entry-more', 'A log has one more entry', '1 3 3 3 3', '1 3 3 3'),
];

function findWrongSurvivor(run: RaftRun, calls: readonly VoteCall[]): CheckFailure | undefined {
  const [elected] = getEntriesOfKind(run, 'leaderElected');
  if (elected?.address !== STALE_SURVIVOR) return findLongLeaderlessGap(run, calls);
  const { atMicros } = elected;
  const because = `${capitalize(formatAddress(STALE_SURVIVOR))} was elected ${formatEntryTime(elected)}, without an entry that the last leader had stored on a majority.`;
  return withMistake({ atMicros, because }, describeVoteForStaleLog(getCallsUntil(calls, atMicros)));
}

/** Each server asks first once, and no winner stands in the next election. */
const RIVALS = [
  [5, 4],
  [3, 2],
  [1, 5],
  [4, 3],
  [2, 1],
];

/** Two candidates with the same log ask a voter that is behind both, which is no reason for a second vote. */
const createLaggingVoterCase = (id: string, label: string, log: string): ExerciseTestCase<ReplicatedQueue> => ({
  id,
  label,
  preset: 'figure-7',
  untilMs: 300,
  parameters: { ...IDLE_CLUSTER, servers: 3, linkJitterMs: 0 },
  start: { logs: { 'server-1': log, 'server-2': log, 'server-3': '1' }, terms: 2 },
  script: [
    { atMs: 20, do: 'elect', target: 'server-1' },
    { atMs: 22, do: 'elect', target: 'server-2' },
  ],
});

const LAGGING_VOTER_CASES = [
  createLaggingVoterCase('two-newer', 'Two candidates have newer logs', '1 2'),
  createLaggingVoterCase('two-longer', 'Two candidates have longer logs', '1 1'),
];

export const grantVote: Exercise<ReplicatedQueue> = {
  id: 'grant-vote',
  workshop: 4,
  rule: GRANT_VOTE.name,
  validateDecision: GRANT_VOTE.validate,
  api: [
    { signature: 'candidate.name', type: 'string', description: "'server-3'" },
    { signature: 'candidate.lastIndex', description: 'the index of its last entry' },
    { signature: 'candidate.lastTerm', description: 'the term of its last entry' },
    { signature: 'me.votedFor', type: 'string | null', description: 'the server you voted for in this term, or null' },
    { signature: 'me.lastIndex', description: 'the index of your last entry' },
    { signature: 'me.lastTerm', description: 'the term of your last entry' },
  ],
  question: 'Who gets your vote?',
  task: 'You’re a server, and a candidate asks for your vote. Return true to grant it. If you always say yes, two servers can both win. Voting for the wrong log loses data, but refusing the right one can leave you without a leader.',
  stressTestLesson:
    'A safety rule has to pass every run. If it only passes most of them, it will occasionally lose data.',
  ...parseRuleVersions(versions, text, GRANT_VOTE.name),
  multipleChoiceIds: ['longer-log', 'length-first', 'any-log', 'solution'],
  testCases: [
    {
      id: 'two-candidates',
      label: 'Two servers ask at the same time',
      preset: 'split-vote',
      untilMs: 1_500,
      script: [
        { atMs: 20, do: 'elect', target: 'server-1' },
        { atMs: 22, do: 'elect', target: 'server-3' },
      ],
      stressParameters: { linkJitterMs: 10 },
    },
    {
      id: 'return',
      label: 'A server returns',
      preset: 'kill-the-leader-scripted',
      untilMs: 3_000,
      parameters: { preVote: false },
      script: [
        { atMs: 20, do: 'elect', target: 'server-1' },
        { atMs: 400, do: 'crash', target: 'server-5' },
        { atMs: 1_000, do: 'restart', target: 'server-5' },
        { atMs: 1_005, do: 'crash', target: 'leader' },
        { atMs: 1_010, do: 'elect', target: 'server-5' },
      ],
      stressParameters: { linkJitterMs: 10 },
    },
    {
      id: 'long-old-log',
      label: 'A long old log',
      preset: 'figure-7',
      untilMs: 700,
      parameters: { ...IDLE_CLUSTER, servers: 5 },
      start: {
        logs: {
          'server-1': '1 1 3',
          'server-2': '1 1 3',
          'server-3': '1 1 3',
          'server-4': '1 1',
          'server-5': '1 1 2 2 2 2 2',
        },
        terms: 3,
      },
      script: [
        { atMs: 5, do: 'cut', from: 'server-1', to: 'server-5' },
        { atMs: 5, do: 'cut', from: 'server-1', to: 'server-4' },
        { atMs: 20, do: 'elect', target: 'server-1' },
        { atMs: 130, do: 'write', client: 'client-1', key: 'x', value: 1 },
        { atMs: 230, do: 'crash', target: 'server-1' },
        { atMs: 240, do: 'elect', target: 'server-5' },
        { atMs: 300, do: 'elect', target: 'server-5' },
      ],
      stressParameters: { linkJitterMs: 6 },
    },
    {
      id: 'rivals',
      label: 'Five close elections',
      preset: 'split-vote',
      untilMs: 800,
      parameters: { ...IDLE_CLUSTER, linkJitterMs: 0 },
      script: RIVALS.flatMap(([first, second], round) => [
        { atMs: 20 + 150 * round, do: 'elect', target: `server-${first}` },
        { atMs: 22 + 150 * round, do: 'elect', target: `server-${second}` },
      ]),
    },
    ...LAGGING_VOTER_CASES,
    ...SURVIVORS_CASES,
  ],
  checks: [
    {
      id: 'one-leader',
      title: 'One leader per term',
      testCases: ['two-candidates', 'rivals', ...LAGGING_VOTER_CASES.map(({ id }) => id)],
      findFailure: findSecondLeader,
    },
    {
      id: 'survives-a-return',
      title: 'A returning server causes no trouble',
      testCases: ['return'],
      findFailure: (run, calls: readonly VoteCall[]) => findLostEntry(run, calls) ?? findLongLeaderlessGap(run, calls),
    },
    {
      id: 'survives-a-long-old-log',
      title: 'Nothing is lost to a long old log',
      testCases: ['long-old-log'],
      findFailure: findLostEntry,
    },
    {
      id: 'elects-a-survivor',
      title: 'Two survivors elect the right leader',
      testCases: SURVIVORS_CASES.map(({ id }) => id),
      findFailure: findWrongSurvivor,
    },
  ],
  randomFaults: createRandomFaultsCheck(
    (run, calls: readonly VoteCall[]) => findSecondLeader(run, calls) ?? findLostEntry(run, calls),
  ),
  hints: [
    { checkId: 'one-leader', text: 'Look at server 2’s votes in term 1. How many candidates did it vote for?' },
    { checkId: 'survives-a-return', text: 'Server 5 was away for a while. Which entries is it missing?' },
    {
      checkId: 'survives-a-long-old-log',
      text: 'Server 5 has the longest log, but it ends in term 2. Which log has the entries that a majority stored most recently?',
    },
    {
      checkId: 'elects-a-survivor',
      text: 'One log is newer, and the other is longer. Compare the lengths only if the last terms are equal.',
    },
  ],
};
