import type { Address, InFlight } from '../kernel/types.ts';
import { flowsApart, type Island, islandsIn, parted, withShores } from './islands.ts';
import type { Box, Point, Size } from './parts/box.ts';
import { LEAST_PX } from './pen.ts';
import type { Furniture, Mark, Room, Traveller } from './picture.ts';
import { placeRing } from './ring.ts';
import type { Band, FigureSize, Group, Place, Span } from './stageWorld.ts';

/** A way between two places: what is drawn, and points along it at equal distances, on which messages travel. */
export type Way = { readonly d: string; readonly points: readonly Point[]; readonly lengthPx: number };

/*
 * Where everyone stands. It depends on the size, on who is there and on who is parted from whom, never on what they do:
 * nothing jumps. Bands are columns of a wide stage and rows of an upright one; each gets the least that it needs, the
 * rest is shared by who can use it, and what is left over becomes the gaps, where the ways are.
 */

export type Plan = {
  readonly size: Size;
  readonly unit: number;
  readonly axis: 'x' | 'y';
  /** The least size of words, in pixels. */
  readonly leastPx: number;
  readonly places: ReadonlyMap<Address, Place>;
  /** What is drawn: a group at its places. */
  readonly groups: readonly { readonly group: Group; readonly places: readonly Place[] }[];
  readonly islands: readonly Island[];
  /** Those of a ring, or their words, are in each other's way. */
  readonly isCrowded: boolean;
  readonly links: Links;
  /** What was drawn last, so that what did not change is not drawn anew. Nobody's answer depends on it. */
  readonly memo: {
    readonly drawn: Map<string, { readonly looks: unknown; readonly drawn: Furniture }>;
    readonly ways: Map<string, Way | undefined>;
    readonly points: Map<string, readonly Point[]>;
    readonly travellers: WeakMap<InFlight, Traveller>;
    /** What is drawn in a card, by all that it depends on. */
    readonly cards: Map<string, readonly Mark[]>;
    ground?: { readonly looks: string; readonly marks: readonly Mark[] };
  };
};

const MARGIN = 16;
/** Between two bands, where messages are to be seen on their way; less where no way is. */
const GAP: { readonly [axis in 'x' | 'y']: Span } = { x: [52, 170], y: [34, 60] };
const NO_WAYS: Span = [40, 48];
/** Between two places of one band. */
const CELL_GAP: Span = [12, 28];
/** Between those of one band that a partition keeps apart. */
const SHORE_GAP: Span = [40, 64];
/** A ring needs so many discs in each direction. */
const RING: Span = [5.5, 9];

/** Which way the work flows: to the right, or down. */
export const axisOf = ({ size }: Room): 'x' | 'y' => (size.width > size.height * 1.2 ? 'x' : 'y');

export function plan(
  given: readonly Band[],
  ground: Group | undefined,
  links: Links,
  sides: readonly (readonly Address[])[],
  stage: Room,
  leastPx = LEAST_PX[axisOf(stage)] * stage.unit,
): Plan {
  const { size, unit } = stage;
  const axis = axisOf(stage);
  const { whole, groundSize, groundHeight, room } = roomsIn(stage, ground);
  const scale = { unit, wordsUnit: leastPx / LEAST_PX.x };
  const stood =
    (axis === 'x' && apart(given, sides, links, room, unit)) || together(given, sides, links, axis, room, unit);
  const groups: { group: Group; places: readonly Place[] }[] = [];
  const islands: Island[] = [...stood.islands];
  let isCrowded = false;
  for (const { group, size: figureSize, box, files } of stood.made) {
    if (group.as === 'ring') {
      const ring = placeRing(group, box, sides, scale);
      groups.push({ group, places: ring.places });
      if (group.guests !== undefined) groups.push({ group: group.guests, places: ring.guests });
      islands.push(...ring.islands);
      isCrowded ||= ring.isCrowded;
      continue;
    }
    const places = cells(group, figureSize, box, files, axis, unit);
    groups.push({ group, places });
    islands.push(...islandsIn(group, places, files, unit));
  }
  if (ground !== undefined && groundSize !== undefined) {
    const box = { ...whole, y: whole.y + whole.height - groundHeight, height: groundHeight };
    groups.push({ group: ground, places: [placeOf(ground, ground.members[0]!, groundSize, box, axis, unit)] });
  }
  // A picture of what several have in common is nobody's place.
  const places = groups.flatMap((one) => (one.group.as === 'one' && one.group.members.length > 1 ? [] : one.places));
  return {
    size,
    unit,
    axis,
    leastPx,
    groups,
    islands,
    isCrowded,
    links,
    places: new Map(places.map((place) => [place.address, place])),
    memo: { drawn: new Map(), ways: new Map(), points: new Map(), travellers: new WeakMap(), cards: new Map() },
  };
}

