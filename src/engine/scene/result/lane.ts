import { greatest } from 'd3-array';
import { getTextColour } from '../painter.ts';
import { type Box, centredBox, getCentre, inflate, overlap, union } from '../parts/box.ts';
import type { ResultFact } from './fact.ts';
import { getLineColour, getOutlinedStyle, LINE, measure, type Sheet, type TextStyle } from './sheet.ts';
import {
  type Emphasis,
  getCardWidth,
  getPriority,
  isOrdinary,
  isPoint,
  type Overflow,
  type PlacedFact,
  POINT_SIZE,
} from './stacks.ts';

export type Lane = {
  readonly facts: readonly PlacedFact[];
  readonly overflows: readonly Overflow[];
  /** The lane's centre line. */
  readonly y: number;
  readonly barHeight: number;
  /** Where labels go that don't fit into their bars. */
  readonly labelRoom: 'beside' | 'above' | 'aboveAndBelow';
};

const MIN_BAR_WIDTH = 3;

const isBar = ({ shape, toMicros }: ResultFact) =>
  shape === 'solid' || shape === 'dashed' || shape === 'card' || (shape === undefined && toMicros !== undefined);

/** A harmful card stands out from the ordinary ones. */
const isFilled = ({ shape, tone }: ResultFact) =>
  shape === 'solid' || (shape === 'card' && (tone === 'duplicate' || tone === 'failed'));

/** From back to front. A fault covers what its process believes that it is doing. */
function getLayer({ fact, isTick }: PlacedFact): number {
  if (isPoint(fact)) return 4;
  if (fact.shape === 'card' && !isTick) return 3;
  if (fact.shape === 'dashed' || isTick) return 2;
  return isBar(fact) ? 1 : 0;
}

const HIGHLIGHT_MARGIN = 4;

/** A number or a symbol, such as a tick, fills a bar but doesn't explain it. */
const isWord = (text: string | undefined): text is string => text !== undefined && /[a-z]{2}/i.test(text);

/** A bracket is on the same side of the bars as its label. Both offsets are from the lane's centre line. */
const getBracketOffsets = ({ barHeight, labelRoom }: Lane) =>
  labelRoom === 'above'
    ? { tips: -barHeight / 2 + 1, line: -barHeight / 2 - 3 }
    : { tips: barHeight / 2 + 3, line: barHeight / 2 + 6 };

function getBox({ fact, left, right, slot, isTick }: PlacedFact, lane: Lane): Box {
  const { y, barHeight } = lane;
  const centre = { x: left, y: y + (slot?.down ?? 0) };
  if (isPoint(fact)) return centredBox(centre, POINT_SIZE, POINT_SIZE);
  if (fact.shape === 'card')
    return centredBox(centre, isTick ? MIN_BAR_WIDTH : getCardWidth(fact), slot?.height ?? barHeight);
  const height = isBar(fact) ? barHeight : POINT_SIZE;
  const down = fact.shape === 'bracket' ? getBracketOffsets(lane).tips + 1 : 0;
  const minWidth = fact.shape === 'solid' ? POINT_SIZE : MIN_BAR_WIDTH;
  return { x: left, y: y + down - height / 2, width: Math.max(minWidth, right - left - 1), height };
}

/** One highlight for each group of neighbouring facts. */
export function highlightFacts(sheet: Sheet, lane: Lane, highlighted: ReadonlySet<ResultFact>): void {
  const boxes: Box[] = [];
  for (const placed of lane.facts.filter(({ fact }) => highlighted.has(fact))) {
    const box = inflate(getBox(placed, lane), HIGHLIGHT_MARGIN);
    const previous = boxes.at(-1);
    if (previous !== undefined && overlap(inflate(previous, 6), box)) boxes[boxes.length - 1] = union(previous, box);
    else boxes.push(box);
  }
  for (const box of boxes) sheet.highlight(box);
}

