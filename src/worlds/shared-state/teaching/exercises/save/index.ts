import { type Exercise, parseRuleVersions } from '../../../../common/exercises/exercise.ts';
import { SAVE } from '../../../model/protocol/rules.ts';
import type { SharedState } from '../../../model/types.ts';
import { findEndlessRetry, findMiscount, findUncountedLike } from './checks.ts';
import * as versions from './versions.ts';
import text from './versions.ts?raw';

const PRESET = 'lose-a-like-scripted';
const OVERLAPPING = ['overlap', 'pause', 'three-apps'];

export const save: Exercise<SharedState> = {
  id: 'save',
  workshop: 6,
  rule: SAVE.name,
  validateDecision: SAVE.validate,
  keepsAllFields: true,
  api: [
    { signature: 'row.id', description: 'the counter’s primary key' },
    { signature: 'row.likes', description: 'the count when you read it' },
    {
      signature: 'row.version',
      description: 'changes only if you set it, like a [ConcurrencyCheck] property in EF Core',
    },
    { signature: 'set', description: 'the columns to write: likes, version or both' },
    { signature: 'where', description: 'the values that the row must have, or else the app reads again' },
  ],
  question: 'Which update adds one like?',
  task: 'You’ve read the counter’s `row`, but other apps may change it at any time. Return an update that adds one like, with the new values in `set` and the condition in `where`. If no row matches, your app reads again.',
  lesson: 'Check the version you read and increment it. In EF Core, [ConcurrencyCheck] adds that condition.',
  stressTestLesson: 'A test that sends one request at a time will never trigger a race.',
  ...parseRuleVersions(versions, text, SAVE.name),
  multipleChoiceIds: ['no-condition', 'never-raised', 'solution', 'new-version'],
  testCases: [
    { id: 'overlap', label: 'Two simultaneous likes', preset: PRESET, untilMs: 6_000 },
    { id: 'alone', label: 'One app adds likes', preset: PRESET, untilMs: 5_000, parameters: { apps: 1 } },
    {
      id: 'pause',
      label: 'An app freezes after its read',
      preset: PRESET,
      untilMs: 11_000,
      parameters: { itemCount: 4 },
      // App 2 commits twice meanwhile, which exposes a version that only alternates.
      script: [{ atMs: 1_300, do: 'pause', target: 'app-1', forMs: 3_500 }],
    },
    {
      id: 'three-apps',
      label: 'Three apps keep adding likes',
      preset: PRESET,
      untilMs: 20_000,
      parameters: { apps: 3, itemCount: 9 },
    },
  ],
  checks: [
    { id: 'lone-like', title: 'A single like is counted', testCases: ['alone'], findFailure: findUncountedLike },
    { id: 'none-lost', title: 'No like is lost when apps overlap', testCases: OVERLAPPING, findFailure: findMiscount },
    { id: 'all-finish', title: 'Every app finishes', testCases: OVERLAPPING, findFailure: findEndlessRetry },
  ],
  randomFaults: {
    testCase: {
      id: 'random-faults',
      label: 'Random freezes',
      preset: PRESET,
      untilMs: 25_000,
      parameters: { apps: 3, itemCount: 9 },
      faults: { kinds: ['pause'], everyMs: 2_000, longestMs: 4_000 },
    },
    check: {
      id: 'random-faults',
      title: 'Random freezes: every like counts',
      testCases: ['random-faults'],
      findFailure: findUncountedLike,
    },
  },
  hints: [
    { checkId: 'none-lost', text: 'Another app has written since your read. How could your `where` notice that?' },
    { checkId: 'none-lost', text: 'A condition on `version` helps only if every update also increments it.' },
    {
      checkId: 'all-finish',
      text: 'The database checks `where` before it writes. Which values does the row have then?',
    },
    { checkId: 'lone-like', text: '`set` takes the new count, `row.likes + 1`. `where` takes values that you read.' },
  ],
};