/** All that may be drawn on, and what the ground leaves of it. */
function roomsIn(stage: Room, ground: Group | undefined) {
  const { size, unit, insets } = stage;
  const whole = {
    x: MARGIN * unit,
    y: insets.top + 8 * unit,
    width: size.width - 2 * MARGIN * unit,
    height: size.height - insets.top - insets.bottom - 16 * unit,
  };
  const groundSize = ground?.figure.sizes[axisOf(stage) === 'x' ? 0 : ground.figure.sizes.length - 1];
  const groundHeight = groundSize === undefined ? 0 : groundSize.height[0] * unit;
  return { whole, groundSize, groundHeight, room: { ...whole, height: whole.height - groundHeight } };
}

/** Whether all of them have a place on a wide stage: much sooner known than where. */
export const fitsIn = (stage: Room, bands: readonly Band[], ground: Group | undefined, links: Links): boolean =>
  fit(
    bands.map((band) => [band]),
    links,
    'x',
    roomsIn(stage, ground).room,
    stage.unit,
  ) !== undefined;

type Stood = { readonly made: readonly Sized[]; readonly islands: readonly Island[] };
type Links = readonly (readonly [Address, Address])[];

/** One flow, in which a band may part. */
function together(
  given: readonly Band[],
  sides: readonly (readonly Address[])[],
  links: Links,
  axis: 'x' | 'y',
  room: Box,
  unit: number,
): Stood {
  const bands = given.map((band) => ({ ...band, groups: band.groups.map((group) => parted(group, sides)) }));
  const lines = axis === 'x' ? bands.map((band) => [band]) : joined(bands);
  const made = fit(lines, links, axis, room, unit) ?? squeeze(lines, links, axis, room, unit);
  return { made: level(made, axis, room, unit), islands: [] };
}

/** A flow for each side of a partition, beside one another; undefined where there is no room for them. */
function apart(
  bands: readonly Band[],
  sides: readonly (readonly Address[])[],
  links: Links,
  room: Box,
  unit: number,
): Stood | undefined {
  const linesOf = (some: readonly Band[]): Band[][] => some.map((band) => [band]);
  const widthOf = (some: readonly Band[]): number =>
    some.reduce((sum, { groups }) => sum + spanAlong(sizesAcross(groups, 0, 'x', room.height / unit), 'x')[1], 0) *
    unit;
  const flows = flowsApart(bands, sides, room, unit, widthOf);
  const made = flows?.map((flow) => {
    const sized = fit(linesOf(flow.bands), links, 'x', flow.inside, unit);
    return sized && level(sized, 'x', flow.inside, unit);
  });
  if (made === undefined || made.includes(undefined)) return undefined;
  return { made: made.flatMap((some) => some!), islands: withShores(flows!.map(({ island }) => island)) };
}

/** On an upright stage, bands that join the next one stand in its row. */
function joined(bands: readonly Band[]): Band[][] {
  const rows: Band[][] = [];
  bands.forEach((band, i) => {
    if (i > 0 && bands[i - 1]!.joinsNext) rows.at(-1)!.push(band);
    else rows.push([band]);
  });
  return rows;
}

