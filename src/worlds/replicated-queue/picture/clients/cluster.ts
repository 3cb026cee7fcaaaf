import { fitsFullText } from '../../../../scene/arranging.ts';
import { MIN_FONT_PX } from '../../../../scene/painter.ts';
import { getPartitionSides, type PartitionGroup, type Sides } from '../../../../scene/partitionGroups.ts';
import { type Box, inflate, overlap, type Point } from '../../../../scene/parts/box.ts';
import { directionAt } from '../../../../scene/parts/turns.ts';
import { placeRing } from '../../../../scene/ring.ts';
import type { LayoutGroup, Placement } from '../../../../scene/sceneDescription.ts';
import { DISC_TAG, type DiscProps } from '../../../../scene/shapes/disc.ts';
import type { Address } from '../../../../simulation/kernel/types.ts';
import { round1, sumBy } from '../../../../utils/math.ts';
import type { RaftView, ReplicatedQueue } from '../../model/types.ts';
import type { Context } from './requestRows.ts';

/* Places the servers in the room that the clients leave. Lengths are in text units; see `getTextUnit`. */

export type GetServerProps = (address: Address, context: Context) => DiscProps;

type Scale = { readonly unit: number; readonly textUnit: number };
type Cluster = {
  readonly servers: readonly Placement[];
  /** From left to right, starting with client 1's. Empty unless the servers are split. */
  readonly islands: readonly PartitionGroup[];
};

const ISLAND = { gap: 8, labelHeight: 16, padding: 3 } as const;
/** A smaller box has no room for two-line labels. */
const MIN_LABELLED = { height: 230, widthPerServer: 75 } as const;
/** Two lines below a disc. */
const DISC_LABEL = { width: 82, height: 32, overhang: 34 } as const;
/** How far apart two discs should be, so that a message shows between them, and then how close they may be. */
const DISC_GAPS = [16, 0];
const DIAMETER_STEP = 4;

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
  if (sides.length > 1 && sides.flat().length === ring.members.length) {
    // Equal islands line up with the clients below them. A large side may need more.
    for (const weigh of [() => 1, (count: number) => count + 1]) {
      const islands = splitRoom(sides, room, weigh, scale.textUnit);
      const parts = islands.map(({ members, box }) => ({ members, box: getInterior(box, scale.textUnit) }));
      const servers = placeParts(ring, parts, scale);
      if (servers !== undefined) return { servers, islands };
    }
  }
  const servers = placeParts(ring, [{ members: ring.members, box: room }], scale);
  return servers && { servers, islands: [] };
}

function splitRoom(sides: Sides, room: Box, weigh: (count: number) => number, textUnit: number): PartitionGroup[] {
  const gap = ISLAND.gap * textUnit;
  const getWeight = (some: Sides) => sumBy(some, ({ length }) => weigh(length));
  const pxPerWeight = (room.width + gap) / getWeight(sides);
  return sides.map((members, i) => {
    const x = room.x + getWeight(sides.slice(0, i)) * pxPerWeight;
    const box = { ...room, x, width: weigh(members.length) * pxPerWeight - gap };
    return { members, box, labelBox: { ...box, height: ISLAND.labelHeight * textUnit } };
  });
}

function getInterior({ x, y, width, height }: Box, textUnit: number): Box {
  const [padding, top] = [ISLAND.padding * textUnit, ISLAND.labelHeight * textUnit];
  return { x: x + padding, y: y + top, width: width - 2 * padding, height: height - top };
}

/** Prefers a ring with labels off its links, then rings with labels below the discs, and then grids. All parts get the same form and size. */
function placeParts(
  ring: LayoutGroup<ReplicatedQueue>,
  parts: readonly PartitionGroup[],
  { unit, textUnit }: Scale,
): Placement[] | undefined {
  const isRoomy = ({ members, box }: PartitionGroup) =>
    box.height >= MIN_LABELLED.height * textUnit &&
    box.width >= members.length * MIN_LABELLED.widthPerServer * textUnit;
  if (parts.length === 1 && isRoomy(parts[0]!)) {
    const { places, isCrowded } = placeRing(ring, parts[0]!.box, [], { unit, labelUnit: unit });
    if (!isCrowded) return [...places];
  }
  const [min, max] = ring.shape.sizes.at(-1)!.width;
  for (const getPoints of [getRingPoints, getFlatRingPoints, getGridPoints])
    for (const gap of DISC_GAPS)
      for (let diameter = max; diameter >= min; diameter -= DIAMETER_STEP) {
        const placed = parts.map((part) => placeDiscs(part, getPoints(part, textUnit), diameter, textUnit));
        if (placed.every((servers) => servers && areApart(servers, gap * textUnit)))
          return placed.flatMap((servers) => servers!);
      }
  return undefined;
}

/** Two or four servers are rotated by an eighth of a turn, so that they stand in the corners. */
const getRingPoints = ({ members: { length } }: PartitionGroup): readonly Point[] =>
  Array.from({ length }, (_, i) => directionAt(i / length + (length === 2 || length === 4 ? 0.125 : 0)));

/** A ring with evenly spaced columns, which needs less height. */
function getFlatRingPoints(part: PartitionGroup): readonly Point[] {
  const points = getRingPoints(part);
  const columns = [...new Set(points.map(({ x }) => round1(x)))].sort((a, b) => a - b);
  return points.map(({ x, y }) => ({ x: columns.indexOf(round1(x)), y }));
}

/** Rows that are as full as the width allows. A shorter last row is centred. */
function getGridPoints({ members: { length }, box }: PartitionGroup, textUnit: number): readonly Point[] {
  const rowCount = Math.ceil(length / Math.max(1, Math.floor(box.width / (DISC_TAG.width * textUnit))));
  const columns = Math.ceil(length / rowCount);
  return Array.from({ length }, (_, i) => {
    const y = Math.floor(i / columns);
    return { x: (i % columns) - Math.min(columns, length - y * columns) / 2, y };
  });
}

/** Stretches the points to fill the box. Undefined if it is too small for one server. */
function placeDiscs(
  { members, box }: PartitionGroup,
  points: readonly Point[],
  diameter: number,
  textUnit: number,
): Placement[] | undefined {
  const hasTwoLines = box.height >= MIN_LABELLED.height * textUnit;
  const label = hasTwoLines ? DISC_LABEL : DISC_TAG;
  const width = Math.max(diameter, label.width) * textUnit;
  const height = (diameter + label.overhang) * textUnit;
  if (width > box.width || height > box.height) return undefined;
  const normalize = (i: number, axis: 'x' | 'y') => {
    const all = points.map((point) => point[axis]);
    const span = Math.max(...all) - Math.min(...all);
    return span === 0 ? 0.5 : (all[i]! - Math.min(...all)) / span;
  };
  const px = diameter * textUnit;
  return members.map((address, i) => {
    const x = box.x + normalize(i, 'x') * (box.width - width);
    const y = box.y + normalize(i, 'y') * (box.height - height);
    const body = { x: x + (width - px) / 2, y, width: px, height: px };
    const tag = { x, y: y + height - label.height * textUnit, width, height: label.height * textUnit };
    return {
      address,
      box: { x, y, width, height },
      body,
      isRound: true,
      size: hasTwoLines ? 'disc' : 'tagged',
      label: { box: tag, anchor: 'middle' },
    };
  });
}

const areApart = (servers: readonly Placement[], gapPx: number): boolean =>
  servers.every((a, i) =>
    servers.slice(i + 1).every((b) => !overlap(a.box, b.box) && !overlap(inflate(a.body, gapPx), b.body)),
  );
