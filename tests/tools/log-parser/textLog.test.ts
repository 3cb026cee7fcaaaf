import { describe, expect, test } from 'vitest';
import { type ParsedLog, readLog } from '#tools/log-parser/readLog.ts';

function read(lines: readonly string[]): ParsedLog {
  const result = readLog(lines.join('\n'));
  if (!result.ok) throw new Error(result.problem.sentence);
  return result;
}

/** One entry for each attempt: “job start+work end error”. */
const describeAttempts = (lines: readonly string[]) =>
  read(lines).log.jobs.flatMap(({ name, attempts }) =>
    attempts.map(({ startMs, workMs, end, error = '' }) => `${name} ${startMs}+${workMs} ${end} ${error}`.trim()),
  );

const celery = (second: number, message: string, process = 'MainProcess') =>
  `[2026-03-09 10:15:${String(second).padStart(2, '0')},000: INFO/${process}] ${message}`;
const TRACEBACK = ['Traceback (most recent call last):', '  File "pool.py", line 1', 'pool.Gone: no more'];
const CELERY_JOB = [
  celery(0, 'Task a.b[j1] received'),
  celery(2, 'Task a.b[j1] succeeded in 2s: 1', 'ForkPoolWorker-1'),
];

describe('Celery', () => {
  test('counts a hard time limit once, for as long as the limit, on a known process', () => {
    const lines = [
      ...CELERY_JOB,
      celery(3, 'Task a.b[j2] received'),
      celery(8, 'Soft time limit (4s) exceeded for a.b[j2]'),
      celery(9, 'Task handler raised error: TimeLimitExceeded(5)'),
      ...TRACEBACK,
      celery(9, 'Hard time limit (5s) exceeded for a.b[j2]'),
      celery(10, "Process 'ForkPoolWorker-1' pid:9 exited with 'signal 9 (SIGKILL)'"),
    ];
    expect(describeAttempts(lines)[1]).toBe('j2 4000+5000 failed Hard time limit (5s) exceeded');
    expect(read(lines)).toMatchObject({
      log: { workers: ['ForkPoolWorker-1'] },
      report: { unusedFailures: undefined },
    });
  });

  test('gives a lost worker’s failure to the task that never ends, even if it is delivered again', () => {
    const lost = "Task handler raised error: WorkerLostError('signal 9 (SIGKILL) Job: 3.')";
    const lines = [
      celery(0, 'Task a.b[slow] received'),
      celery(1, 'Task a.b[big] received'),
      celery(3, lost),
      celery(4, 'Task a.b[big] received'),
      celery(6, 'Task a.b[big] succeeded in 2s: 1'),
      celery(7, 'Task a.b[slow] succeeded in 7s: 1'),
    ];
    expect(describeAttempts(lines)).toEqual([
      'slow 0+7000 done',
      "big 1000+2000 failed WorkerLostError('signal 9 (SIGKILL).')",
      'big 4000+2000 done',
    ]);
  });

  test.each([
    ['Task a.b[job-2-of-2] reject requeue=False: too big', 'failed Rejected requeue=False: too big'],
    ['Task a.b[job-2-of-2] raised expected: KeyError(1)', 'failed KeyError(1)'],
    ['Task a.b[job-2-of-2] retry: Retry in 6s: KeyError(1)', 'failed KeyError(1)'],
    ['Terminating job-2-of-2 (Signals.SIGTERM)', 'failed Terminated (Signals.SIGTERM)'],
    ['Task a.b[job-2-of-2] ignored', 'failed The task raised Ignore'],
  ])('reads “%s”', (message, outcome) => {
    const lines = [...CELERY_JOB, celery(3, 'Task a.b[job-2-of-2] received'), celery(5, message)];
    expect(describeAttempts(lines)[1]).toBe(`job-2-of-2 3000+2000 ${outcome}`);
  });

  test('counts no attempt for a revoked task, and no failure for a caught soft limit', () => {
    const [received, succeeded] = CELERY_JOB;
    const others = [
      'Soft time limit (1s) exceeded for a.b[j1]',
      'Task a.b[j2] received',
      'Discarding revoked task: a.b[j2]',
    ];
    expect(describeAttempts([received!, ...others.map((text) => celery(1, text)), succeeded!])).toEqual([
      'j1 0+2000 done',
    ]);
  });

  test('keeps each failure of a log that has nothing else', () => {
    const lines = [1, 2, 4].map((second) => celery(second, `Task a.b[j${second % 2}] raised unexpected: E()`));
    expect(describeAttempts(lines)).toEqual(['j1 0+0 failed E()', 'j0 1000+0 failed E()', 'j0 1001+1999 failed E()']);
  });
});

