import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readLog } from '#tools/log-parser/index.ts';

const FOLDER = join(import.meta.dirname, '../../cases/own');
const readFixture = (file: string) => readFileSync(join(FOLDER, file));

function parseOrThrow(file: string | Uint8Array, choices = {}) {
  const reading = readLog(file, choices);
  if (!reading.ok) throw new Error(reading.problem.sentence);
  return reading.log;
}

function getErrorMessage(file: string | Uint8Array, choices = {}) {
  const reading = readLog(file, choices);
  return reading.ok ? 'taken' : reading.problem.sentence;
}

/** Formats each attempt as `job worker start+work end`. */
const formatAttempts = (log: ReturnType<typeof parseOrThrow>) =>
  log.jobs.flatMap(({ name, attempts }) =>
    attempts.map((one) => `${name} ${log.workers[one.worker - 1]} ${one.startMs}+${one.workMs} ${one.end}`),
  );

describe('parses the first jobs of', () => {
  test.each([
    ['bullmq-2-workers.csv', ['IMG-1 worker-2 23+391 done', 'IMG-2 worker-1 138+60 done']],
    ['rabbitmq-excel-german.csv', ['IMG-1 host-a/2 12+395 done', 'IMG-2 host-a/1 159+80 done']],
    ['hangfire-state-table.csv', ['9001 worker-2 23+391 done', '9000 worker-1 138+60 done']],
    ['excel-us-whole-seconds.csv', ['IMG-2 worker-1 0+60 done', 'IMG-1 worker-2 0+391 done']],
    ['bullmq-jobs.jsonl', ['IMG-1 worker · 1 23+391 done', 'IMG-2 worker · 2 138+60 done']],
    ['csharp-improved.jsonl', ['IMG-001 Worker-1 5+229 done', 'IMG-002 Worker-2 63+236 done']],
    ['celery-worker.log', ['e37604ba-3593-415f-b74c-7b16f1e59ced ForkPoolWorker-1 1+178 done']],
    [
      'sidekiq.log',
      ['930eadcc9caabd08b9ccbd59 25823 jyn 0+101 done', '9057095a155110bf5ba839db 25823 jyf 101+472 done'],
    ],
    ['rabbitmq-opentelemetry.jsonl', ['0ac9100035657392 worker-1 4+403 done']],
  ])('%s', (file, first) => {
    expect(formatAttempts(parseOrThrow(readFixture(file))).slice(0, first.length)).toEqual(first);
  });
});

test.each([
  ['cell-missing.csv', 'Line 3 has 6 cells: expected 7, one for each column.'],
  ['day-or-month.csv', 'Line 2: does "3/4/2026 10:00" begin with the day or with the month?'],
  [
    'ends-before-it-starts.csv',
    'Line 3: the job ends 1 h before it starts. Do "started_at" and "finished_at" have the same time zone?',
  ],
  ['no-date.csv', 'Line 4: "started_at" is "gestern", which is no date with a time.'],
  ['only-names.csv', 'The file has only the names of the columns: expected a row for each attempt below them.'],
  ['unknown-word.csv', 'Line 2: "status" is "parked". Does that mean done or failed?'],
])('rejects %s with one sentence', (file, sentence) => {
  expect(getErrorMessage(readFixture(`wrong/${file}`))).toBe(sentence);
});

describe('ambiguous input that the user resolves', () => {
  const table = (...rows: string[]) => ['id,created,started,ended,status', ...rows].join('\n');
  const twoDays = table(
    '1,3/4/2026 10:00,3/4/2026 10:01,3/4/2026 10:02,ok',
    '2,3/5/2026 10:00,3/5/2026 10:01,3/5/2026 10:02,ok',
  );

  test.each([
    ['day first', 31],
    ['month first', 1],
  ])('3/4 and 3/5, %s', (dateOrder, days) => {
    const [first, second] = parseOrThrow(twoDays, { dateOrder }).jobs;
    expect((second!.arrivedMs - first!.arrivedMs) / 86_400_000).toBe(days === 31 ? 30 : 1);
  });

  test('an unknown word', () => {
    const file = readFixture('wrong/unknown-word.csv');
    const reading = readLog(file);
    expect(reading).toMatchObject({ question: { about: 'word', word: 'parked', answers: ['done', 'failed'] } });
    expect(formatAttempts(parseOrThrow(file, { words: { parked: 'failed' } }))[1]).toBe('IMG-2 worker-1 138+60 failed');
  });

  test('a duration without a unit', () => {
    const file = 'job,started,duration\n1,2026-12-23 10:00:00.5,3\n';
    expect(getErrorMessage(file)).toBe('Line 2: "duration" is "3". Are these seconds or milliseconds?');
    expect(parseOrThrow(file, { durationUnit: 'seconds' }).lengthMs).toBe(3_000);
    expect(parseOrThrow(file.replace('duration', 'duration_ms')).lengthMs).toBe(3);
  });

  test('column roles: each column has sample values, and can be reassigned', () => {
    const file =
      'what,begin,stop\nA,2026-12-23 10:00:00.5,2026-12-23 10:00:01.5\nB,2026-12-23 10:00:02.5,2026-12-23 10:00:04.5\n';
    const reading = readLog(file);
    expect(reading).toMatchObject({
      problem: { sentence: 'No column seems to say which job it is. The columns are "what", "begin", "stop".' },
      columns: [
        { name: 'what', values: ['A', 'B'], allowedRoles: ['job', 'worker', 'outcome', 'error', 'event'] },
        { meaning: 'started' },
        {},
      ],
    });
    const log = parseOrThrow(file, { columnRoles: ['job', 'started', 'ended'] });
    expect(formatAttempts(log)).toEqual(['A worker 0+1000 done', 'B worker 2000+2000 done']);
  });
});

