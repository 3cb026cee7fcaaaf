import { describe, expect, test } from 'vitest';
import { type CodeError, RuleCodeError } from '#runs/grader/ruleCodeError.ts';
import { transpile } from '#runs/grader/sandbox/transpile.ts';
import { programLoaders } from '#worlds/registry/programLoaders.ts';

function findError(code: string): CodeError | undefined {
  try {
    transpile(code);
    return undefined;
  } catch (error) {
    if (error instanceof RuleCodeError) return error.mistake;
    throw error;
  }
}

const programs = await Promise.all(Object.values(programLoaders).map((load) => load()));
const solutions = programs.map(({ id, levels }) => [id, levels.at(-1)!.solution.split('\n')] as const);

describe('an await without async', () => {
  test.each([
    [
      'a callback',
      'export async function run(timer) {\n  timer.onTimeout(() => {\n    await send();\n  });\n}',
      3,
      /line 2\b/,
    ],
    ['a named function', 'function ask(): void {\n  const reply = await (send());\n}', 2, /`ask` on line 1\b/],
    ['a method', 'class A {\n  ask() {\n    await send();\n  }\n}', 3, /line 2\b/],
    ['a loop', '\nexport function run(jobs) {\n  for await (const job of jobs) {}\n}', 3, /`run` on line 2\b/],
    ['no function', 'const a = 1;\nawait send();', 2, /inside an `async` function/],
  ])('in %s is reported at its line, with the function', (_, code, line, sentence) => {
    expect(findError(code)).toMatchObject({ line, sentence: expect.stringMatching(sentence) });
  });

  test.each([
    ['a variable', 'const await = 1;'],
    ['a comment and a string', "// await it\nexport const text = () => 'await it';"],
    ['a property', 'export const wait = (latch) => latch.await(1);'],
  ])('is not suspected in %s', (_, code) => {
    expect(findError(code)).toBeUndefined();
  });

  test.each(solutions)('names each function of the %s’s solution that loses its async', (_, lines) => {
    const asyncIndexes = [...lines.keys()].filter((index) => /^[^/]*\basync /.test(lines[index]!));
    expect(asyncIndexes).not.toEqual([]);
    for (const index of asyncIndexes) {
      const error = findError(lines.with(index, lines[index]!.replace('async ', '')).join('\n'));
      expect(error?.sentence, lines[index]).toMatch(new RegExp(`line ${index + 1}\\.$`));
    }
  });
});

describe('an unclosed bracket', () => {
  test.each([
    ['a block', 'function a() {\n  if (b) {\n    c();\n\n  d();\n}\n', 2, '`}`'],
    ['a call with a callback', 'function a() {\n  on(() => {\n    c();\n\n  d();\n}\n', 2, '`})`'],
    ['a call', 'function a() {\n  b(c(1);\n  d();\n}\n', 2, '`)`'],
    ['a block with brackets in its text', "function a() {\n  if (b) { // }\n    c('}');\n  d();\n}\n", 2, '`}`'],
    ['a block in a file with CRLF and tabs', 'function a() {\r\n\tif (b) {\r\n\t\tc();\r\n\td();\r\n}\r\n', 2, '`}`'],
  ])('of %s is reported at its own line', (_, code, line, closer) => {
    expect(findError(code)).toMatchObject({ line, sentence: expect.stringContaining(closer) });
  });

  test.each([
    ['a regular expression', 'const open = /[(]\\(/;\nconst a = 1;\nconst b = ;\n', 3],
    ['code without indentation', 'function a() {\nb();\nif (c {\nd();\n}\n}\n', 3],
    ['a string without its end', "send(\n  'abc);\n", 2],
  ])('is not suspected because of %s', (_, code, line) => {
    expect(findError(code)).toMatchObject({ line, sentence: expect.not.stringContaining('never closed') });
  });

  test.each(solutions)('is reported at its own line, whichever closing line the %s’s solution loses', (_, lines) => {
    const getIndent = (line: string) => line.search(/\S/);
    const closingIndexes = [...lines.keys()].filter((index) => /^\s*\}\)?;?$/.test(lines[index]!));
    expect(closingIndexes).not.toEqual([]);
    for (const index of closingIndexes) {
      const opening = lines.slice(0, index).findLastIndex((line) => getIndent(line) === getIndent(lines[index]!));
      expect.soft(findError(lines.with(index, '').join('\n'))?.line, `line ${index + 1}`).toBe(opening + 1);
    }
  });
});

test.each([
  ['a handler', 'on(() => {\n  let a;\n  int b = 1;\n});', 3],
  ['nested handlers', 'on((a, b) => {\n  on((c: C): D => {\n    foreach (var e in f) {}\n  });\n});', 3],
  ['an expression', 'const f = (a) =>\n  a +;', 2],
  ['a misplaced arrow', 'on(f(1) => {\n  a();\n});', 1],
])('a syntax error in %s is reported on its own line', (_, code, line) => {
  expect(findError(code)?.line).toBe(line);
});
