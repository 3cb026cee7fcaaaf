import { clamp, round1 } from '#common/utils/math.ts';
import type { GaugeSpan, Painter } from '../painter.ts';
import { type Box, getCentre, inflate } from '../parts/box.ts';
import { selectShown } from '../parts/selectShown.ts';
import type { Shape } from '../sceneDescription.ts';
import { type AccessAppearance, drawAccesses } from './rowDetail.ts';
import {
  type Colour,
  drawLabel,
  getRowStyle,
  type Label,
  ROW_GAP,
  splitBox,
  stackLines,
  trimBox,
  trimTop,
} from './rowParts.ts';
import { drawRow, drawTables, type RowAppearance, type TableAppearance } from './rowStore.ts';
import { drawStoreFrame, type StoreHeading } from './storeFrame.ts';

type Copy = Colour & Readonly<{ name: string; hasFailed?: boolean }>;

/** `notes` has the most important first. */
export type CounterCopy = Copy & Readonly<{ value: Label; notes: readonly Label[] }>;
export type TableCopy = Copy & Readonly<{ rows: readonly RowAppearance[] }>;

type Replicated<Contents> = StoreHeading &
  Readonly<{
    copies: readonly [Contents, Contents];
    /** The progress of the next commit that the second copy gets. */
    transfer: GaugeSpan | undefined;
  }>;

export type ReplicatedCounterProps = Replicated<CounterCopy> & { readonly accesses: readonly AccessAppearance[] };
export type ReplicatedTableProps = Replicated<TableCopy> & { readonly otherTables: readonly TableAppearance[] };

const SIZES = [{ name: 'copies', width: [200, 900], height: [76, 260] }] as const;

/** In multiples of the font size. */
const ROW_HEIGHT = { min: 1.45, max: 3 };
const MIN_WIDTH_WITH_LIST = 30;
const MIN_HEIGHT_WITH_LIST = 10.5;

const RESERVED_ROWS = 3;
const COPIES_SHARE = 0.58;

/** A counter on a primary and on its replica, equally large, and the accesses to it. */
export const replicatedCounter: Shape<ReplicatedCounterProps> = {
  sizes: SIZES,
  draw(props, { box }, painter) {
    const inside = drawStoreFrame(props, box, painter);
    if (inside === undefined) return;
    const { main, list } = divide(inside, painter);
    drawCopies(props, main, drawCounter, painter);
    if (list) drawAccesses(props.accesses, list, painter);
  },
};

/** A table on a primary and on its replica, row beside row. */
export const replicatedTable: Shape<ReplicatedTableProps> = {
  sizes: SIZES,
  draw(props, { box }, painter) {
    const inside = drawStoreFrame(props, box, painter);
    if (inside === undefined) return;
    const { main, list } = props.otherTables.length > 0 ? divide(inside, painter) : { main: inside };
    drawCopies(props, main, drawRows, painter);
    if (list) drawTables(props.otherTables, list, painter);
  },
};

/** A list stands beside the copies or below them, if there is room. */
function divide(box: Box, painter: Painter): { main: Box; list?: Box } {
  const px = painter.fontSize();
  const gap = ROW_GAP * painter.unit;
  if (box.height >= Math.max(MIN_HEIGHT_WITH_LIST * px, 0.35 * box.width)) {
    const height = COPIES_SHARE * box.height;
    return { main: { ...box, height }, list: trimTop(box, height + gap) };
  }
  if (box.width < MIN_WIDTH_WITH_LIST * px) return { main: box };
  const width = COPIES_SHARE * box.width;
  return { main: { ...box, width }, list: trimBox(box, width + gap) };
}

function drawCopies<Contents extends Copy>(
  { copies, transfer }: Replicated<Contents>,
  box: Box,
  drawContents: (copy: Contents, box: Box, painter: Painter) => void,
  painter: Painter,
): void {
  const { unit } = painter;
  const px = painter.fontSize();
  const gap = (box.width > MIN_WIDTH_WITH_LIST * px ? 44 : 14) * unit;
  const panels = splitBox(box, 2, 'x', gap);
  for (const [i, copy] of copies.entries()) {
    const panel = panels[i]!;
    painter.box(panel, getRowStyle(copy, unit, copy.hasFailed), 6);
    const height = clamp(0.2 * panel.height, 1.35 * px, 2.3 * px);
    drawLabel({ texts: [copy.name], tone: copy.tone }, { ...panel, height }, painter, { anchor: 'middle' });
    const padding = (panel.width > 14 * px ? 5 : 1) * unit;
    drawContents(copy, trimTop(inflate(panel, -padding), height - padding), painter);
  }
  const between = { ...box, x: panels[1]!.x - gap, width: gap };
  if (copies[0].hasFailed) painter.cross(getCentre(between), 3.5);
  else drawTransfer(transfer, trimBox(between, 0.12 * gap, 0.12 * gap), painter);
}

/** An arrow that fills while a commit is on its way. */
function drawTransfer(transfer: GaugeSpan | undefined, box: Box, painter: Painter): void {
  const { unit } = painter;
  const { y } = getCentre(box);
  const head = round1(5 * unit);
  const colour = transfer ? 'var(--state-suspect)' : 'var(--line-strong)';
  const d = `M${round1(box.x)} ${round1(y)}h${round1(box.width)}m${-head} ${-head}l${head} ${head}l${-head} ${head}`;
  painter.path(d, { fill: 'none', stroke: colour, strokeWidth: round1(1.8 * unit) });
  if (transfer)
    painter.barGauge({ ...trimBox(box, 0, head), y: y - head / 2, height: head }, transfer, colour, 'elapsed');
  const symbol = { kind: 'path', d: 'M-7 0H7M3 -4L7 0L3 4', colour: 'var(--line-strong)' } as const;
  painter.explain({ label: 'replication', symbol, rank: 2.5 });
}

function drawCounter({ value, notes, hasFailed }: CounterCopy, box: Box, painter: Painter): void {
  const px = painter.fontSize();
  const head = { ...box, height: clamp(0.55 * box.height, 1.4 * px, 5.5 * px) };
  const widthPerPx = painter.measureTightly(value.texts[0]!) / px;
  const valuePx = Math.min(0.85 * head.height, 3 * px, (0.88 * box.width) / widthPerPx);
  drawLabel(value, head, painter, { anchor: 'middle', px: valuePx });
  if (hasFailed) {
    const { x, y } = getCentre(head);
    const width = widthPerPx * painter.fontSize(valuePx);
    const d = `M${round1(x - width / 2)} ${round1(y + 0.04 * width)}l${round1(width)} ${round1(-0.08 * width)}`;
    const style = { stroke: 'var(--state-failed)', strokeWidth: round1(valuePx / 12), strokeLinecap: 'round' };
    painter.group('struck out', {}, () => painter.path(d, style));
  }
  for (const [i, line] of stackLines(trimTop(box, head.height), notes.length, 1.15 * px, 1.5 * px).entries())
    drawLabel(notes[i]!, line, painter, { anchor: 'middle' });
}

function drawRows({ rows }: TableCopy, box: Box, painter: Painter): void {
  const px = painter.fontSize();
  const capacity = Math.max(RESERVED_ROWS, Math.floor(box.height / (ROW_HEIGHT.max * px)));
  const slots = stackLines(box, capacity, ROW_HEIGHT.min * px, ROW_HEIGHT.max * px);
  const shown = selectShown(rows, slots.length, ({ job, rank }) => painter.getRank(job) + rank, true);
  for (const [i, row] of shown.entries()) drawRow(row, slots[i]!, painter);
}
