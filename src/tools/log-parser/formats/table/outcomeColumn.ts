import { sumBy } from '#common/utils/math.ts';
import { parseEventType } from '../../values/eventTypes.ts';
import { createOutcomeParser, isEmptyCell, isErrorColumn } from '../../values/outcomes.ts';
import type { Table } from './table.ts';

/** A column with more distinct values holds no status. */
const MAX_STATUSES = 30;

/** A column's name, and how many rows have each value, as far as `MAX_STATUSES` + 1 values. */
export type ValueCounts = { readonly name: string; readonly counts: ReadonlyMap<string, number> };

/** Reads every row, because the only failure may be the last. */
export function countValues({ headers, rows }: Table): readonly ValueCounts[] {
  const columns = headers.map((name) => ({ name, counts: new Map<string, number>() }));
  for (const { cells } of rows)
    columns.forEach(({ counts }, column) => {
      if (counts.size <= MAX_STATUSES) counts.set(cells[column]!, (counts.get(cells[column]!) ?? 0) + 1);
    });
  return columns;
}

/** Whether any row says that a job arrived or started. */
export const hasProgressEvents = ({ counts }: ValueCounts): boolean =>
  [...counts.keys()].some((value) => /^(?:arrived|received|delayed|started)$/.test(parseEventType(value) ?? ''));

/** How surely a column holds outcomes, whatever its name: 0 if it doesn't. */
function scoreColumn({ name, counts: allCounts }: ValueCounts): number {
  // A reason may also explain a success, and a count of errors may be a setting or cover earlier attempts.
  if (/reason|count|last|max|limit|rate/i.test(name) && !/fail/i.test(name)) return 0;
  const counts = [...allCounts].filter(([value]) => !isEmptyCell(value));
  const parseByName = createOutcomeParser(name);
  if (parseByName) return counts.some(([value]) => parseByName(value) === 'failed') ? (isErrorColumn(name) ? 2 : 1) : 0;
  // A flag such as `cached` is no outcome.
  const words = counts.filter(([value]) => !/^(?:true|false)$/i.test(value));
  const countRows = (matches: (value: string) => boolean) =>
    sumBy(words, ([value, count]) => (matches(value) ? count : 0));
  const total = countRows(() => true);
  const done = countRows((value) => parseEventType(value) === 'done');
  const failed = countRows((value) => parseEventType(value) === 'failed');
  if (done > 0 && failed > 0 && done + failed >= total / 2) return 4;
  // With only one kind of outcome, the words may be job types such as "retry payment".
  if (countRows((value) => /^(?:job|task)?[ ._:-]?(?:fail(?:ed|ure)?|error(?:ed)?)$/i.test(value)) > 0) return 3;
  const plainDone = countRows((value) => /^(?:done|ok|success|succeeded|completed)$/i.test(value));
  return plainDone > 0 && plainDone < total && plainDone >= total / 2 ? 0.5 : 0;
}

/** Finds the column whose values tell failures from successes, among those that have no role. */
export function findOutcomeColumn(counts: readonly ValueCounts[], columns: readonly number[]): number | undefined {
  const scored = columns.map((column) => ({ column, score: scoreColumn(counts[column]!) }));
  return scored.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score)[0]?.column;
}
