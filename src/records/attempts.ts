import { microsOfMs } from '../kernel/time.ts';
import { formatDuration } from '../words/format.ts';
import type { Cells } from './cells.ts';
import type { FoundAttempt } from './foundAttempt.ts';
import type { Columns } from './meanings.ts';
import { withoutRepeats } from './repeats.ts';
import { seenLast, withUsualEnds } from './snapshots.ts';
import type { Row, Table } from './table.ts';

/** A table with a row for each attempt. */
export function attemptsOfRows(table: Table, columns: Columns, cells: Cells, odd: string[]): readonly FoundAttempt[] {
  const timesOf = (row: Row) => {
    const startedMs = cells.moment('started', row);
    const endedMs = cells.moment('ended', row);
    const isWhole = startedMs !== undefined && endedMs !== undefined;
    const lastedMs = isWhole || columns.lasted === undefined ? undefined : cells.lastedMs(row);
    if (lastedMs === undefined) return { startedMs, endedMs };
    return startedMs === undefined
      ? { startedMs: endedMs === undefined ? undefined : endedMs - lastedMs, endedMs }
      : { startedMs, endedMs: startedMs + lastedMs };
  };
  const told = table.rows.map((row): FoundAttempt => {
    const job = cells.text('job', row);
    if (job === '') throw cells.refusal(row, `${cells.name('job')} is empty: expected the id of a job.`);
    const { startedMs, endedMs } = timesOf(row);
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
  const once = withoutRepeats(
    told,
    {
      factsOf: (one) => [one.job, one.startedMs, one.endedMs, one.worker, one.end, one.count],
      momentOf: ({ arrivedMs, startedMs, endedMs }) => arrivedMs ?? startedMs ?? endedMs,
      isOnce: ({ startedMs, endedMs }) => endedMs !== startedMs,
    },
    odd,
  );
  return withUsualEnds(seenLast(once, odd), odd);
}
