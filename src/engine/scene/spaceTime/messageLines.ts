import { sum } from '#common/utils/math.ts';
import type { Address, Micros } from '../../simulation/kernel/types.ts';
import { getStrokeColour } from '../painter.ts';
import { type Box, centredBox, overlap, type Point, type Size } from '../parts/box.ts';
import { getItemHue } from '../parts/hue.ts';
import type { MessageAppearance } from '../scene.ts';
import { createTimeScale, type LaneLayout, toDiagramPoint } from './lanes.ts';
import { getWindowWidth, type TimeWindow } from './timeWindow.ts';
import {
  IN_FLIGHT,
  LOST_AT_RECIPIENT,
  LOST_IN_TRANSIT,
  RANK_ACK,
  RANK_DECISIVE,
  RANK_MINOR,
  RANK_ORDINARY,
  type TraceSegment,
} from './traceSegment.ts';

/** Lines of one style, batched into a single path. */
type Stroke = {
  readonly colour: string;
  readonly isDashed: boolean;
  /** For minor messages such as acknowledgements and heartbeats. */
  readonly isFaint: boolean;
  /** Four numbers per line: along and across the time axis for its start, then for its end. */
  readonly lines: number[];
};

/** A message's symbol, positioned on its line. */
export type MessageSymbol = Point & { readonly appearance: MessageAppearance };

/** A heat map for traffic too dense to draw as lines: messages crossing each gap between lanes, per time step. */
export type Density = {
  readonly steps: number;
  readonly gaps: number;
  /** Indexed by `gap * steps + step`. */
  readonly counts: Float32Array;
  readonly maxCount: number;
};

export type MessageLines = {
  readonly strokes: readonly Stroke[];
  /** Where messages were lost, as pairs of coordinates along and across the time axis. */
  readonly losses: readonly number[];
  readonly symbols: readonly MessageSymbol[];
  readonly density: Density | undefined;
  /** Messages of lower rank are not drawn as lines. */
  readonly minRank: number;
  /** The number of messages in the window. */
  readonly count: number;
};

export type MessageLineOptions = {
  /** The time simulated so far. Lines of in-flight messages end there. */
  readonly knownMicros: Micros;
  /** The arrival time of an in-flight message. */
  readonly getDueMicros: (id: number) => Micros | undefined;
  /** The typical latency between two processes, used to draw messages that were lost in transit. */
  readonly getLatencyMicros: (from: Address, to: Address) => Micros;
  /** Skip messages of lower rank. By default none are skipped. */
  readonly minRank?: number;
  /** Skip messages that don't concern this job. */
  readonly jobId?: number;
};

export type DrawingOptions = MessageLineOptions & {
  /** Existing labels, which symbols must not cover. */
  readonly labelBoxes: readonly Box[];
};

/** More lines would be slow to draw and would blur together. */
const MAX_LINES = 1_500;
/** Symbols are drawn only up to this many messages. */
const MAX_SYMBOLS = 90;
/** In layout units. */
export const SYMBOL_SIZES: { readonly [form in MessageAppearance['form']]: Size } = {
  card: { width: 40, height: 30 },
  capsule: { width: 30, height: 20 },
  diamond: { width: 20, height: 20 },
  ballot: { width: 18, height: 18 },
  envelope: { width: 30, height: 20 },
  cylinder: { width: 40, height: 40 },
  dot: { width: 12, height: 12 },
};
/** The label at a card's top right corner, from the card's centre. */
const CARD_BADGE = { x: 14, y: -15, width: 28, height: 20 };
/** The width of a heat map step, in layout units. */
const DENSITY_STEP = 3;

const FAILED_COLOUR = 'var(--state-failed)';
const DEFAULT_COLOUR = 'var(--line-strong)';

/** The colour of a message's line. `plain` is the fallback. */
export function getMessageColour(appearance: MessageAppearance | undefined, plain = DEFAULT_COLOUR): string {
  const { hue, job, form, isRefused } = appearance ?? {};
  if (isRefused) return FAILED_COLOUR;
  if (job !== undefined) return getStrokeColour(getItemHue(job.id));
  if (hue !== undefined) return getStrokeColour(hue);
  return form === 'diamond' ? 'var(--state-suspect)' : plain;
}

