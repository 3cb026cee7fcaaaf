import type { Painter } from '../painter.ts';
import { type Box, getCentre } from '../parts/box.ts';
import type { Shape } from '../sceneDescription.ts';

type ChevronProps = {
  readonly name: string;
  /** Lines below the name. The layout must leave space for them. */
  readonly notes?: readonly string[];
  /** The jobs that backpressure keeps with their senders. */
  readonly heldBack?: number;
};

/** An external producer of work, drawn as a chevron that points into the system. */
export const chevron: Shape<ChevronProps> = {
  sizes: [
    { name: 'named', width: [72, 72], height: [92, 92] },
    { name: 'plain', width: [34, 34], height: [40, 40] },
  ],
  getBody: (box, size, unit) => (size === 'named' ? { ...box, height: box.height - 26 * unit } : box),
  draw({ name, notes = [], heldBack = 0 }, { body, box, size }, painter) {
    const { x, width } = body;
    if (heldBack > 0) drawHeldBack(heldBack, body, size, painter);
    else drawChevron(body, painter);
    if (size !== 'named') return;
    const at = { x: x + width / 2, y: box.y + box.height - 9 * painter.unit };
    painter.text(at, name, { px: width * 0.22, isStrong: true, anchor: 'middle' });
    for (const [i, note] of notes.entries())
      painter.text({ ...at, y: at.y + (20 + 17 * i) * painter.unit }, note, { tone: 'soft', anchor: 'middle' });
  },
};

/** A producer that leaves the width to the queue. */
export const smallChevron: Shape<ChevronProps> = { ...chevron, sizes: chevron.sizes.slice(1) };

/** In layout units. */
export const CHEVRON_NAME_HEIGHT = 17;
const MAX_INLINE_WIDTH = 28;

/** A small producer with its name above it, for links that leave to the right or downwards. */
export const titledChevron: Shape<ChevronProps> = {
  sizes: [{ name: 'titled', width: [56, 56], height: [45, 51] }],
  getBody(box, _, unit) {
    const side = box.height - CHEVRON_NAME_HEIGHT * unit;
    return { x: box.x + (box.width - side) / 2, y: box.y + CHEVRON_NAME_HEIGHT * unit, width: side, height: side };
  },
  draw(props, placement, painter) {
    const { box, body } = placement;
    chevron.draw(props, placement, painter);
    const at = { x: getCentre(box).x, y: body.y - 0.85 * painter.fontSize() };
    painter.text(at, props.name, { isStrong: true, anchor: 'middle' });
  },
};

/** A producer that is one line high, with its name before it. */
export const inlineChevron: Shape<ChevronProps> = {
  sizes: [{ name: 'inline', width: [84, 96], height: [16, 34] }],
  draw({ name }, { box }, painter) {
    const width = Math.min(box.height, MAX_INLINE_WIDTH * painter.unit);
    const x = box.x + box.width - width;
    drawChevron({ ...box, x, width }, painter);
    painter.hintAt = getCentre({ ...box, x, width });
    painter.text({ x: x - 3 * painter.unit, y: getCentre(box).y }, name, { isStrong: true, anchor: 'end' });
  },
};

const HELD_BACK = { fill: 'var(--state-suspect-soft)', stroke: 'var(--state-suspect)' };
const PLAIN = { fill: 'var(--surface-sunken)', stroke: 'var(--line-strong)' };

/** The notch is shallower than usual, which makes room for the count just right of the centre. */
function drawHeldBack(count: number, body: Box, size: string, painter: Painter): void {
  const { x, y, width, height } = body;
  const style = { tone: 'suspect', isStrong: true, anchor: 'middle' } as const;
  drawChevron(body, painter, 0.16 * width, HELD_BACK);
  painter.hintAt = { x: x + width + 4 * painter.unit, y: y + height - 4 * painter.unit };
  const text = size === 'named' || count < 1_000 ? String(count) : `${Math.floor(count / 1_000)}k`;
  painter.text({ x: x + 0.54 * width, y: y + height / 2 }, text, { ...style, px: 0.26 * width });
  if (size === 'named') painter.text({ x: x + width / 2, y: y - 11 * painter.unit }, 'held back', style);
}

export function drawChevron(
  { x, y, width, height }: Box,
  painter: Painter,
  notch = width * 0.32,
  colours = PLAIN,
): void {
  const d = `M${x} ${y}H${x + width - notch}L${x + width} ${y + height / 2}L${x + width - notch} ${y + height}H${x}L${x + notch} ${y + height / 2}Z`;
  painter.path(
    d,
    painter.outline({
      ...colours,
      strokeWidth: 1.8 * painter.unit,
      strokeLinejoin: 'round',
    }),
  );
}
