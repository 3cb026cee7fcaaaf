import { getElbowRoute, place } from '#engine/scene/arranging.ts';
import { sCurve } from '#engine/scene/edges.ts';
import { distribute } from '#engine/scene/layout.ts';
import { type Box, centredBox, contains, getCentre, inflate } from '#engine/scene/parts/box.ts';
import type {
  Arrangement,
  LayoutGroup,
  LengthRange,
  MessageRoute,
  PlacedGroup,
  Placement,
} from '#engine/scene/sceneDescription.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { WorkQueue } from '../model/types.ts';

/*
 * A phone's picture has the same four rows at every height: the producer and the dead letters, the queue, the workers,
 * and where jobs end. Labels are inside the shapes, and links between the rows. Lengths are in layout units.
 */

type Group = LayoutGroup<WorkQueue>;

export type PhoneParts = {
  readonly producer: Group;
  readonly deadLetters: Group | undefined;
  readonly queue: Group;
  readonly workers: Group;
  /** The bottom row, from left to right. Each gets its shape's last size. */
  readonly ends: readonly Group[];
  readonly links: readonly (readonly [Address, Address])[];
  readonly cutOff: readonly Address[];
};

const TOP_HEIGHT: LengthRange = [18, 52];
const ROW_GAPS: readonly LengthRange[] = [
  [4, 16],
  [10, 56],
  [10, 60],
];
const PRODUCER = { width: 88, height: 34, reach: 42 } as const;
const DEAD_LETTERS = { share: 0.54, reach: 14 } as const;
const WORKER_GAP: LengthRange = [3, 12];
const END_GAP: LengthRange = [5, 14];
/** Room for the frame around a pool. */
const POOL_MARGIN = 8;
/** Between rows that are closer, jobs travel as dots. */
const MIN_CARD_GAP = 28;
export const MAX_WORKERS_IN_ROW = 8;

const getSize = ({ shape }: Group) => shape.sizes.at(-1)!;

export function arrangeForPhone(parts: PhoneParts, area: Box, unit: number): Arrangement<WorkQueue> {
  const heights = [TOP_HEIGHT, getSize(parts.queue).height, getWorkersHeight(parts.workers), getEndsHeight(parts.ends)];
  const [top, queueRow, workerRow, endRow] = distribute(area.height / unit, heights, ROW_GAPS).map(
    ({ at, length }) => ({ ...area, y: area.y + at * unit, height: length * unit }),
  ) as [Box, Box, Box, Box];
  function placeSingle(group: Group, box: Box): PlacedGroup<WorkQueue> {
    const { name } = getSize(group);
    return { group, placements: [place(group.members[0]!, box, name, group.shape.getBody?.(box, name, unit, 'y'))] };
  }
  const producerBox = centredBox(getCentre(top), PRODUCER.width * unit, Math.min(top.height, PRODUCER.height * unit));
  const producer = placeSingle(parts.producer, { ...producerBox, x: top.x });
  const trayWidth = DEAD_LETTERS.share * top.width;
  const tray =
    parts.deadLetters && placeSingle(parts.deadLetters, { ...top, x: top.x + top.width - trayWidth, width: trayWidth });
  const queue = placeSingle(parts.queue, queueRow);
  const workers = placeWorkers(parts.workers, workerRow, unit);
  const endWidths = parts.ends.map((end) => getSize(end).width);
  const ends = splitRow(endRow, endWidths, END_GAP, unit).map((box, i) => placeSingle(parts.ends[i]!, box));
  const groups = [producer, queue, ...(tray ? [tray] : []), { group: parts.workers, placements: workers }, ...ends];
  const placements = groups.flatMap((placed) => placed.placements);
  const broker = queue.placements[0]!;
  const stores = ends
    .flatMap((end) => end.placements)
    .filter(({ address }) => parts.links.some(([, to]) => to === address));
  return {
    groups,
    links: parts.links,
    routes: [
      getElbowRoute(producer.placements[0]!, broker, PRODUCER.reach * unit),
      ...(tray ? [getElbowRoute(tray.placements[0]!, broker, -DEAD_LETTERS.reach * unit)] : []),
      ...(parts.workers.isPool ? [] : getStoreRoutes(workers, stores)),
    ],
    islands: placements
      .filter(({ address }) => parts.cutOff.includes(address))
      .map(({ address, box }) => ({ members: [address], box: inflate(box, WORKER_GAP[0] * unit) })),
    axis: 'y',
    isTight: workerRow.y - queueRow.y - queueRow.height < MIN_CARD_GAP * unit,
    overflows: !placements.every(({ box }) => contains(area, box, 1)),
  };
}

const countRows = ({ members }: Group): number => Math.max(1, Math.ceil(members.length / MAX_WORKERS_IN_ROW));

function getWorkersHeight(workers: Group): LengthRange {
  const rowCount = countRows(workers);
  const [min, max] = getSize(workers).height;
  const spacing = (rowCount - 1) * WORKER_GAP[0] + (workers.isPool ? POOL_MARGIN : 0);
  return [rowCount * min + spacing, rowCount * max + spacing];
}

function getEndsHeight(ends: readonly Group[]): LengthRange {
  const heights = ends.map((end) => getSize(end).height);
  return [Math.max(...heights.map(([min]) => min)), Math.max(...heights.map(([, max]) => max))];
}

const splitRow = (row: Box, widths: readonly LengthRange[], gap: LengthRange, unit: number): Box[] =>
  distribute(
    row.width / unit,
    widths,
    widths.slice(1).map(() => gap),
  ).map(({ at, length }) => ({ ...row, x: row.x + at * unit, width: length * unit }));

function placeWorkers(workers: Group, row: Box, unit: number): Placement[] {
  const { name, width } = getSize(workers);
  const margin = workers.isPool ? POOL_MARGIN * unit : 0;
  const inside = centredBox(getCentre(row), row.width - 2 * margin, row.height - margin);
  const rowCount = countRows(workers);
  const length = Math.ceil(workers.members.length / rowCount);
  const gap = WORKER_GAP[0] * unit;
  const step = (inside.height + gap) / rowCount;
  const columns = splitRow(
    inside,
    Array.from({ length }, () => width),
    WORKER_GAP,
    unit,
  );
  return workers.members.map((address, i) =>
    place(address, { ...columns[i % length]!, y: inside.y + Math.floor(i / length) * step, height: step - gap }, name),
  );
}

/** Each link has a port of its own at both ends, so that it can be followed and cut. */
function getStoreRoutes(workers: readonly Placement[], stores: readonly Placement[]): MessageRoute[] {
  const getPortX = ({ x, width }: Box, index: number, count: number) => x + (width * (index + 0.5)) / count;
  return workers.flatMap(({ address, body }, i) =>
    stores.map((store, j) => {
      const from = { x: getPortX(body, j, stores.length), y: body.y + body.height };
      const to = { x: getPortX(store.body, i, workers.length), y: store.body.y };
      return { from: address, to: store.address, curves: [sCurve(from, to, 'y')] };
    }),
  );
}
