import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { importLog } from '#tools/log-parser/importLog.ts';
import { FATES, type JobCounts, type LogReport } from '#tools/log-parser/report/logReport.ts';
import { expectReplayMatchesReport } from '../../support/logReplay.ts';
import { COLLECTORS } from './writers/collectors.ts';
import { canTellRunning, canTellWorkers, histories, NOISE, writeLog } from './writers/histories.ts';
import { WRITERS } from './writers/index.ts';
import { toIso, type WrittenAttempt } from './writers/types.ts';

const NEVER = Number.POSITIVE_INFINITY;

/** Also checks that the replay agrees with the report. */
function readReport(text: string): LogReport {
  const result = importLog(text);
  if (!result.ok) throw new Error(result.problem.sentence);
  expectReplayMatchesReport(result);
  return result.report;
}

const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0);
const sumFates = ({ fates }: JobCounts) => sum(FATES.map((fate) => fates[fate]));

const groupByJob = (history: readonly WrittenAttempt[]) =>
  [...new Set(history.map(({ job }) => job))].map((number) => history.filter(({ job }) => job === number));

/** `jobs` has each job's attempts. Those that end after `cutMs` have no end in the log. */
function expectOneFateEach(report: LogReport, jobs: readonly (readonly WrittenAttempt[])[], cutMs = NEVER): void {
  const count = (matches: (last: WrittenAttempt, attemptCount: number) => boolean) =>
    jobs.filter((attempts) => matches(attempts.at(-1)!, attempts.length)).length;
  const isDone = ({ endMs, error }: WrittenAttempt) => endMs <= cutMs && error === undefined;
  const { done, doneAfterRetry, noEnd } = report.fates;
  expect({ jobCount: report.jobCount, fateCount: sumFates(report), done, doneAfterRetry, noEnd }).toEqual({
    jobCount: jobs.length,
    fateCount: jobs.length,
    done: count((last, attemptCount) => isDone(last) && attemptCount === 1),
    doneAfterRetry: count((last, attemptCount) => isDone(last) && attemptCount > 1),
    noEnd: count(({ endMs }) => endMs > cutMs),
  });
  expect(sum(report.classes.map(({ jobCount }) => jobCount))).toBe(jobs.length);
  for (const row of [...report.classes, ...report.errors]) expect(sumFates(row)).toBe(row.jobCount);
}

function countErrors({ errors }: LogReport, text: string): number {
  const all = errors.flatMap((error) => [error, ...error.companions]);
  return sum(all.filter(({ message }) => message?.includes(text)).map(({ count }) => count));
}

const countFailures = ({ errors }: LogReport) =>
  sum(errors.filter(({ kind }) => kind === 'failure').map(({ count }) => count));

/** Errors that no job system writes, in several shapes. Each has its own word. */
const STRAYS = {
  'disk quota': 'ERROR disk quota exceeded on /dev/sdb1',
  heartbeat: '[error] heartbeat 8812 was lost',
  metrics: '{"level":"error","message":"metrics push refused"}',
  certificate: 'WARNING could not renew the certificate',
};

describe.each(WRITERS)('in a random history that $name wrote', (writer) => {
  const collectors = COLLECTORS.filter((one) => (one.hasTime || !writer.lacksTimes) && canTellWorkers(writer, one));
  const collector = fc.constantFrom(...collectors);

  test('every job has exactly one fate', async () => {
    const inputs = {
      history: histories,
      collector,
      noise: fc.array(fc.constantFrom('', ...NOISE)),
      isCut: fc.boolean(),
    };
    const property = fc.property(fc.record(inputs), ({ history, isCut, ...options }) => {
      const canCut = isCut && !writer.lacksStarts && canTellRunning(writer, options.collector);
      const cutMs = canCut ? Math.max(history[0]!.endMs, history.at(-1)!.startMs + 500) : NEVER;
      const report = readReport(writeLog(history, writer, { ...options, cutMs }));
      expectOneFateEach(report, writer.lacksJobIds ? history.map((attempt) => [attempt]) : groupByJob(history), cutMs);
    });
    await fc.assert(property, { numRuns: 20 });
  });

  test('every error belongs to a group, even if no attempt owns it', async () => {
    const inputs = { history: histories, collector, noise: fc.array(fc.constantFrom('', ...Object.values(STRAYS))) };
    const property = fc.property(fc.record(inputs), ({ history, ...options }) => {
      const report = readReport(writeLog(history, writer, { ...options, cutMs: NEVER }));
      const written = options.noise.slice(0, history.length);
      for (const [word, line] of Object.entries(STRAYS))
        expect(countErrors(report, word), word).toBe(written.filter((other) => other === line).length);
      expect(countFailures(report)).toBe(history.filter(({ error }) => error).length);
    });
    await fc.assert(property, { numRuns: 20 });
  });
});

const toSpan = ({ jobId, attemptId, startMs, endMs, error }: WrittenAttempt) => ({
  traceId: jobId.replaceAll('-', ''),
  spanId: attemptId.replaceAll('-', '').slice(0, 16),
  name: 'process',
  kind: 5,
  startTimeUnixNano: `${startMs}000000`,
  endTimeUnixNano: `${endMs}000000`,
  attributes: [{ key: 'messaging.message.id', value: { stringValue: jobId } }],
  status: error ? { code: 2, message: error } : {},
});

const OTHER_FORMATS: { readonly [name: string]: (history: readonly WrittenAttempt[]) => string } = {
  'a table of attempts': (history) =>
    [
      'job_id,started_at,finished_at,status,error_message',
      ...history.map(({ jobId, startMs, endMs, error }) =>
        [jobId, toIso(startMs), toIso(endMs), error ? 'failed' : 'completed', error].join(),
      ),
    ].join('\n'),
  'a table of events': (history) =>
    history
      .flatMap(({ jobId, startMs, endMs, error }) => [
        { job_id: jobId, timestamp: toIso(startMs), event: 'started' },
        { job_id: jobId, timestamp: toIso(endMs), event: error ? 'failed' : 'completed', error_message: error },
      ])
      .map((row) => JSON.stringify(row))
      .join('\n'),
  traces: (history) => JSON.stringify({ resourceSpans: [{ scopeSpans: [{ spans: history.map(toSpan) }] }] }),
};

test.each(Object.entries(OTHER_FORMATS))('both laws hold for %s', async (_, write) => {
  const property = fc.property(histories, (history) => {
    const report = readReport(write(history));
    expectOneFateEach(report, groupByJob(history));
    for (const error of new Set(history.flatMap((attempt) => attempt.error ?? [])))
      expect(countErrors(report, error)).toBe(history.filter((attempt) => attempt.error === error).length);
  });
  await fc.assert(property, { numRuns: 30 });
});
