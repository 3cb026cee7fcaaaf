import { formatCounted } from '#common/format/format.ts';
import { isObject, tryParseJson } from '#common/utils/values.ts';
import { LazyRows } from '../../collections/lazyRows.ts';
import { takeFirst } from '../../collections/lists.ts';
import { LogParseError } from '../../file/logParseError.ts';
import { countLines, type OnProgress, trackProgress } from '../../file/progress.ts';
import { checkEntryCount } from '../../file/sizeLimits.ts';
import { parseEventType } from '../../values/eventTypes.ts';
import { createOutcomeParser, isEmptyCell, isErrorColumn } from '../../values/outcomes.ts';
import { isTrace } from '../traces/spans.ts';
import { findClassColumn, getRoleCandidates } from './columnRoles.ts';
import { mayBeJobLine } from './otherLines.ts';
import type { OtherLine, Table } from './table.ts';

type Entry = { readonly line: number; readonly value: unknown };
type OtherLines = { readonly all: OtherLine[]; cutLine?: number };

/** A limit is needed because keys may themselves be data. */
const MAX_COLUMNS = 200;
/** Further columns for the fields that we read, and as many again for those at the top level, so no payload crowds them out. */
const RESERVED_COLUMNS = 50;
const COLUMN_LIMIT_NOTE = `This log’s JSON has more fields than the limit of ${MAX_COLUMNS} columns, so the later ones are only read if we know their names. Export fewer fields.`;

/** Finds an array of objects: the value itself, or one of its properties. */
function findObjectArray(value: unknown): readonly unknown[] | undefined {
  const lists = isObject(value) && !isTrace(value) ? Object.values(value) : [value];
  return lists.find((list): list is unknown[] => Array.isArray(list) && isObject(list[0]));
}

function isJobEntry(entry: unknown): boolean {
  const roles = (isObject(entry) ? Object.keys(entry) : []).flatMap(getRoleCandidates).map(({ role }) => role);
  return roles.includes('job') && roles.some((role) => ['started', 'ended', 'outcome', 'error'].includes(role));
}

