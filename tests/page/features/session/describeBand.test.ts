import { expect, test } from 'vitest';
import { describeBand } from '#page/features/session/bands.ts';
import { world } from '#worlds/work-queue/world.ts';

test('an open band says up to when its duration is measured', () => {
  const band = {
    kind: 'down',
    words: 'worker-1 is down',
    short: ['down'],
    fromMicros: 1_000_000,
    toMicros: undefined,
  } as const;
  expect(describeBand(world, band, 6_500_000)).toBe('Worker 1 is down for 5.5 s, as of 6.5 s.');
  expect(describeBand(world, { ...band, toMicros: 3_000_000 }, 6_500_000)).toBe('Worker 1 is down for 2 s.');
});
