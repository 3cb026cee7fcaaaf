import { expect, test } from 'vitest';
import { library } from '#worlds/registry/library.ts';
import { findUnmetExpectations } from '../support/checkedRun.ts';

const replay = library.find(({ preset }) => preset === 'your-queue')!;

test('a scenario without expectations has no unmet ones', () => {
  expect(findUnmetExpectations({ ...replay, expects: undefined }, 1)).toEqual([]);
});

test('an unmet expectation is reported', () => {
  const expects = [{ figure: 'completions', atMs: 1, min: 1 }];
  expect(findUnmetExpectations({ ...replay, expects }, 1)).toEqual([expect.stringContaining('completions is 0')]);
});
