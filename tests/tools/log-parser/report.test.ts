import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { unsimulatedFailures } from '#engine/failures/unsimulated/index.ts';
import { type ImportedLog, importLog } from '#tools/log-parser/importLog.ts';
import { describeScope, needsReport } from '#tools/log-parser/replayScope.ts';
import { describeLogReport } from '#tools/log-parser/report/describeReport.ts';
import { PAGE_IDS } from '#tools/log-parser/report/knownErrors.ts';
import type { LogReport } from '#tools/log-parser/report/logReport.ts';
import { groupByTemplate } from '#tools/log-parser/values/messageTemplates.ts';
import { failureNames } from '#worlds/registry/failureNames.prepared.ts';

const read = (...lines: readonly string[]): LogReport => importLog(lines.join('\n')).report!;
const listFates = ({ fates }: Pick<LogReport, 'fates'>) =>
  Object.fromEntries(Object.entries(fates).filter(([, count]) => count > 0));

const iso = (second: number) => new Date(Date.UTC(2026, 10, 3, 9) + second * 1_000).toISOString();
const uuid = (job: number) => `${String(job).padStart(8, 'a')}-1111-4222-8333-444455556666`;
const jid = (job: number) => String(job).padStart(24, 'b');

const celery = (second: number, level: string, text: string, process = 'ForkPoolWorker-1') =>
  `[${iso(second).slice(0, -1).replace('T', ' ').replace('.', ',')}: ${level}/${process}] ${text}`;
const received = (second: number, job: number) =>
  celery(second, 'INFO', `Task app.sync[${uuid(job)}] received`, 'MainProcess');
const succeeded = (second: number, job: number) => [
  received(second, job),
  celery(second + 1, 'INFO', `Task app.sync[${uuid(job)}] succeeded in 1.0s: None`),
];

const sidekiq = (second: number, text: string, thread = 'a1') => `${iso(second)} pid=7 tid=${thread} ${text}`;
const sidekiqRun = (second: number, job: number, outcome: string, thread?: string) => [
  sidekiq(second, `class=SyncJob jid=${jid(job)} INFO: start`, thread),
  sidekiq(second + 3, `class=SyncJob jid=${jid(job)} elapsed=3.0 INFO: ${outcome}`, thread),
];

const table = (
  ...rows: readonly (readonly [job: string, from: number, to: number, status: string, error?: string])[]
) =>
  read(
    'job_id,started_at,finished_at,status,error_message',
    ...rows.map(([job, from, to, status, error = '']) => [job, iso(from), iso(to), status, error].join()),
  );

