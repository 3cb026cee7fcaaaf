import { capitalize } from '#common/utils/text.ts';
import type { CheckFailure } from '#engine/narration/entries.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { plainText, timeLink } from '#engine/narration/wording.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { type Exercise, parseRuleVersions } from '../../../../common/exercises/exercise.ts';
import { getCallsUntil, type RuleCall, withMistake } from '../../../../common/exercises/ruleCall.ts';
import { getToken } from '../../../explanations/entries.ts';
import { ACCEPT, type AcceptQuestion } from '../../../model/protocol/rules.ts';
import type { Entry, LeaderElection } from '../../../model/types.ts';
import * as versions from './versions.ts';
import text from './versions.ts?raw';

type WriteCall = RuleCall<AcceptQuestion, boolean>;

/** "At 13.8 s you accepted job 3 from coordinator 1" */
const describeWrite = (write: Entry<'writeAccepted' | 'writeRefused'>, verb: string): string =>
  `${capitalize(plainText(timeLink(write)))} you ${verb} job ${write.data.jobId} from ${formatAddress(write.data.from)}`;

function findStaleWrite({ entries }: RecordedRun<LeaderElection>): CheckFailure | undefined {
  let highest = 0;
  for (const write of entries) {
    if (write.kind !== 'writeAccepted') continue;
    const token = getToken(write);
    if (token < highest) {
      const because = `${describeWrite(write, 'accepted')} with fencing token ${token}. You had already accepted token ${highest}.`;
      return { atMicros: write.atMicros, because };
    }
    highest = token;
  }
  return undefined;
}

function describeRefusal({ question: { write, seen } }: WriteCall): string {
  const tokens = `Its fencing token was ${write.token}, and your highest was ${seen.highestToken}.`;
  const isClockBehind = write.writer !== seen.lastWriter && write.sentAt < seen.lastSentAt;
  return isClockBehind ? `${tokens} Its clock is behind the last writer’s.` : tokens;
}

/** Finds a refused write that carries the latest granted token, and so comes from the current leader. */
function findRefusedLeaderWrite(
  { entries }: RecordedRun<LeaderElection>,
  calls: readonly WriteCall[],
): CheckFailure | undefined {
  let newest = 0;
  for (const entry of entries) {
    if (entry.kind === 'leaseGranted') newest = getToken(entry);
    if (entry.kind !== 'writeRefused' || getToken(entry) !== newest) continue;
    const { atMicros } = entry;
    const because = `${describeWrite(entry, 'refused')}, which was the leader.`;
    const call = getCallsUntil(calls, atMicros).findLast(({ question }) => question.write.token === newest);
    return withMistake({ atMicros, because }, call && describeRefusal(call));
  }
  return undefined;
}

export const accept: Exercise<LeaderElection> = {
  id: 'accept',
  workshop: 3,
  rule: ACCEPT.name,
  validateDecision: ACCEPT.validate,
  api: [
    { signature: 'write.token', description: 'the fencing token: rises with every new leader' },
    { signature: 'write.writer', type: 'string', description: "'coordinator-1'" },
    { signature: 'write.sentAt', description: 'by the writer’s clock, in ms' },
    { signature: 'seen.highestToken', description: 'the highest fencing token that you accepted' },
    { signature: 'seen.lastWriter', type: 'string', description: 'the coordinator whose write you accepted last' },
    { signature: 'seen.lastSentAt', description: 'when that write was sent' },
  ],
  question: 'Whose write do you accept?',
  task: 'The old leader froze in the middle of a write and wakes up unaware that it’s been replaced. Write the rule that decides which writes storage accepts. You only see the writes, and the writers’ clocks may differ.',
  ...parseRuleVersions(versions, text, ACCEPT.name),
  multipleChoiceIds: ['solution', 'only-higher', 'same-writer', 'by-time'],
  testCases: [
    {
      id: 'paused',
      label: 'The leader was frozen',
      preset: 'paused-zombie',
      untilMs: 20_000,
      parameters: { itemCount: 12, idempotent: true },
      stressParameters: { linkJitterMs: 60, lockServiceDiskSyncMs: 30 },
    },
    {
      id: 'third-leader',
      label: 'The leader changes several times',
      preset: 'paused-zombie',
      untilMs: 36_000,
      parameters: { itemCount: 30, idempotent: true, firstToken: 7 },
      // Coordinator 2 leads without reaching storage, so storage never sees its token. Then 3 leads, and 1 again.
      script: [
        { atMs: 0, do: 'skew', target: 'coordinator-3', ratePpm: 1_000_000, offsetMs: -60_000 },
        { atMs: 4_000, do: 'crash', target: 'coordinator-3' },
        { atMs: 4_000, do: 'cut', from: 'coordinator-2', to: 'storage' },
        { atMs: 4_600, do: 'pause', target: 'coordinator-1', forMs: 18_000 },
        { atMs: 12_000, do: 'crash', target: 'coordinator-2' },
        { atMs: 12_000, do: 'restart', target: 'coordinator-3' },
        { atMs: 25_000, do: 'crash', target: 'coordinator-3' },
      ],
    },
  ],
  checks: [
    {
      id: 'no-late-write',
      title: 'No write is accepted out of order',
      testCases: ['paused', 'third-leader'],
      findFailure: findStaleWrite,
    },
    {
      id: 'leader-can-work',
      title: 'The leader can work',
      testCases: ['paused', 'third-leader'],
      findFailure: findRefusedLeaderWrite,
    },
  ],
  randomFaults: {
    testCase: {
      id: 'random-faults',
      label: 'Random faults',
      preset: 'paused-zombie',
      untilMs: 60_000,
      parameters: { itemCount: 40, idempotent: true },
      script: [],
      stressParameters: { linkJitterMs: 60, lockServiceDiskSyncMs: 30 },
      faults: { kinds: ['pause', 'partition'], everyMs: 4_000, longestMs: 12_000 },
    },
    check: {
      id: 'random-faults',
      title: 'No write is accepted out of order: random faults',
      testCases: ['random-faults'],
      findFailure: (run, calls: readonly WriteCall[]) => findStaleWrite(run) ?? findRefusedLeaderWrite(run, calls),
    },
  },
  hints: [
    {
      checkId: 'no-late-write',
      text: 'Look at the write that arrives at 13.8 s, and at the one before it. What is different?',
    },
    {
      checkId: 'no-late-write',
      text: 'The stale write was sent only a moment ago, so its timestamp is new. Which of its fields is old?',
    },
    { checkId: 'leader-can-work', text: 'A leader writes many times with the same fencing token.' },
  ],
};
