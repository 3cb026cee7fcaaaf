import { describe, expect, test } from 'vitest';
import { readLog } from '#tools/log-parser/readLog.ts';

const A = 'aaaaaaaa-1111-4222-8333-444455556666';
const B = 'bbbbbbbb-1111-4222-8333-444455556666';

function read(lines: readonly string[]) {
  const result = readLog(lines.join('\n'));
  if (!result.ok) throw new Error(result.problem.sentence);
  return result.log;
}

/** Gives each line a time, one second after the previous. */
const withTimes = (lines: readonly string[]) =>
  lines.map((line, index) => `2026-03-09T10:15:${String(index).padStart(2, '0')}.100Z ${line}`);

/** Each job's attempts, as their error or else their outcome. */
const getEnds = (...lines: readonly string[]) =>
  read(withTimes(lines)).jobs.map(({ attempts }) =>
    attempts.map(({ end, error }) => (end === 'failed' ? (error ?? end) : end)),
  );

describe('AWS Lambda', () => {
  const start = `START RequestId: ${A} Version: $LATEST`;
  const end = `END RequestId: ${A}`;
  const report = `REPORT RequestId: ${A}\tDuration: 900.00 ms\tBilled Duration: 900 ms`;
  const timeout = `${A} Task timed out after 3.00 seconds`;

  test.each([
    ['Task timed out after 3.00 seconds', [start, timeout, end, report]],
    ['Task timed out after 3.00 seconds', [start, end, report, timeout]],
    ['Task timed out', [start, end, `${report}\tStatus: timeout`]],
    ['Runtime.OutOfMemory', [start, end, `${report}\tStatus: error\tError Type: Runtime.OutOfMemory`]],
    [
      'Runtime exited with error: signal: killed',
      [start, end, report, `RequestId: ${A} Error: Runtime exited with error: signal: killed`],
    ],
    ['KeyError: 1', [start, '[ERROR] KeyError: 1', end, `${report}\tStatus: error\tError Type: Runtime.Unknown`]],
    ['no file: java.io.IOException', [start, 'no file: java.io.IOException', end, report]],
    ['boom: java.lang.Exception', [start, 'boom: java.lang.Exception', end, report]],
    ['boom: Exception', [start, 'boom: Exception', end, report]],
    ['boom: errorString', [start, 'boom: errorString', end, report]],
    ['boom: a.IOException', [start, JSON.stringify({ message: 'boom: a.IOException\n\tat a.B' }), end, report]],
    ['Forbidden: no', [start, '[ERROR] Forbidden: no\rTraceback (most recent call last):\r  File', end, report]],
    ['AssertionError', [start, '{"errorMessage":"","errorType":"AssertionError"}', end, report]],
    ['System.Exception: boom', [start, `${A}\tfail\tSystem.Exception: boom`, '   at A.B()', end, report]],
    ['A.SqlException (0x80131904): no', [start, `${A}\tfail\tA.SqlException (0x80131904): no`, end, report]],
    ['no', [start, '{"level":"Error","message":null,"errorType":"System.Exception","errorMessage":"no"}', end, report]],
    ['boom', [start, `${A}\t{"errorMessage":"boom"}`, end, report]],
    ['Error raised from handler method', [start, 'Error raised from handler method', end, report]],
  ])('reads "%s", and the retry with the same request id (%#)', (error, lines) => {
    expect(getEnds(...lines, start, end, report)).toEqual([[error, 'done']]);
  });

  test.each([
    `[ERROR]\t2026-03-09T10:15:01.100Z\t${A}\tcache is down`,
    `${A}\tERROR\tcache is down`,
    `${A}\tfail\tCache is down: System.Exception: boom`,
    `${A}\twarn\tSystem.Exception: boom`,
    '[ERROR] Cache is down',
    '[ERROR] Cache: down',
    'Caused by: java.io.IOException',
    `${A}\tINFO\tcaught: TypeError`,
  ])("doesn't take the application's own %j for a failure", (line) => {
    expect(getEnds(start, line, end, report)).toEqual([['done']]);
  });

  test('keeps both errors of two invocations that fail together', () => {
    const other = (line: string) => line.replace(A, B);
    const errors = ['[ERROR] KeyError: 1', '[ERROR] KeyError: 2'];
    expect(getEnds(start, other(start), ...errors, end, report, other(end))).toEqual([
      ['KeyError: 1'],
      ['KeyError: 2'],
    ]);
  });

  test('reads retries from REPORT lines alone', () => {
    const failed = `${report}\tStatus: timeout`;
    expect(getEnds(failed, failed, report)).toEqual([['Task timed out', 'Task timed out', 'done']]);
  });

  test('keeps a timeout whose time is before that of the END above it', () => {
    const { jobs } = read([...withTimes([start, end, report]), `2026-03-09T10:15:01.098Z ${timeout}`]);
    expect(jobs).toMatchObject([{ attempts: [{ end: 'failed' }] }]);
  });

  test("keeps the time zone of a time that runs into the console's next cell", () => {
    const { jobs } = read([...withTimes([start, end]), `2026-03-09T06:15:01.100-04:00Copy ${timeout}`]);
    expect(jobs).toMatchObject([{ attempts: [{ end: 'failed' }] }]);
  });

  test('takes each time from the line above, as the console is copied', () => {
    const { jobs } = read(withTimes([start, timeout]).map((line) => line.replace(' ', '\n')));
    expect(jobs).toMatchObject([{ attempts: [{ end: 'failed', workMs: 1_000 }] }]);
  });

  test('keeps a timeout if no other line has a time', () => {
    const { jobs } = read([start, end, report, ...withTimes([timeout])]);
    expect(jobs).toMatchObject([{ attempts: [{ end: 'failed', workMs: 3_000 }] }]);
  });
});