type Sized = {
  readonly group: Group;
  readonly size: FigureSize;
  readonly box: Box;
  readonly files: number;
  readonly isAlone: boolean;
};
type Line = {
  readonly groups: readonly Group[];
  readonly sizes: readonly FigureSize[];
  /** In so many files stand the cells of a crowd. */
  readonly files: number;
};

/** The richest sizes with which all fit; where none do, bands that may go do so, and we try again. */
function fit(lines: readonly Band[][], links: Links, axis: 'x' | 'y', room: Box, unit: number): Sized[] | undefined {
  const gaps = gapsBetween(lines, links, axis);
  const [along, across] = axis === 'x' ? [room.width, room.height] : [room.height, room.width];
  const most = Math.max(...lines.flat().flatMap(({ groups }) => groups.map(({ figure }) => figure.sizes.length)));
  // Rather fewer things than tiny ones: the smallest sizes are for when nobody may go.
  const mayGo = lines.flat().some(({ goes }) => goes !== undefined);
  for (let level = 0; level < (mayGo ? Math.min(most, ORDINARY_SIZES) : most); level++) {
    const sized = lines.map((line) =>
      sizesAcross(
        line.flatMap((band) => band.groups),
        level,
        axis,
        across / unit,
      ),
    );
    const needed = sized.reduce((sum, line) => sum + spanAlong(line, axis)[0], leastOf(gaps));
    const isWide = sized.every((line) => spanAcross(line, axis)[0] <= across / unit);
    if (needed * unit <= along && isWide) return stand(sized, gaps, axis, room, unit);
  }
  const going = lines.flat().reduce((last, band) => ((band.goes ?? 0) > (last.goes ?? 0) ? band : last));
  const rest = lines.map((line) => line.filter((band) => band !== going)).filter((line) => line.length > 0);
  if (going.goes !== undefined) return fit(rest, links, axis, room, unit);
  return undefined;
}

/** Where nothing fits, those who may not go stand in their smallest sizes. */
function squeeze(all: readonly Band[][], links: Links, axis: 'x' | 'y', room: Box, unit: number): Sized[] {
  const lines = all.map((line) => line.filter(({ goes }) => goes === undefined)).filter((line) => line.length > 0);
  const across = (axis === 'x' ? room.height : room.width) / unit;
  const smallest = lines.map((line) =>
    sizesAcross(
      line.flatMap((band) => band.groups),
      Number.MAX_SAFE_INTEGER,
      axis,
      across,
    ),
  );
  return stand(smallest, gapsBetween(lines, links, axis), axis, room, unit);
}

const gapsBetween = (lines: readonly Band[][], links: Links, axis: 'x' | 'y'): Span[] =>
  lines.slice(1).map((line, i) => (isLinked(lines[i]!, line, links) ? GAP[axis] : NO_WAYS));

const ORDINARY_SIZES = 3;

const leastOf = (spans: readonly Span[]): number => spans.reduce((sum, [least]) => sum + least, 0);

function isLinked(a: readonly Band[], b: readonly Band[], links: Links): boolean {
  const [these, those] = [a, b].map((line) => line.flatMap(({ groups }) => groups.flatMap(({ members }) => members)));
  return links.some(([from, to]) => these!.includes(from) && those!.includes(to));
}

/** Beginning at a level, each figure of a line shrinks until the line fits across the flow. */
function sizesAcross(groups: readonly Group[], from: number, axis: 'x' | 'y', across: number): Line {
  for (let level = from; ; level++) {
    const sizes = groups.map(({ figure }) => figure.sizes[Math.min(level, figure.sizes.length - 1)]!);
    const isLong = axis === 'y' && groups.length === 1 && groups[0]!.figure.isLong === true;
    const line = { groups, sizes, files: isLong ? groups[0]!.members.length : 1 };
    if (spanAcross(line, axis)[0] <= across) return line;
    if (groups.some(({ figure }) => level < figure.sizes.length - 1)) continue;
    const most = Math.max(...groups.map(({ members }) => members.length));
    let files = 2;
    while (files < most && spanAcross({ ...line, files }, axis)[0] > across) files++;
    return { ...line, files };
  }
}

