import { clamp, sum, sumBy } from '#common/utils/math.ts';
import type { Address, InFlight, KernelEntry, Rule } from '../simulation/kernel/types.ts';
import type { Network } from './network.ts';
import { MIN_FONT_PX } from './painter.ts';
import {
  getBandPartitionGroups,
  type PartitionGroup,
  splitGroup,
  splitPipeline,
  withDividers,
} from './partitionGroups.ts';
import { type Box, contains, type Point, type Size } from './parts/box.ts';
import { placeRing } from './ring.ts';
import type { Mark, Notice, SceneObject, Sprite, Viewport } from './scene.ts';
import type {
  LayoutBand,
  LayoutGroup,
  LengthRange,
  MessageRoute,
  PlacedGroup,
  Placement,
  ShapeSize,
} from './sceneDescription.ts';

/** A path between two nodes: its SVG path data, and evenly spaced points for animating messages along it. */
export type Edge = {
  readonly d: string;
  readonly points: readonly Point[];
  readonly lengthPx: number;
  readonly isMain?: boolean;
};

/** The mark on a cut link. `openDirection` is 1 if messages still pass along the edge, -1 if against it, else 0. */
export type Cut = { readonly fraction: number; readonly halfBarPx: number; readonly openDirection: -1 | 0 | 1 };

export type DrawnLink = { readonly from: Address; readonly to: Address; readonly edge: Edge; readonly cut?: Cut };

/*
 * The scene layout. It depends on the viewport, the processes and the partition, never on process state, so nothing
 * jumps during a run. Bands are columns in a horizontal layout and rows in a vertical one. As in flexbox, each gets its
 * minimum size, and the remaining space is shared between the bands and the gaps that hold the edges.
 */

export type SceneLayout = {
  readonly size: Size;
  readonly unit: number;
  readonly axis: 'x' | 'y';
  /** Minimum font size in pixels. */
  readonly minFontPx: number;
  readonly placements: ReadonlyMap<Address, Placement>;
  /** Each group with its members' placements. */
  readonly groups: readonly PlacedGroup[];
  readonly partitionGroups: readonly PartitionGroup[];
  /** Discs or labels in a ring overlap. */
  readonly isCrowded: boolean;
  /** The part of the viewport that no overlay covers. */
  readonly bounds: Box;
  /** Something extends beyond `bounds`, or into the footer. */
  readonly overflows: boolean;
  readonly links: Links;
  /** The network's faults, which decide whether a pool's member has an edge of its own. */
  readonly rules?: readonly Rule[];
  /** Set if cut links are drawn as a partition: the rules that the picture shows. */
  readonly rulesWithCutPartition?: readonly Rule[];
  /** As in `Arrangement`. */
  readonly routes?: readonly MessageRoute[];
  readonly isTight?: boolean;
  readonly hasShortLinks?: boolean;
  readonly needsAllHeight?: boolean;
  /** An optional band, such as Raft's logs, did not fit. */
  readonly hasDroppedBand?: boolean;
  readonly islands?: readonly PartitionGroup[];
  readonly legendBox?: Box;
  /** A playground's line for notices. Without it, they share the legend's. */
  readonly noticeBox?: Box;
  /** Caches of what was last drawn. They never affect the result. */
  readonly cache: {
    readonly drawn: Map<string, { readonly props: unknown; readonly drawn: SceneObject }>;
    readonly edges: Map<string, Edge | undefined>;
    readonly points: Map<string, readonly Point[]>;
    readonly sprites: WeakMap<InFlight | KernelEntry<'messageDropped'>, Sprite>;
    /** Card marks, keyed by everything they depend on. */
    readonly cards: Map<string, readonly Mark[]>;
    links?: { readonly rules: readonly Rule[]; readonly drawn: readonly DrawnLink[] };
    network?: { readonly of: Network; readonly notices: readonly Notice[] };
    background?: { readonly key: string; readonly marks: readonly Mark[] };
  };
};

/** The scales to try, in turn, for a scene that doesn't fit. */
export const FALLBACK_SCALES = [0.86, 0.72, 0.6, 0.5, 0.42, 0.35];