describe('fates', () => {
  test('a table’s statuses say what the queue did with a job', () => {
    const report = table(
      ['a', 0, 1, 'completed'],
      ['b', 2, 3, 'dead', 'boom'],
      ['c', 4, 5, 'discarded', 'boom'],
      ['d', 6, 7, 'retrying', 'boom'],
      ['e', 8, 9, 'failed', 'boom'],
    );
    expect(listFates(report)).toEqual({ done: 1, kept: 1, discarded: 1, waitingForRetry: 1, failed: 1 });
  });

  test('a job has failed if no retry is announced, and the report says that the log leaves that open', () => {
    const report = table(['a', 0, 1, 'failed', 'boom'], ['a', 30, 31, 'completed'], ['b', 32, 33, 'failed', 'boom']);
    expect(listFates(report)).toEqual({ doneAfterRetry: 1, failed: 1 });
    expect(report.caveats).toEqual([{ kind: 'unknownRetries', count: 1 }]);
  });

  test('an error that mentions a dead-letter queue doesn’t put its job there', () => {
    const report = table(['a', 0, 1, 'completed'], ['b', 2, 3, 'failed', 'the dead letter queue is full']);
    expect(listFates(report)).toEqual({ done: 1, failed: 1 });
  });

  test('a job that ActiveJob discards is discarded', () => {
    const line = (second: number, text: string) => `I, [${iso(second).slice(0, -1)} #7]  INFO -- : [ActiveJob] ${text}`;
    const job = `SyncJob (Job ID: ${uuid(1)})`;
    const report = read(
      line(0, `Performing ${job} from Sidekiq(default)`),
      line(1, `Discarded ${job} due to a ActiveJob::DeserializationError (gone).`),
      line(1, `Performed ${job} from Sidekiq(default) in 1000.0ms`),
    );
    expect(listFates(report)).toEqual({ discarded: 1 });
    expect(report.errors).toMatchObject([{ kind: 'failure', count: 1 }]);
  });

  test('a job that Celery revokes is discarded, whether or not it was received', () => {
    const revoke = (second: number, job: number) =>
      celery(second, 'INFO', `Discarding revoked task: app.sync[${uuid(job)}]`);
    const report = read(...succeeded(0, 1), received(5, 2), revoke(6, 2), revoke(7, 3));
    expect(listFates(report)).toEqual({ done: 1, discarded: 2 });
  });

  test('an unknown task counts even if its id isn’t logged, and nothing else ran', () => {
    const unknown = (second: number) => [
      celery(second, 'ERROR', "Received unregistered task of type 'app.new'.", 'MainProcess'),
      'The message has been ignored and discarded.',
    ];
    const report = read(...unknown(0), ...unknown(9));
    expect(report.classes).toMatchObject([{ name: 'app.new', fates: { discarded: 2 } }]);
    expect(report.errors).toMatchObject([{ count: 2, unstartedCount: 2, pageId: PAGE_IDS.unknownJobType }]);
  });

  test('a job that old Sidekiq couldn’t load has failed without a start', () => {
    const report = read(
      ...sidekiqRun(0, 1, 'done'),
      sidekiq(9, `WARN: {"class":"PurgeJob","args":[],"retry":false,"jid":"${jid(2)}"}`),
      sidekiq(9, 'WARN: NameError: uninitialized constant PurgeJob'),
    );
    expect(listFates(report)).toEqual({ done: 1, failed: 1 });
    expect(report.errors).toMatchObject([{ classes: ['PurgeJob'], pageId: PAGE_IDS.unknownJobType }]);
  });

  test('a revoked task isn’t taken for the one that died with its process', () => {
    const { classes } = read(
      ...succeeded(0, 1),
      received(5, 2).replace('sync', 'revoked'),
      celery(6, 'INFO', `Discarding revoked task: app.revoked[${uuid(2)}]`),
      received(7, 3).replace('sync', 'large'),
      celery(
        9,
        'ERROR',
        "Task handler raised error: WorkerLostError('Worker exited prematurely: signal 9 (SIGKILL).')",
      ),
    );
    expect(Object.fromEntries(classes.map((row) => [row.name, listFates(row)]))).toEqual({
      'app.sync': { done: 1 },
      'app.revoked': { discarded: 1 },
      'app.large': { failed: 1 },
    });
  });

  test('MassTransit keeps a message that it skips, and the line above a fault is no error of its own', () => {
    const report = read(
      '2026-11-03 09:00:00 fail: MassTransit.ReceiveTransport[0]',
      `      R-FAULT rabbitmq://mq/orders ${uuid(1)} Shop.Order Shop.OrderConsumer(00:00:00.2000000)`,
      '      System.InvalidOperationException: The order is closed',
      '2026-11-03 09:00:09 dbug: MassTransit.Messages[0]',
      `      SKIP rabbitmq://mq/orders ${uuid(2)}`,
    );
    expect(listFates(report)).toEqual({ failed: 1, kept: 1 });
    expect(report.errors).toMatchObject([{ companions: [] }, { pageId: PAGE_IDS.unknownJobType }]);
  });

  describe('Azure’s notice of a poison message', () => {
    const fail = (second: number, job: number, count?: number) => [
      `${iso(second)} [Information] Executing 'Functions.Sync' (Reason='New queue message detected on 'q'.', Id=${uuid(job)})`,
      ...(count ? [`${iso(second)} [Information] Trigger Details: MessageId: m${job}, DequeueCount: ${count}`] : []),
      `${iso(second + 0.5)} [Error] Executed 'Functions.Sync${job}' (Failed, Id=${uuid(job)}, Duration=500ms)`,
    ];
    const notice = `${iso(2)} [Warning] Message has reached MaxDequeueCount of 5. Moving message to queue 'q-poison'.`;

    test('is about the message that has reached that count, and not the latest failure', () => {
      const report = read(...fail(0, 1, 5), ...fail(1, 2, 2), notice);
      expect(listFates(report)).toEqual({ kept: 1, failed: 1 });
      expect(report.errors.find(({ fates }) => fates.kept > 0)?.firstLine).toBe(3);
    });

    test('is an error without a job if the log has no counts', () => {
      const report = read(...fail(1, 1), notice);
      expect(listFates(report)).toEqual({ failed: 1 });
      expect(report.errors).toContainEqual(expect.objectContaining({ kind: 'line', jobCount: 0, firstLine: 3 }));
    });
  });

  test('a payload with another kind of id than the log’s lines is no further job', () => {
    const report = read(
      '[2026-11-03 09:00:00][1] Processing: App\\Jobs\\Sync',
      '[2026-11-03 09:00:05][1] Failed:     App\\Jobs\\Sync',
      `[2026-11-03 09:00:05] production.ERROR: no table for {"uuid":"${uuid(1)}","displayName":"Sync"}`,
    );
    expect(report.jobCount).toBe(1);
  });

  test('an object in an application’s error is no job', () => {
    const report = read(...succeeded(0, 1), celery(9, 'ERROR', 'bad row {"id": "77", "class": "User"}'));
    expect(report.jobCount).toBe(1);
  });

  test('jobs that wait in a backlog are no error, but one that later jobs passed is', () => {
    const backlog = read(...succeeded(0, 1), received(2, 2), celery(900, 'INFO', 'still here'));
    const passed = read(...succeeded(0, 1), received(2, 2), ...succeeded(900, 3));
    expect([backlog.fates.noEnd, backlog.errors]).toEqual([1, []]);
    expect(passed.errors).toMatchObject([{ kind: 'noEnd', jobCount: 1 }]);
  });
});

