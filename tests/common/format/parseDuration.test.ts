import { expect, test } from 'vitest';
import { formatDuration } from '#common/format/duration.ts';
import { parseDurationMs } from '#common/format/parseDuration.ts';

test.each([
  ['250', 250],
  ['0.5', 0.5],
  ['1e3', 1_000],
  ['250ms', 250],
  ['45s', 45_000],
  ['5m', 300_000],
  ['1m30s', 90_000],
  [' 2 Min ', 120_000],
  ['1.5h', 5_400_000],
  ['1.1h', 3_960_000],
  ['1d', 86_400_000],
])('"%s" is %d ms', (text, ms) => {
  expect(parseDurationMs(text)).toBe(ms);
});

test.each(['', 's', '-5s', '-5', '5x', '1m30', '30s1m', '1s1s', '1,5s', '1 2s', '00:05:00', '1e999', '5s!'])(
  '"%s" is not a duration',
  (text) => {
    expect(parseDurationMs(text)).toBeUndefined();
  },
);

test('reads the durations that the page shows', () => {
  for (const ms of [0, 250, 1_250, 125_000, 3_780_000, 86_400_000])
    expect(parseDurationMs(formatDuration(ms * 1_000))).toBe(ms);
});
