import { CARD, getStrokeColour, getTextColour, MIN_FONT_PX, Painter } from './painter.ts';
import { centredBox, type Point, type Size } from './parts/box.ts';
import type { JobAppearance, Mark, MessageAppearance } from './scene.ts';
import { drawEnvelope } from './shapes/envelope.ts';
import { drawTornPhoto } from './shapes/floor.ts';

/** The colour of a message and of its trail. */
export function getSpriteColour({ hue, isRefused }: MessageAppearance): string {
  return isRefused ? 'var(--state-failed)' : hue === undefined ? 'var(--line-strong)' : getStrokeColour(hue);
}

/** The distance from a message's centre to the edge of everything drawn for it, in units. */
export function getSpriteRadius({ form, job }: MessageAppearance): number {
  const widths = form === 'card' || form === 'capsule' ? getCardWidth(job) : 0;
  return SYMBOL_RADIUS + widths * CARD_HALF_WIDTH;
}

/** Limits the width of a card in flight, as a multiple of the normal width, so that it doesn't cover nodes for long. */
const MAX_CARD_WIDTH = 1.8;
const getCardWidth = (job: JobAppearance | undefined): number => Math.min(MAX_CARD_WIDTH, job?.width ?? 1);

const SYMBOL_RADIUS = 22;
const CARD_HALF_WIDTH = 24;

/**
 * A message's marks, centred on the origin. A job in flight looks like its card in the queue; other messages are
 * symbols.
 */
export function createMessageMarks(appearance: MessageAppearance, unit: number, isSelected: boolean): readonly Mark[] {
  const painter = new Painter(unit, MIN_FONT_PX.x * unit, undefined, appearance.job?.isPlain);
  const { form, job, label, isHollow, isRefused, isMinor, isSmall } = appearance;
  const colour = getSpriteColour(appearance);
  const solid = { fill: isHollow ? 'var(--surface)' : colour, stroke: colour, strokeWidth: 2.4 * unit };
  const foreground = isHollow ? colour : 'var(--surface)';
  if (isSelected) drawSelectionRing(painter, form === 'card' ? CARD : { width: 26, height: 26 });
  switch (form) {
    case 'card':
      if (job !== undefined) {
        const isOutline = isHollow === true && !isRefused;
        painter.card({ ...job, width: getCardWidth(job) }, ORIGIN, { isOutline, scale: IN_FLIGHT_SCALE });
      }
      if (label !== undefined) drawBadge(painter, label, { x: 16 * unit, y: -18 * unit }, appearance);
      break;
    case 'diamond': {
      const r = (label === undefined ? 10 : 12) * unit;
      painter.path(`M0 ${-r}L${r} 0L0 ${r}L${-r} 0Z`, { ...solid, strokeLinejoin: 'round' });
      if (label !== undefined) painter.text(ORIGIN, label, { anchor: 'middle', isStrong: true, ink: foreground });
      break;
    }
    case 'ballot': {
      const r = 4 * unit;
      const d = isRefused
        ? `M${-r} ${-r}L${r} ${r}M${r} ${-r}L${-r} ${r}`
        : `M${-r} 0L${-r / 3} ${r * 0.8}L${r} ${-r * 0.8}`;
      painter.box(centredBox(ORIGIN, 18 * unit, 18 * unit), solid, 3);
      painter.path(d, { ...solid, fill: 'none', stroke: foreground, strokeLinecap: 'round', strokeLinejoin: 'round' });
      break;
    }
    case 'capsule':
      drawBadge(painter, label ?? '', ORIGIN, appearance);
      break;
    case 'cylinder':
      drawCylinder(painter, colour, label);
      break;
    case 'envelope':
      drawEnvelope(centredBox(ORIGIN, 27 * unit, 18 * unit), colour, 'var(--surface)', painter);
      break;
    case 'dot':
      painter.circle(ORIGIN, (isMinor ? 4.5 : 6) * (isSmall ? SMALL_DOT_SCALE : 1) * unit, {
        ...solid,
        strokeWidth: 2 * unit,
      });
      break;
  }
  return painter.marks;
}

const ORIGIN = { x: 0, y: 0 };
const SMALL_DOT_SCALE = 0.55;
/** A card in flight is slightly smaller, so that it fits between two rows on a phone. */
const IN_FLIGHT_SCALE = 0.86;

function drawSelectionRing(painter: Painter, { width, height }: Size): void {
  const box = centredBox(ORIGIN, (width + 10) * painter.unit, (height + 10) * painter.unit);
  painter.box(box, { fill: 'none', stroke: 'var(--accent)', strokeWidth: 3 * painter.unit }, 9);
}

/** The usual symbol of a database, for a message that carries a whole state. */
function drawCylinder(painter: Painter, colour: string, label: string | undefined): void {
  const { unit } = painter;
  const [x, y, rim] = (label === undefined ? [11, 8, 4] : [19, 13, 6]).map((length) => length * unit) as [
    number,
    number,
    number,
  ];
  const arcTo = (toX: number, toY: number) => `A${x} ${rim} 0 0 0 ${toX} ${toY}`;
  const style = { stroke: colour, strokeWidth: 2 * unit };
  painter.path(`M${-x} ${-y}V${y}${arcTo(x, y)}V${-y}Z`, { ...style, fill: colour });
  painter.path(`M${-x} ${-y}${arcTo(x, -y)}${arcTo(-x, -y)}`, { ...style, fill: 'var(--surface)' });
  if (label !== undefined)
    painter.text({ x: 0, y: rim }, label, { anchor: 'middle', isNumber: true, isStrong: true, ink: 'var(--surface)' });
}

/** A number in a coloured pill, such as an entry count or a token. Replies are hollow. */
function drawBadge(painter: Painter, label: string, at: Point, appearance: MessageAppearance): void {
  const { unit } = painter;
  const px = 14 * unit;
  const colour = appearance.isRefused
    ? getTextColour('failed')
    : appearance.hue === undefined
      ? 'var(--text-muted)'
      : getSpriteColour(appearance);
  const [background, foreground] = appearance.isHollow ? ['var(--surface)', colour] : [colour, 'var(--surface)'];
  const box = centredBox(at, Math.max(22 * unit, label.length * px * 0.6 + 14 * unit), px + 8 * unit);
  painter.box(
    box,
    { fill: background, stroke: appearance.isHollow ? colour : 'var(--surface)', strokeWidth: 2 * unit },
    12,
  );
  painter.text(at, label, { px, anchor: 'middle', isNumber: true, isStrong: true, ink: foreground });
}

/** The marks of a lost message: a torn card, or a cross if it carried no job. */
export function createLostMessageMarks({ job }: MessageAppearance, unit: number): readonly Mark[] {
  const painter = new Painter(unit, MIN_FONT_PX.x * unit, undefined, job?.isPlain);
  if (job === undefined) painter.cross(ORIGIN, 6);
  else drawTornPhoto(job, ORIGIN, painter);
  return painter.marks;
}