function spanOf(group: Group, size: FigureSize, direction: 'x' | 'y', axis: 'x' | 'y', files: number): Span {
  const span = direction === 'x' ? size.width : size.height;
  // A ring finds its own size of disc: from the smallest to the largest that there is.
  if (group.as === 'ring')
    return [group.figure.sizes.at(-1)!.width[0] * RING[0], group.figure.sizes[0]!.width[1] * RING[1]];
  if (group.as === 'one') return span;
  const count = direction === axis ? files : Math.ceil(group.members.length / files);
  const gaps = direction === axis ? gapsOf(count, CELL_GAP) : cellGaps(group, count, files);
  return [count * span[0] + leastOf(gaps), count * span[1] + sumOf(gaps.map(([, most]) => most))];
}

function spanAlong({ groups, sizes, files }: Line, axis: 'x' | 'y'): Span {
  const spans = groups.map((group, i) => spanOf(group, sizes[i]!, axis, axis, files));
  return [Math.max(...spans.map(([least]) => least)), Math.max(...spans.map(([, most]) => most))];
}

function spanAcross({ groups, sizes, files }: Line, axis: 'x' | 'y'): Span {
  const spans = groups.map((group, i) => spanOf(group, sizes[i]!, axis === 'x' ? 'y' : 'x', axis, files));
  const gaps = (groups.length - 1) * GROUP_GAP[axis][0];
  return [spans.reduce((sum, [least]) => sum + least, gaps), spans.reduce((sum, [, most]) => sum + most, gaps)];
}

/** Between two groups of one line. In a row, ways may run between them. */
const GROUP_GAP: { readonly [axis in 'x' | 'y']: Span } = { x: [22, 40], y: [14, 56] };

/** Puts lengths one after the other: the least for each; the rest for the gaps and for who can use it. */
function share(
  room: number,
  spans: readonly Span[],
  gaps: readonly Span[],
): { readonly at: number; readonly length: number }[] {
  const rest = Math.max(0, room - leastOf(spans) - leastOf(gaps));
  // Ways need room too: they grow first, up to two fifths of what is left.
  const between = grow(gaps, rest * 0.4);
  const lengths = grow(spans, rest - (sumOf(between) - leastOf(gaps)));
  const wider = grow(
    between.map((gap, i) => [gap, gaps[i]![1]]),
    room - sumOf(lengths) - sumOf(between),
  );
  let at = Math.max(0, (room - sumOf(lengths) - sumOf(wider)) / 2);
  return lengths.map((length, i) => {
    const here = { at, length };
    at += length + (wider[i] ?? 0);
    return here;
  });
}

const sumOf = (lengths: readonly number[]): number => lengths.reduce((sum, one) => sum + one, 0);

/** Shares `extra` among spans, to each as it can use it. */
function grow(spans: readonly Span[], extra: number): number[] {
  const want = sumOf(spans.map(([least, most]) => most - least));
  const part = want === 0 ? 0 : Math.max(0, Math.min(1, extra / want));
  return spans.map(([least, most]) => least + (most - least) * part);
}

const gapsOf = (count: number, gap: Span): Span[] => Array.from({ length: count - 1 }, () => gap);

