import { clamp } from '#common/utils/math.ts';
import { type ChartArrow, type ChartState, OFF, type Statechart } from '#engine/simulation/machines/statechart.ts';
import { countNeededLines, type LabelRoom } from './arrowLabel.ts';

/*
 * The machines are nearly chains, so no layout library is needed. States stand in one line, in the order of their definition.
 * An arrow to the next state is straight. Self-transitions and arrows that skip states run on rails on one side of the line, and
 * arrows that lead back on the other. `main` is the axis along the line, `cross` the one across it. All lengths are in pixels.
 */

export type Point = readonly [x: number, y: number];
export type Box = { readonly x: number; readonly y: number; readonly width: number; readonly height: number };
export type LayoutDirection = 'row' | 'column';

type LabelPlacement = LabelRoom & {
  readonly at: Point;
  /** The part of the label that lies at that point. */
  readonly anchor: 'center' | 'bottom' | 'left' | 'right';
  readonly isVertical?: true;
  readonly isInState?: true;
};

type TransitionRoute = { readonly points: readonly Point[]; readonly label: LabelPlacement };

/** `labelX`: the center of its label, from its left edge. */
type ParentBox = Box & { readonly label: string; readonly labelX: number };

export type Layout = {
  readonly direction: LayoutDirection;
  readonly width: number;
  readonly height: number;
  readonly states: ReadonlyMap<string, Box>;
  readonly parents: readonly ParentBox[];
  /** Each surrounds a state and the labels below its name (`narrowLayout.ts`). */
  readonly compartments: readonly Box[];
  readonly routes: ReadonlyMap<string, TransitionRoute>;
};

type Span = { readonly start: number; readonly end: number };
type Range = { readonly min: number; readonly max: number };

const ROW = {
  stateWidth: { min: 124, max: 232 },
  offWidth: { min: 56, max: 88 },
  transientWidth: { min: 100, max: 128 },
  gap: { min: 88, max: 168 },
  titleHeight: 34,
  bottomPadding: 6,
  firstRail: 36,
  railPitch: 38,
  portPitch: 44,
  loopDepth: 24,
  loopLabelWidth: 180,
  lineHeight: 18,
};

export const COLUMN = {
  stateHeight: 40,
  offHeight: 32,
  gap: { min: 30, max: 60 },
  stateWidth: { min: 200, max: 380 },
  /** The width of "takes no time". */
  transientNoteWidth: 88,
  /** Gaps grow up to this height to make the rails long enough for their labels. */
  maxStretchedGap: 120,
  railLabelLines: 2,
  maxLabelLines: 6,
  parentPadding: 5,
  firstRail: 18,
  railPitch: 34,
  portPitch: 18,
  loopDepth: 18,
  lineHeight: 14,
  /** From a state's left and right edges to the straight arrows. */
  arrowInset: 16,
};

/** A column on a low stage: it spends width, so that labels take fewer lines and the gaps can shrink. */
const DENSE_COLUMN = { stateHeight: 34, offHeight: 30, gap: 19, maxStateWidth: 560 };

/** Room for one token, with its timer ring. */
const TOKEN_PITCH = { row: 40, column: 44 } satisfies Record<LayoutDirection, number>;

/** An estimate for a state's name in Inter, with its padding. */
export const getNameWidth = (name: string, direction: LayoutDirection): number =>
  16 + name.length * (direction === 'row' ? 9.6 : 8.2);

const interpolate = ({ min, max }: Range, share: number) => min + (max - min) * share;

function stack(lengths: readonly number[], getGapAfter: (index: number) => number): readonly Span[] {
  let start = 0;
  return lengths.map((length, index) => {
    const span = { start, end: start + length };
    start = span.end + getGapAfter(index);
    return span;
  });
}

/** An arrow with the indexes of its states. `side`: −1 for the rails before the line, 1 for those after it, 0 if straight. */
type Edge = Pick<ChartArrow, 'id' | 'causes'> & {
  readonly from: number;
  readonly to: number;
  readonly side: -1 | 0 | 1;
};

