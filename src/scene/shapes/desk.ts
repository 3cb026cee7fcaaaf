import { CARD, type GaugeSpan } from '../painter.ts';
import { centredBox } from '../parts/box.ts';
import type { JobAppearance } from '../scene.ts';
import type { Shape } from '../sceneDescription.ts';

export type DeskProps = {
  /** The job that the player must assign next, if any. */
  readonly job?: JobAppearance | undefined;
  /** Set while that job is still in transit to the desk. */
  readonly comes?: GaugeSpan | undefined;
  /** The jobs waiting behind it, in order. */
  readonly then: readonly JobAppearance[];
  /** No more jobs will arrive. */
  readonly isLast: boolean;
};

const TITLE_HEIGHT = 28;
/** Height of the row of waiting jobs. */
const ROW_HEIGHT = 42;

/** The desk where the player assigns jobs: the next job is enlarged, and the others wait below it. */
export const desk: Shape<DeskProps> = {
  sizes: [
    { name: 'large', width: [270, 480], height: [190, 340] },
    { name: 'low', width: [230, 360], height: [136, 190] },
    { name: 'small', width: [170, 360], height: [54, 70] },
  ],
  draw({ job, comes, then, isLast }, { box, size }, painter) {
    const u = painter.unit;
    const isSmall = size === 'small';
    const [title, row] = isSmall ? [0, 0] : [TITLE_HEIGHT, ROW_HEIGHT];
    const middle = box.x + box.width / 2;
    painter.box(box, { fill: 'var(--ground)', stroke: 'var(--line-strong)', strokeWidth: 1.8 * u }, 14);
    if (!isSmall)
      painter.text({ x: middle, y: box.y + (title / 2 + 4) * u }, getTitle(job, then.length, isLast), {
        px: 16 * u,
        isStrong: true,
        anchor: 'middle',
        tone: job === undefined ? 'soft' : then.length > 0 ? 'failed' : undefined,
        widthPx: box.width - 16 * u,
      });
    const inside = {
      x: box.x + 12 * u,
      y: box.y + box.height - (row - 2) * u,
      width: box.width - 24 * u,
      height: CARD.height * u,
    };
    if (!isSmall && then.length > 0) painter.cards(then, inside, { gap: 6 });
    if (job === undefined) return;
    const place = { x: middle, y: box.y + ((title - row) * u + box.height) / 2 };
    const available = { width: box.width / u - 32, height: box.height / u - title - row - 20 };
    const scale = Math.min(3, available.width / (CARD.width * 3), available.height / CARD.height);
    const glow = centredBox(place, CARD.width * (job.width ?? 1) * scale * u + 14 * u, (CARD.height * scale + 14) * u);
    const edge = comes === undefined ? 'var(--accent)' : 'none';
    painter.box(glow, { fill: 'var(--accent-soft)', stroke: edge, strokeWidth: 3 * u }, 12);
    const look = { widthPx: 4 * u, colour: 'var(--accent)', shows: 'elapsed' } as const;
    if (comes !== undefined) painter.gauge(glow, 12 * u, comes, look);
    painter.card(job, place, { scale });
  },
};

function getTitle(job: JobAppearance | undefined, waitingCount: number, isLast: boolean): readonly string[] {
  if (job === undefined && isLast) return ['That was the last job'];
  if (job === undefined) return ['The next job comes in a moment', 'The next job is coming'];
  return [waitingCount > 0 ? 'These jobs wait for you' : 'Pick a worker'];
}
