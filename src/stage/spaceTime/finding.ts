import type { Address, Micros } from '../../kernel/types.ts';
import { distance, type Point } from '../parts/box.ts';
import type { LaneBand } from './bands.ts';
import { type Crossing, type CrossingOptions, eachLine } from './crossing.ts';
import { type Lanes, pointOf, scaleOf } from './lanes.ts';
import type { TimeWindow } from './timeWindow.ts';
import type { Told } from './told.ts';

/** The target of a click: a trace entry, a process's name, or a period without a leader. */
export type Found =
  | { readonly kind: 'entry'; readonly id: number; readonly isMessage: boolean }
  | { readonly kind: 'address'; readonly address: Address }
  | { readonly kind: 'noLeader'; readonly atMicros: Micros };

/** Hit test: the nearest message within reach, or else the band, name or leaderless period under the point. */
export function findAt(
  point: Point,
  reachPx: number,
  lanes: Lanes,
  segments: readonly Told[],
  window: TimeWindow,
  bands: readonly LaneBand[],
  options: CrossingOptions & Pick<Crossing, 'leastRank'> & { readonly leaderless: readonly TimeWindow[] },
): Found | undefined {
  const [along, across] = lanes.axis === 'x' ? [point.x, point.y] : [point.y, point.x];
  if (along < lanes.start) {
    const lane = lanes.lanes.find(({ at }) => Math.abs(at - across) <= lanes.step / 2);
    return lane && { kind: 'address', address: lane.address };
  }
  const { microsAt } = scaleOf(lanes, window);
  const near = { fromMicros: microsAt(along - reachPx), toMicros: microsAt(along + reachPx) };
  let found: number | undefined;
  let nearest = reachPx;
  const visit: Parameters<typeof eachLine>[4] = (segment, row, along1, across1, along2, across2) => {
    if (segment.ranks[row]! < options.leastRank) return;
    const lineDistance = distanceToSegment(point, pointOf(lanes, along1, across1), pointOf(lanes, along2, across2));
    // Minor messages are drawn underneath, so they lose ties.
    const other = lineDistance + (segment.faces[row]?.isCourtesy ? 1 : 0);
    if (other > nearest) return;
    nearest = other;
    found = segment.ids[row]!;
  };
  eachLine(lanes, segments, window, options, visit, near);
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
  const along = Math.max(0, Math.min(1, fraction));
  return distance(point, { x: from.x + along * dx, y: from.y + along * dy });
}

/** A keyboard navigation stop on a lane. */
export type LaneStop = { readonly id: number; readonly address: Address; readonly atMicros: Micros };

const stopAt = (segment: Told, k: number): LaneStop => ({
  id: segment.firstId + k,
  address: segment.who[k]!,
  atMicros: segment.atMicros[k]!,
});

/** The next or previous stop on a process's lane. */
export function nextStop(
  segments: readonly Told[],
  address: Address,
  fromId: number,
  direction: 1 | -1,
): LaneStop | undefined {
  const ordered = direction > 0 ? segments : segments.toReversed();
  for (const segment of ordered) {
    const { firstId, who, isStop } = segment;
    const last = firstId + who.length - 1;
    if (direction > 0 ? last <= fromId : firstId >= fromId) continue;
    const start = Math.max(firstId, Math.min(last, fromId + direction)) - firstId;
    for (let k = start; k >= 0 && k < who.length; k += direction)
      if (who[k] === address && isStop[k]) return stopAt(segment, k);
  }
  return undefined;
}

/** The stop on a lane that is nearest in time. */
export function stopNear(segments: readonly Told[], address: Address, atMicros: Micros): LaneStop | undefined {
  let found: LaneStop | undefined;
  for (const segment of segments)
    for (let k = 0; k < segment.who.length; k++) {
      if (segment.who[k] !== address || !segment.isStop[k]) continue;
      const isNearer =
        found === undefined || Math.abs(segment.atMicros[k]! - atMicros) < Math.abs(found.atMicros - atMicros);
      if (isNearer) found = stopAt(segment, k);
    }
  return found;
}

/** The other end of a message: its arrival or its sending. For any other entry, its cause. */
export function otherEnd(segments: readonly Told[], id: number): LaneStop | undefined {
  for (const segment of segments) {
    const k = id - segment.firstId;
    if (k < 0 || k >= segment.who.length) continue;
    const isSent = segment.ids.includes(id);
    if (!isSent) {
      const cause = segment.causes[k]!;
      const other = segments.find(({ firstId, who }) => cause >= firstId && cause < firstId + who.length);
      return other && stopAt(other, cause - other.firstId);
    }
  }
  for (const segment of segments) {
    const k = segment.causes.findIndex((cause, at) => cause === id && segment.isEnd[at]);
    if (k >= 0) return stopAt(segment, k);
  }
  return undefined;
}
