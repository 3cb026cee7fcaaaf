import { expect, test } from 'vitest';
import { formatSpan, formatSpanPair } from '../../src/narration/wording.ts';

const MINUTE = 60_000;

test.each([
  [146, '146 ms'],
  [999.7, '1 second'],
  [4_840, '4.8 seconds'],
  [120_000, '120 seconds'],
  [5 * MINUTE, '5 minutes'],
  [5.5 * MINUTE, '5 minutes 30 seconds'],
  [60 * MINUTE - 200, '1 hour'],
  [60 * MINUTE, '1 hour'],
  [60 * MINUTE + 20_000, '1 hour 20 seconds'],
  [61 * MINUTE, '1 hour 1 minute'],
  [75 * MINUTE, '1 hour 15 minutes'],
  [150 * MINUTE, '2 hours 30 minutes'],
  [720 * MINUTE, '12 hours'],
])('a span of %d ms reads “%s”', (ms, text) => {
  expect(formatSpan(ms)).toBe(text);
});

test.each([
  [75 * MINUTE, 60 * MINUTE, ['1 hour 15 minutes', '1 hour']],
  [4_840, 3_000, ['4.8 seconds', '3 seconds']],
  [3_020, 3_000, ['3.02 seconds', '3 seconds']],
  [1_000, 999.6, ['1 second', '999.6 ms']],
  [150.3, 150, ['150.3 ms', '150 ms']],
  [5 * MINUTE + 400, 5 * MINUTE, ['5 minutes 0.4 seconds', '5 minutes']],
  [3_020, 3_020, ['3 seconds', '3 seconds']],
])('%d ms and %d ms, compared in one sentence, read %j', (firstMs, secondMs, texts) => {
  expect(formatSpanPair(firstMs, secondMs)).toEqual(texts);
});
