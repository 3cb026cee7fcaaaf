import { clamp } from '#common/utils/math.ts';
import { place, placeOne, placeTallies, type TallyItem } from '#engine/scene/arranging.ts';
import { type Box, centredBox, getCentre } from '#engine/scene/parts/box.ts';
import type { PlacedGroup } from '#engine/scene/sceneDescription.ts';
import { floor } from '#engine/scene/shapes/floor.ts';
import { pile } from '#engine/scene/shapes/pile.ts';
import { album, tray } from '#engine/scene/shapes/shelf.ts';
import { RESULT_STORE } from '../../common/model/addresses.ts';
import { toAlbumTally } from '../../common/picture/album.ts';
import { MAX_FAILURES } from '../model/protocol/constants.ts';
import { getTopics } from '../model/queries.ts';
import type { Streams } from '../model/types.ts';
import type { Context } from './consumerProps.ts';
import { getAlbumProps, getDeadLetterProps, getFloorProps, getPileProps, getTotals } from './recordProps.ts';

/* Where records end up: the album, the dead letters and the floor. Lengths are in layout units. */

const GAP = 8;
const ALBUM_ROW_HEIGHT = 48;
const SIDE_SHELF_HEIGHT = 80;
const SIDE_SHELF_WIDTH = 140;
const PILE = { width: 88, height: 104 };

type Shelf = TallyItem<Streams> & { readonly placeIn: (box: Box, isInColumn: boolean) => PlacedGroup<Streams> };

/** The scenarios that are about what the album holds, or in which order. */
const ALBUM_PRESETS = [
  'commit-first',
  'commit-after',
  'idempotent-consumer',
  'one-transaction',
  'zombie',
  'storage-checks-offsets',
  'finer-key',
  'retry-topic',
];

const ALBUM_PILE: Shelf = {
  address: RESULT_STORE,
  minWidth: 164,
  placeIn: (box) => placeOne(pile, place(RESULT_STORE, box, 'pile'), getPileProps),
  getTally: (context) => toAlbumTally(getPileProps(context)),
};

const ALBUM: Shelf = {
  ...ALBUM_PILE,
  placeIn: (box, isInColumn) => placeOne(album, place(RESULT_STORE, box, isInColumn ? 'grid' : 'row'), getAlbumProps),
};

const DEAD_LETTERS: Shelf = {
  address: 'dead-letters',
  minWidth: 110,
  placeIn: (box) => placeOne(tray, place(DEAD_LETTERS.address, box, 'tray'), getDeadLetterProps),
  getTally(context) {
    const { count, tone, jobs } = getDeadLetterProps(context);
    return {
      labels: [`dead letters: ${count}`, `dead letters ${count}`],
      tone,
      pile: { latestJobId: jobs.at(-1)?.id },
    };
  },
};

const FLOOR: Shelf = {
  address: 'floor',
  minWidth: 110,
  placeIn: (box) => placeOne(floor, place(FLOOR.address, box, 'low'), getFloorProps),
  getTally(context) {
    const { label, count, jobs } = getFloorProps(context);
    return { labels: [label], tone: count > 0 ? 'failed' : undefined, pile: { latestJobId: jobs.at(-1)?.id } };
  },
};

/** The album, and then the dead letters and the floor if a record can get there. */
export function getShelves(context: Context): Shelf[] {
  const { view } = context;
  const { commit, retentionMs, poisonItems, poisonFailures, onFailure } = view.parameters;
  const fate = poisonItems.length === 0 ? undefined : onFailure;
  const outlastsRetries = poisonFailures === 0 || poisonFailures >= MAX_FAILURES;
  const hasDeadLetters =
    fate === 'deadLetter' || (fate === 'retryTopic' && outlastsRetries) || getTopics(view).deadLetters.size > 0;
  const canLose = commit === 'before' || commit === 'background' || retentionMs > 0 || fate === 'skip';
  const hasFloor = canLose || getTotals(context).tracker.lost.size > 0;
  const results = ALBUM_PRESETS.includes(context.preset ?? '') ? ALBUM : ALBUM_PILE;
  return [results, ...(hasDeadLetters ? [DEAD_LETTERS] : []), ...(hasFloor ? [FLOOR] : [])];
}

/** The first shelves, as many as have found a place. `rest` is the area that they leave. */
type PlacedShelves = { readonly groups: readonly PlacedGroup<Streams>[]; readonly rest: Box };

/** The album at the right, with as many of the other shelves below it as fit. `albumWidth` is in layout units. */
export function placeShelfColumn(
  shelves: readonly Shelf[],
  area: Box,
  albumWidth: number,
  unit: number,
): PlacedShelves {
  const step = (SIDE_SHELF_HEIGHT + GAP) * unit;
  const length = clamp(Math.floor((area.height - PILE.height * unit) / step), 0, shelves.length - 1);
  const isPile = shelves[0] === ALBUM_PILE;
  const pileColumnWidth = length > 0 ? SIDE_SHELF_WIDTH : PILE.width;
  const width = (isPile ? pileColumnWidth : albumWidth) * unit;
  const box = { ...area, x: area.x + area.width - width, width, height: area.height - length * step };
  const top = box.y + box.height + GAP * unit;
  const boxes = [
    isPile ? centredBox(getCentre(box), PILE.width * unit, Math.min(box.height, PILE.height * unit)) : box,
    ...Array.from({ length }, (_, i) => ({ ...box, y: top + i * step, height: SIDE_SHELF_HEIGHT * unit })),
  ];
  return {
    groups: boxes.map((own, i) => shelves[i]!.placeIn(own, true)),
    rest: { ...area, width: area.width - width },
  };
}

/** The height that the rest of the picture keeps before records get any, and before tallies do. In pixels. */
type RowNeeds = { readonly neededHeight: number; readonly minHeight: number };

/** The album at the bottom right, with one more shelf next to it, or else a line of tallies, as far as they fit. */
export function placeShelfRow(
  shelves: readonly Shelf[],
  area: Box,
  { neededHeight, minHeight }: RowNeeds,
  unit: number,
): PlacedShelves {
  const [results, other] = shelves;
  const isPile = results === ALBUM_PILE;
  const getRest = (rowHeight: number): Box => ({ ...area, height: area.height - (rowHeight + GAP) * unit });
  const hasSide = other !== undefined && getRest(SIDE_SHELF_HEIGHT).height >= 1.4 * neededHeight;
  const rowHeight = hasSide ? SIDE_SHELF_HEIGHT : ALBUM_ROW_HEIGHT;
  const rest = getRest(rowHeight);
  const row = { ...area, y: area.y + rest.height + GAP * unit, height: rowHeight * unit };
  if (hasSide) {
    const width = isPile ? area.width - (PILE.width + GAP) * unit : Math.min(150 * unit, 0.42 * area.width);
    const inset = width + GAP * unit;
    const albumBox = { ...row, x: row.x + inset, width: row.width - inset };
    return { groups: [results!.placeIn(albumBox, false), other.placeIn({ ...row, width }, false)], rest };
  }
  if (!isPile && rest.height >= neededHeight) return { groups: [results!.placeIn(row, false)], rest };
  const tallies = placeTallies(shelves.toReversed(), area, unit);
  return tallies.rest.height >= minHeight ? tallies : { groups: [], rest: area };
}
