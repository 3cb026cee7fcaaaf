import { clamp } from '#common/utils/math.ts';
import { place, placeOne } from '#engine/scene/arranging.ts';
import { sCurve } from '#engine/scene/edges.ts';
import { MIN_FONT_PX } from '#engine/scene/painter.ts';
import { type Box, centredBox, divideBox, getCentre, type Point, union } from '#engine/scene/parts/box.ts';
import type { Arrangement, Curve, MessageRoute, Placement } from '#engine/scene/sceneDescription.ts';
import { dispatcher, NARROW_NAME_HEIGHT } from '#engine/scene/shapes/dispatcher.ts';
import { splitBox, trimBox, trimTop } from '#engine/scene/shapes/rowParts.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import type { Address, Rule } from '#engine/simulation/kernel/types.ts';
import {
  BALANCER,
  CACHE,
  DATABASE,
  DEPENDENCIES,
  type Dependency,
  PAYMENTS,
  QUEUE,
  USERS,
  WORKERS,
} from '../model/protocol/messages.ts';
import type { WebApp } from '../model/types.ts';
import type { Context } from './alerts.ts';
import { listLinks, listServers } from './links.ts';
import {
  getCacheProps,
  getDatabaseProps,
  getPaymentsProps,
  getQueueProps,
  getRetryRate,
  getRoutesProps,
  getServerProps,
  getUsersProps,
  getWorkersProps,
} from './props.ts';
import { cacheShape, databaseShape, paymentsShape, queueShape } from './shapes/parts.ts';
import { serverShape, workersShape } from './shapes/servers.ts';
import { retriesShape, routesShape, usersShape } from './shapes/users.ts';

/*
 * Requests flow from left to right on every screen: the users and the load balancer, the app servers, and the parts
 * that those call. In a compact picture, the load balancer stands below the users. Lengths are in layout units.
 */

/** The `via` of a retried request's route. */
export const RETRY_ROUTE = 'retry';

const MIN_WIDE = { width: 600, height: 280 } as const;
const MIN_COMPACT = { width: 300, height: 160 } as const;
const MIN_FULL_TEXT_WIDTH = 520;
const BALANCER_NAME_WIDTH = 58;
const TRUNK_CORNER = 16;
/** Between the users and the load balancer below them. */
const RETRY_GAP = { min: 36, max: 70 } as const;
/** The picture's greatest height, as a share of its width. */
const MAX_ASPECT = { wide: 0.62, compact: 1.15 } as const;
/** The relative widths of the columns. */
const COLUMNS = {
  wide: { users: 14.8, balancer: 13.5, lanes: 11, servers: 17, trunk: 5.5, parts: 38.2 },
  compact: { users: 16, balancer: 3, lanes: 10.5, servers: 24.5, trunk: 6.5, parts: 39.5 },
} as const;

type Columns = { readonly [name in keyof typeof COLUMNS.wide]: Box };

/** Everything before the app servers, and the room that it leaves them. */
type Front = {
  readonly routes: Box;
  readonly users: Box;
  readonly balancer: Placement;
  readonly link: Curve;
  readonly retryCurve: Curve;
  readonly retryLabel: Box;
  readonly serversTop: number;
};

const leftOf = (box: Box): Point => ({ x: box.x, y: getCentre(box).y });
const rightOf = (box: Box): Point => ({ x: box.x + box.width, y: getCentre(box).y });
const topOf = (box: Box): Point => ({ x: getCentre(box).x, y: box.y });
const bottomOf = (box: Box): Point => ({ x: getCentre(box).x, y: box.y + box.height });

function placeBalancer(centre: Point, side: number, unit: number): Placement {
  const body = centredBox(centre, side, side);
  const height = NARROW_NAME_HEIGHT * unit;
  const name = centredBox({ ...centre, y: body.y + side + height / 2 }, BALANCER_NAME_WIDTH * unit, height);
  return { ...place(BALANCER, union(body, name), 'narrow', body), label: { box: name, anchor: 'middle' } };
}

function placeWideFront({ users: column, balancer: gap }: Columns, unit: number): Front {
  const { y } = getCentre(column);
  const side = clamp(0.36 * gap.width, 44 * unit, 72 * unit);
  const balancer = placeBalancer({ x: gap.x + 0.48 * gap.width, y }, side, unit);
  const height = 0.31 * column.height;
  const users = { ...column, y: y + side / 2 - height, height };
  const routes = { ...column, y: users.y + height + 14 * unit, height: 0.33 * column.height };
  const start = { x: gap.x, y: users.y + 0.25 * height };
  const end = topOf(balancer.body);
  const labelHeight = 40 * unit;
  return {
    routes,
    users,
    balancer,
    link: sCurve({ x: gap.x, y }, leftOf(balancer.body), 'x'),
    retryCurve: [start, { x: (start.x + end.x) / 2, y: start.y }, { x: end.x, y: start.y }, end],
    retryLabel: {
      x: gap.x,
      y: start.y - labelHeight - 8 * unit,
      width: end.x + 16 * unit - gap.x,
      height: labelHeight,
    },
    serversTop: column.y,
  };
}

