import { sumBy } from '#common/utils/math.ts';
import { describeValue } from '#engine/simulation/scenarios/validation.ts';
import { LazyRows } from '../../collections/lazyRows.ts';
import { LogParseError } from '../../file/logParseError.ts';
import type { OnProgress } from '../../file/progress.ts';
import { hasJobLayout } from '../evidence.ts';
import type { ImportReport } from '../importReport.ts';
import { listCutLine, type Omission } from '../omission.ts';
import type { ParsedAttempts } from '../parsedAttempt.ts';
import { ReportBuilder } from '../reportBuilder.ts';
import { parseAttemptRows } from './attempts.ts';
import { createCellReader, type ImportChoices } from './cells.ts';
import type { ColumnMapping } from './columnRoles.ts';
import { parseEventRows } from './events.ts';
import { isJobLine } from './otherLines.ts';
import { createRetryReader } from './retryCells.ts';
import type { Table } from './table.ts';

/** Describes the required information that no column provides, if any. */
function findMissingRole({ job, event, at, started, ended, lasted }: ColumnMapping): string | undefined {
  if (job === undefined) return 'which job it is';
  if (event !== undefined) return at === undefined ? 'when something happened' : undefined;
  if (started === undefined && ended === undefined) return 'when a job started or ended';
  return ended === undefined && lasted === undefined ? 'when a job ended, or how long it took' : undefined;
}

const MAX_LISTED_COLUMNS = 10;

/** The reasons for which a row that may be about a job goes uncounted. */
const UNREADABLE = new Set(['are not JSON', 'have no time', 'have a word that we don’t know']);

function listUnreadRows({ skipped }: ImportReport): readonly Omission[] {
  const unread = skipped.filter(({ reason }) => UNREADABLE.has(reason));
  const firstLine = Math.min(...unread.map((rows) => rows.firstLine));
  return unread.length === 0 ? [] : [{ kind: 'unreadRows', count: sumBy(unread, ({ count }) => count), firstLine }];
}

function parseRows(
  table: Table,
  columns: ColumnMapping,
  choices: ImportChoices,
  warnings: string[],
  onProgress: OnProgress,
): ParsedAttempts {
  if (table.rows.length === 0)
    throw new LogParseError(
      'file',
      'The file has only the names of the columns: expected a row for each attempt below them.',
    );
  const missing = findMissingRole(columns);
  if (missing !== undefined) {
    const names = table.headers.slice(0, MAX_LISTED_COLUMNS).map(describeValue).join(', ');
    const more = table.headers.length > MAX_LISTED_COLUMNS ? ' …' : '';
    const subject = table.columnLimitNote ? 'None of the others' : 'No column';
    throw new LogParseError('columns', `${subject} seems to say ${missing}. The columns are ${names}${more}.`);
  }
  const report = new ReportBuilder();
  const cells = createCellReader(table, columns, choices, report, onProgress);
  const readRetry = createRetryReader(table, cells);
  const { otherLines = [], doubtfulLines = [] } = table;
  const attempts =
    columns.event === undefined
      ? parseAttemptRows(columns, cells, readRetry, report, warnings)
      : parseEventRows(table, columns, cells, readRetry, report, warnings);
  const ids = new Set(otherLines.some(({ text }) => text !== '') ? attempts.map(({ job }) => job) : []);
  for (const { line, text } of otherLines)
    report.skip('are not JSON', line, isJobLine(text, ids) || hasJobLayout(text));
  for (const line of doubtfulLines) report.doubt(line);
  warnings.push(...cells.describeIgnoredCells());
  const rows = report.build('a table', 'row', table.rows.length + otherLines.length);
  const refusal = cells.askAboutStatus();
  const { cell, firstLine } = rows.unusedFailures ?? {};
  if (attempts.length === 0 && cell !== undefined)
    throw (
      refusal ??
      new LogParseError(
        `line ${firstLine}`,
        `No row has a clear outcome. On line ${firstLine}, ${describeValue(cell.column)} is ${describeValue(cell.value)}: expected a status such as done or failed, and no column that contradicts it.`,
      )
    );
  return {
    attempts,
    refusal,
    omissions: [
      ...listUnreadRows(rows),
      ...listCutLine(table.cutLine),
      ...(table.columnLimitNote ? [{ kind: 'unreadFields' } as const] : []),
    ],
    clockFormat: cells.clockFormat(),
    report: rows,
  };
}

/** Whether the file stops in what could be the beginning of an earlier row's last cell, or of a failure's status. */
function endsInsideCell({ rows, headers, firstNestedColumn = headers.length, isUnterminated }: Table): boolean {
  if (!isUnterminated || rows.length < 2) return false;
  const getShape = (cells: readonly string[]) => cells[firstNestedColumn - 1]!.toLowerCase().replace(/\d/g, '0');
  const last = getShape(rows.getCells(rows.length - 1));
  const continuesLast = (shape: string) => shape !== last && shape.startsWith(last);
  return ['failed', 'error'].some(continuesLast) || rows.some(({ cells }) => continuesLast(getShape(cells)));
}

/** Leaves out the last row if it can't be read because it is cut off. */
export const parseTableAttempts: typeof parseRows = (table, columns, choices, warnings, onProgress) => {
  const warningCount = warnings.length;
  const cutLine = table.rows.lines.at(-1);
  const isCut = (error: unknown) =>
    error instanceof LogParseError && error.where === `line ${cutLine}` && endsInsideCell(table);
  try {
    const parsed = parseRows(table, columns, choices, warnings, onProgress);
    const { firstLine, cell } = parsed.report.unusedFailures ?? {};
    const isCutAtSeparator = firstLine === cutLine && cell?.value === '' && endsInsideCell(table);
    if (!isCut(parsed.refusal) && !isCutAtSeparator) return parsed;
  } catch (error) {
    if (!isCut(error)) throw error;
  }
  warnings.length = warningCount;
  const rows = new LazyRows(table.rows.lines.slice(0, -1), (index) => table.rows.getCells(index));
  return parseRows({ ...table, rows, cutLine }, columns, choices, warnings, onProgress);
};
