import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { describeFinding } from '#engine/simulation/log-evidence/describeFinding.ts';
import { importLog } from '#tools/log-parser/index.ts';

function read(lines: readonly string[]) {
  const result = importLog(lines.join('\n'));
  if (!result.ok) throw new Error(result.problem.sentence);
  return result;
}

const readCase = (name: string) => [readFileSync(new URL(`diagnoses/${name}`, import.meta.url), 'utf8')];
const iso = (second: number) => new Date(Date.UTC(2026, 10, 9, 10) + second * 1_000).toISOString();
const plain = (second: number) => iso(second).slice(0, 19).replace('T', ' ');
const ID = '4b2e7245-e07b-49d8-8a55-27a25fb65b5a';

const HEADER = 'job_id,started_at,finished_at,outcome,job_type,error_message';
const row = (id: string, from: number, to: number, error = '', type = 'Mail') =>
  [id, iso(from), iso(to), error ? 'failed' : 'completed', type, error].join();
const sidekiq = (second: number, thread: string, text: string, elapsed?: number) =>
  `${iso(second)} pid=7 tid=${thread} class=Mail jid=3f1f65a8de5271007814e8a2${elapsed ? ` elapsed=${elapsed}` : ''} INFO: ${text}`;
const celery = (second: number, text: string, task = `app.mail[${ID}]`) =>
  `[${plain(second)},100: INFO/MainProcess] Task ${task} ${text}`;
const laravel = (second: number, verb: string) => `[${plain(second)}][41] ${verb}: App\\Jobs\\Mail`;
const activeJob = (second: number, verb: string, rest = '') =>
  `I, [${iso(second)} #7]  INFO -- : [ActiveJob] ${verb} Mail (Job ID: ${ID}) from Sqs(default)${rest}`;
const oban = (second: number, event: string) =>
  JSON.stringify({ time: iso(second), source: 'oban', event, id: 7, worker: 'Mail' });

type Format = { name: string; header?: string; start(second: number): string; end(second: number): string };

describe.each<Format>([
  { name: 'Sidekiq', start: (s) => sidekiq(s, `t${s}`, 'start'), end: (s) => sidekiq(s, `t${s - 45}`, 'done', 45) },
  { name: 'Celery', start: (s) => celery(s, 'received'), end: (s) => celery(s, 'succeeded in 45.0s: None') },
  { name: 'Laravel 8', start: (s) => laravel(s, 'Processing'), end: (s) => laravel(s, 'Processed') },
  {
    name: 'Laravel 9',
    start: (s) => `  ${plain(s)} App\\Jobs\\Mail 41 ..... RUNNING`,
    end: (s) => `  ${plain(s)} App\\Jobs\\Mail 41 ..... 45s DONE`,
  },
  { name: 'ActiveJob', start: (s) => activeJob(s, 'Performing'), end: (s) => activeJob(s, 'Performed', ' in 45000ms') },
  { name: 'Oban', start: (s) => oban(s, 'job:start'), end: (s) => oban(s, 'job:stop') },
  {
    name: 'RQ',
    start: (s) => `${plain(s)} default: app.mail() (${ID})`,
    end: (s) => `${plain(s)} default: Job OK (${ID})`,
  },
  {
    name: 'a table of events',
    header: 'timestamp,job_id,event',
    start: (s) => `${iso(s)},a,started`,
    end: (s) => `${iso(s)},a,completed`,
  },
])('$name', ({ header = '', start, end }) => {
  test('two overlapping runs are one job that was completed twice', () => {
    const { played } = read([header, start(0), start(30), end(45), end(75)]);
    expect(played.findings).toMatchObject([{ kind: 'completedTwice', jobCount: 1, minRestartMs: 30_000 }]);
    expect(played.jobs.map(({ attempts }) => attempts.map((attempt) => attempt.end))).toEqual([['repeated', 'done']]);
    expect(played.lostWorkers).toEqual([]);
  });

  test('a retry of a run that never ended is no finding', () => {
    expect(read([header, start(0), start(30), end(75)]).overview.findings).toEqual([]);
  });
});

const labels = (error: string) => [10, 20, 30].map((s) => row(`l${s}`, s, s + 1, error, 'Label'));

