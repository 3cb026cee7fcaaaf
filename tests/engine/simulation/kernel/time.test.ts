import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { microsToMs, msToMicros, secondsToMicros } from '#engine/simulation/kernel/time.ts';

/** Up to a simulated day. */
const micros = fc.nat({ max: 86_400_000_000 });

describe('simulated time', () => {
  it('converts milliseconds and seconds to microseconds', () => {
    expect(msToMicros(60_000)).toBe(60_000_000);
    expect(secondsToMicros(2)).toBe(2_000_000);
  });

  it('round-trips through milliseconds with three decimals, as in scenarios', async () => {
    await fc.assert(
      fc.property(micros, (t) => {
        expect(msToMicros(microsToMs(t))).toBe(t);
        expect(msToMicros(Number(`${Math.floor(t / 1_000)}.${String(t % 1_000).padStart(3, '0')}`))).toBe(t);
        expect(secondsToMicros(t / 1_000_000)).toBe(t);
      }),
    );
  });

  it('rounds to the nearest microsecond', async () => {
    expect(msToMicros(0.0004)).toBe(0);
    expect(msToMicros(0.0006)).toBe(1);
    expect(msToMicros(1.0015)).toBe(1_002);
    await fc.assert(
      fc.property(fc.double({ min: 0, max: 1e8, noNaN: true }), (ms) => {
        expect(Number.isSafeInteger(msToMicros(ms))).toBe(true);
        expect(Math.abs(msToMicros(ms) - ms * 1_000)).toBeLessThanOrEqual(0.5);
        expect(Number.isSafeInteger(secondsToMicros(ms))).toBe(true);
      }),
    );
  });
});