describe('errors', () => {
  test('a job has recovered only if it was retried after the error', () => {
    const failed = (second: number, job: number) => [
      received(second, job),
      celery(second + 1, 'INFO', `Task app.sync[${uuid(job)}] retry: Retry in 1s: TimeoutError('slow')`),
    ];
    const loggedAndDone = succeeded(30, 3).toSpliced(1, 0, celery(30, 'ERROR', `app.sync[${uuid(3)}]: cache is down`));
    const { errors } = read(...failed(0, 1), ...succeeded(5, 1), ...failed(10, 2), ...failed(15, 2), ...loggedAndDone);
    expect(errors).toMatchObject([
      { kind: 'failure', jobCount: 2, retriedCount: 2, recoveredCount: 1 },
      { kind: 'line', jobCount: 1, fates: { done: 1 }, retriedCount: 0, recoveredCount: 0 },
    ]);
  });

  test('attempts from before an error are not its retries', () => {
    const { errors } = table(['a', 0, 1, 'failed', 'first'], ['a', 5, 6, 'dead', 'second'], ['b', 90, 91, 'completed']);
    expect(errors.map(({ message, retriedCount }) => [message, retriedCount])).toEqual([
      ['first', 1],
      ['second', 0],
    ]);
  });

  test('long messages stay whole, and differ by their ends', () => {
    const [first, second] = ['disk', 'network'].map((end) => `${'could not save the order because '.repeat(12)}${end}`);
    const report = table(['a', 0, 1, 'failed', first], ['b', 2, 3, 'failed', second]);
    expect(describeLogReport(report).errors.map(({ message }) => message)).toEqual([first, second]);
  });

  test('an error line goes to the job that its thread was running', () => {
    const [startA, endA] = sidekiqRun(0, 1, 'done', 'a1');
    const [startB, endB] = sidekiqRun(0.5, 2, 'fail', 'b2');
    const { errors } = read(startA!, startB!, sidekiq(1, 'ERROR: cache is cold', 'a1'), endA!, endB!);
    expect(errors.find(({ kind }) => kind === 'line')).toMatchObject({ message: 'cache is cold', fates: { done: 1 } });
  });

  test('a message that opens with a failure is an error at any level, and stays apart from an unrelated failure', () => {
    const { errors } = read(
      ...sidekiqRun(0, 1, 'fail'),
      sidekiq(3, 'WARN: ArgumentError: no width'),
      sidekiq(4, 'INFO: Could not connect to the cache', 'z9'),
      sidekiq(5, 'INFO: Finished with 0 errors', 'z9'),
    );
    expect(errors.map(({ message }) => message)).toEqual(['ArgumentError: no width', 'Could not connect to the cache']);
  });

  test('the report of a crash, which has no time, isn’t the message of the failure above it', () => {
    const { errors } = read(
      '[2026-11-03 09:00:00][1] Processing: App\\Jobs\\Sync',
      '[2026-11-03 09:00:05][1] Failed:     App\\Jobs\\Sync',
      '   UnexpectedValueException ',
      '  The file is locked',
    );
    expect(errors).toMatchObject([
      { kind: 'failure', message: null },
      { kind: 'line', message: 'UnexpectedValueException: The file is locked', jobCount: 0, period: null },
    ]);
  });

  test('Microsoft’s console format has the message and the exception on further lines', () => {
    const report = read(
      '2026-11-03 09:00:00 fail: Shop.Worker[0]',
      '      Could not sync order 17',
      '      System.TimeoutException: The operation has timed out.',
      '         at Shop.Worker.SyncAsync() in /src/Worker.cs:line 40',
      '2026-11-03 09:00:05 info: Shop.Worker[0]',
      '      Waiting for orders',
    );
    expect(report.errors).toMatchObject([
      { message: 'Could not sync order 17 (System.TimeoutException: The operation has timed out.)' },
    ]);
    expect(report.caveats).toEqual([{ kind: 'noJobLines' }]);
  });

  test('a class that is simply slow has no time limit', () => {
    const { errors } = table(
      ['a', 0, 60, 'completed'],
      ['b', 100, 160, 'failed', 'boom'],
      ['c', 200, 260, 'failed', 'boom'],
    );
    expect([errors[0]!.remark, errors[0]!.pageId]).toEqual([null, null]);
  });

  test('failures just beyond the longest success point to a time limit', () => {
    const { errors } = table(
      ['a', 0, 55, 'completed'],
      ['b', 100, 160, 'failed', 'boom'],
      ['c', 200, 260, 'failed', 'boom'],
    );
    expect(errors).toMatchObject([
      { remark: { kind: 'sameDuration', durationMs: 60_000 }, pageId: PAGE_IDS.timeLimit },
    ]);
  });

  test('each page that the report links to exists', () => {
    const simulated = Object.values(failureNames).flatMap((names) => Object.values(names).map(({ pageId }) => pageId));
    expect([...simulated, ...Object.keys(unsimulatedFailures)]).toEqual(
      expect.arrayContaining(Object.values(PAGE_IDS)),
    );
  });
});

