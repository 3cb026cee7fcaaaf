import type { Address } from '../kernel/types.ts';
import { ISLAND, type Island, insideOf, withShores } from './islands.ts';
import { around, type Box, centreOf, contains, distance, overlap, type Point, union } from './parts/box.ts';
import { directionAt } from './parts/turns.ts';
import type { FigureSize, Group, Place, WordsPlace } from './stageWorld.ts';

/*
 * Those who all talk to one another stand in a ring; parted ones in a ring for each side, on an island. Words are placed
 * as on a map: beside their disc, where no way passes. Of all ways to stand, the one with the largest discs is taken
 * with which that works.
 */

type Scale = {
  readonly unit: number;
  /** How large words are; on a phone they are smaller than all else. */
  readonly wordsUnit: number;
};
type Ring = {
  readonly places: readonly Place[];
  readonly guests: readonly Place[];
  readonly islands: readonly Island[];
  /** Discs or words are in each other's way. */
  readonly isCrowded: boolean;
};
/** Large discs are worth much; words on ways cost. */
type Valued = { readonly worth: number; readonly isCrowded: boolean };

/** How words stand beside the discs of a ring. */
type Manner = Scale & {
  /** Room for two lines, in units of words. */
  readonly wordsWidth: number;
  /** What it costs that messages run over them. */
  readonly insideCost: number;
};
const WHOLE = { wordsWidth: 112, insideCost: 6 } as const;
/** On an island more must be said, and there is no better place than within the ring. */
const PARTED = { wordsWidth: 128, insideCost: 0 } as const;
const WORDS_HEIGHT = 40;
/** Islands rather lie along the longer side: then nothing is between a disc and the shore. */
const ALONG_WORTH = 12;
const STEP = 2;
/** A ring begins at the top. On an island it may turn, where that fits much better. */
const TURNS = [0, 0.125, 0.25, 0.5, 0.75] as const;
const TURN_COST = 4;
/** More discs than this rarely fit in their usual size. */
const MANY = 9;

/** Rings that were placed lately: it takes long, and a partition that heals leads back to one of them. */
const placed = new WeakMap<Group['figure'], Map<string, Ring>>();
const PLACED_MOST = 100;

export function placeRing(group: Group, box: Box, sides: readonly (readonly Address[])[], scale: Scale): Ring {
  const known = placed.get(group.figure) ?? new Map<string, Ring>();
  placed.set(group.figure, known);
  const { members, guests } = group;
  const key = JSON.stringify([members, guests?.members, guests?.figure.sizes, box, sides, scale]);
  const ring = known.get(key) ?? newRing(group, box, sides, scale);
  if (known.size >= PLACED_MOST) known.clear();
  known.set(key, ring);
  return ring;
}

function newRing(group: Group, box: Box, sides: readonly (readonly Address[])[], scale: Scale): Ring {
  const { sizes } = group.figure;
  const size = { ...sizes[0]!, width: [sizes.at(-1)!.width[0], sizes[0]!.width[1]] as const };
  const parted = sides
    .map((side) => group.members.filter((one) => side.includes(one)))
    .filter((side) => side.length > 0);
  if (parted.length < 2) {
    const { guests, rest } = receive(group.guests, group.guests?.members ?? [], box, scale);
    const { places, isCrowded } = fill(group.members, size, rest, { ...scale, ...WHOLE }, TURNS.slice(0, 1));
    return { places, guests, islands: [], isCrowded };
  }
  const [beside, below] = (['x', 'y'] as const).map((axis) => part(group, parted, sides, size, box, axis, scale));
  const isWide = box.width > box.height;
  return beside!.worth + (isWide ? ALONG_WORTH : 0) >= below!.worth ? beside! : below!;
}

