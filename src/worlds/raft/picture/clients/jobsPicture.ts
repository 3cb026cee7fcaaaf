import { fitsFullText, place, placeOne } from '#engine/scene/arranging.ts';
import { sCurve } from '#engine/scene/edges.ts';
import { withDividers } from '#engine/scene/partitionGroups.ts';
import { type Box, inflate, type Point } from '#engine/scene/parts/box.ts';
import { type Arrangement, group, type Placement } from '#engine/scene/sceneDescription.ts';
import { annotatedAlbum } from '#engine/scene/shapes/annotatedAlbum.ts';
import { taggedDisc } from '#engine/scene/shapes/disc.ts';
import { replicatedLane } from '#engine/scene/shapes/replicatedLane.ts';
import { getListHeight, requestList } from '#engine/scene/shapes/requestList.ts';
import { worker } from '#engine/scene/shapes/worker.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getAddressesOfKind } from '../../../common/picture/sceneHelpers.ts';
import type { RaftView, ReplicatedQueue } from '../../model/types.ts';
import { getServerAddresses } from '../servers.ts';
import { type GetServerProps, getTextUnit, placeCluster } from './cluster.ts';
import { getAlbumProps, getQueueProps, getWorkerProps } from './jobProps.ts';
import { type Context, getRequestListProps } from './requestRows.ts';
import { getUserLinks, leftOf, rightOf, routeToServers } from './routes.ts';

/* Exactly once: clients → the cluster with its queue → workers → the album. A narrow area turns back along the bottom. */

/** In layout units. */
const WIDE = {
  minWidth: 840,
  listWidth: 232,
  albumWidth: 252,
  gap: 38,
  workerWidth: 164,
  workerHeight: 54,
  workerGap: 10,
} as const;
/** In text units. */
const NARROW = { listWidth: 128, listShare: 0.34, minAlbumWidth: 170, gap: 14, workerWidth: 58, workerGap: 4 } as const;
/** In text units. */
const LANE = { height: { full: 40, compact: 28 }, inset: 5, titleHeight: 19, minTitledFrameHeight: 200 } as const;
const CLIENT_GAP = 6;

type Plan = {
  readonly size: 'full' | 'compact';
  readonly clientColumn: Box;
  readonly minListHeight: number;
  readonly frame: Box;
  readonly album: Box;
  readonly workers: readonly Placement[];
  readonly outlets: readonly (readonly Point[])[];
};

function findWidePlan(addresses: readonly Address[], area: Box, unit: number): Plan | undefined {
  const [listWidth, albumWidth, gap] = [WIDE.listWidth * unit, WIDE.albumWidth * unit, WIDE.gap * unit];
  const pitch = (WIDE.workerHeight + WIDE.workerGap) * unit;
  const album = {
    ...area,
    x: area.x + area.width - albumWidth,
    width: albumWidth,
    height: area.height - addresses.length * pitch,
  };
  const minListHeight = getListHeight('full', 1) * unit;
  if (area.width < WIDE.minWidth * unit || album.height < minListHeight) return undefined;
  const inlet = { x: album.x + albumWidth - gap, y: album.y + album.height };
  const workers = addresses.map((address, i) => {
    const y = inlet.y + WIDE.workerGap * unit + i * pitch;
    return place(address, { x: album.x, y, width: WIDE.workerWidth * unit, height: WIDE.workerHeight * unit }, 'wide');
  });
  return {
    size: 'full',
    clientColumn: { ...area, width: listWidth },
    minListHeight,
    frame: { ...area, x: area.x + listWidth + gap, width: area.width - listWidth - albumWidth - 2 * gap },
    album,
    workers,
    outlets: workers.map(({ box }) => [rightOf(box), { ...rightOf(box), x: inlet.x }, inlet]),
  };
}

