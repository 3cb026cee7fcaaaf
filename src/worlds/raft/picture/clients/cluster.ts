import { fitsFullText } from '#engine/scene/arranging.ts';
import { MIN_FONT_PX } from '#engine/scene/painter.ts';
import { getPartitionSides, type PartitionGroup, type Sides } from '#engine/scene/partitionGroups.ts';
import { type Box, divideBox } from '#engine/scene/parts/box.ts';
import { type LabelSize, placeRings } from '#engine/scene/ring.ts';
import type { LayoutGroup, Placement, ShapeSize } from '#engine/scene/sceneDescription.ts';
import { type DiscProps, valueDisc } from '#engine/scene/shapes/disc.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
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
/** Without a label, the disc alone must be large enough to tap. */
const UNLABELLED_SIZE: ShapeSize = { name: 'bare', width: [44, 64], height: [44, 64] };
/** In a narrower room, labels wouldn't fit at any height. */
const MIN_UNLABELLED_WIDTH = 180;
/** Below this score, the discs stand in a row or nearly touch. */
const MIN_UNLABELLED_SCORE = -130;
/** An island's share of the width counts this many extra servers. The first that fits is used, so the height rarely matters. */
const EXTRA_WEIGHTS = [0.7, 0.5, 1, 4];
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
    let cluster: Cluster | undefined;
    for (const islands of [...splits, []]) cluster ??= findCluster(ring, islands, room, scale);
    cache.set(key, cluster ?? findUnlabelledCluster(ring, room, scale));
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

const toRingScale = ({ unit, textUnit }: Scale) => ({ unit, labelUnit: (textUnit * MIN_FONT_PX.y) / MIN_FONT_PX.x });

/** A crown or a cross still shows a server's role, and the clients' lists matter more than its term. A value needs its label. */
function findUnlabelledCluster(
  { members, shape }: LayoutGroup<ReplicatedQueue>,
  room: Box,
  scale: Scale,
): Cluster | undefined {
  if (shape === valueDisc || room.width < MIN_UNLABELLED_WIDTH * scale.unit) return undefined;
  const noLabel = { labelWidth: 0, labelHeight: 0, labelGap: 0, minScore: MIN_UNLABELLED_SCORE };
  const { places, isCrowded } = placeRings([{ members, box: room }], UNLABELLED_SIZE, noLabel, toRingScale(scale));
  return isCrowded
    ? undefined
    : { servers: places.map(({ label, ...place }) => ({ ...place, box: place.body })), islands: [] };
}

/** Places the servers in their best form: in the islands, or without any in the whole room. */
function findCluster(
  { members, shape }: LayoutGroup<ReplicatedQueue>,
  islands: Cluster['islands'],
  room: Box,
  scale: Scale,
): Cluster | undefined {
  const forms = shape === valueDisc ? FORMS_WITH_VALUE : FORMS;
  const interiors = islands.map((island) => ({ ...island, box: getInterior(island.box, scale.textUnit) }));
  const parts = islands.length > 0 ? interiors : [{ members, box: room }];
  let best: Cluster | undefined;
  let bestScore = Number.NEGATIVE_INFINITY;
  // The smallest form is the likeliest to fit, and its score prunes the search of the others.
  for (const { size: sizeName, label, cost } of forms.toReversed()) {
    const size = shape.sizes.find(({ name }) => name === sizeName)!;
    const { places, score, isCrowded } = placeRings(
      parts,
      size,
      { ...label, minScore: bestScore + cost },
      toRingScale(scale),
    );
    if (isCrowded && best === undefined) return undefined;
    if (isCrowded) continue;
    best = { servers: places, islands };
    bestScore = score - cost;
  }
  return best;
}
