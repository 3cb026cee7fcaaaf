import { MIN_FONT_PX, type Painter } from '#engine/scene/painter.ts';
import { type Box, getCentre } from '#engine/scene/parts/box.ts';
import type { Tone } from '#engine/scene/scene.ts';
import type { Shape } from '#engine/scene/sceneDescription.ts';

/** The arrangement gives each shape its box, and the shape adapts to that. */
export const defineShape = <Props>(draw: Shape<Props>['draw']): Shape<Props> => ({
  sizes: [{ name: 'fitted', width: [0, Number.POSITIVE_INFINITY], height: [0, Number.POSITIVE_INFINITY] }],
  draw,
});

/** The `px` option for text of this many times the smallest font. */
const toPx = (em: number, { unit }: Painter): number => em * MIN_FONT_PX.x * unit;

export type LineStyle = {
  readonly anchor?: 'start' | 'middle' | 'end';
  readonly tone?: Tone | undefined;
  readonly ink?: string;
  readonly isStrong?: boolean;
  /** The largest size, as a multiple of the smallest font. */
  readonly em?: number;
};

/** Text shrinks to this share of its size before a shorter alternative replaces it. */
const MIN_SHRINK = 0.7;
/** `measureText` is an upper bound, about a tenth more. */
const TYPICAL_WIDTH_RATIO = 0.92;

/** The first alternative that fits a width, with its size. */
export function fitLine(texts: readonly string[], widthPx: number, maxEm: number, painter: Painter) {
  for (const text of texts) {
    const widthPerEm = TYPICAL_WIDTH_RATIO * painter.measureText(text, 0, true);
    const em = Math.min(maxEm, widthPx / widthPerEm);
    const minEm = text === texts.at(-1) ? 1 : Math.max(1, MIN_SHRINK * maxEm);
    if (em >= minEm) return { text, em, widthPx: em * widthPerEm };
  }
  return undefined;
}

const ANCHOR_SHARES = { start: 0, middle: 0.5, end: 1 } as const;

/** Writes the first alternative that fits in a box, or nothing. Returns its width. */
export function writeLine(texts: readonly string[], box: Box, style: LineStyle, painter: Painter): number {
  const { em = 1, anchor = 'start', ...rest } = style;
  const line = fitLine(texts, box.width, Math.max(1, em), painter);
  if (line === undefined) return 0;
  const at = { x: box.x + ANCHOR_SHARES[anchor] * box.width, y: getCentre(box).y };
  painter.text(at, line.text, { ...rest, anchor, px: toPx(line.em, painter), widthPx: Number.POSITIVE_INFINITY });
  return line.widthPx;
}

/** Writes a part's name. An author's own name is shortened instead of left out. Returns its width. */
export function writeName(names: readonly string[], box: Box, style: LineStyle, painter: Painter): number {
  const fits = fitLine(names.slice(0, 1), box.width, 1, painter) !== undefined;
  if (fits || !painter.hasNames(names[0]))
    return writeLine(fits ? names.slice(0, 1) : names, box, { ...style, isStrong: true }, painter);
  const { anchor = 'start' } = style;
  const at = { x: box.x + ANCHOR_SHARES[anchor] * box.width, y: getCentre(box).y };
  painter.text(at, names, { anchor, isStrong: true, widthPx: box.width });
  return Math.min(box.width, painter.measureText(names[0]!, 0, true));
}
