import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Json } from '#engine/simulation/kernel/types.ts';
import { recordRule } from '#engine/simulation/scenarios/recordedRule.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { decideWith } from '#runs/grader/grade.ts';
import { getGradingContext } from '#runs/grader/gradeVersion.ts';
import { compileRule, loadEngine } from '#runs/grader/sandbox/sandbox.ts';
import { createTestCaseScenario } from '#worlds/common/exercises/exercise.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';
import { evaluateRuleBody, HOSTILE_RULES } from '../../support/hostileRules.ts';

const engine = await loadEngine(readFileSync('node_modules/quickjs-wasi/quickjs.wasm'));

test.each(exercises.map((exercise) => [exercise.id, exercise] as const))(
  '%s: sandboxed code, the built-in function and recorded decisions give the same run',
  async (_, exercise) => {
    const { rule, solution, testCases } = exercise;
    const open = compileRule(engine, exercise, solution.code);
    for (const testCase of testCases) {
      const { world, library } = getGradingContext(testCase);
      const scenario = createTestCaseScenario(testCase, library);
      const sandbox = await open();
      const recording = recordRule({ rule, decide: sandbox.decide });
      const hashBy = (decide: (question: Json) => Json) =>
        runScenario(scenario, world, { hash: true, decider: { rule, decide } }).hash;
      const hash = hashBy(recording.decider.decide);
      expect(hashBy(decideWith(solution))).toBe(hash);
      expect(runScenario({ ...scenario, rule: recording.recorded() }, world, { hash: true }).hash).toBe(hash);
      expect(recording.recorded().decisions.length).toBeGreaterThan(0);
      sandbox.close();
    }
  },
);

/** A function body, which starts on line 3, and what its error must mention. */
const MISTAKES: readonly (readonly [body: string, sentence: string, line?: number])[] = [
  ['if (failed.attempt >= 5 return giveUp();', 'expected `)`.', 3],
  ['return giveup();', 'giveup is not defined.', 3],
  ['return failed.tries;', 'failed.job, failed.attempt, failed.random.', 3],
  ['while (true) failed.job;', 'limit of about 1,000,000 steps', 3],
  ['while (true);', 'limit of about 1,000,000 steps', 3],
  ['giveUp();', 'returned nothing'],
  ['return giveUp;', 'returned a function'],
  ['return 1000;', ' 1000. Return retryNow(), retryAfter(ms) or giveUp().'],
  [
    'return retryAfter(failed.attempt * undefined);',
    ' retryAfter(NaN). Return retryAfter(ms) with a number from 0 to 3600000, which is an hour.',
  ],
  ['return Math.random();', 'failed.random', 3],
  ['return new TextEncoder();', 'Lockstep doesn’t provide the built-in `TextEncoder`.', 3],
  ['setTimeout(giveUp);', 'Lockstep doesn’t provide the built-in `setTimeout`.', 3],
  ['return Date.now();', 'clock', 3],
  ['return (async () => giveUp())();', 'async'],
  ['\n  return failed.job.plus(1);', 'is not a function', 4],
];

test.each(MISTAKES.map((mistake) => [mistake[0], mistake] as const))('%s', async (body, [, sentence, line]) => {
  expect(await evaluateRuleBody(engine, body)).toEqual({ sentence: expect.stringContaining(sentence), line });
});

test('a rule’s closures keep the variables of their own iteration', async () => {
  const body = `const reads = [];
    for (let i = 1; i <= 3; i++) { reads.push(() => i); continue; }
    for (const i of [4, 5]) try { const k = i; reads.push(() => k); const { a } = null; } catch {}
    return retryAfter(Number(reads.map((read) => read()).join('')));`;
  expect(await evaluateRuleBody(engine, body)).toEqual({ decision: { do: 'retryAfter', ms: 12345 } });
});

// Each of these ran in 1.7.0, close to one of the sandbox's limits.
test.each([
  [
    'many steps',
    `for (let i = 0; i < 300_000; i++) try { ${Array.from('abcdef', (name) => `const ${name} = i;`).join(' ')} const read = () => a; } catch {}`,
  ],
  ['deep nesting', `for (const i of [1]) ${'try { const k = i; () => k; '.repeat(60)} ${'} catch {}'.repeat(60)}`],
])('rewriting a rule with %s doesn’t get it refused', async (_, body) => {
  expect(await evaluateRuleBody(engine, `${body} return giveUp();`)).toEqual({ decision: { do: 'giveUp' } });
});

test('reports a rule that is not exported', () => {
  const open = compileRule(engine, afterFailure, 'function afterFailure(failed) {\n  return giveUp();\n}');
  const sentence = expect.stringContaining('export function afterFailure(…)');
  return expect(open()).rejects.toMatchObject({ mistake: { sentence } });
});

test('truncates console output and strips control characters', async () => {
  const printed: string[] = [];
  const [first] = afterFailure.starter.code.split('\n');
  const print = 'console.log("a\\u001b[2J", 1n, [NaN], () => 7, new Error("b")); console.error("x".repeat(1e5));';
  const open = compileRule(engine, afterFailure, `${first}\n${print}\nreturn giveUp();\n}`);
  const sandbox = await open((line) => printed.push(line));
  sandbox.decide({ failed: { job: 1, attempt: 1, random: 0 } });
  sandbox.close();
  expect(printed).toEqual(['a?[2J 1 ["NaN"] () => 7 Error: b', 'x'.repeat(300)]);
});

test('prints the contents of maps, sets and nested errors', async () => {
  const printed: string[] = [];
  const [first] = afterFailure.starter.code.split('\n');
  const print = 'console.log([new Map([[1, new Set([2])]]), new Error("b")]);';
  const sandbox = await compileRule(
    engine,
    afterFailure,
    `${first} ${print} return giveUp(); }`,
  )((line) => printed.push(line));
  sandbox.decide({ failed: {} });
  sandbox.close();
  expect(printed.map((line) => JSON.parse(line))).toEqual([[[[1, [2]]], 'Error: b']]);
});

test('says that it doesn’t support a namespace', async () => {
  const body = 'return Limits.max; } namespace Limits { export const max = 3;';
  expect(await evaluateRuleBody(engine, body)).toEqual({ sentence: expect.stringContaining('namespaces'), line: 3 });
});

test.each(HOSTILE_RULES)('contains hostile code: %s', async (_, body, outcome) => {
  const came = await evaluateRuleBody(engine, body);
  if (typeof outcome === 'string') expect(came).toMatchObject({ sentence: expect.stringContaining(outcome) });
  else expect(came).toEqual({ decision: outcome });
});

test('a rule that logs too much in a finite loop is told the limit, and that logging counts', async () => {
  const body = 'for (let line = 0; line < 1000; line++) console.log(Array(500).fill(failed.job)); return giveUp();';
  expect(await evaluateRuleBody(engine, body)).toMatchObject({
    sentence: expect.stringMatching(/1,000,000 steps\. Logging/),
  });
});

test('a rule may log 1,000 ordinary lines', async () => {
  const body = 'for (let line = 0; line < 1000; line++) console.log("line", line, failed); return giveUp();';
  expect(await evaluateRuleBody(engine, body)).toEqual({ decision: { do: 'giveUp' } });
});