test('with arrival times, a reused id is a new job only if it arrived after the old one was done', () => {
  const file = (again: string) =>
    [
      'job,worker,created,started,ended,status',
      '1,a,2026-12-23 10:00:00.5,2026-12-23 10:00:01.5,2026-12-23 10:00:02.5,done',
      `1,b,2026-12-23 10:00:${again},2026-12-23 10:00:04.5,2026-12-23 10:00:05.5,done`,
    ].join('\n');
  expect(parseOrThrow(file('03.5')).jobs).toHaveLength(2);
  expect(formatAttempts(parseOrThrow(file('00.5')))).toEqual(['1 a 1000+1000 repeated', '1 a 4000+1000 done']);
});

test('parses old and new Sidekiq formats', () => {
  const forms = [
    (time: string, more: string, word: string) => `INFO  ${time}Z pid=7 tid=a class=A jid=1${more}: ${word}`,
    (time: string, more: string, word: string) =>
      `${time}+00:00 app[worker.1]: pid=7 tid=a class=A jid=1${more} INFO: ${word}`,
  ];
  for (const form of forms) {
    const lines = [
      form('2026-12-23T10:00:01.500', '', 'start'),
      form('2026-12-23T10:00:02.500', ' elapsed=1.0', 'done'),
    ];
    expect(formatAttempts(parseOrThrow(lines.join('\n')))).toEqual([
      expect.stringMatching(/^1 (?:worker\.1 )?7 a 0\+1000 done$/),
    ]);
  }
});

test('event rows may repeat the arrival time', () => {
  const rows = ['01.5,start', '02.5,done'].map((one) => `2026-12-23 10:00:${one},1,2026-12-23 10:00:00.5`);
  expect(formatAttempts(parseOrThrow(['time,msg,jid,enqueued_at', ...rows].join('\n')))).toEqual([
    '1 worker 1000+1000 done',
  ]);
});

test('an event log may reuse an id for a new job', () => {
  const words = ['queued', 'started', 'done', 'queued', 'started', 'failed', 'queued', 'started', 'done'];
  const rows = words.map((word, second) => `2026-12-23 10:00:0${second}.5,${word},1`);
  expect(formatAttempts(parseOrThrow(['time,event,job', ...rows].join('\n')))).toEqual([
    '1 worker 1000+1000 done',
    '1 worker 4000+1000 failed',
    '1 worker 7000+1000 done',
  ]);
});

test('accepts an event log in which no job ends', () => {
  const moment = (second: number, event: string, job?: string) =>
    JSON.stringify({ at: `2026-11-17T10:00:0${second}Z`, event, job, worker: event === 'started' ? 'w' : undefined });
  const arrivals = [moment(0, 'arrived', 'a'), moment(1, 'arrived', 'b')];
  expect(parseOrThrow(arrivals.join('\n')).jobs.map(({ attempts }) => attempts.length)).toEqual([0, 0]);
  // Events without a job are ignored.
  const started = [...arrivals, moment(2, 'started', 'a'), moment(3, 'over')].join('\n');
  expect(formatAttempts(parseOrThrow(started))).toEqual([expect.stringMatching(/^a w 2000\+\d+ unknown$/)]);
  expect(getErrorMessage([...arrivals, moment(2, 'parked', 'a')].join('\n'))).toContain('never says that a job ended');
});

test('events in the same second keep the log’s order, even if it is newest first', () => {
  const rows = ['done', 'started', 'queued'].map((word) => `2026-12-23 10:00:05,${word},1`);
  const file = ['time,event,job', '2026-12-23 10:00:07,queued,2', ...rows].join('\n');
  expect(formatAttempts(parseOrThrow(file))).toEqual(['1 worker 0+0 done']);
});

