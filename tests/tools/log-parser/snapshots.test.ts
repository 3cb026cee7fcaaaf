import { expect, test } from 'vitest';
import { readLog } from '#tools/log-parser/index.ts';

function read(...lines: readonly string[]) {
  const reading = readLog(lines.join('\n'));
  if (!reading.ok) throw new Error(reading.problem.sentence);
  const attempts = reading.log.jobs.flatMap(({ name, attempts }) =>
    attempts.map((one) => `${name} ${one.startMs}+${one.workMs} ${one.end}`),
  );
  return { attempts, warnings: reading.warnings, log: reading.log };
}

const HEAD = 'id,state,created_on,started_on,completed_on';
const row = (id: string, state: string, ...seconds: readonly string[]) =>
  [id, state, ...seconds.map((second) => second && `2026-12-23 10:${second}+00`)].join(',');

test('merges repeated exports of a table into one entry per attempt', () => {
  const { attempts, warnings } = read(
    HEAD,
    row('a', 'completed', '00:10', '00:10', '00:12'),
    row('b', 'retry', '00:20', '00:21', ''),
    row('c', 'active', '00:58', '00:59', ''),
    row('d', 'created', '00:59', '', ''),
    HEAD,
    row('a', 'completed', '00:10', '00:10', '00:12'),
    row('b', 'completed', '00:20', '01:21', '01:23'),
    row('c', 'completed', '00:58', '00:59', '01:03'),
    row('d', 'completed', '00:59', '01:03', '01:04'),
  );
  expect(attempts).toEqual([
    'a 0+2000 done',
    'b 11000+2000 failed',
    'b 71000+2000 done',
    'c 49000+4000 done',
    'd 53000+1000 done',
  ]);
  expect(warnings).toContain('1 row is a repeat. We leave it out.');
  expect(warnings).toContain('1 attempt has no end. We take the usual time.');
});

test('a running attempt has failed if a later export shows the next one', () => {
  const { attempts, log } = read(
    HEAD,
    row('a', 'active', '00:10', '00:11', ''),
    row('b', 'active', '00:12', '00:13', ''),
    HEAD,
    row('a', 'completed', '00:10', '00:41', '00:43'),
    row('b', 'completed', '00:12', '00:13', '00:15'),
  );
  expect(attempts).toEqual(['a 1000+2000 failed', 'a 31000+2000 done', 'b 3000+2000 done']);
  expect(log.lostWorkers).toEqual([]);
});

test('two adjacent identical rows are two attempts in the same second', () => {
  const twice = row('a', 'failed', '00:10', '00:11', '00:11');
  expect(read(HEAD, twice, twice, row('a', 'completed', '00:10', '00:12', '00:13')).attempts).toHaveLength(3);
});

test('removes duplicate events', () => {
  const at = (second: string, word: string) => `2026-12-23 10:00:${second},${word},1`;
  const rows = [at('01', 'queued'), at('02', 'started'), at('04', 'failed')];
  const next = [at('08', 'started'), at('09', 'done')];
  expect(read('time,event,job', ...rows, ...rows.slice(1), ...next).attempts).toEqual([
    '1 1000+2000 failed',
    '1 7000+1000 done',
  ]);
});

test('drops jobs that were unfinished at a gap in the export, with a warning', () => {
  const at = (second: number) => new Date(1_798_000_000_000 + second * 1_000).toISOString();
  const done = (second: number) => `${second},completed,${at(second)},${at(second)},${at(second + 1)}`;
  const before = Array.from({ length: 100 }, (_, second) => done(second));
  const after = Array.from({ length: 100 }, (_, second) => done(400 + second));
  const open = [`97b,active,${at(97)},${at(98)},`, `98b,active,${at(98)},${at(99)},`, `99b,created,${at(99)},,`];
  const { log, warnings } = read(
    HEAD,
    ...before,
    ...open,
    HEAD,
    `97b,completed,${at(97)},${at(98)},${at(100)}`,
    ...after,
  );
  expect(log.jobs).toHaveLength(201);
  expect(warnings).toContain(
    'The file has a gap of 5 min, as if the export hadn’t run. We leave out 2 jobs whose end nobody saw.',
  );
});
