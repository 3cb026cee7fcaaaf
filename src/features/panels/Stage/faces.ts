import { CARD, getStrokeColour, getTextColour, MIN_FONT_PX, Painter } from '../../../scene/painter.ts';
import { centredBox, type Point, type Size } from '../../../scene/parts/box.ts';
import type { JobAppearance, Mark, MessageAppearance } from '../../../scene/scene.ts';
import { drawTornPhoto } from '../../../scene/shapes/floor.ts';

/** The colour of a message, and of the way that it has come. */
export function colourOf({ hue, isRefused }: MessageAppearance): string {
  return isRefused ? 'var(--state-failed)' : hue === undefined ? 'var(--line-strong)' : getStrokeColour(hue);
}

/** From the middle of a face to the end of all that may be drawn with it, in units. */
export function halfOf({ form, job }: MessageAppearance): number {
  const widths = form === 'card' || form === 'capsule' ? widthOf(job) : 0;
  return HALF_OF_SHAPE + widths * HALF_OF_CARD;
}

/** A card on its way hides nobody for long: it is at most this many times as wide as an ordinary one. */
const WIDEST = 1.8;
const widthOf = (job: JobAppearance | undefined): number => Math.min(WIDEST, job?.width ?? 1);

const HALF_OF_SHAPE = 22;
const HALF_OF_CARD = 24;

/** A job on its way is the card that lies in a queue; all other messages are shapes. About the origin. */
export function marksOf(face: MessageAppearance, unit: number, isSelected: boolean): readonly Mark[] {
  const pen = new Painter(unit, MIN_FONT_PX.x * unit, undefined, face.job?.isPlain);
  const { form, job, label, isHollow, isRefused, isCourtesy } = face;
  const colour = colourOf(face);
  const solid = { fill: isHollow ? 'var(--surface)' : colour, stroke: colour, strokeWidth: 2.4 * unit };
  const ink = isHollow ? colour : 'var(--surface)';
  if (isSelected) ringAround(pen, form === 'card' ? CARD : { width: 26, height: 26 });
  switch (form) {
    case 'card':
      if (job !== undefined) {
        const isGhost = isHollow === true && !isRefused;
        pen.card({ ...job, width: widthOf(job) }, ORIGIN, { isGhost, scale: SMALLER });
      }
      if (label !== undefined) badge(pen, label, { x: 16 * unit, y: -18 * unit }, face);
      break;
    case 'diamond': {
      const r = 10 * unit;
      pen.path(`M0 ${-r}L${r} 0L0 ${r}L${-r} 0Z`, { ...solid, strokeLinejoin: 'round' });
      break;
    }
    case 'ballot': {
      const r = 4 * unit;
      const d = isRefused
        ? `M${-r} ${-r}L${r} ${r}M${r} ${-r}L${-r} ${r}`
        : `M${-r} 0L${-r / 3} ${r * 0.8}L${r} ${-r * 0.8}`;
      pen.box(centredBox(ORIGIN, 18 * unit, 18 * unit), solid, 3);
      pen.path(d, { ...solid, fill: 'none', stroke: ink, strokeLinecap: 'round', strokeLinejoin: 'round' });
      break;
    }
    case 'capsule':
      badge(pen, label ?? '', ORIGIN, face);
      break;
    case 'dot':
      pen.circle(ORIGIN, (isCourtesy ? 4.5 : 6) * unit, { ...solid, strokeWidth: 2 * unit });
      break;
  }
  return pen.marks;
}

const ORIGIN = { x: 0, y: 0 };
/** A card on its way is a little smaller, so that it fits between two rows of a phone. */
const SMALLER = 0.86;

function ringAround(pen: Painter, { width, height }: Size): void {
  const box = centredBox(ORIGIN, (width + 10) * pen.unit, (height + 10) * pen.unit);
  pen.box(box, { fill: 'none', stroke: 'var(--accent)', strokeWidth: 3 * pen.unit }, 9);
}

/** A number on a coloured ground: how many entries, which token. Hollow, it is the answer. */
function badge(pen: Painter, label: string, at: Point, face: MessageAppearance): void {
  const { unit } = pen;
  const px = 14 * unit;
  const colour = face.isRefused ? getTextColour('failed') : face.hue === undefined ? 'var(--ink-soft)' : colourOf(face);
  const [ground, ink] = face.isHollow ? ['var(--surface)', colour] : [colour, 'var(--surface)'];
  const box = centredBox(at, Math.max(22 * unit, label.length * px * 0.6 + 14 * unit), px + 8 * unit);
  pen.box(box, { fill: ground, stroke: face.isHollow ? colour : 'var(--surface)', strokeWidth: 2 * unit }, 12);
  pen.text(at, label, { px, anchor: 'middle', isNumber: true, isStrong: true, ink });
}

/** The two pieces of a card that was torn, or the cross where a message without a job broke. */
export function brokenMarksOf({ job }: MessageAppearance, unit: number): readonly Mark[] {
  const pen = new Painter(unit, MIN_FONT_PX.x * unit, undefined, job?.isPlain);
  if (job === undefined) pen.cross(ORIGIN, 6);
  else drawTornPhoto(job, ORIGIN, pen);
  return pen.marks;
}
