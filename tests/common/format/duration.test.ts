import { describe, expect, it } from 'vitest';
import { formatDuration, formatExactMs, formatMs, formatMsInWords, formatMsPair } from '#common/format/duration.ts';
import { parseDurationMs } from '#common/format/parseDuration.ts';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

describe('a duration', () => {
  const table = [
    { ms: 0, rounded: '0 s', exact: '0 s' },
    { ms: 146, rounded: '146 ms', exact: '146 ms' },
    { ms: 1_000, rounded: '1 s', exact: '1 s' },
    { ms: 1_250, rounded: '1.25 s', exact: '1.25 s' },
    { ms: 4_837, rounded: '4.84 s', exact: '4.837 s' },
    { ms: 12_340, rounded: '12.3 s', exact: '12.34 s' },
    { ms: 59_999, rounded: '1 min', exact: '59.999 s' },
    { ms: 90_000, rounded: '1 min 30 s', exact: '1 min 30 s' },
    { ms: 12 * MINUTE + 200, rounded: '12 min', exact: '12 min 0.2 s' },
    { ms: HOUR - 1, rounded: '1 h', exact: '59 min 59.999 s' },
    { ms: HOUR + 20_000, rounded: '1 h', exact: '1 h 20 s' },
    { ms: 63 * MINUTE, rounded: '1 h 3 min', exact: '1 h 3 min' },
    { ms: 24 * HOUR, rounded: '1 day', exact: '1 day' },
    { ms: 36 * HOUR, rounded: '36 h', exact: '36 h' },
    { ms: 168 * HOUR, rounded: '7 days', exact: '7 days' },
  ];

  it.each(table)('of $ms ms reads $rounded, or exactly $exact', ({ ms, rounded, exact }) => {
    expect(formatMs(ms)).toBe(rounded);
    expect(formatDuration(ms * 1_000)).toBe(rounded);
    expect(formatExactMs(ms)).toBe(exact);
    expect(parseDurationMs(exact)).toBe(ms);
  });

  it.each([
    [40, '40 µs', '0 s'],
    [12_500, '12.5 ms', '13 ms'],
    [999_999, '1 s', '1 s'],
    [-250_000, '−250 ms', '−250 ms'],
  ])('of %d µs reads %s, or %s in whole milliseconds', (micros, fine, whole) => {
    expect(formatDuration(micros)).toBe(fine);
    expect(formatMs(micros / 1_000)).toBe(whole);
  });

  it.each([
    [0, '0 seconds'],
    [250, '250 ms'],
    [1_000, '1 second'],
    [1_234, '1.234 seconds'],
    [MINUTE, '60 seconds'],
    [150_000, '150 seconds'],
    [3 * MINUTE, '3 minutes'],
  ])('of %d ms is spoken as %s', (ms, text) => expect(formatMsInWords(ms)).toBe(text));
});

it.each([
  [75 * MINUTE, HOUR, ['1 h 15 min', '1 h']],
  [4_837, 3_000, ['4.84 s', '3 s']],
  [3_002, 3_000, ['3.002 s', '3 s']],
  [1_000, 999.6, ['1 s', '999.6 ms']],
  [150.3, 150, ['150.3 ms', '150 ms']],
  [5 * MINUTE + 400, 5 * MINUTE, ['5 min 0.4 s', '5 min']],
  [3_002, 3_002, ['3 s', '3 s']],
])('%d ms and %d ms, compared in one sentence, read %j', (firstMs, secondMs, texts) => {
  expect(formatMsPair(firstMs, secondMs)).toEqual(texts);
});
