import { clamp } from '#common/utils/math.ts';
import { sCurve } from '#engine/scene/edges.ts';
import { type Box, getCentre, type Point } from '#engine/scene/parts/box.ts';
import type { Curve, MessageRoute, Placement } from '#engine/scene/sceneDescription.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../common/model/addresses.ts';
import { LOCK_SERVICE, STORAGE } from '../model/protocol/addresses.ts';
import type { FloorPlan, Seat } from './floorPlan.ts';

/** In layout units: how far a link keeps from a box's corner, and how high a worker's link arcs over other tallies. */
const PORT_MARGIN = 22;
export const TALLY_ARC_HEIGHT = 20;

export const toRoute = (from: Address, to: Address, ...curves: Curve[]): MessageRoute => ({ from, to, curves });

/** Where the coordinators' links meet storage: straight below them, or drawn together if it is too narrow. */
export function getDoorXs(seats: readonly Seat[], storage: Box, unit: number): readonly number[] {
  const xs = seats.map(({ body }) => getCentre(body).x);
  const margin = Math.min(PORT_MARGIN * unit, storage.width / xs.length / 2);
  const [left, right] = [storage.x + margin, storage.x + storage.width - margin];
  // Each door leaves room for those on either side of it.
  return xs.map((x, i) => clamp(x, left + 2 * margin * i, right - 2 * margin * (xs.length - 1 - i)));
}

/** A disc that isn't below the lock service is linked to its side. The outermost link ends highest, so that none cross. */
export function getLockRoutes(discs: readonly Placement[], box: Box, unit: number): readonly MessageRoute[] {
  return discs.map(({ address, body }, i) => {
    const from = { x: getCentre(body).x, y: body.y };
    const x = clamp(from.x, box.x, box.x + box.width);
    if (Math.abs(x - from.x) < PORT_MARGIN * unit) {
      const to = {
        x: clamp(x, box.x + PORT_MARGIN * unit, box.x + box.width - PORT_MARGIN * unit),
        y: box.y + box.height,
      };
      return toRoute(address, LOCK_SERVICE, sCurve(from, to, 'y'));
    }
    const to = { x, y: box.y + box.height * (0.45 + 0.22 * Math.min(i, discs.length - 1 - i)) };
    return toRoute(address, LOCK_SERVICE, [
      from,
      { x: from.x, y: to.y + 0.25 * (from.y - to.y) },
      { x: from.x + 0.2 * (x - from.x), y: to.y },
      to,
    ]);
  });
}

/** An arc between each two coordinators. A longer one starts nearer the top of its disc, and lies outside a shorter one. */
export function getPeerRoutes(discs: readonly Placement[], height: number): readonly MessageRoute[] {
  return discs.flatMap((a, i) =>
    discs.slice(i + 1).map((b, skipped) => {
      const reach = (skipped + 1) / (discs.length - 1);
      const aside = Math.min(0.65 - 0.5 * reach, 2.7 / discs.length);
      const [from, to] = [getRimPoint(a.body, aside, -1), getRimPoint(b.body, -aside, -1)];
      // A cubic curve reaches three quarters of the way to its control points.
      const y = from.y - height * (0.25 + 0.9 * reach);
      const lean = (to.x - from.x) / 6;
      return toRoute(a.address, b.address, [from, { x: from.x + lean, y }, { x: to.x - lean, y }, to]);
    }),
  );
}

/** A point on a disc's upper (−1) or lower (1) rim, `aside` radii from its middle. */
function getRimPoint(body: Box, aside: number, half: -1 | 1): Point {
  const { x, y } = getCentre(body);
  return { x: x + (aside * body.width) / 2, y: y + (half * Math.sqrt(1 - aside * aside) * body.width) / 2 };
}

/** Up from the job board, along a lane above storage, and up to each coordinator. A longer link lies lower, so that none cross. */
export function getBoardRoutes({ seats, linkPx }: FloorPlan, board: Box): readonly MessageRoute[] {
  return seats.map(({ address, body, footY, label }, i) => {
    const fraction = (i + 0.5) / seats.length;
    const from = { x: board.x + (0.15 + 0.7 * fraction) * board.width, y: board.y };
    const rim = getRimPoint(body, -0.55, 1);
    const to = label?.anchor === 'middle' ? { x: rim.x, y: footY } : rim;
    const laneY = board.y - (0.85 - 0.55 * fraction) * linkPx;
    const bend = linkPx / 2;
    if (to.x - from.x <= 2 * bend) return toRoute(BROKER, address, sCurve(from, to, 'y'));
    const onLane = (x: number) => ({ x, y: laneY });
    const [entry, exit] = [onLane(from.x + bend), onLane(to.x - bend)];
    return toRoute(
      BROKER,
      address,
      turn(from, onLane(from.x), entry),
      sCurve(entry, exit, 'x'),
      turn(exit, onLane(to.x), to),
    );
  });
}

const turn = (from: Point, corner: Point, to: Point): Curve => [from, corner, corner, to];

/** From each worker's tally up to storage, and in an arc to the album, which is the last tally. */
export function getTallyRoutes(tallies: readonly Placement[], storage: Box, unit: number): readonly MessageRoute[] {
  const album = tallies.at(-1)!.box;
  return tallies.slice(0, -1).flatMap(({ address, box }) => {
    const up = { x: box.x + 0.3 * box.width, y: box.y };
    const port = { x: Math.max(up.x, storage.x + (PORT_MARGIN / 2) * unit), y: storage.y + storage.height };
    const from = { x: box.x + 0.8 * box.width, y: box.y };
    const to = { x: getCentre(album).x, y: album.y };
    const y = box.y - TALLY_ARC_HEIGHT * unit;
    return [
      toRoute(address, STORAGE, sCurve(up, port, 'y')),
      toRoute(address, RESULT_STORE, [from, { ...from, y }, { ...to, y }, to]),
    ];
  });
}
