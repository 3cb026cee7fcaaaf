import { dsvFormat } from 'd3-dsv';
import { formatCount, formatCounted } from '#common/format/format.ts';
import { LazyRows, type Row } from '../../collections/lazyRows.ts';
import { takeFirst } from '../../collections/lists.ts';
import { NOT_A_LOG } from '../../file/isLog.ts';
import { LogParseError, UnknownFormatError } from '../../file/logParseError.ts';
import { LINES_PER_REPORT, type OnProgress } from '../../file/progress.ts';
import { isTimestamp } from '../../values/dates.ts';
import { getRoleCandidates } from './columnRoles.ts';

export type { Row };
/** Only a line that looks like a failure or a damaged row keeps its text. */
export type OtherLine = { readonly line: number; readonly text: string };
export type Table = {
  readonly headers: readonly string[];
  readonly rows: LazyRows;
  /** What error messages call a row. In multi-line JSON only the entry's index is known. */
  readonly rowLabel: 'Line' | 'Entry';
  /** Index of the first column that was expanded from JSON cells. */
  readonly firstNestedColumn?: number;
  /** The columns that only nested objects have, such as a job's payload. */
  readonly nestedNames?: ReadonlySet<string>;
  /** Those that come from a job's input, and so say nothing about its outcome. */
  readonly payloadColumns?: readonly number[] | undefined;
  /** The lines between JSON lines. */
  readonly otherLines?: readonly OtherLine[] | undefined;
  /** The rows of which a part that may hide a failure is missing here, and the jobs in a document's other lists. */
  readonly doubtfulLines?: readonly number[] | undefined;
  /** The number of the last line, if the file ends in the middle of it. */
  readonly cutLine?: number | undefined;
  /** No line break follows the last row, so its last cell may be cut off. */
  readonly isUnterminated?: boolean;
  /** Says that columns were left out, if they were. */
  readonly columnLimitNote?: string | undefined;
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
  cells.every((cell) => /^[-+=:]*$/.test(cell) || /^\(\d+ rows?\)$/.test(cell));

/** More than any export has. A wider row is a file that has lost its line breaks. */
const MAX_CELLS = 2_000;

const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;

/** The index after the quote that closes the one at `start`. A doubled quote doesn't close it. */
function findQuotedEnd(text: string, start: number): number | undefined {
  let index = start;
  do index = text.indexOf('"', index + 1) + 1;
  while (index > 0 && text[index] === '"');
  return index > 0 ? index : undefined;
}

/** The index of the next separator or line break, or else the text's length. */
function findCellEnd(text: string, start: number, separator: string): number {
  const separatorCode = separator.charCodeAt(0);
  for (let index = start; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code === separatorCode || code === LINE_FEED || code === CARRIAGE_RETURN) return index;
  }
  return text.length;
}

const unescapeQuotes = (cell: string): string => (cell.includes('"') ? cell.replaceAll('""', '"') : cell);

type CsvRecord = { readonly cells: readonly string[]; readonly end: number; readonly isMalformed: boolean };

/** Reads the record at `start`, up to the first line break outside quotes. Undefined if it exceeds `MAX_CELLS`. */
function readRecord(text: string, start: number, separator: string): CsvRecord | undefined {
  const cells: string[] = [];
  let end = start - 1;
  let isMalformed = false;
  do {
    if (cells.length === MAX_CELLS) return undefined;
    const from = end + 1;
    if (text[from] === '"') {
      const quotedEnd = findQuotedEnd(text, from);
      end = findCellEnd(text, quotedEnd ?? text.length, separator);
      if (end !== quotedEnd) isMalformed = true;
      cells.push(unescapeQuotes(text.slice(from + 1, end - 1)).trim());
    } else {
      end = findCellEnd(text, from, separator);
      cells.push(text.slice(from, end).trim());
    }
  } while (text[end] === separator);
  if (!isMalformed) return { cells, end, isMalformed };
  // A quote is never closed, or text follows it. Split such a record as `detectSeparator` did.
  const [recovered = []] = dsvFormat(separator).parseRows(text.slice(start, end));
  return { cells: recovered.map((cell) => cell.trim()), end, isMalformed };
}

type LocatedRow = Row & CsvRecord & { readonly start: number };