function toEdge({ id, causes, from, to }: ChartArrow, states: readonly ChartState[], direction: LayoutDirection): Edge {
  const [source, target] = [from, to].map((stateId) => states.findIndex((state) => state.id === stateId));
  const distance = target! - source!;
  const isStraight = distance === 1 || (distance === -1 && direction === 'column');
  return { id, causes, from: source!, to: target!, side: isStraight ? 0 : distance < 0 ? 1 : -1 };
}

/** Where an edge meets a state, on the main axis. The ends at one side of a state are ordered so that nested arrows don't cross. */
function getPort(
  edge: Edge,
  end: 'from' | 'to',
  edges: readonly Edge[],
  spans: readonly Span[],
  maxPitch: number,
): number {
  const state = edge[end];
  const ports = edges
    .filter(({ side }) => side === edge.side)
    .flatMap((other) => (['from', 'to'] as const).flatMap((at) => (other[at] === state ? [{ other, at }] : [])))
    .map(({ other, at }) => {
      const offset = other[at === 'from' ? 'to' : 'from'] - state;
      // Ends towards earlier states come first, the nearest at the very start; loops lie in the middle.
      return { other, at, order: offset === 0 ? 0 : Math.sign(offset) * spans.length - offset };
    })
    .sort((a, b) => a.order - b.order);
  const { start, end: stop } = spans[state]!;
  const pitch = Math.min(maxPitch, (stop - start - 8) / ports.length);
  const index = ports.findIndex(({ other, at }) => other === edge && at === end);
  return (start + stop) / 2 + (index - (ports.length - 1) / 2) * pitch;
}

/** `from` and `to` are on the main axis; `depth` is the distance from the states' side. */
type Rail = { readonly edge: Edge; readonly from: number; readonly to: number; readonly depth: number };

const isLoop = ({ from, to }: Edge) => from === to;
const getSpan = ({ from, to }: Rail): Span => ({ start: Math.min(from, to), end: Math.max(from, to) });

/** Short arrows lie near the states, and longer ones go around them. */
function placeRails(edges: readonly Edge[], spans: readonly Span[], direction: LayoutDirection): readonly Rail[] {
  const sizes = direction === 'row' ? ROW : COLUMN;
  const rails: Rail[] = [];
  const byLength = edges
    .filter(({ side }) => side !== 0)
    .sort((a, b) => Math.abs(a.to - a.from) - Math.abs(b.to - b.from));
  for (const edge of byLength) {
    const from = getPort(edge, 'from', edges, spans, sizes.portPitch);
    const to = getPort(edge, 'to', edges, spans, sizes.portPitch);
    const { start, end } = getSpan({ edge, from, to, depth: 0 });
    const depths = rails
      .filter((rail) => rail.edge.side === edge.side)
      .flatMap((rail) => {
        // In a row, a loop has its label above it.
        const hasLabelAbove = direction === 'row' && isLoop(rail.edge);
        const margin = hasLabelAbove ? ROW.loopLabelWidth / 2 : 0;
        const below = getSpan(rail);
        const overlaps = below.start - margin < end && start < below.end + margin;
        return overlaps ? [rail.depth + sizes.railPitch + (hasLabelAbove ? ROW.lineHeight : 0)] : [];
      });
    rails.push({ edge, from, to, depth: isLoop(edge) ? sizes.loopDepth : Math.max(sizes.firstRail, ...depths) });
  }
  return rails;
}

/** The longest part of a rail that no deeper rail crosses on its way to a state. */
function findLabelSpan(rail: Rail, rails: readonly Rail[]): Span {
  const { start, end } = getSpan(rail);
  const crossings = rails
    .filter(({ edge, depth }) => edge.side === rail.edge.side && depth > rail.depth)
    .flatMap(({ from, to }) => [from, to])
    .filter((position) => position > start && position < end);
  const stops = [start, ...crossings.sort((a, b) => a - b), end];
  return stops
    .slice(1)
    .map((stop, index) => ({ start: stops[index]!, end: stop }))
    .reduce((longest, span) => (span.end - span.start > longest.end - longest.start ? span : longest));
}

