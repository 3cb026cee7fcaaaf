import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import type { RowStatement, StatementResult, TableName } from './sql/statement.ts';
import type { Entry, SharedState } from './types.ts';

/** A statement that read or wrote a row, or tried to. `by` and `seq` identify the line that made it. */
export type RowAccess = Readonly<{
  by: Address;
  seq: number;
  /** Its place among the row's accesses, from 1. */
  ordinal: number;
  statement: RowStatement;
  result: StatementResult;
  entry: Entry<'statementExecuted'>;
  /** The message that carried the statement. */
  messageId: number | undefined;
  /** It claimed the row, and that claim has expired. */
  hasExpired?: true;
}>;

/** The latest accesses to a job's row in one table, oldest first. The counter has no `itemId`. */
export type RowHistory = Readonly<{ table: TableName; itemId: number | undefined; accesses: readonly RowAccess[] }>;

const MAX_ROWS = 12;
const MAX_ACCESSES = 12;

/** A statement that was blocked is listed once, with its latest result. The row accessed last comes last. */
export function recordAccess(
  rows: readonly RowHistory[],
  entry: Entry<'statementExecuted'>,
  messageId?: number,
): readonly RowHistory[] {
  const { by, seq, statement, result, itemId } = entry.data;
  if (!('table' in statement) || (itemId === undefined && statement.table !== 'counters')) return rows;
  const { table } = statement;
  const history = rows.find((row) => row.table === table && row.itemId === itemId);
  const earlier = history?.accesses ?? [];
  const blocked = earlier.find((access) => access.by === by && access.seq === seq);
  const access = {
    by,
    seq,
    ordinal: blocked?.ordinal ?? (earlier.at(-1)?.ordinal ?? 0) + 1,
    statement,
    result,
    entry,
    messageId,
  };
  const accesses = blocked
    ? earlier.map((other) => (other === blocked ? access : other))
    : [...earlier, access].slice(-MAX_ACCESSES);
  return [...rows.filter((row) => row !== history), { table, itemId, accesses }].slice(-MAX_ROWS);
}

function markExpired({ accesses, ...row }: RowHistory): RowHistory {
  const claim = accesses.findLast(
    ({ statement, result }) => statement.kind === 'update' && result.status === 'ok' && result.row,
  );
  return { ...row, accesses: accesses.map((access) => (access === claim ? { ...access, hasExpired: true } : access)) };
}

export type RowAccesses = Readonly<{
  rows: readonly RowHistory[];
  /** Each app's latest statement. One that has waited for a lock is executed in another message's event. */
  messageIds: Readonly<Record<Address, number | undefined>>;
}>;

/** Who touched the latest rows, and in which order. */
export const rowAccesses: Metric<
  RowAccesses,
  SharedState,
  'messageDelivered' | 'statementExecuted' | 'claimExpired' | 'commanded'
> = {
  id: 'rowAccesses',
  entryKinds: ['messageDelivered', 'statementExecuted', 'claimExpired', 'commanded'],
  start: { rows: [], messageIds: {} },
  step(state, entry) {
    const { rows, messageIds } = state;
    if (entry.kind === 'messageDelivered')
      return 'table' in entry.data.message
        ? { rows, messageIds: { ...messageIds, [entry.data.from]: entry.causeId } }
        : state;
    if (entry.kind === 'statementExecuted')
      return { messageIds, rows: recordAccess(rows, entry, messageIds[entry.data.by]) };
    if (entry.kind === 'claimExpired')
      return { messageIds, rows: rows.map((row) => (row.itemId === entry.data.itemId ? markExpired(row) : row)) };
    // Another try by hand counts from the first access again.
    return entry.data.command.do === 'like' ? { messageIds, rows: [] } : state;
  },
  getValues: () => [],
};