/** Guests stand in a file at the left; the rest of the box is for the ring. */
function receive(
  guests: Group | undefined,
  members: readonly Address[],
  box: Box,
  { unit, wordsUnit }: Scale,
): { readonly guests: readonly Place[]; readonly rest: Box } {
  if (guests === undefined || members.length === 0) return { guests: [], rest: box };
  const { figure } = guests;
  const size = figure.sizes[wordsUnit === unit ? 0 : figure.sizes.length - 1]!;
  const [width, height] = [size.width[0] * unit, size.height[0] * unit];
  const pitch = Math.min(height + 40 * unit, box.height / members.length);
  const top = box.y + (box.height - pitch * members.length) / 2;
  const places = members.map((address, i): Place => {
    const own = { x: box.x, y: top + i * pitch + (pitch - height) / 2, width, height };
    const body = figure.bodyIn?.(own, size.name, unit, 'x') ?? own;
    return { address, box: own, body, isRound: false, size: size.name };
  });
  const taken = width + (wordsUnit === unit ? 14 : 4) * unit;
  return { guests: places, rest: { ...box, x: box.x + taken, width: box.width - taken } };
}

function part(
  { guests }: Group,
  parted: readonly Address[][],
  sides: readonly (readonly Address[])[],
  size: FigureSize,
  box: Box,
  axis: 'x' | 'y',
  scale: Scale,
): Ring & Valued {
  const { wordsUnit } = scale;
  const manner = { ...scale, ...PARTED };
  const gap = ISLAND.gap * wordsUnit;
  const room = (axis === 'x' ? box.width : box.height) - gap * (parted.length - 1);
  // One more than there are, so that a small side has room for its words.
  const whole = parted.reduce((sum, side) => sum + side.length + 1, 0);
  let at = axis === 'x' ? box.x : box.y;
  const islands = parted.map((members): Island => {
    const length = (room * (members.length + 1)) / whole;
    const here = axis === 'x' ? { ...box, x: at, width: length } : { ...box, y: at, height: length };
    at += length + gap;
    return { members, box: here, hasWords: true };
  });
  const inner = islands.map(({ members, box }) => {
    const inside = insideOf(box, wordsUnit);
    const side = sides.find((one) => one.includes(members[0]!)) ?? [];
    const own = guests?.members.filter((one) => side.includes(one)) ?? [];
    const received = receive(guests, own, inside, scale);
    return { members, box: received.rest, guests: received.guests };
  });
  // All islands have discs of one size.
  const radius = Math.min(
    ...inner.map((one) => fill(one.members, size, one.box, manner, TURNS).places[0]!.body.width / 2),
  );
  const filled = inner.map((one) => fill(one.members, size, one.box, manner, TURNS, radius));
  return {
    islands: withShores(islands),
    places: filled.flatMap(({ places }) => places),
    guests: inner.flatMap((one) => one.guests),
    worth: Math.min(...filled.map(({ worth }) => worth)),
    isCrowded: filled.some((one) => one.isCrowded),
  };
}

type Filled = { places: Place[] } & Valued;

function fill(
  members: readonly Address[],
  size: FigureSize,
  box: Box,
  scale: Manner,
  turns: readonly number[],
  given?: number,
): Filled {
  const [least, most] = size.width.map((width) => (width / 2) * scale.unit) as [number, number];
  const radii: number[] = [];
  for (let radius = given ?? most; radius >= (given ?? least); radius -= STEP * scale.unit) radii.push(radius);
  const figures = turns.map((turn) => ({ turn, shares: corners(members.length, turn) }));
  const bestOf = (radius: number, before: Filled | undefined, leastWorth: number): Filled | undefined => {
    let best = before;
    const margins = marginsOf(radius, scale);
    for (const { turn, shares } of figures) {
      const most = radius / scale.unit - (turn === TURNS[0] ? 0 : TURN_COST);
      for (const margin of margins) {
        const troubleMost = most - (best?.worth ?? leastWorth);
        if (troubleMost <= 0) break;
        const centres = stretched(shares, box, margin);
        const placed = placeWords(centres, radius, box, scale, troubleMost);
        if (placed === undefined) continue;
        const { words, trouble, isCrowded } = placed;
        const places = centres.map(({ x, y }, i): Place => {
          const body = around({ x, y }, 2 * radius, 2 * radius);
          const box = union(body, words[i]!.box);
          return { address: members[i]!, box, body, isRound: true, size: size.name, words: words[i]! };
        });
        best = { places, worth: most - trouble, isCrowded };
      }
    }
    return best;
  };
  // In a large ring, most discs are far too large. What the smallest ones are worth shows that at once.
  const smallest = members.length > MANY ? bestOf(radii.at(-1)!, undefined, Number.NEGATIVE_INFINITY) : undefined;
  const leastWorth = smallest === undefined ? Number.NEGATIVE_INFINITY : smallest.worth - 1e-6;
  let best: Filled | undefined;
  for (const radius of smallest === undefined ? radii : radii.slice(0, -1)) {
    // Smaller discs can't be worth more.
    if (best !== undefined && best.worth >= radius / scale.unit) break;
    best = bestOf(radius, best, leastWorth);
  }
  return best === undefined || (smallest !== undefined && smallest.worth > best.worth) ? smallest! : best;
}

