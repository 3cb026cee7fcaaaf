import { describe, expect, it, test } from 'vitest';
import { formatMoment, formatPlaybackClock, formatRunningSeconds, formatTime } from '#common/format/clock.ts';

test.each([
  { micros: 1_999_999, speed: 1, text: '1.9 s' },
  { micros: 1_999_999, speed: 0.5, text: '1.999 s' },
  { micros: 59_999_999, speed: 1, text: '59.9 s' },
  { micros: 61_999_999, speed: 1, text: '1:01.9' },
  { micros: 61_999_999, speed: 0.5, text: '1:01.999' },
])('the clock rounds down: $micros µs at speed $speed is $text', ({ micros, speed, text }) => {
  expect(formatPlaybackClock(micros, speed)).toBe(text);
});

describe('formatTime', () => {
  it.each([
    [0, '0:00.000'],
    [12_345_000, '0:12.345'],
    [61_001_000, '1:01.001'],
    [3_723_004_000, '1:02:03.004'],
  ])('%d µs reads %s', (micros, text) => expect(formatTime(micros)).toBe(text));

  it('rounds down', () => expect(formatTime(12_345_999)).toBe('0:12.345'));
});

test.each([
  [851_000, '0.851 s'],
  [13_640_000, '13.6 s'],
  [162_500_000, '2 min 42.5 s'],
  [3_600_000_000, '1 h'],
])('the moment at %d µs reads %s', (micros, text) => expect(formatMoment(micros)).toBe(text));

test('a running counter keeps its tenths', () => expect(formatRunningSeconds(3_000_000)).toBe('3.0 s'));
