import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { at, createAttemptsCsv, listJobs, parse } from './parsedLog.ts';

const readCase = (name: string) => readFileSync(new URL(`diagnoses/${name}`, import.meta.url), 'utf8');
const getGroups = (text: string) => parse(text).log.errorGroups;

describe.each(['connection timed out', 'ValidationError: not found'])('after “%s”', (error) => {
  test.each([
    { name: 'every retry succeeds', jobs: 'd fd d ffd', evidence: 'retriesHelp' },
    { name: 'most retries succeed', jobs: 'fd fd fd d fff d', evidence: 'retriesHelp' },
    { name: 'a burst passes', jobs: 'd ff ff ff d', evidence: 'burstPassed' },
    { name: 'a burst without retries passes', jobs: 'd f f f d', evidence: 'burstPassed' },
    { name: 'one job outlasts a burst', jobs: 'd ff ff ff ff ffd d', evidence: 'burstPassed' },
    { name: 'a burst doesn’t end', jobs: 'd ff ff ff', evidence: 'retriesFail' },
    { name: 'only another class succeeds after a burst', jobs: 'd ff ff ff D', evidence: 'retriesFail' },
    { name: 'one job keeps failing', jobs: 'd fff d', evidence: 'retriesFail' },
    { name: 'one of many retried jobs succeeds', jobs: 'fd d ff d ff d ff d ff d ff d', evidence: 'retriesFail' },
    { name: 'the only retry succeeds, among many failures', jobs: 'fd d f d f d f d f d', evidence: 'unknown' },
    { name: 'three retries succeed, among many failures', jobs: `fd fd fd${' d f'.repeat(20)} d`, evidence: 'unknown' },
    { name: 'nothing is retried', jobs: 'd f d f d f d', evidence: 'unknown' },
    { name: 'the only retry fails', jobs: 'd ff d', evidence: 'unknown' },
  ])('$name: $evidence', ({ jobs, evidence }) => {
    expect(getGroups(createAttemptsCsv(jobs, { f: error }))).toMatchObject([{ evidence, error }]);
  });
});

test('each error has its own class, and a job has that of its last error', () => {
  const { log } = parse(createAttemptsCsv('fd fd fggg d ggg d', { f: 'HTTP 503', g: 'HTTP 404' }));
  expect(log.errorGroups).toMatchObject([
    { error: 'HTTP 404', evidence: 'retriesFail', attemptCount: 6, jobCount: 2, retriedCount: 2, recoveredCount: 0 },
    { error: 'HTTP 503', evidence: 'retriesHelp', attemptCount: 3, jobCount: 3, retriedCount: 3, recoveredCount: 2 },
  ]);
  expect(log.jobs.flatMap(({ name, evidence }) => (evidence ? `${name} ${evidence}` : []))).toEqual([
    'j2 retriesFail',
    'j4 retriesFail',
  ]);
});

test('retries before an error don’t count as its retries', () => {
  expect(getGroups(createAttemptsCsv('ffg d ffg d ffg d', { f: 'timeout', g: 'rate limited' }))).toMatchObject([
    { error: 'timeout', evidence: 'retriesFail', retriedCount: 3 },
    { error: 'rate limited', evidence: 'unknown', retriedCount: 0 },
  ]);
});

test.each([
  { f: 'No customer cus_QXgaBcdEfGhIjK', g: 'No customer cus_Zy9xWvUtSrQpOn', count: 1 },
  { f: 'Failed in step_SendEmailToUser', g: 'Failed in step_ChargeCustomer', count: 2 },
])('“$f” and “$g” make $count groups', ({ count, ...errors }) => {
  expect(getGroups(createAttemptsCsv('f d g d', errors))).toHaveLength(count);
});

test('a table of last attempts hides what its other jobs recovered from', () => {
  const rows = ['a,3,done', 'b,1,done', 'c,5,failed'].map(
    (row, index) => `${row},${at(index * 5_000)},${at(index * 5_000 + 100)}`,
  );
  expect(getGroups(['job_id,attempt,status,started_at,finished_at', ...rows].join('\n'))).toMatchObject([
    { retriedCount: 1, hiddenRecoveryCount: 1 },
  ]);
});

