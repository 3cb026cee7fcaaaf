import { expect, test } from 'vitest';
import { library } from '../../src/worlds/released.ts';
import { missed } from '../support/watchedRun.ts';

const replay = library.find(({ preset }) => preset === 'your-queue')!;

test('a scenario without expectations misses none', () => {
  expect(missed({ ...replay, expects: undefined }, 1)).toEqual([]);
});

test('the same scenario misses an expectation that it does not meet', () => {
  const expects = [{ figure: 'completions', atMs: 1, min: 1 }];
  expect(missed({ ...replay, expects }, 1)).toEqual([expect.stringContaining('completions is 0')]);
});
