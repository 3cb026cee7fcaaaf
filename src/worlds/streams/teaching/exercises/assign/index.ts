import { type Exercise, parseRuleVersions } from '../../../../common/exercises/exercise.ts';
import { ASSIGN } from '../../../model/protocol/rules.ts';
import type { Streams } from '../../../model/types.ts';
import { checkRebalances, findImbalance, findNeedlessMoves, findOwnerFlaw } from './checks.ts';
import * as versions from './versions.ts';
import text from './versions.ts?raw';

const PRESET = 'one-more-joins';

/** Cooperative, so that only the partitions that the rule moves stop. */
const GROUP = { assignor: 'cooperativeSticky', partitions: 6, processingMs: 300 } as const;

const TEST_CASES = ['joins', 'restart', 'spare-members'];

export const assign: Exercise<Streams> = {
  id: 'assign',
  workshop: 5,
  rule: ASSIGN.name,
  validateDecision: ASSIGN.validate,
  keepsAllFields: true,
  api: [
    { signature: 'partitions', description: 'all partitions of the topic: [0, 1, 2]' },
    { signature: 'members', description: "who is in the group now: ['consumer-1', 'consumer-2']" },
    { signature: 'before[member]', description: 'the partitions that it has; [] for a new member' },
  ],
  question: 'Who gets which partition?',
  task: 'A consumer has joined or left the group. Return a list of partitions for each member. If you take a partition from its owner, it stops being read, and your rule is called again with that partition free.',
  lesson: 'Start with the partitions each member already has, and move only enough to even out the counts.',
  ...parseRuleVersions(versions, text, ASSIGN.name),
  multipleChoiceIds: ['sorted-shares', 'solution', 'keep-all', 'equal-shares'],
  testCases: [
    {
      id: 'joins',
      label: 'Two more consumers join',
      preset: PRESET,
      untilMs: 14_000,
      parameters: { ...GROUP, consumers: 2 },
      script: [
        { atMs: 3_000, do: 'set', parameter: 'consumers', value: 3 },
        { atMs: 8_000, do: 'set', parameter: 'consumers', value: 4 },
      ],
    },
    {
      id: 'restart',
      label: 'A consumer leaves and returns',
      preset: PRESET,
      untilMs: 13_000,
      parameters: { ...GROUP, consumers: 4 },
      script: [{ atMs: 3_000, do: 'terminate', target: 'consumer-1', forMs: 4_000 }],
    },
    {
      id: 'spare-members',
      label: 'More consumers than partitions',
      preset: PRESET,
      untilMs: 12_000,
      parameters: { ...GROUP, partitions: 3, consumers: 2 },
      script: [
        { atMs: 3_000, do: 'set', parameter: 'consumers', value: 5 },
        { atMs: 8_000, do: 'terminate', target: 'consumer-2' },
      ],
    },
  ],
  checks: [
    {
      id: 'one-owner',
      title: 'Each partition has one owner',
      testCases: TEST_CASES,
      findFailure: checkRebalances(findOwnerFlaw),
    },
    {
      id: 'even-counts',
      title: 'The counts differ by at most one',
      testCases: TEST_CASES,
      findFailure: checkRebalances(findImbalance),
    },
    {
      id: 'fewest-moves',
      title: 'As few partitions as possible move',
      testCases: TEST_CASES,
      findFailure: checkRebalances(findNeedlessMoves),
    },
  ],
  randomFaults: {
    testCase: {
      id: 'random-faults',
      label: 'Random crashes',
      preset: PRESET,
      untilMs: 30_000,
      parameters: { ...GROUP, partitions: 5, consumers: 4, sessionTimeoutMs: 3_000, arrivalRatePerSecond: 0.5 },
      script: [],
      faults: { kinds: ['crash'], everyMs: 4_000, longestMs: 12_000 },
    },
    check: {
      id: 'random-faults',
      title: 'Random crashes: one owner, even counts, fewest moves',
      testCases: ['random-faults'],
      findFailure: checkRebalances(findOwnerFlaw, findImbalance, findNeedlessMoves),
    },
  },
  hints: [
    { checkId: 'fewest-moves', text: 'Begin with `after[member] = [...before[member]]`. What has to change?' },
    {
      checkId: 'one-owner',
      text: 'Some partitions aren’t in any of the lists in `before`. Give each of them to the member with the fewest.',
    },
    {
      checkId: 'even-counts',
      text: 'As long as one member has at least two more partitions than another, move one partition from the longest list to the shortest.',
    },
    {
      checkId: 'fewest-moves',
      text: 'Give out the free partitions before you move any. And if the counts can’t be equal, which member should keep the extra partition?',
    },
  ],
};
