import { formatMs } from '#common/format/duration.ts';
import type { WhyStep } from '../../narration/why.ts';
import type { Address, Micros } from '../../simulation/kernel/types.ts';
import { type Box, centredBox, union } from '../parts/box.ts';
import { estimateTextWidth } from '../parts/text.ts';
import { createTimeScale, type LaneLayout, toDiagramPoint } from './lanes.ts';
import type { TimeWindow } from './timeWindow.ts';
import { ARRIVED, IN_FLIGHT, type TraceSegment } from './traceSegment.ts';

/** A message in a causal chain. */
export type ChainMessage = {
  readonly id: number;
  readonly from: Address;
  readonly to: Address;
  readonly sentMicros: Micros;
  readonly endMicros: Micros;
  readonly isLost: boolean;
  readonly segment: TraceSegment;
  readonly row: number;
};

/** A process and a time. No address means that it concerns all processes. */
type ChainPoint = { readonly address: Address | undefined; readonly atMicros: Micros };

/** A trace entry that is not a message. */
type ChainEvent = ChainPoint & { readonly id: number };

/** An interval on one lane: a silence, or the time between two entries of one explanation step. */
type ChainInterval = {
  readonly address: Address;
  readonly fromMicros: Micros;
  readonly toMicros: Micros;
  readonly isSilence: boolean;
};

/** A "Why?" explanation, mapped onto the space-time diagram. */
export type CausalChain = {
  /** The position of each step's number. Steps count from 0. */
  readonly numbers: readonly (ChainPoint & { readonly step: number })[];
  readonly notes: readonly ChainEvent[];
  /** The messages that connect the steps. */
  readonly links: readonly ChainMessage[];
  /** The intervals to highlight on lanes. */
  readonly intervals: readonly ChainInterval[];
  readonly addresses: ReadonlySet<Address>;
};

type Entry = { readonly id: number; readonly atMicros: Micros; readonly address: Address; readonly cause: number };

/** Looks up a trace entry, if its segment is loaded. */
function findSegmentEntry(segments: readonly TraceSegment[], id: number): Entry | undefined {
  const segment = findSegment(segments, id);
  if (segment === undefined) return undefined;
  const k = id - segment.firstId;
  return { id, atMicros: segment.atMicros[k]!, address: segment.addresses[k]!, cause: segment.causes[k]! };
}

function findSegment(segments: readonly TraceSegment[], id: number): TraceSegment | undefined {
  const segment = segments.findLast(({ firstId }) => firstId > 0 && firstId <= id);
  return segment !== undefined && id < segment.firstId + segment.atMicros.length ? segment : undefined;
}

/** The message sent by a trace entry. */
export function findChainMessage(segments: readonly TraceSegment[], id: number): ChainMessage | undefined {
  const segment = findSegment(segments, id);
  const row = segment === undefined ? -1 : findRow(segment.ids, id);
  if (segment === undefined || row < 0) return undefined;
  let endMicros = segment.ended[row]!;
  let outcome = segment.outcomes[row]!;
  if (outcome === IN_FLIGHT) {
    const end = segments
      .map(({ earlierMessageEnds }) => earlierMessageEnds.get(id))
      .find((candidate) => candidate !== undefined);
    if (end === undefined) return undefined;
    endMicros = end.atMicros;
    outcome = end.outcome;
  }
  const [from, to, sentMicros] = [segment.from[row]!, segment.to[row]!, segment.sent[row]!];
  return { id, from, to, sentMicros, endMicros, isLost: outcome !== ARRIVED, segment, row };
}

/** Binary search with a linear fallback: ids ascend, except that duplicates appear among later messages. */
function findRow(ids: readonly number[], id: number): number {
  let low = 0;
  let high = ids.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (ids[middle]! < id) low = middle + 1;
    else high = middle;
  }
  return ids[low] === id ? low : ids.indexOf(id);
}

/** How many causes to follow back from one entry in search of another. */
const MAX_CAUSE_DEPTH = 400;

/**
 * Locates an explanation's steps and the messages that causally connect their entries. `segments` must contain all of
 * these entries.
 */
