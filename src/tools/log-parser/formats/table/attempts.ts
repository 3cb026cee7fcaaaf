import { formatDuration } from '#common/format/duration.ts';
import type { Writable } from '#common/utils/values.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { keepWhere } from '../../collections/lists.ts';
import { parseDisposalStatus } from '../../values/disposal.ts';
import { isCancellation, isWaitingStatus } from '../../values/outcomes.ts';
import { getRoundedSpan, hasTime, type ParsedAttempt, type RowAttempt } from '../parsedAttempt.ts';
import type { ReportBuilder } from '../reportBuilder.ts';
import type { CellReader } from './cells.ts';
import type { ColumnMapping } from './columnRoles.ts';
import { applyDueTimes } from './dueTimes.ts';
import { removeDuplicates } from './duplicates.ts';
import { isJobLine } from './otherLines.ts';
import type { RetryReader } from './retryCells.ts';
import { fillMissingEnds, keepLatestSnapshots } from './snapshots.ts';
import type { Row } from './table.ts';

const JOB_ROLES = ['job', 'started', 'ended', 'outcome'] as const;

/** Parses a table that has one row per attempt. */
export function parseAttemptRows(
  columns: ColumnMapping,
  cells: CellReader,
  readRetry: RetryReader,
  report: ReportBuilder,
  warnings: string[],
): readonly ParsedAttempt[] {
  const readTimes = (row: Row) => {
    const startedMs = cells.timestamp('started', row);
    const endedMs = cells.timestamp('ended', row) ?? cells.failedAtMs(row);
    if (startedMs !== undefined && endedMs !== undefined)
      return { startedMs, endedMs, span: getRoundedSpan(startedMs, endedMs) };
    const hasNoTime = startedMs === undefined && endedMs === undefined;
    const durationMs = columns.lasted === undefined || hasNoTime ? undefined : cells.durationMs(row);
    if (durationMs === undefined) return { startedMs, endedMs };
    return startedMs === undefined
      ? { startedMs: endedMs === undefined ? undefined : endedMs - durationMs, endedMs }
      : { startedMs, endedMs: startedMs + durationMs };
  };
  /** These rows have no time because their job hasn't run. */
  const waitingLines = new Set<number>();
  /** An application may log other JSON between its jobs' rows. */
  const otherRows: Row[] = [];
  function* readJobRows() {
    for (const row of cells.readRows()) {
      if (JOB_ROLES.some((role) => cells.text(role, row) !== '')) yield row;
      else otherRows.push(row);
    }
  }
  const parsed = Array.from(readJobRows(), (row): RowAttempt | undefined => {
    const job = cells.text('job', row);
    if (job === '') throw cells.error(row, `${cells.name('job')} is empty: expected the id of a job.`);
    const { startedMs, endedMs, span } = readTimes(row);
    const { line } = row;
    if (isWaitingStatus(cells.text('outcome', row)) && (startedMs ?? endedMs) === undefined) waitingLines.add(line);
    const arrivedMs = cells.timestamp('arrived', row);
    const isWithdrawn =
      isCancellation(cells.text('outcome', row)) &&
      (columns.started === undefined ? startedMs : cells.timestamp('started', row)) === undefined;
    if (isWithdrawn)
      return { line, job, jobType: cells.jobType(row), arrivedMs: arrivedMs ?? endedMs, disposal: 'discarded' };
    if (startedMs !== undefined && endedMs !== undefined && endedMs < startedMs)
      throw cells.error(
        row,
        `the job ends ${formatDuration(msToMicros(startedMs - endedMs))} before it starts. Do ${cells.name('started')} and ${cells.name('ended')} have the same time zone?`,
      );
    const hasFailed = endedMs !== undefined && (cells.failedAtMs(row) ?? 0) >= endedMs;
    const dueMs = cells.timestamp('due', row);
    const attempt: Writable<RowAttempt> = {
      line,
      job,
      arrivedMs,
      startedMs,
      endedMs,
      span,
      worker: cells.worker(row),
      attemptNumber: cells.attemptNumber(row),
      end: cells.end(row, endedMs !== undefined) ?? (hasFailed ? 'failed' : undefined),
    };
    // Most rows have none of these fields, and even an undefined one takes memory.
    const error = cells.errorMessage(row);
    if (error !== undefined) attempt.error = error;
    const jobType = cells.jobType(row);
    if (jobType !== undefined) attempt.jobType = jobType;
    if (dueMs !== undefined) attempt.dueMs = dueMs;
    // A job that waits again after an attempt has ended hasn't succeeded.
    const isWaitingAgain =
      startedMs !== undefined && endedMs !== undefined && isWaitingStatus(cells.text('outcome', row));
    const retryWaitMs = isWaitingAgain || attempt.end === 'failed' ? readRetry.getWaitMs(row, endedMs) : undefined;
    if (retryWaitMs !== undefined) attempt.retryWaitMs = retryWaitMs;
    if (isWaitingAgain && attempt.end !== 'done') return { ...attempt, end: 'failed', nextRetry: 'announced' };
    const seemsDone = attempt.end === 'done' || (attempt.end === undefined && endedMs !== undefined);
    if (seemsDone && !cells.confirmSuccess(row)) return undefined;
    if (seemsDone && hasFailed && cells.failedAtMs(row) !== undefined) report.doubt(line);
    const nextRetry = attempt.end === 'failed' ? readRetry.getNextRetry(row, endedMs ?? startedMs) : undefined;
    if (nextRetry !== undefined) attempt.nextRetry = nextRetry;
    const disposal = attempt.end === 'failed' ? parseDisposalStatus(cells.text('outcome', row)) : undefined;
    if (disposal !== undefined) attempt.disposal = disposal;
    return attempt;
  }).filter((attempt) => attempt !== undefined);
  const ids = new Set(otherRows.length > 0 ? parsed.map(({ job }) => job) : []);
  for (const row of otherRows) report.skip('name no job', row.line, isJobLine(row.cells.join(' '), ids));
  if (columns.outcome === undefined && parsed.every(({ end }) => end === undefined))
    warnings.push('No column says whether an attempt failed, so we assume that each job’s last attempt succeeded.');
  const unique = removeDuplicates(
    parsed,
    {
      getKeyTime: ({ startedMs = 0 }) => startedMs,
      getKey: (attempt) => [
        attempt.job,
        attempt.startedMs,
        attempt.endedMs,
        attempt.worker,
        attempt.end,
        attempt.attemptNumber,
      ],
      getTime: ({ arrivedMs, startedMs, endedMs }) => arrivedMs ?? startedMs ?? endedMs,
      isUnique: ({ startedMs, endedMs }) => endedMs !== startedMs,
    },
    warnings,
  );
  report.skipRemoved('repeat an earlier one', parsed, unique);
  const due = columns.due === undefined ? unique : applyDueTimes(unique, report);
  for (const attempt of due)
    if (!hasTime(attempt)) report.skip('have no time', attempt.line, !waitingLines.has(attempt.line));
  const timed = keepWhere(due, hasTime);
  return fillMissingEnds(keepLatestSnapshots(timed, report, warnings), warnings);
}
