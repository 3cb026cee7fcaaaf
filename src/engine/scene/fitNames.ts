import { getMarkBounds } from './markBounds.ts';
import { type Box, contains } from './parts/box.ts';
import { estimateNumberWidth, estimateTextWidth } from './parts/text.ts';
import type { Mark } from './scene.ts';

/* Shapes are laid out for our own short words. An author's name takes the room that its neighbours leave. */

/** The texts that have a shortened name, each with the function that words it for a width. */
export type ShortenedTexts = ReadonlyMap<Mark, (widthPx: number) => string | undefined>;

const ANCHOR_SHARES: { readonly [anchor: string]: number } = { start: 0, middle: 0.5, end: 1 };

function getTextBox({ attributes: { className, x, y, fontSize, fontWeight, textAnchor }, text = '' }: Mark): Box {
  const px = Number(fontSize);
  const width =
    className === 'number' ? estimateNumberWidth(text, px) : estimateTextWidth(text, px, Number(fontWeight) >= 600);
  return {
    x: Number(x) - width * ANCHOR_SHARES[String(textAnchor)]!,
    y: Number(y) - 0.75 * px,
    width,
    height: 0.8 * px,
  };
}

const isOpenGroup = ({ marks, attributes }: Mark): boolean => marks !== undefined && attributes.transform === undefined;

const flatten = (marks: readonly Mark[]): readonly Mark[] =>
  marks.flatMap((mark) => (isOpenGroup(mark) ? flatten(mark.marks!) : mark));

/** How wide a text may be within `bounds` and its frames, without touching another mark. */
function findRoom(text: Mark, others: readonly Mark[], bounds: Box, gap: number, shortened: ShortenedTexts): number {
  const own = getTextBox(text);
  const centre = { x: own.x + own.width / 2, y: own.y + own.height / 2, width: 0, height: 0 };
  let [left, right] = [bounds.x - gap, bounds.x + bounds.width + gap];
  for (const other of others) {
    const box = other.tag === 'text' ? getTextBox(other) : getMarkBounds(other);
    if (other === text || box === undefined || box.y > own.y + own.height || box.y + box.height < own.y) continue;
    const end = box.x + box.width;
    // Two names share the room between them.
    const share = shortened.has(other) ? 0.5 : 0;
    if (contains(box, centre)) [left, right] = [Math.max(left, box.x), Math.min(right, end)];
    else if (end < centre.x) left = Math.max(left, end + share * (own.x - end));
    else if (box.x > centre.x) right = Math.min(right, box.x - share * (box.x - own.x - own.width));
  }
  const x = Number(text.attributes.x);
  const share = ANCHOR_SHARES[String(text.attributes.textAnchor)]!;
  return Math.min(
    share > 0 ? (x - left - gap) / share : Infinity,
    share < 1 ? (right - gap - x) / (1 - share) : Infinity,
  );
}

/** Spells out an object's shortened names, as far as its box has room. */
export function fitNames(marks: readonly Mark[], shortened: ShortenedTexts, bounds: Box, gap: number): readonly Mark[] {
  if (shortened.size === 0) return marks;
  const all = flatten(marks);
  const fit = (mark: Mark): Mark => {
    if (isOpenGroup(mark)) return { ...mark, marks: mark.marks!.map(fit) };
    const room = shortened.has(mark) ? findRoom(mark, all, bounds, gap, shortened) : 0;
    const text = room > 0 && room > getTextBox(mark).width ? shortened.get(mark)!(room) : undefined;
    return text === undefined ? mark : { ...mark, text };
  };
  return marks.map(fit);
}
