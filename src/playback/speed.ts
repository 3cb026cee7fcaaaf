/** Speed is simulated seconds per second of wall time. */
export const SPEED_MIN = 0.01;
export const SPEED_MAX = 1_000;

/** Clamps to the allowed range. A non-finite speed becomes 1. */
export function boundedSpeed(speed: number): number {
  return Number.isFinite(speed) ? Math.min(SPEED_MAX, Math.max(SPEED_MIN, speed)) : 1;
}
