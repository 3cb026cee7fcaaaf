import { formatDuration } from '../format/format.ts';
import { msToMicros } from '../simulation/kernel/time.ts';
import type { CellReader } from './cells.ts';
import type { ColumnMapping } from './columnRoles.ts';
import { removeDuplicates } from './duplicates.ts';
import type { ParsedAttempt } from './parsedAttempt.ts';
import { fillMissingEnds, keepLatestSnapshots } from './snapshots.ts';
import type { Row, Table } from './table.ts';

/** Parses a table that has one row per attempt. */
export function parseAttemptRows(
  table: Table,
  columns: ColumnMapping,
  cells: CellReader,
  warnings: string[],
): readonly ParsedAttempt[] {
  const readTimes = (row: Row) => {
    const startedMs = cells.timestamp('started', row);
    const endedMs = cells.timestamp('ended', row);
    const hasBothTimes = startedMs !== undefined && endedMs !== undefined;
    const durationMs = hasBothTimes || columns.lasted === undefined ? undefined : cells.durationMs(row);
    if (durationMs === undefined) return { startedMs, endedMs };
    return startedMs === undefined
      ? { startedMs: endedMs === undefined ? undefined : endedMs - durationMs, endedMs }
      : { startedMs, endedMs: startedMs + durationMs };
  };
  const parsed = table.rows.map((row): ParsedAttempt => {
    const job = cells.text('job', row);
    if (job === '') throw cells.error(row, `${cells.name('job')} is empty: expected the id of a job.`);
    const { startedMs, endedMs } = readTimes(row);
    if (startedMs !== undefined && endedMs !== undefined && endedMs < startedMs)
      throw cells.error(
        row,
        `the job ends ${formatDuration(msToMicros(startedMs - endedMs))} before it starts. Do ${cells.name('started')} and ${cells.name('ended')} have the same time zone?`,
      );
    const attemptNumber = Number.parseInt(cells.text('attempt', row), 10);
    return {
      job,
      arrivedMs: cells.timestamp('arrived', row),
      startedMs,
      endedMs,
      worker: cells.text('worker', row) || undefined,
      attemptNumber: Number.isNaN(attemptNumber) ? undefined : attemptNumber,
      end: cells.end(row, endedMs !== undefined),
    };
  });
  const unique = removeDuplicates(
    parsed,
    {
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
  return fillMissingEnds(keepLatestSnapshots(unique, warnings), warnings);
}