/** How far the rails on one side, with their labels, reach from the states. */
function getReach(rails: readonly Rail[], side: -1 | 1, direction: LayoutDirection): number {
  const labelRoom = ({ edge }: Rail) => {
    if (direction === 'row') return ROW.lineHeight * (isLoop(edge) ? 2 : 1) + 4;
    return isLoop(edge) ? 2 : COLUMN.railLabelLines * COLUMN.lineHeight + 2;
  };
  return Math.max(0, ...rails.filter(({ edge }) => edge.side === side).map((rail) => rail.depth + labelRoom(rail)));
}

function getParentBoxes(states: readonly ChartState[], boxes: readonly Box[], padding: number, titleHeight: number) {
  return [...new Set(states.flatMap(({ parent }) => parent ?? []))].map((label) => {
    const children = boxes.filter((_, index) => states[index]!.parent === label);
    const [first, last] = [children[0]!, children.at(-1)!];
    const [x, y] = [first.x - padding, first.y - padding - titleHeight];
    // No arrow meets the top of the gap after the first child.
    const labelX = (children[1] ? (first.x + first.width + children[1].x) / 2 : first.x + first.width / 4) - x;
    return {
      label,
      labelX,
      x,
      y,
      width: last.x + last.width + padding - x,
      height: last.y + last.height + padding - y,
    };
  });
}

const byStateId = (states: readonly ChartState[], boxes: readonly Box[]) =>
  new Map(states.map(({ id }, index) => [id, boxes[index]!]));

/** Fills `width` if the chart's smallest form fits; else the result is wider. `processCount` decides on one or two rows of tokens. */
export function layOutRow({ states, arrows }: Statechart, width: number, processCount: number): Layout {
  const ranges = states.map(({ id, label, isTransient }) => {
    const { min, max } = id === OFF ? ROW.offWidth : isTransient ? ROW.transientWidth : ROW.stateWidth;
    const nameWidth = getNameWidth(label, 'row');
    return { min: Math.max(min, nameWidth), max: Math.max(max, nameWidth) };
  });
  const getTotal = (share: number) =>
    ranges.reduce((sum, range) => sum + interpolate(range, share), (states.length - 1) * interpolate(ROW.gap, share));
  const share = clamp((width - getTotal(0)) / (getTotal(1) - getTotal(0)), 0, 1);
  const spans = stack(
    ranges.map((range) => interpolate(range, share)),
    () => interpolate(ROW.gap, share),
  );
  const tokenRows = processCount > Math.floor(interpolate(ROW.stateWidth, share) / TOKEN_PITCH.row) ? 2 : 1;
  const stateHeight = ROW.titleHeight + tokenRows * TOKEN_PITCH.row + ROW.bottomPadding;

  const edges = arrows.map((arrow) => toEdge(arrow, states, 'row'));
  const rails = placeRails(edges, spans, 'row');
  const parent = { padding: 8, titleHeight: 16 };
  const hasParents = states.some((state) => state.parent !== undefined);
  const top = Math.max(getReach(rails, -1, 'row'), hasParents ? parent.padding + parent.titleHeight : 4);
  const bottom = top + stateHeight;
  const middle = (top + bottom) / 2;

  const routes = new Map<string, TransitionRoute>();
  for (const { id, from, to } of edges.filter(({ side }) => side === 0)) {
    const [start, end] = [spans[from]!.end, spans[to]!.start];
    routes.set(id, {
      points: [
        [start, middle],
        [end, middle],
      ],
      label: { at: [(start + end) / 2, middle - 4], anchor: 'bottom', maxLength: end - start - 4, maxLines: 3 },
    });
  }
  for (const rail of rails) {
    const { edge, from, to, depth } = rail;
    const side = edge.side < 0 ? top : bottom;
    const y = side + edge.side * depth;
    const { start, end } = findLabelSpan(rail, rails);
    const center = (start + end) / 2;
    routes.set(edge.id, {
      points: [
        [from, side],
        [from, y],
        [to, y],
        [to, side],
      ],
      label: isLoop(edge)
        ? { at: [center, y - 2], anchor: 'bottom', maxLength: ROW.loopLabelWidth, maxLines: 2 }
        : { at: [center, y], anchor: 'center', maxLength: end - start - 16, maxLines: 2 },
    });
  }
  const boxes = spans.map(({ start, end }) => ({ x: start, y: top, width: end - start, height: stateHeight }));
  return {
    direction: 'row',
    width: spans.at(-1)!.end,
    height: bottom + Math.max(getReach(rails, 1, 'row'), parent.padding),
    states: byStateId(states, boxes),
    parents: getParentBoxes(states, boxes, parent.padding, parent.titleHeight),
    compartments: [],
    routes,
  };
}