/** A wider picture flows rightwards. */
const MAX_VERTICAL_RATIO = 1.2;
const MARGIN = 16;
/** The gap between two bands, which must be wide enough to show messages. Unlinked bands use the second span. */
const GAP: { readonly [axis in 'x' | 'y']: LengthRange } = { x: [52, 170], y: [34, 60] };
const UNLINKED_GAP: LengthRange = [40, 48];
/** The gap between two members of a band. */
const CELL_GAP: LengthRange = [12, 28];
const POOL_GAP: LengthRange = [6, 10];
/** The gap between members of a band that a partition separates. */
const DIVIDER_GAP: LengthRange = [40, 64];
/** A ring's size in each direction, in disc diameters. */
const RING_SIZE: LengthRange = [5.5, 9];

/** The direction in which work flows: rightwards (`x`) or downwards (`y`). An upright phone's picture never turns. */
export const getMainAxis = ({ size, isUpright }: Viewport): 'x' | 'y' =>
  !isUpright && size.width > size.height * MAX_VERTICAL_RATIO ? 'x' : 'y';

export function computeLayout(
  given: readonly LayoutBand[],
  footer: LayoutGroup | undefined,
  links: Links,
  sides: readonly (readonly Address[])[],
  viewport: Viewport,
  minFontPx = MIN_FONT_PX[getMainAxis(viewport)] * viewport.unit,
): SceneLayout {
  const { size, unit } = viewport;
  const axis = getMainAxis(viewport);
  const { fullArea, footerSize, footerHeight, mainArea: area } = getAreas(viewport, footer);
  const scale = { unit, labelUnit: minFontPx / MIN_FONT_PX.x };
  const arrangement =
    (axis === 'x' && arrangeByPartition(given, sides, links, area, unit)) ||
    arrangeTogether(given, sides, links, axis, area, unit);
  const groups: { group: LayoutGroup; placements: readonly Placement[] }[] = [];
  const partitionGroups: PartitionGroup[] = [...arrangement.partitionGroups];
  let isCrowded = false;
  for (const { group, size: shapeSize, box, lineCount } of arrangement.groups) {
    if (group.as === 'ring') {
      const ring = placeRing(group, box, sides, scale);
      groups.push({ group, placements: ring.places });
      if (group.guests !== undefined) groups.push({ group: group.guests, placements: ring.guests });
      partitionGroups.push(...ring.partitionGroups);
      isCrowded ||= ring.isCrowded;
      continue;
    }
    const places = placeCells(group, shapeSize, box, lineCount, axis, unit);
    groups.push({ group, placements: places });
    partitionGroups.push(...getBandPartitionGroups(group, places, lineCount, unit));
  }
  const { top, bottom } = viewport.insets;
  const bounds = { x: 0, y: top, width: size.width, height: size.height - top - bottom };
  const aboveFooter = { ...bounds, height: bounds.height - footerHeight };
  const overflows = [...groups.flatMap(({ placements }) => placements), ...partitionGroups].some(
    ({ box }) => !contains(aboveFooter, box, 1),
  );
  if (footer !== undefined && footerSize !== undefined) {
    const box = { ...fullArea, y: fullArea.y + fullArea.height - footerHeight, height: footerHeight };
    groups.push({
      group: footer,
      placements: [createPlacement(footer, footer.members[0]!, footerSize, box, axis, unit)],
    });
  }
  const isPlaced = ({ shape }: LayoutGroup) => groups.some(({ group }) => group.shape === shape);
  // A shape shared by several processes is not the placement of any of them.
  const places = groups.flatMap((sized) =>
    sized.group.as === 'one' && sized.group.members.length > 1 ? [] : sized.placements,
  );
  return {
    size,
    unit,
    axis,
    minFontPx,
    groups,
    partitionGroups,
    isCrowded,
    bounds,
    overflows,
    hasDroppedBand: given.some((band) => band.dropOrder !== undefined && !band.groups.every(isPlaced)),
    links,
    placements: new Map(places.map((place) => [place.address, place])),
    cache: createLayoutCache(),
  };
}

export const createLayoutCache = (): SceneLayout['cache'] => ({
  drawn: new Map(),
  edges: new Map(),
  points: new Map(),
  sprites: new WeakMap(),
  cards: new Map(),
});

