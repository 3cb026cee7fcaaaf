import { readFileSync } from 'node:fs';
import { describe, expect, it, test } from 'vitest';
import { draw } from '#engine/simulation/kernel/random.ts';
import type { Json, Parameters } from '#engine/simulation/kernel/types.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { stressTestRule } from '#runs/grader/stressTest.ts';
import { createTestCaseScenario } from '#worlds/common/exercises/exercise.ts';
import { catalogue } from '#worlds/registry/library.ts';
import type { Params } from '#worlds/work-queue/model/parameters.ts';
import { getRetryStrategy } from '#worlds/work-queue/model/protocol/retries/index.ts';
import type { AfterFailure } from '#worlds/work-queue/model/protocol/retryStrategy.ts';
import { AFTER_FAILURE } from '#worlds/work-queue/model/protocol/rules.ts';
import { generateRule } from '#worlds/work-queue/teaching/exercises/afterFailure/fromSettings.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';
import { giveUp, retryAfter, retryNow } from '#worlds/work-queue/teaching/exercises/afterFailure/versions.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';
import { compileToFunction, testExercise } from '../../../../support/exercises.ts';
import { getFailures } from '../../../../support/gradeRule.ts';
import { TAUGHT_BACKOFF } from '../../../../support/sampleRules.ts';

const words = { retryNow, retryAfter, giveUp };

testExercise(
  afterFailure,
  workQueue,
  catalogue.presets,
  {
    starter: ['survives-the-outage', 'does-not-come-back-together', 'backs-off'],
    solution: [],
    'without-end': ['sets-the-broken-file-aside'],
    'without-random': ['does-not-come-back-together'],
    'short-waits': ['survives-the-outage', 'does-not-come-back-together'],
    'too-few-attempts': ['backs-off'],
    'fifty-at-once': ['sets-the-broken-file-aside', 'does-not-come-back-together', 'backs-off'],
  },
  { words },
);

/** The checks that fail in the visible runs with this function body. */
async function failsWith(lines: string): Promise<readonly string[]> {
  const decide = await compileToFunction(
    `export function afterFailure(failed: Failed): Decision {\n${lines}\n}`,
    words,
  );
  return Object.keys(getFailures(afterFailure, decide));
}

it('passes more checks with each step', async () => {
  const steps: readonly (readonly [attempts: number, decision: string, fails: readonly string[]])[] = [
    [5, 'retryNow()', ['survives-the-outage', 'does-not-come-back-together', 'backs-off']],
    [5, 'retryAfter(2000)', ['does-not-come-back-together', 'backs-off']],
    [5, 'retryAfter(500 * 2 ** failed.attempt)', ['does-not-come-back-together']],
    [5, 'retryAfter(500 * 2 ** failed.attempt * failed.random)', []],
  ];
  for (const [attempts, decision, fails] of steps)
    expect(await failsWith(`if (failed.attempt >= ${attempts}) return giveUp();\nreturn ${decision};`)).toEqual(fails);
});

it('passes the backoff that the workshop teaches in every run of the stress test', async () => {
  const decide = await compileToFunction(`export function afterFailure(failed) { ${TAUGHT_BACKOFF} }`, words);
  let passedRuns = 0;
  for await (const { held } of stressTestRule(afterFailure, async (use) => use(decide), 100)) passedRuns = held;
  expect(passedRuns).toBe(100);
});

it('the starter matches the outage scenario’s settings', () => {
  const { parameters } = catalogue.presets.find(({ preset }) => preset === 'retry-at-once')!;
  const { code, csharp } = generateRule(parameters as Params);
  expect(code).toBe(afterFailure.starter.code);
  const program = readFileSync('csharp/rules/after-failure/Program.cs', 'utf8');
  expect(program).toContain(csharp.map((line) => `        ${line}\n`).join(''));
});

const choicesOf = (name: string) => {
  const parameter = workQueue.parameters.find((one) => one.name === name);
  if (parameter?.kind !== 'choice') throw new Error(`${name} is no choice`);
  return parameter.choices.map(({ value }) => value);
};

const BACKOFF = { jitter: 'none', backoffBaseMs: 500, backoffFactor: 2, backoffCapMs: 4_000, backoffMaxDoublings: 0 };

/** Every strategy, and every jitter of the backoff strategy, so that a new choice is covered automatically. */
const SETTINGS: readonly Parameters[] = choicesOf('retryStrategy').flatMap((retryStrategy): Parameters[] =>
  retryStrategy === 'exponential'
    ? choicesOf('jitter').flatMap((jitter) =>
        [0, 2].map((backoffMaxDoublings) => ({ retryStrategy, jitter, backoffMaxDoublings })),
      )
    : [{ retryStrategy }],
);

const named = (settings: readonly Parameters[]) =>
  settings.map((some): [string, Parameters] => [Object.values(some).join(', '), { ...BACKOFF, ...some }]);

describe('the code generated from the settings', () => {
  test.each(named(SETTINGS))('makes the same decisions: %s', async (_, some) => {
    const parameters = { ...some, maxAttempts: 9 } as Params;
    const strategy = getRetryStrategy(parameters.retryStrategy);
    const decide = await compileToFunction(generateRule(parameters).code, words);
    for (let job = 1; job <= 50; job++) {
      let waited = 0;
      for (let attempt = 1; attempt <= 10; attempt++) {
        const random = draw(job, 'chance', attempt);
        const env = { parameters, random: () => random };
        const failure = { itemId: job, attempt, receiveCount: attempt, reason: '', previousDelayMs: waited, env };
        const after = strategy.afterFailure(failure);
        expect(decide({ failed: { job, attempt, random, waited } })).toEqual(toRuleAnswer(after));
        waited = after.do === 'release' ? after.delayMs : 0;
      }
    }
  });

  // A strategy that deletes a job before processing does more than decide after a failure.
  const deciding = SETTINGS.filter(
    ({ retryStrategy }) => getRetryStrategy(retryStrategy as Params['retryStrategy']).deletes === 'afterWork',
  );
  test.each(named(deciding))('gives the same run: %s', async (_, some) => {
    const settings = { ...some, maxAttempts: 5 } as Params;
    const decider = { rule: afterFailure.rule, decide: await compileToFunction(generateRule(settings).code, words) };
    let givenUp = 0;
    for (const testCase of afterFailure.testCases) {
      for (let seed = 1; seed <= 5; seed++) {
        const plain = createTestCaseScenario(testCase, catalogue.presets, seed);
        const scenario = { ...plain, parameters: { ...plain.parameters, ...settings } };
        const byCode = runScenario(scenario, workQueue, { hash: true, decider });
        expect(byCode.hash).toBe(runScenario(scenario, workQueue, { hash: true }).hash);
        givenUp += byCode.measures.deadLettered as number;
      }
    }
    // Also after a job was given up.
    expect(givenUp).toBeGreaterThan(0);
  });
});

/** A strategy's decision as a learner's rule would return it. A job that nobody keeps is given up. */
function toRuleAnswer(after: AfterFailure): Json {
  if (after.do === 'again') return retryNow();
  return after.do === 'release' ? retryAfter(after.delayMs) : giveUp();
}

it('an invalid return value is reported with the allowed values', () => {
  const refused: readonly Json[] = [null, 1_000, 'giveUp', {}, { do: 'retryAfter' }, { do: 'retryAfter', ms: -1 }];
  for (const decision of refused) expect(AFTER_FAILURE.validate(decision)).toContain('retryAfter(ms)');
  for (const decision of [retryNow(), retryAfter(0), giveUp()])
    expect(AFTER_FAILURE.validate(decision)).toBeUndefined();
});
