import { expect, test } from 'vitest';
import { findRemainingFailure } from '#page/features/programs/remainingFailure.ts';
import type { LevelResults } from '#runs/grader/programs/servedFile.ts';
import { programs } from '#worlds/registry/programs.ts';

const program = programs.find(({ id }) => id === 'worker')!;
const planned = program.levels.slice(0, 3);
const PLANNED: LevelResults = { failures: 'passed', poison: 'passed', outage: 'passed' };
const failures = { duplicates: 'Saved twice.', 'bad-day': 'Lost.' };

const find = (results: LevelResults, code = 'ran', level = planned[2]!) =>
  findRemainingFailure(program, planned, { level, code, ranCode: 'ran', results, failures });

test('names the first later level that the code was measured to fail', () => {
  expect(find({ ...PLANNED, duplicates: 2, 'bad-day': 1 })).toMatchObject({
    level: { id: 'duplicates' },
    sentence: 'Saved twice.',
  });
  expect(find({ ...PLANNED, duplicates: 'passed', 'bad-day': 1 })).toMatchObject({ level: { id: 'bad-day' } });
});

test('names no level before it is graded', () => {
  expect(find(PLANNED)).toEqual({ kind: 'grading' });
});

test('finds nothing in code that passes every level', () => {
  expect(find({ ...PLANNED, duplicates: 'passed', 'bad-day': 'passed' })).toBeUndefined();
});

test('waits while a planned level fails, the code is edited, or the failing level is open', () => {
  const results = { ...PLANNED, duplicates: 1 };
  expect(find({ ...results, poison: 1 })).toBeUndefined();
  expect(find(results, 'edited')).toBeUndefined();
  expect(find(results, 'ran', program.levels[3])).toBeUndefined();
});