/** The drawable area, and the part of it above the footer group. */
function getAreas(viewport: Viewport, footer: LayoutGroup | undefined) {
  const { size, unit, insets } = viewport;
  const fullArea = {
    x: MARGIN * unit,
    y: insets.top + 8 * unit,
    width: size.width - 2 * MARGIN * unit,
    height: size.height - insets.top - insets.bottom - 16 * unit,
  };
  const footerSize = footer?.shape.sizes[getMainAxis(viewport) === 'x' ? 0 : footer.shape.sizes.length - 1];
  const footerHeight = footerSize === undefined ? 0 : footerSize.height[0] * unit;
  return { fullArea, footerSize, footerHeight, mainArea: { ...fullArea, height: fullArea.height - footerHeight } };
}

/** Whether all bands fit in a horizontal layout. Much cheaper than computing the layout. */
export const fitsHorizontally = (
  viewport: Viewport,
  bands: readonly LayoutBand[],
  footer: LayoutGroup | undefined,
  links: Links,
): boolean =>
  fit(
    bands.map((band) => [band]),
    links,
    'x',
    getAreas(viewport, footer).mainArea,
    viewport.unit,
  ) !== undefined;

type BandArrangement = { readonly groups: readonly SizedGroup[]; readonly partitionGroups: readonly PartitionGroup[] };
type Links = readonly (readonly [Address, Address])[];

/** Lays out a single pipeline, in which a partition may split individual bands. */
function arrangeTogether(
  given: readonly LayoutBand[],
  sides: readonly (readonly Address[])[],
  links: Links,
  axis: 'x' | 'y',
  area: Box,
  unit: number,
): BandArrangement {
  const bands = given.map((band) => ({ ...band, groups: band.groups.map((group) => splitGroup(group, sides)) }));
  const lines = axis === 'x' ? bands.map((band) => [band]) : joinRows(bands);
  const sizedGroups = fit(lines, links, axis, area, unit) ?? fitSmallest(lines, links, axis, area, unit);
  return { groups: level(sizedGroups, axis, area, unit), partitionGroups: [] };
}

/** Lays out one pipeline per partition side, side by side. Undefined if they don't fit. */
function arrangeByPartition(
  bands: readonly LayoutBand[],
  sides: readonly (readonly Address[])[],
  links: Links,
  area: Box,
  unit: number,
): BandArrangement | undefined {
  const toLines = (subset: readonly LayoutBand[]): LayoutBand[][] => subset.map((band) => [band]);
  const getWidth = (subset: readonly LayoutBand[]): number =>
    sumBy(subset, ({ groups }) => spanAlong(sizesAcross(groups, 0, 'x', area.height / unit), 'x')[1]) * unit;
  const flows = splitPipeline(bands, sides, area, unit, getWidth);
  const sizedGroups = flows?.map((flow) => {
    const sized = fit(toLines(flow.bands), links, 'x', flow.inside, unit);
    return sized && level(sized, 'x', flow.inside, unit);
  });
  if (sizedGroups === undefined || sizedGroups.includes(undefined)) return undefined;
  return {
    groups: sizedGroups.flatMap((subset) => subset!),
    partitionGroups: withDividers(flows!.map(({ partitionGroup }) => partitionGroup)),
  };
}

/** In a vertical layout, a band with `sharesRowWithNext` shares a row with the next band. */
function joinRows(bands: readonly LayoutBand[]): LayoutBand[][] {
  const rows: LayoutBand[][] = [];
  bands.forEach((band, i) => {
    if (i > 0 && bands[i - 1]!.sharesRowWithNext) rows.at(-1)!.push(band);
    else rows.push([band]);
  });
  return rows;
}

type SizedGroup = {
  readonly group: LayoutGroup;
  readonly size: ShapeSize;
  readonly box: Box;
  readonly lineCount: number;
  readonly isAlone: boolean;
};
type Line = {
  readonly groups: readonly LayoutGroup[];
  readonly sizes: readonly ShapeSize[];
  /** The number of parallel lines that a large group wraps into. */
  readonly lineCount: number;
};

