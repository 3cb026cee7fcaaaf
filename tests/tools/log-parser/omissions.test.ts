import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isIncompleteReplay } from '#engine/simulation/log-evidence/incompleteReplay.ts';
import { createScenarioFromLog, importLog } from '#tools/log-parser/index.ts';
import { withOtherFiles } from '#tools/log-parser/otherFiles.ts';
import { readLog } from '#tools/log-parser/readLog.ts';
import { describeLogReport } from '#tools/log-parser/report/describeReport.ts';
import { at, parse, toJsonLines } from './parsedLog.ts';

const readSample = (name: string) => readFileSync(join(import.meta.dirname, '../../cases/own', name), 'utf8');

test('names the system whose lines it leaves out, in the short report too', () => {
  const [celery, sidekiq] = [readSample('celery-worker.log'), readSample('sidekiq.log')];
  const { logReport } = parse(celery + sidekiq);
  const other = logReport.format === 'Celery' ? 'Sidekiq' : 'Celery';
  expect(logReport.caveats[0]).toEqual({
    kind: 'otherSystems',
    read: logReport.format,
    leftOut: [other],
    failedCount: expect.any(Number),
  });
  expect(describeLogReport(logReport).omissions[0]).toContain(other);
  for (const alone of [celery, sidekiq])
    expect(parse(alone).logReport.caveats.map(({ kind }) => kind)).not.toContain('otherSystems');
});

const ROWS = ['completed', 'completed', 'failed'].map((status, index) => ({
  job_id: `job-${index}`,
  started_at: at(index * 20_000 + 1_500),
  finished_at: at(index * 20_000 + 3_500),
  status,
}));
const toCsv = (columns: readonly (keyof (typeof ROWS)[0])[], quote = '') =>
  [columns, ...ROWS.map((row) => columns.map((column) => row[column]))]
    .map((cells) => cells.map((cell) => quote + cell + quote).join())
    .join('\n');

test.each([
  ['a CSV that ends in a status', toCsv(['job_id', 'started_at', 'finished_at', 'status']), 4],
  ['a CSV that ends in a time', toCsv(['job_id', 'status', 'started_at', 'finished_at']), 4],
  ['a quoted CSV', toCsv(['job_id', 'started_at', 'finished_at', 'status'], '"'), 4],
  ['JSON Lines', toJsonLines(ROWS), 3],
])('reads %s, wherever its last line is cut', (_, text, line) => {
  expect(parse(text).logReport).toMatchObject({ jobCount: 3, caveats: [{ kind: 'unknownRetries' }] });
  for (let end = text.lastIndexOf('\n') + 3; end < text.length; end++) {
    const result = readLog(text.slice(0, end));
    const report = result.ok ? result.logReport : result.problem;
    // A row that still makes sense, such as one that only lacks a time's fraction, counts as whole.
    const isWhole = result.ok && result.logReport.jobCount === 3 && !text.slice(end).includes(',');
    if (!isWhole)
      expect(report, text.slice(0, end)).toMatchObject({ jobCount: 2, caveats: [{ kind: 'cutLine', line }] });
  }
});

test('doesn’t take a stray quote that swallows the later rows for a cut', () => {
  const text = toCsv(['job_id', 'started_at', 'finished_at', 'status']).replace('job-1', '"job-1');
  expect(readLog(text)).toMatchObject({ ok: false, problem: { where: 'line 3' } });
});

test('reads a CSV whose first column is PK, which is how a ZIP file begins', () => {
  const text = toCsv(['started_at', 'job_id', 'started_at', 'finished_at', 'status']).replace('started_at', 'PK');
  expect(readLog(new TextEncoder().encode(text))).toMatchObject({ ok: true, logReport: { jobCount: 3 } });
});

test('names the rows that it can’t read', () => {
  const text = toJsonLines(ROWS).replace('\n', '\nThe worker restarts\n');
  expect(parse(text).logReport.caveats).toContainEqual({ kind: 'unreadRows', count: 1, firstLine: 2 });
});

test('keeps the notice about other files in the report and in the replay', () => {
  const log = withOtherFiles(importLog(toJsonLines(ROWS.slice(0, 2))), 'a.log', ['b.log']);
  if (!log.ok) throw new Error(log.problem.sentence);
  expect(describeLogReport(log.report).omissions).toEqual([expect.stringContaining('b.log')]);
  expect(isIncompleteReplay(createScenarioFromLog(log.played, log.settings))).toBe(true);
});
