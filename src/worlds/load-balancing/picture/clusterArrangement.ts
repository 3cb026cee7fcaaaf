import { formatCounted } from '#common/format/format.ts';
import { clamp } from '#common/utils/math.ts';
import { fitsFullText, place, placeOne, placeTallies, type TallyItem } from '#engine/scene/arranging.ts';
import { type Box, getCentre, type Point } from '#engine/scene/parts/box.ts';
import { type Arrangement, type Curve, group, type MessageRoute } from '#engine/scene/sceneDescription.ts';
import { clusterNode, PENDING_NOTE_HEIGHT, pendingPods } from '#engine/scene/shapes/cluster.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getAddressesOfKind } from '../../common/picture/sceneHelpers.ts';
import { CLIENTS, DISPATCHER, RESULTS } from '../model/protocol/index.ts';
import type { Distribution } from '../model/types.ts';
import { ALBUM } from './albumGaps.ts';
import { type Context, countCreatedPods, countDonePods, getNodeProps, getPendingProps } from './clusterProps.ts';

/** In layout units. Below `twoLines`, a node has no room to say how many CPUs are free. */
const ROW_STEP = { min: 24, twoLines: 44, max: 130 } as const;
const MIN_NODE_WIDTH = 110;
/** A node that is narrower than this can't name its pods. */
const COMFORTABLE_NODE_WIDTH = 280;
/** The space on both sides of a node, in which a cut link is drawn. */
const RAIL_WIDTH = 10;

const TALLIES: readonly TallyItem<Distribution>[] = [
  {
    address: CLIENTS,
    minWidth: 110,
    getTally: (context) => ({
      labels: [
        `clients: ${formatCounted(countCreatedPods(context), 'pod')} created`,
        `clients: ${formatCounted(countCreatedPods(context), 'pod')}`,
      ],
      tone: 'waiting',
    }),
  },
  {
    address: RESULTS,
    minWidth: 110,
    getTally: (context) => ({
      labels: [`${countDonePods(context)} done`],
      tone: 'waiting',
      pile: { latestJobId: ALBUM.getProps(context).top?.id },
    }),
  },
];

/** The height of each row, with its gap. The Pending pods take one row, and their note. */
const getRowStep = (area: Box, rowCount: number, unit: number): number =>
  Math.min(ROW_STEP.max, (area.height / unit - PENDING_NOTE_HEIGHT) / (rowCount + 1));

/** One column keeps all nodes below the Pending pod. More are used for as long as the rows are too low. */
function countColumns(nodeCount: number, area: Box, unit: number): number {
  let count = 1;
  for (; count < nodeCount; count++) {
    const step = getRowStep(area, Math.ceil(nodeCount / count), unit);
    const nextWidth = area.width / unit / (count + 1) - 2 * RAIL_WIDTH;
    const neededStep = nextWidth >= COMFORTABLE_NODE_WIDTH ? ROW_STEP.twoLines : ROW_STEP.min;
    if (step >= neededStep || nextWidth < MIN_NODE_WIDTH) break;
  }
  return count;
}

/** The Pending pods above the nodes. The clients and the finished pods are tallies below, if the nodes can spare the room. */
export function arrangeCluster({ view }: Context, whole: Box, unit: number): Arrangement<Distribution> {
  const addresses = getAddressesOfKind(view, 'worker');
  const rail = RAIL_WIDTH * unit;
  const inner = { ...whole, x: whole.x + rail, width: whole.width - 2 * rail };
  const tallies = placeTallies(TALLIES, inner, unit);
  const columnCount = countColumns(addresses.length, whole, unit);
  const rowCount = Math.ceil(addresses.length / columnCount);
  const hasTallies = getRowStep(tallies.rest, rowCount, unit) >= ROW_STEP.twoLines;
  const area = hasTallies ? tallies.rest : inner;
  const step = getRowStep(area, rowCount, unit) * unit;
  const gap = clamp(step / 8, 3 * unit, 12 * unit);
  const noteHeight = PENDING_NOTE_HEIGHT * unit;
  const top = area.y + (area.height - (rowCount + 1) * step - noteHeight) / 2;
  const pending = { ...area, y: top, height: step + noteHeight };
  const width = whole.width / columnCount - 2 * rail;
  const nodes = addresses.map((address, i) => {
    const x = area.x + Math.floor(i / rowCount) * (width + 2 * rail);
    const y = pending.y + pending.height + gap + (i % rowCount) * step;
    return place(address, { x, y, width, height: step - gap }, 'row');
  });
  return {
    groups: [
      placeOne(pendingPods, place(DISPATCHER, pending, 'row'), (context: Context) => ({
        ...getPendingProps(context),
        nodeWidthPx: width,
      })),
      { group: group(clusterNode, addresses, getNodeProps, 'cells'), placements: nodes },
      ...(hasTallies ? tallies.groups : []),
    ],
    links: [],
    routes: [
      ...nodes.flatMap(({ address, box }) => getNodeRoutes(address, box, pending, whole, rail)),
      { from: DISPATCHER, to: CLIENTS, curves: [bow(pending, getBottom(whole) - rail, pending.x, -rail)] },
    ].filter(({ to }) => hasTallies || to === DISPATCHER),
    isTight: true,
    hasFullText: fitsFullText(whole, unit),
    overflows: step < ROW_STEP.min * unit || width < MIN_NODE_WIDTH * unit,
  };
}

const getBottom = ({ y, height }: Box): number => y + height;

/** A curve from a box's side at `x`, past its neighbours, to the height `toY`. */
function bow(box: Box, toY: number, x: number, outwardsPx: number): Curve {
  const from: Point = { x, y: getCentre(box).y };
  const bentX = x + outwardsPx;
  return [from, { x: bentX, y: from.y }, { x: bentX, y: toY }, { x, y: toY }];
}

function getNodeRoutes(from: Address, box: Box, pending: Box, whole: Box, rail: number): MessageRoute[] {
  return [
    { from, to: DISPATCHER, curves: [bow(box, getCentre(pending).y, box.x, -rail)] },
    { from, to: CLIENTS, curves: [bow(box, getBottom(whole) - rail, box.x, -rail)] },
    { from, to: RESULTS, curves: [bow(box, getBottom(whole) - rail, box.x + box.width, rail)] },
  ];
}
