import type { Cell, ImportReport } from './importReport.ts';

type Tally = { count: number; firstLine: number };

const addLine = (tally: Tally | undefined, line: number): Tally => ({
  count: (tally?.count ?? 0) + 1,
  firstLine: Math.min(tally?.firstLine ?? line, line),
});

/** Collects the lines, rows or spans that are left out. All others count as used. */
export class ReportBuilder {
  private readonly skipped = new Map<string, Tally>();
  private readonly doubtfulLines = new Set<number>();
  private firstCell: { readonly line: number; readonly cell: Cell } | undefined;

  skip(reason: string, line: number, mayHideFailure = false): void {
    this.skipped.set(reason, addLine(this.skipped.get(reason), line));
    if (mayHideFailure) this.doubt(line);
  }

  /** Notes a line that may hide a job's failure, whether or not the rest of it is used. `cell` is the reason. */
  doubt(line: number, cell?: Cell): void {
    if (cell) this.firstCell ??= { line, cell };
    this.doubtfulLines.add(line);
  }

  /** Skips the items of `before` whose lines are missing from `after`, and returns `after`. */
  skipRemoved<Item extends { readonly line: number }>(
    reason: string,
    before: readonly Item[],
    after: readonly Item[],
  ): readonly Item[] {
    if (before.length === after.length) return after;
    const kept = new Set(after.map(({ line }) => line));
    for (const { line } of before) if (!kept.has(line)) this.skip(reason, line);
    return after;
  }

  build(format: string, unit: ImportReport['unit'], total: number): ImportReport {
    const skipped = [...this.skipped]
      .map(([reason, tally]) => ({ reason, ...tally }))
      .sort((a, b) => b.count - a.count);
    const used = skipped.reduce((rest, { count }) => rest - count, total);
    const doubts = [...this.doubtfulLines].reduce<Tally | undefined>(addLine, undefined);
    const { line, cell } = this.firstCell ?? {};
    const unusedFailures = cell && doubts && line === doubts.firstLine ? { ...doubts, cell } : doubts;
    return { format, unit, total, used, skipped, unusedFailures };
  }
}