describe('Sidekiq', () => {
  test.each([
    'WARN: KeyError: no: key',
    "WARN: /app/a.rb:3:in 'perform': no: key (KeyError)",
    'context=Job raised exception job={"jid" => "a1", "args" => ["b: c"]}: no: key (KeyError)',
  ])('takes the error from “%s”', (text) => {
    const lines = ['jid=a1 INFO: start', 'jid=a1 elapsed=1.0 INFO: fail', text].map(
      (rest, index) => `2026-03-09T10:15:0${Math.min(index, 1)}.000Z pid=1 tid=x ${rest}`,
    );
    expect(describeAttempts(lines)).toEqual(['a1 0+1000 failed KeyError: no: key']);
  });

  test('an end without an id belongs to its thread’s job', () => {
    const lines = ['10:00:00 7 TID-x A JID-a1 INFO: start', '10:00:02 7 TID-x INFO: done: 2.0 sec'];
    expect(describeAttempts(lines)).toEqual(['a1 0+2000 done']);
  });

  test('a job’s own “start” and “done” are no events', () => {
    const lines = ['INFO: start', 'INFO: start', 'INFO: done', 'elapsed=0.3 INFO: fail'].map(
      (rest, n) => `2026-03-09T10:15:00.${n}00Z pid=1 tid=x jid=a1 ${rest}`,
    );
    expect(describeAttempts(lines)).toEqual(['a1 0+300 failed']);
  });

  test('a thread that replaces a failed one is the same worker', () => {
    const lines = Array.from({ length: 150 }, (_, n) =>
      ['start', 'fail'].map(
        (verb, end) =>
          `${new Date(1.8e12 + n * 900 + end * 500).toISOString()} pid=1 tid=t${n} jid=j${n} INFO: ${verb}`,
      ),
    );
    expect(read(lines.flat()).log.workers).toEqual(['1 t0']);
  });
});

const ID = '91d277f2-cf32-4d63-8223-b8aa5e49422a';
const rqJob = (start: string, end: string, id = ID) => [`${start} mail: a.b(1) (${id})`, `${end} mail: Job OK (${id})`];

describe('RQ', () => {
  const [start = '', ok = ''] = rqJob('10:00:00', '10:00:05');

  test.each([
    [
      ['10:00:02 Moving job to FailedJobRegistry (Work-horse terminated unexpectedly; waitpid returned 9; )'],
      'Work-horse terminated unexpectedly; waitpid returned 9',
    ],
    [[`10:00:02 Worker w: job ${ID} stopped by user, moving job to FailedJobRegistry`], 'stopped by user'],
    [[`10:00:02 ${TRACEBACK[0]}`, ...TRACEBACK.slice(1), ...TRACEBACK], 'pool.Gone: no more'],
  ])('reads the failure %j', (lines, error) => {
    expect(describeAttempts([start, ...lines])).toEqual([`${ID} 0+2000 failed ${error}`]);
  });

  test('an end without an id belongs to the running job', () => {
    expect(describeAttempts([start, '10:00:02 Job OK, result = 7'])).toEqual([`${ID} 0+2000 done`]);
  });

  test('a traceback that the job prints itself is no failure', () => {
    expect(describeAttempts([start, ...TRACEBACK, ok])).toEqual([`${ID} 0+5000 done`]);
  });

  test('reads jobs with their own description and id, but no line that only resembles one', () => {
    const lines = [
      '10:00:00 mail: Weekly letter (weekly)',
      `10:00:01 db: find(7) (cached)`,
      '10:00:02 mail: Job OK (weekly)',
    ];
    expect(describeAttempts([...lines, `10:00:03 web: saved user (${ID})`])).toEqual(['weekly 0+2000 done']);
  });
});

describe('times', () => {
  const getStarts = (lines: readonly string[]) =>
    read(lines).log.jobs.map(({ attempts }) => attempts[0]!.startMs / 1_000);

  test('each container crosses midnight by itself', () => {
    const container = (name: string, late: string) =>
      [...rqJob(late, late, `${name}1`), ...rqJob('00:00:10', '00:00:11', `${name}2`)].map(
        (line) => `${name}  | ${line}`,
      );
    expect(getStarts([...container('a', '23:00:00'), ...container('b', '23:30:00')])).toEqual([0, 1_800, 3_610, 3_610]);
  });

  test('other lines show that a day has passed between two jobs', () => {
    const lines = [
      ...rqJob('03:00:00', '03:00:01', 'a1'),
      '15:00:00 Cleaning registries',
      ...rqJob('03:00:02', '03:00:03', 'a2'),
    ];
    expect(getStarts(lines)).toEqual([0, 86_402]);
  });

  test('syslog’s dates cross New Year', () => {
    const lines = [
      ...rqJob('Dec 31 23:59:58 vm rq[7]:', 'Dec 31 23:59:59 vm rq[7]:', 'a1'),
      ...rqJob('Jan  1 00:00:03 vm rq[7]:', 'Jan  1 00:00:04 vm rq[7]:', 'a2'),
    ];
    expect(getStarts(lines)).toEqual([0, 5]);
  });

  test('asks whether the day or the month comes first', () => {
    const text = [
      ...rqJob('03/04/2026 10:00:00', '03/04/2026 10:00:01', 'a1'),
      ...rqJob('04/04/2026 10:00:00', '04/04/2026 10:00:01', 'a2'),
    ].join('\n');
    expect(readLog(text)).toMatchObject({ ok: false, question: { about: 'dateOrder' } });
    expect(readLog(text, { dateOrder: 'day first' })).toMatchObject({ log: { lengthMs: 86_401_000 } });
  });

  test('refuses lines without times, and says how to get them', () => {
    expect(readLog('Task a.b[j1] received\nTask a.b[j1] succeeded in 1s: 1')).toMatchObject({
      problem: { sentence: expect.stringContaining('docker compose logs -t') },
    });
  });
});

