import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readLog } from '#tools/log-parser/index.ts';
import { expectReplayMatchesLog } from '../../support/logReplay.ts';
import { createLogFromRun } from '../../support/recordedRun.ts';

const FOLDER = join(import.meta.dirname, '../../cases/own');

test.each(readdirSync(FOLDER).filter((name) => name.includes('.')))('%s replays exactly', (file) => {
  const reading = readLog(readFileSync(join(FOLDER, file)));
  if (!reading.ok) throw new Error(reading.problem.sentence);
  expectReplayMatchesLog(reading.log);
  expectReplayMatchesLog(reading.log, { keepNames: true, hasDeadLetters: true });
});

const BUSY = {
  workers: 3,
  arrivalRatePerSecond: 6,
  processingMs: 400,
  itemSize: 'exponential',
  failureProbability: 0.2,
};
const crash = (atMs: number, target: string, forMs: number) => [
  { atMs, do: 'crash', target },
  { atMs: atMs + forMs, do: 'restart', target },
];

test.each([
  [
    'workers that crash',
    { visibilityTimeoutMs: 5_000 },
    [...crash(3_000, 'worker-1', 2_000), ...crash(9_000, 'worker-2', 8_000)],
  ],
  ['a visibility timeout that is too short', { visibilityTimeoutMs: 500 }, []],
  [
    'a network that loses and doubles messages',
    { messageLossProbability: 0.05, messageDuplicationProbability: 0.05 },
    [],
  ],
  ['more workers after a while', {}, [{ atMs: 10_000, do: 'set', parameter: 'workers', value: 8 }]],
])('a queue with %s replays exactly', (_, parameters, script) => {
  for (let seed = 1; seed <= 5; seed++)
    expectReplayMatchesLog(createLogFromRun({ ...BUSY, ...parameters }, script, 30_000, seed));
});

test('a worker lost at the very end replays exactly', () => {
  const rows = ['1,a,09.90,', '1,b,09.95,09.96', '2,c,00.00,10.00'].map((row) => {
    const [job, worker, started, ended] = row.split(',');
    const at = (second: string | undefined) => (second ? `2026-12-23 10:00:${second}` : '');
    return [job, worker, at(started), at(ended)].join(',');
  });
  const reading = readLog(['job,worker,started,ended', ...rows].join('\n'));
  if (!reading.ok) throw new Error(reading.problem.sentence);
  expectReplayMatchesLog(reading.log);
});

test('a log with many missing end times replays exactly', () => {
  const at = (second: number) => new Date(1_798_000_000_000 + second * 1_000 + 1).toISOString();
  const rows = Array.from({ length: 300 }, (_, n) => `${n},a,${at(n * 2)},${n % 2 === 0 ? at(n * 2 + 1) : ''}`);
  const reading = readLog(['job,worker,started,ended', ...rows].join('\n'));
  if (!reading.ok) throw new Error(reading.problem.sentence);
  expect(reading.log.lostWorkers).toEqual([]);
  expect(reading.log.jobs[1]).toMatchObject({ attempts: [], hasOmittedAttempt: true });
  expectReplayMatchesLog(reading.log);
});

test('immediate zero-length retries with whole-second timestamps replay exactly', () => {
  const rows = Array.from({ length: 12 }, (_, n) => {
    const at = (second: number) => new Date(1_798_000_000_000 + (n * 5 + second) * 1_000).toISOString();
    return [
      [n, at(0), at(1), at(1), 'failed'],
      [n, at(0), at(1), at(1), 'failed'],
      [n, at(0), at(1), at(3), 'done'],
      [`${n}b`, at(0), at(3), at(3), 'done'],
    ].join('\n');
  });
  const reading = readLog(['job,created,started,ended,status', ...rows].join('\n'));
  if (!reading.ok) throw new Error(reading.problem.sentence);
  expect(reading.log.jobs[0]!.attempts).toHaveLength(3);
  expectReplayMatchesLog(reading.log);
});