describe('a line’s job', () => {
  const listLineJobs = ({ errors }: LogReport) =>
    errors.filter(({ kind }) => kind === 'line').map(({ classes }) => classes);

  test('isn’t the only job that was running, if another thread logged the line', () => {
    const [start, end] = sidekiqRun(0, 1, 'done');
    expect(listLineJobs(read(start!, sidekiq(1, 'ERROR: disk is full', 'z9'), end!))).toEqual([[]]);
  });

  test('isn’t the job that its thread has just ended', () => {
    expect(listLineJobs(read(...sidekiqRun(0, 1, 'done'), sidekiq(3, 'ERROR: disk is full')))).toEqual([[]]);
  });

  test('isn’t a task that was received after it', () => {
    expect(listLineJobs(read(celery(0, 'ERROR', 'disk is full'), ...succeeded(0.5, 1)))).toEqual([[]]);
  });

  test('isn’t a failure on another thread', () => {
    const { errors } = read(...sidekiqRun(0, 1, 'fail'), sidekiq(3, 'WARN: IOError: cache is cold', 'z9'));
    expect(errors).toMatchObject([{ message: null }, { message: 'IOError: cache is cold', jobCount: 0 }]);
  });

  test('is the one job of a worker that runs one at a time', () => {
    const lines = [
      `09:00:00 default: app.sync(1) (${uuid(1)})`,
      'OSError: no cache',
      `09:00:05 default: Job OK (${uuid(1)})`,
    ];
    expect(listLineJobs(read(...lines))).toEqual([['app.sync']]);
  });

  test('is left open if several tasks may have died with their process', () => {
    const lost = "Task handler raised error: WorkerLostError('Worker exited prematurely: signal 9 (SIGKILL).')";
    const report = read(...succeeded(0, 1), received(5, 2), received(6, 3), celery(9, 'ERROR', lost, 'MainProcess'));
    expect([listFates(report), listLineJobs(report)]).toEqual([{ done: 1, noEnd: 2 }, [[]]]);
  });
});