/** Uses the most detailed sizes that fit. If none do, drops an optional band and retries. */
function fit(
  lines: readonly LayoutBand[][],
  links: Links,
  axis: 'x' | 'y',
  area: Box,
  unit: number,
): SizedGroup[] | undefined {
  const gaps = gapsBetween(lines, links, axis);
  const [along, across] = axis === 'x' ? [area.width, area.height] : [area.height, area.width];
  const max = Math.max(...lines.flat().flatMap(({ groups }) => groups.map(({ shape }) => shape.sizes.length)));
  // Prefer dropping a band to tiny shapes: the smallest sizes are used only when no band is optional.
  const hasOptionalBand = lines.flat().some(({ dropOrder }) => dropOrder !== undefined);
  const favoured = axis === 'x' ? lines.findIndex(([band]) => band!.growsFirst) : -1;
  for (let level = 0; level < (hasOptionalBand ? Math.min(max, REGULAR_SIZE_COUNT) : max); level++) {
    const sized = lines.map((line) =>
      sizesAcross(
        line.flatMap((band) => band.groups),
        level,
        axis,
        across / unit,
      ),
    );
    const needed = sized.reduce((sum, line) => sum + spanAlong(line, axis)[0], sumOfMinimums(gaps));
    const isWide = sized.every((line) => spanAcross(line, axis)[0] <= across / unit);
    if (needed * unit <= along && isWide) return positionLines(sized, gaps, axis, area, unit, favoured);
  }
  const dropped = lines.flat().reduce((last, band) => ((band.dropOrder ?? 0) > (last.dropOrder ?? 0) ? band : last));
  const rest = lines.map((line) => line.filter((band) => band !== dropped)).filter((line) => line.length > 0);
  if (dropped.dropOrder !== undefined) return fit(rest, links, axis, area, unit);
  return undefined;
}

/** The fallback when nothing fits: only the required bands, at their smallest sizes. */
function fitSmallest(
  all: readonly LayoutBand[][],
  links: Links,
  axis: 'x' | 'y',
  area: Box,
  unit: number,
): SizedGroup[] {
  const lines = all
    .map((line) => line.filter(({ dropOrder }) => dropOrder === undefined))
    .filter((line) => line.length > 0);
  const across = (axis === 'x' ? area.height : area.width) / unit;
  const smallest = lines.map((line) =>
    sizesAcross(
      line.flatMap((band) => band.groups),
      Number.MAX_SAFE_INTEGER,
      axis,
      across,
    ),
  );
  return positionLines(smallest, gapsBetween(lines, links, axis), axis, area, unit);
}

const gapsBetween = (lines: readonly LayoutBand[][], links: Links, axis: 'x' | 'y'): LengthRange[] =>
  lines.slice(1).map((line, i) => (isLinked(lines[i]!, line, links) ? GAP[axis] : UNLINKED_GAP));

const REGULAR_SIZE_COUNT = 3;

const sumOfMinimums = (spans: readonly LengthRange[]): number => sumBy(spans, ([min]) => min);

function isLinked(a: readonly LayoutBand[], b: readonly LayoutBand[], links: Links): boolean {
  const [membersA, membersB] = [a, b].map((line) =>
    line.flatMap(({ groups }) => groups.flatMap(({ members }) => members)),
  );
  return links.some(([from, to]) => membersA!.includes(from) && membersB!.includes(to));
}

const MAX_POOL_COLUMN = 3;

/** Starting at size index `from`, shrinks a line's shapes until the line fits on the cross axis. */
function sizesAcross(groups: readonly LayoutGroup[], from: number, axis: 'x' | 'y', across: number): Line {
  for (let level = from; ; level++) {
    const sizes = groups.map(({ shape }) => shape.sizes[Math.min(level, shape.sizes.length - 1)]!);
    const isLong = axis === 'y' && groups.length === 1 && groups[0]!.shape.isLong === true;
    const line = { groups, sizes, lineCount: isLong ? groups[0]!.members.length : 1 };
    // A pool wraps instead of shrinking, and a single column of many cells would not look like one.
    const isPool = groups.some((group) => group.isPool);
    const max = Math.max(...groups.map(({ members }) => members.length));
    const isTallPool = isPool && axis === 'x' && max > MAX_POOL_COLUMN;
    if (!isTallPool && spanAcross(line, axis)[0] <= across) return line;
    if (!isPool && groups.some(({ shape }) => level < shape.sizes.length - 1)) continue;
    let lineCount = 2;
    while (lineCount < max && spanAcross({ ...line, lineCount }, axis)[0] > across) lineCount++;
    return { ...line, lineCount };
  }
}

