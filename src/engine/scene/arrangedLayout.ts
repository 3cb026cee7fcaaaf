import { getCutOffAddresses } from '../simulation/kernel/partitionSides.ts';
import { createLayoutCache, FALLBACK_SCALES, getMainAxis, type SceneLayout } from './layout.ts';
import { MIN_FONT_PX } from './painter.ts';
import type { PartitionGroup, Sides } from './partitionGroups.ts';
import { type Box, centredBox, getCentre } from './parts/box.ts';
import type { Viewport } from './scene.ts';
import type { Arrangement } from './sceneDescription.ts';

/** Below this width, in layout units, a scene has a phone's margins and text. */
const NARROW_WIDTH = 480;
const MARGIN = { wide: 14, narrow: 6, vertical: 7 } as const;
const PARTITION_GROUP_PADDING = 6;

/** Lays out a scene that its world arranges, scaled down until it fits. */
export function computeArrangedLayout(
  arrange: (area: Box, unit: number) => Arrangement,
  sides: Sides,
  viewport: Viewport,
): SceneLayout {
  const { size, insets } = viewport;
  const bounds = { x: 0, y: insets.top, width: size.width, height: size.height - insets.top - insets.bottom };
  const isNarrow = size.width < NARROW_WIDTH * viewport.unit;
  const arrangeAt = (unit: number) => {
    const width = bounds.width - 2 * (isNarrow ? MARGIN.narrow : MARGIN.wide) * unit;
    return { unit, ...arrange(centredBox(getCentre(bounds), width, bounds.height - 2 * MARGIN.vertical * unit), unit) };
  };
  let arrangement = arrangeAt(viewport.unit);
  for (const scale of FALLBACK_SCALES) if (arrangement.overflows) arrangement = arrangeAt(viewport.unit * scale);
  const { unit, groups } = arrangement;
  const placements = groups.flatMap((placed) => placed.placements);
  // Its nodes can't move apart, so each one that is cut off is a partition group of its own.
  const cutOff = getCutOffAddresses(sides);
  const partitionGroups = placements
    .filter(({ address }) => cutOff.includes(address))
    .map(({ address, body }): PartitionGroup => {
      const padding = 2 * PARTITION_GROUP_PADDING * unit;
      return { members: [address], box: centredBox(getCentre(body), body.width + padding, body.height + padding) };
    });
  return {
    ...arrangement,
    size,
    axis: arrangement.axis ?? getMainAxis(viewport),
    minFontPx: MIN_FONT_PX[(arrangement.hasFullText ?? !isNarrow) ? 'x' : 'y'] * unit,
    placements: new Map(placements.map((placement) => [placement.address, placement])),
    partitionGroups: arrangement.partitionGroups ?? arrangement.islands ?? partitionGroups,
    isCrowded: false,
    bounds,
    cache: createLayoutCache(),
  };
}
