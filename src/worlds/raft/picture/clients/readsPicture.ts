import { fitsFullText, place } from '#engine/scene/arranging.ts';
import { getPartitionSides, type PartitionGroup, withDividers } from '#engine/scene/partitionGroups.ts';
import { type Box, centredBox, getCentre, inflate, overlap, type Point, union } from '#engine/scene/parts/box.ts';
import { type Arrangement, group, type Placement } from '#engine/scene/sceneDescription.ts';
import { type DiscProps, valueDisc } from '#engine/scene/shapes/disc.ts';
import { getListHeight, requestList } from '#engine/scene/shapes/requestList.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getAddressesOfKind } from '../../../common/picture/sceneHelpers.ts';
import { WORKLOAD_KEY } from '../../model/protocol/client.actions.ts';
import { getHomeServer } from '../../model/protocol/requester.ts';
import type { RaftView, ReplicatedQueue } from '../../model/types.ts';
import { getServer, getServerAddresses } from '../servers.ts';
import { type GetServerProps, getTextUnit, placeCluster } from './cluster.ts';
import { type Context, getRequestListProps } from './requestRows.ts';
import { getUserLinks, leftOf, rightOf, routeToServers } from './routes.ts';

/* Reads and writes: the servers with their values between the clients, or above them in a narrow area. */

const ROW_COUNTS = [3, 2, 1];
/** In layout units. */
const WIDE = { minWidth: 840, listWidth: 196, gap: 22 } as const;
/** In text units. `minRoomHeights` is what one, two and three rows must leave to the servers. */
const NARROW = { minListWidth: 140, gap: 8, minRoomHeights: [0, 170, 260] } as const;
const ISLAND_OUTSET = 4;

type Plan = {
  readonly clients: readonly Placement[];
  readonly room: Box;
  getPort(client: Box, share: number): Point;
};

/** Odd clients stand at the left, and even ones at the right. */
function findWidePlan(addresses: readonly Address[], rowCount: number, area: Box, unit: number): Plan | undefined {
  const [width, height] = [WIDE.listWidth * unit, getListHeight('full', rowCount) * unit];
  const pitch = area.height / Math.ceil(addresses.length / 2);
  if (area.width < WIDE.minWidth * unit || pitch < height) return undefined;
  return {
    clients: addresses.map((address, i) => {
      const y = area.y + (Math.floor(i / 2) + 0.5) * pitch - height / 2;
      return place(address, { x: area.x + (i % 2) * (area.width - width), y, width, height }, 'full');
    }),
    room: centredBox(getCentre(area), area.width - 2 * (width + WIDE.gap * unit), area.height),
    getPort: (client, share) => (client.x === area.x ? rightOf : leftOf)(client, share),
  };
}

function findNarrowPlan(
  addresses: readonly Address[],
  rowCount: number,
  area: Box,
  textUnit: number,
): Plan | undefined {
  const gap = NARROW.gap * textUnit;
  const width = (area.width + 2 * gap) / addresses.length - 2 * gap;
  const height = getListHeight('compact', rowCount) * textUnit;
  const room = { ...area, height: area.height - height - gap };
  if (width < NARROW.minListWidth * textUnit) return undefined;
  if (room.height < NARROW.minRoomHeights[rowCount - 1]! * textUnit) return undefined;
  const y = area.y + area.height - height;
  return {
    clients: addresses.map((address, i) =>
      place(address, { x: area.x + i * (width + 2 * gap), y, width, height }, 'compact'),
    ),
    room,
    getPort: (client, share) => ({ x: client.x + share * width, y }),
  };
}

/** Grows each island around the clients of its side, unless it would then cover another island or client. */
function includeClients(
  islands: readonly PartitionGroup[],
  clients: readonly Placement[],
  view: RaftView,
  unit: number,
): PartitionGroup[] {
  return islands.map((island) => {
    const side = getPartitionSides(view).find((members) => members.includes(island.members[0]!))!;
    const own = clients.filter(({ address }) => side.includes(address));
    const box = own.map((client) => inflate(client.box, ISLAND_OUTSET * unit)).reduce(union, island.box);
    const others = [
      ...islands.filter((other) => other !== island),
      ...clients.filter((client) => !own.includes(client)),
    ];
    return others.some((other) => overlap(other.box, box)) ? island : { ...island, box };
  });
}

/** Undefined if it doesn't fit. A partition moves the servers, never the clients. */
export function arrangeReads(
  view: RaftView,
  area: Box,
  unit: number,
  getServerProps: GetServerProps,
): Arrangement<ReplicatedQueue> | undefined {
  const addresses = getAddressesOfKind(view, 'client');
  const textUnit = getTextUnit(area, unit);
  const getProps: GetServerProps = (address, context) => ({
    ...getServerProps(address, context),
    value: findServerValue(address, context),
  });
  const ring = group(valueDisc, getServerAddresses(view), getProps, 'ring');
  const plans = [
    ...ROW_COUNTS.flatMap((count) => findWidePlan(addresses, count, area, unit) ?? []),
    ...ROW_COUNTS.flatMap((count) => findNarrowPlan(addresses, count, area, textUnit) ?? []),
  ];
  for (const { clients, room, getPort } of plans) {
    const cluster = placeCluster(view, ring, room, { unit, textUnit });
    if (cluster === undefined) continue;
    const { servers, islands } = cluster;
    return {
      groups: [
        { group: group(requestList, addresses, getRequestListProps), placements: clients },
        { group: ring, placements: servers },
      ],
      links: getUserLinks(view),
      routes: clients.flatMap(({ address, box }) =>
        routeToServers(address, (share) => getPort(box, share), cluster, { room, unit }),
      ),
      ...(islands.length > 0
        ? { partitionGroups: withDividers(includeClients(islands, clients, view, unit)) }
        : { islands }),
      isTight: !fitsFullText(area, unit),
      hasFullText: fitsFullText(area, unit),
      overflows: false,
    };
  }
  return undefined;
}

/** A healthy follower is always a moment behind. That is marked only if a client reads from it, or it can't catch up. */
export function findServerValue(address: Address, { view, isBetOpen }: Context): DiscProps['value'] {
  const { status, data } = getServer(view, address);
  if (status === 'crashed' || data === undefined) return undefined;
  const furthest = getProcesses(view, 'server').reduce((best, server) =>
    (server.data?.lastApplied ?? -1) > (best.data?.lastApplied ?? -1) ? server : best,
  );
  const value = data.machine.values.get(WORKLOAD_KEY);
  const isBehind = value !== furthest.data!.machine.values.get(WORKLOAD_KEY);
  const isStuck = status !== 'up' || !areConnected(view.rules(), address, furthest.address);
  const { parameters } = view;
  const isRead =
    parameters.readMode === 'stale' &&
    getAddressesOfKind(view, 'client').some((client) => getHomeServer({ address: client, parameters }) === address);
  return { key: WORKLOAD_KEY, value, isOld: isBehind && !isBetOpen && (isStuck || isRead) };
}
