import { dsvFormat } from 'd3-dsv';
import { tryParseJson } from '#common/utils/values.ts';
import { type Fields, getMessage, getTime, isFields } from './jsonFields.ts';
import { hasAttemptColumns } from './jsonRows.ts';

/** A line of the file, or an entry of a log service's export. */
export type LogRecord = { readonly number: number; readonly content: string | Fields };

export type LogRecords = {
  readonly unit: 'line' | 'row';
  /** Can be called repeatedly, so that no pass has to keep the lines. */
  read(isReversed: boolean): Iterable<LogRecord>;
};

function* readLines(text: string): Generator<LogRecord> {
  for (let start = 0, number = 1; start < text.length; number++) {
    const found = text.indexOf('\n', start);
    const end = found < 0 ? text.length : found;
    if (end > start) yield { number, content: text.slice(start, end) };
    start = end + 1;
  }
}

function* readLinesBackwards(text: string): Generator<LogRecord> {
  let number = 1;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) number++;
  for (let end = text.length; end > 0; number--) {
    const start = text.lastIndexOf('\n', end - 1) + 1;
    if (end > start) yield { number, content: text.slice(start, end) };
    end = start - 1;
  }
}

const fromList = (records: readonly LogRecord[]): LogRecords => ({
  unit: 'row',
  read: (isReversed) => (isReversed ? records.toReversed() : records),
});

const isLogEntry = (value: unknown): value is Fields =>
  isFields(value) && getMessage(value) !== undefined && getTime(value) !== undefined;

/** Reads an array of entries, which may be a property of the document, as in CloudWatch's `events`. */
function readJsonExport(text: string): LogRecords | undefined {
  const whole = tryParseJson(text);
  const entries = (isFields(whole) ? Object.values(whole) : [whole]).find(
    (list): list is unknown[] => Array.isArray(list) && list.some(isLogEntry),
  );
  return entries && fromList(entries.filter(isFields).map((content, index) => ({ number: index + 1, content })));
}

/** “Timestamp [UTC]” is `timestamp`. */
const toKey = (header: string): string =>
  header
    .trim()
    .toLowerCase()
    .replace(/ ?[[(].*/, '');

function readCsvExport(text: string, separator: string, keys: readonly string[]): LogRecords {
  let next = 1;
  const rows = dsvFormat(separator).parseRows(text, (cells) => {
    const number = next;
    next += cells.join('').split('\n').length;
    return { number, content: Object.fromEntries(keys.map((key, column) => [key, cells[column] ?? ''])) };
  });
  return fromList(rows.slice(1));
}

const SAMPLE_LENGTH = 100_000;
const MAX_HEADER_LENGTH = 5_000;

/** Whether the text is one JSON value, as opposed to a value on each line. */
const isJsonDocument = (beginning: string): boolean =>
  /^\s*(?:\[\s*\{|\{\s*\n|\{\s*"[\w-]+":\s*\[\s*\{)/.test(beginning);

/** Splits a file into records. Undefined if it is a table of jobs or a JSON document without log lines. */
export function splitRecords(file: string): LogRecords | undefined {
  const text = file.includes('\n') ? file : file.replaceAll('\r', '\n');
  const beginning = text.slice(0, SAMPLE_LENGTH).trimStart();
  if (/^\{\s*"(?:resourceSpans|scopeSpans|batches)"/.test(beginning)) return undefined;
  if (isJsonDocument(beginning)) {
    const exported = /"(?:@?message|msg|log|textPayload|line)"/i.test(beginning) ? readJsonExport(text) : undefined;
    if (exported !== undefined || /[\]}]$/.test(text.trimEnd())) return exported;
  }
  const [header = ''] = beginning.slice(0, MAX_HEADER_LENGTH).split('\n', 1);
  for (const separator of /^\{|\d:\d\d/.test(header) ? [] : [',', ';', '\t']) {
    const names = dsvFormat(separator).parseRows(header)[0] ?? [];
    const keys = names.map(toKey);
    if (hasAttemptColumns(names)) return undefined;
    if (isLogEntry(Object.fromEntries(keys.filter((key) => key !== 'event').map((key) => [key, '']))))
      return readCsvExport(text, separator, keys);
  }
  return { unit: 'line', read: (isReversed) => (isReversed ? readLinesBackwards(text) : readLines(text)) };
}