test('a Celery attempt without a start begins no earlier than the job was received', () => {
  const line = (second: string, who: string, text: string) =>
    `[2026-12-23 10:00:${second}: INFO/${who}] Task a.b[${text}`;
  const lines = [
    line('01,000', 'MainProcess', '1] received'),
    line('05,000', 'ForkPoolWorker-1', '1] succeeded in 4.0s: None'),
    line('09,000', 'MainProcess', '2] received'),
    line('09,003', 'ForkPoolWorker-1', '2] retry: Retry in 1s'),
  ];
  expect(formatAttempts(parseOrThrow(lines.join('\n')))).toEqual([
    '1 ForkPoolWorker-1 0+4000 done',
    '2 ForkPoolWorker-1 8000+3 failed',
  ]);
});

test('parses a database queue’s job table', () => {
  const file = [
    'id,state,attempt,attempted_by,inserted_at,attempted_at,completed_at',
    '1,completed,1,{web-1},2026-12-23 10:00:00.1,2026-12-23 10:00:01.1,2026-12-23 10:00:02.1',
    '2,executing,1,{web-1},2026-12-23 10:00:00.2,2026-12-23 10:00:02.2,',
    '3,available,0,,2026-12-23 10:00:00.3,,',
  ].join('\n');
  expect(formatAttempts(parseOrThrow(file))).toEqual(['1 {web-1} 1000+1000 done', '2 {web-1} 2100+0 unknown']);
  expect(parseOrThrow(file).jobs).toHaveLength(3);
  expect(readLog(file)).toMatchObject({ warnings: [] });
});

test.each([
  ['a letter', 'Dear team,\nthe queue was slow today, and nobody knows why.\nYours, Kim\n'],
  [
    'the log of something else',
    '12:M 24 Dec 2026 13:58:19.475 * Ready to accept connections\n12:M 24 Dec 2026 13:58:44.100 # Bye, bye\n',
  ],
])('rejects %s', (_, text) => {
  expect(getErrorMessage(text)).toContain('This isn’t a log that we can read');
});

test('distinguishes two workers that hold the same job', () => {
  const events = ['05.1,started,a', '07.1,started,b', '08.1,done,a', '09.1,done,b'];
  const file = ['time,event,worker,job', ...events.map((one) => `2026-12-23 10:00:${one},1`)].join('\n');
  expect(formatAttempts(parseOrThrow(file))).toEqual(['1 a 0+2000 repeated', '1 b 2000+2000 done']);
});

test('a job table with some running jobs is not mistaken for an event log', () => {
  const rows = [1, 2, 3, 4, 5, 6].map(
    (id) => `${id},2026-12-23 10:00:0${id}.5,700,${id === 6 ? 'active' : 'completed'}`,
  );
  expect(getErrorMessage(['id,created_at,duration_ms,status', ...rows].join('\n'))).toContain(
    'when a job started or ended',
  );
});

describe('reports anomalies', () => {
  const getWarnings = (text: string) => {
    const reading = readLog(text);
    return reading.ok ? reading.warnings.join(' ') : reading.problem.sentence;
  };
  const at = (time: string) => `2026-12-23 ${time}`;

  test.each([
    [
      'no arrivals',
      `job,started,ended\n1,${at('10:00:00.1')},${at('10:00:01')}`,
      'The file doesn’t say when jobs arrive',
    ],
    ['no workers', `job,started,ended\n1,${at('10:00:00.1')},${at('10:00:01')}`, 'The file names no workers.'],
    [
      'two clocks',
      `job,created,started,ended\n1,${at('10:00:00.3')},${at('10:00:00.1')},${at('10:00:01')}`,
      '1 job starts up to 200 ms too early',
    ],
    [
      'two time zones',
      `job,created,started,ended\n1,${at('11:00:00')},${at('10:00:00.1')},${at('10:00:01')}`,
      'Every job starts 1 hour before it arrives. The two columns seem to have different time zones.',
    ],
    [
      'a job with two workers at once',
      `job,worker,started,ended\n1,a,${at('10:00:00.1')},${at('10:00:09')}\n1,b,${at('10:00:05.1')},${at('10:00:07')}`,
      'A second worker got 1 job while the first was still at work.',
    ],
    [
      'a way to write moments that we don’t know',
      'job,started,ended\n1,12h 30,12h 31',
      'Line 2: "started" is "12h 30", which is no date with a time.',
    ],
    [
      'what Excel has shortened',
      `job,started,ended\n1,00:00.1,00:01.0`,
      'Line 2: "started" is "00:00.1", which is no date with a time. The spreadsheet has shortened it.',
    ],
  ])('%s', (_, file, sentence) => {
    expect(getWarnings(file)).toContain(sentence);
  });
});
