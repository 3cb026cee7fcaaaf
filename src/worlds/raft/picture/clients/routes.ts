import { findDetour, pointOnQuadratic, quadraticCurve } from '#engine/scene/detour.ts';
import {
  type Box,
  centredBox,
  distance,
  distanceToBox,
  getCentre,
  inflate,
  lerp,
  type Point,
  union,
} from '#engine/scene/parts/box.ts';
import type { Curve, MessageRoute } from '#engine/scene/sceneDescription.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getHomeServer } from '../../model/protocol/requester.ts';
import type { RaftView } from '../../model/types.ts';
import type { Cluster } from './cluster.ts';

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
const BENDS = [0, 0.2, -0.2, 0.35, -0.35, 0.5, -0.5];
/** Where a curve is tested for obstacles: evenly along it, except at its ends. */
const SAMPLES = Array.from({ length: 29 }, (_, i) => (i + 1) / 30);
const CLEARANCE_PX = 4;

/** A cluster keeps its identity until the servers move. */
const cache = new WeakMap<Cluster, Map<string, readonly MessageRoute[]>>();

/** To each server's rim, around the other servers and all labels: along one gentle curve, or else by a detour. */
export function routeToServers(
  from: Address,
  getPort: (share: number) => Point,
  cluster: Cluster,
  {
    room,
    unit,
    obstacles: shapes = [],
  }: { readonly room: Box; readonly unit: number; readonly obstacles?: readonly Box[] },
): readonly MessageRoute[] {
  const { servers, islands } = cluster;
  const ports = PORTS.map(getPort);
  const known = cache.get(cluster) ?? new Map<string, readonly MessageRoute[]>();
  const key = JSON.stringify([from, ports]);
  if (known.has(key)) return known.get(key)!;
  const labels = [...servers.flatMap(({ label }) => label?.box ?? []), ...islands.map(({ labelBox }) => labelBox!)];
  const bounds = ports.map((port) => centredBox(port, 0, 0)).reduce(union, room);
  const routes = servers.map(({ address: to, body }) => {
    const others = servers.filter(({ address }) => address !== to);
    const findAround = (boxes: readonly Box[]) => {
      const obstacles = [...boxes, ...labels, ...shapes];
      return (
        findCurve(ports, body, obstacles, bounds) ??
        findDetour(ports, body, { obstacles, bounds: inflate(room, CLEARANCE_PX), unit })
      );
    };
    // A route passes between a disc and its label only if it must.
    const curves =
      findAround(others.map(({ box }) => box)) ??
      findAround(others.map((other) => other.body)) ??
      findCurve(ports, body, [], inflate(bounds, unit))!;
    return { from, to, isMain: true, curves };
  });
  cache.set(cluster, known.set(key, routes));
  return routes;
}

/** The straightest quadratic curve that is clear of the obstacles. */
function findCurve(ports: readonly Point[], disc: Box, obstacles: readonly Box[], bounds: Box): Curve[] | undefined {
  const centre = getCentre(disc);
  const isClear = (at: Point) =>
    distanceToBox(at, bounds) === 0 && obstacles.every((box) => distanceToBox(at, box) > CLEARANCE_PX);
  for (const bend of BENDS)
    for (const port of ports) {
      const { x, y } = lerp(port, centre, 0.5);
      const control = { x: x + bend * (centre.y - port.y), y: y - bend * (centre.x - port.x) };
      const rim = lerp(centre, control, disc.width / 2 / distance(centre, control));
      if (SAMPLES.every((t) => isClear(pointOnQuadratic(port, control, rim, t))))
        return [quadraticCurve(port, control, rim)];
    }
  return undefined;
}
