import type { NextRetry } from '#engine/simulation/log-evidence/nextRetry.ts';
import { parseTimestampMs } from '../../values/dates.ts';
import { splitIdentifier } from '../../values/eventTypes.ts';
import { parseRetryMessage, parseRetryStatus } from '../../values/nextRetry.ts';
import { isEmptyCell, hasError as isTruthyCell } from '../../values/outcomes.ts';
import { type CellReader, isNullTimestamp } from './cells.ts';
import type { Row, Table } from './table.ts';

/* Columns that say whether a failed job gets another attempt. They have no role, and are found only by name. */

const RETRY_TIME =
  /(?:^| )(?:next (?:retry|attempt|run|try)(?: at| on| time)?|retry (?:at|on|time|in|delay))(?: ms| s| seconds)?$/;
const RETRY_FLAG = /(?:^| )(?:(?:will|should) retry|(?:is )?retrying|retry scheduled)$/;
const MAX_NAME_LENGTH = 60;

/** Reads what the row of a failed attempt says about a retry. */
export type RetryReader = {
  getNextRetry(row: Row, endedMs: number | undefined): NextRetry | undefined;
  /** Infinite if the row gives a delay or a time that we can't read. */
  getWaitMs(row: Row, endedMs: number | undefined): number | undefined;
};

export function createRetryReader({ headers }: Table, cells: CellReader): RetryReader {
  const names = headers.map((header) => splitIdentifier(header.slice(0, MAX_NAME_LENGTH)).join(' '));
  const createColumnReader = (pattern: RegExp) => {
    const column = names.findIndex((name) => pattern.test(name));
    return (row: Row) => row.cells[column] ?? '';
  };
  const getTime = createColumnReader(RETRY_TIME);
  const getFlag = createColumnReader(RETRY_FLAG);

  const getWaitMs: RetryReader['getWaitMs'] = (row, endedMs = Number.NaN) => {
    const isStated = !isNullTimestamp(getTime(row));
    const dueMs = isStated ? parseTimestampMs(getTime(row), 'month first') : cells.timestamp('due', row);
    if (dueMs !== undefined && dueMs > endedMs) return dueMs - endedMs;
    return isStated ? Number.POSITIVE_INFINITY : undefined;
  };
  const getNextRetry: RetryReader['getNextRetry'] = (row, endedMs) => {
    const stated = parseRetryStatus(cells.text('event', row)) ?? parseRetryStatus(cells.text('outcome', row));
    if (stated !== undefined) return stated;
    if (!isEmptyCell(getFlag(row))) return isTruthyCell(getFlag(row)) ? 'announced' : 'ruledOut';
    const isDueAgain = endedMs !== undefined && (cells.timestamp('due', row) ?? endedMs) > endedMs;
    if (isDueAgain || !isNullTimestamp(getTime(row))) return 'announced';
    return parseRetryMessage(cells.errorMessage(row) ?? '');
  };
  return { getNextRetry, getWaitMs };
}
