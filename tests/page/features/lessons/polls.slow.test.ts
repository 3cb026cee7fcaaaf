import { expect, test } from 'vitest';
import type { Choice } from '#engine/curriculum/choice.ts';
import { findMostPopular, findNextOption } from '#page/features/lessons/polls.ts';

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

test.each([
  { rightAt: 0, votes: [], order: [1, 0] },
  { rightAt: 1, votes: [0, 0, 0], order: [0, 1] },
  { rightAt: 2, votes: [], order: [0, 2] },
  { rightAt: 0, votes: [0, 0, 0, 4], order: [1, 0] },
  { rightAt: 0, votes: [1, 0, 5], order: [2, 0] },
])('with the right fix at $rightAt and the votes $votes, a clicker runs $order', ({ rightAt, votes, order }) => {
  const choice = { rightAt, wrong: [{ say: 'Tempting' }, { say: 'Other' }] } as unknown as Choice;
  const first = findNextOption(choice, [], votes)!;
  expect([first, findNextOption(choice, [first], votes)]).toEqual(order);
});