/** A lone figure stands level with whom it leads to: ways are straight where they can be. */
function level(made: readonly Sized[], axis: 'x' | 'y', room: Box, unit: number): Sized[] {
  if (axis === 'y') return [...made];
  const done: Sized[] = [];
  for (const one of made.toReversed()) {
    const { box } = one;
    const next = done.at(-1);
    const bodyOf = (sized: Sized): Box =>
      sized.group.figure.bodyIn?.(sized.box, sized.size.name, unit, axis) ?? sized.box;
    const to = next?.group.as === 'one' ? middleOf(bodyOf(next)) : room.y + room.height / 2;
    const y = box.y + to - middleOf(bodyOf(one));
    const isFree = one.isAlone && y >= room.y && y + box.height <= room.y + room.height;
    done.push(isFree ? { ...one, box: { ...box, y } } : one);
  }
  return done.toReversed();
}

const middleOf = ({ y, height }: Box): number => y + height / 2;

function stand(lines: readonly Line[], gaps: readonly Span[], axis: 'x' | 'y', room: Box, unit: number): Sized[] {
  const [along, across] = axis === 'x' ? [room.width, room.height] : [room.height, room.width];
  const stretches = share(
    along / unit,
    lines.map((line) => spanAlong(line, axis)),
    gaps,
  );
  return lines.flatMap((line, l) => {
    const { at, length } = stretches[l]!;
    const spans = line.groups.map((group, i) =>
      spanOf(group, line.sizes[i]!, axis === 'x' ? 'y' : 'x', axis, line.files),
    );
    return share(across / unit, spans, gapsOf(spans.length, GROUP_GAP[axis])).map((part, i): Sized => {
      const group = line.groups[i]!;
      const size = line.sizes[i]!;
      // Who can't use the whole line stands in its middle.
      const own = Math.min(length, spanOf(group, size, axis, axis, line.files)[1]);
      const start = at + (length - own) / 2;
      const box =
        axis === 'x'
          ? { x: room.x + start * unit, y: room.y + part.at * unit, width: own * unit, height: part.length * unit }
          : { x: room.x + part.at * unit, y: room.y + start * unit, width: part.length * unit, height: own * unit };
      return { group, size, box, files: line.files, isAlone: line.groups.length === 1 && group.as === 'one' };
    });
  });
}

/** Within a file; wider where a shore lies between two. */
const cellGaps = ({ cutFrom }: Group, count: number, files: number): Span[] =>
  gapsOf(count, CELL_GAP).map((gap, i) => (files === 1 && i + 1 === cutFrom ? SHORE_GAP : gap));

function cells(group: Group, size: FigureSize, box: Box, files: number, axis: 'x' | 'y', unit: number): Place[] {
  const { members } = group;
  if (group.as === 'one') return [placeOf(group, members[0]!, size, box, axis, unit)];
  const ranks = Math.ceil(members.length / files);
  const [columns, rows] = axis === 'x' ? [files, ranks] : [ranks, files];
  const split = (count: number, length: number, span: Span, gaps: readonly Span[]) =>
    share(
      length / unit,
      Array.from({ length: count }, () => span),
      gaps,
    );
  const [alongGaps, acrossGaps] = [gapsOf(files, CELL_GAP), cellGaps(group, ranks, files)];
  const xs = split(columns, box.width, size.width, axis === 'x' ? alongGaps : acrossGaps);
  const ys = split(rows, box.height, size.height, axis === 'x' ? acrossGaps : alongGaps);
  return members.map((address, i) => {
    const x = xs[axis === 'x' ? Math.floor(i / ranks) : i % ranks]!;
    const y = ys[axis === 'x' ? i % ranks : Math.floor(i / ranks)]!;
    const cell = { x: box.x + x.at * unit, y: box.y + y.at * unit, width: x.length * unit, height: y.length * unit };
    return placeOf(group, address, size, cell, axis, unit);
  });
}

function placeOf(
  { figure }: Group,
  address: Address,
  size: FigureSize,
  box: Box,
  axis: 'x' | 'y',
  unit: number,
): Place {
  const body = figure.bodyIn?.(box, size.name, unit, axis) ?? box;
  return { address, box, body, isRound: figure.isRound === true, size: size.name };
}
