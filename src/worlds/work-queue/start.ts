import type { ProducerDisk } from '../../jobs/producer.ts';
import { oddsOf, type RecordText, readRecord } from '../../jobs/recordedJobs.ts';
import { addressOf } from '../../kernel/addresses.ts';
import type { Address, Json } from '../../kernel/types.ts';
import { isObject } from '../../scenarios/json.ts';
import { show } from '../../scenarios/sentences.ts';
import type { Params } from './parameters.ts';

/*
 * A run can begin with the record of a real queue: `{ record: { arrivals, attempts, works, ends, waits, workers, names } }`
 * (`jobs/recordedJobs.ts`). It lies on the producers' disks, and they submit its jobs instead of their own.
 */

const REQUIRED_COLUMNS = ['arrivals', 'attempts', 'works', 'ends'] as const;
const COLUMNS: readonly string[] = [...REQUIRED_COLUMNS, 'waits', 'workers', 'names'];
const MAX_JOBS = 20_000;
const NUMBERS = /^(\d{1,9}( \d{1,9})*)?$/;

/** `start` has passed `checkStartOfWorkQueue`. */
export function startDisksOfWorkQueue(start: Json, parameters: Params): ReadonlyMap<Address, unknown> {
  const jobs = readRecord((start as { readonly record: RecordText }).record);
  const disk: ProducerDisk = { made: 0, madeByHand: 0, record: { jobs, odds: oddsOf(jobs) } };
  const producers = Array.from({ length: parameters.producers }, (_, k) => addressOf('producer', k + 1));
  return new Map(producers.map((address) => [address, disk]));
}

/** One sentence if this is no record, undefined if it is one. */
export function checkStartOfWorkQueue(start: Json): string | undefined {
  if (!isObject(start) || !isObject(start.record)) return `start is ${show(start)}: expected an object with record`;
  const { record } = start;
  for (const [name, column] of Object.entries(record)) {
    if (!COLUMNS.includes(name))
      return `start.record has the unknown column ${show(name)}: expected ${COLUMNS.join(', ')}`;
    if (typeof column !== 'string') return `start.record.${name} is ${show(column)}: expected text`;
  }
  const missing = REQUIRED_COLUMNS.find((name) => record[name] === undefined);
  if (missing !== undefined) return `start.record has no ${missing}: expected ${REQUIRED_COLUMNS.join(', ')}`;
  return checkColumns(record as RecordText);
}

function checkColumns(record: RecordText): string | undefined {
  const { names, ends, ...columns } = record;
  for (const [name, column] of Object.entries(columns))
    if (!NUMBERS.test(column))
      return `start.record.${name} is ${show(column)}: expected whole numbers with a space between them`;
  if (!/^[.!~?]*$/.test(ends)) return `start.record.ends is ${show(ends)}: expected only . ! ~ and ?`;
  const jobs = countOf(record.arrivals);
  if (jobs === 0 || jobs > MAX_JOBS) return `start.record has ${jobs} jobs: expected 1 to ${MAX_JOBS}`;
  const attempts = record.attempts.split(' ').reduce((sum, count) => sum + Number(count), 0);
  const expected: readonly (readonly [name: string, count: number | undefined, most: number, of: string])[] = [
    ['attempts', countOf(record.attempts), jobs, 'job'],
    ['works', countOf(record.works), attempts, 'attempt'],
    ['ends', ends.length, attempts, 'attempt'],
    ['waits', record.waits === undefined ? undefined : countOf(record.waits), attempts, 'attempt'],
    ['workers', record.workers === undefined ? undefined : countOf(record.workers), attempts, 'attempt'],
    ['names', names?.split('\n').length, jobs, 'job'],
  ];
  const wrong = expected.find(([, count, most]) => count !== undefined && count !== most);
  return wrong && `start.record.${wrong[0]} has ${wrong[1]} entries: expected ${wrong[2]}, one for each ${wrong[3]}`;
}

const countOf = (column: string): number => (column === '' ? 0 : column.split(' ').length);