function findNarrowPlan(addresses: readonly Address[], area: Box, textUnit: number): Plan | undefined {
  const gap = NARROW.gap * textUnit;
  const height = getListHeight('compact', 1) * textUnit;
  const width = NARROW.workerWidth * textUnit;
  const pitch = width + NARROW.workerGap * textUnit;
  const album = {
    x: area.x,
    y: area.y + area.height - height,
    width: area.width - addresses.length * pitch - gap,
    height,
  };
  if (album.width < NARROW.minAlbumWidth * textUnit) return undefined;
  const top = { ...area, height: area.height - height - gap / 2 };
  const listWidth = Math.max(NARROW.listWidth * textUnit, NARROW.listShare * area.width);
  const workers = addresses.map((address, i) =>
    place(
      address,
      { x: album.x + album.width + gap + i * pitch, y: album.y + gap / 2, width, height: height - gap / 2 },
      'plain',
    ),
  );
  return {
    size: 'compact',
    clientColumn: { ...top, width: listWidth },
    minListHeight: height,
    frame: { ...top, x: area.x + listWidth + gap, width: area.width - listWidth - gap },
    album,
    workers,
    outlets: workers.slice(0, 1).map(({ box }) => [leftOf(box), { ...leftOf(box), x: box.x - gap }]),
  };
}

/** The way from the queue to a worker: sideways, or in a narrow area down to a `share` of its width. */
function getWorkerCurve(lane: Box, { box, size }: Placement, share: number) {
  if (size === 'wide') return sCurve(rightOf(lane), leftOf(box), 'x');
  const x = box.x + share * box.width;
  return sCurve({ x, y: lane.y + lane.height }, { x, y: box.y }, 'y');
}

/** Undefined if it doesn't fit. */
export function arrangeJobs(
  view: RaftView,
  area: Box,
  unit: number,
  getServerProps: GetServerProps,
): Arrangement<ReplicatedQueue> | undefined {
  const textUnit = getTextUnit(area, unit);
  const clientAddresses = getAddressesOfKind(view, 'client');
  const workerAddresses = getAddressesOfKind(view, 'worker');
  const plan = findWidePlan(workerAddresses, area, unit) ?? findNarrowPlan(workerAddresses, area, textUnit);
  if (plan === undefined) return undefined;
  const { size, clientColumn, frame, album, workers, outlets } = plan;

  const inside = inflate(frame, -LANE.inset * textUnit);
  const getBottom = (height: number): Box => ({ ...inside, y: inside.y + inside.height - height, height });
  const lane = getBottom(LANE.height[size] * textUnit);
  const isLow = frame.height < LANE.minTitledFrameHeight * textUnit;
  const titledLane = getBottom(lane.height + (isLow ? 0 : LANE.titleHeight * textUnit));
  const ring = group(taggedDisc, getServerAddresses(view), getServerProps, 'ring');
  const room = { ...inside, height: inside.height - titledLane.height };
  const cluster = placeCluster(view, ring, room, { unit, textUnit });
  const pitch = (clientColumn.height + CLIENT_GAP * unit) / clientAddresses.length;
  const height = pitch - CLIENT_GAP * unit;
  if (cluster === undefined || height < plan.minListHeight) return undefined;

  const { servers, islands } = cluster;
  const clients = clientAddresses.map((address, i) =>
    place(address, { ...clientColumn, y: clientColumn.y + i * pitch, height }, size),
  );
  const getLaneProps = (context: Context) => ({ ...getQueueProps(context), frame, outlets });
  return {
    groups: [
      // Only the lane counts as occupied, so that crosses and cuts may lie inside the frame.
      placeOne(replicatedLane, place('queue', titledLane, size, lane), getLaneProps),
      { group: group(requestList, clientAddresses, getRequestListProps), placements: clients },
      { group: ring, placements: servers },
      { group: group(worker, workerAddresses, getWorkerProps), placements: workers },
      placeOne(annotatedAlbum, place('album', album, size), getAlbumProps),
    ],
    links: getUserLinks(view),
    routes: [
      ...clients.flatMap(({ address, box }) =>
        routeToServers(address, (share) => rightOf(box, share), cluster, { room, unit, obstacles: [titledLane] }),
      ),
      ...workers.flatMap((to) =>
        ring.members.map((from, i, { length }) => ({
          from,
          to: to.address,
          isMain: true,
          curves: [getWorkerCurve(lane, to, (i + 0.5) / length)],
        })),
      ),
    ],
    ...(islands.length > 0 ? { partitionGroups: withDividers(islands) } : { islands }),
    isTight: size === 'compact',
    hasFullText: fitsFullText(area, unit),
    overflows: false,
  };
}
