import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';

/** A duration between 0.6 and 1.4 times its mean, for a draw in [0, 1). */
export const varyMicros = (meanMs: number, draw: number): Micros =>
  Math.max(1, msToMicros(meanMs * (0.6 + 0.8 * draw)));
