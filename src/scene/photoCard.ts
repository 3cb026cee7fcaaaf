import type { Box, Point } from './parts/box.ts';
import { getItemHue, lightDark, themedColour } from './parts/hue.ts';
import { getPhotoLayers, PHOTO, type PhotoTone } from './parts/photo.ts';
import type { JobAppearance, Style, Tone } from './scene.ts';

/** The part of `Painter` that a card needs. The painter itself draws cards, so this file can't import it. */
type CardPainter = {
  readonly unit: number;
  readonly isPlain: boolean;
  fontSize(px: number): number;
  path(d: string, style: Style): void;
  box(box: Box, style: Style, corner: number): void;
  group(name: string, attributes: Style, draw: () => void): void;
  text(at: Point, text: string, options: { px: number; isNumber: boolean; isStrong: boolean; tone?: Tone }): void;
};

const PAPER = lightDark('#fff', '#1d232d');

/** OKLCH lightness and chroma of each tone, in the light and dark themes. The subject is always darker than the sky. */
const TONES: { readonly [tone in PhotoTone | 'sky']: readonly [day: string, night: string] } = {
  sky: ['0.86 0.085', '0.56 0.1'],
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
  /** Omit for the lower photo of a stack, whose number is hidden. */
  readonly number?: { readonly tone?: Tone };
};

/** Draws a job as a printed photo of its file name's subject, with the job number at the bottom left. */
export function drawPhotoCard(
  job: JobAppearance,
  { x, y }: Point,
  painter: CardPainter,
  { unit, edge, number }: PhotoCardOptions,
): void {
  const hue = getItemHue(job.id);
  const fill = (tone: keyof typeof TONES) => themedColour(...TONES[tone], hue);
  const width = WIDTH * (job.width ?? 1);
  const text = String(job.id);
  const px = (text.length > 2 ? 14 : 16) * unit;
  const digits = painter.fontSize(px);
  const [tabWidth, tabHeight] = [(text.length * digits * 0.6) / unit + 2, (digits * 0.74) / unit + 4.5];
  // The long ids of an import would run into each other on small cards.
  const hasNumber = number !== undefined && !(job.isPlain && tabWidth > width);
  const drawSubject = (): void => {
    if (painter.isPlain || job.isPlain) return;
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
    painter.box(sky, { fill: fill('sky') }, 0);
    // A larger job is a panorama that repeats its subject.
    const maxOffset = (width - WIDTH) / 2;
    if (maxOffset === 0) drawSubject();
    else
      for (let offset = maxOffset; offset >= -maxOffset - 0.1; offset -= WIDTH)
        painter.group('subject', { transform: `translate(${Math.round(offset * 10) / 10} 0)` }, drawSubject);
    if (!hasNumber) return;
    const top = Math.round((HEIGHT / 2 - 1 - tabHeight) * 10) / 10;
    const d = `M${2 - width / 2} ${top}h${Math.round(tabWidth * 10) / 10}q2.5 0 2.5 2.5V14.9H${2 - width / 2}Z`;
    painter.path(d, { fill: PAPER });
  });
  if (!hasNumber) return;
  const at = { x: x - (width / 2 - 3.2) * unit, y: y + 15 * unit - digits * 0.37 };
  painter.text(at, text, { px, isNumber: true, isStrong: true, tone: number.tone });
}
