import { parseTransform } from '../../../scene/parts/transform.ts';
import type { Mark } from '../../../scene/scene.ts';

/** What a colour or a font of the page's style is at present, as a canvas understands it. */
export type Resolve = (css: string) => string;

/** A canvas on the page, or one beside it. */
type Brush = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

/** Draws marks on a canvas as the browser draws them as SVG, so that a card looks the same on its way and in its place. */
export function paint(context: Brush, marks: readonly Mark[], resolve: Resolve): void {
  for (const { tag, attributes, text, marks: inner } of marks) {
    const number = (name: string, other = 0) => Number(attributes[name] ?? other);
    context.save();
    if (attributes.transform !== undefined) transform(context, String(attributes.transform));
    context.globalAlpha *= number('opacity', 1);
    if (tag === 'g') paint(context, inner ?? [], resolve);
    else if (tag === 'text') write(context, text ?? '', attributes, resolve);
    else {
      const path =
        tag === 'path'
          ? new Path2D(String(attributes.d))
          : tag === 'circle'
            ? circle(number('cx'), number('cy'), number('r'))
            : box(number('x'), number('y'), number('width'), number('height'), number('rx'));
      colour(context, attributes, resolve, path);
    }
    context.restore();
  }
}

function colour(context: Brush, attributes: Mark['attributes'], resolve: Resolve, path: Path2D) {
  const { fill = 'black', stroke = 'none', strokeDasharray } = attributes;
  if (fill !== 'none') {
    context.fillStyle = resolve(String(fill));
    context.fill(path);
  }
  if (stroke === 'none') return;
  context.strokeStyle = resolve(String(stroke));
  context.lineWidth = Number(attributes.strokeWidth ?? 1);
  context.lineCap = (attributes.strokeLinecap ?? 'butt') as CanvasLineCap;
  context.lineJoin = (attributes.strokeLinejoin ?? 'miter') as CanvasLineJoin;
  // As in SVG; a canvas would allow 10.
  context.miterLimit = 4;
  if (strokeDasharray !== undefined) context.setLineDash(String(strokeDasharray).split(/[ ,]+/).map(Number));
  context.stroke(path);
}

const ALIGNMENTS: { readonly [anchor: string]: CanvasTextAlign } = { start: 'left', middle: 'center', end: 'right' };

function write(
  context: Brush,
  text: string,
  { x = 0, y = 0, fontSize = 14, fontWeight = 400, className, ...more }: Mark['attributes'],
  resolve: Resolve,
) {
  context.font = `${fontWeight} ${fontSize}px ${resolve(className === 'number' ? 'var(--font-numbers)' : 'var(--font-words)')}`;
  context.textAlign = ALIGNMENTS[more.textAnchor ?? 'start']!;
  context.fillStyle = resolve(String(more.fill ?? 'var(--ink)'));
  context.fillText(text, Number(x), Number(y));
}

function circle(x: number, y: number, radius: number): Path2D {
  const path = new Path2D();
  if (radius > 0) path.arc(x, y, radius, 0, 2 * Math.PI);
  return path;
}

function box(x: number, y: number, width: number, height: number, radius: number): Path2D {
  const path = new Path2D();
  // SVG leaves such a box out; a canvas would throw.
  if (width > 0 && height > 0) path.roundRect(x, y, width, height, Math.min(radius, width / 2, height / 2));
  return path;
}

function transform(context: Brush, text: string): void {
  for (const { name, numbers } of parseTransform(text)) {
    const [a = 0, b] = numbers;
    if (name === 'translate') context.translate(a, b ?? 0);
    else if (name === 'rotate') context.rotate((a * Math.PI) / 180);
    else if (name === 'scale') context.scale(a, b ?? a);
  }
}