/** `unit` follows the size of the text. */
function placeCompactFront({ users: column, trunk }: Columns, unit: number): Front {
  const routes = { ...column, width: trunk.x - column.x, height: clamp(0.125 * column.height, 30 * unit, 40 * unit) };
  const rest = trimTop(column, routes.height + 6 * unit);
  const side = clamp(0.16 * rest.height, 28 * unit, 42 * unit);
  const room = rest.height - side - NARROW_NAME_HEIGHT * unit;
  const users = { ...rest, height: Math.min(0.34 * rest.height, 100 * unit, room - RETRY_GAP.min * unit) };
  const bottom = users.y + users.height;
  const gap = Math.min(room - users.height, RETRY_GAP.max * unit);
  const x = column.x + 25 * unit;
  const balancer = placeBalancer({ x, y: bottom + gap + side / 2 }, side, unit);
  // The retries start at their label, and the other requests pass beside it.
  const retryLabel = { x: column.x, y: bottom + unit, width: 42 * unit, height: 27 * unit };
  const start = { x: column.x + 47 * unit, y: bottom };
  const end = { x: x + 0.36 * side, y: balancer.body.y + 0.25 * side };
  const bend = { ...start, y: end.y - 8 * unit };
  const tip = { x: x - 3 * unit, y: balancer.body.y };
  const retryCurve = sCurve({ ...tip, y: retryLabel.y + retryLabel.height + unit }, tip, 'y');
  return { routes, users, balancer, link: [start, bend, bend, end], retryCurve, retryLabel, serversTop: rest.y };
}

/** The workers stand between the job queue and the database, with room for their links. */
function placeParts(column: Box, isWide: boolean, unit: number) {
  const gap = clamp(0.02 * column.height, 3 * unit, 12 * unit);
  const link = clamp(0.04 * column.height, 8 * unit, 26 * unit);
  const workersHeight = clamp(0.1 * column.height, 18 * unit, 44 * unit);
  const between = workersHeight + 2 * link - 2 * gap;
  const rowsHeight = column.height - between - 4 * gap;
  const weights = isWide ? [0.23, 0.23, 0.31, 0.23] : [0.22, 0.23, 0.33, 0.22];
  const heights = weights.map((weight) => weight * rowsHeight).toSpliced(3, 0, between);
  const [payments, cache, database, middle, queue] = divideBox(column, heights, 'y', gap) as [Box, Box, Box, Box, Box];
  const workers = centredBox(getCentre(middle), column.width, workersHeight);
  return { payments, cache, database, workers, queue };
}

/** Of the height that all servers share. */
const MAX_SERVER_SHARE = 0.36;

function placeServers(servers: readonly Address[], { lanes, trunk }: Columns, top: number): Placement[] {
  const all = { ...trimTop(lanes, top - lanes.y), width: trunk.x - lanes.x };
  const height = all.height * Math.min(1, MAX_SERVER_SHARE * servers.length);
  const boxes = splitBox(
    centredBox(getCentre(all), all.width, height),
    servers.length,
    'y',
    (0.1 * height) / servers.length,
  );
  return boxes.map((box, i) => {
    // The count of its queue stands above the link, and the lane's other half is free for the mark of a cut.
    const label = { box: { ...box, width: lanes.width, height: box.height / 2 }, anchor: 'end' } as const;
    return { ...place(servers[i]!, box, 'fitted', trimBox(box, lanes.width)), label };
  });
}

/** Rightwards to a trunk that all links of a tier share, along it, and rightwards again. */
function getTrunkCurves(from: Point, to: Point, x: number, unit: number): Curve[] {
  const rise = to.y - from.y;
  const radius = Math.min(TRUNK_CORNER * unit, Math.abs(rise) / 2, x - from.x, to.x - x);
  const turn = Math.sign(rise) * radius;
  const [first, second] = [
    { x, y: from.y },
    { x, y: to.y },
  ];
  const [into, along] = [
    { ...first, x: x - radius },
    { x, y: from.y + turn },
  ];
  const [before, out] = [
    { x, y: to.y - turn },
    { ...second, x: x + radius },
  ];
  return [
    sCurve(from, into, 'x'),
    [into, first, first, along],
    sCurve(along, before, 'y'),
    [before, second, second, out],
    sCurve(out, to, 'x'),
  ];
}

/** Where the cut links of a box end, in turn, as shares of its height from the middle. */
const CUT_PORTS = [-0.38, 0.38, -0.2, 0.2, -0.29, 0.29, -0.1, 0.1];

