import type { Shape } from '../sceneDescription.ts';

export type ChevronProps = {
  readonly name: string;
  /** Drawn where the name doesn't fit. */
  readonly shortName?: string;
  /** Where it runs: "Europe". Drawn below the name at every size, so don't combine it with `notes`. */
  readonly location?: string | undefined;
  /** Lines below the name. The layout must leave space for them. */
  readonly notes?: readonly string[];
};

/** An external producer of work, drawn as a chevron that points into the system. */
export const chevron: Shape<ChevronProps> = {
  sizes: [
    { name: 'named', width: [72, 72], height: [92, 92] },
    { name: 'plain', width: [34, 34], height: [40, 40] },
  ],
  getBody: (box, size, unit) => (size === 'named' ? { ...box, height: box.height - 26 * unit } : box),
  draw({ name, shortName, location, notes = [] }, { body, box, size }, painter) {
    const { x, y, width, height } = body;
    const notch = width * 0.32;
    const d = `M${x} ${y}H${x + width - notch}L${x + width} ${y + height / 2}L${x + width - notch} ${y + height}H${x}L${x + notch} ${y + height / 2}Z`;
    painter.path(
      d,
      painter.outline({
        fill: 'var(--surface-sunken)',
        stroke: 'var(--line-strong)',
        strokeWidth: 1.8 * painter.unit,
        strokeLinejoin: 'round',
      }),
    );
    const at = { x: x + width / 2, y: box.y + box.height - 9 * painter.unit };
    if (location !== undefined) {
      // Don't extend past the left edge of the scene.
      const centreX = Math.max(at.x, painter.measureText(location, 0) / 2);
      painter.text({ x: centreX, y: at.y + 1.1 * painter.fontSize() }, location, { tone: 'soft', anchor: 'middle' });
    }
    if (size !== 'named') {
      if (shortName !== undefined)
        painter.text(at, shortName, { px: 12 * painter.unit, isStrong: true, anchor: 'middle' });
      return;
    }
    painter.text(at, name, { px: width * 0.22, isStrong: true, anchor: 'middle' });
    for (const [i, note] of notes.entries())
      painter.text({ ...at, y: at.y + (20 + 17 * i) * painter.unit }, note, { tone: 'soft', anchor: 'middle' });
  },
};

/** A producer that leaves the width to the queue. */
export const smallChevron: Shape<ChevronProps> = { ...chevron, sizes: chevron.sizes.slice(1) };

/** A cluster's client: a smaller chevron. */
export const client: Shape<ChevronProps> = {
  ...chevron,
  sizes: [
    { name: 'named', width: [60, 60], height: [64, 64] },
    { name: 'plain', width: [24, 24], height: [42, 42] },
  ],
  getBody: (box, size, unit) => ({ ...box, height: box.height - (size === 'named' ? 26 : 18) * unit }),
};