test.each([
  ['Imported 40 rows, 0 failed', false],
  ['rows failed: 2', false],
  ["['error: none']", false],
  ['error rate 0.01', false],
  ['Request to the bank failed: timeout', true],
  ['Got ConnectionError(refused)', true],
])('the warning “%s” is an error: %s', (text, isError) => {
  expect(read(...succeeded(0, 1), celery(5, 'WARNING', text)).errors).toHaveLength(Number(isError));
});

test.each([
  ["{'error': 'no index'}", true],
  ['{"status": "failed"}', true],
  ["{'count': 3, 'errors': ['row 7']}", true],
  ["{'ok': False}", true],
  ["'Error: no index'", true],
  ["ValueError('no index')", true],
  ["{'error': None}", false],
  ["{'errors': [], 'error': ''}", false],
  ["{'errors': 0}", false],
  ["'no error'", false],
])('the result %s is an error: %s', (result, isError) => {
  const report = read(...succeeded(0, 1).map((line) => line.replace(/None$/, result)));
  expect([listFates(report), report.errors.map(({ message }) => message)]).toEqual([
    { done: 1 },
    isError ? [result] : [],
  ]);
});

test('ActiveJob’s retry is the same job, although Sidekiq gives it a new id', () => {
  const run = (second: number, job: number, ...notices: string[]) => {
    const [start, end] = sidekiqRun(second, job, 'done');
    const texts = [`Performing SyncJob (Job ID: ${uuid(1)}) from Sidekiq(default)`, ...notices];
    return [start!, ...texts.map((text) => sidekiq(second, `class=SyncJob jid=${jid(job)} INFO: ${text}`)), end!];
  };
  const retry = 'Retrying SyncJob in 3 seconds, due to a Net::ReadTimeout.';
  const report = read(...run(0, 1, retry), ...sidekiqRun(4, 3, 'done'), ...run(9, 2));
  expect([report.format, listFates(report)]).toEqual(['Sidekiq', { done: 1, doneAfterRetry: 1 }]);
  const discard = 'Discarded SyncJob due to a ActiveJob::DeserializationError.';
  expect(listFates(read(...run(0, 1, discard), ...sidekiqRun(4, 3, 'done')))).toEqual({ done: 1, discarded: 1 });
});

test('a job that fails with an error during a shutdown wasn’t interrupted', () => {
  const [start, end] = sidekiqRun(0, 1, 'fail');
  const quiet = sidekiq(1, 'INFO: Terminating quiet threads for default capsule', 'm1');
  const report = read(start!, quiet, end!, sidekiq(3, 'WARN: ArgumentError: no width'));
  expect([listFates(report), report.findings]).toEqual([{ failed: 1 }, []]);
});

