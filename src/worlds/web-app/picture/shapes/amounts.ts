import { clamp, round1 } from '#common/utils/math.ts';
import { getStrokeColour, type Painter } from '#engine/scene/painter.ts';
import { type Box, getCentre, inflate } from '#engine/scene/parts/box.ts';
import type { LegendEntry, Style } from '#engine/scene/scene.ts';
import { power } from '#engine/simulation/kernel/mathematics.ts';

/* Many equal things are one path, so the number of marks doesn't grow with an outage. */

/** Square cells, column by column. */
export type Grid = { readonly cells: readonly Box[]; readonly rows: number; readonly side: number };

/** The largest cells of which `count` fit in a box. They are centred, unless `align` is 0 (left) or 1 (right). */
export function fitGrid(box: Box, count: number, gap: number, maxSide: number, align = 0.5): Grid {
  let [rows, side] = [1, 0];
  for (let candidate = 1; candidate <= count; candidate++) {
    const across = (box.width + gap) / Math.ceil(count / candidate);
    const fitting = Math.min(maxSide, across - gap, (box.height + gap) / candidate - gap);
    if (fitting > side) [rows, side] = [candidate, fitting];
  }
  const step = side + gap;
  const x = box.x + align * (box.width + gap - Math.ceil(count / rows) * step);
  const y = box.y + (box.height + gap - rows * step) / 2;
  const getCell = (i: number) => ({
    x: x + Math.floor(i / rows) * step,
    y: y + (i % rows) * step,
    width: side,
    height: side,
  });
  return { cells: Array.from({ length: count }, (_, i) => getCell(i)), rows, side };
}

const CORNER_SHARE = 0.16;

/** Draws equal squares. A round stroke gives them their corners. */
export function drawSquares(cells: readonly Box[], colour: string, painter: Painter): void {
  if (cells.length === 0) return;
  const corner = CORNER_SHARE * cells[0]!.width;
  const side = round1(cells[0]!.width - 2 * corner);
  const d = cells.map(({ x, y }) => `M${round1(x + corner)} ${round1(y + corner)}h${side}v${side}h${-side}z`).join('');
  painter.path(d, { fill: colour, stroke: colour, strokeWidth: round1(2 * corner), strokeLinejoin: 'round' });
}

function drawCircles(cells: readonly Box[], radius: number, style: Style, painter: Painter): void {
  if (cells.length === 0) return;
  const r = round1(radius);
  const arcs = `a${r} ${r} 0 0 0 ${2 * r} 0a${r} ${r} 0 0 0 ${-2 * r} 0`;
  const starts = cells.map(getCentre).map(({ x, y }) => `M${round1(x - r)} ${round1(y)}`);
  painter.path(starts.join(arcs) + arcs, style);
}

/** Requests whose users still wait are dots, abandoned ones are rings, and background jobs are squares. */
export type Crowd = { readonly live: number; readonly abandoned: number; readonly jobs: number };

export const countCrowd = ({ live, abandoned, jobs }: Crowd): number => live + abandoned + jobs;

export const REQUEST_HUE = 265;
export const RETRY_HUE = 45;
const COLOURS = {
  live: getStrokeColour(REQUEST_HUE),
  abandoned: 'var(--state-failed)',
  jobs: 'var(--people)',
} as const;

const DOT = 'M-3 0a3 3 0 0 0 6 0a3 3 0 0 0 -6 0m2 -1h2v2h-2z';
export const REQUEST_SYMBOL = { kind: 'path', d: DOT, colour: COLOURS.live } as const;
export const JOB_SYMBOL = { kind: 'path', d: 'M-3 -3h6v6h-6zm2 2h2v2h-2z', colour: COLOURS.jobs } as const;
export const RETRY: LegendEntry = {
  label: 'retry',
  symbol: { kind: 'path', d: DOT, colour: getStrokeColour(RETRY_HUE) },
  rank: 2.5,
};
const ABANDONED: LegendEntry = {
  label: 'abandoned request',
  symbol: { kind: 'path', d: 'M-4.5 0a4.5 4.5 0 0 0 9 0a4.5 4.5 0 0 0 -9 0', colour: COLOURS.abandoned },
  rank: 4,
};
/** As shares of a cell. */
const MARK = { dot: 0.38, ring: 0.3, ringStroke: 0.19, squareInset: 0.12 } as const;

/** Draws one mark in each cell: first the rings, then the squares and the dots. `ink` replaces their colours. */
export function drawCrowdIn(cells: readonly Box[], crowd: Crowd, painter: Painter, ink?: string): void {
  if (cells.length === 0) return;
  const side = cells[0]!.width;
  const cellsPerItem = cells.length / countCrowd(crowd);
  const ringsEnd = Math.round(crowd.abandoned * cellsPerItem);
  const squaresEnd = Math.round((crowd.abandoned + crowd.jobs) * cellsPerItem);
  const ring = { fill: 'none', stroke: ink ?? COLOURS.abandoned, strokeWidth: round1(MARK.ringStroke * side) };
  const squares = cells.slice(ringsEnd, squaresEnd).map((cell) => inflate(cell, -MARK.squareInset * side));
  drawCircles(cells.slice(0, ringsEnd), MARK.ring * side, ring, painter);
  drawSquares(squares, ink ?? COLOURS.jobs, painter);
  drawCircles(cells.slice(squaresEnd), MARK.dot * side, { fill: ink ?? COLOURS.live }, painter);
  if (ringsEnd > 0) painter.explain(ABANDONED);
}

/** In em. */
const LINE_STEP = 0.88;
const MAX_LINE_ROWS = 5;
/** Below 1, so that a short line can still be seen. */
const LENGTH_EXPONENT = 0.8;

/**
 * The cells of a line that grows from a box's right side. `fullCount` items fill the box, so a cell may stand for
 * several.
 */
export function lineUp(box: Box, count: number, fullCount: number, painter: Painter): Box[] {
  const step = Math.min(LINE_STEP * painter.fontSize(), box.height);
  const rows = clamp(Math.floor(box.height / step), 1, MAX_LINE_ROWS);
  const capacity = rows * Math.floor(box.width / step);
  const length = Math.min(
    count,
    capacity,
    Math.ceil(capacity * power(count / Math.max(1, fullCount), LENGTH_EXPONENT)),
  );
  const top = box.y + (box.height - rows * step) / 2;
  return Array.from({ length }, (_, i) => ({
    x: box.x + box.width - (Math.floor(i / rows) + 1) * step,
    y: top + (i % rows) * step,
    width: step,
    height: step,
  }));
}
