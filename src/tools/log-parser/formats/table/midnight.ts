import type { LazyRows, Row } from '../../collections/lazyRows.ts';
import { takeFirst } from '../../collections/lists.ts';
import { DAY_MS, parseTimestampMs } from '../../values/dates.ts';
import { shiftToNearestDay } from '../text/days.ts';

/* Many workers log only the time of day. Rows are in order, so a large jump means that midnight was crossed. */

const HALF_DAY_MS = DAY_MS / 2;

/** A time without a date parses as a time on 1 January 1970. */
const hasNoDate = (ms: number): boolean => ms < DAY_MS;

const SAMPLE_SIZE = 50;

/** With more jumps than this, the table isn't sorted by time, and jumps say nothing about days. */
const MAX_JUMP_SHARE = 0.1;

/** Returns a function that assigns a day to a row's date-less times. `columns` are the timestamp columns. */
export function createDayResolver(rows: LazyRows, columns: readonly number[]): (ms: number, row: Row) => number {
  const firstTimestamp = ({ cells }: Row) => {
    for (const column of columns) {
      const ms = parseTimestampMs(cells[column]!);
      if (ms !== undefined) return ms;
    }
    return undefined;
  };
  if (!takeFirst(rows, SAMPLE_SIZE).some((row) => hasNoDate(firstTimestamp(row) ?? DAY_MS))) return (ms) => ms;
  const first = Array.from(rows, firstTimestamp);
  const known = first.filter((ms) => ms !== undefined);
  const jumps = known.filter((ms, index) => index > 0 && Math.abs(ms - known[index - 1]!) > HALF_DAY_MS).length;
  const isInOrder = jumps <= 1 + known.length * MAX_JUMP_SHARE;
  const anchorByLine = new Map<number, number>();
  let previousMs = known[0]!;
  for (const [index, line] of rows.lines.entries()) {
    const ms = first[index];
    if (ms === undefined) continue;
    previousMs = isInOrder && hasNoDate(ms) ? shiftToNearestDay(ms, previousMs) : ms;
    anchorByLine.set(line, previousMs);
  }
  return (ms, row) => (hasNoDate(ms) ? shiftToNearestDay(ms, anchorByLine.get(row.line) ?? ms) : ms);
}
