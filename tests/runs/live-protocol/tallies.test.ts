import { expect, test } from 'vitest';
import { LIVE_LIMITS } from '#runs/live-protocol/limits.ts';
import {
  applyChange,
  collectScores,
  countTries,
  EMPTY_SUBMISSION,
  isEmptySubmission,
} from '#runs/live-protocol/submissions.ts';
import { parseUpdateWith } from '../../support/participantUpdates.ts';

const withKeys = <Value>(count: number, value: Value, prefix = '') =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`${prefix}${index}`, value]));

test('the best score and each tried value count once, however often they are sent', () => {
  const first = { scores: { one: 50 }, triedValues: { limit: [4] } };
  const second = { scores: { one: 70 }, triedValues: { limit: [4, 8] } };
  const all = [[first, second, second].reduce(applyChange, EMPTY_SUBMISSION), applyChange(EMPTY_SUBMISSION, second)];
  expect(collectScores(all, 'one')).toEqual([50, 70]);
  expect(collectScores(all, 'constructor')).toEqual([]);
  expect([4, 8, 16].map((value) => countTries(all, 'limit', value))).toEqual([2, 2, 0]);
  expect(isEmptySubmission(applyChange(EMPTY_SUBMISSION, { scores: { one: 50 } }))).toBe(false);
});

test.each([
  { scores: { one: -1 } },
  { scores: { one: 1.5 } },
  { scores: { one: '<b>' } },
  { scores: { one: LIVE_LIMITS.maxScoreSeconds + 1 } },
  { scores: { ['k'.repeat(201)]: 1 } },
  { scores: withKeys(LIVE_LIMITS.maxScores + 1, 1) },
  { shifts: { one: 300 } },
  { shifts: { one: [['<b>']] } },
  { shifts: { one: [Array(LIVE_LIMITS.maxTries + 1).fill('a')] } },
  { shifts: { one: Array(LIVE_LIMITS.maxIncidents + 1).fill([]) } },
  { shifts: withKeys(LIVE_LIMITS.maxShifts + 1, []) },
  { triedValues: { limit: ['8'] } },
  { triedValues: { limit: Array(LIVE_LIMITS.maxTriedValues + 1).fill(1) } },
  { triedValues: withKeys(LIVE_LIMITS.maxSettings + 1, [1]) },
])('invalid scores and values are refused (%#)', (update) => {
  expect(parseUpdateWith(update)).toBeUndefined();
});

test('many messages together stay within the limits', () => {
  const updates = Array.from({ length: 20 }, (_, index) => ({
    scores: withKeys(LIVE_LIMITS.maxScores, 1, `${index} `),
    shifts: { [index]: [['a']] },
    triedValues: { ...withKeys(5, [1], `${index} `), limit: [index] },
  }));
  expect(parseUpdateWith(updates.reduce(applyChange, EMPTY_SUBMISSION))).toBeDefined();
});
