import { type Exercise, parseRuleVersions } from '../../../../common/exercises/exercise.ts';
import { OFFSET_TO_COMMIT } from '../../../model/protocol/rules.ts';
import type { Streams } from '../../../model/types.ts';
import { findLostRecord, findRepeatedRecord } from './checks.ts';
import * as versions from './versions.ts';
import text from './versions.ts?raw';

const PRESET = 'crash-before-commit';

/**
 * Consumer 1 reads the only partition, and consumer 2 takes over when it stops. Records arrive faster than they are done,
 * so that its third batch is full: offsets 4 to 7, from about 3.7 s.
 */
const ONE_PARTITION = {
  commit: 'after',
  onFailure: 'block',
  partitions: 1,
  arrivalRatePerSecond: 3,
  itemCount: 10,
  processingMs: 400,
} as const;

const TEST_CASES = ['handover', 'failure', 'repeated-failure', 'short-batch', 'last-fails'];

export const offsetToCommit: Exercise<Streams> = {
  id: 'offset-to-commit',
  workshop: 5,
  rule: OFFSET_TO_COMMIT.name,
  validateDecision: OFFSET_TO_COMMIT.validate,
  api: [
    { signature: 'records', description: 'your batch from one partition, in order; never empty' },
    { signature: 'record.offset', description: 'its place in the partition, from 0' },
    {
      signature: 'record.status',
      type: "'done' | 'failed' | 'waiting'",
      description: "'done', 'failed', or 'waiting' behind one that failed",
    },
  ],
  question: 'Which offset do you commit?',
  task: 'Your consumer has reached the end of a batch. Return the one offset that the group should remember for this partition. If a record failed, you’ll retry it, unless another consumer takes over first.',
  lesson: 'Commit the offset of the next record to read, which is the first record that isn’t done.',
  stressTestLesson: 'A wrong offset has no effect until a new owner starts from it, so this bug can hide for months.',
  ...parseRuleVersions(versions, text, OFFSET_TO_COMMIT.name),
  multipleChoiceIds: ['end-of-batch', 'starter', 'first-waiting', 'solution'],
  testCases: [
    {
      id: 'handover',
      label: 'A consumer stops',
      preset: PRESET,
      untilMs: 11_000,
      parameters: ONE_PARTITION,
      script: [{ atMs: 4_200, do: 'terminate', target: 'consumer-1' }],
    },
    {
      id: 'failure',
      label: 'A record fails, and its consumer stops',
      preset: PRESET,
      untilMs: 13_000,
      parameters: { ...ONE_PARTITION, poisonItems: [7], poisonFailures: 1 },
      script: [{ atMs: 4_200, do: 'terminate', target: 'consumer-1' }],
    },
    {
      id: 'repeated-failure',
      label: 'A record fails again and again',
      preset: PRESET,
      untilMs: 16_000,
      parameters: { ...ONE_PARTITION, poisonItems: [7], poisonFailures: 2 },
      script: [{ atMs: 6_700, do: 'terminate', target: 'consumer-1' }],
    },
    {
      id: 'short-batch',
      label: 'A consumer stops after a short batch',
      preset: PRESET,
      untilMs: 11_000,
      parameters: ONE_PARTITION,
      script: [{ atMs: 2_200, do: 'terminate', target: 'consumer-1' }],
    },
    {
      id: 'last-fails',
      label: 'The last record of a batch fails',
      preset: PRESET,
      untilMs: 13_000,
      parameters: { ...ONE_PARTITION, poisonItems: [8], poisonFailures: 1 },
      script: [{ atMs: 4_200, do: 'terminate', target: 'consumer-1' }],
    },
  ],
  checks: [
    {
      id: 'none-twice',
      title: 'A clean stop repeats no record',
      testCases: TEST_CASES,
      findFailure: findRepeatedRecord,
    },
    { id: 'none-lost', title: 'No record is lost', testCases: TEST_CASES, findFailure: findLostRecord },
  ],
  // After a crash, any rule repeats the batch in hand. So only losses count.
  randomFaults: {
    testCase: {
      id: 'random-faults',
      label: 'Random crashes',
      preset: PRESET,
      untilMs: 30_000,
      parameters: { commit: 'after', onFailure: 'block', poisonItems: [4, 8, 15, 22], poisonFailures: 4 },
      script: [],
      faults: { kinds: ['crash'], everyMs: 5_000, longestMs: 6_000 },
    },
    check: {
      id: 'random-faults',
      title: 'Random crashes: no record is lost',
      testCases: ['random-faults'],
      findFailure: findLostRecord,
    },
  },
  hints: [
    { checkId: 'none-twice', text: 'You commit offset 7. Which record does the next owner read first?' },
    { checkId: 'none-twice', text: 'Offsets 4 to 7 are done. Where should the next owner begin?' },
    {
      checkId: 'none-lost',
      text: 'Offset 5 is done, 6 has failed and 7 is waiting. Where should the next owner begin?',
    },
    {
      checkId: 'none-lost',
      text: "`records.find((record) => record.status !== 'done')` is the first record that is not done, if there is one.",
    },
  ],
};
