import { estimateTextWidth } from '#engine/scene/parts/text.ts';

/** `Chart.module.css` has the same sizes. */
export const LABEL_FONT_PX = { row: 14, column: 12 };
const PADDING = 6;
const BADGE_PADDING = 10;

const MAX_CAUSES = 2;
/** Room is kept for this count, so that no state moves while the counts grow. */
const RESERVED_BADGE = '999×';

export type LabelRoom = { readonly maxLength: number; readonly maxLines: number };

/** The lines that a text and its badge take when wrapped at spaces. Infinity if a word is longer than a line. */
function countLines(text: string, badge: string, maxLength: number, fontPx: number): number {
  const widths = text.split(' ').map((word) => estimateTextWidth(word, fontPx));
  if (badge !== '') widths.push(estimateTextWidth(badge, fontPx, true) + BADGE_PADDING);
  const space = estimateTextWidth(' ', fontPx);
  const lineWidth = maxLength - PADDING;
  let lines = 1;
  let used = -space;
  for (const width of widths) {
    if (width > lineWidth) return Number.POSITIVE_INFINITY;
    if (used + space + width > lineWidth) [lines, used] = [lines + 1, width];
    else used += space + width;
  }
  return lines;
}

const withOthers = (text: string, count: number) => (count > 0 ? `${text} (+${count})` : text);

/** The lines that an arrow's label needs in a column, whichever of its causes it names. */
export function countNeededLines(causes: readonly string[], maxLength: number): number {
  const texts = causes.map((cause) => withOthers(cause, causes.length - 1));
  return Math.max(1, ...texts.map((text) => countLines(text, RESERVED_BADGE, maxLength, LABEL_FONT_PX.column)));
}

/** Names up to two causes, as far as there is room. "(+2)" counts the others. `badge` follows on the same line. */
export function formatCauses(
  causes: readonly string[],
  { maxLength, maxLines }: LabelRoom,
  direction: keyof typeof LABEL_FONT_PX,
  badge: string,
): string {
  const fits = (text: string) => countLines(text, badge, maxLength, LABEL_FONT_PX[direction]) <= maxLines;
  const join = (count: number) => withOthers(causes.slice(0, count).join(' or '), causes.length - count);
  if (fits(join(MAX_CAUSES))) return join(MAX_CAUSES);
  if (direction === 'row' || fits(join(1))) return join(1);
  // A rare cause or a huge count can exceed the room that a column has kept.
  const words = join(1).split(' ');
  const shortened = words.map((_, count) => `${words.slice(0, count).join(' ')}…`);
  return shortened.findLast(fits) ?? '…';
}
