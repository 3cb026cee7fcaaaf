import { round1 } from '#common/utils/math.ts';
import type { Box, Point } from './parts/box.ts';
import { getItemHue, lightDark, themedColour } from './parts/hue.ts';
import { getPhotoLayers, PHOTO, type PhotoTone } from './parts/photo.ts';
import { estimateNumberWidth } from './parts/text.ts';
import type { JobAppearance, Style, Tone } from './scene.ts';

/** The part of `Painter` that a card needs. The painter itself draws cards, so this file can't import it. */
export type CardPainter = {
  readonly unit: number;
  readonly isPlain: boolean;
  fontSize(px: number): number;
  path(d: string, style: Style): void;
  box(box: Box, style: Style, corner: number): void;
  group(name: string, attributes: Style, draw: () => void): void;
  condensedNumber(
    at: Point,
    text: string,
    options: { px: number; widthPx: number; isStrong: boolean; tone?: Tone },
  ): void;
};

const PAPER = lightDark('#fff', '#1d232d');

/** OKLCH lightness and chroma of each tone, in the light and dark themes. The subject is always darker than the sky. */
const TONES: { readonly [tone in PhotoTone | 'sky' | 'ground']: readonly [day: string, night: string] } = {
  sky: ['0.86 0.085', '0.56 0.1'],
  ground: ['0.86 0.085', '0.4 0.08'],
  mid: ['0.72 0.11', '0.42 0.09'],
  dark: ['0.42 0.11', '0.24 0.06'],
  light: ['0.985 0.02', '0.93 0.045'],
};

/** The paper's size and border, in layout units. */
const [WIDTH, HEIGHT, EDGE] = [50, 34, 2.5];

type PhotoCardOptions = {
  /** The size of a unit in pixels. */
  readonly unit: number;
  /** The paper's outline. */
  readonly edge: Style;
};

/** Draws a job as a printed photo of its file name's subject. `drawCardNumber` adds its number. */
export function drawPhotoCard(
  job: JobAppearance,
  { x, y }: Point,
  painter: CardPainter,
  { unit, edge }: PhotoCardOptions,
): void {
  const hue = getItemHue(job.id);
  const fill = (tone: keyof typeof TONES) => themedColour(...TONES[tone], hue);
  const width = WIDTH * (job.width ?? 1);
  const isNumberOnly = !job.isUnnumbered && fitNumber(job, painter, unit).replacesPhoto;
  const drawSubject = (): void => {
    for (const [tone, d] of getPhotoLayers(job.id)) painter.path(d, { fill: fill(tone) });
  };
  painter.group('print', { transform: `translate(${x} ${y}) scale(${Math.round(unit * 100) / 100})` }, () => {
    const strokeWidth = Number(edge.strokeWidth) / unit;
    painter.box(
      { x: -width / 2, y: -HEIGHT / 2, width, height: HEIGHT },
      { ...edge, fill: PAPER, strokeWidth },
      4 / painter.unit,
    );
    const sky = { x: EDGE - width / 2, y: PHOTO.top, width: width - 2 * EDGE, height: PHOTO.height };
    painter.box(sky, { fill: fill(isNumberOnly ? 'ground' : 'sky') }, 0);
    if (painter.isPlain || job.isPlain || isNumberOnly) return;
    // A larger job is a panorama that repeats its subject.
    const maxOffset = (width - WIDTH) / 2;
    if (maxOffset === 0) drawSubject();
    else
      for (let offset = maxOffset; offset >= -maxOffset - 0.1; offset -= WIDTH)
        painter.group('subject', { transform: `translate(${Math.round(offset * 10) / 10} 0)` }, drawSubject);
  });
}

/** The number's distance from the card's left side, in layout units. */
const NUMBER_INSET = 3.2;

/** What a tab adds to its number's width, and its corner's radius. */
const TAB = { padding: 4.5, corner: 2.5 } as const;
/** The share of a photo that the tab may cover, and how far digits are condensed to stay within it. */
const MAX_TAB_SHARE = 0.35;
const MIN_CONDENSED_RATIO = 0.8;
/** In layout units. A larger number hides even a panorama. */
const MAX_FONT = 25;

/** A card that is too small for both its number and its photo shows only the number, on the photo's colour. */
function fitNumber(job: JobAppearance, painter: CardPainter, unit: number) {
  const width = WIDTH * (job.width ?? 1) * unit;
  const text = String(job.id);
  const px = (text.length > 2 ? 14 : 16) * unit;
  const fontPx = painter.fontSize(px);
  const naturalWidth = estimateNumberWidth(text, fontPx);
  const tabHeight = 3 * unit + 0.74 * fontPx;
  const photoArea = (width - 2 * EDGE * unit) * PHOTO.height * unit;
  const roomOnTab = (MAX_TAB_SHARE * photoArea) / tabHeight - TAB.padding * unit;
  const replacesPhoto = roomOnTab < MIN_CONDENSED_RATIO * naturalWidth || fontPx > MAX_FONT * unit;
  const widthPx = Math.min(naturalWidth, replacesPhoto ? width - (NUMBER_INSET + 2) * unit : roomOnTab);
  return { text, width, px, fontPx, naturalWidth, widthPx, replacesPhoto };
}

/** Draws the job's number on a tab at the bottom left of a photo that is centred on the origin. */
export function drawCardNumber(
  job: JobAppearance,
  painter: CardPainter,
  { unit, tone }: { readonly unit: number; readonly tone?: Tone },
): void {
  const { text, width, px, fontPx, naturalWidth, widthPx, replacesPhoto } = fitNumber(job, painter, unit);
  // The long ids of an import are left out where they don't fit.
  if (job.isPlain && naturalWidth + 2 * unit > width) return;
  const style = { px, widthPx, isStrong: true, tone };
  const lowY = 15 * unit - fontPx * 0.37;
  // A torn card keeps its tab, because the tear would run through the digits.
  if (replacesPhoto && tone === undefined)
    return painter.condensedNumber({ x: -widthPx / 2, y: job.failures ? lowY : 0 }, text, style);
  const corner = TAB.corner * unit;
  const left = 2 * unit - width / 2;
  const right = Math.min(left + widthPx + TAB.padding * unit, -left);
  const top = (HEIGHT / 2 - 5.5) * unit - 0.74 * fontPx;
  const [x0, x1, x2, y0, y1, y2] = [left, right - corner, right, top, top + corner, 14.9 * unit].map(round1);
  painter.path(`M${x0} ${y0}H${x1}Q${x2} ${y0} ${x2} ${y1}V${y2}H${x0}Z`, { fill: PAPER });
  const at = { x: NUMBER_INSET * unit - width / 2, y: lowY };
  painter.condensedNumber(at, text, style);
}