export function buildCausalChain(
  steps: readonly Pick<WhyStep, 'entryIds' | 'silence'>[],
  segments: readonly TraceSegment[],
  /** The entry being explained. */
  askedId?: number,
): CausalChain {
  const numbers: CausalChain['numbers'][number][] = [];
  const notes: ChainEvent[] = [];
  const intervals: ChainInterval[] = [];
  const links = new Map<number, ChainMessage>();
  const toChainEvent = ({ id, address, atMicros }: Entry): ChainEvent => ({
    id,
    address: address === 'script' ? undefined : address,
    atMicros,
  });

  const known = steps.map(({ entryIds }) => entryIds.flatMap((id) => findSegmentEntry(segments, id) ?? []));
  const asked = askedId === undefined ? undefined : findSegmentEntry(segments, askedId);
  const all = [...known.flat(), ...(asked === undefined ? [] : [asked])];
  /** Entries at one process and instant count as one event, identified by the entry that triggered it. */
  const getEventId = (entry: Entry): number => {
    const cause = findSegmentEntry(segments, entry.cause);
    return cause !== undefined && cause.atMicros === entry.atMicros && cause.address === entry.address
      ? cause.id
      : entry.id;
  };
  const events = new Set(all.map(getEventId));
  const firstId = Math.min(...events);

  for (const entry of all) {
    const own = findChainMessage(segments, entry.id) ?? findChainMessage(segments, entry.cause);
    if (own !== undefined && (own.id === entry.id || own.endMicros === entry.atMicros)) links.set(own.id, own);
    const passed: ChainMessage[] = [];
    const start = getEventId(entry);
    let current: Entry | undefined = entry;
    for (let step = 0; current !== undefined && current.id >= firstId && step < MAX_CAUSE_DEPTH; step++) {
      const link = findChainMessage(segments, current.id);
      if (link !== undefined) passed.push(link);
      const event = getEventId(current);
      if (event !== start && events.has(event)) {
        for (const link of passed) links.set(link.id, link);
        break;
      }
      current = findSegmentEntry(segments, current.cause);
    }
  }

  steps.forEach(({ silence }, step) => {
    const entries = known[step]!;
    if (silence !== undefined) {
      const { address, sinceMicros, untilMicros } = silence;
      intervals.push({ address, fromMicros: sinceMicros, toMicros: untilMicros, isSilence: true });
      const last = findMessageArrivingAt(segments, address, sinceMicros);
      if (last !== undefined) links.set(last.id, last);
    }
    const [first] = entries;
    const own = entries.filter(({ id }) => findChainMessage(segments, id) === undefined);
    notes.push(...own.map(toChainEvent));
    if (first !== undefined) numbers.push({ step, ...toChainEvent(first) });
    else if (silence !== undefined) numbers.push({ step, address: silence.address, atMicros: silence.untilMicros });
    const end = own.find((candidate) => candidate !== first && candidate.address === first?.address);
    if (first !== undefined && end !== undefined && first.address !== 'script' && silence === undefined) {
      const [fromMicros, toMicros] = [first.atMicros, end.atMicros].sort((a, b) => a - b) as [Micros, Micros];
      intervals.push({ address: first.address, fromMicros, toMicros, isSilence: false });
    }
  });

  const addresses = new Set<Address>();
  for (const { address } of [...numbers, ...notes, ...intervals]) if (address !== undefined) addresses.add(address);
  for (const { from, to } of links.values()) addresses.add(from).add(to);
  return { numbers, notes, links: [...links.values()], intervals, addresses };
}

/** The message that reached a process at the given time. */
function findMessageArrivingAt(
  segments: readonly TraceSegment[],
  address: Address,
  atMicros: Micros,
): ChainMessage | undefined {
  for (const segment of segments) {
    const row = segment.ended.findIndex((micros, k) => micros === atMicros && segment.to[k] === address);
    if (row >= 0) return findChainMessage(segments, segment.ids[row]!);
    for (const [id, end] of segment.earlierMessageEnds) {
      const link = end.atMicros === atMicros ? findChainMessage(segments, id) : undefined;
      if (link?.to === address) return link;
    }
  }
  return undefined;
}

