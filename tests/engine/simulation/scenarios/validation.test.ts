import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  describeValue,
  editDistance,
  findClosestMatch,
  formatAlternatives,
} from '#engine/simulation/scenarios/validation.ts';

test('edit distance is symmetric, zero only for equal words, and bounded by length', async () => {
  const word = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 7 });
  await fc.assert(
    fc.property(word, word, (a, b) => {
      const edits = editDistance(a, b);
      expect(edits).toBe(editDistance(b, a));
      expect(edits === 0).toBe(a === b);
      expect(edits).toBeLessThanOrEqual(Math.max(a.length, b.length));
      expect(edits).toBeGreaterThanOrEqual(Math.abs(a.length - b.length));
    }),
  );
});

test('each kind of edit costs one', () => {
  for (const word of ['crsh', 'crrash', 'crush', 'carsh'])
    expect([word, editDistance(word, 'crash')]).toEqual([word, 1]);
});

test('suggests only close matches', () => {
  expect(findClosestMatch('wrokers', ['workers', 'metal'])).toBe('workers');
  expect(findClosestMatch('CRASH', ['crash'])).toBe('crash');
  expect(findClosestMatch('zzzz', ['crash', 'pause'])).toBeUndefined();
  expect(findClosestMatch('', ['a'])).toBeUndefined();
});

test('describes any value briefly, on one line, without control characters', async () => {
  await fc.assert(
    fc.property(fc.anything(), (value) => {
      const shown = describeValue(value);
      expect(shown.length).toBeLessThan(100);
      expect(shown).not.toMatch(/[\p{Cc}\p{Cf}\u2028]/u);
    }),
  );
});

test('formats lists of alternatives', () => {
  expect(formatAlternatives([])).toBe('');
  expect(formatAlternatives(['a'])).toBe('a');
  expect(formatAlternatives(['a', 'b', 'c'])).toBe('a, b or c');
  expect(formatAlternatives(['a', 'b', 'c', 'd'], 2)).toBe('a, b or one of 2 more');
});
