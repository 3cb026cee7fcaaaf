import { expect, test } from 'vitest';
import { inferSettings, readLog } from '#tools/log-parser/index.ts';
import { createLogFromRun } from '../../support/recordedRun.ts';

/** Three workers that are mostly busy. */
const BUSY = {
  workers: 3,
  arrivals: 'poisson',
  arrivalRatePerSecond: 6,
  processingMs: 400,
  itemSize: 'exponential',
  linkMs: 5,
  storeLinkMs: 0,
  failureProbability: 0.2,
};

/* Simulate a queue, and infer its settings from its log alone. Retry delays can only be recovered approximately. */
test.each([
  { retryStrategy: 'exponential', backoffBaseMs: 500, backoffFactor: 2, maxAttempts: 0 },
  { retryStrategy: 'exponential', backoffBaseMs: 1_000, backoffFactor: 1, maxAttempts: 0, workers: 4 },
  { retryStrategy: 'exponential', backoffBaseMs: 500, backoffFactor: 3, maxAttempts: 0, workers: 2 },
  { retryStrategy: 'requeue', maxAttempts: 2, workers: 2 },
  { retryStrategy: 'immediate', maxAttempts: 3 },
])('recovers a run’s settings from its log: %j', (given) => {
  const { backoffBaseMs, backoffFactor, ...exact } = given;
  const settings = inferSettings(createLogFromRun({ ...BUSY, ...given }));
  expect(settings).toMatchObject({ workers: BUSY.workers, linkMs: BUSY.linkMs, ...exact });
  if (backoffBaseMs === undefined) return;
  expect(Math.abs((settings.backoffBaseMs as number) / backoffBaseMs - 1)).toBeLessThan(0.1);
  expect(Math.abs((settings.backoffFactor as number) - backoffFactor!)).toBeLessThan(0.2);
});

test('recovers the visibility timeout if workers crashed', () => {
  const script = [4_000, 30_000, 60_000].flatMap((atMs) => [
    { atMs, do: 'crash', target: 'worker-1' },
    { atMs: atMs + 5_000, do: 'restart', target: 'worker-1' },
  ]);
  const log = createLogFromRun({ ...BUSY, failureProbability: 0, visibilityTimeoutMs: 12_000 }, script);
  expect(log.lostWorkers.length).toBeGreaterThan(0);
  const { visibilityTimeoutMs } = inferSettings(log);
  expect(visibilityTimeoutMs).toBeGreaterThanOrEqual(12_000);
  expect(visibilityTimeoutMs).toBeLessThan(14_000);
});

type Row = { readonly job: number; readonly startMs: number; readonly isFailed: boolean };

const logOfRows = (rows: readonly Row[], arrivedMs: (job: number) => number) => {
  const at = (ms: number) => new Date(1_798_000_000_001 + ms).toISOString();
  const lines = rows.map(({ job, startMs, isFailed }) =>
    [job, 'a', at(arrivedMs(job)), at(startMs), at(startMs + 500), isFailed ? 'failed' : 'done'].join(),
  );
  const reading = readLog(['job,worker,created,started,ended,status', ...lines].join('\n'));
  if (!reading.ok) throw new Error(reading.problem.sentence);
  return reading.log;
};

test('without arrival times, long retry delays are not mistaken for backoff', () => {
  const rows = Array.from({ length: 30 }, (_, job) => {
    const startMs = job * 20_000;
    return [
      { job, startMs, isFailed: true },
      { job, startMs: startMs + 500 + (job < 10 ? 3 : 10_000), isFailed: false },
    ];
  });
  expect(inferSettings(logOfRows(rows.flat(), (job) => job * 20_000))).toMatchObject({ retryStrategy: 'requeue' });
});

test('detects backoff in a queue that delivers the oldest job first', () => {
  const rows: Row[] = [];
  const back: { job: number; readyMs: number }[] = [];
  let next = 0;
  for (let startMs = 0; next < 100; startMs += 503) {
    const due = back[0] && back[0].readyMs <= startMs ? back.shift() : undefined;
    const job = due?.job ?? next++;
    const isFailed = due === undefined && job % 5 === 0;
    rows.push({ job, startMs, isFailed });
    if (isFailed) back.push({ job, readyMs: startMs + 500 + 2_000 });
  }
  const { backoffBaseMs, backoffFactor } = inferSettings(logOfRows(rows, (job) => job * 100));
  const firstMs = (backoffBaseMs as number) * (backoffFactor as number);
  expect(firstMs).toBeGreaterThanOrEqual(2_000);
  expect(firstMs).toBeLessThan(2_520);
});

test('attempts lost in a crash do not count towards the attempt limit', () => {
  const lines = [
    ...Array.from({ length: 20 }, (_, n) => [n * 4, n % 5 === 0 ? [n, n] : [n]] as const).flatMap(([second, jobs]) =>
      jobs.map((job, tried) => [job, second + tried, second + tried + 1, job % 5 === 0 ? 'failed' : 'done']),
    ),
    ...[
      [50, 100, '', ''],
      [50, 110, 111, 'failed'],
      [50, 112, 113, 'done'],
      [51, 150, 151, 'done'],
    ],
  ].map(([job, start, end, status]) => {
    const at = (second: unknown) =>
      second === '' ? '' : new Date(1_798_000_000_001 + Number(second) * 1_000).toISOString();
    return [job, 'a', at(start), at(end), status].join();
  });
  const reading = readLog(['job,worker,started,ended,status', ...lines].join('\n'));
  expect(reading.ok && inferSettings(reading.log)).toMatchObject({ maxAttempts: 2 });
});

test('attempts missing from the file count towards the attempt limit', () => {
  const rows = Array.from({ length: 12 }, (_, n) => {
    const minute = String(n).padStart(2, '0');
    return `${n},${n % 2 === 0 ? 'failed,2' : 'completed,0'},2026-12-23 10:${minute}:01.5,2026-12-23 10:${minute}:31.5,2026-12-23 10:${minute}:32`;
  });
  const reading = readLog(['id,state,retry_count,created_on,started_on,completed_on', ...rows].join('\n'));
  expect(reading.ok && inferSettings(reading.log)).toMatchObject({ maxAttempts: 3 });
});

test('recovers a processing time of 75 minutes', () => {
  const reading = readLog('id,started,finished\n1,2026-03-02T10:00:00Z,2026-03-02T11:15:00Z\n');
  expect(reading.ok && inferSettings(reading.log).processingMs).toBe(4_500_000);
});
