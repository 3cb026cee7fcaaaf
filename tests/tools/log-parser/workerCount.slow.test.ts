import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { expectReplayMatchesLog } from '../../support/logReplay.ts';
import { at, parse } from './parsedLog.ts';

/** Without `endMs`, the log has no end for it. */
type Attempt = { job: string; pid: number; tid: string; startMs: number; endMs?: number };

const toSidekiq = (attempts: readonly Attempt[]): string =>
  attempts
    .flatMap(({ job, pid, tid, startMs, endMs }) => {
      const context = `pid=${pid} tid=${tid} class=CropJob jid=${job}`;
      const start = `${at(startMs)} ${context} INFO: start`;
      if (endMs === undefined) return [start];
      return [start, `${at(endMs)} ${context} elapsed=${(endMs - startMs) / 1_000} INFO: done`];
    })
    .sort()
    .join('\n');

const toTable =
  (getName: (attempt: Attempt) => string) =>
  (attempts: readonly Attempt[]): string =>
    [
      'job,worker,started,ended',
      ...attempts.map((attempt) =>
        [attempt.job, getName(attempt), at(attempt.startMs), attempt.endMs && at(attempt.endMs)].join(),
      ),
    ].join('\n');

const toThreadTable = toTable(({ pid, tid }) => `${pid}-${tid}`);

const FORMATS = [
  ['Sidekiq', toSidekiq],
  ['Sidekiq with the same pid', (attempts: readonly Attempt[]) => toSidekiq(attempts.map((a) => ({ ...a, pid: 1 })))],
  ['a table of threads', toThreadTable],
  ['a table of processes', toTable(({ pid }) => `host-${pid}`)],
  ['a table with one host', toTable(() => 'host')],
] as const;

/** Each process has three threads, and each thread does four jobs of 2 s in 10 s. A kill cuts the last ones off. */
function restart(processes: number, everyMs: number, isKilled: boolean): Attempt[] {
  return Array.from({ length: processes * 12 }, (_, index) => {
    const [pid, round, thread] = [Math.floor(index / 12), Math.floor(index / 3) % 4, index % 3];
    const startMs = pid * everyMs + round * 2_500 + thread * 100 + 7;
    const isCutOff = isKilled && round === 3 && pid < processes - 1;
    const endMs = isCutOff ? undefined : startMs + 2_000;
    return { job: `j${index}`, pid: pid + 1, tid: `t${pid}x${thread}`, startMs, endMs };
  });
}

function expectWorkers(text: string, workers: number, crashes = 0): void {
  const { log } = parse(text);
  expect({ workers: log.workers.length, crashes: log.lostWorkers.length }).toEqual({ workers, crashes });
  expectReplayMatchesLog(log);
}

test.each(FORMATS)('%s: restarts add no workers', (_, write) => {
  expectWorkers(write(restart(40, 12_000, false)), 3);
});

test.each(FORMATS)('%s: processes that overlap both count', (_, write) => {
  expectWorkers(write(restart(5, 7_500, false)), 6);
});

test.each(FORMATS)('%s: the jobs of a killed process are lost, and add no workers', (_, write) => {
  expectWorkers(write(restart(5, 8_000, true)), 3, 12);
  expect(parse(write(restart(50, 8_000, true))).log.workers).toHaveLength(3);
});

test('a process that is killed after its successor has started loses its jobs', () => {
  expectWorkers(toSidekiq(restart(5, 5_000, true)), 6, 12);
});

test.each(FORMATS)('%s: a long job is still running while its colleagues work on', (_, write) => {
  const attempts = restart(6, 10_000, false)
    .map((attempt) => ({ ...attempt, pid: 1, tid: attempt.tid.slice(-2) }))
    .filter(({ tid, startMs }) => tid !== 'x0' || startMs < 6_000)
    .map((attempt) => (attempt.job === 'j6' ? { ...attempt, endMs: undefined } : attempt));
  expectWorkers(write(attempts), 3, 0);
});

const inSequence = (times: readonly (readonly [number, number])[]): Attempt[] =>
  times.map(([startMs, endMs], index) => ({ job: `j${index}`, pid: 1, tid: `t${index % 4}`, startMs, endMs }));

test.each([
  ['one job ends as the next begins', (n: number) => [n * 700 + 1, n * 700 + 701] as const],
  ['whole seconds hide short jobs', (n: number) => [(n >> 1) * 1_000 + 1_000, ((n + 1) >> 1) * 1_000 + 1_000] as const],
])('threads that take turns are one worker if %s', (_, getTimes) => {
  expectWorkers(toThreadTable(inSequence(Array.from({ length: 20 }, (_, n) => getTimes(n)))), 1);
});

test('exact durations after rounded starts add no worker', () => {
  const rows = Array.from({ length: 20 }, (_, n) => `${n},t${n % 4},${at(Math.floor(n * 1.4) * 1_000)},1400`);
  expectWorkers(['job,worker,started,duration_ms', ...rows].join('\n'), 1);
});

test('refuses more than 100 workers at once', () => {
  const attempts = Array.from({ length: 101 }, (_, n) => ({ job: `j${n}`, pid: n, tid: 't', startMs: n, endMs: 900 }));
  expect(() => parse(toThreadTable(attempts))).toThrow('More than 100 workers');
  expect(parse(toThreadTable(attempts.slice(1))).log.workers).toHaveLength(100);
});