describe('the whole file', () => {
  const lines = [...CELERY_JOB, celery(3, 'Task a.b[j2] received'), celery(5, 'Task a.b[j2] raised unexpected: E()')];
  const entries = lines.map((message, index) => ({ timestamp: 1.8e12 + index, message }));

  test.each([
    ['newest first', lines.toReversed()],
    ['twice', [...lines, ...lines]],
    ['with each line doubled', lines.flatMap((line) => [line, line])],
    ['after 2,000 other lines', [...Array.from({ length: 2_000 }, () => 'waiting'), ...lines]],
    ['after a line of another system', [...rqJob('10:00:00', '10:00:01').slice(1), ...lines]],
    ['beside an application’s similar line', [...lines, celery(6, 'Task list[3] received from the API')]],
    ['with the time in brackets', lines.map((line) => line.replace(/^\[(.{23}): \S+/, 'INFO ($1)'))],
    [
      'with another name for the time',
      lines.map((line) => JSON.stringify({ eventTime: line.slice(1, 24), msg: line.slice(line.indexOf('Task')) })),
    ],
    ['as logfmt', lines.map((line) => `t="${line.slice(1, 24)}" msg="${line.slice(line.indexOf('Task'))}" app=a`)],
    ['as a JSON array', [JSON.stringify(entries)]],
    ['as CloudWatch’s JSON', [JSON.stringify({ events: entries }, undefined, 2)]],
    ['as CSV', ['Date,Host,Message', ...lines.map((line) => `2026-03-09T10:15:00Z,,"${line}"`)]],
  ])('reads the same %s', (_, variant) => {
    expect(describeAttempts(variant)).toEqual(['j1 0+2000 done', 'j2 3000+2000 failed E()']);
  });

  test('accounts for every line, and counts those of an error as used', () => {
    const { report } = read([...lines, ...TRACEBACK, celery(6, 'ready'), celery(7, 'Failed to upload'), lines[0]!]);
    expect(report).toEqual({
      format: 'Celery',
      unit: 'line',
      total: 10,
      used: 8,
      skipped: [
        { reason: 'are not about a job', count: 1, firstLine: 8 },
        { reason: 'repeat another line', count: 1, firstLine: 10 },
      ],
    });
  });

  test.each([
    '[Error] no worker is left',
    '[10:15:06 ERR] no worker is left',
    'level=error msg="no worker is left"',
    '{"level":50,"msg":"no worker is left"}',
    '{"LogLevel":"Error","Message":"no worker is left"}',
    '{"source":"oban","event":"job:exception","id":1} pid=<0.1.0>',
  ])('reports the error %s', (line) => {
    expect(read([...CELERY_JOB, line]).logReport.errors).toMatchObject([{ count: 1, firstLine: 3 }]);
  });

  test('unwraps logfmt, with its escapes and fields', () => {
    const start = `ts=10:00:00 host=vm msg="mail: a.b(\\"x\\") (${ID})"`;
    expect(read([start, `ts=10:00:05 host=vm msg="mail: Job OK (${ID})"`]).log).toMatchObject({
      workers: ['vm'],
      jobs: [{ attempts: [{ workMs: 5_000, end: 'done' }] }],
    });
    expect(describeAttempts(['ts=10:00:01 pid=1 tid=x jid=a1 elapsed=1.0 msg=fail'])).toEqual(['a1 0+1000 failed']);
  });

  test('reads an RQ log that two handlers write', () => {
    const doubled = rqJob('10:00:00', '10:00:05').flatMap((line) => [line, line]);
    expect(describeAttempts(doubled)).toEqual([`${ID} 0+5000 done`]);
  });

  const rows = Array.from({ length: 12 }, (_, n) =>
    JSON.stringify({ jobId: n >> 1, event: n % 2 ? 'failed' : 'started' }),
  );

  test('an application’s own JSON behind a prefix is a table, with the prefix’s time and worker', () => {
    const { log } = read(rows.map((row, n) => `app-1  | 2026-03-09T10:15:${10 + n}.5Z ${row}`));
    expect(log).toMatchObject({ workers: ['app-1'], lengthMs: 11_000, jobs: { length: 6 } });
  });

  test('one line of a system doesn’t take over an application’s own JSON', () => {
    const timed = rows.map((row, n) => row.replace('{', `{"time":${1.8e12 + n},`));
    expect(read([lines[0]!, ...timed]).log.jobs).toHaveLength(6);
  });

  test('a table that quotes a worker’s line stays a table', () => {
    const row = '7,2026-03-09 10:00:00,2026-03-09 10:00:01,Task a.b[j1] raised unexpected: E()';
    expect(read(['job,started,ended,error', row]).log.jobs).toMatchObject([{ name: '7' }]);
  });
});