/**
 * The gap that holds a state's loop in a column, by the index of the state below it: the one above or below the state, if no arrow
 * up and no other loop is there. Otherwise the loop goes on a rail.
 */
function assignLoopGaps(edges: readonly Edge[], stateCount: number): ReadonlyMap<Edge, number> {
  const used = new Set(edges.filter(({ from, to }) => to === from - 1).map(({ from }) => from));
  const gaps = new Map<Edge, number>();
  for (const loop of edges.filter(isLoop)) {
    const gap = [loop.from, loop.from + 1].find((index) => index < stateCount && !used.has(index));
    if (gap === undefined) continue;
    used.add(gap);
    gaps.set(loop, gap);
  }
  return gaps;
}

/** The left label's possible shares of a gap that holds two labels, in order of preference. */
const GAP_SHARES = [0.5, 0.45, 0.55, 0.4, 0.6, 0.35, 0.65, 0.3, 0.7];

/**
 * A gap has the arrow down at the left. An arrow up or a loop may stand at the right, with the labels between them. Divides
 * the width between the labels so that they take the fewest lines.
 */
function divideGap(width: number, down: Edge | undefined, other: Edge | undefined) {
  const room = width - (other && isLoop(other) ? COLUMN.portPitch : 0);
  const shares = down && other ? GAP_SHARES : [down ? 1 : 0];
  return shares
    .map((share) => {
      const [left, right] = [share * room, (1 - share) * room];
      return { left, right, lines: Math.max(countLabelLines(down, left), countLabelLines(other, right)) };
    })
    .reduce((best, division) => (division.lines < best.lines ? division : best));
}

const countLabelLines = (edge: Edge | undefined, maxLength: number): number =>
  Math.min(countNeededLines(edge?.causes ?? [], maxLength), COLUMN.maxLabelLines);

/** Stacks a column's states, and widens the gaps beside each rail that is too short for its label. */
function stackForRails(
  heights: readonly number[],
  minGaps: readonly number[],
  railEdges: readonly Edge[],
): readonly Span[] {
  const gaps = [...minGaps];
  for (;;) {
    const spans = stack(heights, (index) => gaps[index] ?? 0);
    const rails = placeRails(railEdges, spans, 'column');
    const tooShort = rails.flatMap((rail) => {
      const span = findLabelSpan(rail, rails);
      return isLoop(rail.edge) || countLabelLines(rail.edge, span.end - span.start) <= COLUMN.railLabelLines
        ? []
        : [span];
    });
    const growing = [...gaps.keys()].filter(
      (index) =>
        gaps[index]! < COLUMN.maxStretchedGap &&
        tooShort.some(({ start, end }) => start < spans[index]!.end && spans[index]!.end < end),
    );
    if (growing.length === 0) return spans;
    for (const index of growing) gaps[index]! += 2;
  }
}

