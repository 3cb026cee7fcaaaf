import { formatExactMs } from '#common/format/duration.ts';
import {
  fitsFullText,
  getCutOffFaults,
  place,
  placeOne,
  placeTallies,
  type TallyItem,
} from '#engine/scene/arranging.ts';
import { sCurve } from '#engine/scene/edges.ts';
import { type Box, getCentre, type Point } from '#engine/scene/parts/box.ts';
import { type Arrangement, group, type MessageRoute, type Placement } from '#engine/scene/sceneDescription.ts';
import { type ConsumerProps, consumer } from '#engine/scene/shapes/consumerGroup.ts';
import { leaseCards } from '#engine/scene/shapes/leaseCards.ts';
import { getHeadingY, getMaxShardsHeight, getShardRows, shards } from '#engine/scene/shapes/shards.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../common/model/addresses.ts';
import { getAddressesOfKind } from '../../common/picture/sceneHelpers.ts';
import { usesLeases } from '../model/parameters.ts';
import { COORDINATOR } from '../model/protocol/constants.ts';
import type { Streams, View } from '../model/types.ts';
import { alongRail, getShownPartitions, MAX_PARTITION_ROWS, PRODUCER, placeConsumers } from './arrangement.ts';
import { type Context, getConsumerProps } from './consumerProps.ts';
import { getLeaseCardProps, getShardsProps } from './leaseProps.ts';
import { getTotals } from './recordProps.ts';
import { getShelves } from './shelves.ts';

/** The widths of the columns and gaps, in layout units. The shards get the rest. */
const COLUMNS = [
  { minWidth: 840, inlet: 20, lease: 200, outlet: 52, consumer: 172, rail: 8 },
  { minWidth: 620, inlet: 12, lease: 130, outlet: 32, consumer: 156, rail: 8 },
  { minWidth: 420, inlet: 8, lease: 122, outlet: 18, consumer: 100, rail: 4 },
  { minWidth: 340, inlet: 5, lease: 104, outlet: 16, consumer: 84, rail: 4 },
  { minWidth: 0, inlet: 4, lease: 88, outlet: 12, consumer: 84, rail: 2 },
] as const;

const MIN_WIDE_CONSUMER = 148;
const MIN_SHARDS_WIDTH = 110;
/** The least height of a shard or a consumer, and the height that they keep before the tallies get any. */
const ROW_HEIGHT = { min: 21, beforeTallies: 26 } as const;
/** A consumer with its note. */
const MAX_CONSUMER_HEIGHT = 110;

/** More partitions are drawn as tiles, which name their lease themselves. */
export const hasLeaseCards = ({ parameters }: View): boolean =>
  usesLeases(parameters) && parameters.partitions <= MAX_PARTITION_ROWS;

