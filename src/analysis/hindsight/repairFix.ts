import type { Micros } from '../../simulation/kernel/types.ts';
import type { Fix } from './fix.ts';
import { findLatestHelpfulTime } from './latestHelpfulTime.ts';
import type { Repair } from './repairs.ts';
import { type FixSearch, sampleTimes } from './search.ts';

/** Turns a repair into a fix, if it prevents the violation when applied immediately. */
export function findRepairFix(
  { branch, isRobust: isCure }: FixSearch,
  { change, fromMicros, toMicros }: Repair,
): Fix | undefined {
  const helps = (atMicros: Micros) => branch(change, atMicros) === 'all';
  const moments = sampleTimes(fromMicros, toMicros);
  const untilMicros = helps(moments[0]!) ? findLatestHelpfulTime(moments, helps) : undefined;
  if (untilMicros === undefined) return undefined;
  const fix = { change, fromMicros, untilMicros, isCostly: false };
  return isCure(fix) ? fix : undefined;
}
