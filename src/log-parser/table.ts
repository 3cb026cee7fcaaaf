import { dsvFormat } from 'd3-dsv';
import { formatCounted } from '../format/format.ts';
import { getRoleCandidates } from './columnRoles.ts';
import { isTimestamp } from './dates.ts';
import { LogParseError } from './logParseError.ts';

/** `line` is where the row begins in the file. */
export type Row = { readonly line: number; readonly cells: readonly string[] };
export type Table = {
  readonly headers: readonly string[];
  readonly rows: readonly Row[];
  /** What error messages call a row. In multi-line JSON only the entry's index is known. */
  readonly rowLabel: 'Line' | 'Entry';
  /** Index of the first column that was expanded from JSON cells. */
  readonly firstNestedColumn?: number;
  /** Warnings for the user. */
  readonly warnings?: readonly string[];
};

const SEPARATORS = [',', ';', '\t', '|'];

/** Picks the separator that splits the first lines most consistently, and into the most cells. */
function detectSeparator(text: string): string {
  const beginning = text.slice(0, 20_000);
  const scores = SEPARATORS.map((separator) => {
    const widths = dsvFormat(separator)
      .parseRows(beginning)
      .slice(0, 20)
      .map(({ length }) => length);
    const counts = widths.map((width) => widths.filter((other) => other === width).length * (width - 1));
    return Math.max(...counts);
  });
  return SEPARATORS[scores.indexOf(Math.max(...scores))]!;
}

/** Border lines and the row count that database clients print. */
const isDecoration = (cells: readonly string[]): boolean =>
  cells.every((cell) => /^[-+=:]*$/.test(cell)) || /^\(\d+ rows?\)$/.test(cells.join(''));

function parseRows(text: string, separator: string, firstLine: number): readonly Row[] {
  let next = firstLine;
  const rows: Row[] = [];
  for (const cells of dsvFormat(separator).parseRows(text)) {
    const line = next;
    next += 1 + cells.reduce((sum, cell) => sum + (/[\r\n]/.test(cell) ? cell.split(/\r\n|[\r\n]/).length - 1 : 0), 0);
    const trimmed = cells.map((cell) => cell.trim());
    if (!isDecoration(trimmed)) rows.push({ line, cells: trimmed });
  }
  return rows;
}

const HEADER_SEARCH_ROWS = 20;

const looksLikeHeader = (cells: readonly string[]): boolean =>
  cells.filter((cell) => getRoleCandidates(cell).length > 0).length >= 2;

/**
 * Finds the header row, which may follow a title. Without known column names, it is the row before the first timestamp.
 */
function findHeaderIndex(rows: readonly Row[]): number {
  const first = rows.slice(0, HEADER_SEARCH_ROWS);
  const named = first.findIndex(({ cells }) => looksLikeHeader(cells));
  if (named >= 0) return named;
  return first.findIndex(({ cells }) => cells.some(isTimestamp)) - 1;
}

/** Fits a row to the header's width. Some programs end each row with an extra separator. */
function fitRow({ line, cells }: Row, headers: readonly string[]): Row {
  const width = headers.findLastIndex((name) => name !== '') + 1;
  if (cells.length < width || cells.slice(headers.length).some((cell) => cell !== ''))
    throw new LogParseError(
      `line ${line}`,
      `Line ${line} has ${formatCounted(cells.length, 'cell')}: expected ${width}, one for each column.`,
    );
  return cells.length === headers.length
    ? { line, cells }
    : { line, cells: headers.map((_, column) => cells[column] ?? '') };
}

export function parseTable(text: string): Table {
  // Excel's `sep=` hint.
  const named = /^sep=(.)\r?\n/i.exec(text);
  const body = named ? text.slice(named[0].length) : text;
  const rows = parseRows(body, named?.[1] ?? detectSeparator(body), named ? 2 : 1);
  const headerIndex = Math.max(-1, findHeaderIndex(rows));
  const data = rows.slice(headerIndex + 1);
  const headers = rows[headerIndex]?.cells ?? data[0]?.cells.map((_, column) => `Column ${column + 1}`) ?? [];
  // Lines and commas alone don't make a table: require known column names, or timestamps and a constant width.
  const isTable =
    looksLikeHeader(headers) ||
    (data.slice(0, HEADER_SEARCH_ROWS).some(({ cells }) => cells.some(isTimestamp)) &&
      data.every(({ cells }) => cells.length === headers.length));
  if (!isTable)
    throw new LogParseError(
      'file',
      'This is no log that we can read: expected a table, lines of JSON, OpenTelemetry, or what a worker of Celery, Sidekiq or RQ prints.',
    );
  // Appended exports repeat the header.
  const dataRows = data.filter(({ cells }) => !looksLikeHeader(cells) || cells.some(isTimestamp));
  return { headers, rows: dataRows.map((row) => fitRow(row, headers)), rowLabel: 'Line' };
}
