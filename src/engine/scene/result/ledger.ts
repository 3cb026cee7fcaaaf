import { formatDuration } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { clamp, sumBy } from '#common/utils/math.ts';
import { capitalize, formatList } from '#common/utils/text.ts';
import { getTextColour } from '../painter.ts';
import { type Box, centredBox, inflate, type Point } from '../parts/box.ts';
import { fitText, splitWords } from '../parts/text.ts';
import type { ResultFact } from './fact.ts';
import {
  describeFact,
  type FormInput,
  getFooterHeight,
  getPanelBoxes,
  NAME_STYLE,
  writeAtFooterEnd,
  writeFooter,
} from './form.ts';
import { type FactSelection, isBackground, isTotal, keepCheapest } from './selection.ts';
import { FONT, getLineColour, getOutlinedStyle, LINE, measure, type Sheet } from './sheet.ts';

const MAX_ROWS = 7;
const MAX_COLUMNS = 3;
/** Two lines of text, and the gap to the next card. */
const ROW_HEIGHT = { min: 2 * LINE + 5, max: 52 } as const;
const CARD_HEIGHT = { min: 2 * LINE + 1, max: 38 } as const;
const PREFERRED_CARD_GAP = 9;
/** A divider's height, as a share of a card's row. */
const DIVIDER_SHARE = 0.55;
const HEADER_HEIGHT = 19;
const NUMBER_WIDTH = 16;
const BADGE_WIDTH = 12;
const PADDING = 6;
const COLUMN_GAP = 10;
const TITLE_CENTRE_Y = 8;
/** How far a column's background and a card's highlight extend beyond them. */
const COLUMN_OUTSET = 2;
const HIGHLIGHT_OUTSET = 3.5;
/** Two lines hold less than twice the text of one, because they break between words. */
const TWO_LINE_CAPACITY = 1.8;
/** The focus is the fact that the picture explains. A row after it counts as this many times as far away as one before it. */
const AFTER_FOCUS_WEIGHT = 2;

/**
 * A row with a `column` is drawn as a card in that column. Any other row is a divider across the whole table.
 * `actor` is the process or job that the card is about, and is empty if the column's title already names it.
 */
type Row = { readonly fact: ResultFact; readonly column: string | undefined; readonly actor: string };

type Table = Readonly<{ rows: readonly Row[]; columns: readonly string[]; box: Box; bodyHeight: number }>;

const getRowShare = ({ column }: Row) => (column === undefined ? DIVIDER_SHARE : 1);

/** A numbered list in columns, for stories in which the order matters and the durations don't. Returns its lines as plain text. */
export function drawLedger(input: FormInput): string[] {
  const boxes = getPanelBoxes(input.sheet, input.box, input.runs);
  return input.runs.flatMap((run, index) => [
    ...(run.label !== undefined && input.runs.length > 1 ? [run.label] : []),
    ...drawPanel(input, run, boxes[index]!),
  ]);
}

function toRow(fact: ResultFact, { world }: FormInput): Row {
  if (isBackground(fact)) return { fact, column: undefined, actor: '' };
  const name =
    fact.process === undefined ? `${world.jobNoun ?? 'job'} ${fact.job}` : world.getProcessName(fact.process);
  const column = fact.column ?? name;
  return { fact, column, actor: column === name ? '' : name };
}

function drawPanel(input: FormInput, selection: FactSelection, box: Box): string[] {
  const all = selection.facts.filter((fact) => !isTotal(fact)).map((fact) => toRow(fact, input));
  // A violation's note shares the footer with the count of the rows that are left out.
  const noteCount = selection.violation === undefined ? 0 : 1;
  const getBodyHeight = (shown: readonly Row[]) =>
    box.height - HEADER_HEIGHT - getFooterHeight(input.runs, all.length - shown.length + noteCount);
  const fits = (shown: readonly Row[]) =>
    sumBy(shown, getRowShare) * ROW_HEIGHT.min <= getBodyHeight(shown) && getColumns(shown).length <= MAX_COLUMNS;
  let rows = keepNearestRows(all, MAX_ROWS, selection);
  while (rows.length > 1 && !fits(rows)) rows = keepNearestRows(all, rows.length - 1, selection);

  const footer = rows.length < all.length ? [`and ${formatCounted(all.length - rows.length, 'more event')}`] : [];
  const notes = describeViolation(rows, selection);
  for (const note of notes) writeAtFooterEnd(input, box, note, { tone: 'failed', isStrong: true });
  writeFooter(input, box, footer);

  let columns = getColumns(all);
  if (columns.length > MAX_COLUMNS) columns = columns.filter((column) => getColumns(rows).includes(column));
  const table = { rows, columns, box, bodyHeight: getBodyHeight(rows) };
  for (const column of columns) drawColumn(input.sheet, column, getColumnBox(table, column));
  drawRows(input, table, selection);
  const describe = (row: Row) =>
    describeRow(row) + (isViolating(row, selection) ? ` (${selection.violation!.label})` : '');
  return [...rows.map(describe), ...notes, ...footer];
}

