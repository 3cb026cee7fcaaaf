import { expect, test } from 'vitest';
import { formatSpokenTime, spellOut } from '#common/format/spoken.ts';

test.each([
  [0, '0 seconds'],
  [900_000, '900 milliseconds'],
  [2_100_000, '2.1 seconds'],
  [61_000_000, '1 minute 1 second'],
])('says %d µs as “%s”', (micros, text) => expect(formatSpokenTime(micros)).toBe(text));

test.each([
  ['4× slower for 3\u00a0s', '4 times slower for 3 seconds'],
  ['5 jobs/s', '5 jobs per second'],
  ['worker 2 has 3 slots', 'worker 2 has 3 slots'],
])('spells out “%s”', (text, spoken) => expect(spellOut(text)).toBe(spoken));
