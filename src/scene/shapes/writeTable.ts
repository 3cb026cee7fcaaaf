import type { Painter } from '../painter.ts';
import type { Box, Point } from '../parts/box.ts';
import { getTermHue } from '../parts/hue.ts';
import type { JobAppearance } from '../scene.ts';
import type { Shape } from '../sceneDescription.ts';

export type WriteRow = {
  readonly job: JobAppearance;
  readonly token: number | undefined;
  /** "→ worker 2", or the reason for a rejected write: "33 is older than 34". */
  readonly label: readonly string[];
  readonly isRefused: boolean;
  /** The write was accepted despite being stale. */
  readonly isStale?: boolean;
};
export type WriteTableProps = {
  readonly title: string;
  /** The highest fencing token seen, or 0 for none. Undefined where tokens are left out. */
  readonly highest: number | undefined;
  readonly rows: readonly WriteRow[];
  /** A warning beside the title: alternatives from longest to shortest. */
  readonly note: readonly string[];
};

const TITLE_HEIGHT = 40;
const HEADER_HEIGHT = 62;
const ROW_HEIGHT = 42;

/** A storage service: its writes, newest first, and the highest fencing token it has seen. */
export const writeTable: Shape<WriteTableProps> = {
  sizes: [
    { name: 'full', width: [232, 300], height: [190, 400] },
    { name: 'short', width: [176, 232], height: [104, 300] },
    { name: 'slim', width: [158, 176], height: [104, 300] },
  ],
  draw({ title, highest, rows, note }, { box }, painter) {
    const { unit } = painter;
    const headerHeight = highest === undefined ? TITLE_HEIGHT : HEADER_HEIGHT;
    const count = Math.max(1, Math.floor((box.height - headerHeight * unit) / (ROW_HEIGHT * unit)));
    const left = box.x + 12 * unit;
    const widthPx = box.width - 24 * unit;
    painter.box(
      box,
      painter.outline({ fill: 'var(--background)', stroke: 'var(--line-strong)', strokeWidth: 2.2 * unit }),
    );
    painter.text({ x: left, y: box.y + 18 * unit }, title, { px: 16 * unit, isStrong: true, widthPx });
    const fitting = painter.findFitting(note, widthPx - painter.measureText(title, 16 * unit, true));
    painter.text({ x: left + widthPx, y: box.y + 18 * unit }, fitting ?? '', {
      anchor: 'end',
      isStrong: true,
      tone: 'suspect',
    });
    if (highest !== undefined) drawHighest(highest, { x: left, y: box.y + 40 * unit }, widthPx, painter);
    rows.slice(0, count).forEach((row, i) => {
      drawRow(row, { ...box, y: box.y + (headerHeight + i * ROW_HEIGHT) * unit, height: ROW_HEIGHT * unit }, painter);
    });
  },
};

function drawHighest(highest: number, at: Point, widthPx: number, painter: Painter): void {
  const seen =
    highest === 0
      ? ['no fencing token', 'no token']
      : [`highest fencing token: ${highest}`, `fencing token ${highest}`, `token ${highest}`];
  const hue = highest === 0 ? undefined : getTermHue(highest);
  painter.text(at, seen, { px: 14 * painter.unit, isStrong: true, hue, tone: 'soft', widthPx });
}

function drawRow(row: WriteRow, box: Box, painter: Painter): void {
  const { unit } = painter;
  const y = box.y + box.height / 2;
  const x = box.x + 72 * unit;
  const right = box.x + box.width - 4 * unit;
  const label = box.width < 226 * unit ? row.label.toReversed() : row.label;
  if (row.isRefused || row.isStale) {
    const background = {
      x: box.x + 5 * unit,
      y: box.y + unit,
      width: box.width - 10 * unit,
      height: box.height - 2 * unit,
    };
    painter.box(background, { fill: 'var(--state-failed-soft)' }, 6);
  }
  painter.card(row.job, { x: box.x + 37 * unit, y }, { isOutline: row.isRefused });
  if (row.isRefused || row.isStale) {
    painter.text({ x, y }, label, { px: 15 * unit, isStrong: true, tone: 'failed', widthPx: right - x });
    return;
  }
  if (row.token === undefined) return painter.text({ x, y }, label, { px: 14 * unit, widthPx: right - x });
  painter.text({ x, y }, String(row.token), { px: 15 * unit, isNumber: true, hue: getTermHue(row.token) });
  painter.text({ x: x + 26 * unit, y }, label, { px: 14 * unit, widthPx: right - x - 26 * unit });
}