const isViolating = ({ fact: { entryId } }: Row, { violation }: FactSelection): boolean =>
  entryId !== undefined && (violation?.entryIds.includes(entryId) ?? false);

/** "Not linearizable: 3 and 4". If any of those cards is left out, it gives the time instead of their numbers. */
function describeViolation(rows: readonly Row[], selection: FactSelection): string[] {
  const { violation } = selection;
  if (violation === undefined) return [];
  const cards = rows.filter(({ column }) => column !== undefined);
  const numbers = cards.flatMap((row, index) => (isViolating(row, selection) ? String(index + 1) : []));
  const label = capitalize(violation.label);
  if (numbers.length < violation.entryIds.length) return [`${label} at ${formatDuration(violation.toMicros)}`];
  return [`${label}: ${formatList(numbers)}`];
}

/** The columns share the width to the right of the cards' numbers. */
function getColumnBox({ columns, box, bodyHeight }: Table, column: string): Box {
  const width = (box.width - NUMBER_WIDTH + COLUMN_GAP) / columns.length - COLUMN_GAP;
  const x = box.x + NUMBER_WIDTH + columns.indexOf(column) * (width + COLUMN_GAP);
  return { x, y: box.y, width, height: HEADER_HEIGHT + bodyHeight };
}

function drawColumn(sheet: Sheet, name: string, box: Box): void {
  sheet.rect(inflate(box, COLUMN_OUTSET), { fill: 'var(--surface-sunken)', opacity: 0.45 });
  const title = fitText([name], box.width, NAME_STYLE.size, true) ?? '';
  sheet.write(title, { x: box.x + box.width / 2, y: box.y + TITLE_CENTRE_Y }, { ...NAME_STYLE, anchor: 'middle' });
}

function drawRows({ sheet, isDecided }: FormInput, table: Table, selection: FactSelection): void {
  const { rows, box, bodyHeight } = table;
  // While the run plays, rows keep their places as more arrive.
  const rowCount = Math.max(sumBy(rows, getRowShare), isDecided ? 1 : MAX_ROWS);
  const rowHeight = clamp(bodyHeight / rowCount, ROW_HEIGHT.min, ROW_HEIGHT.max);
  const cardHeight = clamp(rowHeight - PREFERRED_CARD_GAP, CARD_HEIGHT.min, CARD_HEIGHT.max);
  let top = box.y + HEADER_HEIGHT;
  let cardNumber = 0;
  for (const row of rows) {
    const height = rowHeight * getRowShare(row);
    const y = top + height / 2;
    top += height;
    const isHighlighted = selection.highlighted.has(row.fact);
    if (row.column === undefined) drawDivider(sheet, row.fact, box, y, isHighlighted);
    else {
      const card = { ...getColumnBox(table, row.column), y: y - cardHeight / 2, height: cardHeight };
      if (isHighlighted) sheet.highlight(inflate(card, HIGHLIGHT_OUTSET));
      writeCardNumber(sheet, ++cardNumber, { x: box.x, y }, isViolating(row, selection));
      drawCard(sheet, row, card);
    }
  }
}

/** The number of a card that is part of a violation stands on a badge. */
function writeCardNumber(sheet: Sheet, number: number, at: Point, hasBadge: boolean): void {
  const text = String(number);
  const centre = { ...at, x: at.x + measure(text, { isStrong: true }) / 2 };
  if (hasBadge) sheet.rect(centredBox(centre, BADGE_WIDTH, LINE + 2), { fill: getTextColour('failed') });
  sheet.write(text, at, { tone: 'soft', isStrong: true, isInverse: hasBadge });
}

