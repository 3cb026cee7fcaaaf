import {
  type Box,
  centredBox,
  distance,
  distanceToBox,
  getCentre,
  type Point,
  union,
} from '../../../../scene/parts/box.ts';
import type { MessageRoute, Placement } from '../../../../scene/sceneDescription.ts';
import { getProcesses } from '../../../../simulation/kernel/processLookup.ts';
import type { Address } from '../../../../simulation/kernel/types.ts';
import { getHomeServer } from '../../model/protocol/requester.ts';
import type { RaftView } from '../../model/types.ts';

/** A client or worker is linked to the server that it takes for the leader, and to the one that answers its reads. */
export function getUserLinks(view: RaftView): (readonly [Address, Address])[] {
  const { parameters } = view;
  const readsAtHome = parameters.readMode === 'stale' && parameters.workload === 'readsAndWrites';
  return [...getProcesses(view, 'client'), ...getProcesses(view, 'worker')].flatMap(({ address, kind, data }) => {
    if (data === undefined) return [];
    const { open, preferred } = data.asker;
    const servers = new Set([
      open.findLast(({ pinnedTo }) => pinnedTo === undefined)?.to ?? preferred,
      // This link stays between two reads, or it would flicker.
      ...(readsAtHome && kind === 'client' ? [getHomeServer({ address, parameters })] : []),
      ...open.flatMap(({ pinnedTo }) => pinnedTo ?? []),
    ]);
    return [...servers].map((server) => [address, server] as const);
  });
}

export const rightOf = (box: Box, share = 0.5): Point => ({ x: box.x + box.width, y: box.y + share * box.height });
export const leftOf = (box: Box, share = 0.5): Point => ({ x: box.x, y: box.y + share * box.height });

/** Where a route may leave a client, as shares of its side, best first. */
const PORTS = [0.5, 0.3, 0.7, 0.1, 0.9, 0.4, 0.6, 0.2, 0.8];
/** How far a route's control point may lie aside, as shares of its length, best first. */
const BENDS = [0, 0.2, -0.2, 0.35, -0.35, 0.5, -0.5, 0.7, -0.7];
/** Where a curve is tested for obstacles: evenly along it, except at its ends. */
const SAMPLES = Array.from({ length: 29 }, (_, i) => (i + 1) / 30);
const CLEARANCE_PX = 2;

const lerp = (a: Point, b: Point, t: number): Point => ({ x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t });

/** To each server's rim, along the straightest quadratic curve that avoids the other servers and, if it can, the labels. */
export function routeToServers(
  from: Address,
  getPort: (share: number) => Point,
  servers: readonly Placement[],
): MessageRoute[] {
  const labels = servers.flatMap(({ label }) => label?.box ?? []);
  const ends = PORTS.map((share) => centredBox(getPort(share), 0, 0));
  const bounds = [...servers.map(({ box }) => box), ...ends].reduce(union);
  return servers.map(({ address: to, body }) => {
    const centre = getCentre(body);
    const ports = PORTS.map(getPort);
    const toCurve = (port: Point, control: Point) => ({
      port,
      control,
      rim: lerp(centre, control, body.width / 2 / distance(centre, control)),
    });
    const bent = BENDS.flatMap((bend) =>
      ports.map((port) => {
        const { x, y } = lerp(port, centre, 0.5);
        return toCurve(port, { x: x + bend * (centre.y - port.y), y: y - bend * (centre.x - port.x) });
      }),
    );
    // In a grid, the only free way may lie along a row.
    const alongRows = ports.filter(({ y }) => y !== centre.y).map((port) => toCurve(port, { x: centre.x, y: port.y }));
    const curves = [...bent, ...alongRows];
    const findClearOf = (obstacles: readonly Box[]) =>
      curves.find(({ port, control, rim }) =>
        SAMPLES.every((t) => {
          const at = lerp(lerp(port, control, t), lerp(control, rim, t), t);
          return distanceToBox(at, bounds) === 0 && obstacles.every((box) => distanceToBox(at, box) > CLEARANCE_PX);
        }),
      );
    const others = servers.filter(({ address }) => address !== to).map((other) => other.body);
    const { port, control, rim } = findClearOf([...others, ...labels]) ?? findClearOf(others) ?? curves[0]!;
    // Routes are cubic Bézier curves. These control points give the same curve as the quadratic one (degree elevation).
    return { from, to, isMain: true, curves: [[port, lerp(port, control, 2 / 3), lerp(rim, control, 2 / 3), rim]] };
  });
}