test.each([
  { name: 'ran-twice.csv', finding: { kind: 'completedTwice', jobCount: 4, exampleId: 'm2', maxRestartMs: 30_000 } },
  { name: 'ran-twice-laravel.log', finding: { kind: 'completedTwice', jobCount: 3, maxRestartMs: 90_000 } },
  { name: 'one-class-fails.log', finding: { jobClass: 'LabelJob', attemptCount: 24, otherDoneCount: 3 } },
  { name: 'pushed-back.log', finding: { jobCount: 3, graceMs: 25_000, neededMs: 200_000 } },
  {
    name: 'a shutdown whose jobs log no failure',
    lines: readCase('pushed-back.log')[0]!
      .split('\n')
      .filter((line) => !line.endsWith('fail')),
    finding: { kind: 'interruptedByShutdown', jobCount: 3 },
  },
  {
    name: 'a shutdown in a table',
    lines: [HEADER, row('a', 0, 9, 'Worker is shutting down'), row('a', 20, 80)],
    finding: { kind: 'interruptedByShutdown', neededMs: 60_000 },
  },
  {
    name: 'a redelivery that Laravel refuses',
    lines: [laravel(0, 'Processing'), laravel(90, 'Processing'), laravel(90, 'Failed'), laravel(130, 'Processed')],
    finding: { kind: 'startedTwice', minRestartMs: 90_000 },
  },
  {
    name: 'a redelivery after a success',
    lines: [0, 60].flatMap((s) => [celery(s, 'received'), celery(s + 2, 'succeeded in 2.0s: None')]),
    finding: { kind: 'completedTwice', overlapCount: 0 },
  },
  {
    name: 'a class in a table',
    lines: [HEADER, ...labels('too wide'), row('m', 15, 16)],
    finding: { jobClass: 'Label' },
  },
  {
    name: 'a Celery task',
    lines: [
      ...[10, 20, 30].map((s) => celery(s, 'raised unexpected: Oops()', `app.label[${s}]`)),
      celery(35, 'succeeded in 20.0s: 1'),
    ],
    finding: { jobClass: 'app.label', jobCount: 3 },
  },
])('reads the finding of $name', ({ name, lines = readCase(name), finding }) => {
  const { played } = read(lines);
  expect(played.findings).toMatchObject([finding]);
  expect(played.outages).toEqual([]);
});

test.each([
  { name: 'a retry', rows: [row('a', 0, 5, 'oops'), row('a', 30, 35)] },
  { name: 'a row that was exported twice', rows: [row('a', 0, 5), row('a', 0, 5)] },
  { name: 'an id that is reused an hour later', rows: [row('1', 0, 5), row('1', 3_600, 3_605)] },
  { name: 'a class with one success', rows: [...labels('too wide'), row('m', 15, 16), row('l', 40, 41, '', 'Label')] },
  { name: 'a class that ran while no other did', rows: [...labels('too wide'), row('m', 50, 51)] },
  { name: 'the only class', rows: labels('too wide') },
  { name: 'a class that only ran in an outage', rows: [...labels('oops'), row('m', 15, 16, 'oops'), row('m', 50, 51)] },
  { name: 'a database’s shutdown', rows: [row('a', 0, 5, 'the database system is shutting down'), row('a', 30, 35)] },
])('$name is no finding', ({ rows }) => {
  expect(read([HEADER, ...rows]).overview.findings).toEqual([]);
});

test('a job that fails after its success stays done', () => {
  const { played } = read([HEADER, row('a', 0, 45), row('a', 30, 50, 'duplicate key')]);
  expect(played.jobs[0]!.attempts.map(({ end }) => end)).toEqual(['done']);
});

test('a retry that cured another error is no evidence that a burst passed', () => {
  const { played } = read([readCase('one-class-fails.log')[0]!.replace(/class=\w+ /g, '')]);
  expect(played.bursts).toMatchObject([{ evidence: { failedCount: 24, hasRecovered: false } }]);
});

test('an error line with another job’s id belongs to no job of the log', () => {
  const [text] = readCase('own-error.log');
  const { errors } = read([text!.replace(/tid=\w+ (.*)jid=\w+ ERROR/, 'tid=z9 $1jid=0123456789ab ERROR')]).report;
  expect(errors).toMatchObject([{ kind: 'line', count: 2, jobCount: 1 }]);
});

