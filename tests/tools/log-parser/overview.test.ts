import { expect, test } from 'vitest';
import { importLog } from '#tools/log-parser/importLog.ts';

/** An old Sidekiq's log with one attempt a job. An attempt is the warnings after its failure, or `done`. */
function getOverview(attempts: readonly (readonly string[] | 'done')[]) {
  const lines = attempts.flatMap((attempt, index) => {
    const prefix = (second: number) =>
      `${new Date(Date.UTC(2025, 2, 3, 9, 0, 5 * index + second)).toISOString()} 311 TID-ox1`;
    const job = `MailJob JID-def${index} INFO:`;
    const start = `${prefix(0)} ${job} start`;
    if (attempt === 'done') return [start, `${prefix(2)} ${job} done: 2.0 sec`];
    return [start, `${prefix(2)} ${job} fail: 2.0 sec`, ...attempt.map((text) => `${prefix(2)} WARN: ${text}`)];
  });
  const imported = importLog(lines.join('\n'));
  if (!imported.ok) throw new Error(imported.problem.sentence);
  return imported.overview;
}

const JOB = '{"retry"=>true, "class"=>"MailJob", "error_message"=>"an earlier error"}';
const MESSAGE = 'no free connection after 5 seconds';
const BACKTRACE = "/app/mail_job.rb:4:in `perform'";

test.each([
  [[JOB, MESSAGE, BACKTRACE], MESSAGE],
  [[MESSAGE, 'reconnecting'], MESSAGE],
  [['reconnecting', JOB, MESSAGE], MESSAGE],
  [['reconnecting', 'IOError: closed'], 'IOError: closed'],
])('the error in the warnings %j is “%s”', (warnings, error) => {
  expect(getOverview([warnings, 'done', warnings]).errorGroups).toMatchObject([{ attemptCount: 2, error }]);
});

test('a list of errors counts the failures that have no message', () => {
  const { errorGroups } = getOverview([[MESSAGE], [JOB, BACKTRACE], 'done', []]);
  expect(errorGroups).toMatchObject([
    { attemptCount: 2, errorCount: 0 },
    { attemptCount: 1, error: MESSAGE },
  ]);
});

test.each([
  [1, '100%'],
  // 20 of the 39 attempts from the first failure to the last.
  [2, '51.3%'],
])('an outage in which one attempt in %i fails has the share %s', (step, share) => {
  const fails = (index: number) => index >= 50 && index < 90 && index % step === 0;
  const { notes } = getOverview(Array.from({ length: 400 }, (_, index) => (fails(index) ? [] : 'done')));
  expect(notes[0]).toContain(`${share} of the attempts failed`);
});
