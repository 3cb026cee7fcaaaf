import { clamp, sum } from '#common/utils/math.ts';
import { type Box, centredBox, getCentre } from '#engine/scene/parts/box.ts';
import { splitBox, trimBox, trimTop } from '#engine/scene/shapes/rowParts.ts';

/* Divides the stage between the apps and the stores. All lengths are in layout units. */

export type Needs = Readonly<{
  /** The length of each app's program. */
  programs: readonly number[];
  /** The index of the app that the scenario is about. On a phone, its program is the last to be cut. */
  subject: number | undefined;
  /** How many lines each app gets, if there is room, before the subject gets more. */
  minLines: number;
  tables: number;
  /** The stores besides the database: none, the album, or the queue and the album. */
  sideStores: number;
  /** Two copies, or the database and the results, stand side by side. A column is too narrow for that. */
  hasWideStores: boolean;
  /** The result store's share of the width, where the picture is about its contents. */
  resultShare: number | undefined;
}>;

export type FloorPlan = Readonly<{
  kind: 'rows' | 'columns' | 'stack';
  apps: readonly Box[];
  /** The database first. */
  stores: readonly Box[];
}>;

const ROWS_NEED = { width: 880, height: 300, appWidth: 400 };
/** A narrower picture is a stack, with a phone's text. */
export const MIN_COLUMNS_WIDTH = 500;
const MAX_APP_WIDTH = 800;
const MAX_COUNTER_WIDTH = 760;
/** A box of this height has room only for its heading. */
const HEADING_HEIGHT = 22;
const APP_HEADING_HEIGHT = 28;
const GAP = 6;
/** At its lowest, the database still lists four accesses. */
const PHONE = { heading: 22.5, line: 16.3, minStores: 93, maxStores: 130, sideWidth: 88 };

/** The gaps in a stack take a share of its spare height, so that messages show on their links. */
const STACK_GAP = { min: 5, max: 30, share: 0.3 };

/** Enough of a stack's width for a queued job with its session token. */
const QUEUE_SHARE = 0.24;

const getMinDatabaseHeight = ({ tables }: Needs): number => Math.max(76, 22 + 19 * tables);

export const isTooSmall = ({ apps, stores }: FloorPlan, needs: Needs): boolean =>
  apps.some(({ width, height }) => width < 290 || height < HEADING_HEIGHT - 1) ||
  stores[0]!.height < getMinDatabaseHeight(needs);

const getPhoneAppHeight = (lines: number): number => PHONE.heading + PHONE.line * lines;

/** Whether a phone shows only a part of some program. */
export const hidesLines = ({ kind, apps }: FloorPlan, { programs }: Needs): boolean =>
  kind === 'stack' && apps.some(({ height }, i) => height < getPhoneAppHeight(programs[i]!));

/** SQL needs width, so apps stand side by side only where each gets enough. */
export function getFloorPlan(area: Box, needs: Needs): FloorPlan {
  const { width, height, appWidth } = ROWS_NEED;
  if (area.width >= Math.max(width, needs.programs.length * appWidth) && area.height >= height)
    return planRows(area, needs);
  return area.width >= MIN_COLUMNS_WIDTH && !needs.hasWideStores ? planColumns(area, needs) : planStack(area, needs);
}

const limit = (box: Box, width: number, height = box.height): Box =>
  centredBox(getCentre(box), Math.min(box.width, width), Math.min(box.height, height));

const getFullAppHeight = (lines: number): number => 46 + 29 * lines;

/** The apps above, the stores below. */
function planRows(whole: Box, { programs, sideStores, hasWideStores, resultShare }: Needs): FloorPlan {
  const [apps, lines] = [programs.length, Math.max(...programs)];
  const area = limit(whole, whole.width, Math.max(560, 0.76 * whole.height));
  const height = Math.min(getFullAppHeight(lines), 0.43 * area.height);
  const below = trimTop(area, height + 0.1 * area.height);
  const sideWidth = resultShare ? resultShare * area.width : sideStores * (area.width > 1_100 ? 230 : 176);
  return {
    kind: 'rows',
    apps: splitBox(limit({ ...area, height }, apps * MAX_APP_WIDTH), apps, 'x', 3 * GAP),
    stores: [
      sideStores === 0 ? limit(below, (hasWideStores ? 1.5 : 1) * MAX_COUNTER_WIDTH) : trimBox(below, 0, sideWidth),
      ...splitBox(trimBox(below, below.width - sideWidth + 3 * GAP), sideStores, 'x', 3 * GAP),
    ],
  };
}

