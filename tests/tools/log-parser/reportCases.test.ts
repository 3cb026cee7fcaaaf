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
 * `celery-real.log` and `sidekiq-real.log` come from our own workers on Celery 5.6.3 and Sidekiq 6.4.1. The other logs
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