test('a row that never appears isn’t blamed on a transaction', () => {
  const error = 'DoesNotExist: Order matching query does not exist';
  expect(table(['a', 0, 1, 'failed', error], ['a', 9, 10, 'failed', error]).errors[0]!.pageId).toBe(null);
});

test('without ids, parallel jobs end in the order of their starts', () => {
  const line = (second: number, status: string) =>
    `  ${iso(second).slice(0, 19).replace('T', ' ')} App\\Sync .. ${status}`;
  const { classes } = read(line(0, 'RUNNING'), line(4, 'RUNNING'), line(10, '10dt DONE'), line(14, '10dt DONE'));
  expect(classes).toMatchObject([{ typicalMs: 10_000, longestMs: 10_000 }]);
});

test('an application’s dates don’t stretch a log whose worker writes none', () => {
  const report = read(
    `09:00:00 default: app.sync(1) (${uuid(1)})`,
    '2026-11-03 09:00:01 INFO working',
    `09:00:05 default: Job OK (${uuid(1)})`,
  );
  expect(report.period).toEqual({ from: '09:00:00', to: '09:00:05' });
});

test('two excerpts, the later one first, aren’t read backwards', () => {
  const run = (second: number, job: number) => [
    sidekiq(second, `class=SyncJob jid=${jid(job)} INFO: start`),
    sidekiq(second, `class=SyncJob jid=${jid(job)} elapsed=0.0 INFO: done`),
  ];
  const report = read(...run(500, 1), ...run(0, 2));
  expect([listFates(report), report.findings]).toEqual([{ done: 2 }, []]);
});

test('Lambda’s own duration counts, although the error came sooner after the start', () => {
  const { classes } = read(
    `${iso(0)} START RequestId: ${uuid(1)} Version: $LATEST`,
    `${iso(0.02)} [ERROR] KeyError: 's3'`,
    `${iso(0.04)} END RequestId: ${uuid(1)}`,
    `${iso(0.04)} REPORT RequestId: ${uuid(1)} Duration: 10866.62 ms Billed Duration: 10867 ms`,
  );
  expect(classes).toMatchObject([{ longestMs: 10_867 }]);
});

test('jobs without a class aren’t said to never succeed, if others have one', () => {
  const rows = ['a,,failed', 'b,,failed', 'c,Mail,done'].map((row, job) => `${row},${iso(job)},${iso(job + 1)}`);
  expect(read('job_id,class,status,started_at,finished_at', ...rows).errors).toMatchObject([{ remark: null }]);
});

test('a job that RQ moves to its registry has failed, like one whose move isn’t logged', () => {
  const report = read(`09:00:00 default: app.sync(1) (${uuid(1)})`, '09:00:02 Moving job to FailedJobRegistry');
  expect(listFates(report)).toEqual({ failed: 1 });
});

test('a log that can’t be replayed still has its report', () => {
  const rows = Array.from({ length: 120 }, (_, job) => [`j${job}`, 0, 9, 'completed'] as const);
  expect(listFates(table(...rows))).toEqual({ done: 120 });
});

test.each([
  [
    ['ERROR pid 512 no chunks', 'ERROR pid 512 no chunks', 'ERROR pid 548 no chunks', 'ERROR pid 548 no chunks'],
    ['ERROR pid * no chunks'],
  ],
  [
    ['tasks 5100 no chunks', 'tasks 5100 no chunks', 'tasks 5137 no chunks', 'tasks 5137 no chunks'],
    ['tasks * no chunks'],
  ],
  [['no order 17', 'no order 18'], ['no order *']],
  [
    ['status_code=503', 'status_code=404'],
    ['status_code=503', 'status_code=404'],
  ],
  [
    ['exit code 1', 'exit code 137'],
    ['exit code 1', 'exit code 137'],
  ],
  [
    ['SMTP 421 busy', 'SMTP 421 busy', 'SMTP 550 busy', 'SMTP 550 busy'],
    ['SMTP 421 busy', 'SMTP 550 busy'],
  ],
  [['it returned 3', 'it returned 7'], ['it returned *']],
  [
    ["KeyError: 'name'", "KeyError: 'mail'"],
    ["KeyError: 'name'", "KeyError: 'mail'"],
  ],
  [['no mail to a@x.org', 'no mail to b@y.org'], ['no mail to *']],
  [[`job ${uuid(1)} broke`], ['job * broke']],
  [['redis://app:secret@cache:6379 is down'], ['redis://***@cache:6379 is down']],
])('%j are grouped as %j', (messages, expected) => {
  const groups = groupByTemplate(
    [...messages.entries()],
    ([, message]) => message,
    ([job]) => job,
  );
  expect(groups.map(({ message }) => message)).toEqual(expected);
});

