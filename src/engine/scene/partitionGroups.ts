import { getCutOffAddresses } from '../simulation/kernel/partitionSides.ts';
import type { Address, WorldView } from '../simulation/kernel/types.ts';
import { type Box, type Point, union } from './parts/box.ts';
import type { LayoutBand, LayoutGroup, Placement } from './sceneDescription.ts';

/*
 * Partitions look the same in every world: each side is a group, with a divider between groups and a label
 * saying what the side can still do. A ring splits into rings (`ring.ts`) and a pipeline into pipelines. If there is no
 * space for that, or some processes are on no side and reach everyone, each band is split internally instead.
 */

export type PartitionGroup = {
  readonly members: readonly Address[];
  readonly box: Box;
  /** The divider between this partition group and the previous one. */
  readonly divider?: readonly [Point, Point];
  /** There is space for a label below the members. */
  readonly hasLabel?: boolean;
  /** Where the label is centred, if links cross its usual place. */
  readonly labelBox?: Box;
};

export type Sides = readonly (readonly Address[])[];

/** The sides of the active partition, or an empty list if there is none. */
export const getPartitionSides = (view: WorldView): Sides =>
  view.rules().flatMap((rule) => (rule.kind === 'partition' ? [rule.sides] : []))[0] ?? [];

/** In layout units. */
const PARTITION_GROUP = {
  gap: 36,
  pad: 12,
  /** Height of the label below the members. */
  labelHeight: 32,
} as const;
/** A small partition group is wide enough for its label, up to an eighth of the scene's width. */
const LABEL_WIDTH = 168;

/** One side of a partition: its members in each band, and the area available to them. */
export type PipelinePartitionGroup = {
  readonly partitionGroup: PartitionGroup;
  readonly bands: readonly LayoutBand[];
  readonly inside: Box;
};

/**
 * Splits a pipeline into one partition group per side. Each smaller side goes at the end nearer to its members'
 * original position. `getWidth` returns the most width that some bands can use. Returns undefined unless every process
 * is on a side.
 */
export function splitPipeline(
  bands: readonly LayoutBand[],
  sides: Sides,
  area: Box,
  unit: number,
  getWidth: (bands: readonly LayoutBand[]) => number,
): PipelinePartitionGroup[] | undefined {
  const groups = bands.flatMap((band) => band.groups);
  const isPipeline = groups.every(({ as, members }) => as === 'cells' || (as === 'one' && members.length === 1));
  const addresses = groups.flatMap(({ members }) => members);
  if (!isPipeline || !addresses.every((address) => sides.some((side) => side.includes(address)))) return undefined;
  const parts = sides.map((side) => filterBands(bands, side)).filter(({ members }) => members.length > 0);
  if (parts.length < 2) return undefined;
  const largestSide = parts.reduce((largest, part) => (part.members.length > largest.members.length ? part : largest));
  const isEarly = ({ members }: (typeof parts)[number]): boolean =>
    bands.findIndex(({ groups }) => groups.some((group) => group.members.includes(members[0]!))) < bands.length / 2;
  const others = parts.filter((part) => part !== largestSide);
  const inOrder = [...others.filter(isEarly), largestSide, ...others.filter((part) => !isEarly(part))];
  const pad = PARTITION_GROUP.pad * unit;
  const widths = new Map(
    others.map((part) => [
      part,
      Math.max(Math.min(LABEL_WIDTH * unit, area.width / 8), getWidth(part.bands) + 2 * pad),
    ]),
  );
  const taken = [...widths.values()].reduce((sum, width) => sum + width + PARTITION_GROUP.gap * unit, 0);
  let x = area.x;
  return inOrder.map((part) => {
    const width = widths.get(part) ?? area.width - taken;
    const box = { ...area, x, width };
    x += width + PARTITION_GROUP.gap * unit;
    return {
      partitionGroup: { members: part.members, box, hasLabel: true },
      bands: part.bands,
      inside: getPartitionGroupInterior(box, unit),
    };
  });
}

