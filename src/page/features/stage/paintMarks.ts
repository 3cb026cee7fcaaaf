import { parseTransform } from '#engine/scene/parts/transform.ts';
import type { Mark } from '#engine/scene/scene.ts';

/** Resolves a CSS colour or font, such as `var(--text)`, to a value that a canvas accepts. */
export type StyleResolver = (css: string) => string;

type Context2D = CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D;

/**
 * Paints marks on a canvas exactly as the browser renders them as SVG, so that a card looks the same in flight and at
 * rest.
 */
export function paintMarks(context: Context2D, marks: readonly Mark[], resolve: StyleResolver): void {
  for (const { tag, attributes, text, marks: inner } of marks) {
    const getNumber = (name: string, fallback = 0) => Number(attributes[name] ?? fallback);
    context.save();
    if (attributes.transform !== undefined) applyTransform(context, String(attributes.transform));
    context.globalAlpha *= getNumber('opacity', 1);
    if (tag === 'g') paintMarks(context, inner ?? [], resolve);
    else if (tag === 'text') paintText(context, text ?? '', attributes, resolve);
    else {
      const path =
        tag === 'path'
          ? new Path2D(String(attributes.d))
          : tag === 'circle'
            ? createCirclePath(getNumber('cx'), getNumber('cy'), getNumber('r'))
            : createRectPath(getNumber('x'), getNumber('y'), getNumber('width'), getNumber('height'), getNumber('rx'));
      fillAndStroke(context, attributes, resolve, path);
    }
    context.restore();
  }
}

function fillAndStroke(context: Context2D, attributes: Mark['attributes'], resolve: StyleResolver, path: Path2D) {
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
  // SVG's default. A canvas defaults to 10.
  context.miterLimit = 4;
  if (strokeDasharray !== undefined) context.setLineDash(String(strokeDasharray).split(/[ ,]+/).map(Number));
  context.stroke(path);
}

const ALIGNMENTS: { readonly [anchor: string]: CanvasTextAlign } = { start: 'left', middle: 'center', end: 'right' };

function paintText(
  context: Context2D,
  text: string,
  { x = 0, y = 0, fontSize = 14, fontWeight = 400, className, ...more }: Mark['attributes'],
  resolve: StyleResolver,
) {
  context.font = `${fontWeight} ${fontSize}px ${resolve(className === 'number' ? 'var(--font-mono)' : 'var(--font-sans)')}`;
  context.textAlign = ALIGNMENTS[more.textAnchor ?? 'start']!;
  context.fillStyle = resolve(String(more.fill ?? 'var(--text)'));
  context.fillText(text, Number(x), Number(y));
}

function createCirclePath(x: number, y: number, radius: number): Path2D {
  const path = new Path2D();
  if (radius > 0) path.arc(x, y, radius, 0, 2 * Math.PI);
  return path;
}

function createRectPath(x: number, y: number, width: number, height: number, radius: number): Path2D {
  const path = new Path2D();
  // SVG skips a box without area; a canvas would throw.
  if (width > 0 && height > 0) path.roundRect(x, y, width, height, Math.min(radius, width / 2, height / 2));
  return path;
}

function applyTransform(context: Context2D, text: string): void {
  for (const { name, numbers } of parseTransform(text)) {
    const [a = 0, b] = numbers;
    if (name === 'translate') context.translate(a, b ?? 0);
    else if (name === 'rotate') context.rotate((a * Math.PI) / 180);
    else if (name === 'scale') context.scale(a, b ?? a);
  }
}