/** The apps at the left, the stores at the right. */
function planColumns(area: Box, { programs, sideStores }: Needs): FloorPlan {
  const width = Math.max(0.55 * area.width, Math.min(370, area.width - 214));
  const right = trimBox(area, width + 0.04 * area.width);
  const isHigh = area.height >= 300;
  const gap = isHigh ? 10 : GAP;
  const queueAndAlbum = isHigh ? [area.height >= 380 ? 82 : 52, 48] : [HEADING_HEIGHT, HEADING_HEIGHT];
  const stores = [right];
  for (const height of queueAndAlbum.slice(2 - sideStores).reverse()) {
    const rest = stores.shift()!;
    stores.unshift({ ...rest, height: rest.height - height - gap }, trimTop(rest, rest.height - height));
  }
  return { kind: 'columns', apps: stackApps({ ...area, width }, programs, gap), stores };
}

/** Each app gets a heading, and a share of the remaining height that follows the length of its program. */
function stackApps(column: Box, programs: readonly number[], gap: number): Box[] {
  const available = column.height - (programs.length - 1) * gap;
  const heading = Math.min(APP_HEADING_HEIGHT, available / programs.length);
  const lineHeight = (available - programs.length * heading) / sum(programs);
  const heights = programs.map((lines) => heading + lines * lineHeight);
  return heights.map((height, i) => {
    const slot = { ...column, y: column.y + sum(heights.slice(0, i)) + i * gap, height };
    return limit(slot, column.width, getFullAppHeight(programs[i]!));
  });
}

/** Each app gets its first lines if there are enough, then the subject its whole program, and then the others the rest in turn. */
function shareLines({ programs, subject, minLines }: Needs, budget: number): number[] {
  if (budget < programs.length) return programs.map((_, app) => (app === subject ? Math.max(0, budget) : 0));
  const shown = programs.map((length) => Math.min(length, minLines, Math.floor(budget / programs.length)));
  if (subject !== undefined) shown[subject] = Math.min(programs[subject]!, shown[subject]! + budget - sum(shown));
  for (let line = 2; line <= Math.max(...programs); line++)
    for (const [app, length] of programs.entries())
      if (app !== subject && line <= length && sum(shown) < budget) shown[app] = Math.max(shown[app]!, line);
  return shown;
}

function getAppHeights(available: number, wantedByStores: number, needs: Needs): number[] {
  const { programs } = needs;
  const spare = (available - wantedByStores - sum(programs.map(getPhoneAppHeight))) / programs.length;
  if (spare >= 0) return programs.map((lines) => Math.min(getPhoneAppHeight(lines) + spare, 30 + 22 * lines));
  // An app gets whole lines, and the stores the rest.
  const isCramped = available < PHONE.minStores + programs.length * getPhoneAppHeight(1);
  const minStores =
    needs.sideStores === 1 || (isCramped && needs.subject !== undefined)
      ? getMinDatabaseHeight(needs)
      : PHONE.minStores;
  const budget = Math.floor((available - minStores - programs.length * PHONE.heading) / PHONE.line);
  return shareLines(needs, budget).map(getPhoneAppHeight);
}

/** A phone: every app has the full width, and the stores lie before the last one. */
function planStack(area: Box, needs: Needs): FloorPlan {
  const { programs, sideStores, hasWideStores, resultShare = QUEUE_SHARE } = needs;
  const apps = programs.length;
  const spare = area.height - sum(programs.map(getPhoneAppHeight)) - PHONE.minStores;
  const gap = clamp((STACK_GAP.share * spare) / apps, STACK_GAP.min, STACK_GAP.max);
  const available = area.height - apps * gap;
  const heights = getAppHeights(available, clamp(0.36 * area.height, PHONE.minStores, PHONE.maxStores), needs);
  const getTop = (app: number) => area.y + sum(heights.slice(0, app)) + app * gap;
  const above = Math.max(1, apps - 1);
  const middle = { ...area, y: getTop(above), height: available - sum(heights) };
  const sideWidth = hasWideStores ? resultShare * middle.width : PHONE.sideWidth;
  const side = trimBox(middle, middle.width - sideWidth);
  const albumHeight = middle.height >= 124 ? 48 : HEADING_HEIGHT;
  const queueAndAlbum = [
    { ...side, height: side.height - albumHeight - GAP },
    trimTop(side, side.height - albumHeight),
  ];
  return {
    kind: 'stack',
    apps: heights.map((height, i) => ({ ...area, y: getTop(i) + (i < above ? 0 : middle.height + gap), height })),
    stores:
      sideStores === 0
        ? [middle]
        : [trimBox(middle, 0, side.width + GAP), ...(sideStores === 1 ? [side] : queueAndAlbum)],
  };
}