type Margin = { readonly left: number; readonly right: number; readonly top: number; readonly bottom: number };

/** Words at the sides cost width, words below cost height: whichever the box has. */
function marginsOf(radius: number, { unit, wordsUnit, wordsWidth }: Manner): readonly Margin[] {
  const beside = radius + wordsWidth * wordsUnit + 8 * unit;
  const half = Math.max(radius, (wordsWidth / 2) * wordsUnit);
  const below = radius + WORDS_HEIGHT * wordsUnit + 8 * unit;
  const widths = [
    [beside, beside],
    [half, half],
    [radius, beside],
    [beside, radius],
    [half, beside],
    [radius, radius],
  ] as const;
  const heights = [
    [radius, radius],
    [radius, below],
    [below, below],
  ] as const;
  return widths.flatMap(([left, right]) => heights.map(([top, bottom]) => ({ left, right, top, bottom })));
}

/** The corners of a regular figure, as shares of its width and height. */
function corners(count: number, turn: number): Point[] {
  // Two stand across, so that there is a way to be seen between them.
  const raw = Array.from({ length: count }, (_, i) => directionAt(i / count + turn + (count === 2 ? 0.125 : 0)));
  const share = (value: number, all: readonly number[]): number => {
    const [low, high] = [Math.min(...all), Math.max(...all)];
    return high - low < 0.01 ? 0.5 : (value - low) / (high - low);
  };
  const [xs, ys] = [raw.map(({ x }) => x), raw.map(({ y }) => y)];
  return raw.map(({ x, y }) => ({ x: share(x, xs), y: share(y, ys) }));
}

/** The figure fills what the margin leaves of the box. */
function stretched(shares: readonly Point[], box: Box, { left, right, top, bottom }: Margin): Point[] {
  const width = Math.max(0, box.width - left - right);
  const height = Math.max(0, box.height - top - bottom);
  return shares.map(({ x, y }) => ({ x: box.x + left + x * width, y: box.y + top + y * height }));
}

/**
 * For each disc the best place beside it: free of discs, words and ways, and rather below than above. Undefined as soon as that
 * is `most` trouble or more.
 */
