import { microsOfMs } from '../kernel/time.ts';
import { formatDuration } from '../words/format.ts';
import type { Cells } from './cells.ts';
import type { FoundAttempt } from './foundAttempt.ts';
import type { Columns } from './meanings.ts';
import { withoutRepeats } from './repeats.ts';
import { seenLast, withUsualEnds } from './snapshots.ts';
import type { Row, Table } from './table.ts';

/** Parses a table that has one row per attempt. */
export function attemptsOfRows(
  table: Table,
  columns: Columns,
  cells: Cells,
  warnings: string[],
): readonly FoundAttempt[] {
  const readTimes = (row: Row) => {
    const startedMs = cells.moment('started', row);
    const endedMs = cells.moment('ended', row);
    const hasBothTimes = startedMs !== undefined && endedMs !== undefined;
    const durationMs = hasBothTimes || columns.lasted === undefined ? undefined : cells.lastedMs(row);
    if (durationMs === undefined) return { startedMs, endedMs };
    return startedMs === undefined
      ? { startedMs: endedMs === undefined ? undefined : endedMs - durationMs, endedMs }
      : { startedMs, endedMs: startedMs + durationMs };
  };
  const parsed = table.rows.map((row): FoundAttempt => {
    const job = cells.text('job', row);
    if (job === '') throw cells.refusal(row, `${cells.name('job')} is empty: expected the id of a job.`);
    const { startedMs, endedMs } = readTimes(row);
    if (startedMs !== undefined && endedMs !== undefined && endedMs < startedMs)
      throw cells.refusal(
        row,
        `the job ends ${formatDuration(microsOfMs(startedMs - endedMs))} before it starts. Do ${cells.name('started')} and ${cells.name('ended')} have the same time zone?`,
      );
    const count = Number.parseInt(cells.text('attempt', row), 10);
    return {
      job,
      arrivedMs: cells.moment('arrived', row),
      startedMs,
      endedMs,
      worker: cells.text('worker', row) || undefined,
      count: Number.isNaN(count) ? undefined : count,
      end: cells.end(row, endedMs !== undefined),
    };
  });
  const unique = withoutRepeats(
    parsed,
    {
      factsOf: (attempt) => [
        attempt.job,
        attempt.startedMs,
        attempt.endedMs,
        attempt.worker,
        attempt.end,
        attempt.count,
      ],
      momentOf: ({ arrivedMs, startedMs, endedMs }) => arrivedMs ?? startedMs ?? endedMs,
      isOnce: ({ startedMs, endedMs }) => endedMs !== startedMs,
    },
    warnings,
  );
  return withUsualEnds(seenLast(unique, warnings), warnings);
}
