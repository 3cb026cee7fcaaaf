import { clamp } from '#common/utils/math.ts';
import type { Address, Micros } from '../../simulation/kernel/types.ts';
import { distance, type Point } from '../parts/box.ts';
import type { LaneBand } from './bands.ts';
import { createTimeScale, type LaneLayout, toDiagramPoint } from './lanes.ts';
import { forEachMessageLine, type MessageLineOptions, type MessageLines } from './messageLines.ts';
import type { TimeWindow } from './timeWindow.ts';
import type { TraceSegment } from './traceSegment.ts';

/** The target of a click: a trace entry, a process's name, or a period without a leader. */
export type DiagramTarget =
  | { readonly kind: 'entry'; readonly id: number; readonly isMessage: boolean }
  | { readonly kind: 'address'; readonly address: Address }
  | { readonly kind: 'noLeader'; readonly atMicros: Micros };

/** Hit test: the nearest message within reach, or else the band, name or leaderless period under the point. */
export function hitTestDiagram(
  point: Point,
  reachPx: number,
  lanes: LaneLayout,
  segments: readonly TraceSegment[],
  window: TimeWindow,
  bands: readonly LaneBand[],
  options: MessageLineOptions & Pick<MessageLines, 'minRank'> & { readonly leaderless: readonly TimeWindow[] },
): DiagramTarget | undefined {
  const [along, across] = lanes.axis === 'x' ? [point.x, point.y] : [point.y, point.x];
  if (along < lanes.start) {
    const lane =
      lanes.lanes.find(({ at, name }) => name !== undefined && Math.abs(at - across) <= lanes.fontPx / 2) ??
      lanes.lanes.find(({ at }) => Math.abs(at - across) <= lanes.step / 2);
    return lane && { kind: 'address', address: lane.address };
  }
  const { microsAt } = createTimeScale(lanes, window);
  const near = { fromMicros: microsAt(along - reachPx), toMicros: microsAt(along + reachPx) };
  let found: number | undefined;
  let nearest = reachPx;
  const visit: Parameters<typeof forEachMessageLine>[4] = (segment, row, along1, across1, along2, across2) => {
    if (segment.ranks[row]! < options.minRank) return;
    const lineDistance = distanceToSegment(
      point,
      toDiagramPoint(lanes, along1, across1),
      toDiagramPoint(lanes, along2, across2),
    );
    // Minor messages are drawn underneath, so they lose ties.
    const other = lineDistance + (segment.messageAppearances[row]?.isMinor ? 1 : 0);
    if (other > nearest) return;
    nearest = other;
    found = segment.ids[row]!;
  };
  forEachMessageLine(lanes, segments, window, options, visit, near);
  if (found !== undefined) return { kind: 'entry', id: found, isMessage: true };
  const band = bands.findLast(
    ({ from, to, across: at }) => along >= from && along <= to && Math.abs(at - across) <= lanes.bandPx / 2 + 2,
  );
  if (band !== undefined) return { kind: 'entry', id: band.id, isMessage: false };
  // The period may be narrower than a finger, so allow for the reach.
  const gap = options.leaderless.find(
    ({ fromMicros, toMicros }) => fromMicros <= near.toMicros && toMicros >= near.fromMicros,
  );
  return gap && { kind: 'noLeader', atMicros: gap.fromMicros };
}

function distanceToSegment(point: Point, from: Point, to: Point): number {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = dx * dx + dy * dy;
  const fraction = length === 0 ? 0 : ((point.x - from.x) * dx + (point.y - from.y) * dy) / length;
  const along = clamp(fraction, 0, 1);
  return distance(point, { x: from.x + along * dx, y: from.y + along * dy });
}

/** A keyboard navigation stop on a lane. */
export type LaneStop = { readonly id: number; readonly address: Address; readonly atMicros: Micros };

const stopAt = (segment: TraceSegment, k: number): LaneStop => ({
  id: segment.firstId + k,
  address: segment.addresses[k]!,
  atMicros: segment.atMicros[k]!,
});

/** The next or previous stop on a process's lane. */
export function nextStop(
  segments: readonly TraceSegment[],
  address: Address,
  fromId: number,
  direction: 1 | -1,
): LaneStop | undefined {
  const ordered = direction > 0 ? segments : segments.toReversed();
  for (const segment of ordered) {
    const { firstId, addresses, isStop } = segment;
    const last = firstId + addresses.length - 1;
    if (direction > 0 ? last <= fromId : firstId >= fromId) continue;
    const start = clamp(fromId + direction, firstId, last) - firstId;
    for (let k = start; k >= 0 && k < addresses.length; k += direction)
      if (addresses[k] === address && isStop[k]) return stopAt(segment, k);
  }
  return undefined;
}

/** The stop on a lane that is nearest in time. */
export function nearestStop(
  segments: readonly TraceSegment[],
  address: Address,
  atMicros: Micros,
): LaneStop | undefined {
  let found: LaneStop | undefined;
  for (const segment of segments)
    for (let k = 0; k < segment.addresses.length; k++) {
      if (segment.addresses[k] !== address || !segment.isStop[k]) continue;
      const isNearer =
        found === undefined || Math.abs(segment.atMicros[k]! - atMicros) < Math.abs(found.atMicros - atMicros);
      if (isNearer) found = stopAt(segment, k);
    }
  return found;
}

/** The other end of a message: its arrival or its sending. For any other entry, its cause. */
export function findOtherEnd(segments: readonly TraceSegment[], id: number): LaneStop | undefined {
  for (const segment of segments) {
    const k = id - segment.firstId;
    if (k < 0 || k >= segment.addresses.length) continue;
    const isSent = segment.ids.includes(id);
    if (!isSent) {
      const cause = segment.causes[k]!;
      const other = segments.find(({ firstId, addresses }) => cause >= firstId && cause < firstId + addresses.length);
      return other && stopAt(other, cause - other.firstId);
    }
  }
  for (const segment of segments) {
    const k = segment.causes.findIndex((cause, at) => cause === id && segment.isEnd[at]);
    if (k >= 0) return stopAt(segment, k);
  }
  return undefined;
}
