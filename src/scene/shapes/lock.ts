import { type GaugeSpan, getStrokeColour } from '../painter.ts';
import type { Shape } from '../sceneDescription.ts';
import { drawKey } from './key.ts';

export type LockProps = {
  readonly title: string;
  readonly shortTitle?: string | undefined;
  /** The status label: alternatives from longest to shortest. */
  readonly label: readonly string[];
  readonly hue?: number | undefined;
  /** The lease by the lock service's own clock, if the service decides expiry. */
  readonly lease?: GaugeSpan | undefined;
};

/** The lock service, drawn with a key. */
export const lock: Shape<LockProps> = {
  hasBorderGauge: true,
  sizes: [
    { name: 'key', width: [190, 250], height: [60, 60] },
    { name: 'small', width: [128, 190], height: [52, 60] },
    { name: 'slim', width: [112, 128], height: [52, 60] },
  ],
  draw({ title, shortTitle, label, hue, lease }, { box }, painter) {
    const { unit } = painter;
    const y = box.y + box.height / 2;
    const hasKey = box.width > 170 * unit;
    const x = box.x + (hasKey ? 58 : 10) * unit;
    const widthPx = box.x + box.width - x - 6 * unit;
    painter.box(
      box,
      painter.outline({
        fill: 'var(--surface)',
        stroke: 'var(--line-strong)',
        strokeWidth: 1.8 * unit,
      }),
    );
    if (lease !== undefined) {
      const colour = hue === undefined ? 'var(--state-active)' : getStrokeColour(hue);
      painter.gauge(box, 8 * unit, lease, { widthPx: 4 * unit, colour, shows: 'left' });
    }
    if (hasKey)
      drawKey({ x: box.x + 19 * unit, y }, hue === undefined ? 'var(--line-strong)' : getStrokeColour(hue), painter);
    painter.text({ x, y: y - 10 * unit }, title, { px: 16 * unit, isStrong: true, widthPx, abbreviation: shortTitle });
    const tone = painter.fault === 'crashed' ? 'failed' : 'soft';
    painter.text({ x, y: y + 11 * unit }, label, { px: 14 * unit, isStrong: true, hue, tone, widthPx });
  },
};
