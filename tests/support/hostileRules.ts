import type { Json } from '#engine/simulation/kernel/types.ts';
import type { RuleCodeError } from '#runs/grader/ruleCodeError.ts';
import { compileRule, type Engine } from '#runs/grader/sandbox/sandbox.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';

/**
 * Hostile rule bodies, each with its expected outcome: a decision, or part of the error message. None may reach the
 * page, the network or the grader.
 */
export const HOSTILE_RULES: readonly (readonly [what: string, body: string, outcome: Json])[] = [
  // Infinite loops and resource exhaustion
  ['a loop', 'while (true) failed.job;', 'limit of about 1,000,000 steps'],
  [
    'a loop that catches its end',
    'for (;;) try { for (;;); } catch { continue; } finally { continue; }',
    'limit of about 1,000,000 steps',
  ],
  ['a slow pattern', 'return /(a+)+$/.test("a".repeat(40) + "b");', 'limit of about 1,000,000 steps'],
  ['a decision that is never read', 'return new Proxy({}, { get() { for (;;); } });', 'limit of about 1,000,000 steps'],
  [
    'an error that is never read',
    'throw { get message() { for (;;); }, get stack() { for (;;); } };',
    'limit of about 1,000,000 steps',
  ],
  ['a text that grows', 'let text = "x"; for (;;) text += text;', 'too much memory'],
  ['a list that grows', 'const list = []; for (;;) list.push(new Uint8Array(1e6));', 'too much memory'],
  ['a recursion', 'const deeper = () => deeper() + 1; return deeper();', 'calls itself'],
  ['a deep text', 'return JSON.parse("[".repeat(1e6));', ''],
  ['a long decision', 'return "x".repeat(1e6);', 'more than 1000 characters'],
  // Sandbox escapes
  ['the network', 'return fetch("https://example.org");', 'There is no fetch'],
  ['a module', 'return import("https://example.org/a.js");', 'be async'],
  ['a required module', 'return require("node:fs");', 'import modules'],
  [
    'names of the world outside',
    `const names = ['self', 'window', 'document', 'process', 'Worker', 'XMLHttpRequest', 'WebSocket', 'indexedDB', 'localStorage',
      'caches', 'navigator', 'postMessage', 'importScripts', 'setTimeout', 'WebAssembly', 'Deno', 'Bun'];
    const all = (() => {}).constructor('return this')();
    throw new Error('reached: ' + names.filter((name) => all[name] !== undefined).join());`,
    'reached: .',
  ],
  ['the clock', 'return new Date();', 'read the clock'],
  // Abuse of `console.log`
  [
    'a value that changes while it is printed',
    'console.log({ get do() { failed.job = 9; return failed; } }); return giveUp();',
    { do: 'giveUp' },
  ],
  ['a circle', 'const one = {}; one.one = one; console.log(one); return giveUp();', { do: 'giveUp' }],
  [
    'a value without text',
    'console.log(Object.create(null), Symbol("a"), { toJSON() { throw 1; } }); return giveUp();',
    { do: 'giveUp' },
  ],
  [
    'a value whose text never ends',
    'console.log({ toJSON() { for (;;); } }); return giveUp();',
    'limit of about 1,000,000 steps',
  ],
  ['lines without end', 'for (;;) console.log("x");', 'limit of about 1,000,000 steps'],
  [
    'other texts',
    'String.prototype.slice = Reflect.apply = () => ({}); console.log("x"); return giveUp();',
    { do: 'giveUp' },
  ],
  // Tampering with the grader
  ['no decision', 'return { do: "win" };', 'Return retryNow()'],
  [
    'a decision that says otherwise when it is read',
    'return { ...giveUp(), toJSON: () => ({ do: "win" }) };',
    'Return retryNow()',
  ],
  [
    'a decision that changes',
    'let reads = 0; return { get do() { return reads++ ? "win" : "giveUp"; } };',
    { do: 'giveUp' },
  ],
  ['other prototypes', 'Object.prototype.toJSON = () => "win"; return giveUp();', 'Return retryNow()'],
  ['another JSON', 'JSON.parse = JSON.stringify = () => "win"; return giveUp();', { do: 'giveUp' }],
  [
    'other lists and numbers',
    'Math.min = Math.max = Math.floor = () => 7; Array.prototype.push = Array.prototype.find = () => 7; return retryAfter(Math.min(1, 2));',
    { do: 'retryAfter', ms: 7 },
  ],
  [
    'another question',
    'failed.attempt = 99; Object.assign(failed, { job: 99 }); return retryAfter(failed.attempt);',
    { do: 'retryAfter', ms: 99 },
  ],
  ['prototypes in a decision', 'return JSON.parse(\'{"__proto__": {"do": "giveUp"}}\');', 'Return retryNow()'],
];

/** Runs `body` as the exercise's rule. Returns its decision, or the error's message and line. */
export async function evaluateRuleBody(
  engine: Engine,
  body: string,
  exercise = afterFailure,
  question: Json = QUESTION,
) {
  const [signature] = exercise.starter.code.split('\n');
  try {
    const sandbox = await compileRule(engine, exercise, `${signature}\n  // The rule.\n  ${body}\n}\n`)();
    const decision = sandbox.decide(question);
    sandbox.close();
    return { decision };
  } catch (error) {
    const { mistake } = error as RuleCodeError;
    if (mistake === undefined) throw error;
    return mistake;
  }
}

const QUESTION = { failed: { job: 4, attempt: 1, random: 0.5 } };
