import { expect, test } from 'vitest';
import { readLog } from '#tools/log-parser/index.ts';
import { parseEventType } from '#tools/log-parser/values/eventTypes.ts';

function parseAttempts(lines: readonly string[]) {
  const reading = readLog(lines.join('\n'));
  if (!reading.ok) return reading.problem.sentence;
  const { jobs, workers } = reading.log;
  return jobs.flatMap(({ name, attempts }) =>
    attempts.map((one) => `${name} ${workers[one.worker - 1]} ${one.startMs}+${one.workMs} ${one.end}`),
  );
}

test.each([
  ['thumbnail queued', 'arrived'],
  ['processing thumbnail', 'started'],
  ['thumbnail done', 'done'],
  ['Thumbnail 4711 failed, trying again', 'failed'],
  ['Processing of order 7 finished after 2 attempts', 'done'],
  ['Retrying failed job 7', 'failed'],
  ['Started job 7: the last attempt failed', 'started'],
  ['done without errors', 'done'],
  ['order was not completed', undefined],
  ['invoice created', undefined],
  ['connection to the database lost', undefined],
])('classifies “%s” as %s', (text, happening) => {
  expect(parseEventType(text)).toBe(happening);
});

test('finds the event and worker columns in a worker’s JSON log', () => {
  const line = (ms: number, pid: number, msg: string, more = {}) =>
    JSON.stringify({ time: 1_798_126_000_000 + ms, pid, hostname: 'vm', jobId: '7', ...more, msg });
  const err = { type: 'Error', message: 'connection failed' };
  const others = Array.from({ length: 8 }, (_, n) => [
    line(5_001 + n * 100, 31, 'processing thumbnail', { jobId: 100 + n }),
    line(5_051 + n * 100, 31, 'thumbnail done', { jobId: 100 + n }),
  ]);
  const lines = [
    line(1, 30, 'thumbnail queued'),
    line(101, 31, 'processing thumbnail'),
    line(601, 31, 'thumbnail failed, trying again', { err }),
    line(2_601, 32, 'processing thumbnail'),
    line(3_001, 32, 'thumbnail done'),
    ...others.flat(),
  ];
  expect(parseAttempts(lines).slice(0, 2)).toEqual(['7 31 100+500 failed', '7 31 2600+400 done']);
});

test('parses RQ logs, with or without Docker Compose prefixes', () => {
  const lines = [
    '23:59:58 mails: shop.send(1) (aa-1)',
    '23:59:59 mails: Job OK (aa-1)',
    '23:59:59 Result is kept for 500 seconds',
    '23:59:59 mails: shop.send(2) (bb-2)',
    '00:00:04 [Job bb-2]: exception raised while executing (shop.send)',
    'Traceback (most recent call last):',
    '00:00:05 mails: shop.send(2) (bb-2)',
    '00:00:07 mails: Job OK (bb-2)',
  ];
  const expected = (worker: string) => [
    `aa-1 ${worker} 0+1000 done`,
    `bb-2 ${worker} 1000+5000 failed`,
    `bb-2 ${worker} 7000+2000 done`,
  ];
  expect(parseAttempts(lines)).toEqual(expected('worker'));
  expect(parseAttempts(lines.map((line) => `worker-1  | ${line}`))).toEqual(expected('worker-1'));
});

test('infers no crash when a retry is logged before the failure that caused it', () => {
  const said = ['shop.send(1) (a-1)', 'shop.send(1) (a-1)', 'Job OK (a-1)'].map((text) => `12:00:05 mails: ${text}`);
  const failure = '12:00:05 [Job a-1]: exception raised while executing (shop.send)';
  expect(parseAttempts([said[0]!, said[1]!, failure, said[2]!])).toEqual([
    'a-1 worker 0+0 failed',
    'a-1 worker 1+0 done',
  ]);
});

test('whole-second timestamps with millisecond durations add no workers', () => {
  const worksMs = [1_200, 700, 900, 1_300, 400, 800, 1_700, 600, 900, 1_100];
  let nowMs = 0;
  const rows = worksMs.map((workMs, job) => {
    nowMs += workMs;
    return `${job},2026-12-23 10:00:${String(10 + Math.floor(nowMs / 1_000))},${workMs}`;
  });
  const reading = readLog(['job,completed_at,duration_ms', ...rows].join('\n'));
  expect(reading).toMatchObject({ ok: true, log: { workers: ['worker'] } });
});

test('orders two jobs that start in the same second shortest first', () => {
  const rows = ['1,05,08', '2,05,05', '3,08,09'].map((row) => row.replace(/,/g, ',2026-12-23 10:00:'));
  const reading = readLog(
    ['job,started,ended', ...rows, ...rows.map((row) => row.replace(/:00:/g, ':01:'))].join('\n'),
  );
  expect(reading).toMatchObject({ ok: true, log: { workers: ['worker'] } });
});
