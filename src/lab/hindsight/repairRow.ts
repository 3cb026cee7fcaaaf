import type { Micros } from '../../kernel/types.ts';
import { latest } from './latest.ts';
import type { Repair } from './repairs.ts';
import type { Row } from './row.ts';
import { type Search, spread } from './search.ts';

/** Turns a repair into a fix, if it prevents the violation when applied immediately. */
export function rowOfRepair({ branch, isCure }: Search, { change, fromMicros, toMicros }: Repair): Row | undefined {
  const helps = (atMicros: Micros) => branch(change, atMicros) === 'all';
  const moments = spread(fromMicros, toMicros);
  const untilMicros = helps(moments[0]!) ? latest(moments, helps) : undefined;
  if (untilMicros === undefined) return undefined;
  const fix = { change, fromMicros, untilMicros, isCostly: false };
  return isCure(fix) ? fix : undefined;
}
