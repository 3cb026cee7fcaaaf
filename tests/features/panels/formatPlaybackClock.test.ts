import { expect, test } from 'vitest';
import { formatPlaybackClock } from '../../../src/features/panels/formatPlaybackClock.ts';

test.each([
  [1_999_999, 1, '1.9 s'],
  [1_999_999, 0.5, '1.999 s'],
  [59_999_999, 1, '59.9 s'],
  [61_999_999, 1, '1:01.9'],
  [61_999_999, 0.5, '1:01.999'],
])('the clock rounds down: %i µs at speed %d is %s', (micros, speed, text) => {
  expect(formatPlaybackClock(micros, speed)).toBe(text);
});
