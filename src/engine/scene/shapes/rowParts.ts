import { round1 } from '#common/utils/math.ts';
import { withOrdinalSuffix } from '#common/utils/text.ts';
import { CARD, getStrokeColour, MIN_FONT_PX, type Painter } from '../painter.ts';
import { type Box, getCentre } from '../parts/box.ts';
import { themedColour } from '../parts/hue.ts';
import { estimateNumberWidth } from '../parts/text.ts';
import type { JobAppearance, Style, Tone } from '../scene.ts';

/* What a program's lines and a table's rows are made of. Each `draw` function returns the space that it leaves. */

/** A state's tone takes precedence over a process's hue. */
export type Colour = Readonly<{ tone?: Tone | undefined; hue?: number | undefined }>;

/** `texts` are alternatives, from longest to shortest. */
export type Label = Colour & { readonly texts: readonly string[] };

export const ROW_GAP = 6;
/** The space at both sides of a card's number, in the card's units. */
const NUMBER_MARGINS = 6;
const ROUNDING_PX = 0.5;
/** A card leaves the rest of a narrow row to its label. */
const MAX_CARD_SHARE = 0.4;

export const trimBox = (box: Box, left: number, right = 0): Box => ({
  ...box,
  x: box.x + left,
  width: box.width - left - right,
});

export const trimTop = (box: Box, top: number): Box => ({ ...box, y: box.y + top, height: box.height - top });

/** Divides a box into equal parts along an axis. */
export function splitBox(box: Box, count: number, axis: 'x' | 'y', gap: number): Box[] {
  const side = axis === 'x' ? 'width' : 'height';
  const step = (box[side] + gap) / count;
  return Array.from({ length: count }, (_, i) => ({ ...box, [axis]: box[axis] + i * step, [side]: step - gap }));
}

/** The boxes of as many of `count` lines as fit, from the top. */
export function stackLines(box: Box, count: number, minHeight: number, maxHeight: number): Box[] {
  const length = Math.max(0, Math.min(count, Math.floor((box.height + ROUNDING_PX) / minHeight)));
  return splitBox({ ...box, height: Math.min(box.height, length * maxHeight) }, length, 'y', 0);
}

export function getRowStyle({ tone, hue }: Colour, unit: number, isDashed = false): Style {
  const line = { strokeWidth: round1(1.3 * unit), ...(isDashed && { strokeDasharray: `${round1(4 * unit)}` }) };
  if (tone !== undefined && tone !== 'soft')
    return {
      ...line,
      fill: `var(--state-${tone}-soft)`,
      stroke: `var(--state-${tone})`,
      strokeWidth: round1(2 * unit),
    };
  if (hue === undefined) return { ...line, fill: 'var(--surface)', stroke: 'var(--line)' };
  return { ...line, fill: themedColour('0.965 0.02', '0.29 0.04', hue), stroke: getStrokeColour(hue) };
}

/** A row of this height can hold a laptop's text. In layout units. */
const ROOMY_ROW_HEIGHT = 19.5;

/** How much a phone's text may grow in a row of this height: up to a laptop's size. */
export const getTextGrowth = (rowHeight: number, { unit, minFontPx }: Painter): number =>
  rowHeight < ROOMY_ROW_HEIGHT * unit ? 1 : Math.max(1, (MIN_FONT_PX.x * unit) / minFontPx);

/** The `px` that gives text of `growth` times the smallest size. */
export const getGrownPx = (growth: number, { unit }: Painter): number => growth * MIN_FONT_PX.x * unit;

/** The `px` for a row's label. It grows only if neither it nor the note after it has to be shortened for that. */
export function getRowPx(label: Label & { readonly note?: Label | undefined }, space: Box, painter: Painter): number {
  const growth = getTextGrowth(space.height, painter);
  if (growth === 1) return 0;
  const measure = ({ texts }: Label) => painter.measureTightly(painter.findFitting(texts, space.width) ?? '');
  const noteWidth = label.note ? measure(label.note) + (ROW_GAP + 2) * painter.unit : 0;
  return growth * measure(label) + noteWidth <= space.width ? getGrownPx(growth, painter) : 0;
}

/** Draws the longest alternative that fits, or none. `px` is a larger font size than the minimum. */
export function drawLabel(
  { texts, tone, hue }: Label,
  box: Box,
  painter: Painter,
  { anchor = 'start', px = 0 }: { readonly anchor?: 'start' | 'middle' | 'end'; readonly px?: number } = {},
): Box {
  const scale = painter.fontSize(px) / painter.fontSize();
  const text = painter.findFitting(texts, box.width / scale);
  if (text === undefined) return box;
  const at = { x: box.x + box.width * { start: 0, middle: 0.5, end: 1 }[anchor], y: getCentre(box).y };
  painter.text(at, text, { px, anchor, tone, hue: tone === undefined ? hue : undefined, isStrong: tone !== 'soft' });
  const used = scale * painter.measureTightly(text) + (ROW_GAP + 2) * painter.unit;
  return anchor === 'end' ? trimBox(box, 0, used) : trimBox(box, used);
}

/** Widens a small card that its number would not fit on. */
export function withRoomForNumber(job: JobAppearance, scale: number, painter: Painter): JobAppearance {
  const unit = painter.unit * scale;
  const width = (estimateNumberWidth(String(job.id), painter.fontSize()) / unit + NUMBER_MARGINS) / CARD.width;
  return width > 1 ? { ...job, width: Math.ceil(width * 20) / 20 } : job;
}

/** Draws a job's card, scaled to the row's height. */
export function drawRowCard(
  job: JobAppearance,
  box: Box,
  painter: Painter,
  { anchor = 'start', isHeld = false }: { readonly anchor?: 'start' | 'end'; readonly isHeld?: boolean } = {},
): Box {
  const { unit } = painter;
  const scale = Math.min(1, (box.height / unit - 3) / CARD.height, (MAX_CARD_SHARE * box.width) / unit / CARD.width);
  const cardWidth = CARD.width * scale * unit;
  const wideJob = withRoomForNumber(job, scale, painter);
  const width = cardWidth * (wideJob.width ?? 1);
  const x = anchor === 'start' ? box.x : box.x + box.width - width;
  painter.card(wideJob, { x: x + width / 2, y: getCentre(box).y }, { scale, isHeld });
  return anchor === 'start' ? trimBox(box, width + ROW_GAP * unit) : trimBox(box, 0, width + ROW_GAP * unit);
}

export const getOrdinalWidth = (ordinal: number, painter: Painter): number =>
  estimateNumberWidth(withOrdinalSuffix(ordinal), painter.fontSize()) + 9 * painter.unit;

/** Draws "3rd" on a pill. A line and the access that it made carry the same one. */
export function drawOrdinal(ordinal: number, hue: number, box: Box, painter: Painter): Box {
  const { unit } = painter;
  const height = Math.min(box.height - 2 * unit, 1.55 * painter.fontSize());
  const pill = { x: box.x, y: getCentre(box).y - height / 2, width: getOrdinalWidth(ordinal, painter), height };
  painter.box(pill, { fill: getStrokeColour(hue) }, height / 2 / unit);
  painter.text(getCentre(pill), withOrdinalSuffix(ordinal), {
    anchor: 'middle',
    isStrong: true,
    ink: 'var(--surface)',
  });
  return trimBox(box, pill.width + ROW_GAP * unit);
}
