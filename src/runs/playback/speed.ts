import { clamp } from '#common/utils/math.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { SessionState } from './types.ts';

/** Speed is simulated seconds per second of wall time. */
export const MIN_SPEED = 0.01;
export const MAX_SPEED = 1_000;

/** Clamps to the allowed range. A non-finite speed becomes 1. */
function clampSpeed(speed: number): number {
  return Number.isFinite(speed) ? clamp(speed, MIN_SPEED, MAX_SPEED) : 1;
}

/** The session's state for a choice in the speed menu. */
export function toSpeedState(
  setting: number | 'auto',
  scenario: Scenario,
): Pick<SessionState, 'speed' | 'isAutoSpeed' | 'effectiveSpeed'> {
  const speed = clampSpeed(setting === 'auto' ? scenario.speed : setting);
  return { speed, isAutoSpeed: setting === 'auto', effectiveSpeed: speed };
}