/** Calls `visit` with the endpoints of each message line in a window. */
export function forEachMessageLine(
  lanes: LaneLayout,
  segments: readonly TraceSegment[],
  window: TimeWindow,
  { knownMicros, getDueMicros, getLatencyMicros, minRank = RANK_ACK, jobId }: MessageLineOptions,
  visit: (
    segment: TraceSegment,
    row: number,
    along1: number,
    across1: number,
    along2: number,
    across2: number,
    outcome: number,
  ) => void,
  /** Only visit messages that are in flight during this range. */
  { fromMicros, toMicros }: TimeWindow = window,
): void {
  const { at, perMicro } = createTimeScale(lanes, window);
  const known = at(knownMicros);
  segments.forEach((segment, k) => {
    const { ids, sent, from, to, ended, outcomes, ranks, counts } = segment;
    if (segment.atMicros.length === 0 || segment.atMicros[0]! > toMicros) return;
    if (counts.every((rankCount, rank) => rankCount === 0 || rank < minRank)) return;
    // In a segment that ended long before the range, only unfinished messages can be visible. The margin covers lost
    // messages, whose lines have no known end.
    const isBeforeWindow = segment.latestEndMicros < fromMicros - MAX_LOST_LINE_MICROS;
    const rows = isBeforeWindow ? segment.inFlightRows() : undefined;
    for (let index = 0; index < (rows ?? ids).length; index++) {
      const row = rows?.[index] ?? index;
      if (ranks[row]! < minRank) continue;
      if (jobId !== undefined && !segment.jobIds[row]?.includes(jobId)) continue;
      const sentMicros = sent[row]!;
      if (sentMicros > toMicros || sentMicros > knownMicros) continue;
      let endMicros = ended[row]!;
      let end = outcomes[row]!;
      if (end === IN_FLIGHT) {
        const id = ids[row]!;
        const other = findMessageEnd(segments, k + 1, id);
        endMicros = other?.atMicros ?? getDueMicros(id) ?? Number.POSITIVE_INFINITY;
        if (other !== undefined) end = other.outcome;
        else if (endMicros === Number.POSITIVE_INFINITY) continue;
      }
      if (endMicros < fromMicros && end !== LOST_IN_TRANSIT) continue;
      const [fromAcross, toAcross] = [lanes.positions.get(from[row]!), lanes.positions.get(to[row]!)];
      if (fromAcross === undefined || toAcross === undefined || fromAcross === toAcross) continue;
      const start = at(sentMicros);
      if (end === LOST_IN_TRANSIT) {
        const fraction = 1 - (BREAK_DISTANCE * lanes.step) / Math.abs(toAcross - fromAcross);
        const along = start + fraction * getLatencyMicros(from[row]!, to[row]!) * perMicro;
        if (along >= lanes.start)
          visit(segment, row, start, fromAcross, along, fromAcross + fraction * (toAcross - fromAcross), end);
        continue;
      }
      const stop = at(endMicros);
      if (end === LOST_AT_RECIPIENT) {
        // Stop at the edge of the crashed recipient's band.
        const edge = toAcross - (Math.sign(toAcross - fromAcross) * lanes.bandPx) / 2;
        visit(segment, row, start, fromAcross, stop, edge, end);
      } else if (stop <= known) visit(segment, row, start, fromAcross, stop, toAcross, end);
      else
        visit(
          segment,
          row,
          start,
          fromAcross,
          known,
          fromAcross + ((known - start) / Math.max(1e-9, stop - start)) * (toAcross - fromAcross),
          IN_FLIGHT,
        );
    }
  });
}

/** An upper bound on the duration of a lost message's line. */
const MAX_LOST_LINE_MICROS: Micros = 5_000_000;

/** A lost message breaks off this many lanes before its recipient, so that its cross is on no other process's lane. */
const BREAK_DISTANCE = 0.45;

