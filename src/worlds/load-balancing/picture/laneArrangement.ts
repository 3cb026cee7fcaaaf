import { fitsFullText, placeOne } from '#engine/scene/arranging.ts';
import { sCurve } from '#engine/scene/edges.ts';
import { CARD } from '#engine/scene/painter.ts';
import { getPartitionSides, type PartitionGroup, type Sides } from '#engine/scene/partitionGroups.ts';
import { type Box, getCentre, inflate, type Point } from '#engine/scene/parts/box.ts';
import {
  type Arrangement,
  type Curve,
  group,
  type MessageRoute,
  type PlacedGroup,
  type Placement,
} from '#engine/scene/sceneDescription.ts';
import { emptyLane } from '#engine/scene/shapes/emptyLane.ts';
import { departedLaneWorker, getLaneEntrance, laneWorker } from '#engine/scene/shapes/laneWorker.ts';
import { compareAddresses } from '#engine/simulation/kernel/addresses.ts';
import { findBlockingRule } from '#engine/simulation/kernel/network.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getAddressesOfKind } from '../../common/picture/sceneHelpers.ts';
import type { Params } from '../model/parameters.ts';
import { usesAutoscaler } from '../model/protocol/autoscaler.ts';
import { CLIENTS, DISPATCHER, RESULTS } from '../model/protocol/index.ts';
import type { Distribution } from '../model/types.ts';
import type { Context } from './clusterProps.ts';
import { getDepartedProps, listDepartedWorkers } from './departedWorkers.ts';
import {
  fitsWideFrame,
  getNarrowFrame,
  getWideFrame,
  type LaneFrame,
  MIN_FRAME_HEIGHT,
  type SharedQueueSize,
} from './laneFrame.ts';
import { COLUMN_GAP, LANE_FORMS, type LaneGrid, placeLanes, type WorkerSides } from './laneGrid.ts';
import { EMPTY_POOL_LABEL, getWorkerProps, REJECTED } from './laneProps.ts';

type Plan = LaneFrame & LaneGrid;

/** The address of the lane that stands in for a pool without workers. */
const EMPTY_POOL = 'empty pool';

/** In layout units. */
const ISLAND_PADDING = 5;
const REJECTION_SWING = 95;

/** The picture of workers with queues, for every screen, number of workers and network partition. */
export function arrangeLanes(context: Context, area: Box, unit: number): Arrangement<Distribution> {
  const { view, isPlayground } = context;
  const workers = getAddressesOfKind(view, 'worker');
  const plan = choosePlan(context, area, unit);
  const routes = getRoutes(plan, unit);
  const hasShortLinks = !plan.isWide && plan.columnCount === 1;
  const isDrawn = ({ from, to, via }: MessageRoute): boolean => {
    if (view.process(from) === undefined || view.process(to) === undefined) return false;
    if (via !== undefined || to === CLIENTS || (to === RESULTS && !plan.isWide)) return false;
    // Several columns have no room for a cut mark on each link between two islands.
    return plan.columnCount === 1 || findBlockingRule(view.rules(), from, to)?.kind !== 'partition';
  };
  // Nodes get the keyboard's focus in this order, which is that of a job's way.
  const album = plan.groups.filter(({ group }) => group.members.includes(RESULTS));
  return {
    groups: [
      ...plan.groups.filter((placed) => !album.includes(placed)),
      ...getLaneGroups(plan.lanes, workers),
      ...album,
    ],
    links: routes.filter(isDrawn).map(({ from, to }) => [from, to]),
    // A finger that aims at a short link would otherwise hit one of its ends.
    routes: isPlayground && hasShortLinks ? routes.map((route) => ({ ...route, isMain: true })) : routes,
    islands: [...plan.islands, ...getIslandsWithoutWorkers(plan, getPartitionSides(view), workers, unit)],
    axis: 'x',
    isTight: !plan.isWide || plan.columnCount > 1,
    hasFullText: fitsFullText(area, unit),
    overflows: plan.overflows,
  };
}

function getLaneGroups(lanes: readonly Placement[], workers: readonly Address[]): PlacedGroup<Distribution>[] {
  const placements = lanes.filter(({ address }) => workers.includes(address));
  const vacant = lanes.filter((lane) => !placements.includes(lane)).map(placeVacantLane);
  return [{ group: group(laneWorker, workers, getWorkerProps, 'cells'), placements }, ...vacant];
}

function placeVacantLane(lane: Placement): PlacedGroup<Distribution> {
  if (lane.address === EMPTY_POOL) return placeOne(emptyLane, lane, () => EMPTY_POOL_LABEL);
  return placeOne(departedLaneWorker, lane, (context: Context) => getDepartedProps(lane.address, context));
}

/** Workers that come and go need room for their notes. */
function getQueueSize(parameters: Params): SharedQueueSize {
  if (parameters.dispatchPolicy !== 'sharedQueue') return 'none';
  return usesAutoscaler(parameters) ? 'short' : 'long';
}

