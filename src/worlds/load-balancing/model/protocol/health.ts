import type { Params } from '../parameters.ts';

/** One worker's consecutive passed or failed health checks, and whether it was taken out of rotation. */
export type Health = { readonly passed: number; readonly failed: number; readonly isOut: boolean };

const UNKNOWN: Health = { passed: 0, failed: 0, isOut: false };

/** A worker is taken out at the unhealthy threshold, and comes back at the healthy threshold. */
export function recordCheck(health: Health = UNKNOWN, isPassed: boolean, params: Params): Health {
  const passed = isPassed ? health.passed + 1 : 0;
  const failed = isPassed ? 0 : health.failed + 1;
  const isOut = health.isOut ? passed < params.healthyAfter : failed >= params.unhealthyAfter;
  return { passed, failed, isOut };
}