const describeRow = ({ fact, column, actor }: Row): string =>
  [column && `${column}:`, actor, describeFact(fact)].filter(Boolean).join(' ');

const getColumns = (rows: readonly Row[]) => [...new Set(rows.flatMap(({ column }) => column ?? []))];

/**
 * The rows nearest to the focus, preferring those that led up to it. Repeats come last, so that a button that was
 * pressed many times doesn't push the rest of the story out.
 */
function keepNearestRows(rows: readonly Row[], count: number, { focus }: FactSelection): Row[] {
  const found = rows.findIndex(({ fact }) => fact === focus);
  const focusIndex = found < 0 ? rows.length - 1 : found;
  const getDistance = (index: number) =>
    index <= focusIndex ? focusIndex - index : AFTER_FOCUS_WEIGHT * (index - focusIndex);
  const getKey = ({ fact }: Row) => `${fact.kind} ${fact.process} ${fact.tone}`;
  const nearest = new Map<string, number>();
  for (const [index, row] of rows.entries())
    nearest.set(getKey(row), Math.min(getDistance(index), nearest.get(getKey(row)) ?? Infinity));
  // Greater than any distance.
  const repeatPenalty = AFTER_FOCUS_WEIGHT * rows.length;
  return keepCheapest(rows, count, (row, index) => {
    const isRepeat = getDistance(index) > nearest.get(getKey(row))!;
    return getDistance(index) + (isRepeat ? repeatPenalty : 0);
  });
}

function drawDivider(sheet: Sheet, { label, tone }: ResultFact, box: Box, y: number, isHighlighted: boolean): void {
  const text = fitText([label], box.width - 4 * PADDING, FONT, true) ?? '';
  const centre = box.x + (box.width + NUMBER_WIDTH) / 2;
  const halfWidth = measure(text, { isStrong: true }) / 2 + PADDING;
  const labelBox = { x: centre - halfWidth, y: y - LINE / 2, width: 2 * halfWidth, height: LINE };
  if (isHighlighted) sheet.highlight(labelBox);
  const drawDashes = (fromX: number, toX: number) => {
    const ends = [fromX, toX].map((x) => ({ x, y }));
    sheet.line(ends, getLineColour(tone), { width: 1.3, isDashed: true });
  };
  drawDashes(box.x + NUMBER_WIDTH, centre - halfWidth);
  drawDashes(centre + halfWidth, box.x + box.width);
  sheet.write(text, { x: centre, y }, { tone, isStrong: true, anchor: 'middle' });
}

/** Breaks after the last word that fits, but keeps at least one word in the first line. */
function breakLine(text: string, width: number): [first: string, second: string] {
  const words = splitWords(text);
  let count = words.length;
  while (count > 1 && measure(words.slice(0, count).join(' ')) > width) count--;
  return [words.slice(0, count).join(' '), words.slice(count).join(' ')];
}

/** The result follows the text if there is room, and else stands in a second line. */
function drawCard(sheet: Sheet, { fact, actor }: Row, card: Box): void {
  const { label, shortLabel = label, result = '', tone } = fact;
  sheet.rect(card, getOutlinedStyle(tone));
  const left = card.x + PADDING;
  const width = card.width - 2 * PADDING;
  const y = card.y + card.height / 2;
  const fullText = `${actor} ${label}`.trim();
  const shortText = `${actor} ${shortLabel}`.trim();
  const resultStyle = { isStrong: true, anchor: 'end', ...(tone !== 'waiting' && { tone }) } as const;
  const resultWidth = result === '' ? 0 : measure(result, resultStyle) + PADDING;
  const writeResult = (at: number) =>
    sheet.write(fitText([result], width, FONT, true) ?? '', { x: left + width, y: at }, resultStyle);
  if (measure(fullText) + resultWidth <= width) {
    sheet.write(fullText, { x: left, y });
    writeResult(y);
    return;
  }
  const fitsTwoLines = measure(fullText) + resultWidth <= TWO_LINE_CAPACITY * width;
  const [first, second] = breakLine(fitsTwoLines ? fullText : shortText, width);
  writeResult(y + LINE / 2);
  sheet.write(fitText([first], width, FONT) ?? '', { x: left, y: y - LINE / 2 });
  sheet.write(fitText([second], width - resultWidth, FONT) ?? '', { x: left, y: y + LINE / 2 });
}