/** A chain's start and end times. */
export function getChainTimeSpan({
  numbers,
  notes,
  links,
  intervals,
}: CausalChain): readonly [Micros, Micros] | undefined {
  const instants = [
    ...[...numbers, ...notes].map(({ atMicros }) => atMicros),
    ...links.flatMap(({ sentMicros, endMicros }) => [sentMicros, endMicros]),
    ...intervals.flatMap(({ fromMicros, toMicros }) => [fromMicros, toMicros]),
  ];
  return instants.length === 0 ? undefined : [Math.min(...instants), Math.max(...instants)];
}

/** A label on a chain: a step number, or the duration of a silence. `size` is its width. */
export type ChainLabel = {
  readonly kind: 'number' | 'silence';
  readonly text: string;
  readonly step: number;
  readonly along: number;
  readonly across: number;
  readonly size: number;
};

/** In layout units. */
const NUMBER_SIZE = 24;
const FONT_SIZE = 14;

/** Positions the step numbers and silence labels within a time window, avoiding overlaps where there is space. */
export function placeChainLabels(chain: CausalChain, lanes: LaneLayout, window: TimeWindow): readonly ChainLabel[] {
  const { at } = createTimeScale(lanes, window);
  const { unit, start, end } = lanes;
  const size = NUMBER_SIZE * unit;
  const labels: ChainLabel[] = [];
  for (const { step, address, atMicros } of chain.numbers) {
    const across = address === undefined ? lanes.top - size / 2 : lanes.positions.get(address);
    let along = at(atMicros);
    if (across === undefined || along < start - 1 || along > end + 1) continue;
    const isTaken = () => labels.some((label) => label.across === across && Math.abs(label.along - along) < size);
    while (isTaken()) along += size;
    labels.push({ kind: 'number', text: String(step + 1), step, along, across, size });
  }
  for (const { address, fromMicros, toMicros, isSilence } of chain.intervals) {
    const across = lanes.positions.get(address);
    if (!isSilence || across === undefined) continue;
    const [from, to] = [Math.max(start, at(fromMicros)), Math.min(end, at(toMicros))];
    const time = formatMs((toMicros - fromMicros) / 1_000);
    for (const text of [`${time} without a sign`, time]) {
      const width = estimateTextWidth(text, FONT_SIZE * unit, true) + 24 * unit;
      const availablePx =
        lanes.axis === 'x' ? to - from - 2 * size : Math.max(0, 2 * Math.min(across - 4, lanes.bottom - across));
      if (width > availablePx || to <= from) continue;
      labels.push({ kind: 'silence', text, step: 0, along: (from + to) / 2, across, size: width });
      break;
    }
  }
  return labels;
}

const BOXES_PER_LINE = 6;

/** Boxes that cover a chain and its labels. */
export function getChainBoxes(
  chain: CausalChain,
  labels: readonly ChainLabel[],
  lanes: LaneLayout,
  window: TimeWindow,
): readonly Box[] {
  const { at } = createTimeScale(lanes, window);
  const side = NUMBER_SIZE * lanes.unit;
  const boxes = labels.map(({ along, across, size }) => centredBox(toDiagramPoint(lanes, along, across), size, side));
  const line = (from: number, fromAcross: number, to: number, toAcross: number) => {
    const point = (fraction: number) =>
      toDiagramPoint(lanes, from + fraction * (to - from), fromAcross + fraction * (toAcross - fromAcross));
    for (let piece = 0; piece < BOXES_PER_LINE; piece++) {
      const [a, b] = [
        centredBox(point(piece / BOXES_PER_LINE), 8, 8),
        centredBox(point((piece + 1) / BOXES_PER_LINE), 8, 8),
      ];
      boxes.push(union(a, b));
    }
  };
  for (const { from, to, sentMicros, endMicros } of chain.links)
    line(at(sentMicros), lanes.positions.get(from) ?? 0, at(endMicros), lanes.positions.get(to) ?? 0);
  for (const { address, fromMicros, toMicros } of chain.intervals) {
    const across = lanes.positions.get(address) ?? 0;
    line(at(fromMicros), across, at(toMicros), across);
  }
  return boxes;
}
