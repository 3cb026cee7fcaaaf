import type { Slowdown } from '#engine/narration/types.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { SessionState } from './types.ts';

type PaceState = Pick<SessionState, 'scenario' | 'isAutoSpeed' | 'slowMotion'>;

/** The slowdowns in force: none at a fixed speed, and none that were computed before the last edit. */
export const getSlowdowns = ({ scenario, isAutoSpeed, slowMotion }: PaceState): readonly Slowdown[] =>
  isAutoSpeed && slowMotion?.scenario === scenario ? slowMotion.slowdowns : [];

/** What the speed is multiplied by at the playhead: below 1 in a slowdown. */
export function getSpeedFactor(state: PaceState & Pick<SessionState, 'viewMicros'>): number {
  const next = getSlowdowns(state).find(({ toMs }) => msToMicros(toMs) > state.viewMicros);
  return next !== undefined && msToMicros(next.fromMs) <= state.viewMicros ? next.factor : 1;
}

/**
 * How far the playhead gets from `fromMicros` in the wall time that `fullSpeedMicros` would take without slowdowns. A
 * frame that crosses the edge of a slowdown is split there, so the result doesn't depend on the frame rate.
 */
export function getSlowedDistance(slowdowns: readonly Slowdown[], fromMicros: Micros, fullSpeedMicros: number): number {
  let distance = 0;
  let remaining = fullSpeedMicros;
  for (const { fromMs, toMs, factor } of slowdowns) {
    const end = msToMicros(toMs) - fromMicros;
    if (end <= distance) continue;
    const start = Math.max(distance, msToMicros(fromMs) - fromMicros);
    if (distance + remaining <= start) break;
    remaining -= start - distance;
    if (start + remaining * factor <= end) return start + remaining * factor;
    remaining -= (end - start) / factor;
    distance = end;
  }
  return distance + remaining;
}
