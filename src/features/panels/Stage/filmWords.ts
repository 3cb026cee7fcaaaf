import type { SessionState } from '../../../playback/types.ts';
import type { Size } from '../../../scene/parts/box.ts';
import { clockWords } from '../clockWords.ts';
import type { Resolve } from './paint.ts';

type Brush = CanvasRenderingContext2D;

/** A remark, taken into lines. */
export type Caption = readonly string[];

/** The strip with the time. */
export const FOOT_PX = 26;
const MARGIN_PX = 16;
const LINE_PX = 23;
const PADDING_PX = 9;

const fontOf = (resolve: Resolve) => `550 17px ${resolve('var(--font-words)')}`;

export const heightOf = (caption: Caption | undefined): number =>
  caption === undefined ? 0 : caption.length * LINE_PX + 2 * PADDING_PX;

/** Breaks a sentence where the next word would leave the picture. */
export function captionOf(brush: Brush, text: string, width: number, resolve: Resolve): Caption {
  brush.font = fontOf(resolve);
  const lines: string[] = [];
  for (const word of text.split(/\s+/)) {
    const longer = lines.length === 0 ? word : `${lines.at(-1)} ${word}`;
    const isRoom = brush.measureText(longer).width <= width - 2 * MARGIN_PX;
    if (lines.length === 0 || !isRoom) lines.push(word);
    else lines[lines.length - 1] = longer;
  }
  return lines;
}

/** Below the stage: what is said, the time, and where it comes from. */
export function drawFoot(
  brush: Brush,
  { width, height }: Size,
  { viewMicros, speed }: Pick<SessionState, 'viewMicros' | 'speed'>,
  caption: Caption | undefined,
  resolve: Resolve,
): void {
  const top = height - FOOT_PX;
  if (caption !== undefined) {
    const above = heightOf(caption);
    brush.fillStyle = resolve('var(--ink)');
    brush.fillRect(0, top - above, width, above);
    brush.fillStyle = resolve('var(--surface)');
    brush.font = fontOf(resolve);
    brush.textAlign = 'left';
    for (const [place, line] of caption.entries())
      brush.fillText(line, MARGIN_PX, top - above + PADDING_PX + 17 + place * LINE_PX);
  }
  brush.fillStyle = resolve('var(--surface-sunk)');
  brush.fillRect(0, top, width, FOOT_PX);
  brush.fillStyle = resolve('var(--ink-soft)');
  brush.font = `500 13px ${resolve('var(--font-numbers)')}`;
  brush.textAlign = 'left';
  brush.fillText(clockWords(viewMicros, speed), MARGIN_PX, height - 8.5);
  brush.font = `600 13px ${resolve('var(--font-words)')}`;
  brush.textAlign = 'right';
  brush.fillText('Lockstep', width - MARGIN_PX, height - 8.5);
}
