import { bisectLeft, bisectRight } from 'd3-array';
import { clamp } from '#common/utils/math.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';
import type { Box } from '../../parts/box.ts';
import { fitText } from '../../parts/text.ts';
import { FONT, LINE, measure, type Sheet } from '../sheet.ts';
import type { MarkedAction } from './outcomeHistory.ts';

/* Each action is a vertical line through all charts. Its label is a flag on that line, or else a number with a key. */

export const ACTION_ROW_HEIGHT = LINE + 2;
const GAP = 4;
/** The search for the flags' places is exponential. */
const MAX_FLAGS = 6;
/** The share of the time axis over which a line of the key stays in view. */
const MIN_LINE_SHARE = 0.02;
const NUMBER_STYLE = { isStrong: true, tone: 'active' } as const;

type PlacedAction = MarkedAction & { readonly x: number };

/** Row 0 is the lowest. */
type Flag = PlacedAction & { readonly row: number; readonly left: number; readonly right: number };

/** Writes the part of the key that is about one of the cursor's times. */
type KeyWriter = (sheet: Sheet, index: number) => void;

const countRows = (band: Box): number => Math.round(band.height / ACTION_ROW_HEIGHT);
const getRowY = (band: Box, row: number): number => band.y + band.height - (row + 0.5) * ACTION_ROW_HEIGHT;

/** The labels go into `band`, and the lines end at `bottom`. Returns undefined if no key is needed. */
export function drawActionMarks(
  sheet: Sheet,
  actions: readonly PlacedAction[],
  band: Box,
  bottom: number,
  times: readonly Micros[],
): KeyWriter | undefined {
  function drawLine(x: number, top: number): void {
    sheet.rect({ x: x - 0.5, y: top, width: 1, height: bottom - top }, { fill: 'var(--state-active)', opacity: 0.35 });
    sheet.dot({ x, y: top }, 2, 'var(--state-active)');
  }
  const flags = actions.length <= MAX_FLAGS ? placeFlags(actions, band) : undefined;
  if (flags !== undefined) {
    for (const { label, x, left, row } of flags) {
      const [y, isLeft] = [getRowY(band, row), left < x];
      drawLine(x, y);
      sheet.write(label, { x: isLeft ? x - GAP : x + GAP, y }, { anchor: isLeft ? 'end' : 'start' });
    }
    return undefined;
  }
  for (const x of new Set(actions.map((action) => Math.round(action.x)))) drawLine(x, band.y + band.height + 1);
  writeNumbers(sheet, actions, band);
  return createKeyWriter(actions, band, times);
}

/** Finds by backtracking a place for every flag, at which it touches no other flag or line. */
function placeFlags(
  actions: readonly PlacedAction[],
  band: Box,
  placed: readonly Flag[] = [],
): readonly Flag[] | undefined {
  const action = actions[placed.length];
  if (action === undefined) return placed;
  const width = measure(action.label) + 2 * GAP;
  for (let row = 0; row < countRows(band); row++) {
    for (const left of [action.x, action.x - width]) {
      const flag = { ...action, row, left, right: left + width };
      const isInside = left >= band.x && flag.right <= band.x + band.width;
      if (!isInside || placed.some((other) => collide(flag, other))) continue;
      const all = placeFlags(actions, band, [...placed, flag]);
      if (all !== undefined) return all;
    }
  }
  return undefined;
}

function collide(a: Flag, b: Flag): boolean {
  if (a.row === b.row) return a.left < b.right && b.left < a.right;
  const [lower, upper] = a.row < b.row ? [a, b] : [b, a];
  return lower.left + 1 < upper.x && upper.x < lower.right - 1;
}

/** Numbers that would touch become a range: "3–5". */
function writeNumbers(sheet: Sheet, actions: readonly PlacedAction[], band: Box): void {
  function toRange(first: number, last: number) {
    const text = first === last ? `${first + 1}` : `${first + 1}–${last + 1}`;
    const half = measure(text, NUMBER_STYLE) / 2 + GAP;
    const x = clamp((actions[first]!.x + actions[last]!.x) / 2, band.x + half, band.x + band.width - half);
    return { first, text, x, left: x - half, right: x + half };
  }
  const ranges: ReturnType<typeof toRange>[] = [];
  for (const index of actions.keys()) {
    let range = toRange(index, index);
    while (ranges.length > 0 && ranges.at(-1)!.right > range.left) range = toRange(ranges.pop()!.first, index);
    ranges.push(range);
  }
  for (const { text, x } of ranges)
    sheet.write(text, { x, y: getRowY(band, 0) }, { ...NUMBER_STYLE, anchor: 'middle' });
}

/** The key wraps like text. If it has too many lines, it scrolls to the latest action before the moment. */
function createKeyWriter(actions: readonly PlacedAction[], band: Box, times: readonly Micros[]): KeyWriter {
  let [x, line] = [0, 0];
  const entries = actions.map(({ atMicros, label }, index) => {
    const number = String(index + 1);
    const indent = measure(number, NUMBER_STYLE) + GAP;
    const text = fitText([label], band.width - indent, FONT) ?? '';
    const width = indent + measure(text);
    if (x > 0 && x + width > band.width) [x, line] = [0, line + 1];
    const entry = { atMicros, number, text, indent, line, x: band.x + x };
    x += width + 2 * GAP;
    return entry;
  });
  const lineCount = countRows(band) - 1;
  const hiddenStarts = entries.filter((entry) => entry.line >= lineCount && entry.x === band.x);
  const scrollIndexes = spreadOut(
    hiddenStarts.map(({ atMicros }) => bisectLeft(times, atMicros)),
    times.length,
  );
  return (sheet, index) => {
    const lastLine = lineCount - 1 + bisectRight(scrollIndexes, index);
    for (const entry of entries) {
      const row = lastLine - entry.line + 1;
      if (row < 1 || row > lineCount) continue;
      const y = getRowY(band, row);
      sheet.write(entry.number, { x: entry.x, y }, NUMBER_STYLE);
      sheet.write(entry.text, { x: entry.x + entry.indent, y });
    }
  };
}

/** Moves ascending indexes below `count` apart, so that the cursor can reach each line of a burst of actions. */
function spreadOut(indexes: readonly number[], count: number): readonly number[] {
  const gap = Math.min(Math.max(1, Math.floor(count * MIN_LINE_SHARE)), count / (indexes.length + 1));
  const spread: number[] = [];
  for (const index of indexes) {
    const highest = count - 1 - (indexes.length - 1 - spread.length) * gap;
    spread.push(Math.min(highest, Math.max(index, (spread.at(-1) ?? 0) + gap)));
  }
  return spread;
}
