import { isTimestamp } from '../../values/dates.ts';
import type { ColumnMapping } from './columnRoles.ts';
import { TIMESTAMP_ROLES } from './columnRoles.ts';
import type { Row, Table } from './table.ts';

const TOTAL_LABEL = /^(?:(?:grand |sub-?)?totals?|gesamt(?:summe|ergebnis)?|ergebnis):?$/i;
/** A job or its type may have such a name too. */
const STATISTIC_LABEL = /^(?:sum|summe|average|avg|mean|mittelwert|median|count|min|max):?$/i;

/** A spreadsheet adds a labelled row without a time. Only a final total may also have the earliest and latest times. */
export function isTotalRow({ cells, line }: Row, { rows }: Table, columns: ColumnMapping): boolean {
  const label = cells.find((cell) => cell !== '') ?? '';
  const isTotal = TOTAL_LABEL.test(label);
  if (!isTotal && !STATISTIC_LABEL.test(label)) return false;
  if (isTotal && line === rows.lines.at(-1)) return true;
  return !TIMESTAMP_ROLES.some((role) => isTimestamp(cells[columns[role] ?? -1] ?? ''));
}
