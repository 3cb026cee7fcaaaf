import { formatMoment } from '#common/format/clock.ts';
import { escapeMarkdown } from '#common/utils/markdown.ts';
import type { Cell, FixTable } from './fixTable.ts';

/* The table as text, for Markdown and the command line. */

export const describePeriod = ({ endMicros }: FixTable): string =>
  `Each row is a replay of the same ${formatMoment(endMicros)}. A fix is in place from the start.`;

export const describeSkipped = ({ label, problem }: FixTable['skipped'][number]): string =>
  `We skipped “${label}”, because ${problem ?? 'its replay would take too long'}.`;

const formatCell = ({ figure, mark }: Cell): string => (mark ? `${figure} (${mark})` : figure);

/** The headings, and then each row. */
export const toGrid = ({ columns, rows }: FixTable): readonly (readonly string[])[] => [
  ['', ...columns.map(({ label }) => label)],
  ...rows.map(({ label, cells }) => [label, ...cells.map(formatCell)]),
];

export const listNotes = ({ rows, skipped }: FixTable): readonly string[] => [
  ...rows.flatMap(({ label, note }) => (note ? `${label}. ${note}` : [])),
  ...skipped.map(describeSkipped),
];

export function toMarkdownTable(table: FixTable): string {
  const [headings, ...rows] = toGrid(table).map((cells) => `| ${cells.map(escapeMarkdown).join(' | ')} |`);
  const grid = [headings, `|---|${'--:|'.repeat(table.columns.length)}`, ...rows];
  const notes = listNotes(table).map((note) => `- ${escapeMarkdown(note)}`);
  return [describePeriod(table), grid.join('\n'), notes.join('\n')].filter(Boolean).join('\n\n');
}
