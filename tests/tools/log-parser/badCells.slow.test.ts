import { describe, expect, test } from 'vitest';
import { readLog } from '#tools/log-parser/index.ts';

const at = (seconds: number) => new Date(Date.UTC(2026, 11, 23, 10, 0, seconds, 250)).toISOString();

const CELLS: { readonly [header: string]: (row: number) => string } = {
  job_id: (row) => String(100 + row),
  attempt: () => '1',
  enqueued_at: (row) => at(5 * row),
  run_at: (row) => at(5 * row),
  started_at: (row) => at(5 * row + 1),
  finished_at: (row) => at(5 * row + 2),
  failed_at: () => '',
  timestamp: (row) => at(5 * row + 2),
  duration_ms: () => '1000',
  worker: () => '1',
  status: () => 'done',
  error: () => 'timed out',
  event: (row) => (row % 2 === 0 ? 'started' : 'done'),
};

/** `changes` replaces cells of the last row. */
function readTable(headers: string, rowCount: number, changes: { readonly [header: string]: string } = {}) {
  const rows = Array.from({ length: rowCount }, (_, row) =>
    headers.split(',').map((header) => (row === rowCount - 1 ? changes[header] : undefined) ?? CELLS[header]!(row)),
  );
  const reading = readLog([headers, ...rows, ''].join('\n'));
  return {
    ok: reading.ok,
    roles: reading.columns.map(({ meaning }) => meaning),
    message: reading.ok ? reading.warnings.join(' ') : reading.problem.sentence,
  };
}

const WITH_DURATION = 'job_id,started_at,duration_ms';
const FULL = 'job_id,attempt,enqueued_at,run_at,started_at,finished_at,failed_at,duration_ms,worker,status,error';
const FREE_TEXT = ['job_id', 'worker', 'error'];

describe.each([WITH_DURATION, 'job_id,finished_at,duration_ms', FULL, 'job_id,timestamp,event,duration_ms'])(
  'in a table of %s',
  (headers) => {
    // Roles are detected from the first 200 rows.
    const cases = [4, 202].flatMap((rowCount) => ['n/a', 'oops', '-5'].map((value) => ({ rowCount, value })));

    test.each(headers.split(','))('one bad %s changes no role, and is named unless any text is valid', (header) => {
      for (const { rowCount, value } of cases) {
        const { ok, roles, message } = readTable(headers, rowCount, { [header]: value });
        expect(roles).toEqual(readTable(headers, rowCount).roles);
        if (FREE_TEXT.includes(header)) expect(ok).toBe(true);
        else expect(message).toMatch(new RegExp(`(?:Line|Row) ${rowCount + 1}: [^.]*"${value}"`));
      }
    });
  },
);

test.each(['started_at', 'finished_at', 'duration_ms'])('a bad %s in the only row is named', (header) => {
  const headers = header === 'finished_at' ? 'job_id,started_at,finished_at' : WITH_DURATION;
  expect(readTable(headers, 1, { [header]: 'oops' }).message).toContain(`2: "${header}" is "oops"`);
});

test('a placeholder, or a bad cell that the replay can do without, does not refuse the file', () => {
  expect(readTable(WITH_DURATION, 4, { duration_ms: 'n/a' }).ok).toBe(true);
  expect(readTable(FULL, 4, { attempt: 'oops' }).ok).toBe(true);
  expect(readTable(FULL, 4, { finished_at: '', duration_ms: 'running', status: 'running' }).ok).toBe(true);
});

test.each(['', 'NULL', '\\N', '-', 'None'])('the end %j of a running job is no bad cell', (value) => {
  expect(readTable(FULL, 4, { finished_at: value, status: 'running' }).message).not.toContain('finished_at');
});
