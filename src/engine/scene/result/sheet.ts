import { round1 } from '#common/utils/math.ts';
import { getHighlightStyles } from '../highlightStyle.ts';
import { getTextColour } from '../painter.ts';
import { type Box, contains, overlap, type Point, type Size } from '../parts/box.ts';
import { estimateTextWidth, splitWords } from '../parts/text.ts';
import type { Mark, Style, Tone } from '../scene.ts';

/** The smallest font size, in units. */
export const FONT = 12;
/** The height of a line of text, in em. */
const LINE_EM = 1.15;
export const LINE = FONT * LINE_EM;

export type TextStyle = {
  readonly size?: number;
  readonly isStrong?: boolean;
  readonly tone?: Tone;
  /** The text stands on a solid fill. */
  readonly isInverse?: boolean;
  readonly anchor?: 'start' | 'middle' | 'end';
};

const ANCHOR_OFFSET = { start: 0, middle: 0.5, end: 1 } as const;

export const measure = (text: string, { size = FONT, isStrong }: TextStyle = {}): number =>
  estimateTextWidth(text, size, isStrong);

export const getOutlinedStyle = (tone: Tone): Style =>
  tone === 'soft'
    ? { fill: 'var(--surface)', stroke: 'var(--line-strong)' }
    : { fill: `var(--state-${tone}-soft)`, stroke: `var(--state-${tone})` };

export const getLineColour = (tone: Tone): string => (tone === 'soft' ? 'var(--line-strong)' : `var(--state-${tone})`);

/**
 * Collects the marks of a drawing that is laid out in units, and scales them to pixels. It refuses text that would leave
 * the sheet or cover other text, so whatever is written first has priority.
 */
export class Sheet {
  readonly #shapes: Mark[] = [];
  readonly #texts: Mark[] = [];
  readonly #taken: Box[] = [];

  constructor(
    readonly size: Size,
    private readonly pxPerUnit: number,
  ) {}

  get marks(): readonly Mark[] {
    return [...this.#shapes, ...this.#texts];
  }

  /** Keeps later text out of a box. */
  reserve(box: Box): void {
    this.#taken.push(box);
  }

  /** Writes one line, vertically centred on `at`. Returns whether there was room. */
  write(text: string, at: Point, style: TextStyle = {}): boolean {
    const { size = FONT, isStrong, tone, isInverse, anchor = 'start' } = style;
    const [width, height] = [measure(text, style), size * LINE_EM];
    const box = { x: at.x - width * ANCHOR_OFFSET[anchor], y: at.y - height / 2, width, height };
    if (text === '' || !contains({ x: 0, y: 0, ...this.size }, box)) return false;
    if (this.#taken.some((other) => overlap(box, other))) return false;
    this.reserve({ ...box, x: box.x - 1.5, width: width + 3 });
    const colour = tone === undefined ? 'var(--text)' : getTextColour(tone);
    const attributes = {
      className: 'words',
      x: this.#px(at.x),
      y: this.#px(at.y + size * 0.36),
      fontSize: this.#px(size),
      fontWeight: isStrong ? 650 : 450,
      textAnchor: anchor,
      fill: isInverse ? 'var(--surface)' : colour,
    };
    this.#texts.push({ tag: 'text', attributes, text });
    return true;
  }

  /** Writes a label as close to centred on `at` as there is room for, but never so far that it no longer touches `at.x`. */
  writeNear(text: string, at: Point, style: TextStyle): boolean {
    for (let shift = 0; shift <= measure(text, style) / 2 + 2; shift += 2)
      for (const x of [at.x - shift, at.x + shift])
        if (this.write(text, { x, y: at.y }, { ...style, anchor: 'middle' })) return true;
    return false;
  }

  rect({ x, y, width, height }: Box, style: Style, { isDashed = false } = {}): void {
    const attributes = {
      x: this.#px(x),
      y: this.#px(y),
      width: this.#px(width),
      height: this.#px(height),
      rx: this.#px(Math.min(4, width / 3)),
      ...this.#stroke(1.3, isDashed),
      ...style,
    };
    this.#shapes.push({ tag: 'rect', attributes });
  }

  /** A single mark gets an outline on a plate. A whole row or period gets a grey band, through which other bands show. */
  highlight(box: Box, { isArea = false } = {}): void {
    const styles = isArea
      ? [{ className: 'highlight', fill: 'var(--state-waiting-fill)', opacity: 0.38 }]
      : getHighlightStyles(this.pxPerUnit);
    for (const style of styles) this.rect(box, style);
  }

  line(points: readonly Point[], colour: string, { width = 1, isDashed = false } = {}): void {
    const d = points.map(({ x, y }, index) => `${index === 0 ? 'M' : 'L'}${this.#px(x)} ${this.#px(y)}`).join('');
    const attributes = { d, fill: 'none', stroke: colour, strokeLinecap: 'round', ...this.#stroke(width, isDashed) };
    this.#shapes.push({ tag: 'path', attributes });
  }

  /** `d` is in units, relative to `origin`. */
  path(d: string, origin: Point, colour: string, { width = 1, isDashed = false } = {}): void {
    const transform = `translate(${this.#px(origin.x)} ${this.#px(origin.y)}) scale(${this.pxPerUnit})`;
    const stroke = {
      stroke: colour,
      strokeWidth: width,
      strokeLinejoin: 'round',
      ...(isDashed && { strokeDasharray: '4 3' }),
    };
    this.#shapes.push({ tag: 'path', attributes: { d, transform, fill: 'none', ...stroke } });
  }

  dot({ x, y }: Point, radius: number, fill: string): void {
    this.#shapes.push({ tag: 'circle', attributes: { cx: this.#px(x), cy: this.#px(y), r: this.#px(radius), fill } });
  }

  #stroke(width: number, isDashed: boolean): Style {
    return { strokeWidth: this.#px(width), ...(isDashed && { strokeDasharray: `${this.#px(4)} ${this.#px(4)}` }) };
  }

  #px(units: number): number {
    return round1(units * this.pxPerUnit);
  }
}

/** Prefers a line for each of two sentences, then two lines of similar length. */
export function breakLines(text: string, fits: (line: string) => boolean): string[] {
  const breakAt = (space: number) => (space > 0 ? [text.slice(0, space), text.slice(space + 1)] : [text]);
  const words = splitWords(text);
  const spaces = words.slice(1).map((_, i) => words.slice(0, i + 1).join(' ').length);
  const middle = spaces.find((space) => space >= Math.floor(text.length / 2 - 2)) ?? 0;
  const candidates = [[text], breakAt(text.indexOf('. ') + 1), breakAt(middle)];
  const fitting = candidates.find((lines) => lines.every(fits));
  if (fitting !== undefined) return fitting;
  const lines: string[] = [];
  for (const word of words) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && fits(longer)) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}
