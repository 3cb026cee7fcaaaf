import { round1 } from '#common/utils/math.ts';
import { getStrokeColour, getTextColour, type Painter } from '../painter.ts';
import { type Box, getCentre } from '../parts/box.ts';
import { type Label, trimBox } from './rowParts.ts';

/** A filled pill on a row. Its icon is a line around the origin, within 18 × 14 units, and can stand without a text. */
export type Badge = Label &
  Readonly<{
    hue: number;
    /** In a narrow row, its text displaces the row's label. */
    isProminent?: boolean;
    icon?: Readonly<{ d: string; meaning: string }>;
  }>;

export const EYE_ICON = 'M-7 0Q0 -9 7 0Q0 9 -7 0ZM-1.2 0a1.2 1.2 0 1 0 2.4 0a1.2 1.2 0 1 0 -2.4 0';
export const NO_ENTRY_ICON = 'M-5.5 0a5.5 5.5 0 1 0 11 0a5.5 5.5 0 1 0 -11 0M-3.8 3.8L3.8 -3.8';

const ICON_WIDTH = 20;
const TEXT_PADDING = 8;
const INK = 'var(--surface)';

/** Draws a badge at the end of a box, and returns the rest. It shortens its text to leave `reservedPx` free. */
export function drawBadge({ texts, tone, hue, icon }: Badge, box: Box, reservedPx: number, painter: Painter): Box {
  const { unit } = painter;
  const iconWidth = icon ? ICON_WIDTH * unit : 0;
  const fitting = painter.findFitting(texts, box.width - reservedPx - iconWidth - (TEXT_PADDING + 2) * unit);
  const text = fitting ?? (icon ? undefined : texts.at(-1));
  const width = iconWidth + (text ? painter.measureTightly(text) + TEXT_PADDING * unit : 0);
  if (width > box.width) return box;
  const height = Math.min(box.height - 3 * unit, 1.6 * painter.fontSize());
  const { y } = getCentre(box);
  const pill = { x: box.x + box.width - width, y: y - height / 2, width, height };
  const colour = tone ? getTextColour(tone) : getStrokeColour(hue);
  painter.box(pill, { fill: colour }, 5);
  if (text)
    painter.text(getCentre(trimBox(pill, iconWidth, icon ? 3 * unit : 0)), text, {
      anchor: 'middle',
      isStrong: true,
      ink: INK,
    });
  if (icon) {
    const x = pill.x + iconWidth / 2 + (text ? 2 * unit : 0);
    const transform = `translate(${round1(x)} ${round1(y)}) scale(${round1(unit)})`;
    painter.group(icon.meaning, { transform }, () =>
      painter.path(icon.d, { fill: 'none', stroke: INK, strokeWidth: 1.5 }),
    );
    painter.explain({ label: icon.meaning, symbol: { kind: 'path', d: icon.d, colour }, rank: 3 });
  }
  return trimBox(box, 0, width + 2 * unit);
}