function placeWords(
  centres: readonly Point[],
  radius: number,
  room: Box,
  scale: Manner,
  most: number,
): { words: WordsPlace[]; trouble: number; isCrowded: boolean } | undefined {
  let trouble = 0;
  let isCrowded = false;
  const ways: { readonly a: Point; readonly b: Point }[] = [];
  // Between two discs a message must be seen on its way.
  for (let i = 0; i < centres.length; i++)
    for (let k = i + 1; k < centres.length; k++) {
      const way = { a: centres[i]!, b: centres[k]! };
      ways.push(way);
      const lack = 2 * radius + 48 * scale.unit - distance(way.a, way.b);
      trouble += Math.max(0, lack) / scale.unit;
      if (trouble >= most) return undefined;
      isCrowded ||= lack > 40 * scale.unit;
    }
  const discs = centres.map((centre) => around(centre, 2 * radius, 2 * radius));
  trouble += discs.filter((disc) => !contains(room, disc, 1)).length * 100;
  if (trouble >= most) return undefined;
  isCrowded ||= trouble >= 100;
  const middle = centreOf(discs.reduce(union));
  const words: WordsPlace[] = [];
  const taken = [...discs];
  // A large ring has hundreds of ways. So each count ends as soon as it costs too much.
  for (const { a, b } of ways) {
    if (!centres.some((c, i) => c !== a && c !== b && passes(a, b, discs[i]!))) continue;
    trouble += 40;
    if (trouble >= most) return undefined;
  }
  for (const centre of centres) {
    let best: { place: WordsPlace; cost: number } | undefined;
    const places = besideOf(centre, radius, scale);
    const fromMiddle = distance(middle, centre);
    for (let rank = 0; rank < places.length; rank++) {
      const place = places[rank]!;
      const isOut = contains(room, place.box, 1) ? 0 : 200;
      if (best !== undefined && isOut >= best.cost) continue;
      let hits = 0;
      for (const box of taken) if (overlap(place.box, box)) hits++;
      const inside = distance(middle, centreOf(place.box)) < fromMiddle ? scale.insideCost : 0;
      const clear = grown(place.box, ASIDE * scale.unit);
      let cost = isOut + 60 * hits + 0.3 * rank + inside;
      let crossed = 0;
      for (const { a, b } of ways) {
        if (best !== undefined && cost >= best.cost) break;
        if (passes(a, b, clear)) cost = isOut + 60 * hits + 8 * ++crossed + 0.3 * rank + inside;
      }
      if (best === undefined || cost < best.cost) best = { place, cost };
      if (cost < 0.3 * (rank + 1)) break;
    }
    words.push(best!.place);
    taken.push(best!.place.box);
    trouble += best!.cost;
    isCrowded ||= best!.cost >= 60;
    if (trouble >= most) return undefined;
  }
  return { words, trouble, isCrowded };
}

function besideOf({ x, y }: Point, radius: number, { unit, wordsUnit, wordsWidth }: Manner): WordsPlace[] {
  const [width, height] = [wordsWidth * wordsUnit, WORDS_HEIGHT * wordsUnit];
  const gap = 7 * unit;
  const at = (left: number, top: number, anchor: WordsPlace['anchor']): WordsPlace => ({
    box: { x: left, y: top, width, height },
    anchor,
  });
  const [right, left, below, above] = [
    x + radius + gap,
    x - radius - gap - width,
    y + radius + gap * 0.6,
    y - radius - gap - height,
  ];
  return [
    at(x - width / 2, below, 'middle'),
    at(right, y - height / 2, 'start'),
    at(left, y - height / 2, 'end'),
    at(right, y - radius, 'start'),
    at(left, y - radius, 'end'),
    at(right, y + radius - height, 'start'),
    at(left, y + radius - height, 'end'),
    at(x - width / 2, above, 'middle'),
    at(x - radius, above, 'start'),
    at(x + radius - width, above, 'end'),
    at(x - radius, below, 'start'),
    at(x + radius - width, below, 'end'),
  ];
}

/** Messages travel beside their way: words keep clear of them too. */
const ASIDE = 12;

const grown = ({ x, y, width, height }: Box, by: number): Box => ({ x, y: y - by, width, height: height + 2 * by });

/**
 * Whether a straight way goes through a box: whether anything of it is left between the box's left and right, and top and bottom.
 * It makes no objects, because a large ring asks this millions of times.
 */
function passes(a: Point, b: Point, { x, y, width, height }: Box): boolean {
  // Most ways lie wholly on one side.
  if ((a.x <= x && b.x <= x) || (a.y <= y && b.y <= y)) return false;
  if ((a.x >= x + width && b.x >= x + width) || (a.y >= y + height && b.y >= y + height)) return false;
  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const left = dx === 0 ? 0 : (x - a.x) / dx;
  const right = dx === 0 ? 1 : (x + width - a.x) / dx;
  const top = dy === 0 ? 0 : (y - a.y) / dy;
  const bottom = dy === 0 ? 1 : (y + height - a.y) / dy;
  const from = Math.max(0, Math.min(left, right), Math.min(top, bottom));
  return from < Math.min(1, Math.max(left, right), Math.max(top, bottom));
}