describe('Azure Functions', () => {
  const start = (id: string) => `Executing 'Functions.Crop' (Reason='(null)', Id=${id})`;
  const trigger = (id: string, count = 1) => `Trigger Details: MessageId: ${id}, DeliveryCount: ${count}`;
  const end = (id: string, status: string) => `Executed 'Functions.Crop' (${status}, Id=${id}, Duration=900ms)`;

  test('counts a timeout once, however late the function ends', () => {
    const timeout = `Timeout value of 00:05:00 exceeded by function 'Functions.Crop' (Id: '${A}'). Initiating cancellation.`;
    expect(getEnds(start(A), timeout, end(A, 'Failed'))).toEqual([['Timeout value of 00:05:00 exceeded']]);
  });

  test("joins a retry policy's attempts, which have the same delivery count", () => {
    const lines = [start(A), trigger('m'), `${end(A, 'Failed')}no disk`, start(B), trigger('m'), end(B, 'Succeeded')];
    expect(getEnds(...lines)).toEqual([['no disk', 'done']]);
  });

  test('gives the details of simultaneous starts to them in order', () => {
    const lines = [start(A), start(B), trigger('m1'), trigger('m2')].map((line) => `2026-03-09T10:14:59.100Z ${line}`);
    const { jobs } = read([...lines, ...withTimes([end(B, 'Failed'), end(A, 'Succeeded')])]);
    expect(Object.fromEntries(jobs.map(({ name, attempts }) => [name, attempts[0]?.end]))).toEqual({
      m1: 'done',
      m2: 'failed',
    });
  });

  test("takes the error from the next line in the portal's log stream", () => {
    const { jobs } = read([...withTimes([start(A), end(A, 'Failed')]), 'no disk']);
    expect(jobs).toMatchObject([{ attempts: [{ error: 'no disk' }] }]);
  });

  test('reads version 1', () => {
    const lines = [`Function started (Id=${A})`, `Function completed (Failure, Id=${A}, Duration=900ms)`];
    expect(getEnds(...lines)).toEqual([['failed']]);
  });
});

describe('ActiveJob', () => {
  const job = `CropJob (Job ID: ${A})`;
  const start = `Performing ${job} from Async(default)`;
  const performed = `Performed ${job} from Async(default) in 900.0ms`;
  const raised = `Error performing ${job} from Async(default) in 900.0ms: IOError (disk):`;

  test.each([
    ['IOError (disk)', [start, raised, performed]],
    ['IOError', [start, performed, 'Retrying CropJob in 3 seconds, due to a IOError.']],
    ['IOError', [start, 'Discarded CropJob due to a IOError.', performed]],
    ['IOError (disk)', [start, `Discarded ${job} due to a IOError (disk).`, performed]],
    [
      'IOError (disk)',
      [start, `Stopped retrying ${job} due to a IOError (disk), which reoccurred on 5 attempts.`, raised],
    ],
  ])('reads one failure, "%s" (%#)', (error, lines) => {
    expect(getEnds(...lines)).toEqual([[error]]);
  });

  test('reads every rescued failure of a log without starts', () => {
    const retry = `Retrying ${job} after 1 attempts in 3 seconds, due to a IOError.`;
    const discard = `Discarded ${job} due to a KeyError.`;
    expect(getEnds(retry, performed, discard, performed)).toEqual([['IOError', 'KeyError']]);
  });

  test('takes the id from the tags in Rails 4', () => {
    const lines = ['Performing CropJob from Inline(default)', 'Performed CropJob from Inline(default) in 900.0ms'];
    expect(read(withTimes(lines.map((line) => `[ActiveJob] [CropJob] [${A}] ${line}`))).jobs[0]?.name).toBe(A);
  });

  test.each(['10', '12', '03'])('finds the wait if the log says %s:15 local time for 10:15 UTC', (hour) => {
    const { jobs } = read([
      `I, [2026-03-09T${hour}:15:02.100000 #1]  INFO -- : ${start} enqueued at 2026-03-09T10:15:00Z`,
      `I, [2026-03-09T${hour}:15:03.000000 #1]  INFO -- : ${performed}`,
    ]);
    expect(jobs).toMatchObject([{ arrivedMs: 0, attempts: [{ startMs: 2_100 }] }]);
  });

  test('believes ActiveJob when Sidekiq calls a rescued job done', () => {
    const lines = ['start', start, `Discarded ${job} due to a IOError (disk).`, performed, 'done'];
    expect(getEnds(...lines.map((line) => `pid=1 tid=a class=CropJob jid=1f INFO: ${line}`))).toEqual([
      ['IOError (disk)'],
    ]);
  });

  test('believes Sidekiq when Rails 4 calls a failed job performed', () => {
    const lines = [start, performed].map((line) => `[ActiveJob] ${line}`);
    const [first, last] = ['start', 'fail: 1.0 sec'].map((line) => `1 TID-a CropJob JID-1f INFO: ${line}`);
    expect(getEnds(first!, ...lines, last!)).toEqual([['failed']]);
  });
});