/** Parses JSON Lines one by one, so that their objects are never all in memory. Other output goes to `otherLines`. */
function* parseJsonLines(text: string, otherLines: OtherLines): Generator<Entry> {
  let line = 0;
  let hasObject = false;
  for (const { 0: match, 1: content = '', index } of text.matchAll(/([^\r\n]*)(?:\r\n|[\r\n]|$)/g)) {
    line++;
    if (content.trim() === '') continue;
    if (!/^\s*\{/.test(content)) {
      otherLines.all.push({ line, text: mayBeJobLine(content) ? content : '' });
      continue;
    }
    const value = tryParseJson(content);
    if (isObject(value)) yield { line, value };
    else {
      const isLast = text.slice(index + match.length).trim() === '';
      if (isLast && hasObject) otherLines.cutLine = line;
      else
        throw new LogParseError(
          `line ${line}`,
          `Line ${line} is no whole object of JSON.${isLast ? ' Was the file cut off?' : ''}`,
        );
    }
    hasObject = true;
  }
}

/** Whether the text starts with a JSON object or an array of objects, or has a line that is an object. */
export const isJson = (text: string): boolean =>
  /^\s*(?:\{|\[\s*(?:[{\]]|\[\s*\{))/.test(text) || /^\{".*\}\s*$/m.test(text);

/** The values of a file that holds at least one trace. */
export type Traces = Pick<Table, 'cutLine' | 'otherLines'> & { readonly traces: readonly unknown[] };

function readJsonLines(text: string, onProgress: OnProgress): Table | Traces {
  const otherLines: OtherLines = { all: [] };
  const builder = new TableBuilder();
  for (const { line, value } of trackProgress(parseJsonLines(text, otherLines), countLines(text), onProgress)) {
    if (isTrace(value)) {
      const between: OtherLines = { all: [] };
      const traces = Array.from(parseJsonLines(text, between), (entry) => entry.value);
      return { traces, otherLines: between.all, cutLine: between.cutLine };
    }
    builder.add(line, value);
  }
  const others = otherLines.all.length;
  const warnings = others === 0 ? [] : [`${formatCounted(others, 'line is', 'lines are')} no JSON. We leave them out.`];
  return { ...builder.build('Line'), warnings, otherLines: otherLines.all, cutLine: otherLines.cutLine };
}

/** Reads JSON Lines, an array of objects or a single object. */
export function readJson(text: string, onProgress: OnProgress): Table | Traces {
  const whole = tryParseJson(text);
  // Zipkin's API answers with a list of traces, each a list of spans.
  const list = findObjectArray(Array.isArray(whole) && Array.isArray(whole[0]) ? whole.flat() : whole);
  if (list === undefined && !isObject(whole)) return readJsonLines(text, onProgress);
  const values = list ?? [whole];
  checkEntryCount(values.length);
  if (values.some(isTrace)) return { traces: values };
  const builder = new TableBuilder();
  for (const [index, value] of trackProgress(values.entries(), values.length, onProgress))
    builder.add(index + 1, value);
  const table = builder.build(list ? 'Entry' : 'Line');
  // A document may list its jobs by their state. The other lists' entries are numbered after those that we read.
  const otherLists = isObject(whole) ? Object.values(whole).filter((other) => other !== list) : [];
  const otherJobs = list ? otherLists.filter(Array.isArray).flat().filter(isJobEntry) : [];
  const otherEntries = otherJobs.map((_, index) => values.length + index + 1);
  return { ...table, doubtfulLines: [...table.doubtfulLines!, ...otherEntries] };
}

const toCellText = (value: unknown): string => (value === null || value === undefined ? '' : String(value));

/** The reserved fields of Serilog's compact JSON (CLEF), by the names that other logs give them. */
const CLEF_NAMES = new Map([
  ['@t', 'timestamp'],
  ['@mt', 'event'],
  ['@m', 'message'],
  ['@l', 'level'],
  ['@x', 'exception'],
]);

const PAYLOAD = /^(?:payload|data|args|arguments|kwargs|params|parameters|input|body|request|headers)$/i;

/** Visits an entry's fields, flattening nested objects by one level. */
function forEachField(entry: unknown, visit: (name: string, text: string, parent?: string) => void): void {
  if (!isObject(entry)) return;
  if ('@t' in entry && !('@l' in entry)) visit('level', 'Information');
  for (const name of Object.keys(entry)) {
    const value = entry[name];
    if (!isObject(value)) visit(CLEF_NAMES.get(name) ?? name, toCellText(value));
    else {
      const isError = isErrorColumn(name);
      for (const [inner, nested] of Object.entries(value)) {
        const isErrorObject = isObject(nested) && /^(?:err|error|exception)$/i.test(inner);
        if (typeof nested === 'object' && !isErrorObject) continue;
        const text = isErrorObject ? toCellText(nested.message ?? JSON.stringify(nested)) : toCellText(nested);
        visit(isError || Object.hasOwn(entry, inner) ? `${name}.${inner}` : inner, text, isError ? undefined : name);
      }
    }
  }
}

const isKnownField = (name: string): boolean =>
  getRoleCandidates(name).length > 0 ||
  createOutcomeParser(name) !== undefined ||
  findClassColumn([name], {}) !== undefined;

const getColumnLimit = (name: string, isNested = false): number =>
  MAX_COLUMNS + (isKnownField(name) ? RESERVED_COLUMNS * (isNested ? 1 : 2) : 0);

/** A flag means a failure only under a name such as `ok`. */
const saysFailed = (name: string, text: string): boolean =>
  (createOutcomeParser(name)?.(text) ?? (text !== 'false' && parseEventType(text))) === 'failed';

/** Joins a row's cells, because one string takes a fraction of the memory of many. */
const CELL_SEPARATOR = '\0';

/** Collects JSON entries into a table with one column per field. */
class TableBuilder {
  private readonly columns = new Map<string, number>();
  private readonly lines: number[] = [];
  private readonly packedRows: string[] = [];
  private readonly doubtfulLines: number[] = [];
  private readonly ownNames = new Set<string>();
  private readonly outputNames = new Set<string>();
  private isOverLimit = false;

  add(line: number, entry: unknown): void {
    const { columns } = this;
    const cells: string[] = [];
    forEachField(entry, (name, text, parent) => {
      const isNested = parent !== undefined;
      const hasRoom = () => columns.size < MAX_COLUMNS || columns.size < getColumnLimit(name, isNested);
      if (!columns.has(name) && hasRoom()) columns.set(name, columns.size);
      const column = columns.get(name);
      if (column !== undefined && !isNested) this.ownNames.add(name);
      if (column !== undefined && isNested && !PAYLOAD.test(parent)) this.outputNames.add(name);
      if (column !== undefined) cells[column] = text.replaceAll(CELL_SEPARATOR, '').trim();
      else {
        this.isOverLimit = true;
        const isOwnField = !isNested && isKnownField(name) && !isEmptyCell(text);
        if (isOwnField || saysFailed(name, text)) this.doubtfulLines.push(line);
      }
    });
    this.lines.push(line);
    this.packedRows.push(cells.join(CELL_SEPARATOR));
  }

  build(rowLabel: Table['rowLabel']): Table {
    const headers = [...this.columns.keys()];
    const rows = new LazyRows(this.lines, (index) => {
      const cells = this.packedRows[index]!.split(CELL_SEPARATOR);
      while (cells.length < headers.length) cells.push('');
      return cells;
    });
    const columnLimitNote = this.isOverLimit ? COLUMN_LIMIT_NOTE : undefined;
    const nestedNames = new Set(headers.filter((name) => !this.ownNames.has(name)));
    const payloadColumns = Array.from(nestedNames).flatMap((name) =>
      this.outputNames.has(name) ? [] : this.columns.get(name)!,
    );
    return { headers, rowLabel, rows, nestedNames, payloadColumns, columnLimitNote, doubtfulLines: this.doubtfulLines };
  }
}

/** Adds a column for each field of cells that hold JSON, such as `Data` in Hangfire's tables. */
export function expandJsonColumns(table: Table): Table {
  const jsonColumns = table.headers.flatMap((_, column) =>
    takeFirst(table.rows, 50).some(({ cells }) => cells[column]?.startsWith('{"')) ? [column] : [],
  );
  if (jsonColumns.length === 0) return table;
  const builder = new TableBuilder();
  for (const { line, cells } of table.rows)
    builder.add(line, Object.assign({}, ...jsonColumns.map((column) => tryParseJson(cells[column]!)).filter(isObject)));
  const inner = builder.build(table.rowLabel);
  const rows = new LazyRows(table.rows.lines, (index) => [
    ...table.rows.getCells(index),
    ...inner.rows.getCells(index),
  ]);
  const columnLimitNote = table.columnLimitNote ?? inner.columnLimitNote;
  return {
    ...table,
    headers: [...table.headers, ...inner.headers],
    firstNestedColumn: table.headers.length,
    payloadColumns: jsonColumns.every((column) => PAYLOAD.test(table.headers[column]!))
      ? [...(table.payloadColumns ?? []), ...inner.headers.map((_, column) => table.headers.length + column)]
      : table.payloadColumns,
    rows,
    columnLimitNote,
    doubtfulLines: [...(table.doubtfulLines ?? []), ...inner.doubtfulLines!],
  };
}