test('the replay says if it lacks jobs of the report', () => {
  const log = importLog(readFileSync('tests/cli/logs/unknown-task.log')) as ImportedLog;
  expect([log.report.jobCount, log.played.jobs.length, needsReport(log)]).toEqual([12, 8, true]);
  expect(describeScope(log)).toContain('4 jobs');
});

test('the short report has at most three opening lines and three caveats, and always the worst error', () => {
  const noise = ['alpha', 'beta', 'gamma', 'delta', 'epsilon', 'zeta'].flatMap((word, index) =>
    [0, 1].map((count) => sidekiq(100 + 20 * index + 10 * count, `ERROR: ${word} is late`)),
  );
  const report = read(...sidekiqRun(0, 1, 'fail'), sidekiq(3, 'WARN: ArgumentError: no width'), ...noise);
  const short = describeLogReport(report);
  expect(short.opening.length).toBeLessThanOrEqual(3);
  expect(short.caveats.length).toBeLessThanOrEqual(3);
  expect(short.errors.map(({ message }) => message)).toContain('ArgumentError: no width');
  expect([short.errors.length, describeLogReport(report, true).errors.length]).toEqual([5, 7]);
});

describe('only the queue’s own words decide a fate', () => {
  test('a job may discard rows', () => {
    const [start, end] = sidekiqRun(0, 1, 'fail');
    const report = read(start!, sidekiq(1, `class=SyncJob jid=${jid(1)} INFO: Discarded 3 duplicate rows`), end!);
    expect([listFates(report), report.errors.length]).toEqual([{ failed: 1 }, 1]);
  });

  test.each([
    'Failed sending message to DLQ',
    'Error while moving it to the dead letter queue',
    'It was not dead-lettered',
  ])('“%s” keeps nothing', (text) => {
    const task = `app.sync[${uuid(1)}]`;
    const failure = celery(1, 'ERROR', `Task ${task} raised unexpected: OSError('x')`);
    expect(listFates(read(received(0, 1), celery(1, 'ERROR', `${task}: ${text}`), failure))).toEqual({ failed: 1 });
  });

  test('a Celery task that replaces itself is done', () => {
    const report = read(
      received(0, 1),
      celery(1, 'INFO', `Task app.sync[${uuid(1)}] ignored`),
      ...succeeded(1, 1).map((line) => line.replace('app.sync', 'app.next')),
    );
    expect([listFates(report), report.errors]).toEqual([{ done: 1 }, []]);
  });

  test('RQ 2.0 words an abandoned job differently', () => {
    const moved = `StartedJobRegistry cleanup: Moving job ${uuid(1)} to FailedJobRegistry (due to AbandonedJobError)`;
    expect(listFates(read(`09:00:00 default: app.sync() (${uuid(1)})`, `09:10:00 ${moved}`))).toEqual({ failed: 1 });
  });

  test('a deletion is no failed attempt', () => {
    const rows = ['1,Processing', '1,Deleted', '2,Processing', '2,Succeeded', '3,Scheduled', '3,Deleted'];
    const report = read('JobId,Name,CreatedAt', ...rows.map((row, second) => `${row},${iso(second)}`));
    expect([listFates(report), report.errors]).toEqual([{ done: 1, discarded: 2 }, []]);
    expect(table(['a', 0, 1, 'deleted'], ['b', 2, 3, 'deleted']).errors).toEqual([]);
    expect(listFates(table(['a', 0, 1, 'deleted'], ['b', 2, 3, 'succeeded']))).toEqual({ done: 1, discarded: 1 });
  });
});