/** Yields the rows one by one, so that a file that is no table is rejected after its first lines. */
function* scanRows(text: string, separator: string, firstLine: number): Generator<LocatedRow> {
  for (let start = 0, line = firstLine; start < text.length;) {
    const record = readRecord(text, start, separator);
    if (record === undefined)
      throw new LogParseError(
        `line ${line}`,
        `Line ${line} has more than ${formatCount(MAX_CELLS)} cells: expected a log with one line for each attempt or event.`,
      );
    const { cells, end, isMalformed } = record;
    if (!isDecoration(cells)) yield { line, start, end, cells, isMalformed };
    line += 1 + (text.slice(start, end).match(/\r\n|[\r\n]/g)?.length ?? 0);
    start = end + (text.startsWith('\r\n', end) ? 2 : 1);
  }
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

/** One known name and a constant width are enough to tell the user which column is missing. */
const isUntimedTable = ([header, ...rows]: readonly Row[]): boolean =>
  rows.length > 0 &&
  header!.cells.length > 1 &&
  header!.cells.some((cell) => getRoleCandidates(cell).length > 0) &&
  rows.every(({ cells }) => cells.length === header!.cells.length && !cells.some(isTimestamp));

/** Appended exports repeat the header. Looking for a time first spares nearly all rows the slow lookup of names. `job-5` is an id. */
const isRepeatedHeader = (cells: readonly string[]): boolean =>
  !cells.some((cell) => /\d:\d\d|\d{5}/.test(cell)) && looksLikeHeader(cells.filter((cell) => !/\d/.test(cell)));

/** Checks a row against the header's width. Some programs end each row with an extra separator. */
function checkWidth({ line, cells }: Row, headers: readonly string[]): void {
  if (cells.length === headers.length) return;
  const width = headers.findLastIndex((name) => name !== '') + 1;
  if (cells.length < width || cells.slice(headers.length).some((cell) => cell !== ''))
    throw new LogParseError(
      `line ${line}`,
      `Line ${line} has ${formatCounted(cells.length, 'cell')}: expected ${width}, one for each column.`,
    );
}

/** Whether a line of this record, after its first, looks like a row of its own. */
function hasLaterRow(text: string, headers: readonly string[], separator: string): boolean {
  const width = headers.findLastIndex((name) => name !== '') + 1;
  const [, ...laterLines] = text.split(/[\r\n]+/);
  return laterLines.some((line) => line.split(separator).length >= width && /\d:\d\d|\d{10}/.test(line));
}

/** Whether the file's last record, `text`, stops before its last cell or inside quotes. */
function isCutOff(text: string, { cells }: Row, headers: readonly string[], separator: string): boolean {
  const width = headers.findLastIndex((name) => name !== '') + 1;
  // A stray quote swallows the rows after it, which is no cut.
  if (hasLaterRow(text, headers, separator)) return false;
  const hasOpenQuote = text.split('"').length % 2 === 0 && `${separator}${text}`.includes(`${separator}"`);
  return cells.length < width || hasOpenQuote;
}

const createNoTableError = () =>
  new UnknownFormatError(
    'file',
    `This ${NOT_A_LOG}: expected a table with times, lines of JSON, OpenTelemetry, or what a worker of MassTransit, Celery, Sidekiq, RQ, ActiveJob, Laravel, Oban, Azure Functions or AWS Lambda prints.`,
  );

export function parseTable(text: string, onProgress?: OnProgress): Table {
  // Excel's `sep=` hint.
  const named = /^sep=(.)\r?\n/i.exec(text);
  const body = named ? text.slice(named[0].length) : text;
  const separator = named?.[1] ?? detectSeparator(body);
  const scan = () => scanRows(body, separator, named ? 2 : 1);
  const first = takeFirst(scan(), 2 * HEADER_SEARCH_ROWS);
  const headerIndex = isUntimedTable(first) ? 0 : Math.max(-1, findHeaderIndex(first));
  const header = first[headerIndex];
  const sample = first.slice(headerIndex + 1).slice(0, HEADER_SEARCH_ROWS);
  const headers = header?.cells ?? sample[0]?.cells.map((_, column) => `Column ${column + 1}`) ?? [];
  // Lines and commas alone don't make a table: require known column names, or timestamps and a constant width.
  const hasKnownNames = looksLikeHeader(headers) || isUntimedTable(first);
  if (!hasKnownNames && !sample.some(({ cells }) => cells.some(isTimestamp))) throw createNoTableError();

  const lines: number[] = [];
  const starts: number[] = [];
  const textEnd = body.trimEnd().length;
  let cutLine: number | undefined;
  for (const row of scan()) {
    if (header !== undefined && row.line <= header.line) continue;
    if (row.end >= textEnd && lines.length > 0 && isCutOff(body.slice(row.start), row, headers, separator)) {
      cutLine = row.line;
      break;
    }
    if (!hasKnownNames && row.cells.length !== headers.length) throw createNoTableError();
    if (isRepeatedHeader(row.cells)) continue;
    checkWidth(row, headers);
    if (row.isMalformed && hasLaterRow(body.slice(row.start, row.end), headers, separator))
      throw new LogParseError(
        `line ${row.line}`,
        `Line ${row.line} opens a quote that takes in the rows after it: expected a closing quote.`,
      );
    lines.push(row.line);
    starts.push(row.start);
    if (lines.length % LINES_PER_REPORT === 0) onProgress?.(row.start / body.length);
  }
  const rows = new LazyRows(lines, (index) => {
    const { cells } = readRecord(body, starts[index]!, separator)!;
    return cells.length === headers.length ? cells : headers.map((_, column) => cells[column] ?? '');
  });
  return {
    headers,
    rows,
    rowLabel: 'Line',
    cutLine,
    isUnterminated: cutLine === undefined && !/[\r\n]/.test(body.slice(textEnd)),
  };
}
