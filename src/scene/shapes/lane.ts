import { CARD, type GaugeSpan, type Painter } from '../painter.ts';
import { type Box, centredBox } from '../parts/box.ts';
import type { JobAppearance } from '../scene.ts';
import type { Shape } from '../sceneDescription.ts';

export type QueueLaneProps = {
  readonly title: string;
  /** In queue order. The head is drawn at the right, next to the workers. */
  readonly jobs: readonly JobAppearance[];
  /** The queue's length, which may exceed `jobs.length`. */
  readonly count: number;
  readonly emptyText: string;
  /** Delayed jobs that return to the queue when their timer expires, soonest first. */
  readonly later?: readonly { readonly job: JobAppearance; readonly until: GaugeSpan }[];
  readonly isDead: boolean;
};

const TITLE_HEIGHT = 24;
/** Height of the row of delayed jobs. */
const RETRY_ROW_HEIGHT = 48;

/** A queue, drawn as a lane of jobs. */
export const lane: Shape<QueueLaneProps> = {
  sizes: [
    { name: 'long', width: [190, 330], height: [82, 82] },
    { name: 'short', width: [120, 230], height: [74, 74] },
    { name: 'slim', width: [104, 120], height: [74, 74] },
  ],
  getBody: (box, _, unit) => ({ ...box, y: box.y + TITLE_HEIGHT * unit, height: box.height - TITLE_HEIGHT * unit }),
  draw({ title, jobs, count, emptyText, isDead, later = [] }, { box, body }, painter) {
    const u = painter.unit;
    const inside = {
      x: body.x + 10 * u,
      y: body.y + (body.height - CARD.height * u) / 2,
      width: body.width - 20 * u,
      height: CARD.height * u,
    };
    painter.text({ x: box.x + 2 * u, y: box.y + 9 * u }, title, { px: 16 * u, isStrong: true, widthPx: box.width });
    painter.box(body, {
      fill: isDead ? 'var(--state-failed-soft)' : 'var(--ground)',
      stroke: isDead ? 'var(--state-failed)' : 'var(--line-strong)',
      strokeWidth: 1.8 * u,
    });
    const middle = { x: body.x + body.width / 2, y: body.y + body.height / 2 };
    if (count > 0) painter.cards(jobs, inside, { fromRight: true, gap: 6, count });
    else painter.text(middle, emptyText, { tone: 'soft', anchor: 'middle', widthPx: inside.width });
    drawRetries(later, { ...inside, y: body.y + body.height + 11 * u }, painter);
  },
};

/** A lane with a row below it for delayed retries. */
export const laneWithRetries: Shape<QueueLaneProps> = {
  ...lane,
  sizes: lane.sizes.map(({ name, width, height: [min, max] }) => ({
    name,
    width,
    height: [min + RETRY_ROW_HEIGHT, max + RETRY_ROW_HEIGHT],
  })),
  getBody: (box, _, unit) => ({
    ...box,
    y: box.y + TITLE_HEIGHT * unit,
    height: box.height - (TITLE_HEIGHT + RETRY_ROW_HEIGHT) * unit,
  }),
};

function drawRetries(later: NonNullable<QueueLaneProps['later']>, row: Box, painter: Painter): void {
  const u = painter.unit;
  const step = (CARD.width + 10) * u;
  const max = Math.max(1, Math.floor((row.width + 10 * u) / step));
  const shown = later.length <= max ? later : later.slice(0, max - 1);
  const at = (i: number) => ({ x: row.x + row.width - (CARD.width / 2) * u - i * step, y: row.y + row.height / 2 });
  shown.forEach(({ job, until }, i) => {
    painter.card(job, at(i), { isGhost: true });
    const edge = centredBox(at(i), (CARD.width + 4) * u, (CARD.height + 4) * u);
    painter.gauge(edge, 7 * u, until, { widthPx: 3.5 * u, colour: 'var(--state-delayed)', shows: 'left' });
  });
  if (later.length > shown.length)
    painter.text(at(shown.length), `+${later.length - shown.length}`, {
      anchor: 'middle',
      isStrong: true,
      tone: 'soft',
    });
}
