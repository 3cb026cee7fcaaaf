import { centredBox, getCentre } from '../parts/box.ts';
import type { Shape } from '../sceneDescription.ts';

export type LoadGaugeProps = {
  readonly name: string;
  /** The load divided by its target. */
  readonly ratio: number;
  /** From longest to shortest. */
  readonly labels: readonly string[];
};

/** All lengths are in layout units. */
export const LOAD_GAUGE_HEIGHT = 24;
const BAR = { maxWidth: 120, share: 0.14, height: 9 } as const;
const TICK = { width: 2, height: 17 } as const;
const GAP = 7;

/** One line: a name, a bar whose middle is the target, and the numbers. */
export const loadGauge: Shape<LoadGaugeProps> = {
  isRecord: true,
  sizes: [{ name: 'line', width: [280, 700], height: [LOAD_GAUGE_HEIGHT, LOAD_GAUGE_HEIGHT] }],
  draw({ name, ratio, labels }, { box }, painter) {
    const { unit } = painter;
    const { y } = getCentre(box);
    painter.text({ x: box.x, y }, name, { isStrong: true });
    const width = Math.min(BAR.maxWidth * unit, BAR.share * box.width);
    const target = { x: box.x + painter.measureTightly(name) + GAP * unit + width / 2, y };
    const bar = centredBox(target, width, BAR.height * unit);
    const fill = ratio > 1 ? 'var(--state-suspect)' : 'var(--state-active)';
    painter.box(bar, { fill: 'var(--line)' }, 2);
    painter.box({ ...bar, width: Math.min(1, ratio / 2) * width }, { fill }, 2);
    painter.box(centredBox(target, TICK.width * unit, TICK.height * unit), { fill: 'var(--text)' }, 0);
    const x = bar.x + width + GAP * unit;
    painter.text({ x, y }, painter.findFitting(labels, box.x + box.width - x) ?? '');
  },
};
