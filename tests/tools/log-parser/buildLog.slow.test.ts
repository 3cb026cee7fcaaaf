import { expect, test } from 'vitest';
import type { ParsedAttempt } from '#tools/log-parser/formats/parsedAttempt.ts';
import { buildJobs } from '#tools/log-parser/jobs/jobs.ts';
import { buildLog } from '#tools/log-parser/replay/history/buildLog.ts';
import { isRunning } from '#tools/log-parser/replay/history/failedJobs.ts';
import { toStartedJobs } from '#tools/log-parser/replay/history/startedJobs.ts';
import { createScenarioFromLog } from '#tools/log-parser/replay/scenario.ts';
import { inferSettings } from '#tools/log-parser/replay/settings/settings.ts';
import { formatClockTime } from '#tools/log-parser/values/clock.ts';
import { parse } from './parsedLog.ts';

const open = (index: number): ParsedAttempt => ({ job: `j${index}`, worker: 'w', startedMs: index * 1_000 + 7 });
const done = (index: number): ParsedAttempt => ({ ...open(index), endedMs: index * 1_000 + 500, end: 'done' });
const failed = (index: number, error?: string): ParsedAttempt => ({ ...done(index), end: 'failed', error });
const build = (count: number, create: (index: number) => ParsedAttempt) =>
  buildLog(
    toStartedJobs(
      buildJobs(
        Array.from({ length: count }, (_, index) => create(index)),
        [],
      ),
      new Map(),
      [],
    ),
    [],
  );

test('groups errors that differ only in ids or numbers, most frequent first', () => {
  const errors = [
    'HTTP 503',
    'no photo 4f1c-77ab after 1.5 s',
    'HTTP 503\n  at fetch',
    'no photo 9e02-c1d0 after 12 s',
    'no photo 7 after 3 s',
  ];
  expect(build(5, (index) => failed(index, errors[index])).errorGroups).toMatchObject([
    { attemptCount: 3, error: 'no photo * after * s' },
    { attemptCount: 2, error: 'HTTP 503' },
  ]);
});

test('bounds the number and the length of the groups', () => {
  const { errorGroups = [] } = build(8, (index) => failed(index, 'stuvwxyz'[index]!.repeat(1_000)));
  expect(errorGroups.map(({ error }) => error?.length)).toEqual([200, 200, 200, 200, 200, undefined]);
  expect(errorGroups.at(-1)).toMatchObject({ errorCount: 3, jobCount: 3 });
});

test('errors and clock times stay out of the scenario, which is all that links, files and storage hold', () => {
  const log = build(3, (index) => failed(index, 'no mailbox for ada@example.com'));
  const toScenario = (from: typeof log) => createScenarioFromLog(from, inferSettings(from));
  expect(toScenario(log)).toEqual(toScenario({ ...build(3, (index) => failed(index, 'other')), clock: undefined }));
});

test.each([
  ['2026-03-09T10:15:07+05:30', '2026-03-09 10:15:07 +05:30'],
  ['2026-03-09T10:15:07Z', '2026-03-09 10:15:07 UTC'],
  ['2026-03-09 10:15:07', '2026-03-09 10:15:07'],
  ['10:15:07', '10:15:07'],
  ['1773051307000', '2026-03-09 10:15:07 UTC'],
])('shows a table’s time %s as %s', (time, expected) => {
  expect(formatClockTime(parse(`job,started_at,duration_ms\na,${time},5`).log.clock!)).toBe(expected);
});

test.each([
  ['2026-03-09T10:15:07.000-08:00 ', '2026-03-09 10:15:07 -08:00'],
  ['Mar  9 10:15:07 host sidekiq[41]: ', '10:15:07'],
])('shows the time of a line that begins with %s as %s', (prefix, expected) => {
  const line = `${prefix}pid=41 tid=t1q class=LabelJob jid=b14f71010b93b7d946bf5407`;
  const { log } = parse(`${line} INFO: start\n${line} elapsed=0.0 INFO: done`);
  expect(formatClockTime(log.clock!)).toBe(expected);
});

test.each([3, 60, 400])('%i jobs that are running when the log ends are neither crashes nor successes', (count) => {
  const log = build(5 + count, (index) => (index < 5 ? done(index) : open(index)));
  expect(log.lostWorkers).toEqual([]);
  expect(log.jobs.flatMap(({ attempts }) => attempts).filter(({ end }) => end !== 'unknown')).toHaveLength(5);
  expect(log.jobs.filter(isRunning)).toHaveLength(count);
});

test('a worker that has long since moved on has crashed', () => {
  const log = build(10, (index) => (index === 2 ? open(index) : done(index)));
  expect(log.lostWorkers).toHaveLength(1);
  expect(log.jobs.filter(isRunning)).toEqual([]);
});

test('invents no successes if more than 100 attempts have no end', () => {
  const log = build(400, (index) => (index % 2 === 0 ? open(index) : done(index)));
  expect(log.lostWorkers).toEqual([]);
  expect(log.jobs.filter(({ attempts }) => attempts[0]?.end === 'done')).toHaveLength(200);
});

test('finds a thousand outages among more attempts than a call takes arguments', () => {
  const log = build(150_000, (index) => (index % 150 < 15 ? failed(index) : done(index)));
  expect(log.outages).toHaveLength(1_000);
  expect(log.jobs.filter(({ attempts }) => attempts[0]!.end === 'failedInOutage')).toHaveLength(15_000);
});