const randomAttempts = fc.array(
  fc.record({ thread: fc.nat(12), job: fc.nat(15), start: fc.nat(60), length: fc.nat(8), isOpen: fc.nat(5) }),
  { minLength: 1, maxLength: 30 },
);

test('the workers are the most attempts that run at once', async () => {
  const property = fc.property(randomAttempts, (plans) => {
    const attempts = plans.map(({ thread, start, length }, index) => {
      const startMs = start * 100 + 1;
      return { job: `j${index}`, pid: 1, tid: `t${thread}`, startMs, endMs: startMs + (length + 1) * 100 };
    });
    const countAt = (ms: number) => attempts.filter(({ startMs, endMs }) => startMs <= ms && ms < endMs).length;
    expectWorkers(toThreadTable(attempts), Math.max(...attempts.map(({ startMs }) => countAt(startMs))));
  });
  await fc.assert(property, { numRuns: 100 });
});

test('merged threads replay exactly, with rounded times, repeated ids and missing ends', async () => {
  const property = fc.property(randomAttempts, fc.constantFrom(100, 1_000), (plans, unitMs) => {
    const rows = plans.map(({ thread, job, start, length, isOpen }, index) =>
      [job, `t${thread}`, at(start * unitMs), isOpen === 5 && index > 0 ? '' : length * 300 + 50].join(),
    );
    expectReplayMatchesLog(parse(['job,worker,started,duration_ms', ...rows].join('\n')).log);
  });
  await fc.assert(property, { numRuns: 100 });
});

test('a lost attempt that rounding has delayed doesn’t crash its worker before the previous one has ended', () => {
  const attempts = [
    ['a', 't1', 33, 950],
    ['b', 't2', 33, ''],
    ['c', 't3', 35, 50],
    ['d', 't4', 40, 950],
    ['e', 't5', 47, 50],
    ['c', 't6', 51, 50],
    ['c', 't7', 55, 2_150],
    ['a', 't8', 59, 350],
  ] as const;
  const rows = attempts.map(([job, thread, second, ms]) => [job, thread, at(second * 1_000), ms].join());
  const { log } = parse(['job,worker,started,duration_ms', ...rows].join('\n'));
  expect(log.lostWorkers).toHaveLength(1);
  expectReplayMatchesLog(log);
});

test('two attempts of one job that start together can be replayed, even if the longer comes first', () => {
  expectReplayMatchesLog(parse(`job,worker,started,duration_ms\na,t,${at(0)},350\na,t,${at(0)},50`).log);
});

/** Each line is a second, a container or `-`, and a duration in milliseconds if the job ends there. */
const toLaravel = (lines: readonly string[]): string =>
  lines
    .map((line) => {
      const [second, container, ms] = line.split(' ');
      const prefix = container === '-' ? '' : `queue-${container}  | `;
      return `${prefix}  2026-03-02 09:00:${second} App\\Jobs\\Crop ...... ${ms ? `${ms}.00ms DONE` : 'RUNNING'}`;
    })
    .join('\n');

test.each([
  ['two short jobs start before either ends', 2, ['20 -', '20 -', '20 - 6', '20 - 5']],
  ['three jobs start before any ends', 3, ['20 -', '20 -', '20 -', '20 - 90', '20 - 100', '20 - 110']],
  ['they overlap in one container', 2, ['20 1', '20 1', '20 1 300', '20 1 310']],
  ['they overlap in two containers', 2, ['20 1', '20 2', '20 1 300', '20 2 310']],
  ['a job starts in the second before another ends', 2, ['20 -', '21 -', '21 - 1100', '21 - 200']],
  ['one second holds 1.4 s of work', 2, ['20 -', '20 - 700', '20 -', '20 - 700']],
  ['jobs take turns within a second', 1, ['20 -', '20 - 400', '20 -', '20 - 400', '20 -', '21 - 400']],
  ['a short job follows a long one into the next second', 1, ['20 -', '20 - 900', '20 -', '21 - 200']],
])('whole seconds: if %s, there are %i workers', (_, workers, lines) => {
  const all = ['01 -', '01 - 100'].map((line) => line.replace('-', lines[0]!.split(' ')[1]!)).concat(lines);
  expectWorkers(toLaravel(all), workers);
  expectWorkers(toLaravel(all.toReversed()), workers);
});

test.each([
  ['no names', toTable(() => '')],
  ['one host', toTable(() => 'host')],
])('whole seconds: rows that span the same change of second ran at once, with %s', (_, write) => {
  const starts = [1, 10, 20, 20, 30, 40].map((second) => second * 1_000);
  expectWorkers(write(inSequence(starts.map((startMs) => [startMs, startMs + 1_000]))), 2);
});

test('whole seconds never add a worker to a log whose jobs take turns', async () => {
  const turns = fc.array(fc.tuple(fc.nat(900), fc.integer({ min: 1, max: 1_500 })), { minLength: 1, maxLength: 20 });
  const property = fc.property(turns, (plans) => {
    let nowMs = 0;
    const advance = (ms: number) => {
      nowMs += ms;
      return String(Math.floor(nowMs / 1_000)).padStart(2, '0');
    };
    const lines = plans.flatMap(([gapMs, workMs]) => [`${advance(gapMs)} -`, `${advance(workMs)} - ${workMs}`]);
    expectWorkers(toLaravel(lines), 1);
  });
  await fc.assert(property, { numRuns: 200 });
});