function findMessageEnd(segments: readonly TraceSegment[], from: number, id: number) {
  for (let k = from; k < segments.length; k++) {
    const end = segments[k]!.earlierMessageEnds.get(id);
    if (end !== undefined) return end;
  }
  return undefined;
}

/** Batches a window's messages into a few strokes. If there are too many, the lowest ranks become a heat map. */
export function layoutMessageLines(
  lanes: LaneLayout,
  segments: readonly TraceSegment[],
  window: TimeWindow,
  options: DrawingOptions,
): MessageLines {
  const counts = countByRank(segments, window);
  const count = sum(counts);
  /** The lowest rank that is drawn as lines. */
  let minRank = RANK_ACK;
  for (let left = count; left > MAX_LINES && minRank < RANK_DECISIVE; minRank++) left -= counts[minRank]!;

  const strokes = new Map<string, Stroke>();
  const losses: number[] = [];
  const signs: MessageSymbol[] = [];
  const taken = [...options.labelBoxes];
  const hasSymbols = counts[RANK_ORDINARY]! + counts[RANK_DECISIVE]! <= MAX_SYMBOLS;
  forEachMessageLine(
    lanes,
    segments,
    window,
    { ...options, minRank },
    (segment, row, along1, across1, along2, across2, outcome) => {
      const appearance = segment.messageAppearances[row];
      const rank = segment.ranks[row]!;
      const isLost = outcome === LOST_AT_RECIPIENT || outcome === LOST_IN_TRANSIT;
      const colour = isLost ? FAILED_COLOUR : getMessageColour(appearance);
      const isDashed = !isLost && appearance?.isHollow === true;
      const isFaint = !isLost && rank < RANK_ORDINARY;
      const key = `${colour} ${isDashed} ${isFaint}`;
      let stroke = strokes.get(key);
      if (stroke === undefined) {
        stroke = { colour, isDashed, isFaint, lines: [] };
        strokes.set(key, stroke);
      }
      stroke.lines.push(along1, across1, along2, across2);
      if (isLost) losses.push(along2, across2);
      else if (hasSymbols && appearance !== undefined && !appearance.isMinor && outcome !== IN_FLIGHT) {
        const symbol = placeSymbol(lanes, appearance, [along1, across1, along2, across2], taken);
        if (symbol !== undefined) signs.push(symbol);
      }
    },
  );
  const faintFirst = [...strokes.values()].sort((a, b) => Number(b.isFaint) - Number(a.isFaint));
  const density =
    minRank > RANK_MINOR ? computeDensity(lanes, segments, window, options.knownMicros, minRank) : undefined;
  return { strokes: faintFirst, losses, symbols: signs, density, minRank, count };
}

/** The number of messages of each rank sent in a window. */
function countByRank(segments: readonly TraceSegment[], { fromMicros, toMicros }: TimeWindow): readonly number[] {
  const sums = [0, 0, 0, 0];
  for (const { atMicros, counts, sent, ranks } of segments) {
    if (atMicros.length === 0 || atMicros[0]! > toMicros || atMicros.at(-1)! < fromMicros) continue;
    if (atMicros[0]! >= fromMicros && atMicros.at(-1)! <= toMicros) {
      for (let rank = 0; rank < sums.length; rank++) sums[rank]! += counts[rank]!;
      continue;
    }
    for (let row = 0; row < sent.length; row++)
      if (sent[row]! >= fromMicros && sent[row]! <= toMicros) sums[ranks[row]!]!++;
  }
  return sums;
}

/** Candidate positions for a symbol between adjacent lanes, as fractions of its line, in order of preference. */
const MIDDLE_FRACTIONS = [0.5, 0.38, 0.62, 0.28, 0.72];
/** Candidate distances from an end of the line, in lanes. */
const END_DISTANCES = [0.45, 0.3, 0.15, 0];

function getSymbolBoxes({ form, label }: MessageAppearance, at: Point, unit: number): readonly Box[] {
  const body = { x: 0, y: 0, ...SYMBOL_SIZES[form] };
  const parts = form === 'card' && label !== undefined ? [body, CARD_BADGE] : [body];
  return parts.map(({ x, y, width, height }) =>
    centredBox({ x: at.x + x * unit, y: at.y + y * unit }, width * unit, height * unit),
  );
}

