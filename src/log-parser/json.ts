import { formatCounted } from '../format/format.ts';
import { LogParseError } from './logParseError.ts';
import { isTrace } from './spans.ts';
import type { Table } from './table.ts';

type Entry = { readonly line: number; readonly value: unknown };
export type Entries = {
  readonly entries: readonly Entry[];
  readonly rowLabel: Table['rowLabel'];
  /** Warnings for the user. */
  readonly warnings?: readonly string[];
};

/** A limit is needed because keys may themselves be data. */
const MAX_COLUMNS = 200;

const isObject = (value: unknown): value is { readonly [key: string]: unknown } =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Finds an array of objects: the value itself, or one of its properties. */
function findObjectArray(value: unknown): readonly unknown[] | undefined {
  const lists = isObject(value) && !isTrace(value) ? Object.values(value) : [value];
  return lists.find((list): list is unknown[] => Array.isArray(list) && isObject(list[0]));
}

/** Parses JSON Lines, skipping other output between them. */
function parseJsonLines(text: string): Entries {
  const lines = text
    .split(/\r\n|[\r\n]/)
    .flatMap((content, index) => (content.trim() === '' ? [] : [{ line: index + 1, content }]));
  const objects = lines.filter(({ content }) => /^\s*\{/.test(content));
  const entries = objects.map(({ line, content }) => {
    const value = tryParseJson(content);
    if (isObject(value)) return { line, value };
    const hint = line === lines.at(-1)!.line ? ' Was the file cut off?' : '';
    throw new LogParseError(`line ${line}`, `Line ${line} is no whole object of JSON.${hint}`);
  });
  const others = lines.length - objects.length;
  const warnings = others === 0 ? [] : [`${formatCounted(others, 'line is', 'lines are')} no JSON. We leave them out.`];
  return { rowLabel: 'Line', entries, warnings };
}

/** Whether the text starts with a JSON object or an array of objects, or has a line that is an object. */
export const isJson = (text: string): boolean => /^\s*(?:\{|\[\s*[{\]])/.test(text) || /^\{".*\}\s*$/m.test(text);

/** Parses JSON Lines or an array of objects. */
export function parseJsonEntries(text: string): Entries {
  const whole = tryParseJson(text);
  const list = findObjectArray(whole);
  if (list) return { rowLabel: 'Entry', entries: list.map((value, index) => ({ line: index + 1, value })) };
  return isObject(whole) ? { rowLabel: 'Line', entries: [{ line: 1, value: whole }] } : parseJsonLines(text);
}

const toCellText = (value: unknown): string => (value === null || value === undefined ? '' : String(value));

/** Yields an entry's fields, flattening nested objects by one level. */
function* flattenFields(entry: unknown): Generator<readonly [name: string, value: string]> {
  if (!isObject(entry)) return;
  for (const [name, value] of Object.entries(entry))
    if (!isObject(value)) yield [name, toCellText(value)];
    else
      for (const [inner, nested] of Object.entries(value))
        if (typeof nested !== 'object')
          yield [Object.hasOwn(entry, inner) ? `${name}.${inner}` : inner, toCellText(nested)];
}

/** Converts JSON entries to a table with one column per field. */
export function entriesToTable({ entries, rowLabel, warnings }: Entries): Table {
  const columns = new Map<string, number>();
  const filled = entries.map(({ line, value }) => {
    const cells: string[] = [];
    for (const [name, text] of flattenFields(value)) {
      if (!columns.has(name) && columns.size < MAX_COLUMNS) columns.set(name, columns.size);
      const column = columns.get(name);
      if (column !== undefined) cells[column] = text.trim();
    }
    return { line, cells };
  });
  const headers = [...columns.keys()];
  const rows = filled.map(({ line, cells }) => ({ line, cells: headers.map((_, column) => cells[column] ?? '') }));
  return { headers, rowLabel, warnings, rows };
}

/** Adds a column for each field of cells that hold JSON, such as `Data` in Hangfire's tables. */
export function expandJsonColumns(table: Table): Table {
  const jsonColumns = table.headers.flatMap((_, column) =>
    table.rows.slice(0, 50).some(({ cells }) => cells[column]?.startsWith('{"')) ? [column] : [],
  );
  if (jsonColumns.length === 0) return table;
  const entries = table.rows.map(({ line, cells }) => ({
    line,
    value: Object.assign({}, ...jsonColumns.map((column) => tryParseJson(cells[column]!)).filter(isObject)),
  }));
  const inner = entriesToTable({ entries, rowLabel: table.rowLabel });
  const rows = table.rows.map((row, index) => ({ ...row, cells: [...row.cells, ...inner.rows[index]!.cells] }));
  return { ...table, headers: [...table.headers, ...inner.headers], firstNestedColumn: table.headers.length, rows };
}
