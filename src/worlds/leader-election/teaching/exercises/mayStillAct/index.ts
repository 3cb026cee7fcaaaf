import { formatMs } from '#common/format/duration.ts';
import { formatList } from '#common/utils/text.ts';
import { type CheckFailure, formatEntryTime } from '#engine/narration/entries.ts';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { plainText } from '#engine/narration/wording.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import {
  type Exercise,
  type ExerciseCheck,
  type ExerciseTestCase,
  parseRuleVersions,
} from '../../../../common/exercises/exercise.ts';
import { withMistake } from '../../../../common/exercises/ruleCall.ts';
import { MAY_STILL_ACT } from '../../../model/protocol/rules.ts';
import type { LeaderElection } from '../../../model/types.ts';
import { describeEarlyStepDown, describeLateStepDown, type LeaseCall } from './mistakes.ts';
import * as versions from './versions.ts';
import text from './versions.ts?raw';

const LINK_DOWN_AT_MS = 3_000;
const REPLY_DELAY_MS = 2_000;
const HOUR_MS = 3_600_000;
const MAX_LEADERLESS_MS = 6_000;

const LONG_LEASE = { leaseDurationMs: 20_000, renewDeadlineMs: 20_000 };

const [leader, service] = ['coordinator-1', 'lock-service'];
const slowClock: ScenarioEntry<LeaderElection> = {
  atMs: 0,
  do: 'skew',
  target: leader,
  ratePpm: 800_000,
  offsetMs: -HOUR_MS,
};
const linkDown: ScenarioEntry<LeaderElection> = { atMs: LINK_DOWN_AT_MS, do: 'cut', from: leader, to: service };

const createTestCase = (
  overrides: Omit<ExerciseTestCase<LeaderElection>, 'preset' | 'stressParameters'>,
): ExerciseTestCase<LeaderElection> => ({
  ...overrides,
  preset: 'drift',
  parameters: {
    leaseDurationMs: 4_000,
    renewDeadlineMs: 4_000,
    retryPeriodMs: 800,
    expiryJudgedBy: 'service',
    // The workshop teaches fencing after this exercise.
    storageChecksTokens: false,
    idempotent: true,
    ...overrides.parameters,
  },
  stressParameters: { linkJitterMs: 60 },
});

function findSplitBrain(
  { broken, entries }: RecordedRun<LeaderElection>,
  calls: readonly LeaseCall[],
): CheckFailure | undefined {
  const fault = broken.find(({ id }) => id === 'atMostOneLeader');
  if (fault === undefined) return undefined;
  const leaders = new Set<Address>();
  for (const { kind, address, atMicros } of entries) {
    if (atMicros > fault.atMicros) break;
    if (kind === 'leadershipBegan') leaders.add(address);
    if (kind === 'leadershipEnded' || kind === 'crashed') leaders.delete(address);
  }
  const [oldLeader] = leaders;
  const oldLeaderCalls = calls.filter(({ address }) => address === oldLeader);
  const because = plainText(`From {${fault.atMicros}} on, ${formatList([...leaders].map(formatAddress))} both led.`);
  return withMistake({ atMicros: fault.atMicros, because }, describeLateStepDown(oldLeaderCalls, fault.atMicros));
}

const createSingleLeaderCheck = (id: string, what: string, testCases = [id]): ExerciseCheck<LeaderElection> => ({
  id,
  title: `Never two leaders: ${what}`,
  testCases,
  findFailure: findSplitBrain,
});

function findExcessiveDowntime(
  { bands, entries, scenario }: RecordedRun<LeaderElection>,
  calls: readonly LeaseCall[],
): CheckFailure | undefined {
  const maxMicros = msToMicros(MAX_LEADERLESS_MS);
  let sum = 0;
  let atMicros: number | undefined;
  for (const { kind, fromMicros, toMicros = msToMicros(scenario.untilMs) } of bands) {
    if (kind !== 'nobody') continue;
    const before = sum;
    sum += toMicros - fromMicros;
    if (sum > maxMicros) atMicros ??= fromMicros + maxMicros - before;
  }
  if (atMicros === undefined) return undefined;
  const stops = entries.filter(({ kind, data }) => kind === 'leadershipEnded' && data.because === 'rule').length;
  const needless = entries.some(({ kind }) => kind === 'leaseExpired') ? '' : ', although its lease never expired';
  const because = `Your rule stopped the leader ${stops} times in ${formatMs(scenario.untilMs)}${needless}. Nobody led for ${formatMs(microsToMs(sum))} in all.`;
  return withMistake({ atMicros, because }, describeEarlyStepDown(calls));
}

function findStepDown(
  { scenario }: RecordedRun<LeaderElection>,
  calls: readonly LeaseCall[],
): CheckFailure | undefined {
  const refusal = calls.find(({ answer }) => !answer);
  if (refusal === undefined) return undefined;
  const because = `The leader stepped down ${formatEntryTime(refusal)}, although this lease lasts ${formatMs(scenario.parameters.leaseDurationMs)}.`;
  return withMistake({ atMicros: refusal.atMicros, because }, describeEarlyStepDown(calls));
}

