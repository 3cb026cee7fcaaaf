import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import { type Exercise, parseRuleVersions } from '../../../../common/exercises/exercise.ts';
import { AFTER_FAILURE } from '../../../model/protocol/rules.ts';
import type { WorkQueue } from '../../../model/types.ts';
import {
  checkJobsSurvive,
  checkPoisonJobDeadLettered,
  checkRetriesSpread,
  checkShortOutageSurvived,
  findMissingBackoff,
} from './checks.ts';
import { generateRule } from './fromSettings.ts';
import * as versions from './versions.ts';
import text from './versions.ts?raw';

/** The worker deletes a job after its work, and only the rule ends its attempts. */
const ruleControlledRetries: ParamOverrides<WorkQueue> = { retryStrategy: 'immediate', maxReceiveCount: 1_000 };
const stressParameters: ParamOverrides<WorkQueue> = { arrivals: 'poisson', failureProbability: 0.1 };

export const afterFailure: Exercise<WorkQueue> = {
  id: 'after-failure',
  workshop: 1,
  rule: AFTER_FAILURE.name,
  validateDecision: AFTER_FAILURE.validate,
  api: [
    { signature: 'failed.attempt', description: '1 after the first failed attempt' },
    { signature: 'failed.random', description: 'between 0 and 1, new for each failure' },
    { signature: 'failed.waited', description: 'the job’s previous delay, in milliseconds' },
    { signature: 'failed.job', description: 'the number of the job' },
    {
      signature: 'retryNow()',
      description: 'the same worker tries again immediately',
      code: "() => ({ do: 'retryNow' })",
    },
    {
      signature: 'retryAfter(ms)',
      description: 'the job goes back to the queue, with this delay',
      code: "(ms) => ({ do: 'retryAfter', ms })",
    },
    { signature: 'giveUp()', description: 'the job goes to the dead-letter queue', code: "() => ({ do: 'giveUp' })" },
  ],
  question: 'What happens after a failed attempt?',
  task: 'Write one rule for three cases it can’t tell apart: a photo store outage, a poison message, and twelve jobs failing together. In a six-second outage, you may give up on three unlucky jobs, after five attempts each. In a long outage, retry less and less often.',
  stressTestLesson:
    'At work, keep the retry policy in one place. If the SDK, your code and the queue all retry, attempts multiply.',
  ...parseRuleVersions(versions, text, AFTER_FAILURE.name, '\n'),
  generateFromSettings: generateRule,
  multipleChoiceIds: ['without-random', 'solution', 'short-waits', 'without-end'],
  testCases: [
    {
      id: 'outage',
      label: 'The photo store is down',
      preset: 'retry-at-once',
      untilMs: 60_000,
      parameters: { ...ruleControlledRetries, itemCount: 24 },
      script: [
        { atMs: 4_000, do: 'outage' },
        { atMs: 10_000, do: 'recover' },
      ],
      stressParameters,
    },
    {
      id: 'broken-file',
      label: 'One job is a poison message',
      preset: 'poison',
      untilMs: 180_000,
      parameters: { ...ruleControlledRetries, itemCount: 20 },
      script: [],
      stressParameters,
    },
    {
      id: 'together',
      label: 'Twelve jobs fail together',
      preset: 'herd',
      untilMs: 60_000,
      parameters: { ...ruleControlledRetries, dependencyConcurrency: 3, dependencyMs: 300 },
      script: [
        { atMs: 0, do: 'outage' },
        { atMs: 4_000, do: 'recover' },
      ],
    },
    {
      id: 'long-outage',
      label: 'The photo store stays down',
      preset: 'retry-at-once',
      untilMs: 60_000,
      parameters: { ...ruleControlledRetries, itemCount: 36, workers: 8, arrivalRatePerSecond: 2 },
      script: [
        { atMs: 0, do: 'outage' },
        { atMs: 45_000, do: 'recover' },
      ],
    },
  ],
  checks: [
    {
      id: 'survives-the-outage',
      title: 'The jobs survive a short outage',
      testCases: ['outage', 'long-outage'],
      findFailure: checkShortOutageSurvived,
    },
    {
      id: 'sets-the-broken-file-aside',
      title: 'The poison message is dead-lettered',
      testCases: ['broken-file'],
      findFailure: checkPoisonJobDeadLettered,
    },
    {
      id: 'does-not-come-back-together',
      title: 'Twelve jobs don’t come back together',
      testCases: ['together'],
      findFailure: checkRetriesSpread,
    },
    {
      id: 'backs-off',
      title: 'Retries slow down in a long outage',
      testCases: ['long-outage'],
      findFailure: findMissingBackoff,
    },
  ],
  randomFaults: {
    testCase: {
      id: 'random-faults',
      label: 'Random faults',
      preset: 'retry-at-once',
      untilMs: 90_000,
      parameters: { ...ruleControlledRetries, itemCount: 24 },
      script: [],
      stressParameters: { arrivals: 'poisson' },
      faults: { kinds: ['outage', 'crash', 'pause', 'drop'], everyMs: 8_000, longestMs: 6_000 },
    },
    check: {
      id: 'random-faults',
      title: 'The jobs survive random faults',
      testCases: ['random-faults'],
      findFailure: checkJobsSurvive,
    },
  },
  hints: [
    {
      checkId: 'survives-the-outage',
      text: 'How long is the store down? How long do your five attempts take in total?',
    },
    {
      checkId: 'does-not-come-back-together',
      text: '`retryAfter(2000)` waits two seconds. But what happens if every job waits the same time?',
    },
    {
      checkId: 'does-not-come-back-together',
      text: '`wait * failed.random` spreads the retries out. It also halves the delays on average, so make them long enough.',
    },
    {
      checkId: 'backs-off',
      text: '`500 * 2 ** failed.attempt` is 1 s after the first failure and doubles each time.',
    },
  ],
};