export function drawShapes(sheet: Sheet, lane: Lane): void {
  const solidBars = lane.facts.filter(({ fact }) => fact.shape === 'solid');
  const drawn = new Set<string>();
  for (const placed of [...lane.facts].sort((a, b) => getLayer(a) - getLayer(b))) {
    const { fact, left, right } = placed;
    const { shape, tone } = fact;
    const y = lane.y + (placed.slot?.down ?? 0);
    // A long run has many facts for each pixel.
    const key = `${fact.kind} ${tone} ${y} ${placed.isTick} ${Math.round(left / 2)} ${Math.round(right / 2)}`;
    if (drawn.has(key)) continue;
    drawn.add(key);
    const colour = getLineColour(tone);
    const box = getBox(placed, lane);
    const at = (x: number, down = 0) => ({ x, y: y + down });
    if (isPoint(fact)) sheet.reserve(box);
    if (shape === 'cross') {
      for (const down of [-4, 4]) sheet.line([at(left - 4, down), at(left + 4, -down)], colour, { width: 2.6 });
    } else if (shape === 'line') {
      sheet.line([at(left), at(right)], colour, { width: tone === 'soft' ? 1.3 : 2 });
      if (tone !== 'soft') sheet.dot(at(left), 3, colour);
    } else if (shape === 'bracket') {
      const { tips, line } = getBracketOffsets(lane);
      sheet.line([at(left, tips), at(left, line), at(right, line), at(right, tips)], colour, { width: 1.3 });
    } else if (isPoint(fact)) {
      // Without a rim, a dot would vanish in a solid bar.
      if (solidBars.some((bar) => bar.left < left && left < bar.right)) sheet.dot(at(left), 5.5, 'var(--surface)');
      sheet.dot(at(left), 4, colour);
    } else if (isFilled(fact)) sheet.rect(box, { fill: getTextColour(tone), stroke: colour });
    else sheet.rect(box, getOutlinedStyle(tone), { isDashed: shape === 'dashed' });
  }
}

/** The widest part of a bar that no other shape covers. */
function getClearPart(placed: PlacedFact, lane: Lane): readonly [left: number, right: number] {
  let parts: (readonly [number, number])[] = [[placed.left, placed.right - 1]];
  const layer = getLayer(placed);
  const index = lane.facts.indexOf(placed);
  for (const [otherIndex, other] of lane.facts.entries()) {
    if ((getLayer(other) - layer || otherIndex - index) <= 0) continue;
    const { x, width } = getBox(other, lane);
    if (x >= placed.right || x + width <= placed.left) continue;
    parts = parts
      .flatMap(([left, right]) => [[left, Math.min(right, x)] as const, [Math.max(left, x + width), right] as const])
      .filter(([left, right]) => right > left);
  }
  return greatest(parts, ([left, right]) => right - left) ?? [placed.left, placed.left];
}

/** Writes into a bar what fits. Returns the label that it used. */
function writeInside(sheet: Sheet, placed: PlacedFact, lane: Lane): string | undefined {
  const { label, shortLabel, result, tone } = placed.fact;
  if (!isBar(placed.fact) || placed.isTick || lane.barHeight < LINE) return undefined;
  const isCard = placed.fact.shape === 'card';
  if (!isCard && placed.right - placed.left < POINT_SIZE) return undefined;
  const box = getBox(placed, lane);
  const [left, right] = isCard ? [box.x, box.x + box.width] : getClearPart(placed, lane);
  const style: TextStyle = { tone, isStrong: true, isInverse: isFilled(placed.fact), anchor: 'middle' };
  const fits = (text: string | undefined): text is string => text !== undefined && measure(text, style) <= right - left;
  const write = (text: string, down = 0, isStrong = true) =>
    sheet.write(text, { x: (left + right) / 2, y: box.y + box.height / 2 + down }, { ...style, isStrong });
  // A label such as "records" names a whole row of bars, and only their numbers tell them apart.
  const needsNumber = shortLabel !== undefined && /^\d+$/.test(shortLabel) && !label.includes(shortLabel);
  const name = (needsNumber ? [shortLabel] : [label, shortLabel]).find(fits);
  if (name === undefined) {
    if (fits(result)) write(result);
    return undefined;
  }
  const hasTwoLines = fits(result) && box.height >= 2 * LINE;
  if (hasTwoLines) write(result, LINE / 2, false);
  const inOneLine = [`${name}: ${result}`].find((text) => result !== undefined && fits(text)) ?? name;
  return (hasTwoLines ? write(name, -LINE / 2) : write(inOneLine)) ? name : undefined;
}

function writeOutside(sheet: Sheet, placed: PlacedFact, lane: Lane, texts: readonly string[], gap: number): boolean {
  const { fact, left, right } = placed;
  const offset = lane.barHeight / 2 + LINE / 2 + gap;
  const [above, below] = [lane.y - offset, lane.y + offset + (fact.shape === 'bracket' ? 6 : 1)];
  const heights = lane.labelRoom === 'above' ? [above] : fact.shape === 'bracket' ? [below] : [above, below];
  const style = { tone: fact.tone, isStrong: !isOrdinary(fact) };
  const box = getBox(placed, lane);
  if (lane.labelRoom === 'beside') {
    const writeAt = (text: string, at: number, anchor: 'start' | 'end') =>
      sheet.write(text, { x: at, y: lane.y }, { ...style, anchor });
    return texts.some((text) => writeAt(text, box.x + box.width + 2, 'start') || writeAt(text, box.x - 2, 'end'));
  }
  const getX = (text: string) => (fact.shape === 'line' ? left + measure(text, style) / 2 - 4 : (left + right) / 2);
  const writeAround = (text: string, ys: readonly number[]) =>
    ys.some((y) => sheet.writeNear(text, { x: getX(text), y }, style));
  if (fact.shape !== 'card' || placed.slot === undefined) return texts.some((text) => writeAround(text, heights));

  // Across a stack, a label would seem to name the card in between, so it stays on its own card's side, or beside it.
  const others = lane.facts
    .filter((other) => other.fact.shape === 'card' && other.fact.label !== fact.label && !other.isTick)
    .map((card) => getBox(card, lane));
  const { x, y } = getCentre(box);
  const isFree = (area: Box) => !others.some((card) => overlap(card, area));
  const ownSides = heights.filter((at) => isFree({ ...box, y: Math.min(y, at), height: Math.abs(y - at) }));
  const writeBeside = (text: string) => {
    const width = measure(text, style);
    const reach = (box.width + width) / 2 + HIGHLIGHT_MARGIN + 1;
    return [x + reach, x - reach].some(
      (at) =>
        isFree(centredBox({ x: at, y }, width, 1)) && sheet.write(text, { x: at, y }, { ...style, anchor: 'middle' }),
    );
  };
  return texts.some((text) => writeAround(text, ownSides) || writeBeside(text));
}

