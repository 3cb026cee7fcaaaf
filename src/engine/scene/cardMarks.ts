import { round1 } from '#common/utils/math.ts';
import type { Point } from './parts/box.ts';
import type { CardPainter } from './photoCard.ts';

/* A failed attempt and poison differ in shape, colour and place, because only one of them is the job's own fault. */

/** In layout units. */
export const FAILURE_TAB = { height: 13, step: 11, padding: 2, corner: 3 } as const;
/** More crosses don't fit on a card. The last one then becomes a plus. */
const MAX_CROSSES = 4;

/** Path data, relative to the symbol's centre. */
const CROSS = 'm-3 -3l6 6m0 -6l-6 6';
const PLUS = 'm-4 0h8m-4 -4v8';
const DISC = 'M-10 0a10 10 0 0 0 20 0a10 10 0 0 0 -20 0';
const SKULL = 'M-6.5 -1a6.5 6 0 0 1 13 0q0 3 -2.7 4v4h-7.6v-4q-2.7 -1 -2.7 -4Z';
const EYES = 'M-4.7 -0.7a2 2 0 0 0 4 0a2 2 0 0 0 -4 0M0.7 -0.7a2 2 0 0 0 4 0a2 2 0 0 0 -4 0';
const TEETH = 'M-1.8 4h1v3h-1ZM0.8 4h1v3h-1Z';
/** The same in both themes, like a hazard label. */
const POISON_BLACK = '#16181d';
const POISON_WHITE = '#fff';

const placeAt = ({ x, y }: Point, scale: number) => ({
  transform: `translate(${round1(x)} ${round1(y)}) scale(${round1(scale)})`,
});

/** An amber tab with one cross for each failed attempt. */
export function drawFailureTab(count: number, topLeft: Point, scale: number, painter: CardPainter): void {
  const { height, step, padding, corner } = FAILURE_TAB;
  const length = Math.min(count, MAX_CROSSES);
  const symbols = Array.from({ length }, (_, i) => {
    const isOverflow = i === length - 1 && count > length;
    return `M${padding + (i + 0.5) * step} ${height / 2}${isOverflow ? PLUS : CROSS}`;
  });
  painter.group('failures', placeAt(topLeft, scale), () => {
    const style = { fill: 'var(--state-suspect-text)', stroke: 'var(--surface)', strokeWidth: 1 };
    painter.box({ x: 0, y: 0, width: 2 * padding + length * step, height }, style, corner / painter.unit);
    painter.path(symbols.join(''), { fill: 'none', stroke: 'var(--surface)', strokeWidth: 2, strokeLinecap: 'round' });
  });
}

/** A skull on a disc, which is 20 units wide. */
export function drawPoisonMark(centre: Point, scale: number, painter: CardPainter): void {
  painter.group('poison', placeAt(centre, scale), () => {
    painter.path(DISC, { fill: POISON_BLACK, stroke: 'var(--state-failed)', strokeWidth: 1.5 });
    painter.path(SKULL, { fill: POISON_WHITE });
    painter.path(EYES + TEETH, { fill: POISON_BLACK });
  });
}