type ColumnOptions = {
  readonly isDense?: boolean;
  /** Room for the caller's own rails. */
  readonly margins?: readonly [left: number, right: number];
  /** Room below each state's name. */
  readonly compartmentHeights?: readonly number[];
};

/**
 * The states take the width that the rails leave. Each gap is as high as its labels need, and spare height goes to the gaps.
 * If the labels need more room than there is, the result is larger than the given size.
 */
export function layOutColumn(
  { states, arrows }: Statechart,
  width: number,
  height: number,
  { isDense = false, margins, compartmentHeights = [] }: ColumnOptions = {},
): Layout {
  const edges = arrows.map((arrow) => toEdge(arrow, states, 'column'));
  const loopGaps = assignLoopGaps(edges, states.length);
  const railEdges = edges.filter((edge) => !loopGaps.has(edge));
  const { offHeight, stateHeight } = isDense ? DENSE_COLUMN : COLUMN;
  const plainHeights = states.map(
    ({ id }, index) => (id === OFF ? offHeight : stateHeight) + (compartmentHeights[index] ?? 0),
  );

  // How far the rails reach doesn't depend on the heights.
  const draftRails = placeRails(
    railEdges,
    stack(plainHeights, () => COLUMN.gap.min),
    'column',
  );
  const getSideReach = (side: -1 | 1) => Math.max(getReach(draftRails, side, 'column'), COLUMN.parentPadding);
  const [left, rightReach] = margins ?? [getSideReach(-1), getSideReach(1)];
  const contentWidths = states.map(
    ({ label, isTransient }) =>
      getNameWidth(label, 'column') + (isTransient ? COLUMN.transientNoteWidth : TOKEN_PITCH.column),
  );
  const maxStateWidth = isDense ? DENSE_COLUMN.maxStateWidth : COLUMN.stateWidth.max;
  const stateWidth = clamp(width - left - rightReach, Math.max(COLUMN.stateWidth.min, ...contentWidths), maxStateWidth);
  const right = left + stateWidth;
  const [leftArrow, rightArrow] = [left + COLUMN.arrowInset, right - COLUMN.arrowInset];

  const innerLabelLength = stateWidth - 6 - TOKEN_PITCH.column;
  const heights = plainHeights.map((plainHeight, index) => {
    const loop = railEdges.find((edge) => isLoop(edge) && edge.from === index);
    return loop ? COLUMN.stateHeight + (countLabelLines(loop, innerLabelLength) - 1) * COLUMN.lineHeight : plainHeight;
  });

  /** By the index of the state below the gap. */
  const divisions = states.map((_, gap) =>
    divideGap(
      rightArrow - leftArrow - 8,
      edges.find(({ from, to }) => from === gap - 1 && to === gap),
      edges.find((edge) => (edge.from === gap && edge.to === gap - 1) || loopGaps.get(edge) === gap),
    ),
  );
  const minGap = isDense ? DENSE_COLUMN.gap : COLUMN.gap.min;
  const labelGaps = divisions.slice(1).map(({ lines }) => Math.max(minGap, lines * COLUMN.lineHeight + 2));
  const tightest = stackForRails(heights, labelGaps, railEdges);
  const neededGaps = tightest.slice(1).map(({ start }, index) => start - tightest[index]!.end);
  const stackWith = (gap: number) => stack(heights, (index) => Math.max(gap, neededGaps[index] ?? 0));
  let usualGap = minGap;
  while (usualGap < COLUMN.gap.max && stackWith(usualGap + 1).at(-1)!.end <= height) usualGap++;
  const spans = stackWith(usualGap);

  const getGapLabel = (gap: number, anchor: 'left' | 'right', x: number): LabelPlacement => {
    const [top, bottom] = [spans[gap - 1]!.end, spans[gap]!.start];
    const maxLines = Math.floor((bottom - top - 2) / COLUMN.lineHeight);
    return { at: [x, (top + bottom) / 2], anchor, maxLength: divisions[gap]![anchor], maxLines };
  };

  const routes = new Map<string, TransitionRoute>();
  for (const { id, from, to } of edges.filter(({ side }) => side === 0)) {
    const isUp = to < from;
    const [start, end] = isUp ? [spans[from]!.start, spans[to]!.end] : [spans[from]!.end, spans[to]!.start];
    const x = isUp ? rightArrow : leftArrow;
    const label = isUp ? getGapLabel(from, 'right', x - 4) : getGapLabel(to, 'left', x + 4);
    routes.set(id, {
      points: [
        [x, start],
        [x, end],
      ],
      label,
    });
  }
  for (const [{ id, from }, gap] of loopGaps) {
    const isAbove = gap === from;
    const side = isAbove ? spans[from]!.start : spans[from]!.end;
    const y = side + (isAbove ? -1 : 1) * Math.min(COLUMN.loopDepth, minGap - 4);
    const x = rightArrow - COLUMN.portPitch;
    routes.set(id, {
      points: [
        [x, side],
        [x, y],
        [rightArrow, y],
        [rightArrow, side],
      ],
      label: getGapLabel(gap, 'right', x - 2),
    });
  }
  const rails = placeRails(railEdges, spans, 'column');
  for (const rail of rails) {
    const { edge, from, to, depth } = rail;
    const side = edge.side < 0 ? left : right;
    const x = side + edge.side * depth;
    const { start, end } = findLabelSpan(rail, rails);
    const innerLines = countLabelLines(edge, innerLabelLength);
    // A loop's label stands in its state, below the name. The others run along the outside of their rails.
    const label: LabelPlacement = isLoop(edge)
      ? {
          at: [left + 6, spans[edge.from]!.end - 4 - (innerLines * COLUMN.lineHeight) / 2],
          anchor: 'left',
          isInState: true,
          maxLength: innerLabelLength,
          maxLines: innerLines,
        }
      : {
          at: [x + edge.side * 2, (start + end) / 2],
          anchor: edge.side < 0 ? 'right' : 'left',
          isVertical: true,
          maxLength: end - start,
          maxLines: COLUMN.railLabelLines,
        };
    routes.set(edge.id, {
      points: [
        [side, from],
        [x, from],
        [x, to],
        [side, to],
      ],
      label,
    });
  }
  const boxes = spans.map(({ start, end }) => ({ x: left, y: start, width: stateWidth, height: end - start }));
  return {
    direction: 'column',
    width: right + rightReach,
    height: spans.at(-1)!.end,
    states: byStateId(
      states,
      boxes.map((box, index) => ({ ...box, height: box.height - (compartmentHeights[index] ?? 0) })),
    ),
    compartments: boxes.filter((_, index) => (compartmentHeights[index] ?? 0) > 0),
    parents: getParentBoxes(states, boxes, COLUMN.parentPadding, 0),
    routes,
  };
}

/** The centers of up to `count` tokens in a state. In a column, `textWidth` at the left is taken by its words. */
export function getTokenSlots(
  { x, y, width, height }: Box,
  direction: LayoutDirection,
  count: number,
  textWidth: number,
): readonly Point[] {
  const pitch = TOKEN_PITCH[direction];
  if (direction === 'column') {
    const length = Math.min(count, Math.max(1, Math.floor((width - textWidth) / pitch)));
    return Array.from({ length }, (_, index) => [x + width - (length - index - 0.5) * pitch, y + height / 2]);
  }
  const perRow = Math.max(1, Math.floor(width / pitch));
  const length = Math.min(count, perRow * Math.floor((height - ROW.titleHeight) / pitch));
  const top = y + (ROW.titleHeight + height - ROW.bottomPadding - Math.ceil(length / perRow) * pitch) / 2;
  return Array.from({ length }, (_, index) => {
    const row = Math.floor(index / perRow);
    const inRow = Math.min(perRow, length - row * perRow);
    return [x + width / 2 + ((index % perRow) - (inRow - 1) / 2) * pitch, top + (row + 0.5) * pitch];
  });
}
