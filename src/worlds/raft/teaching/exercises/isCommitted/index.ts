import { capitalize, formatList } from '#common/utils/text.ts';
import type { CheckFailure } from '#engine/narration/entries.ts';
import { formatEntryTime, getEntriesOfKind } from '#engine/narration/entries.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { type Exercise, type ExerciseTestCase, parseRuleVersions } from '../../../../common/exercises/exercise.ts';
import type { RuleCall } from '../../../../common/exercises/ruleCall.ts';
import { IS_COMMITTED, type IsCommittedQuestion } from '../../../model/protocol/rules.ts';
import type { RaftRun, RaftTraceEntry, ReplicatedQueue } from '../../../model/types.ts';
import { committedEntryLost, createRandomFaultsCheck } from '../committedEntryLost.ts';
import * as versions from './versions.ts';
import text from './versions.ts?raw';

type CommitCall = RuleCall<IsCommittedQuestion, boolean>;

const MIN_COMMITS = 5;

/** Finds the first entry that was never committed, although every running server had it. */
function findStalledWrite(run: RaftRun): CheckFailure | undefined {
  const committed = Math.max(0, ...getEntriesOfKind(run, 'committed').map(({ data }) => data.to));
  if (committed >= MIN_COMMITS) return undefined;
  const index = committed + 1;
  const copied = new Map<Address, RaftTraceEntry>();
  for (const entry of getEntriesOfKind(run, 'messageDelivered')) {
    const { from, message: reply } = entry.data;
    const hasEntry = reply.kind === 'appendEntriesReply' && reply.success && reply.matchIndex >= index;
    if (hasEntry && !copied.has(from)) copied.set(from, entry);
  }
  const last = [...copied.values()].at(-1)!;
  const crashed = formatList(getEntriesOfKind(run, 'crashed').map(({ address }) => formatAddress(address)));
  // The + 1 is the leader's own copy.
  const because = `Entry ${index} was on ${copied.size + 1} of ${run.scenario.parameters.servers} servers ${formatEntryTime(last)}, but it was never committed. ${capitalize(crashed)} had crashed.`;
  return { atMicros: last.atMicros, because };
}

const getMajority = (servers: number): number => Math.floor(servers / 2) + 1;

/**
 * Judges the decision instead of waiting for a lost entry. Exactly half of a cluster still overlaps every majority of
 * voters, so no election loses that entry. But it has one copy fewer than Raft promises.
 */
function findCommitWithoutMajority(_: RaftRun, calls: readonly CommitCall[]): CheckFailure | undefined {
  const call = calls.find(
    ({ question: { entry, cluster }, answer }) => answer && entry.copies < getMajority(cluster.servers),
  );
  if (call === undefined) return undefined;
  const { entry, cluster } = call.question;
  const because = `Your rule committed an entry ${formatEntryTime(call)}, when it was on only ${entry.copies} of ${cluster.servers} servers. A majority is more than half: ${getMajority(cluster.servers)}.`;
  return { atMicros: call.atMicros, because };
}

/** Only a bare majority runs. Each size starts in another term. */
const BARE_MAJORITY_CASES = [3, 4, 6, 7].map(
  (servers): ExerciseTestCase<ReplicatedQueue> => ({
    id: `${servers}-servers`,
    label: `Only ${getMajority(servers)} of ${servers} servers run`,
    preset: 'kill-the-leader-scripted',
    untilMs: 1_200,
    parameters: { servers },
    start: { terms: servers },
    script: [
      ...Array.from({ length: servers - getMajority(servers) }, (_, index) => ({
        atMs: 0,
        do: 'crash' as const,
        target: `server-${getMajority(servers) + index + 1}`,
      })),
      { atMs: 20, do: 'elect', target: 'server-1' },
    ],
  }),
);
const BARE_MAJORITY_IDS = BARE_MAJORITY_CASES.map(({ id }) => id);

export const isCommitted: Exercise<ReplicatedQueue> = {
  id: 'is-committed',
  workshop: 4,
  rule: IS_COMMITTED.name,
  validateDecision: IS_COMMITTED.validate,
  api: [
    { signature: 'entry.copies', description: 'how many servers have it on disk, including you' },
    { signature: 'entry.term', description: 'the term in which it was written' },
    { signature: 'cluster.servers', description: 'how many servers there are' },
    { signature: 'cluster.term', description: 'the term that you lead' },
  ],
  question: 'When is an entry safe?',
  task: 'You lead a cluster of three to seven servers. Write the rule that decides when an entry is committed. It must be on a majority, but is that enough to tell the client it’s done?',
  stressTestLesson:
    'Even the unsafe rule “a majority has it” can survive random faults, because it only fails after several crashes and elections at exactly the right moments. Raft’s authors had to construct that run, which is their Figure 8.',
  ...parseRuleVersions(versions, text, IS_COMMITTED.name),
  multipleChoiceIds: ['half-rounded-down', 'solution', 'all-servers', 'starter'],
  testCases: [
    { id: 'old-entry', label: 'An entry of an old term', preset: 'figure-8', untilMs: 650 },
    {
      id: 'crash',
      label: 'The leader crashes',
      preset: 'kill-the-leader-scripted',
      untilMs: 3_000,
      stressParameters: { linkJitterMs: 10 },
    },
    {
      id: 'one-down',
      label: 'One server has crashed',
      preset: 'kill-the-leader-scripted',
      untilMs: 2_600,
      script: [
        { atMs: 20, do: 'elect', target: 'server-1' },
        { atMs: 100, do: 'crash', target: 'server-5' },
      ],
      stressParameters: { linkJitterMs: 10 },
    },
    ...BARE_MAJORITY_CASES,
  ],
  checks: [
    {
      id: 'committed-stays',
      title: 'Committed entries stay',
      testCases: ['old-entry'],
      findFailure: committedEntryLost,
    },
    {
      id: 'survives-a-crash',
      title: 'Entries survive a leader crash',
      testCases: ['crash'],
      findFailure: committedEntryLost,
    },
    {
      id: 'writes-go-on',
      title: 'Writes continue while a majority is up',
      testCases: ['one-down', ...BARE_MAJORITY_IDS],
      findFailure: findStalledWrite,
    },
    {
      id: 'needs-a-majority',
      title: 'Nothing is committed without a majority',
      testCases: ['one-down', ...BARE_MAJORITY_IDS],
      findFailure: findCommitWithoutMajority,
    },
  ],
  randomFaults: createRandomFaultsCheck(committedEntryLost),
  hints: [
    { checkId: 'committed-stays', text: 'Entry 2 is x = 1. How many servers have it when it’s overwritten?' },
    { checkId: 'committed-stays', text: 'Which server overwrites it, and why could that server win the election?' },
    {
      checkId: 'committed-stays',
      text: 'In which term was x = 1 written? Which term is the leader in when it counts the copies?',
    },
    { checkId: 'needs-a-majority', text: 'In a cluster of four, how many servers make a majority?' },
  ],
};