/** The line at the bottom of a partition group that its label may fill. */
export const getPartitionLabelBox = ({ x, y, width, height }: Box, unit: number): Box => ({
  x: x + 14 * unit,
  y: y + height - 28 * unit,
  width: width - 20 * unit,
  height: 20 * unit,
});

/** The area available to a partition group's members. */
export function getPartitionGroupInterior({ x, y, width, height }: Box, unit: number): Box {
  const pad = PARTITION_GROUP.pad * unit;
  return { x: x + pad, y: y + pad, width: width - 2 * pad, height: height - pad - PARTITION_GROUP.labelHeight * unit };
}

function filterBands(bands: readonly LayoutBand[], side: readonly Address[]) {
  const subset = bands
    .map((band) => {
      const groups = band.groups.map((group) => ({
        ...group,
        members: group.members.filter((member) => side.includes(member)),
      }));
      return { ...band, groups: groups.filter(({ members }) => members.length > 0) };
    })
    .filter(({ groups }) => groups.length > 0);
  return { bands: subset, members: subset.flatMap(({ groups }) => groups.flatMap(({ members }) => members)) };
}

/** Moves the members that are cut off to the end of their group. */
export function splitGroup(group: LayoutGroup, sides: Sides): LayoutGroup {
  if (group.as === 'ring' || (group.as === 'one' && group.members.length > 1) || sides.length < 2) return group;
  const cutOff = getCutOffAddresses(sides);
  const isCutOff = (address: Address): boolean => cutOff.includes(address);
  const connected = group.members.filter((address) => !isCutOff(address));
  if (connected.length === group.members.length) return group;
  return { ...group, members: [...connected, ...group.members.filter(isCutOff)], cutOffIndex: connected.length };
}

/** Padding between a band's members and the border of their partition group. */
const BAND_PADDING = 8;

/**
 * The partition groups of a split band. A band laid out in several lines gets separate partition groups in each line.
 */
export function getBandPartitionGroups(
  { cutOffIndex, members }: LayoutGroup,
  places: readonly Placement[],
  lineCount: number,
  unit: number,
): PartitionGroup[] {
  if (cutOffIndex === undefined) return [];
  const perLine = Math.ceil(members.length / lineCount);
  return Array.from({ length: lineCount }, (_, line) => {
    const [from, to] = [line * perLine, (line + 1) * perLine];
    const parts = [places.slice(from, Math.min(to, cutOffIndex)), places.slice(Math.max(from, cutOffIndex), to)];
    const partitionGroups = parts
      .filter((subset) => subset.length > 0)
      .map((subset): PartitionGroup => {
        const { x, y, width, height } = subset.map(({ box }) => box).reduce(union);
        const pad = (lineCount === 1 ? BAND_PADDING : BAND_PADDING / 2) * unit;
        const box = { x: x - pad, y: y - pad, width: width + 2 * pad, height: height + 2 * pad };
        return { members: subset.map(({ address }) => address), box };
      });
    return withDividers(partitionGroups);
  }).flat();
}

/** Adds a divider halfway between each pair of adjacent partition groups. */
export function withDividers(partitionGroups: readonly PartitionGroup[]): PartitionGroup[] {
  return partitionGroups.map((partitionGroup, i) => {
    const before = partitionGroups[i - 1]?.box;
    if (before === undefined) return partitionGroup;
    const { x, y, width, height } = partitionGroup.box;
    const isBeside = x >= before.x + before.width;
    const [acrossX, acrossY] = [(before.x + before.width + x) / 2, (before.y + before.height + y) / 2];
    const divider: PartitionGroup['divider'] = isBeside
      ? [
          { x: acrossX, y: y + 6 },
          { x: acrossX, y: y + height - 6 },
        ]
      : [
          { x: x + 6, y: acrossY },
          { x: x + width - 6, y: acrossY },
        ];
    return { ...partitionGroup, divider };
  });
}