/** Shards → their leases → consumers. The uploads and the results are tallies below. */
export function arrangeLeases(context: Context, whole: Box, unit: number): Arrangement<Streams> {
  const widths = COLUMNS.find(({ minWidth }) => whole.width >= minWidth * unit)!;
  const partitions = getShownPartitions(context.view);
  const addresses = getAddressesOfKind(context.view, 'consumer');
  // One more row stands for the headings.
  const rowCount = Math.max(partitions.length, addresses.length) + 1;
  const tallies = placeTallies(listTallies(context), whole, unit);
  const hasTallies = tallies.rest.height >= rowCount * ROW_HEIGHT.beforeTallies * unit;
  const area = hasTallies ? tallies.rest : whole;

  const consumersX = area.x + area.width - (widths.consumer + widths.rail) * unit;
  const leasesX = consumersX - (widths.outlet + widths.lease) * unit;
  const height = Math.min(area.height, getMaxShardsHeight(partitions.length, unit));
  const y = area.y + (area.height - height) / 2;
  const shardsBox = { x: area.x, y, width: leasesX - widths.inlet * unit - area.x, height };
  const leasesBox = { x: leasesX, y, width: widths.lease * unit, height };
  const cards = getShardRows(leasesBox, partitions.length, unit);
  const column = getConsumerColumn(addresses.length, cards, area, unit);
  const members = placeConsumers(
    addresses,
    { ...column, x: consumersX, width: widths.consumer * unit },
    widths.consumer >= MIN_WIDE_CONSUMER,
    unit,
  );
  const ports = new Map(members.map((member) => [member.address, getPort(member)]));
  const heading = { x: leasesX + leasesBox.width, y: getHeadingY(leasesBox, unit) };
  // A cut link to the broker passes below the lease cards.
  const belowLeases = { x: heading.x, y: y + height + 3 * unit };
  const shardsCorner = { x: shardsBox.x + shardsBox.width, y: belowLeases.y };
  const album = { x: area.x + area.width, y: area.y + area.height + 8 * unit };

  return {
    groups: [
      placeOne(shards, place(BROKER, shardsBox, 'wide'), (now: Context) => ({
        shards: getShardsProps(now, partitions),
      })),
      placeOne(leaseCards, place(COORDINATOR, leasesBox, 'wide'), (now: Context) => ({
        title: [
          `lease store, expiry ${formatExactMs(now.view.parameters.sessionTimeoutMs)}`,
          `leases, expiry ${formatExactMs(now.view.parameters.sessionTimeoutMs)}`,
          'lease store',
          'leases',
        ],
        leases: partitions.map((partition) => getLeaseCardProps(partition, now, ports)),
        inletPx: widths.inlet * unit,
      })),
      { group: group(consumer, addresses, getLeaseHolderProps, 'cells'), placements: members },
      ...(hasTallies ? tallies.groups : []),
    ],
    links: [],
    routes: members.flatMap((member): MessageRoute[] => {
      const { address: from, body } = member;
      const port = getPort(member);
      return [
        ...cards.map((card, i) => ({
          from,
          to: BROKER,
          via: String(partitions[i]),
          curves: [sCurve(port, { x: heading.x, y: getCentre(card).y }, 'x')],
        })),
        { from, to: BROKER, curves: [sCurve(port, belowLeases, 'x'), sCurve(belowLeases, shardsCorner, 'x')] },
        { from, to: COORDINATOR, curves: [sCurve(port, heading, 'x')] },
        ...(hasTallies ? [{ from, to: RESULT_STORE, curves: alongRail(body, album) }] : []),
      ];
    }),
    isTight: true,
    hasFullText: fitsFullText(whole, unit),
    overflows: area.height < rowCount * ROW_HEIGHT.min * unit || shardsBox.width < MIN_SHARDS_WIDTH * unit,
  };
}

const getPort = ({ body }: Placement): Point => ({ x: body.x, y: getCentre(body).y });

/** The consumers are level with the lease cards, and use the rest of the area only if they need it. */
function getConsumerColumn(count: number, cards: readonly Box[], area: Box, unit: number): Pick<Box, 'y' | 'height'> {
  const { y } = cards[0]!;
  const height = cards.at(-1)!.y + cards.at(-1)!.height - y;
  return count * MAX_CONSUMER_HEIGHT * unit <= height ? { y, height } : area;
}

function getLeaseHolderProps(address: Address, context: Context): ConsumerProps {
  const props = getConsumerProps(address, context);
  // A tag would cover its note.
  const [cutOff] = context.view.process(address)!.status === 'up' ? getCutOffFaults(address, context.view) : [];
  return { ...props, labels: cutOff?.labels ?? props.labels, job: props.job && { ...props.job, isUnnumbered: true } };
}

const UPLOADS: TallyItem<Streams> = {
  address: PRODUCER,
  minWidth: 100,
  getTally: (context) => ({
    labels: [`producer: ${getTotals(context).counts.arrivals}`],
    tone: 'waiting',
  }),
};

function listTallies(context: Context): readonly TallyItem<Streams>[] {
  const [album, ...others] = getShelves(context);
  return [UPLOADS, ...others, album!];
}
