import { expect, test } from 'vitest';
import { countBets, isPossibleScore } from '#page/features/presenter/scores.ts';
import { parseUpdateWith } from '../../../support/participantUpdates.ts';

const SCORE = { exercise: 'after-failure', kept: 2, checks: 3, link: '#/play?s=naive' };

function reachesBoard(change: object): boolean {
  const tried = parseUpdateWith({ results: [{ ...SCORE, ...change }] })?.results[0];
  return tried !== undefined && isPossibleScore(tried);
}

test.each([{}, { kept: 0 }, { kept: 3, held: 100, runs: 100 }, { held: 0, runs: 40 }])(
  'the board shows %o',
  (change) => {
    expect(reachesBoard(change)).toBe(true);
  },
);

test.each([
  { kept: 99 },
  { kept: 99, checks: 99 },
  { kept: 0, checks: 0 },
  { held: 101, runs: 100 },
  { held: 5 },
  { runs: 100 },
  { held: 1_000, runs: 1_000 },
  { exercise: 'no-such-exercise' },
  { link: '#/trainers' },
])('the board refuses %o', (change) => {
  expect(reachesBoard(change)).toBe(false);
});

test('a bet on an answer that the question lacks is not counted', () => {
  expect(countBets([1, 2, 0, 0, 7], 3)).toBe(3);
});
