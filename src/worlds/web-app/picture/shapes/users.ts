import { clamp, round1 } from '#common/utils/math.ts';
import { keepsBody } from '#engine/scene/bodies.ts';
import { OPAQUE } from '#engine/scene/masks.ts';
import { centredBox, getCentre, inflate } from '#engine/scene/parts/box.ts';
import type { Curve } from '#engine/scene/sceneDescription.ts';
import { drawPeople } from '#engine/scene/shapes/people.ts';
import { getRowStyle, splitBox, trimBox, trimTop } from '#engine/scene/shapes/rowParts.ts';
import type { RouteHealth } from '../condition.ts';
import { type CardProps, drawFrame, getHeadlineHeight, getInside, LINE_HEIGHT, writeHeadline } from './card.ts';
import { defineShape, writeLine, writeName } from './text.ts';

/* The users, what works for them, and their retries. */

/** In em. */
const PEOPLE_HEIGHT = { min: 1.4, max: 4 } as const;

export const usersShape = defineShape<CardProps>(({ headline, figures }, { box }, painter) => {
  const em = painter.fontSize();
  const look = drawFrame(box, headline, painter);
  const inside = { ...getInside(box, painter), x: box.x + em / 3, width: box.width - (2 * em) / 3 };
  const line = { ...inside, height: LINE_HEIGHT * em };
  writeName(['users'], line, { anchor: 'middle', em: 1.15 }, painter);
  const noteLine = { ...line, y: inside.y + inside.height - line.height };
  const isStrong = headline?.notes !== undefined;
  const noteStyle = { anchor: 'middle', isStrong, tone: isStrong ? undefined : 'soft' } as const;
  writeLine(headline?.notes ?? figures, noteLine, noteStyle, painter);
  const middle = { ...trimTop(inside, line.height), height: inside.height - 2 * line.height };
  const hasFaultSign = !keepsBody(painter.fault);
  const roomPx = middle.height - (hasFaultSign ? PEOPLE_HEIGHT.min * em : 0);
  const height = headline && roomPx >= line.height ? getHeadlineHeight(headline, roomPx, painter) : 0;
  if (headline && height > 0) writeHeadline(headline, trimTop(middle, middle.height - height), look, 'middle', painter);
  const above = { ...middle, height: middle.height - height };
  const sign = centredBox(getCentre(above), above.width, Math.min(above.height, PEOPLE_HEIGHT.max * em));
  if (hasFaultSign) painter.signSlot = sign;
  else if (sign.height >= PEOPLE_HEIGHT.min * em) drawPeople(inflate(sign, -em / 8), painter);
});

export type RoutesProps = readonly { readonly label: string; readonly health: RouteHealth }[];

const HEALTH_TONES = { works: 'working', shaky: 'suspect', down: 'failed' } as const;

/** Says whether each kind of request works: in rows, or side by side in a low box. */
export const routesShape = defineShape<RoutesProps>((routes, { box }, painter) => {
  const { unit } = painter;
  const em = painter.fontSize();
  const isLow = box.height < 4 * em;
  for (const [i, cell] of splitBox(box, routes.length, isLow ? 'x' : 'y', em / 3).entries()) {
    const { label, health } = routes[i]!;
    const tone = HEALTH_TONES[health];
    painter.box(cell, health === 'works' ? { fill: 'var(--container)' } : getRowStyle({ tone }, unit), 7);
    if (isLow) {
      const [top, bottom] = splitBox(inflate(cell, -2 * unit), 2, 'y', 0);
      writeLine([label], top!, { anchor: 'middle' }, painter);
      writeLine(
        [health],
        bottom!,
        { anchor: 'middle', tone, isStrong: true, em: bottom!.height / LINE_HEIGHT / em },
        painter,
      );
      continue;
    }
    const line = trimBox(cell, em / 2, em / 2);
    const style = { isStrong: true, em: clamp(line.width / (7.4 * em), 1, 1.35) };
    writeLine([label], line, style, painter);
    writeLine([health], line, { ...style, tone, anchor: 'end' }, painter);
  }
});

export type RetriesProps = {
  readonly perSecond: number;
  /** From the users to the load balancer. It ends straight down. */
  readonly curve: Curve;
  /** The path passes behind the label. */
  readonly hasPlate: boolean;
};

/** In layout units. It's widest at `fullRate` retries per second. */
const ARROW = { minWidth: 2.5, maxWidth: 9, fullRate: 32, head: 5 } as const;

/** The retries' own path. Its box holds the label. */
export const retriesShape = defineShape<RetriesProps>(({ perSecond, curve, hasPlate }, { box }, painter) => {
  if (perSecond === 0) return;
  const scale = painter.fontSize() / 14;
  const width = scale * (ARROW.minWidth + (ARROW.maxWidth - ARROW.minWidth) * Math.min(1, perSecond / ARROW.fullRate));
  const head = ARROW.head * scale + 0.6 * width;
  const [start, first, second, tip] = curve;
  const [from, ...rest] = [start, first, second, { ...tip, y: tip.y - head }].map(
    ({ x, y }) => `${round1(x)} ${round1(y)}`,
  );
  const colour = 'var(--state-failed)';
  painter.path(`M${from}C${rest.join(' ')}`, { fill: 'none', stroke: colour, strokeWidth: round1(width) });
  const [side, length] = [round1(head), round1(1.2 * head)];
  painter.path(`M${round1(tip.x)} ${round1(tip.y)}l${-side} ${-length}h${2 * side}z`, { fill: colour });
  const style = {
    tone: 'failed',
    isStrong: true,
    anchor: 'middle',
    em: box.height / 2.3 / painter.fontSize(),
  } as const;
  if (hasPlate) painter.box(box, { ...OPAQUE, fill: 'var(--surface)' }, 4);
  const [top, bottom] = splitBox(box, 2, 'y', 0);
  writeLine([`+${perSecond}/s`], top!, style, painter);
  writeLine(['retries'], bottom!, style, painter);
});
