import { clamp } from '#common/utils/math.ts';
import { CARD, type Painter } from '../painter.ts';
import { type Box, getCentre, inflate } from '../parts/box.ts';
import { selectShown } from '../parts/selectShown.ts';
import type { JobAppearance } from '../scene.ts';
import {
  type Colour,
  drawLabel,
  drawOrdinal,
  drawRowCard,
  getRowPx,
  getRowStyle,
  type Label,
  stackLines,
  trimBox,
  trimTop,
  withRoomForNumber,
} from './rowParts.ts';

export type AccessAppearance = Label &
  Readonly<{
    ordinal: number | undefined;
    hue: number;
    /** The message that carried its statement. */
    messageId?: number | undefined;
    /** What came of it, if there is room. */
    note?: Label | undefined;
    isUncommitted: boolean;
    /** It is part of a race, and so the last to be left out. */
    isInRace: boolean;
  }>;

/** One row, with the processes that touched it in order. Its colour is that of its lock's holder. */
export type RowDetail = Colour &
  Readonly<{
    /** What sentences call it. */
    name: string;
    job?: JobAppearance | undefined;
    /** What is committed. */
    value: Label;
    /** The most important first. */
    notes: readonly Label[];
    accesses: readonly AccessAppearance[];
  }>;

/** In multiples of the font size. */
const ACCESS_HEIGHT = { min: 1.4, max: 2.9 };
const VALUE_WIDTH = { min: 6.6, max: 13 };
const MIN_ACCESS_WIDTH = 12.5;
/** Two reads and two writes. Keeping room for them means that no access moves while a race unfolds. */
const RESERVED_ACCESSES = 4;
const MAX_ACCESSES = 6;

/** Where a race wouldn't fit, its list also takes the `headroom`: the free height above the box, beside a title. */
export function drawRowDetail(row: RowDetail, box: Box, painter: Painter, headroom = 0): void {
  const { unit } = painter;
  const px = painter.fontSize();
  const inside = inflate(box, -(box.height > 9 * px ? 5 : 2) * unit);
  const isBeside = inside.width >= (VALUE_WIDTH.min + MIN_ACCESS_WIDTH) * px && inside.width > 1.5 * inside.height;
  const isRaised = isBeside && headroom > 0 && inside.height < RESERVED_ACCESSES * ACCESS_HEIGHT.min * px;
  const frame = isRaised ? { ...box, width: getValueWidth(inside, px) + 3 * unit } : box;
  painter.box(frame, getRowStyle(row, unit), 6);
  painter.dataArea(box, row.job?.id);
  painter.namePart(row.name, frame, 6);
  const list = isBeside ? drawValueBeside(row, inside, painter) : drawValueAbove(row, inside, painter);
  drawAccesses(
    row.accesses,
    isRaised ? { ...list, y: box.y - headroom, height: box.height + headroom } : list,
    painter,
  );
}

export function drawAccesses(accesses: readonly AccessAppearance[], list: Box, painter: Painter): void {
  const px = painter.fontSize();
  const count = clamp(accesses.length, RESERVED_ACCESSES, MAX_ACCESSES);
  const boxes = stackLines(list, count, ACCESS_HEIGHT.min * px, ACCESS_HEIGHT.max * px);
  const shown = selectShown(accesses, boxes.length, ({ isInRace }) => Number(isInRace), true);
  for (const [i, access] of shown.entries()) drawAccess(access, boxes[i]!, painter);
  if (shown.length === 0 && boxes.length > 0)
    drawLabel({ texts: ['Reads and writes appear here.'], tone: 'soft' }, list, painter, { anchor: 'middle' });
}

const getValueWidth = ({ width }: Box, px: number): number =>
  clamp(0.28 * width, VALUE_WIDTH.min * px, VALUE_WIDTH.max * px);

function drawValueBeside(row: RowDetail, box: Box, painter: Painter): Box {
  const px = painter.fontSize();
  const width = getValueWidth(box, px);
  const top = Math.max(0, box.height / 2 - 3.3 * px);
  drawValue(row, trimTop({ ...box, width }, top), painter);
  return trimBox(box, width + 2 * painter.unit);
}

function drawValueAbove(row: RowDetail, box: Box, painter: Painter): Box {
  const px = painter.fontSize();
  const spare = box.height - MAX_ACCESSES * ACCESS_HEIGHT.min * px;
  if (row.job === undefined && spare >= 4 * px) {
    const height = Math.min(spare, 7.2 * px);
    drawValue(row, { ...box, height }, painter);
    return trimTop(box, height);
  }
  const height = Math.min(box.height, clamp(spare, 1.6 * px, 2.8 * px));
  const line = trimBox({ ...box, height }, 3 * painter.unit, 3 * painter.unit);
  let rest = row.job ? drawRowCard(row.job, line, painter) : line;
  for (const label of [row.value, ...row.notes]) rest = drawLabel(label, rest, painter);
  return trimTop(box, height);
}

/** The job's card above its value, or a value without a job in large type, and then the notes. */
function drawValue({ job, value, notes }: RowDetail, box: Box, painter: Painter): void {
  const px = painter.fontSize();
  const head = { ...box, height: clamp(box.height - 3 * px, 1.5 * px, 2.8 * px) };
  const scale = Math.min(1, (head.height / painter.unit - 5) / CARD.height);
  if (job) painter.card(withRoomForNumber(job, scale, painter), getCentre(head), { scale });
  else {
    const fittingPx = (0.95 * px * box.width) / painter.measureTightly(value.texts[0]!);
    drawLabel(value, head, painter, { anchor: 'middle', px: Math.min(0.75 * head.height, fittingPx) });
  }
  const labels = job ? [value, ...notes] : notes;
  for (const [i, line] of stackLines(trimTop(box, head.height), labels.length, 1.2 * px, 1.4 * px).entries())
    drawLabel(labels[i]!, line, painter, { anchor: 'middle' });
}

function drawAccess(access: AccessAppearance, slot: Box, painter: Painter): void {
  const { unit } = painter;
  const box = inflate(slot, -0.06 * slot.height);
  painter.box(box, getRowStyle(access, unit, access.isUncommitted), box.height / 2 / unit);
  if (access.messageId !== undefined)
    painter.dataAreas.push({ box, subject: { kind: 'message', id: access.messageId }, label: access.texts[0] });
  const padding = Math.max(unit, (box.height - 1.55 * painter.fontSize()) / 2);
  const inside = trimBox(box, padding, padding + 5 * unit);
  const space =
    access.ordinal === undefined ? trimBox(inside, 7 * unit) : drawOrdinal(access.ordinal, access.hue, inside, painter);
  const px = getRowPx(access, space, painter);
  const rest = drawLabel(access, space, painter, { px });
  if (access.note) drawLabel(access.note, rest, painter, { anchor: 'end' });
}