/** The fullest frame that leaves the queues their room. */
function choosePlan(context: Context, area: Box, unit: number): Plan {
  const { view, isCompared } = context;
  const sides = getPartitionSides(view);
  const workers = [...getAddressesOfKind(view, 'worker'), ...listDepartedWorkers(context)].sort(compareAddresses);
  const workerSides = workers.length === 0 ? [[EMPTY_POOL]] : groupBySide(workers, sides);
  const hasIslands = sides.length > 1 && workers.length > 0;
  const queueSize = getQueueSize(view.parameters);
  const toPlan = (frame: LaneFrame): Plan => {
    const forms = isCompared || fitsFullText(area, unit) ? LANE_FORMS.usual : LANE_FORMS.narrow;
    const grid = placeLanes(workerSides, hasIslands, forms, frame.laneArea, unit);
    return { ...frame, ...grid, overflows: grid.overflows || frame.laneArea.height < MIN_FRAME_HEIGHT * unit };
  };
  const wide = fitsWideFrame(area, unit) ? toPlan(getWideFrame(area, queueSize, unit)) : undefined;
  if (wide !== undefined && !wide.overflows) return wide;
  const full = toPlan(getNarrowFrame(area, queueSize, ['policy', 'tallies'], unit));
  const tallied = toPlan(getNarrowFrame(area, queueSize, ['tallies'], unit));
  const bare = toPlan(getNarrowFrame(area, queueSize, [], unit));
  // A comparison's tabs say how its sides differ, so low lanes need the policy's line more.
  const candidates = isCompared && !full.hasTitles ? [tallied, bare] : [full, tallied, bare];
  const fitting = candidates.filter(({ overflows }) => !overflows);
  // On its own, a picture would rather wrap its lanes than lose the album.
  const preferred = isCompared ? fitting : fitting.filter((plan) => plan !== bare);
  return preferred.find(({ columnCount }) => columnCount === 1) ?? fitting[0] ?? bare;
}

/** In the order of each side's first worker, so that few lanes move. Workers on no side stay together too. */
function groupBySide(workers: readonly Address[], sides: Sides): WorkerSides {
  const getSide = (worker: Address) => sides.find((side) => side.includes(worker));
  return [...new Set(workers.map(getSide))].map((side) => workers.filter((worker) => getSide(worker) === side));
}

const findPlacement = ({ groups }: Plan, wanted: Address): Placement | undefined =>
  groups.flatMap(({ placements }) => placements).find(({ address }) => address === wanted);

function getIslandsWithoutWorkers(
  plan: Plan,
  sides: Sides,
  workers: readonly Address[],
  unit: number,
): PartitionGroup[] {
  return sides
    .filter((side) => !side.some((address) => workers.includes(address)))
    .flatMap((side) => side.flatMap((address) => findPlacement(plan, address) ?? []))
    .map(({ address, box }) => ({ members: [address], box: inflate(box, ISLAND_PADDING * unit) }));
}

function getRoutes(plan: Plan, unit: number): MessageRoute[] {
  const routes: MessageRoute[] = [{ from: CLIENTS, to: DISPATCHER, curves: [plan.upload] }];
  const album = findPlacement(plan, RESULTS);
  for (const lane of plan.lanes) {
    routes.push({ from: DISPATCHER, to: lane.address, curves: getDispatchCurves(lane, plan, unit) });
    if (!plan.isWide && plan.columnCount === 1)
      routes.push({ from: lane.address, to: CLIENTS, curves: getReplyCurves(lane, plan, unit) });
    if (album !== undefined)
      routes.push({ from: lane.address, to: RESULTS, curves: getResultCurves(lane.box, album.box, plan, unit) });
  }
  const rejected = findPlacement(plan, REJECTED.address)?.box;
  if (rejected !== undefined) {
    const curve = getRejectionCurve(findPlacement(plan, DISPATCHER)!.body, rejected, plan.isWide, unit);
    routes.push({ from: DISPATCHER, to: CLIENTS, via: REJECTED.address, curves: [curve] });
  }
  return routes;
}

/** A card swings back around the labels above its pile, which would hide it. A dot drops to its tally. */
function getRejectionCurve(balancer: Box, pile: Box, isWide: boolean, unit: number): Curve {
  const from = getCentre(balancer);
  if (!isWide) return sCurve(from, { x: Math.min(from.x, getCentre(pile).x), y: pile.y + pile.height }, 'y');
  const to = { x: from.x, y: pile.y + pile.height - (CARD.height / 2) * unit };
  const x = from.x - REJECTION_SWING * unit;
  return [from, { x, y: balancer.y + balancer.height }, { x, y: to.y }, to];
}

const connect = (points: readonly Point[]): Curve[] => points.slice(1).map((to, i) => sCurve(points[i]!, to, 'x'));

/** The link to a later column runs between the rows of the earlier ones. */
function getDispatchCurves(lane: Placement, { port, laneArea, gapPx }: Plan, unit: number): Curve[] {
  const entrance = getLaneEntrance(lane, unit);
  if (entrance.x === laneArea.x) return connect([port, entrance]);
  const y = lane.box.y - gapPx / 2;
  return connect([port, { x: laneArea.x, y }, { x: entrance.x - COLUMN_GAP * unit, y }, entrance]);
}

/** Drawn only while it is faulty. It rises beside the lanes, clear of the labels around the load balancer. */
function getReplyCurves(lane: Placement, plan: Plan, unit: number): Curve[] {
  const entrance = getLaneEntrance(lane, unit);
  const { body } = findPlacement(plan, CLIENTS)!;
  const tip = { x: body.x + body.width, y: getCentre(body).y };
  const corner = { x: plan.port.x, y: body.y + body.height };
  return connect([entrance, corner, tip]);
}

/** The link from an earlier column runs between the rows of the later ones. A tally is reached from above. */
function getResultCurves(lane: Box, album: Box, { laneArea, gapPx, isWide }: Plan, unit: number): Curve[] {
  const exit = { x: lane.x + lane.width, y: getCentre(lane).y };
  const [nextColumnX, right] = [exit.x + COLUMN_GAP * unit, laneArea.x + laneArea.width];
  const y = lane.y + lane.height + gapPx / 2;
  const points = nextColumnX < right ? [exit, { x: nextColumnX, y }, { x: right, y }] : [exit];
  if (isWide) return connect([...points, { x: album.x, y: getCentre(album).y }]);
  const last = points.at(-1)!;
  const corner = { x: album.x + album.width, y: last.y };
  return [...connect(points), [last, corner, corner, { x: corner.x, y: album.y }]];
}
