import { expect, test } from 'vitest';
import { formatTimeLeft, getCountdownTickMicros } from '#engine/scene/faults.ts';
import { getPreset, getTexts, LAPTOP, runTo } from './support.ts';

test('a countdown’s text changes exactly at its ticks, which end at the deadline', () => {
  const deadline = 12_345_678;
  for (let now = 0; now < deadline;) {
    const tick = getCountdownTickMicros(deadline, now);
    expect(formatTimeLeft(deadline, tick - 1)).toBe(formatTimeLeft(deadline, now));
    expect(formatTimeLeft(deadline, tick)).not.toBe(formatTimeLeft(deadline, now));
    now = tick;
  }
  expect(getCountdownTickMicros(deadline, deadline)).toBe(Number.POSITIVE_INFINITY);
});

test.for([11_900, 12_300])('at %i ms, the lease’s text is within a tenth of a second of its bar', (ms) => {
  const script = [{ atMs: 11_021.601, do: 'pause', target: 'leader', forMs: 8_000 }];
  const { scene } = runTo({ ...getPreset('sandbox-leader'), seed: 7, script }, ms).draw(LAPTOP);
  const { marks, gauges } = scene.nodes.find(({ address }) => address === 'lock-service')!;
  const shownMs = Number.parseFloat(getTexts(marks).find((text) => text.endsWith('left'))!) * 1_000;
  expect(Math.abs(shownMs - (gauges[0]!.endMicros / 1_000 - ms))).toBeLessThan(100);
  expect(scene.expiresAtMicros / 1_000 - ms).toBeLessThanOrEqual(100);
});