const isCutOff = ({ axis, start, end }: LaneLayout, box: Box): boolean =>
  box[axis] < start || box[axis] + (axis === 'x' ? box.width : box.height) > end;

/**
 * Places a message's symbol beside its recipient, or else its sender. On a lane that the line merely crosses, it would
 * look like that process's message. Undefined if every candidate is occupied.
 */
export function placeSymbol(
  lanes: LaneLayout,
  appearance: MessageAppearance,
  line: readonly number[],
  taken: Box[],
): MessageSymbol | undefined {
  const [along1, across1, along2, across2] = line as [number, number, number, number];
  const { width, height } = SYMBOL_SIZES[appearance.form];
  const otherLanes = lanes.lanes.filter(({ at }) => at !== across1 && at !== across2);
  const crossesLanes = otherLanes.some(({ at }) => at > Math.min(across1, across2) && at < Math.max(across1, across2));
  const nearSender = END_DISTANCES.map((distance) => (distance * lanes.step) / Math.abs(across2 - across1));
  const nearRecipient = nearSender.map((fraction) => 1 - fraction);
  const clearance = ((lanes.axis === 'x' ? height : width) * lanes.unit + lanes.bandPx) / 2;
  for (const fraction of crossesLanes ? [...nearRecipient, ...nearSender] : MIDDLE_FRACTIONS) {
    const along = along1 + fraction * (along2 - along1);
    const across = across1 + fraction * (across2 - across1);
    if (otherLanes.some((lane) => Math.abs(lane.at - across) < clearance)) continue;
    const at = toDiagramPoint(lanes, along, across);
    const boxes = getSymbolBoxes(appearance, at, lanes.unit);
    if (boxes.some((box) => isCutOff(lanes, box) || taken.some((other) => overlap(other, box)))) continue;
    taken.push(...boxes);
    return { ...at, appearance };
  }
  return undefined;
}

/**
 * Counts the messages below a rank that cross each gap between lanes, by send time. There can be hundreds of thousands,
 * so the loop does not allocate.
 */
function computeDensity(
  lanes: LaneLayout,
  segments: readonly TraceSegment[],
  window: TimeWindow,
  knownMicros: Micros,
  minRank: number,
): Density {
  const steps = Math.max(1, Math.ceil((lanes.end - lanes.start) / (DENSITY_STEP * lanes.unit)));
  const gaps = Math.max(1, lanes.lanes.length - 1);
  const places = new Map(lanes.lanes.map(({ address }, index) => [address, index]));
  const { fromMicros } = window;
  const toMicros = Math.min(window.toMicros, knownMicros);
  const perMicro = steps / Math.max(1, getWindowWidth(window));
  /** A difference array across lanes, turned into counts by the prefix sum below. */
  const counts = new Float32Array((gaps + 1) * steps);
  for (const { atMicros, sent, ranks, from, to } of segments) {
    if (atMicros.length === 0 || atMicros[0]! > toMicros || atMicros.at(-1)! < fromMicros) continue;
    for (let row = 0; row < sent.length; row++) {
      const sentMicros = sent[row]!;
      const rank = ranks[row]!;
      if (rank < RANK_MINOR || rank >= minRank || sentMicros < fromMicros || sentMicros >= toMicros) continue;
      const fromLane = places.get(from[row]!);
      const toLane = places.get(to[row]!);
      if (fromLane === undefined || toLane === undefined) continue;
      const step = Math.floor((sentMicros - fromMicros) * perMicro);
      counts[Math.min(fromLane, toLane) * steps + step]!++;
      counts[Math.max(fromLane, toLane) * steps + step]!--;
    }
  }
  let maxCount = 0;
  for (let index = 0; index < gaps * steps; index++) {
    if (index >= steps) counts[index]! += counts[index - steps]!;
    maxCount = Math.max(maxCount, counts[index]!);
  }
  return { steps, gaps, counts: counts.subarray(0, gaps * steps), maxCount };
}
