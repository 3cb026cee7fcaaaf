import { msToMicros } from '../kernel/time.ts';
import type { Micros } from '../kernel/types.ts';
import type { Scenario, ScenarioEntry } from './types.ts';

/* How much of one scenario's run another one shares, so that work done for the first can be kept. */

/** Whether two runs can differ only through their scripts. */
export const haveSameStart = (a: Scenario, b: Scenario): boolean =>
  a.world === b.world &&
  a.seed === b.seed &&
  a.rule === b.rule &&
  JSON.stringify(a.parameters) === JSON.stringify(b.parameters) &&
  JSON.stringify(a.start) === JSON.stringify(b.start);

/** The earliest time at which two scripts may differ, or undefined if they are equal. */
export function findFirstScriptDifference(
  a: readonly ScenarioEntry[],
  b: readonly ScenarioEntry[],
): Micros | undefined {
  const length = Math.max(a.length, b.length);
  for (let index = 0; index < length; index++) {
    const one = a[index];
    const other = b[index];
    if (one === other || (one && other && JSON.stringify(one) === JSON.stringify(other))) continue;
    return msToMicros(Math.min(one?.atMs ?? Number.POSITIVE_INFINITY, other?.atMs ?? Number.POSITIVE_INFINITY));
  }
  return undefined;
}