describe('Laravel', () => {
  const old = (id: number, word: string) => `[${id}] ${word}: App\\Jobs\\Crop`;
  const line = (rest: string) => `App\\Jobs\\Crop ..... ${rest}`;

  test('counts the failures that version 8 leaves out', () => {
    const silent = 'No end logged (taken as a failure)';
    expect(getEnds(old(1, 'Processing'), old(1, 'Processing'), old(1, 'Processed'))).toEqual([[silent, 'done']]);
    expect(getEnds(old(1, 'Processing'), old(2, 'Processing'), old(2, 'Failed'))).toEqual([[silent], ['failed']]);
  });

  test('leaves the jobs of other workers running when the log ends', () => {
    const lines = [old(1, 'Processing'), old(2, 'Processing'), old(3, 'Processing'), old(1, 'Processed')];
    expect(getEnds(...lines)).toEqual([['done'], ['unknown'], ['unknown']]);
  });

  test("doesn't give a killed job the next job's success", () => {
    const lines = [`10:15:00 ${line('RUNNING')}`, `10:16:05 ${line('RUNNING')}`, `10:16:06 ${line('1s DONE')}`];
    expect(read(lines).jobs.map(({ attempts }) => attempts[0]?.end === 'done')).toEqual([false, true]);
  });

  test('reads jobs without a namespace', () => {
    expect(getEnds('Crop .... RUNNING', 'Crop .... 1s FAIL', 'UserSeeder .... 3ms DONE')).toEqual([['failed']]);
    const { jobs } = read(['[2026-03-09 10:15:00][7] Processing: Crop', '[2026-03-09 10:15:01][7] Failed:     Crop']);
    expect(jobs).toMatchObject([{ name: '7', attempts: [{ end: 'failed' }] }]);
  });

  test('reads a job that fails itself and returns as one failure', () => {
    expect(getEnds(old(1, 'Processing'), old(1, 'Failed'), old(1, 'Processed'))).toEqual([['failed']]);
    expect(getEnds(line('RUNNING'), line('1s FAIL'), line('2s DONE'))).toEqual([['failed']]);
  });

  test.each([
    ['40.00ms', 40],
    ['2,767.00ms', 2_767],
    ['3s', 3_000],
    ['2m 30s', 150_000],
    ['1 sec 24MB', 1_000],
  ])('reads the duration %s', (text, workMs) => {
    expect(read(withTimes([line(`${text} DONE`)])).jobs).toMatchObject([{ attempts: [{ workMs }] }]);
  });

  test("takes the error from the application's log, and skips the scheduler", () => {
    const error = 'local.ERROR: no disk {"exception":"[object] (Exception(code: 0): no disk at /app/Crop.php:9)';
    const scheduled = 'Running [App\\Jobs\\Prune] ..... 3ms DONE';
    expect(getEnds(line('RUNNING'), line('1s FAIL'), error, scheduled)).toEqual([['no disk']]);
  });
});

describe('Oban', () => {
  const line = (fields: object) =>
    `[info] ${JSON.stringify({ source: 'oban', worker: 'Crop', duration: 900_000, ...fields })}`;

  test.each(['cancelled', 'discard', 'snoozed'])("doesn't take job:stop in the state %s for a success", (state) => {
    expect(getEnds(line({ id: 1, event: 'job:stop', state }))).toEqual([[state]]);
  });

  test('reads version 1, which logs no ids', () => {
    expect(getEnds(line({ event: 'failure' }), line({ event: 'success' }))).toEqual([['failed'], ['done']]);
  });

  test('reads an event that a JSON formatter has nested', () => {
    const message = { source: 'oban', id: 1, event: 'job:exception', duration: 900_000, error: '** (Error) no disk' };
    expect(getEnds(JSON.stringify({ severity: 'info', message }))).toEqual([['(Error) no disk']]);
  });

  test('reads the wait in microseconds', () => {
    const stop = line({ id: 1, attempt: 1, event: 'job:stop', state: 'success', queue_time: 2_500_000 });
    expect(read([`10:15:00.100 ${stop}`]).jobs).toMatchObject([{ attempts: [{ startMs: 2_500, workMs: 900 }] }]);
  });
});

test("an application's dated line doesn't move RQ's undated lines to another year", () => {
  const { lengthMs } = read([
    `10:15:00 low: crop() (${A})`,
    '2026-03-09 10:15:01.200 cropping',
    `10:15:02 low: Job OK (${A})`,
  ]);
  expect(lengthMs).toBe(2_000);
});