/** Across their column. Every other cut link takes the spare trunk, which leaves room for more marks. */
const TRUNK_SHARE = { main: 0.38, spare: 0.74 } as const;

/** Working links meet in the middle of a box. A cut one has ends of its own, so that its mark lies on no other. */
function getCallRoutes(
  servers: readonly Placement[],
  parts: { readonly [part in Dependency]: Box },
  column: Box,
  rules: readonly Rule[],
  unit: number,
): MessageRoute[] {
  const links = servers.flatMap(({ address, body }) => DEPENDENCIES.map((to) => ({ from: address, to, body })));
  const cuts = links.filter(({ from, to }) => !areConnected(rules, from, to));
  return links.map((link) => {
    const { from, to, body } = link;
    const getShare = (end: 'from' | 'to') => CUT_PORTS[cuts.filter((cut) => cut[end] === link[end]).indexOf(link)] ?? 0;
    const start = rightOf({ ...body, y: body.y + getShare('from') * body.height });
    const end = leftOf({ ...parts[to], y: parts[to].y + getShare('to') * parts[to].height });
    const share = cuts.indexOf(link) % 2 === 0 ? TRUNK_SHARE.spare : TRUNK_SHARE.main;
    return { from, to, curves: getTrunkCurves(start, end, column.x + share * column.width, unit) };
  });
}

export function arrange({ view }: Context, room: Box, unit: number): Arrangement<WebApp> {
  const isWide = room.width >= MIN_WIDE.width * unit && room.height >= MIN_WIDE.height * unit;
  const size = isWide ? 'wide' : 'compact';
  const area = centredBox(getCentre(room), room.width, Math.min(room.height, MAX_ASPECT[size] * room.width));
  const boxes = divideBox(area, Object.values(COLUMNS[size]), 'x', 0);
  const columns = Object.fromEntries(Object.keys(COLUMNS[size]).map((name, i) => [name, boxes[i]])) as Columns;
  const hasFullText = room.width >= MIN_FULL_TEXT_WIDTH * unit && room.height >= MIN_WIDE.height * unit;
  const textUnit = hasFullText ? (unit * MIN_FONT_PX.x) / MIN_FONT_PX.y : unit;
  const front = isWide ? placeWideFront(columns, unit) : placeCompactFront(columns, textUnit);
  const servers = placeServers(listServers(view), columns, front.serversTop);
  const parts = placeParts(columns.parts, isWide, unit);

  const lanesTrunkX = columns.lanes.x - (isWide ? 0.1 : 0.3) * columns.balancer.width;
  const routes: MessageRoute[] = [
    { from: USERS, to: BALANCER, curves: [front.link] },
    { from: USERS, to: BALANCER, via: RETRY_ROUTE, curves: [front.retryCurve] },
    ...servers.map(({ address, body }) => ({
      from: BALANCER,
      to: address,
      curves: getTrunkCurves(rightOf(front.balancer.body), leftOf(body), lanesTrunkX, unit),
    })),
    ...getCallRoutes(servers, parts, columns.trunk, view.rules(), unit),
    { from: QUEUE, to: WORKERS, curves: [sCurve(topOf(parts.queue), bottomOf(parts.workers), 'y')] },
    { from: WORKERS, to: DATABASE, curves: [sCurve(topOf(parts.workers), bottomOf(parts.database), 'y')] },
  ];
  const at = (address: Address, box: Box) => place(address, box, 'fitted');
  const getRetriesProps = (context: Context) => ({
    perSecond: getRetryRate(context),
    curve: front.retryCurve,
  });
  return {
    groups: [
      placeOne(routesShape, at('routes', front.routes), getRoutesProps),
      placeOne(retriesShape, at('retries', front.retryLabel), getRetriesProps),
      placeOne(usersShape, at(USERS, front.users), getUsersProps),
      placeOne(dispatcher, front.balancer, () => ({ label: [], waiting: 0 })),
      ...servers.map((server) =>
        placeOne(serverShape, server, (context: Context) => getServerProps(server.address, context)),
      ),
      placeOne(paymentsShape, at(PAYMENTS, parts.payments), getPaymentsProps),
      placeOne(cacheShape, at(CACHE, parts.cache), getCacheProps),
      placeOne(databaseShape, at(DATABASE, parts.database), getDatabaseProps),
      placeOne(workersShape, at(WORKERS, parts.workers), getWorkersProps),
      placeOne(queueShape, at(QUEUE, parts.queue), getQueueProps),
    ],
    links: listLinks(view),
    routes,
    isTight: true,
    hasFullText,
    axis: 'x',
    overflows: area.width < MIN_COMPACT.width * unit || area.height < MIN_COMPACT.height * unit,
  };
}
