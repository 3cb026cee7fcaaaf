import { expect, test } from 'vitest';
import { parseDurationMs } from '#tools/log-parser/values/durations.ts';
import { at, parse } from './parsedLog.ts';

test.each([
  { text: '00:00:01.5', ms: 1_500 },
  { text: '01:02:03.25', ms: 3_723_250 },
  { text: '1.5 s', ms: 1_500 },
  { text: '0.5min', ms: 30_000 },
  { text: '1.5e3 ms', ms: 1_500 },
  { text: '2500.0 µs', ms: 2.5 },
])('parses $text as $ms ms, with a decimal point or a decimal comma', ({ text, ms }) => {
  expect(parseDurationMs(text, undefined)).toBe(ms);
  expect(parseDurationMs(text.replace('.', ','), undefined)).toBe(ms);
});

test('only a bare number takes the unit of its column, and needs one', () => {
  expect(parseDurationMs('0,25', 1_000)).toBe(250);
  expect(parseDurationMs('250 ms', 1_000)).toBe(250);
  expect(parseDurationMs('0,25', undefined)).toBe('unit');
});

test.each(['', '-1 s', '1,2,3 s', '00:00:01,', '5 parsecs', '50000 min'])('rejects “%s”', (text) => {
  expect(parseDurationMs(text, 1)).toBeUndefined();
});

test.each([
  ['duration_ms', ['1,200.5'], 1_200.5],
  ['duration_ms', ['1.200,5'], 1_200.5],
  ['duration_ms', ['1 200,5'], 1_200.5],
  ['duration_ms', ['1,200,000'], 1_200_000],
  ['duration_ms', ['1,200', '850'], 1_200],
  ['duration_s', ['1,200', '0.5'], 1_200_000],
  ['duration_s', ['1,200', '0,5'], 1_200],
  ['duration_s', ['1.200', '0.500'], 1_200],
])('%s with a spreadsheet’s %j lasts up to %d ms', (column, values, longestMs) => {
  const rows = values.map((value, index) => `j${index},${at(index * 1_000)},"${value}",done`);
  const { logReport } = parse([`job_id,started_at,${column},status`, ...rows].join('\n'));
  expect(Math.abs(logReport.classes[0]!.longestMs! - longestMs)).toBeLessThan(1);
});
