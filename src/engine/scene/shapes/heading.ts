import type { Painter } from '../painter.ts';
import { type Box, getCentre } from '../parts/box.ts';
import type { Shape } from '../sceneDescription.ts';

/** In layout units. */
const NAME_FONT = 16;
const LINE_HEIGHT = 19;
const LAST_SPACE = / (?=\S+$)/;

/** A rule's name, followed by its details. A block stands on the shape that it describes. */
export const heading: Shape<readonly string[]> = {
  isRecord: true,
  sizes: [
    { name: 'block', width: [150, 150], height: [78, 78] },
    { name: 'line', width: [150, 600], height: [22, 22] },
  ],
  draw([name = '', ...details], { box, size }, painter) {
    // Otherwise a tap on it would reach the nearest process.
    painter.dataArea(box);
    if (size === 'line') drawLine(name, details, box, painter);
    else drawBlock(name, details, box, painter);
  },
};

function drawLine(name: string, details: readonly string[], box: Box, painter: Painter): void {
  const style = { px: NAME_FONT * painter.unit, isStrong: true, widthPx: box.width };
  const full = [name, ...details].join(' · ');
  // The font shrinks before the details are dropped.
  painter.text({ x: box.x, y: getCentre(box).y }, painter.measureText(full, 0, true) <= box.width ? full : name, style);
}

function drawBlock(name: string, details: readonly string[], box: Box, painter: Painter): void {
  const px = NAME_FONT * painter.unit;
  const nameLines = painter.measureText(name, px, true) <= box.width ? [name] : name.split(LAST_SPACE);
  const lines = [...nameLines, ...details];
  const lineHeight = LINE_HEIGHT * painter.unit;
  const top = box.y + box.height - lines.length * lineHeight;
  for (const [i, text] of lines.entries()) {
    const style = i < nameLines.length ? { px, isStrong: true } : ({ tone: 'soft' } as const);
    painter.text({ x: getCentre(box).x, y: top + (i + 0.5) * lineHeight }, text, { ...style, anchor: 'middle' });
  }
}
