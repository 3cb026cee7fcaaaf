import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { handleProgramRequest } from '#runs/grader/programs/requests.ts';
import { loadEngine } from '#runs/grader/sandbox/sandbox.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { runCommandLine } from '../support/commandLine.ts';

const engine = await loadEngine(readFileSync('node_modules/quickjs-wasi/quickjs.wasm'));
const [first, second] = findProgram('coordinator')!.levels;

/** Only the second level has a plan that takes this long. */
const LATE_TYPO = first!.solution.replace(
  'const plan = await jobs.plan(job);',
  'const timer = setTimeout(() => typo(), 30000); const plan = await jobs.plan(job); clearTimeout(timer);',
);

async function grade(code: string, level: string) {
  const request = { do: 'grade', exercise: 'coordinator', code, level, firstSeed: 1, lastSeed: 1 } as const;
  return (await handleProgramRequest(request, engine, () => {}).next()).value;
}

test('an error in a later level names that level', async () => {
  expect(await grade(LATE_TYPO, first!.id)).toMatchObject({ kind: 'graded', failedSeed: undefined });
  expect(await grade(LATE_TYPO, second!.id)).toMatchObject({
    mistake: { sentence: expect.stringContaining(second!.title) },
  });
});

test('a syntax error names no level', async () => {
  expect(await grade('export const = 1;', first!.id)).toMatchObject({
    mistake: { sentence: expect.not.stringContaining(first!.title) },
  });
});

test('`build` names the level too', async () => {
  const { status, said } = await runCommandLine('build coordinator good.ts --json', LATE_TYPO);
  expect(status).toBe(2);
  expect(said).toContain(second!.title);
});
