import { round1, sumBy } from '#common/utils/math.ts';
import type { Painter } from '#engine/scene/painter.ts';
import { type Box, getCentre } from '#engine/scene/parts/box.ts';
import type { LegendEntry } from '#engine/scene/scene.ts';
import { trimBox } from '#engine/scene/shapes/rowParts.ts';
import { type Dependency, PAYMENTS } from '../../model/protocol/messages.ts';
import type { StuckTone } from '../alerts.ts';
import { drawSquares, fitGrid, type Grid } from './amounts.ts';
import { drawSigns, getTileInk, TILE_COLOUR } from './signs.ts';
import { writeLine } from './text.ts';

/* A tile is a thread, and wears the sign of the part that it waits for. Too many for tiles are drawn as a bar. */

/** The threads that wait for one part, or that work by themselves if it has no `target`. */
type Wait = {
  readonly target: Dependency | undefined;
  readonly count: number;
  readonly stuckTone: StuckTone | undefined;
};

export type Threads = {
  /** Undefined if a waiting request holds no thread. */
  readonly total: number | undefined;
  readonly waits: readonly Wait[];
  /** How many may wait for payments, or 0 for no limit. */
  readonly bulkhead: number;
};

const STUCK_COLOURS: { readonly [tone in StuckTone]: string } = {
  suspect: 'var(--body-slow)',
  delayed: 'var(--state-delayed-fill)',
  failed: 'oklch(0.76 0.15 48)',
};
const DARK_INK = 'var(--on-body-slow)';
const FREE_COLOUR = 'var(--body-edge)';

const getColours = ({ target, stuckTone }: Wait) => ({
  fill: stuckTone ? STUCK_COLOURS[stuckTone] : TILE_COLOUR,
  ink: target && !stuckTone ? getTileInk(target) : DARK_INK,
});

export const explainTile = (label: string, fill: string, rank: number): LegendEntry => ({
  label,
  symbol: { kind: 'box', height: 15, style: { fill, stroke: 'var(--body)', strokeWidth: 1.5 } },
  rank,
});

const FEW_TILES = 8;
const MAX_TILES = 24;
/** In em. */
const TILE_SIDE = { min: 0.5, minWithSign: 0.8, max: 3.2 } as const;
const GAP = { few: 0.28, many: 0.16, walled: 0.55 } as const;
const MAX_BAR_HEIGHT = 2.2;
const SIGN_SHARE = 0.62;
/** Without threads, this many calls fill the bar. */
const MIN_ASYNC_SCALE = 8;
const BULKHEAD: LegendEntry = {
  label: 'bulkhead',
  symbol: { kind: 'path', d: 'M-1 -6h2v12h-2Z', colour: 'var(--state-working)' },
  rank: 3,
};

export function drawThreads(threads: Threads, box: Box, painter: Painter): void {
  const em = painter.fontSize();
  const busy = sumBy(threads.waits, ({ count }) => count);
  const count = Math.max(threads.total ?? MIN_ASYNC_SCALE, busy);
  const hasWall = threads.bulkhead > 0 && threads.bulkhead < count;
  const gap = (hasWall ? GAP.walled : count > FEW_TILES ? GAP.many : GAP.few) * Math.min(em, box.height / 2);
  const hasTiles = threads.total !== undefined && count <= MAX_TILES;
  const grid = hasTiles ? fitGrid(box, count, gap, TILE_SIDE.max * em) : undefined;
  const wall =
    grid !== undefined && grid.side >= TILE_SIDE.min * em
      ? drawTiles(threads, grid, gap, painter)
      : drawBar(threads, count, box, painter);
  const stuck = threads.waits.find((wait) => wait.stuckTone && wait.count > 0);
  if (stuck && threads.total !== undefined) painter.explain(explainTile('stuck thread', getColours(stuck).fill, 3));
  if (!hasWall) return;
  const style = { fill: 'none', stroke: 'var(--body-progress)', strokeLinecap: 'round', strokeLinejoin: 'round' };
  painter.group('bulkhead', {}, () => painter.path(wall, { ...style, strokeWidth: round1(0.7 * gap) }));
  painter.explain(BULKHEAD);
}

/** Calls to payments fill the places from the first, and the others from the last, so the bulkhead stands between them. */
function placeWaits(waits: readonly Wait[], count: number) {
  let end = count;
  return waits
    .filter((wait) => wait.count > 0)
    .map((wait) => {
      if (wait.target === PAYMENTS) return { wait, start: 0 };
      end -= wait.count;
      return { wait, start: end };
    });
}

/** Returns the bulkhead's path. */
function drawTiles({ waits, bulkhead }: Threads, { cells, rows, side }: Grid, gap: number, painter: Painter): string {
  drawSquares(cells, FREE_COLOUR, painter);
  for (const { wait, start } of placeWaits(waits, cells.length)) {
    const own = cells.slice(start, start + wait.count);
    const { fill, ink } = getColours(wait);
    drawSquares(own, fill, painter);
    if (wait.target !== undefined && side >= TILE_SIDE.minWithSign * painter.fontSize())
      drawSigns(wait.target, own.map(getCentre), SIGN_SHARE * side, ink, painter);
  }
  const step = side + gap;
  const next = cells[bulkhead] ?? cells[0]!;
  const [x, top] = [next.x - gap / 2, cells[0]!.y - gap / 2];
  // If a column has tiles on both sides, the wall has a step.
  const upper = bulkhead % rows === 0 ? `M${round1(x)} ${round1(top)}` : `M${round1(x + step)} ${round1(top)}`;
  return `${upper}V${round1(next.y - gap / 2)}H${round1(x)}V${round1(top + rows * step)}`;
}

/** Returns the bulkhead's path. */
function drawBar({ waits, total, bulkhead }: Threads, count: number, box: Box, painter: Painter): string {
  const em = painter.fontSize();
  const height = Math.min(box.height, MAX_BAR_HEIGHT * em);
  const bar = { ...box, y: box.y + (box.height - height) / 2, height };
  const step = bar.width / count;
  const corner = total === undefined ? height / 2 / painter.unit : 3;
  if (total !== undefined) painter.box(bar, { fill: FREE_COLOUR }, corner);
  for (const { wait, start } of placeWaits(waits, count)) {
    const part = { ...bar, x: bar.x + start * step, width: wait.count * step };
    const { fill, ink } = getColours(wait);
    painter.box(part, { fill }, Math.min(corner, part.width / 2 / painter.unit));
    const signBox = { ...part, width: Math.min(height, 1.5 * em) + em / 3 };
    if (wait.target === undefined || part.width < signBox.width) continue;
    drawSigns(wait.target, [getCentre(signBox)], SIGN_SHARE * Math.min(height, 1.5 * em), ink, painter);
    if (height >= em) writeLine([String(wait.count)], trimBox(part, signBox.width), { ink, isStrong: true }, painter);
  }
  return `M${round1(bar.x + bulkhead * step)} ${round1(bar.y - painter.unit)}v${round1(height + 2 * painter.unit)}`;
}
