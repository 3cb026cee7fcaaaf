import type { Shape } from '../sceneDescription.ts';

export type ServiceProps = {
  readonly title: string;
  /** The status label: alternatives from longest to shortest. */
  readonly says: readonly string[];
  /** The number of calls in progress. */
  readonly busy: number;
  /** The concurrency limit. */
  readonly most: number;
  /** The service is unavailable. */
  readonly isOut: boolean;
};

/** A downstream service with a concurrency limit, drawn with one slot per concurrent call. */
export const serviceShape: Shape<ServiceProps> = {
  sizes: [
    { name: 'wide', width: [196, 312], height: [76, 76] },
    { name: 'small', width: [140, 340], height: [70, 76] },
    { name: 'slim', width: [132, 140], height: [70, 76] },
  ],
  draw({ title, says, busy, most, isOut }, { box }, painter) {
    const u = painter.unit;
    const x = box.x + 12 * u;
    const widthPx = box.width - 24 * u;
    const tone = isOut ? 'failed' : busy >= most ? 'suspect' : undefined;
    painter.box(box, {
      fill: tone === undefined ? 'var(--ground)' : `var(--state-${tone}-soft)`,
      stroke: tone === undefined ? 'var(--line-strong)' : `var(--state-${tone})`,
      strokeWidth: 1.8 * u,
    });
    painter.text({ x, y: box.y + 16 * u }, title, { px: 16 * u, isStrong: true, widthPx });
    painter.text({ x, y: box.y + 36 * u }, says, { px: 14 * u, isStrong: true, tone: tone ?? 'soft', widthPx });
    const step = Math.min(16 * u, widthPx / most);
    for (let i = 0; i < most; i++) {
      const slot = { x: x + i * step, y: box.y + box.height - 19 * u, width: step * 0.75, height: 10 * u };
      const fill = i < busy ? 'var(--state-working)' : 'var(--surface)';
      painter.box(slot, { fill, stroke: 'var(--line-strong)', strokeWidth: u }, 2);
    }
  },
};
