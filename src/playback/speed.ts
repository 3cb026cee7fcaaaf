/** Speed is simulated seconds per second of wall time. */
export const MIN_SPEED = 0.01;
export const MAX_SPEED = 1_000;

/** Clamps to the allowed range. A non-finite speed becomes 1. */
export function clampSpeed(speed: number): number {
  return Number.isFinite(speed) ? Math.min(MAX_SPEED, Math.max(MIN_SPEED, speed)) : 1;
}