function getGroupSpan(
  group: LayoutGroup,
  size: ShapeSize,
  direction: 'x' | 'y',
  axis: 'x' | 'y',
  lineCount: number,
): LengthRange {
  const span = direction === 'x' ? size.width : size.height;
  // A ring chooses its own disc size, from the whole range of sizes.
  if (group.as === 'ring')
    return [group.shape.sizes.at(-1)!.width[0] * RING_SIZE[0], group.shape.sizes[0]!.width[1] * RING_SIZE[1]];
  if (group.as === 'one') return span;
  const count = direction === axis ? lineCount : Math.ceil(group.members.length / lineCount);
  const gaps = direction === axis ? repeatGap(count, getCellGap(group)) : cellGaps(group, count, lineCount);
  return [count * span[0] + sumOfMinimums(gaps), count * span[1] + sum(gaps.map(([, max]) => max))];
}

function spanAlong({ groups, sizes, lineCount }: Line, axis: 'x' | 'y'): LengthRange {
  const spans = groups.map((group, i) => getGroupSpan(group, sizes[i]!, axis, axis, lineCount));
  return [Math.max(...spans.map(([min]) => min)), Math.max(...spans.map(([, max]) => max))];
}

function spanAcross({ groups, sizes, lineCount }: Line, axis: 'x' | 'y'): LengthRange {
  const spans = groups.map((group, i) => getGroupSpan(group, sizes[i]!, axis === 'x' ? 'y' : 'x', axis, lineCount));
  const gaps = (groups.length - 1) * GROUP_GAP[axis][0];
  return [spans.reduce((sum, [min]) => sum + min, gaps), spans.reduce((sum, [, max]) => sum + max, gaps)];
}

/** The gap between two groups in a line. In a row, edges may run through it. */
const GROUP_GAP: { readonly [axis in 'x' | 'y']: LengthRange } = { x: [22, 40], y: [14, 56] };

/** Positions spans in sequence. Each gets its minimum, and the remaining space is shared between gaps and spans. */
export function distribute(
  area: number,
  spans: readonly LengthRange[],
  gaps: readonly LengthRange[],
): { readonly at: number; readonly length: number }[] {
  const rest = Math.max(0, area - sumOfMinimums(spans) - sumOfMinimums(gaps));
  // The gaps grow first, by up to 40% of the remaining space, because edges need it.
  const between = grow(gaps, rest * 0.4);
  const lengths = grow(spans, rest - (sum(between) - sumOfMinimums(gaps)));
  const wider = grow(
    between.map((gap, i) => [gap, gaps[i]![1]]),
    area - sum(lengths) - sum(between),
  );
  let at = Math.max(0, (area - sum(lengths) - sum(wider)) / 2);
  return lengths.map((length, i) => {
    const segment = { at, length };
    at += length + (wider[i] ?? 0);
    return segment;
  });
}

/** The share of the spare length that a span takes if it grows first. The rest keeps the gaps wide enough for cards. */
const FAVOURED_SHARE = 0.6;

/** Raises the minimum of the span at index `favoured`, if there is one, before the others get their share. */
function growFirst(
  area: number,
  spans: readonly LengthRange[],
  gaps: readonly LengthRange[],
  favoured: number,
): LengthRange[] {
  const spare = Math.max(0, area - sumOfMinimums(spans) - sumOfMinimums(gaps));
  return spans.map(([min, max], i) => [i === favoured ? Math.min(max, min + FAVOURED_SHARE * spare) : min, max]);
}

/** Distributes `extra` among spans, in proportion to how much each can grow. */
function grow(spans: readonly LengthRange[], extra: number): number[] {
  const totalSlack = sum(spans.map(([min, max]) => max - min));
  const part = totalSlack === 0 ? 0 : clamp(extra / totalSlack, 0, 1);
  return spans.map(([min, max]) => min + (max - min) * part);
}

const repeatGap = (count: number, gap: LengthRange): LengthRange[] => Array.from({ length: count - 1 }, () => gap);

/** Aligns a single shape with its successor, so that edges are straight where possible. */
function level(sizedGroups: readonly SizedGroup[], axis: 'x' | 'y', area: Box, unit: number): SizedGroup[] {
  if (axis === 'y') return [...sizedGroups];
  const done: SizedGroup[] = [];
  for (const item of sizedGroups.toReversed()) {
    const { box } = item;
    const next = done.at(-1);
    const getBodyBox = (sized: SizedGroup): Box =>
      sized.group.shape.getBody?.(sized.box, sized.size.name, unit, axis) ?? sized.box;
    const to = next?.group.as === 'one' ? centreY(getBodyBox(next)) : area.y + area.height / 2;
    const y = box.y + to - centreY(getBodyBox(item));
    const isFree = item.isAlone && y >= area.y && y + box.height <= area.y + area.height;
    done.push(isFree ? { ...item, box: { ...box, y } } : item);
  }
  return done.toReversed();
}