export const mayStillAct: Exercise<LeaderElection> = {
  id: 'may-still-act',
  workshop: 3,
  rule: MAY_STILL_ACT.name,
  validateDecision: MAY_STILL_ACT.validate,
  api: [
    { signature: 'now', description: 'your clock, in ms' },
    { signature: 'lease.askedAt', description: 'when you sent the last renewal that was answered' },
    { signature: 'lease.answeredAt', description: 'when the answer came' },
    { signature: 'lease.length', description: 'how long a lease lasts, in ms' },
    { signature: 'lease.endsAt', description: 'when it ends, by the lock service’s clock' },
  ],
  question: 'Am I still the leader?',
  task: 'Write the rule that decides, ten times a second, whether you may still act as leader. Your lease lasts 4 to 20 s, and you renew it every 0.8 s. Answers may come late or never, and your clock may run up to 20% slow.',
  ...parseRuleVersions(versions, text, MAY_STILL_ACT.name),
  multipleChoiceIds: ['other-clock', 'margin-from-answer', 'solution', 'from-answer'],
  testCases: [
    createTestCase({ id: 'link-down', label: 'The link is cut', untilMs: 15_000, script: [linkDown] }),
    createTestCase({
      id: 'late-answers',
      label: 'Answers come late',
      untilMs: 20_000,
      script: [
        { atMs: 2_000, do: 'slowLink', from: service, to: leader, byMs: REPLY_DELAY_MS, bothWays: false },
        { atMs: 7_000, do: 'cut', from: leader, to: service, bothWays: false },
      ],
    }),
    createTestCase({
      id: 'wrong-clock',
      label: 'Your clock is wrong',
      untilMs: 15_000,
      script: [slowClock, linkDown],
    }),
    createTestCase({
      id: 'calm',
      label: 'A few messages get lost',
      untilMs: 30_000,
      script: [],
      parameters: { messageLossProbability: 0.02 },
    }),
    createTestCase({
      id: 'long-lease-wrong-clock',
      label: 'A long lease, and a wrong clock',
      untilMs: 30_000,
      script: [slowClock, linkDown],
      parameters: LONG_LEASE,
    }),
    createTestCase({
      id: 'long-lease-late-answers',
      label: 'A long lease, and late answers',
      untilMs: 35_000,
      // The delay grows to 13 s in two steps, so that the answers never stop for long.
      script: [
        { atMs: 1_000, do: 'slowLink', from: service, to: leader, byMs: 7_000, bothWays: false },
        { atMs: 3_000, do: 'slowLink', from: service, to: leader, byMs: 6_000, bothWays: false },
        { atMs: 5_000, do: 'cut', from: leader, to: service, bothWays: false },
      ],
      parameters: LONG_LEASE,
    }),
    createTestCase({
      id: 'long-lease-short-cut',
      label: 'A long lease, and a short link failure',
      untilMs: 12_000,
      script: [linkDown, { atMs: 7_000, do: 'mend', from: leader, to: service }],
      parameters: LONG_LEASE,
    }),
  ],
  checks: [
    createSingleLeaderCheck('link-down', 'the link is cut'),
    createSingleLeaderCheck('late-answers', 'answers come late', ['late-answers', 'long-lease-late-answers']),
    createSingleLeaderCheck('wrong-clock', 'your clock is wrong', ['wrong-clock', 'long-lease-wrong-clock']),
    {
      id: 'calm',
      title: 'A few lost messages change nothing',
      testCases: ['calm'],
      findFailure: findExcessiveDowntime,
    },
    {
      id: 'uses-the-lease',
      title: 'A long lease outlasts a short link failure',
      testCases: ['long-lease-short-cut'],
      findFailure: findStepDown,
    },
  ],
  randomFaults: {
    testCase: createTestCase({
      id: 'random-faults',
      label: 'Random faults',
      untilMs: 20_000,
      // The skew is constant: a clock that is corrected in the middle of a lease would break every possible rule.
      script: [slowClock],
      faults: { kinds: ['partition'], everyMs: 3_000, longestMs: 12_000 },
    }),
    check: createSingleLeaderCheck('random-faults', 'random faults'),
  },
  hints: [
    {
      checkId: 'link-down',
      text: 'The lock service grants the lease to another coordinator after 4 s. When does your rule stop you?',
    },
    {
      checkId: 'late-answers',
      text: 'The answer to your renewal took 2 s to arrive. When did the lock service start counting?',
    },
    {
      checkId: 'wrong-clock',
      text: 'If your clock is slow, it can show four seconds when five have passed at the lock service.',
    },
    {
      checkId: 'uses-the-lease',
      text: 'Leases vary in length, so use a fraction of `lease.length`, not a fixed time.',
    },
  ],
};