test('a quoted id has no control characters or time links', () => {
  const { fact } = describeFinding({ kind: 'interruptedByShutdown', jobCount: 1, exampleId: '\u001b[2J{5}' });
  expect(fact).not.toMatch(/[\p{Cc}{]/u);
});

test('counts the jobs that logged an error and then finished, not their lines', () => {
  const { errors } = read([readCase('own-error.log')[0]!.replace(/.*ERROR.*/, '$&\n$&')]).report;
  expect(errors).toMatchObject([{ kind: 'line', count: 3, jobCount: 2, fates: { done: 2 } }]);
});

test('counts a third completion', () => {
  const { played } = read([HEADER, ...[0, 20, 40].map((s) => row('a', s, s + 50))]);
  expect(played.findings).toMatchObject([{ kind: 'completedTwice', jobCount: 1, maxDoneCount: 3 }]);
});

test('a class that always loses its lock points to the timeout', () => {
  const { played } = read([HEADER, ...labels('The lock supplied is invalid'), row('m', 15, 16)]);
  expect(played.findings!.map(describeFinding)).toMatchObject([{ failureId: 'visibility-too-short' }]);
});

test('reads findings from a trace', () => {
  const spans = [
    { job: 'a', from: 0, to: 80, task: 'mail' },
    { job: 'a', from: 60, to: 140, task: 'mail' },
    ...[50, 70, 90].map((s) => ({ job: `l${s}`, from: s, to: s + 1, task: 'label', error: 'too wide' })),
    { job: 'b', from: 200, to: 210, task: 'mail', error: 'Worker is shutting down' },
  ].map(({ job, from, to, task, ...tags }, index) => ({
    traceId: `${index + 1}`.repeat(32),
    id: `${index + 1}`.repeat(16),
    kind: 'CONSUMER',
    name: 'process jobs',
    timestamp: Date.parse(iso(from)) * 1_000,
    duration: (to - from) * 1_000_000,
    tags: { 'messaging.message.id': job, 'messaging.destination.name': 'jobs', 'celery.task_name': task, ...tags },
  }));
  expect(read([JSON.stringify(spans)]).played.findings).toMatchObject([
    { kind: 'completedTwice', exampleId: 'a', minRestartMs: 60_000 },
    { kind: 'classNeverSucceeds', jobClass: 'label', attemptCount: 3 },
    { kind: 'interruptedByShutdown', exampleId: 'b' },
  ]);
});

describe('a log that is cut', () => {
  const LATER = 200_000;
  const retried = (s: number) => [row('r', s, s + 1, 'oops'), row('r', s + 5, s + 6)];
  const twice = [row('a', LATER + 10, LATER + 55), row('a', LATER + 40, LATER + 85)];

  test('keeps a finding outside the part that plays, without a job number or a note about its replay', () => {
    const { played, overview } = read([HEADER, ...retried(0), ...twice]);
    expect(played.findings).toMatchObject([{ kind: 'completedTwice', exampleId: 'a' }]);
    expect(played.findings![0]).not.toHaveProperty('exampleJob');
    expect(overview.notes.join()).not.toContain('twice');
  });

  test('numbers the example within the part that plays', () => {
    const { played } = read([HEADER, row('x', 0, 1), row('y', 5, 6), ...retried(LATER), ...twice]);
    expect(played.findings).toMatchObject([{ exampleId: 'a', exampleJob: 2 }]);
  });

  test('doesn’t take another job with the same id for the example', () => {
    const { played } = read([HEADER, ...retried(0), row('a', 10, 11), ...twice]);
    expect(played.findings).toMatchObject([{ kind: 'completedTwice', exampleId: 'a' }]);
    expect(played.findings![0]).not.toHaveProperty('exampleJob');
  });

  test('doesn’t blame a class that succeeds outside the part that plays', () => {
    const rows = [...labels('too wide'), row('m', 15, 16), row('l', LATER, LATER + 1, '', 'Label')];
    expect(read([HEADER, ...rows]).overview.findings).toEqual([]);
  });
});

test('the assumed visibility timeout outlasts a slow failure', () => {
  const { settings } = read([HEADER, row('a', 0, 50, 'oops'), row('a', 60, 62)]);
  expect(settings.visibilityTimeoutMs).toBeGreaterThan(50_000);
});
