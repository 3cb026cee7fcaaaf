import { formatRunningSeconds } from '#common/format/clock.ts';
import { round1 } from '#common/utils/math.ts';
import type { GaugeSpan, Painter } from '../painter.ts';
import { type Box, centredBox, getCentre } from '../parts/box.ts';
import type { Style } from '../scene.ts';
import type { Shape } from '../sceneDescription.ts';

export type TokenBucketProps = {
  readonly perSecond: number;
  readonly size: number;
  readonly count: number;
  /** The token that is being refilled. Absent while the bucket is full. */
  readonly next: (GaugeSpan & { readonly leftMicros: number }) | undefined;
};

/** The bucket's width, and its height with its labels, for each of a lane's sizes. */
const SIZES = [
  { width: 156, height: 250 },
  { width: 110, height: 130 },
  { width: 84, height: 100 },
] as const;
const GAP = 14;
/** A larger bucket draws one token for each share of its size. */
const MAX_DRAWN_TOKENS = 12;
/** How much narrower the bucket is at its bottom, on each side. */
const TAPER = 0.1;

/** Puts a token bucket at a lane's head, so that the link to the workers leads through it. */
export function withTokenBucket<Props>(shape: Shape<Props>): Shape<Props & { readonly bucket: TokenBucketProps }> {
  const getIndex = (size: string) => shape.sizes.findIndex(({ name }) => name === size);
  const getLaneBox = (box: Box, size: string, unit: number): Box => {
    const height = Math.min(box.height, shape.sizes[getIndex(size)]!.height[1] * unit);
    const width = box.width - (SIZES[getIndex(size)]!.width + GAP) * unit;
    const atTop = { ...box, width, height };
    // The lane's middle is level with the bucket's, as far as there is room below it.
    const offset = getCentre(box).y - getCentre(shape.getBody!(atTop, size, unit, 'x')).y;
    return { ...atTop, y: box.y + Math.max(0, Math.min(offset, box.height - height)) };
  };
  return {
    sizes: shape.sizes.map(({ name, width, height }, i) => ({
      name,
      width: [width[0] + SIZES[i]!.width + GAP, width[1] + SIZES[i]!.width + GAP],
      height: [Math.max(height[0], 0.8 * SIZES[i]!.height), Math.max(height[1], SIZES[i]!.height)],
    })),
    getBody: (box, size, unit, axis) => shape.getBody!(getLaneBox(box, size, unit), size, unit, axis),
    draw(props, placement, painter) {
      const { box, size } = placement;
      const width = SIZES[getIndex(size)]!.width * painter.unit;
      shape.draw(props, { ...placement, box: getLaneBox(box, size, painter.unit) }, painter);
      drawBucket(props.bucket, { ...box, x: box.x + box.width - width, width }, painter);
    },
  };
}

function drawBucket(props: TokenBucketProps, box: Box, painter: Painter): void {
  const { perSecond, size, count, next } = props;
  const { unit } = painter;
  const line = 1.35 * painter.fontSize();
  const { x } = getCentre(box);
  const style = { anchor: 'middle', widthPx: box.width + GAP * unit } as const;
  const hasTitle = box.height > 6 * line;
  const top = box.y + (hasTitle ? 2 : 1) * line + 2 * unit;
  if (hasTitle)
    painter.text({ x, y: box.y + 7 * unit }, ['token bucket', 'tokens'], { ...style, px: 16 * unit, isStrong: true });
  const rate = `${perSecond} ${perSecond === 1 ? 'token' : 'tokens'}/s`;
  const limits = [`${rate}, holds ${size}`, rate, `${perSecond}/s`];
  painter.text({ x, y: top - line / 2 - 3 * unit }, limits, { ...style, tone: 'soft' });
  const pail = { ...box, y: top, height: box.y + box.height - top - line - 4 * unit };
  const inset = TAPER * pail.width;
  const outline = `M${round1(pail.x)} ${round1(pail.y)}l${round1(inset)} ${round1(pail.height)}h${round1(pail.width - 2 * inset)}l${round1(inset)} ${round1(-pail.height)}`;
  painter.path(
    outline,
    painter.outline({
      fill: 'var(--state-active-soft)',
      stroke: 'var(--state-active)',
      strokeWidth: round1(2.5 * unit),
      strokeLinejoin: 'round',
      strokeLinecap: 'round',
    }),
  );
  drawTokens(props, centredBox(getCentre(pail), pail.width - 2 * inset - 8 * unit, pail.height - 8 * unit), painter);
  const at = { x, y: box.y + box.height - line / 2 };
  if (next === undefined) return painter.text(at, 'full', { ...style, tone: 'soft' });
  const left = formatRunningSeconds(next.leftMicros);
  const status =
    count > 0 ? [`${count} of ${size} left`, `${count} left`] : [`next token in ${left}`, `next in ${left}`, left];
  painter.text(at, status, { ...style, tone: count > 0 ? 'active' : 'suspect', isStrong: true });
}

/** Fills the bucket from the bottom. A ring closes around the next token while it is refilled. */
function drawTokens({ size, count, next }: TokenBucketProps, area: Box, painter: Painter): void {
  const slots = Math.min(size, MAX_DRAWN_TOKENS);
  const filled = count === size ? slots : Math.min(slots - 1, Math.ceil((count * slots) / size));
  const columns = Math.min(slots, Math.ceil(Math.sqrt((slots * area.width) / area.height)));
  const rows = Math.ceil(slots / columns);
  const step = Math.min(area.width / columns, area.height / rows);
  const radius = 0.4 * step;
  const centre = getCentre(area);
  for (let i = 0; i < slots; i++) {
    const at = {
      x: centre.x + ((i % columns) - (columns - 1) / 2) * step,
      y: centre.y + ((rows - 1) / 2 - Math.floor(i / columns)) * step,
    };
    const style: Style =
      i < filled ? { fill: 'var(--state-active)' } : { fill: 'var(--surface)', strokeDasharray: '4 3' };
    painter.circle(at, radius, { ...style, stroke: 'var(--state-active)', strokeWidth: round1(1.5 * painter.unit) });
    if (i !== filled || next === undefined) continue;
    const ring = centredBox(at, 1.6 * radius, 1.6 * radius);
    painter.gauge(ring, radius, next, { widthPx: 0.4 * radius, colour: 'var(--state-active)', shows: 'elapsed' });
  }
}
