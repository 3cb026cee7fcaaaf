import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { withGuard } from '#runs/grader/programs/csharpGuard.ts';
import { appendFile } from '#runs/grader/programs/listing.ts';
import { isSameCode } from '#runs/grader/programs/sameCode.ts';
import { programs } from '#worlds/registry/programs.ts';

const HARMLESS_CHANGES: Record<string, (code: string) => string> = {
  'Windows line endings and a BOM': (code) => `\uFEFF${code.replaceAll('\n', '\r\n')}`,
  tabs: (code) => code.replaceAll('  ', '\t'),
  comments: (code) => `/* It's\nmine. */\n${code.replace('{\n', '{ // Why?\n')}`,
  'double quotes': (code) => code.replaceAll("'", '"'),
  'no semicolons': (code) => code.replaceAll(';\n', '\n'),
  'trailing commas': (code) => code.replace(' })', ',\n})'),
};

describe.each(programs)('the starter of $id', ({ id, starter, levels }) => {
  test.each(Object.entries(HARMLESS_CHANGES))('is the same with %s', (_, change) => {
    expect(isSameCode(change(starter), starter)).toBe(true);
  });

  test('differs from each edit of it', () => {
    const { solution, wrongEdits } = levels[0]!;
    expect([solution, ...wrongEdits].filter((code) => isSameCode(code, starter))).toEqual([]);
  });

  test('is the same in C# with a guard and a further file, but differs from a solution', () => {
    const read = (name: string) => readFileSync(`csharp/programs/${id}/${name}.cs`, 'utf8');
    const guarded = withGuard(read('starter'), '#if LOCKSTEP // Hides this file from App.csproj.');
    expect(isSameCode(appendFile(guarded, 'Unused.cs', 'class Unused {}'), read('starter'))).toBe(true);
    expect(isSameCode(read(levels[0]!.id), read('starter'))).toBe(false);
  });
});

test('a line that is commented out is a change', () => {
  expect(isSameCode('a();\n// b();\n', 'a();\nb();\n')).toBe(false);
});
