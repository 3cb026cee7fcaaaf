import type { Painter } from '../painter.ts';
import { type Box, inflate } from '../parts/box.ts';
import { getLastPage } from '../parts/paging.ts';
import { selectShown } from '../parts/selectShown.ts';
import type { JobAppearance } from '../scene.ts';
import type { Shape } from '../sceneDescription.ts';
import { type Badge, drawBadge } from './badge.ts';
import { drawRowDetail, type RowDetail } from './rowDetail.ts';
import {
  drawLabel,
  drawRowCard,
  getRowPx,
  getRowStyle,
  getTextGrowth,
  type Label,
  ROW_GAP,
  splitBox,
  stackLines,
  trimBox,
  trimTop,
} from './rowParts.ts';
import { drawStoreFrame, type StoreHeading } from './storeFrame.ts';

/** A table that is cut short keeps the rows of the highest `rank`, from 0 to 1, and among equals the last. */
export type RowAppearance = Label &
  Readonly<{
    job: JobAppearance;
    rank: number;
    isUncommitted?: boolean;
    /** A gap where a row should be. The table's count leaves it out. */
    isMissing?: boolean;
    badge?: Badge | undefined;
  }>;

export type TableAppearance = Readonly<{
  name?: string;
  rows: readonly RowAppearance[];
  /** The total, which may exceed `rows.length`. */
  count: number;
  /** When it is full, it clears and fills again, whatever the rows' ranks. */
  isPaged?: boolean | undefined;
}>;

export type RowStoreProps = StoreHeading &
  Readonly<{
    tables: readonly TableAppearance[];
    /** It displaces the tables where there is no room for both. */
    detail?: RowDetail | undefined;
  }>;

/** In multiples of the font size. */
const ROW_HEIGHT = { min: 1.45, usual: 2, max: 2.9 };
const MIN_TABLE_WIDTH = 11.5;
const NAME_WIDTH = 4.1;
const DETAIL_AND_TABLE = { width: 38, height: 15 };

/** A table with room for about this many rows makes them larger before it shows more. */
const MIN_GROWN_ROWS = 4.5;

/** Where a store has its text, which a neighbour's fault tag must not cover. In layout units. */
const TEXT_INSET = { x: 11, y: 5 };

/** A database or a queue: a titled box with lists of rows, and optionally one row in detail. */
export const rowStore: Shape<RowStoreProps> = {
  sizes: [{ name: 'tables', width: [90, 900], height: [22, 260] }],
  getNoteBox: ({ x, y, width, height }, _, unit) => ({
    x: x + TEXT_INSET.x * unit,
    y: y + TEXT_INSET.y * unit,
    width: width - 2 * TEXT_INSET.x * unit,
    height: height - 2 * TEXT_INSET.y * unit,
  }),
  draw(props, { box }, painter) {
    const inside = drawStoreFrame(props, box, painter);
    if (inside === undefined) return;
    const isHeadingFree = !props.summary.texts.some(Boolean) && painter.fault === undefined;
    drawContents(props, inside, isHeadingFree ? inside.y - box.y - 3 * painter.unit : 0, painter);
  },
};

function drawContents({ tables, detail }: RowStoreProps, box: Box, headroom: number, painter: Painter): void {
  const px = painter.fontSize();
  const gap = ROW_GAP * painter.unit;
  if (detail === undefined) drawTables(tables, box, painter);
  else if (tables.length === 0) drawRowDetail(detail, box, painter, headroom);
  else if (box.width >= DETAIL_AND_TABLE.width * px) {
    const width = 0.36 * box.width;
    drawTables(tables, { ...box, width }, painter);
    drawRowDetail(detail, trimBox(box, width + 2 * gap), painter);
  } else if (box.height >= DETAIL_AND_TABLE.height * px) {
    const height = Math.max(11 * px, 0.55 * box.height);
    drawTables(tables, { ...box, height: box.height - height - gap }, painter);
    drawRowDetail(detail, trimTop(box, box.height - height), painter);
  } else drawRowDetail(detail, box, painter, headroom);
}