test.each([
  { file: 'same-bug-every-retry.log', group: { evidence: 'retriesFail', attemptCount: 32, recoveredCount: 0 } },
  { file: 'transient-called-permanent.csv', group: { evidence: 'unknown', jobCount: 3, unlinkedCount: 0 } },
  { file: 'error-burst.log', group: { evidence: 'unknown', jobCount: 12 } },
  {
    file: 'php-fatal.log',
    group: { evidence: 'unknown', unlinkedCount: 12, error: expect.stringContaining('Permission denied') },
  },
])('classifies $file', ({ file, group }) => {
  expect(getGroups(readCase(file))).toMatchObject([group]);
});

describe('an error that is printed after the failure', () => {
  const laravel = ['RUNNING', '7ms FAIL'].map((status) => `  2026-03-09 10:15:00 App\\Jobs\\Mail 41 .... ${status}`);
  const oban = ['job:start', 'job:exception'].map((event) =>
    JSON.stringify({ time: at(0), source: 'oban', event, id: 41, worker: 'Mail' }),
  );

  test.each([
    {
      lines: [...laravel, 'PHP Fatal error:  Out of memory', 'TypeError: later'],
      error: 'PHP Fatal error: Out of memory',
    },
    { lines: [...laravel, '[2026-03-09 10:15:00] production.ERROR: no disk'], error: 'no disk' },
    { lines: [...oban, '** (RuntimeError) no disk'], error: '(RuntimeError) no disk' },
  ])('is its error: $error', ({ lines, error }) => {
    expect(listJobs(parse(lines.join('\n')))).toEqual([`41: failed (${error})`]);
  });

  test('is another’s if it comes much later', () => {
    const text = [...laravel, '[2026-03-09 10:16:00] production.ERROR: no disk'].join('\n');
    expect(listJobs(parse(text))).toEqual(['41: failed']);
  });
});

describe('a worker that can’t reach its queue', () => {
  const job = (second: number) =>
    ['received', 'succeeded in 0.0s: None'].map((text) => `[${at(second * 1_000)}] Task app.mail[t${second}] ${text}`);
  const repeat = (text: string, ...seconds: number[]) => seconds.map((second) => `[${at(second * 1_000)}] ${text}`);
  const getFindings = (...lines: readonly string[][]) => parse([job(0), ...lines].flat().join('\n')).log.findings;
  const LOST = 'consumer: Connection to broker lost. Trying to re-establish the connection...';

  test('is a finding, and its lines are no unread failures', () => {
    const { log, report } = parse(readCase('broker-down.log'));
    expect(log.findings).toMatchObject([{ kind: 'queueUnreachable', durationMs: 550_000, lineCount: 12, jobCount: 6 }]);
    expect(report.unusedFailures).toBeUndefined();
  });

  test.each([
    { text: 'consumer: Cannot connect to amqp://mq:5672//: [Errno 111] Connection refused.', queueLineCount: 3 },
    { text: 'Could not connect to Redis instance: Error 111. Retrying in 2 seconds...', queueLineCount: 3 },
    { text: 'Connection Failed: rabbitmq://mq/', queueLineCount: 3 },
    { text: 'production.ERROR: Connection refused [tcp://cache:6379]', queueLineCount: 0 },
  ])('may log “$text”', ({ text, queueLineCount }) => {
    expect(getFindings(repeat(text, 10, 40, 70))).toMatchObject([{ durationMs: 60_000, queueLineCount, jobCount: 0 }]);
  });

  test.each([
    { name: 'jobs run in between', lines: [repeat(LOST, 10), job(20), repeat(LOST, 30)] },
    { name: 'it reconnects', lines: [repeat(LOST, 10), repeat('Connected to amqp://mq//', 11), repeat(LOST, 60)] },
    { name: 'the errors are an hour apart', lines: [repeat(LOST, 10, 3_610)] },
    { name: 'the server is no queue', lines: [repeat('ERROR: Connection refused: statsd:8125', 10, 40, 70)] },
  ])('is no finding if $name', ({ lines }) => {
    expect(getFindings(...lines)).toBeUndefined();
  });
});
