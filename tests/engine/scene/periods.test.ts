import { expect, test } from 'vitest';
import { Periods } from '#engine/scene/result/periods.ts';

test('a period says "so far" until it has ended', () => {
  const periods = new Periods();
  periods.begin('pause', 1_000_000, (length) => ({ kind: 'pause', label: length, tone: 'delayed' }));
  expect(periods.getFacts(3_000_000)).toMatchObject([{ label: '2 s so far', toMicros: 3_000_000 }]);
  periods.end('pause', 3_000_000);
  for (const untilMicros of [3_000_000, 9_000_000])
    expect(periods.getFacts(untilMicros)).toMatchObject([{ label: '2 s', toMicros: 3_000_000 }]);
});
