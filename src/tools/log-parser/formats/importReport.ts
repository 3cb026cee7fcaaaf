import { formatCount, formatCounted } from '#common/format/format.ts';

/** Lines or rows that were left out for one reason. */
type SkippedLines = {
  /** Completes "12 lines …": "are not about a job". It begins with a verb in the present tense. */
  readonly reason: string;
  readonly count: number;
  readonly firstLine: number;
};

/** A table's cell, with its column's name. */
export type Cell = { readonly column: string; readonly value: string };

/** Accounts for a file's input: `used` and the counts in `skipped` add up to `total`. */
export type ImportReport = {
  /** What the file was read as: "Celery", "a table", "Jaeger traces". */
  readonly format: string;
  readonly unit: 'line' | 'row' | 'span';
  readonly total: number;
  readonly used: number;
  readonly skipped: readonly SkippedLines[];
  /** The lines, rows or spans that may hide a job's failure, because they were skipped or only partly read. */
  readonly unusedFailures: { readonly count: number; readonly firstLine: number; readonly cell?: Cell } | undefined;
};

/** Sentences that account for every line, row or span of the file. */
export function describeReport({ format, unit, total, used, skipped }: ImportReport): readonly string[] {
  // Rows are found by their line in the file, and spans by their order.
  const locate = ({ count, firstLine }: Omit<SkippedLines, 'reason'>) =>
    `${count === 1 ? '' : 'first: '}${unit === 'span' ? 'span' : 'line'} ${formatCount(firstLine)}`;
  const share = used === total && total > 1 ? 'all' : `${formatCount(used)} of`;
  return [
    `We read the file as ${format}, and used ${share} ${formatCounted(total, unit)}.`,
    ...skipped.map(
      (lines) =>
        `We left out ${formatCounted(lines.count, unit)} that ${lines.count === 1 ? toSingular(lines.reason) : lines.reason} (${locate(lines)}).`,
    ),
  ];
}

const IRREGULAR_VERBS = new Map([
  ['are', 'is'],
  ['aren’t', 'isn’t'],
  ['were', 'was'],
  ['have', 'has'],
  ['do', 'does'],
  ['don’t', 'doesn’t'],
  ['can’t', 'can’t'],
  ['couldn’t', 'couldn’t'],
]);

/** Conjugates the verb that a reason begins with. */
const toSingular = (reason: string): string =>
  reason.replace(/^\S+/, (verb) => IRREGULAR_VERBS.get(verb) ?? (/(?:ch|sh|s)$/.test(verb) ? `${verb}es` : `${verb}s`));
