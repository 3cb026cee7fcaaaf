import { expect, test } from 'vitest';
import { findMostPopular } from '../../../src/features/lessons/polls.ts';

test.each([
  { untried: [0, 1, 2], votes: [2, 9, 6], next: 1 },
  { untried: [0, 2], votes: [2, 9, 6], next: 2 },
  { untried: [0, 1, 2], votes: [0, 3, 3], next: 1 },
  { untried: [0, 2], votes: [0, 1], next: 0 },
  { untried: [1, 2], votes: [], next: 1 },
  { untried: [], votes: [1], next: undefined },
])('of the options $untried with the votes $votes, $next runs next', ({ untried, votes, next }) => {
  expect(findMostPopular(untried, votes)).toBe(next);
});