describe('ActiveJob on Sidekiq', () => {
  const performing = `Performing SyncJob (Job ID: ${uuid(1)}) from Sidekiq(default) enqueued at ${iso(-20)}`;
  const retrying = `Retrying SyncJob (Job ID: ${uuid(1)}) after 1 attempts in 3 seconds, due to a IOError (closed).`;
  const rails = (text: string) => `I, [2026-11-03T04:00:01.000000 #7]  INFO -- : [ActiveJob] [SyncJob] ${text}`;
  const other = sidekiqRun(5, 9, 'done').map((line) => line.replace('SyncJob', 'PlainJob'));

  test('is one system, even if every job is ActiveJob’s', () => {
    const [start, end] = sidekiqRun(0, 1, 'fail');
    const own = (text: string) => sidekiq(0, `class=SyncJob jid=${jid(1)} ${text}`);
    const report = read(
      start!,
      own(`INFO: ${performing}`),
      own(
        `ERROR: Error performing SyncJob (Job ID: ${uuid(1)}) from Sidekiq(default) in 3000ms: IOError (closed):`,
      ).replace(iso(0), iso(3)),
      end!,
      sidekiq(3, `WARN: {"context":"Job raised exception","job":{"retry":true,"jid":"${jid(1)}"}}`),
      sidekiq(3, 'WARN: IOError: closed'),
    );
    expect(listFates(report)).toEqual({ waitingForRetry: 1 });
    expect(report).toMatchObject({ errors: [{ count: 1 }], caveats: [], waits: { longestMs: 20_000 } });
  });

  test('Rails’ own logger speaks of the only running job of its class', () => {
    const [start, end] = sidekiqRun(0, 1, 'done');
    const report = read(start!, rails(performing), rails(retrying), end!, ...other);
    expect([listFates(report), report.errors.length]).toEqual([{ done: 1, waitingForRetry: 1 }, 1]);
  });

  test('with two such jobs, the error belongs to neither', () => {
    const [first, second] = [sidekiqRun(0, 1, 'done'), sidekiqRun(0, 2, 'done', 'a2')];
    const report = read(first[0]!, second[0]!, rails(retrying), first[1]!, second[1]!);
    expect(report.errors).toMatchObject([{ jobCount: 0 }]);
  });
});

test('the opening counts every job that returned an error', () => {
  const lines = ['timeout', 'quota', 'no card'].flatMap((error, job) =>
    succeeded(job * 5, job).map((line) => line.replace('None', `{'error': '${error}'}`)),
  );
  expect(describeLogReport(read(...lines)).opening[1]).toMatch(/^3 /);
});

test.each([
  ['Checking failed payments', 0],
  ['Upload failed with status 500', 1],
  ['Upload failed', 1],
])('the warning “%s” is %i errors', (text, count) => {
  const [start, end] = succeeded(0, 1);
  expect(read(start!, celery(0, 'WARNING', text), end!).errors).toHaveLength(count);
});

test('a traceback among two workers’ lines belongs to no job', () => {
  const report = read(
    ...[1, 2].map((job) => `09:00:0${job} default: app.sync() (${uuid(job)})`),
    'Traceback (most recent call last):',
    '  File "a.py", line 1, in a',
    'ValueError: handled',
    ...[2, 1].map((job) => `09:00:05 default: Job OK (${uuid(job)})`),
  );
  expect(report.errors).toMatchObject([{ jobCount: 0 }]);
});

test('a worker that receives jobs and ends none has a report, even without an error', () => {
  expect(listFates(read(received(0, 1), received(60, 2), received(120, 3)))).toEqual({ noEnd: 3 });
});