/** Writes a stack's note beside it, or above it if that would cover another card. */
function writeOverflows(sheet: Sheet, lane: Lane): void {
  const style = { tone: 'soft', isStrong: true, anchor: 'middle' } as const;
  const cards = lane.facts.filter(({ fact }) => fact.shape === 'card').map((card) => getBox(card, lane));
  for (const { text, left, right } of lane.overflows) {
    const width = measure(text, style);
    const reach = width / 2 + HIGHLIGHT_MARGIN + 1;
    const beside = [left - reach, right + reach].map((x) => ({ x, y: lane.y }));
    const free = beside.filter((at) => !cards.some((card) => overlap(card, centredBox(at, width, LINE))));
    if (free.some((at) => sheet.write(text, at, style)) || lane.labelRoom === 'beside') continue;
    sheet.writeNear(text, { x: left - width / 2, y: lane.y - (lane.barHeight + LINE) / 2 - 1 }, style);
  }
}

/**
 * Labels the facts of all lanes: the focus first, then the other highlighted facts, and ordinary facts last. Of a series
 * such as "term 2", "term 3", only the first in the drawing and the last in each lane get a label outside their bars.
 */
export function writeLabels(sheet: Sheet, lanes: readonly Lane[], emphasis: Emphasis): void {
  const { highlighted } = emphasis;
  const queue = lanes
    .flatMap((lane, index) => {
      const lastOfKind = new Map(lane.facts.map(({ fact }) => [fact.kind, fact]));
      return lane.facts.map((placed) => {
        const { fact } = placed;
        // The label of an ordinary fact is written once in a drawing, and any other once in a lane.
        const scope = isOrdinary(fact) && !highlighted.has(fact) ? 'all' : index;
        const series = isBar(fact) && /\d/.test(fact.label) ? fact.kind : undefined;
        return {
          lane,
          placed,
          fact,
          index,
          series,
          key: `${scope} ${fact.label}`,
          isLast: lastOfKind.get(fact.kind) === fact,
        };
      });
    })
    .sort((a, b) => getPriority(a.fact, emphasis) - getPriority(b.fact, emphasis));
  const written = new Set<string | undefined>();
  const numbered = new Set<ResultFact>();
  for (const { placed, lane, fact, key, series } of queue) {
    const label = writeInside(sheet, placed, lane);
    if (label !== undefined) numbered.add(fact);
    if (isWord(label)) written.add(key);
    if (label === fact.label) written.add(series);
  }
  for (const { placed, lane, fact } of queue)
    if (lane.labelRoom === 'beside' && isBar(fact)) sheet.reserve(getBox(placed, lane));
  for (const lane of lanes) writeOverflows(sheet, lane);
  const tried = new Set<string>();
  for (const { placed, lane, fact, index, key, series, isLast } of queue) {
    const isFollowUp = series !== undefined && written.has(series);
    const place = `${index} ${fact.label} ${Math.round(placed.left / 8)}`;
    if (written.has(key) || tried.has(place) || (isFollowUp && (!isLast || numbered.has(fact)))) continue;
    // Beside a bar that shows its number, "job 1" would read "1 job 1".
    if (lane.labelRoom === 'beside' && numbered.has(fact) && fact.label.replace(/^\w+ /, '') === fact.shortLabel)
      continue;
    tried.add(place);
    const short = isWord(fact.shortLabel) ? [fact.shortLabel] : [];
    const texts = isFollowUp && short.length > 0 ? short : [fact.label, ...short];
    // A label clears the outline of a highlighted bar, if there is room.
    const gaps = highlighted.has(fact) && isBar(fact) ? [HIGHLIGHT_MARGIN + 1, 1] : [1];
    if (gaps.some((gap) => writeOutside(sheet, placed, lane, texts, gap))) written.add(key).add(series);
  }
}