export function drawTables(tables: readonly TableAppearance[], box: Box, painter: Painter): void {
  const isWide = box.width >= Math.max(tables.length * MIN_TABLE_WIDTH * painter.fontSize(), 2 * box.height);
  const boxes = splitBox(box, tables.length, isWide ? 'x' : 'y', (isWide ? 2 * ROW_GAP : 1) * painter.unit);
  for (const [i, table] of tables.entries()) drawTable(table, boxes[i]!, painter);
}

function drawTable({ name, rows, count, isPaged }: TableAppearance, box: Box, painter: Painter): void {
  const { unit } = painter;
  const px = painter.fontSize();
  const isNameAbove = box.height >= 3.2 * px;
  const heading = isNameAbove ? { ...box, height: 1.5 * px } : { ...box, width: NAME_WIDTH * px };
  const body = name === undefined ? box : isNameAbove ? trimTop(box, heading.height) : trimBox(box, heading.width);
  const growth = getTextGrowth(body.height / MIN_GROWN_ROWS, painter);
  const capacity = Math.max(
    name === undefined || isNameAbove ? 2 : 1,
    Math.floor(body.height / (ROW_HEIGHT.usual * growth * px)),
  );
  const slots = stackLines(body, capacity, ROW_HEIGHT.min * px, ROW_HEIGHT.max * px);
  const shown = isPaged
    ? getLastPage(rows, count, slots.length)
    : selectShown(rows, slots.length, ({ job, rank }) => painter.getRank(job) + rank, true);
  painter.dataArea(box, rows.at(-1)?.job.id);
  const hidden = count - shown.filter(({ isMissing }) => !isMissing).length;
  const more: Label = { texts: hidden > 0 ? [`+${hidden} more`, `+${hidden}`] : [], tone: 'soft' };
  if (name !== undefined) {
    painter.namePart(name, inflate(box, unit), 6);
    const rest = drawLabel(
      { texts: [`table ${name}`, name], tone: 'soft' },
      trimBox(heading, 4 * unit, 3 * unit),
      painter,
    );
    if (isNameAbove) drawLabel(more, rest, painter, { anchor: 'end' });
  }
  const isCountFirst = isPaged && hidden > 0 && slots.length > 0;
  if (isCountFirst) drawLabel(more, slots[0]!, painter, { anchor: 'middle' });
  for (const [i, row] of shown.entries()) {
    const rest = drawRow(row, slots[isCountFirst ? i + 1 : i]!, painter, growth > 1);
    if (name !== undefined && !isNameAbove) drawLabel(more, rest, painter, { anchor: 'end' });
  }
  if (count === 0 && shown.length === 0 && slots[0] !== undefined) {
    painter.box(inflate(slots[0], -unit), { ...getRowStyle({}, unit), fill: 'none' }, 5);
    drawLabel({ texts: ['empty'], tone: 'soft' }, trimBox(slots[0], 8 * unit), painter);
  }
}

/** Returns the space that is left between the row's label and its badge. */
export function drawRow(row: RowAppearance, slot: Box, painter: Painter, mayGrow = false): Box {
  const { unit } = painter;
  const box = inflate(slot, -unit);
  painter.box(box, getRowStyle(row, unit, row.isUncommitted || row.isMissing), 5);
  painter.dataArea(slot, row.job.id);
  const space = drawRowCard(row.job, trimBox(box, 3 * unit, 4 * unit), painter);
  if (row.badge === undefined)
    return drawLabel(row, space, painter, { px: mayGrow ? getRowPx(row, space, painter) : 0 });
  const labelWidth = row.badge.isProminent
    ? 0
    : painter.measureTightly(painter.findFitting(row.texts, space.width) ?? '');
  return drawLabel(row, drawBadge(row.badge, trimBox(space, -2 * unit, -2 * unit), labelWidth, painter), painter);
}
