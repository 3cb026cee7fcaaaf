import { show } from '../scenarios/sentences.ts';
import { attemptsOfRows } from './attempts.ts';
import { type Choices, cellsOf } from './cells.ts';
import { attemptsOfEvents } from './events.ts';
import type { FoundAttempt } from './foundAttempt.ts';
import type { Columns } from './meanings.ts';
import type { Table } from './table.ts';
import { Unreadable } from './unreadable.ts';

/** Describes the required information that no column provides, if any. */
function findMissingRole({ job, event, at, started, ended, lasted }: Columns): string | undefined {
  if (job === undefined) return 'which job it is';
  if (event !== undefined) return at === undefined ? 'when something happened' : undefined;
  if (started === undefined && ended === undefined) return 'when a job started or ended';
  return ended === undefined && lasted === undefined ? 'when a job ended, or how long it took' : undefined;
}

const MAX_LISTED_COLUMNS = 10;

export function attemptsOfTable(
  table: Table,
  columns: Columns,
  choices: Choices,
  warnings: string[],
): readonly FoundAttempt[] {
  if (table.rows.length === 0)
    throw new Unreadable(
      'file',
      'The file has only the names of the columns: expected a row for each attempt below them.',
    );
  const missing = findMissingRole(columns);
  if (missing !== undefined) {
    const names = table.head.slice(0, MAX_LISTED_COLUMNS).map(show).join(', ');
    const more = table.head.length > MAX_LISTED_COLUMNS ? ' …' : '';
    throw new Unreadable('columns', `No column seems to say ${missing}. The columns are ${names}${more}.`);
  }
  const cells = cellsOf(table, columns, choices);
  return columns.event === undefined
    ? attemptsOfRows(table, columns, cells, warnings)
    : attemptsOfEvents(table, columns, cells, warnings);
}
