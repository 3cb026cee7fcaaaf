import { emptyMap, type PersistentMap } from '#engine/simulation/kernel/persistentMap.ts';
import * as sorted from '#engine/simulation/kernel/sortedMap.ts';
import type { Columns, Row, TableName, Value } from './statement.ts';

type Rows = sorted.SortedMap<Row>;
type Table = { readonly rows: Rows; readonly index: PersistentMap<Value, Rows> };

/** Rows by table. It is immutable, so a snapshot is a reference, and each version of a row is its own object. */
export type Tables = { readonly [Name in TableName]?: Table };

/** Secondary indexes, so that a statement costs the same at the end of a long run as at its start. */
const INDEXED_COLUMNS: { readonly [Name in TableName]?: string } = { photos: 'status', runs: 'slot' };

function getIndexKey(table: TableName, columns: Columns | undefined): Value | undefined {
  const column = INDEXED_COLUMNS[table];
  return column === undefined ? undefined : columns?.[column];
}

export const getRow = (tables: Tables, table: TableName, id: number): Row | undefined =>
  sorted.get(tables[table]?.rows, id);

export const countRows = (tables: Tables, table: TableName): number => sorted.size(tables[table]?.rows);

export const getLastId = (tables: Tables, table: TableName): number => sorted.lastKey(tables[table]?.rows) ?? 0;

/** The first row by id that matches `where` and is accepted. */
export function findRow(
  tables: Tables,
  table: TableName,
  where: Columns,
  accept: (row: Row) => boolean = () => true,
): Row | undefined {
  const matches = (row: Row) => Object.keys(where).every((column) => row[column] === where[column]) && accept(row);
  if (typeof where.id === 'number') {
    const row = getRow(tables, table, where.id);
    return row && matches(row) ? row : undefined;
  }
  const key = getIndexKey(table, where);
  return sorted.find(key === undefined ? tables[table]?.rows : tables[table]?.index.get(key), matches);
}

/** Stores a row, or deletes it if `row` is undefined. */
export function withRow(tables: Tables, table: TableName, id: number, row: Row | undefined): Tables {
  const rows = tables[table]?.rows;
  let index = tables[table]?.index ?? emptyMap<Value, Rows>();
  const [oldKey, newKey] = [getIndexKey(table, sorted.get(rows, id)), getIndexKey(table, row)];
  if (oldKey !== undefined) index = index.update(oldKey, (indexed) => sorted.remove(indexed, id));
  if (row && newKey !== undefined) index = index.update(newKey, (indexed) => sorted.set(indexed, id, row));
  return { ...tables, [table]: { rows: row ? sorted.set(rows, id, row) : sorted.remove(rows, id), index } };
}
