/*
 * Estimates text widths without a DOM. The widths are Inter's, rounded up, so text that fits here also fits on the
 * page, including in similar fallback fonts.
 */

/** Advance width of a digit in the monospace font (JetBrains Mono), in em. */
const DIGIT_EM = 0.6;

const NARROW = "iljtfrI.,:;|!'’()[]· ";
/** Digits are tabular: they all have the same width. */
const DIGITS = '0123456789';
const EXTRA_WIDE = 'mwM%@—';
const WIDE = '×ABCDEFGHJKLNOPQRSTUVXYZ';

/** For the letters that an author's names may have. */
function estimateOtherEm(char: string): number {
  if (/[\p{Cf}\p{Mn}]/u.test(char)) return 0;
  if (/\p{Emoji_Presentation}/u.test(char)) return 1.3;
  if (/[\u2e80-\ud7ff\uff00-\uff60]/.test(char)) return 1;
  return /\p{L}/u.test(char) ? 0.74 : 0.61;
}

/** An upper bound on the text's width in pixels. `strong` means font weight 600. */
export function estimateTextWidth(text: string, sizePx: number, strong = false): number {
  let em = 0;
  for (const char of text) {
    if (NARROW.includes(char)) em += char === ' ' ? 0.29 : 0.4;
    else if (DIGITS.includes(char)) em += 0.66;
    else if (char === 'W') em += 0.99;
    else if (EXTRA_WIDE.includes(char)) em += 0.92;
    else if (WIDE.includes(char)) em += 0.74;
    else em += char < '\u0400' ? 0.61 : estimateOtherEm(char);
  }
  return em * sizePx * (strong ? 1.06 : 1);
}

/** The width in pixels of a number in the monospace font. */
export function estimateNumberWidth(text: string, sizePx: number): number {
  return text.length * DIGIT_EM * sizePx;
}

const UNIT = String.raw`(?:[µm]?s|min|h|\w+/s)\b`;
/** A whole number with its unit, or any other character. */
const UNBREAKABLE = new RegExp(String.raw`\d+(?:[.,]\d+)*(?:\s${UNIT}|/s|[%×])?|.`, 'gu');
const WORD = new RegExp(String.raw`(?:\d ${UNIT}|[^ ])+`, 'g');

/** Splits a text where a line may break: at its spaces, except between a number and its unit. */
export const splitWords = (text: string): string[] => text.match(WORD) ?? [];

/**
 * Returns the first candidate that fits in `widthPx`, or else the last one truncated with an ellipsis. Pass the longest
 * candidate first. Returns undefined if not even one character fits. A number and its unit are never cut.
 */
export function fitText(
  candidates: readonly string[],
  widthPx: number,
  sizePx: number,
  strong = false,
): string | undefined {
  for (const candidate of candidates) if (estimateTextWidth(candidate, sizePx, strong) <= widthPx) return candidate;
  const parts = candidates.at(-1)?.match(UNBREAKABLE) ?? [];
  for (let count = parts.length - 1; count > 0; count--) {
    const rest = parts.slice(0, count).join('').trimEnd();
    if (estimateTextWidth(`${rest}…`, sizePx, strong) <= widthPx) return `${rest}…`;
  }
  return undefined;
}
