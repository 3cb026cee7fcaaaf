import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { gradeLevel } from '#runs/grader/programs/levels.ts';
import { repairBudget } from '#worlds/raft/teaching/program/server/repairBudget.ts';
import { programs } from '#worlds/registry/programs.ts';
import { compile } from './support.ts';

/* The long logs come in later seeds than `cases.slow.test.ts` gives to right programs. The cases are model-labelled. */

const program = programs.find(({ id }) => id === 'raft')!;
const level = program.levels.find(({ id }) => id === 'repair')!;

test.each([
  { file: 'right-backs-up-by-term.js', violated: [] },
  { file: 'right-one-entry-per-heartbeat.js', violated: [] },
  { file: 'resends-whole-log.js', violated: [repairBudget] },
  { file: 'resends-in-batches.js', violated: [repairBudget] },
])('a safe program can fail only the repair budget: $file', async ({ file, violated }) => {
  const code = readFileSync(join(import.meta.dirname, 'cases/raft', file), 'utf8');
  const { failed } = await gradeLevel(program, level, compile(program, code));
  expect(level.checks.filter((_, index) => failed?.harms[index])).toEqual(violated);
});
