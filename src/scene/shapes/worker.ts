import { CARD, type GaugeSpan } from '../painter.ts';
import { centredBox } from '../parts/box.ts';
import { roundedRectPath } from '../parts/roundedRect.ts';
import type { JobAppearance, Tone } from '../scene.ts';
import type { Shape } from '../sceneDescription.ts';

export type WorkerProps = {
  readonly name: string;
  /** The status label. */
  readonly says: string;
  readonly tone: Tone;
  readonly job?: JobAppearance | undefined;
  /** The current job's progress, shown on the border. */
  readonly work?: GaugeSpan | undefined;
  /** The length of the worker's own queue. */
  readonly inLine?: number;
  readonly isDead: boolean;
};

/** A rounded square whose border shows progress. The wide size has its labels inside, so that no edge crosses them. */
export const worker: Shape<WorkerProps> = {
  sizes: [
    { name: 'wide', width: [152, 172], height: [52, 74] },
    { name: 'tall', width: [78, 104], height: [66, 84] },
    { name: 'plain', width: [62, 80], height: [46, 56] },
    { name: 'card', width: [46, 62], height: [34, 46] },
    { name: 'small card', width: [38, 46], height: [32, 34] },
  ],
  draw({ name, says, tone, job, work, inLine = 0, isDead }, { body, size }, painter) {
    const u = painter.unit;
    const scale = size === 'card' ? 0.74 : size === 'small card' ? 0.62 : 1;
    const isWide = size === 'wide';
    const isBusy = job !== undefined;
    const edge = isDead ? 'var(--state-failed)' : isBusy ? `var(--state-${tone})` : 'var(--state-waiting-fill)';
    const inside = { x: body.x + 2 * u, y: body.y + 2 * u, width: body.width - 4 * u, height: body.height - 4 * u };
    const cardY = body.y + body.height / 2 - (size === 'tall' ? 9 * u : 0);
    const at = { x: isWide ? body.x + (11 + CARD.width / 2) * u : body.x + body.width / 2, y: cardY };
    const slot = centredBox(at, CARD.width * scale * u, CARD.height * scale * u);
    const x = slot.x + slot.width + 9 * u;
    const widthPx = isWide ? body.x + body.width - x - 5 * u : body.width - 8 * u;
    const words = inLine > 0 ? [`${says} +${inLine}`, says] : says;
    painter.path(roundedRectPath(inside, 12 * u), {
      fill: 'var(--surface)',
      stroke: isBusy && work ? `var(--state-${tone}-soft)` : edge,
      strokeWidth: 4 * u,
      ...(isDead && { strokeDasharray: '6 5' }),
    });
    if (work !== undefined) painter.gauge(inside, 12 * u, work, { widthPx: 4 * u, colour: edge, shows: 'elapsed' });
    if (job === undefined) painter.box(slot, { fill: 'var(--surface-sunk)' }, 5);
    else painter.card(job, at, { scale });
    const middle = body.y + body.height / 2;
    if (isWide) {
      painter.text({ x, y: middle - 10 * u }, name, { tone: 'soft', widthPx });
      painter.text({ x, y: middle + 10 * u }, words, { px: 15 * u, tone, isStrong: true, widthPx });
    }
    if (size === 'tall')
      painter.text({ x: at.x, y: cardY + 27 * u }, words, { tone, isStrong: true, anchor: 'middle', widthPx });
  },
};
