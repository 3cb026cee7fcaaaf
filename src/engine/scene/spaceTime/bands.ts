import type { Address, Micros } from '../../simulation/kernel/types.ts';
import { type Box, centredBox } from '../parts/box.ts';
import { estimateTextWidth, fitText } from '../parts/text.ts';
import { createTimeScale, type LaneLayout, toDiagramPoint } from './lanes.ts';
import type { LaneStatus } from './laneWorld.ts';
import type { TimeWindow } from './timeWindow.ts';
import type { TraceSegment } from './traceSegment.ts';

/** A status interval on a process's lane, clipped to the diagram. */
export type LaneBand = {
  /** The trace entry that started it. */
  readonly id: number;
  readonly address: Address;
  /** The process's status during the band. */
  readonly status: LaneStatus;
  readonly from: number;
  readonly to: number;
  /** The band's position across the time axis. */
  readonly across: number;
  /** The label. Undefined if none fits. */
  readonly label: string | undefined;
};

/** Padding on each side of a band's label, in layout units. */
export const BAND_LABEL_PADDING = 9;
/** Thinner bands have no label. */
const MIN_LABELLED_BAND_PX = 13;

/** The status bands within a time window, up to the time simulated so far. */
export function getLaneBands(
  lanes: LaneLayout,
  segments: readonly TraceSegment[],
  window: TimeWindow,
  knownMicros: Micros,
): readonly LaneBand[] {
  const { at } = createTimeScale(lanes, window);
  const last = Math.min(window.toMicros, knownMicros);
  const bands: LaneBand[] = [];
  const open = new Map<Address, { readonly id: number; readonly status: LaneStatus; readonly sinceMicros: Micros }>();
  const end = (address: Address, untilMicros: Micros) => {
    const band = open.get(address);
    const across = lanes.positions.get(address);
    open.delete(address);
    if (band === undefined || across === undefined || untilMicros <= window.fromMicros || band.sinceMicros >= last)
      return;
    const from = Math.max(lanes.start, at(band.sinceMicros));
    const to = Math.min(lanes.end, at(Math.min(untilMicros, last)));
    const { labels } = band.status;
    const px = lanes.labelFontPx;
    // A fault's label matters enough to be higher than its band.
    const hasLabel = (band.status.faultTone === undefined ? lanes.bandPx : lanes.step) >= MIN_LABELLED_BAND_PX;
    const availablePx = to - from - 2 * BAND_LABEL_PADDING * lanes.unit;
    const label = hasLabel
      ? labels.find((candidate) => fitText([candidate], availablePx, px, true) === candidate)
      : undefined;
    bands.push({ id: band.id, address, status: band.status, from, to, across, label });
  };
  for (const { changes } of segments)
    for (const { id, address, atMicros, status } of changes) {
      if (atMicros >= last) break;
      const before = open.get(address);
      if (before?.status.labels[0] === status?.labels[0]) continue;
      end(address, atMicros);
      if (status !== undefined) open.set(address, { id, status, sinceMicros: atMicros });
    }
  for (const address of [...open.keys()]) end(address, Number.POSITIVE_INFINITY);
  return bands;
}

/** The bounding boxes of the bands' labels. */
export const getBandLabelBoxes = (lanes: LaneLayout, bands: readonly LaneBand[]): readonly Box[] =>
  bands.flatMap(({ from, across, label }) => {
    if (label === undefined) return [];
    const width = estimateTextWidth(label, lanes.labelFontPx, true);
    const { x, y } = toDiagramPoint(lanes, from + BAND_LABEL_PADDING * lanes.unit + width / 2, across);
    return [lanes.axis === 'x' ? centredBox({ x, y }, width, lanes.fontPx) : centredBox({ x, y }, lanes.fontPx, width)];
  });
