import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { startRun } from '#runs/analysis/run.ts';
import { type ImportedLog, importLog } from '#tools/log-parser/importLog.ts';
import { describeLogReport } from '#tools/log-parser/report/describeReport.ts';
import { PAGE_IDS } from '#tools/log-parser/report/knownErrors.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { noJobLost } from '#worlds/work-queue/model/invariants/noJobLost.ts';
import { expectReplayMatchesReport, toCheckedScenario } from '../../support/logReplay.ts';

/*
 * `celery-real.log` and `sidekiq-*real.log` come from our own workers on Celery 5.6.3 and Sidekiq 6.4.1. The other logs
 * are rebuilt from public files, or written from the frameworks' source. The expected values are model-labelled.
 */

const FOLDER = 'tests/tools/log-parser/reports';
const readText = (name: string) => readFileSync(`${FOLDER}/${name}`, 'utf8');

function read(text: string): ImportedLog {
  const log = importLog(text);
  if (!log.ok) throw new Error(log.problem.sentence);
  return log;
}

const readReport = (name: string) => read(readText(name)).report;
const listFates = (fates: object) => Object.fromEntries(Object.entries(fates).filter(([, count]) => count > 0));
const findError = (name: string, text: string) =>
  readReport(name).errors.find(({ message }) => message?.includes(text));

test.each([
  ['celery-ignored.log', { discarded: 1 }],
  ['celery-returns-error.log', { done: 5 }],
  ['hangfire-deleted.csv', { done: 1, waitingForRetry: 1, discarded: 2 }],
  ['laravel-released-json.log', { done: 1, doneAfterRetry: 1, waitingForRetry: 1 }],
  ['laravel-released.log', { failed: 1 }],
  ['retry-counts.csv', { doneAfterRetry: 20 }],
  ['rq-abandoned.log', { done: 1, failed: 1 }],
  ['rq-failed.log', { done: 1, failed: 1 }],
  ['rq-out-of-retries.log', { done: 1, failed: 1 }],
  ['sidekiq-active-job.log', { done: 3, waitingForRetry: 1 }],
  ['sidekiq-interrupted.log', { waitingForRetry: 1 }],
  ['celery-rejected.log', { done: 18, failed: 1 }],
  ['laravel-13-released.log', { done: 40, doneAfterRetry: 5 }],
  ['rq-recurring-id-no-end.log', { done: 7, noEnd: 1 }],
  ['sidekiq-8-interrupted.log', { done: 10, doneAfterRetry: 1 }],
  ['sidekiq-json-real.log', { done: 4, waitingForRetry: 2 }],
  ['sidekiq-retry-for.log', { done: 15, waitingForRetry: 1 }],
])('%s has the fates %j', (name, fates) => {
  expect(listFates(readReport(name).fates)).toEqual(fates);
});

test.each([
  ['celery-pid-in-message.log', [{ count: 6, message: 'No chunks to index' }]],
  ['celery-prints.log', [{ count: 1, message: "KeyError('owner')" }]],
  [
    'celery-returns-error.log',
    [{ jobCount: 4, message: "{'error': 'Index could not be built.'}", remark: { kind: 'returned' } }],
  ],
  [
    'celery-split-traceback.log',
    [{ kind: 'noEnd', count: 4 }, { count: 4, message: expect.stringContaining('WorkerTerminate: 1') }, { count: 1 }],
  ],
  ['laravel-start-loop.log', [{ count: 8, message: 'Error: Class "Redis" not found' }, { kind: 'failure' }]],
  ['sidekiq-boot-message.log', [{ count: 3, message: 'getaddrinfo: Name or service not known' }]],
  ['sidekiq-foreign-line.log', [{ jobCount: 0, period: null }]],
  ['sidekiq-late-retries.log', [{ jobCount: 4, remark: { kind: 'lateAttempts', minAttemptNumber: 15 } }]],
  ['sidekiq-row-not-committed.log', [{ pageId: PAGE_IDS.uncommittedRow }]],
])('%s has these errors and no others', (name, errors) => {
  expect(readReport(name).errors).toMatchObject(errors);
});

