import { fitsFullText } from '../../../../scene/arranging.ts';
import { MIN_FONT_PX } from '../../../../scene/painter.ts';
import { getPartitionSides, type PartitionGroup, type Sides } from '../../../../scene/partitionGroups.ts';
import { type Box, divideBox } from '../../../../scene/parts/box.ts';
import { type LabelSize, placeRings } from '../../../../scene/ring.ts';
import type { LayoutGroup, Placement } from '../../../../scene/sceneDescription.ts';
import { type DiscProps, valueDisc } from '../../../../scene/shapes/disc.ts';
import type { Address } from '../../../../simulation/kernel/types.ts';
import type { RaftView, ReplicatedQueue } from '../../model/types.ts';
import type { Context } from './requestRows.ts';

/* Places the servers in the room that the clients leave. Lengths are in text units; see `getTextUnit`. */

export type GetServerProps = (address: Address, context: Context) => DiscProps;

type Scale = { readonly unit: number; readonly textUnit: number };
export type Cluster = {
  readonly servers: readonly Placement[];
  /** From left to right, starting with client 1's. Empty unless the servers are split. */
  readonly islands: readonly PartitionGroup[];
};

const ISLAND = { gap: 8, labelHeight: 16, padding: 2, roomyHeight: 200 } as const;
/** A disc's size and its label, for a laptop's text. A form that is harder to read must score `cost` more. */
type Form = { readonly size: string; readonly label?: LabelSize; readonly cost: number };
const FORMS: readonly Form[] = [
  { size: 'disc', cost: 0 },
  { size: 'tagged', label: { labelWidth: 80, labelHeight: 16, labelGap: 3 }, cost: 36 },
];
const FORMS_WITH_VALUE: readonly Form[] = [
  { size: 'disc', cost: 0 },
  { size: 'tagged', label: { labelWidth: 96, labelHeight: 36, labelGap: 6 }, cost: 8 },
  { size: 'tagged', label: { labelWidth: 86, labelHeight: 33, labelGap: 3 }, cost: 36 },
];
/** An island's share of the width counts this many extra servers. Each is tried. */
const EXTRA_WEIGHTS = [4, 1, 0.5];
/** The search is slow, and the picture is laid out again whenever a client turns to another server. */
const cache = new Map<string, Cluster | undefined>();
const MAX_CACHED_CLUSTERS = 200;

/** The layout unit, scaled from a phone's text to that of this area. */
export const getTextUnit = (area: Box, unit: number): number =>
  fitsFullText(area, unit) ? (unit * MIN_FONT_PX.x) / MIN_FONT_PX.y : unit;

/** Undefined if the servers don't fit. If only their islands don't, the partition is drawn as cut links. */
export function placeCluster(
  view: RaftView,
  ring: LayoutGroup<ReplicatedQueue>,
  room: Box,
  scale: Scale,
): Cluster | undefined {
  const sides = getPartitionSides(view)
    .toSorted((a, b) => Number(b.includes('client-1')) - Number(a.includes('client-1')))
    .map((side) => ring.members.filter((server) => side.includes(server)))
    .filter((side) => side.length > 0);
  const isSplit = sides.length > 1 && sides.flat().length === ring.members.length;
  const key = JSON.stringify([ring.members, ring.shape === valueDisc, sides, room, scale]);
  if (cache.size >= MAX_CACHED_CLUSTERS) cache.clear();
  if (!cache.has(key)) {
    const splits = isSplit ? EXTRA_WEIGHTS.map((extra) => splitRoom(sides, room, extra, scale.textUnit)) : [];
    cache.set(key, findCluster(ring, splits, room, scale) ?? findCluster(ring, [[]], room, scale));
  }
  return cache.get(key);
}

function splitRoom(sides: Sides, room: Box, extraWeight: number, textUnit: number): PartitionGroup[] {
  const weights = sides.map(({ length }) => length + extraWeight);
  return divideBox(room, weights, 'x', ISLAND.gap * textUnit).map((box, i) => ({
    members: sides[i]!,
    box,
    labelBox: { ...box, height: ISLAND.labelHeight * textUnit },
  }));
}

function getInterior({ x, y, width, height }: Box, textUnit: number): Box {
  const padding = ISLAND.padding * textUnit;
  // A high island keeps its servers' labels apart from its own.
  const top = (ISLAND.labelHeight + (height >= ISLAND.roomyHeight * textUnit ? ISLAND.gap : 0)) * textUnit;
  return { x: x + padding, y: y + top, width: width - 2 * padding, height: height - top };
}

/** Tries each form in each way of splitting the room. An empty split is the whole room. */
function findCluster(
  { members, shape }: LayoutGroup<ReplicatedQueue>,
  splits: readonly Cluster['islands'][],
  room: Box,
  { unit, textUnit }: Scale,
): Cluster | undefined {
  const scale = { unit, labelUnit: (textUnit * MIN_FONT_PX.y) / MIN_FONT_PX.x };
  const forms = shape === valueDisc ? FORMS_WITH_VALUE : FORMS;
  let best: Cluster | undefined;
  let bestScore = Number.NEGATIVE_INFINITY;
  // The smallest form is the likeliest to fit, and its score prunes the search of the others.
  for (const form of forms.toReversed()) {
    const size = shape.sizes.find(({ name }) => name === form.size)!;
    for (const islands of splits) {
      const interiors = islands.map((island) => ({ ...island, box: getInterior(island.box, textUnit) }));
      const parts = islands.length > 0 ? interiors : [{ members, box: room }];
      const { places, score, isCrowded } = placeRings(
        parts,
        size,
        { ...form.label, minScore: bestScore + form.cost },
        scale,
      );
      if (isCrowded) continue;
      best = { servers: places, islands };
      bestScore = score - form.cost;
    }
    if (best === undefined) return undefined;
  }
  return best;
}
