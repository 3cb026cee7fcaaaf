import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readLog } from '#tools/log-parser/index.ts';

const CSV = readFileSync(join(import.meta.dirname, '../../cases/own/bullmq-2-workers.csv'), 'utf8')
  .split('\n')
  .slice(0, 30)
  .join('\n')
  .replaceAll('worker-1', 'Prüfer');

function parseOrThrow(file: string | Uint8Array) {
  const reading = readLog(file);
  if (!reading.ok) throw new Error(reading.problem.sentence);
  // Unix time has a zone, which the other forms lack.
  return { ...reading.log, clock: reading.log.clock?.zeroMs };
}

const ROWS = CSV.split('\n').map((line) => line.split(','));
const withCells = (change: (cell: string, column: number, row: number) => string, separator = ',') =>
  ROWS.map((cells, row) => cells.map((cell, column) => change(cell, column, row)).join(separator)).join('\n');
const withTimes = (change: (parts: string[]) => string, separator?: string) =>
  withCells((cell) => (/^2026/.test(cell) ? change(cell.split(/[- :.]/)) : cell), separator);

const utf16 = (text: string, isBig = false) => {
  const bytes = Buffer.from(text, 'utf16le');
  return isBig ? bytes.swap16() : bytes;
};
const objects = ROWS.slice(1).map((cells) => Object.fromEntries(cells.map((cell, column) => [ROWS[0]![column], cell])));
const unixMs = (cell: string) => Date.parse(`${cell.replace(' ', 'T')}Z`);

describe('the same log gives the same result', () => {
  test.each<[string, string | Uint8Array]>([
    ['with a mark of UTF-8', `\ufeff${CSV}`],
    ['in UTF-16', utf16(`\ufeff${CSV}`)],
    ['in UTF-16, the other way round', utf16(`\ufeff${CSV}`, true)],
    ['in UTF-16 without a mark', utf16(CSV)],
    ['in Windows-1252', Buffer.from(CSV, 'latin1')],
    ['with the line ends of Windows', CSV.replaceAll('\n', '\r\n')],
    ['with semicolons', withCells((cell) => cell, ';')],
    ['with tabs', withCells((cell) => cell, '\t')],
    ['with every cell in quotes', withCells((cell) => `"${cell}"`)],
    ['with a line for Excel', `sep=;\r\n${withCells((cell) => cell, ';')}`],
    ['below a title', `Jobs of Wednesday\n\n${CSV}`],
    [
      'as a database draws it',
      `${withCells((cell) => ` ${cell} `, '|').replace('\n', '\n---+---+---+---+---+---+---\n')}\n(29 rows)`,
    ],
    ['from Excel in German', withTimes(([y, m, d, h, min, s, ms]) => `${d}.${m}.${y} ${h}:${min}:${s},${ms}`, ';')],
    [
      'from a browser in English',
      withTimes(([y, m, d, h, min, s, ms]) => `${m}/${d}/${y} ${Number(h) % 12}:${min}:${s}.${ms}\u202fPM`),
    ],
    ['with Unix time', withCells((cell) => (/^2026/.test(cell) ? String(unixMs(cell)) : cell))],
    ['with nanoseconds', withCells((cell) => (/^2026/.test(cell) ? `${unixMs(cell)}000000` : cell))],
    ['as lines of JSON', objects.map((one) => JSON.stringify(one)).join('\n')],
    ['as a list of JSON', JSON.stringify({ jobs: objects }, null, 2)],
    ['newest first', [ROWS[0], ...ROWS.slice(1).reverse()].join('\n')],
  ])('%s', (_, file) => {
    expect(parseOrThrow(file)).toEqual(parseOrThrow(CSV));
  });
});

/** The same attempts, with one row per event. */
const EVENTS = ROWS.slice(1)
  .flatMap(([job, attempt, arrived, started, ended, worker, status]) => [
    ...(attempt === '1' ? [[arrived, job, 'enqueued', '']] : []),
    [started, job, 'started', worker],
    [ended, job, status, worker],
  ])
  .sort(([a], [b]) => (a! < b! ? -1 : 1));

test.each([
  ['oldest first', EVENTS],
  ['newest first', EVENTS.toReversed()],
])('event rows give the same result as attempt rows: %s', (_, events) => {
  expect(parseOrThrow(['@timestamp,job,event,worker', ...events].join('\n'))).toEqual(parseOrThrow(CSV));
});