test.each(readdirSync(FOLDER))('the replay of %s has the report’s fates', (name) => {
  expectReplayMatchesReport(read(readText(name)));
});

const ignored = readText('celery-ignored.log');
const raised = ignored.replaceAll('11111111-', '22222222-').replace(/ignored$/m, "raised unexpected: OSError('x')");

test.each([
  ['failed', raised],
  ['discarded', ignored],
  ['failed or discarded', ignored + raised],
])('a replay calls its unfinished jobs “%s”, as the report does', (lossWord, text) => {
  const scenario = toCheckedScenario(read(text));
  const run = startRun(scenario, getWorld('work-queue')!);
  run.runUntil(scenario.untilMs * 1_000);
  expect(run.foldState(noJobLost.id)).toMatchObject({ lossWord });
});

describe('a real Celery log', () => {
  test('has each error with its own task', () => {
    expect(findError('celery-real.log', 'KeyError: ')).toMatchObject({ classes: ['tasks.acme_crash'], pageId: null });
    expect(findError('celery-real.log', 'cache miss')).toMatchObject({ classes: ['tasks.acme_logs'], jobCount: 3 });
    expect(findError('celery-real.log', 'Task handler')).toBeUndefined();
  });

  test('has the same report behind the prefixes of “docker compose logs -t”', () => {
    let time = '';
    const lines = readText('celery-real.log')
      .split('\n')
      .map((line) => {
        time = /^\[(\S+) (\S+?): /.exec(line)?.slice(1).join('T').replace(',', '.') ?? time;
        return `worker-1  | ${time}000000Z ${line}`;
      });
    const { fates, errors } = read(lines.join('\n')).report;
    expect(fates).toMatchObject({ failed: 13, discarded: 5 });
    expect(errors).toEqual(readReport('celery-real.log').errors);
  });
});

test('killed jobs lead, if they outnumber the failed ones', () => {
  const report = readReport('celery-split-traceback.log');
  const { opening, errors } = describeLogReport(report);
  expect(opening[1]).toContain(errors[report.errors.findIndex(({ kind }) => kind === 'noEnd')]!.message);
});

test('a log with arrivals would show its successes', () => {
  expect(readReport('celery-only-failures.log').caveats).toEqual([]);
  const failures = readText('celery-only-failures.log').replace(/.*received\n/g, '');
  expect(read(failures).report.caveats).toEqual([{ kind: 'onlyFailures' }]);
});

test('a masked message comes with its most frequent example', () => {
  expect(findError('one-common-key.csv', 'KeyError')).toMatchObject({
    count: 34,
    example: { message: "KeyError: 'plan'", count: 30 },
  });
});

test('an iterable job that stops for a shutdown will continue', () => {
  expect(readReport('sidekiq-interrupted.log').findings).toMatchObject([
    { kind: 'interruptedByShutdown', resumableCount: 1 },
  ]);
});

test.each(['rq-abandoned.log', 'rq-out-of-retries.log'])('%s has one worker', (name) => {
  expect(read(readText(name)).settings.workers).toBe(1);
});

describe('without ids, and with durations in another language', () => {
  test('the times decide how long a job took, and the report says how it paired the lines', () => {
    const { classes, caveats } = readReport('laravel-local-units.log');
    expect(classes).toMatchObject([{ typicalMs: 2_000 }]);
    expect(caveats).toContainEqual({ kind: 'noIds' });
  });

  test('a worker that loses every fifth job is still one worker', () => {
    const line = (second: number, status: string) =>
      `  ${new Date(Date.UTC(2026, 2, 2, 9) + second * 1_000).toISOString().slice(0, 19).replace('T', ' ')} App\\Post .. ${status}`;
    const lines = Array.from({ length: 135 }, (_, round) => [
      line(round * 71, 'RUNNING'),
      ...[63, 65, 67, 69].flatMap((second) => [
        line(round * 71 + second, 'RUNNING'),
        line(round * 71 + second + 2, '2dt DONE'),
      ]),
    ]);
    const { report, settings } = read([line(-70, 'RUNNING'), line(-10, '1mnt FAIL'), ...lines.flat()].join('\n'));
    expect([report.jobCount, settings.workers]).toEqual([676, 1]);
  });
});

const readChanged = (name: string, from: string | RegExp, to: string) => read(readText(name).replace(from, to)).report;

describe('what a log doesn’t say', () => {
  test('a rejection with requeue=True announces no retry', () => {
    expect(readReport('celery-rejected.log').caveats).toEqual([{ kind: 'unknownRetries', count: 1 }]);
  });

  test('a date that may begin with the day or the month is shown as written', () => {
    expect(readReport('ambiguous-date.csv').period).toEqual({ from: '3/4/2026 09:00:01', to: '3/4/2026 09:01:05' });
    const { period } = readChanged('rq-frappe-wrapper.log', /2026-03-02/g, '03/02/2026');
    expect(period?.from).toBe('03/02/2026 09:00:00');
  });

  test('a line in another time zone neither sets the period nor makes a running job overdue', () => {
    expect(readReport('rq-two-zones.log').period).toEqual({
      from: '2026-03-02 09:00:00 UTC',
      to: '2026-03-02 09:01:15 UTC',
    });
    expect(readChanged('rq-two-zones.log', /.*OK \(export_1\)/, '')).toMatchObject({ fates: { noEnd: 1 }, errors: [] });
  });

  test('earlier attempts are only called missing if the log has none', () => {
    expect(findError('sidekiq-earlier-attempts.log', 'Permission denied')?.remark).toBeNull();
  });

  test('the announced delay is the backoff, however late the retry comes', () => {
    const { settings } = read(readText('celery-one-attempt-told-four.log'));
    expect(settings).toMatchObject({ backoffBaseMs: 60_000, backoffFactor: 1 });
  });
});

describe('Sidekiq 8.1', () => {
  test('a clean exit shows that a job without an end was interrupted, even if it has already resumed elsewhere', () => {
    const finding = { kind: 'interruptedByShutdown', jobCount: 1, resumableCount: 1 };
    expect(readReport('sidekiq-8-interrupted.log').findings).toMatchObject([finding]);
    expect(readChanged('sidekiq-8-interrupted.log', '09:00:50', '09:00:34').findings).toMatchObject([finding]);
    expect(readChanged('sidekiq-8-interrupted.log', /.*Bye!/, '').findings).toEqual([]);
  });

  test('retry_for ends with the dead set', () => {
    const dead = '$&\nINFO 2027-01-05T09:00:30.100Z pid=41 tid=g1: Adding dead SyncJob job aa11bb22cc33dd44ee55ff66';
    expect(readChanged('sidekiq-retry-for.log', 'SyncJob: start', dead).fates).toMatchObject({ kept: 1 });
  });
});

describe('Laravel', () => {
  test('reads the verbose lines of a class without a namespace', () => {
    const { fates } = readChanged('laravel-13-released.log', /App\\Jobs\\/g, '');
    expect(listFates(fates)).toEqual({ done: 40, doneAfterRetry: 5 });
  });

  test('an exception and its trace are one error', () => {
    const lines = readReport('laravel-exception-trace.log').errors.filter(({ kind }) => kind === 'line');
    expect(lines).toMatchObject([{ count: 3, message: expect.stringContaining('Disk is read-only') }]);
  });
});

describe('Celery', () => {
  const NAME = 'celery-solo-errors.log';

  test('an error of the main process belongs to its job, unless another job may be running', () => {
    expect(readReport(NAME).errors).toMatchObject([{ jobCount: 3, classes: ['shop.import_rows'] }]);
    expect(readChanged(NAME, 'celery@host ready.', 'Task shop.slow[a1] received').errors[0]).toMatchObject({
      jobCount: 0,
    });
  });

  test.each([
    ['instead of', ''],
    ['after', '$&\n'],
  ])('a lost worker’s success counts once, %s the job’s own line', (_, own) => {
    const lost = `${own}[2026-03-02 09:00:20,000: WARNING/MainProcess] $1 succeeded before the worker was lost: WorkerLostError('x')`;
    expect(readChanged(NAME, /.*(Task \S+) succeeded in.*/, lost)).toMatchObject({
      jobCount: 4,
      fates: { done: 4 },
      findings: [],
    });
  });
});

describe('RQ', () => {
  const RECURRING = 'rq-recurring-id-no-end.log';
  const failAt = (time: string, notice = '') =>
    readChanged(
      RECURRING,
      /10:01:10,000 Worker.*/,
      `${time} Worker w: job cron::send_digest: exception raised while executing (x)${notice}`,
    );

  test('a recurring id is a new job after a failure too, unless a retry is announced', () => {
    expect(listFates(failAt('10:00:11,000').fates)).toEqual({ done: 7, failed: 1 });
    const retry = '\n2026-03-02 10:00:11,000 Job cron::send_digest: scheduled for retry at 10:15, 2 remaining';
    expect(listFates(failAt('10:00:11,000', retry).fates)).toEqual({ done: 6, doneAfterRetry: 1 });
  });

  test('a job that repeats hasn’t run twice', () => {
    const id = '84331e94-43a0-4a59-a988-579d2a490216';
    const lines = [`default: shop.ping() (${id})`, `job ${id} scheduled to repeat (1 left)`, `default: Job OK (${id})`];
    const text = [...lines, ...lines].map((line, second) => `09:00:0${second} Worker w: ${line}`).join('\n');
    expect(read(text).report).toMatchObject({ jobCount: 2, findings: [] });
  });

  test('a Frappe job’s class is its method', () => {
    const names = readReport('rq-frappe-wrapper.log').classes.map(({ name }) => name);
    expect(names).toEqual(['shop.mail.flush', 'shop.search.index']);
  });
});

describe('a diagnosis', () => {
  const describeCase = (name: string) => describeLogReport(readReport(name));

  test('leads with the error that jobs ended with, not the shutdown before it', () => {
    const { errors } = readReport('sidekiq-shutdown-leads.log');
    const shutdown = errors.find(({ pageId }) => pageId === PAGE_IDS.shutdown)!;
    expect(listFates(shutdown.lastFates)).toEqual({});
    expect(describeCase('sidekiq-shutdown-leads.log').opening[1]).not.toContain(shutdown.message);
  });

  test('names no visibility timeout for Sidekiq, but for a table', () => {
    const listPages = (log: ImportedLog) => describeLogReport(log.report).findings.map(({ pageId }) => pageId);
    expect(listPages(read(readText('sidekiq-no-visibility-timeout.log')))).not.toContain(PAGE_IDS.expiredLock);
    expect(listPages(read(readText('../diagnoses/ran-twice.csv')))).toContain(PAGE_IDS.expiredLock);
  });

  test.each([
    ['celery-logged-then-retried.log', 2],
    ['sidekiq-late-backtrace.log', 1],
  ])('of %s has %i errors, each with its jobs', (name, count) => {
    expect(readReport(name).errors.map(({ jobCount }) => jobCount > 0)).toEqual(Array(count).fill(true));
  });

  test('lists an error that a job logged itself with the failure that it belongs to', () => {
    const { errors } = readReport('celery-logged-then-retried.log');
    expect(errors.map(({ companions }) => companions.map(({ count }) => count))).toEqual([[6], [3]]);
  });

  test('names both reasons for a Sidekiq job that starts again without an end', () => {
    expect(describeCase('sidekiq-iterable.log').errors[0]!.sentences).toMatch(/killed.*max_iteration_runtime/);
  });

  test('takes Laravel’s word that a job timed out', () => {
    expect(readReport('laravel-timed-out.log').errors).toMatchObject([{ kind: 'failure', pageId: PAGE_IDS.timeLimit }]);
  });
});
