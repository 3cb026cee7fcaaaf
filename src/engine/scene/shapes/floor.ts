import { round1 } from '#common/utils/math.ts';
import { CARD, type Painter } from '../painter.ts';
import { centredBox, type Point } from '../parts/box.ts';
import { getLastPage } from '../parts/paging.ts';
import { selectShown } from '../parts/selectShown.ts';
import { drawCardNumber, drawPhotoCard } from '../photoCard.ts';
import type { JobAppearance } from '../scene.ts';
import type { Shape } from '../sceneDescription.ts';

export type FloorProps = {
  /** The lost jobs to show. */
  readonly jobs: readonly JobAppearance[];
  /** The total, which may exceed `jobs.length`. */
  readonly count: number;
  /** When it is full, it clears and fills again. `jobs` are then the latest, in the order of their loss. */
  readonly isPaged?: boolean | undefined;
  /** Ids of jobs that are still falling. Their slots are reserved but left empty. */
  readonly falling: readonly number[];
  /** The label shown while there are lost jobs. */
  readonly label: string;
  /** Used when the label doesn't fit. */
  readonly shortLabel?: string;
  /** Alternatives, from longest to shortest. */
  readonly emptyText: readonly string[];
};

const EMPTY_LABEL_WIDTH = 130;
/** A short floor has smaller photos, so that several fit. */
const SHORT = { maxScale: 0.76, fullHeight: 60 } as const;

/** The floor, where lost jobs lie as torn photos. */
export const floor: Shape<FloorProps> = {
  sizes: [
    { name: 'wide', width: [300, 4_000], height: [66, 66] },
    { name: 'low', width: [200, 4_000], height: [72, 72] },
  ],
  // An empty floor occupies only its label, so a question card may cover the rest.
  getOccupiedBox: ({ jobs }, box, unit) =>
    jobs.length > 0 ? box : { ...box, width: Math.min(box.width, EMPTY_LABEL_WIDTH * unit) },
  draw({ jobs, count, isPaged, falling, label, shortLabel = label, emptyText }, { box, size }, painter) {
    const { unit } = painter;
    const scale = size === 'short' ? Math.min(SHORT.maxScale, box.height / unit / SHORT.fullHeight) : 1;
    const cardUnit = scale * unit;
    const y = box.y + box.height - 24 * cardUnit;
    const step = (CARD.width + 14) * cardUnit;
    const slots = Math.max(1, Math.floor((box.width - 20 * cardUnit) / step));
    const line = { stroke: 'var(--line-strong)', strokeWidth: 1.8 * unit, strokeLinecap: 'round' };
    painter.path(`M${round1(box.x)} ${round1(y)}H${round1(box.x + box.width)}`, line);
    // Always keep the first lost job visible: it is the one that users look for.
    const photoSlots = count <= slots ? slots : Math.max(1, slots - 1);
    const getRank = (job: JobAppearance) => painter.getRank(job) + (job === jobs[0] ? 0.5 : 0);
    const shown = isPaged ? getLastPage(jobs, count, slots) : selectShown(jobs, photoSlots, getRank, true);
    const hidden = count - shown.length;
    const isCountFirst = isPaged && hidden > 0;
    const getSlot = (i: number): Point => ({
      x: box.x + (CARD.width / 2 + 8) * cardUnit + i * step,
      y: y - (CARD.height / 2 + 2) * cardUnit,
    });
    const jobId = jobs.at(-1)?.id;
    if (jobId !== undefined) painter.dataArea(box, jobId);
    if (hidden > 0)
      painter.overflowCount(hidden, getSlot(isCountFirst ? 0 : shown.length), { tone: 'failed', jobId, scale });
    shown.forEach((job, i) => {
      const at = getSlot(isCountFirst ? i + 1 : i);
      painter.cardBounds.push({ jobId: job.id, box: centredBox(at, CARD.width * cardUnit, CARD.height * cardUnit) });
      if (!falling.includes(job.id)) drawTornPhoto(job, at, painter, scale);
    });
    painter.text({ x: box.x, y: y + 14 * cardUnit }, jobs.length === 0 ? emptyText : [label, shortLabel], {
      px: 16 * unit,
      isStrong: jobs.length > 0,
      tone: jobs.length === 0 ? 'soft' : 'failed',
      widthPx: box.width,
    });
  },
};

/** A floor that shares a phone's last row. */
export const shortFloor: Shape<FloorProps> = {
  ...floor,
  sizes: [{ name: 'short', width: [114, 1_200], height: [40, 54] }],
};

/** Draws a torn photo. It keeps its colours and an intact number, so that the lost job is recognisable. */
export function drawTornPhoto(job: JobAppearance, { x, y }: Point, painter: Painter, scale = 1): void {
  const unit = painter.unit * scale;
  const isFollowed = job.id === painter.followedJob;
  const stroke = isFollowed ? 'var(--accent)' : 'var(--state-failed)';
  const style = { stroke, strokeWidth: round1((isFollowed ? 3 : 2) * unit), strokeLinejoin: 'round' };
  const tiltDegrees = ((job.id * 37) % 9) - 4;
  const edge = (offset: number) =>
    `${TEAR_POINTS.map(([tx, ty], i) => `${i === 0 ? 'M' : 'L'}${round1((tx + offset) * unit)} ${round1(ty * unit)}`).join('')}`;
  const back = TEAR_POINTS.toReversed()
    .map(([tx, ty]) => `L${round1((tx + TEAR_GAP) * unit)} ${round1(ty * unit)}`)
    .join('');
  painter.jobGroup(
    { ...job, width: 1 },
    { className: 'torn', transform: `translate(${round1(x)} ${round1(y)}) rotate(${tiltDegrees})` },
    scale,
    () => {
      drawPhotoCard({ id: job.id }, { x: 0, y: 0 }, painter, { unit, edge: style });
      painter.path(`${edge(0)}${back}Z`, {
        fill: 'var(--surface)',
        stroke: 'var(--surface)',
        strokeWidth: round1(unit),
      });
      const line = { fill: 'none', ...style, strokeWidth: round1(1.3 * unit) };
      painter.path(edge(0), line);
      painter.path(edge(TEAR_GAP), line);
      drawCardNumber({ id: job.id }, painter, { unit, tone: 'failed' });
    },
  );
}

const TEAR_GAP = 3.6;
/** The tear line from top to bottom, in layout units. */
const TEAR_POINTS = [
  [7.5, -17.6],
  [11, -10],
  [7, -4],
  [11.5, 3],
  [7.5, 9],
  [10, 17.6],
] as const;
