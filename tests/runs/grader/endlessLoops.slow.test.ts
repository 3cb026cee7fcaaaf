import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { getLevelScenario, runProgram, toMistake } from '#runs/grader/programs/levels.ts';
import { compileProgram } from '#runs/grader/programs/runtime.ts';
import { loadEngine } from '#runs/grader/sandbox/sandbox.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { findProgram, programs } from '#worlds/registry/programs.ts';
import { evaluateRuleBody } from '../../support/hostileRules.ts';

const engine = await loadEngine(readFileSync('node_modules/quickjs-wasi/quickjs.wasm'));
const worker = findProgram('worker')!;

const getMarkedLine = (code: string) => code.split('\n').findIndex((line) => line.includes('/*!*/')) + 1;

async function expectMarkedLine(program: Program, code: string): Promise<void> {
  const level = program.levels[0]!;
  const run = runProgram(program, level, getLevelScenario(program, level, 1), compileProgram(engine, program, code));
  expect((await run.then(() => undefined, toMistake))?.line).toBe(getMarkedLine(code));
}

const SUM = 'function sum(n) {\nlet total = 0;\nfor (let i = 0; i < n; i++)\ntotal += Math.abs(i);\nreturn total;\n}\n';

describe.each(
  Object.entries({
    'an empty while': 'let n = 1;\nwhile (n < 3) { /*!*/\n}\nMath.abs(n);',
    'a do': 'let n = 1;\ndo { /*!*/\nMath.abs(n);\n} while (n < 3);',
    'a for': 'let n = 0;\nfor (let i = 0; i < 3; n++) /*!*/\nMath.abs(n);',
    'a for-of over a growing array': 'const all = [1];\nfor (const n of all) { /*!*/\nall.push(n);\n}',
    'a loop that fills the memory': 'const all = [1];\nfor (const n of all) { /*!*/\nall.push({ a: [1], b: {} });\n}',
    'an outer loop': 'let n = 0;\nwhile (true) { /*!*/\nfor (let i = 0; i < 20_000; i++)\nn = Math.abs(i);\n}',
    'an inner loop that ends at first':
      'for (let i = 0; i < 900; i++) {\nlet n = 0;\nwhile (n++ < 9 || i > 800); /*!*/\n}',
    'a loop after one that ends': `${SUM}sum(50_000);\nfor (;;); /*!*/`,
    'a loop in a helper': 'function spin() {\nfor (;;); /*!*/\n}\nfor (const n of [1, 2])\nspin();',
    'a loop around a helper’s short loop': `${SUM}while (true) { /*!*/\nsum(500);\n}`,
    'a labelled loop': 'a: for (;;) { /*!*/\nfor (const key in { key: 1 })\ncontinue a;\n}',
    'a loop over an endless generator': 'function* count() {\nfor (;;) yield 1;\n}\nfor (const n of count()); /*!*/',
    'a loop whose scope is rewritten': 'for (let i = 0; ; i++) /*!*/\ntry {\nconst k = i;\n(() => k)();\n} catch {}',
  }),
)('%s is blamed on its own line', (_, body) => {
  test('in a program', () => expectMarkedLine(worker, `export async function worker() {\n${body}\n}`));

  test('in a rule', async () => {
    // The body starts on line 3.
    expect(await evaluateRuleBody(engine, body)).toMatchObject({ line: getMarkedLine(body) + 2 });
  });
});

describe.each(programs)('a loop in a $id program', (program) => {
  const LOOP = 'let n = 1;\nwhile (n < 3) { /*!*/\n}\n';
  const wrap = (body: string) => `export async function ${program.id}() {\n${body}\n}`;

  test('is blamed at the top level', () => expectMarkedLine(program, LOOP + wrap('')));
  test('is blamed inside a loop that waits', () =>
    expectMarkedLine(program, wrap(`while (true) {\nawait sleep(100);\n${LOOP}}`)));
});

test('a loop that awaits only settled promises is blamed instead of its helper’s loop', () =>
  expectMarkedLine(worker, `${SUM}export async function worker() {\nwhile (true) /*!*/\nawait sum(50);\n}`));

test('a short loop isn’t blamed for a slow pattern after it', () =>
  expectMarkedLine(worker, `${SUM}export function worker() {\nsum(5);\n/(a+)+$/.test('a'.repeat(60) + 'b'); /*!*/\n}`));

test('stamps keep the meaning of loops without braces or semicolons', async () => {
  const body = `let __loops = 0
    if (__loops) while (false); else do __loops++; while (__loops < 2)
    while (__loops < 3) __loops++
    for (const a of [1, 2]) for (const b of [1, 2]) {__loops += a * b}for (;;) break
    return retryAfter(__loops)`;
  expect(await evaluateRuleBody(engine, body)).toEqual({ decision: { do: 'retryAfter', ms: 12 } });
});