const centreY = ({ y, height }: Box): number => y + height / 2;

function positionLines(
  lines: readonly Line[],
  gaps: readonly LengthRange[],
  axis: 'x' | 'y',
  area: Box,
  unit: number,
  favoured = -1,
): SizedGroup[] {
  const [along, across] = axis === 'x' ? [area.width, area.height] : [area.height, area.width];
  const lengths = lines.map((line) => spanAlong(line, axis));
  const segments = distribute(along / unit, growFirst(along / unit, lengths, gaps, favoured), gaps);
  return lines.flatMap((line, l) => {
    const { at, length } = segments[l]!;
    const spans = line.groups.map((group, i) =>
      getGroupSpan(group, line.sizes[i]!, axis === 'x' ? 'y' : 'x', axis, line.lineCount),
    );
    return distribute(across / unit, spans, repeatGap(spans.length, GROUP_GAP[axis])).map((part, i): SizedGroup => {
      const group = line.groups[i]!;
      const size = line.sizes[i]!;
      // A group that cannot fill the line is centred in it.
      const own = Math.min(length, getGroupSpan(group, size, axis, axis, line.lineCount)[1]);
      const start = at + (length - own) / 2;
      const box =
        axis === 'x'
          ? { x: area.x + start * unit, y: area.y + part.at * unit, width: own * unit, height: part.length * unit }
          : { x: area.x + part.at * unit, y: area.y + start * unit, width: part.length * unit, height: own * unit };
      return { group, size, box, lineCount: line.lineCount, isAlone: line.groups.length === 1 && group.as === 'one' };
    });
  });
}

/** A pool that a partition splits needs the usual room for its sides. */
const getCellGap = ({ isPool, cutOffIndex }: LayoutGroup): LengthRange =>
  isPool && cutOffIndex === undefined ? POOL_GAP : CELL_GAP;

/** The gaps within one line of cells; wider at a partition divider. */
const cellGaps = (group: LayoutGroup, count: number, lineCount: number): LengthRange[] =>
  repeatGap(count, getCellGap(group)).map((gap, i) =>
    lineCount === 1 && i + 1 === group.cutOffIndex ? DIVIDER_GAP : gap,
  );

function placeCells(
  group: LayoutGroup,
  size: ShapeSize,
  box: Box,
  lineCount: number,
  axis: 'x' | 'y',
  unit: number,
): Placement[] {
  const { members } = group;
  if (group.as === 'one') return [createPlacement(group, members[0]!, size, box, axis, unit)];
  const cellsPerLine = Math.ceil(members.length / lineCount);
  const [columns, rows] = axis === 'x' ? [lineCount, cellsPerLine] : [cellsPerLine, lineCount];
  const split = (count: number, length: number, span: LengthRange, gaps: readonly LengthRange[]) =>
    distribute(
      length / unit,
      Array.from({ length: count }, () => span),
      gaps,
    );
  const [alongGaps, acrossGaps] = [repeatGap(lineCount, getCellGap(group)), cellGaps(group, cellsPerLine, lineCount)];
  const xs = split(columns, box.width, size.width, axis === 'x' ? alongGaps : acrossGaps);
  const ys = split(rows, box.height, size.height, axis === 'x' ? acrossGaps : alongGaps);
  return members.map((address, i) => {
    const x = xs[axis === 'x' ? Math.floor(i / cellsPerLine) : i % cellsPerLine]!;
    const y = ys[axis === 'x' ? i % cellsPerLine : Math.floor(i / cellsPerLine)]!;
    const cell = { x: box.x + x.at * unit, y: box.y + y.at * unit, width: x.length * unit, height: y.length * unit };
    return createPlacement(group, address, size, cell, axis, unit);
  });
}

function createPlacement(
  { shape }: LayoutGroup,
  address: Address,
  size: ShapeSize,
  box: Box,
  axis: 'x' | 'y',
  unit: number,
): Placement {
  const body = shape.getBody?.(box, size.name, unit, axis) ?? box;
  return { address, box, body, isRound: shape.isRound === true, size: size.name };
}
