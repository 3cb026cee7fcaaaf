import { expect, test } from 'vitest';
import { findLatestHelpfulTime } from '#runs/analysis/fixes/latestHelpfulTime.ts';

const moments = Array.from({ length: 100 }, (_, place) => 10 * place);

test('finds the latest helpful time in few evaluations', () => {
  for (const last of [0, 10, 490, 980, 990]) {
    let tries = 0;
    const found = findLatestHelpfulTime(moments, (atMicros) => {
      tries++;
      return atMicros <= last;
    });
    expect(found).toBe(last);
    expect(tries).toBeLessThan(12);
  }
  expect(findLatestHelpfulTime(moments, () => false)).toBeUndefined();
  expect(findLatestHelpfulTime([], () => true)).toBeUndefined();
});

test('uses the first helpful range if there are several', () => {
  const helps = (atMicros: number) => atMicros <= 170 || (atMicros > 300 && atMicros <= 800);
  expect(findLatestHelpfulTime(moments, helps)).toBe(170);
});
