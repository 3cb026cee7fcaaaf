import { readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { importLog } from '#tools/log-parser/importLog.ts';
import { countUndone } from '#tools/log-parser/report/logReport.ts';
import { at, START_MS, toJsonLines } from './parsedLog.ts';
import { WRITERS } from './writers/index.ts';
import type { LogWriter } from './writers/types.ts';

/* A clean verdict needs evidence: however a failure is written, its log can't pass, but ordinary logs do. */

const readCase = (name: string) => readFileSync(`tests/tools/log-parser/reports/${name}`, 'utf8');

/** The status of `run --fail-on-broken`. */
function getStatus(text: string): number {
  const { ok, report } = importLog(text);
  if (report && countUndone(report) > 0) return 1;
  return ok && !report.isIncomplete ? 0 : 2;
}

type Fields = Readonly<Record<string, unknown>>;
const toRows = (others: Fields, second: Fields = others) =>
  [others, second, others, others].map((fields, index) => ({
    job_id: `j${index}`,
    started_at: at(index * 1_000),
    finished_at: at(index * 1_000 + 400),
    ...others,
    ...fields,
  }));
const toCell = (value: unknown) =>
  `"${(typeof value === 'object' ? JSON.stringify(value) : String(value)).replaceAll('"', '""')}"`;
const toCsv = (rows: readonly Fields[]) =>
  [Object.keys(rows[0]!), ...rows.map((row) => Object.values(row))]
    .map((cells) => `${cells.map(toCell).join()}\n`)
    .join('');
const toEvents = (rows: readonly Fields[]) =>
  toJsonLines(
    rows.flatMap(({ job_id, started_at, finished_at, ...fields }) => [
      { job_id, timestamp: started_at, event: 'started' },
      { job_id, timestamp: finished_at, event: 'finished', ...fields },
    ]),
  );

/** The second of three jobs has `error`. */
const writeLog = (writer: LogWriter, error?: string) =>
  [1, 2, 3]
    .flatMap((job) => {
      const startMs = START_MS + job * 10_000;
      const [jobId, attemptId] = [1, 2].map((kind) => `0000000${job}-aaa${kind}-4bbb-8ccc-123456789abc`);
      const times = { arrivedMs: startMs - 1_000, startMs, endMs: startMs + 2_000 };
      const ids = { job, jobId: jobId!, attemptId: attemptId!, attemptNumber: 1, worker: 1 };
      return writer.write({ ...ids, ...times, error: job === 2 ? error : undefined });
    })
    .map(({ atMs, text }) => (writer.lacksTimes ? text.replace(/^/gm, `${new Date(atMs).toISOString()} `) : text))
    .join('\n')
    .concat('\n');

const WRAPS = {
  column: (width: number) => new RegExp(`.{${width}}(?=.)`, 'g'),
  word: (width: number) => new RegExp(`(?=.{${width + 1}})(?:.{1,${width - 1}} |.{${width}})`, 'g'),
};
const wrap = (text: string, width: number, at: keyof typeof WRAPS = 'column') => text.replace(WRAPS[at](width), '$&\n');

describe('a log with a failure', () => {
  test.each([
    ['second-outcome.csv', 2],
    ['unknown-status.csv', 1],
    ['blank-status.csv', 2],
    ['laravel-command.log', 1],
    ['laravel-timed-out.log', 1],
    ['celery-name-with-space.log', 1],
    ['sidekiq-no-retry.log', 2],
  ])('%s has the status %i', (name, status) => {
    expect(getStatus(readCase(name))).toBe(status);
  });

  test.each(['', 'null', 'stalled', 'Sent', 'running', 'kaput', 'completed with errors', 'done (2 errors)'])(
    'doesn’t count a finished row with the status “%s” as done',
    (status) => {
      const { report } = importLog(toCsv(toRows({ status: 'ok' }, { status })));
      expect(report).toMatchObject({ fates: { done: 3 }, isIncomplete: true });
    },
  );

  test('can’t pass if its status is always blank, and fails beside a status that we must ask about', () => {
    expect(getStatus(toCsv(toRows({ status: '' })))).toBe(2);
    expect(getStatus(toCsv(toRows({ status: 'failed' }, { status: 'kaput' })))).toBe(1);
  });

  test('can’t pass with a success flag that one finished row lacks, or with a stalled job', () => {
    expect(getStatus(toCsv(toRows({ status: 'completed', success: true }, { success: '' })))).toBe(2);
    expect(getStatus(toCsv(toRows({ status: 'completed' }, { status: 'stalled', finished_at: '' })))).toBe(2);
  });

  test('asks whether its usual status is a success, and takes the answer', () => {
    const text = toCsv(toRows({ status: 'Sent' }));
    expect(importLog(text)).toMatchObject({ question: { word: 'Sent' } });
    expect(importLog(text, { words: { Sent: 'done' } }).report).toMatchObject({ jobCount: 4, isIncomplete: false });
  });

  const FAILING = [
    // A failure that will be retried may pass.
    ...WRITERS.map((writer) => ({ name: writer.name, text: writeLog(writer, 'Out of stock') })).filter(
      ({ text }) => getStatus(text) !== 0,
    ),
    ...['laravel-command.log', 'laravel-timed-out.log', 'celery-name-with-space.log', 'sidekiq-no-retry.log']
      .concat('rq-failed.log', 'rq-abandoned.log', 'celery-ignored.log', 'laravel-released.log', 'unknown-status.csv')
      .map((name) => ({ name, text: readCase(name) })),
  ];

  const word = fc.constantFrom(
    ...'Send mail 2 é x a.b emails:send to: (eu) [v2] #7 - & it’s /tmp ! ... DONE'.split(' '),
  );
  const jobName = fc.array(word, { minLength: 1, maxLength: 4 }).map((words) => words.join(' '));

  test.each(FAILING)('$name never passes with other names and wrapped lines', async ({ text }) => {
    const classes = importLog(text).report!.classes.flatMap(({ name }) => name ?? []);
    const rename = (name: string) =>
      classes.reduce((renamed, old, index) => renamed.replaceAll(old, () => `${name} ${'AB'[index]}`), text);
    const width = fc.oneof(fc.constantFrom(80, 120, 9_999), fc.integer({ min: 40, max: 200 }));
    await fc.assert(
      fc.property(fc.option(jobName), width, fc.constantFrom('column', 'word'), (name, columns, at) => {
        const changed = wrap(name === null ? text : rename(name), columns, at);
        expect(getStatus(changed), changed).not.toBe(0);
      }),
      { numRuns: 40 },
    );
  });

  test.each([
    ['Celery', 'Task a.b[x2] expired'],
    ['Celery', 'Task Send mail[7] raised unexpected: KeyError()'],
    ['Celery', '  2026-03-09 10:15:40 emails:send ...... 1s Expired'],
    ['Sidekiq', 'pid=1 tid=a class=Mail: send jid=b1 elapsed=1.0 INFO: fail'],
    ['Sidekiq', '1 TID-a Mail JID-b1 INFO: crash: 1.0 sec'],
    ['RQ', '[Job mail #7!]: exception raised while executing (send)'],
    ['Oban', '{"event":"job:crash","id":7,"source":"oban"}'],
  ])('of %s is incomplete with the unread line “%s”', (system, line) => {
    const healthy = writeLog(WRITERS.find((writer) => writer.system === system)!);
    expect(getStatus(`${healthy}${at(40_000)} ${line}\n`)).toBe(2);
  });

  test('never passes with its outcome in a second column', async () => {
    const words = fc.tuple(
      fc.constantFrom('result', 'Outcome', 'state', 'job_status', 'finalState', 'verdict'),
      fc.constantFrom('ok', 'success', ''),
      fc.constantFrom('failed', 'Processing error', 'declined', 'false', 'stalled'),
    );
    const others = fc.constantFrom<readonly [string, unknown, unknown]>(
      ['success', true, false],
      ['isOk', 1, 0],
      ['passed', 'yes', 'maybe'],
      ['failed', false, true],
      ['exit_code', 0, 137],
      ['http_status', 200, 503],
      ['error', '', 'Out of stock'],
      ['errorMessage', '', 'Out of stock'],
      ['result', 200, 500],
      ['result', 42, 'declined'],
      ['Job succeeded?', 'Y', 'N'],
      ['notes', '', 'FAILED'],
      ['response', '200 OK', '500 Internal Server Error'],
      ['output', { success: true }, { success: false }],
    );
    const write = fc.constantFrom(toCsv, toJsonLines, toEvents);
    await fc.assert(
      fc.property(fc.oneof(words, others), write, ([column, good, bad], toText) => {
        const text = toText(toRows({ status: 'completed', [column]: good }, { [column]: bad }));
        expect(getStatus(text), text).not.toBe(0);
        expect(getStatus(toText(toRows({ status: 'completed', [column]: good })))).toBe(0);
      }),
      { numRuns: 200 },
    );
  });

  test.each(['celery-real.log', 'sidekiq-real.log'])('%s keeps its counts when wrapped, and warns first', (name) => {
    const { report } = importLog(wrap(readCase(name), 120));
    expect(report!.fates).toEqual(importLog(readCase(name)).report!.fates);
    expect(report!.caveats[0]).toEqual({ kind: 'wrappedLines', width: 120 });
  });
});

describe('an ordinary log passes', () => {
  const OWN_LINES = [
    'Task list for user[5] has 3 items',
    'Retrying the connection to Redis in 2 seconds',
    'Upload finished: done',
    'ERROR The metrics server is down',
    'Checked 12 payments, 0 failed',
    '  2026_03_09_000000_create_users_table ........ 20.11ms DONE',
    'Task shop.sync[00000001-aaa1-4bbb-8ccc-123456789abc] fetched 20 rows',
  ];

  test.each(WRITERS)('with an application’s own lines between those of $name', (writer) => {
    const lines = writer.system === 'Celery' ? OWN_LINES : OWN_LINES.slice(0, -1);
    for (const line of lines) {
      expect(getStatus(writeLog(writer).replaceAll('\n', `\n${line}\n`)), line).toBe(0);
      expect(getStatus(`${writeLog(writer)}${at(40_000)} ${line}\n`), line).toBe(0);
    }
  });

  test.each<[name: string, others: Fields, second?: Fields]>([
    ['a running job’s blank status', {}, { finished_at: '', status: '' }],
    ['a running job that hasn’t succeeded yet', { success: true }, { finished_at: '', status: '', success: false }],
    ['an all-true success column', { success: true }],
    ['return values', { result: 42 }, { result: 0 }],
    ['paths as results', { result: 's3://reports/a.pdf' }],
    ['an earlier attempt’s error', { attempt: 1, error: '' }, { attempt: 2, error: 'Timeout' }],
    ['a last error', { last_error: 'Timeout', error_count: 1 }],
    ['settings', { retry_on_error: true, queue: 'retry', cached: false, timeout: 30 }],
    ['a payload’s status', { payload: { status: 'failed', success: false } }],
    ['an address', { shipping_state: 'Ohio' }],
  ])('with %s', (_, others, second) => {
    const rows = toRows({ status: 'completed', ...others }, second);
    expect([toCsv(rows), toJsonLines(rows)].map(getStatus)).toEqual([0, 0]);
  });

  test.each([
    ['isn’t due yet', at(7_200_000), 0],
    ['is long overdue', at(60_000), 2],
  ])('only if an announced retry %s', (_, dueAt, status) => {
    const rows = toRows({ status: 'done', next_retry_at: '' }, { status: 'failed', next_retry_at: dueAt });
    const late = { ...rows[0]!, job_id: 'late', started_at: at(3_600_000), finished_at: at(3_601_000) };
    expect(getStatus(toCsv([...rows, late]))).toBe(status);
  });
});
