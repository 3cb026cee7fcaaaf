import { formatRunningSeconds } from '#common/format/clock.ts';
import { formatCounted } from '#common/format/format.ts';
import { clamp } from '#common/utils/math.ts';
import { CARD, type Painter } from '../painter.ts';
import { type Box, getCentre } from '../parts/box.ts';
import { selectShown } from '../parts/selectShown.ts';
import type { JobAppearance } from '../scene.ts';
import type { Shape } from '../sceneDescription.ts';
import { drawHiddenJobs, drawLaneFrame, LANE_PADDING, type QueueLaneProps, TITLE_HEIGHT } from './lane.ts';

export type TenantLaneProps = QueueLaneProps & {
  /** How long the jobs that are no part of the import have waited. */
  readonly waits: readonly { readonly jobId: number; readonly micros: number }[];
};

const MAX_JOBS = 40;
/** The height of the line of labels below the lane. */
const LABEL_HEIGHT = 26;
/** The room for one of the import's cards with its gap, in units. It shrinks to `cramped` only after the photos have. */
const BULK_STEP = { cramped: 4, min: 11, max: 20 } as const;
const PHOTO_GAP = 8;
const PHOTO_SCALE = { min: 0.75, max: 1.7 } as const;

/** A lane that shows every job in delivery order: those of a bulk import as narrow cards, the others with their wait. */
export const tenantLane: Shape<TenantLaneProps> = {
  sizes: [
    { name: 'large', width: [564, 1_100], height: [124, 160] },
    { name: 'medium', width: [220, 720], height: [104, 150] },
    { name: 'small', width: [150, 400], height: [92, 110] },
  ],
  // Edges that leave downwards would cross the labels, so the border then includes them.
  getBody: (box, _, unit, axis) => ({
    ...box,
    y: box.y + TITLE_HEIGHT * unit,
    height: box.height - (TITLE_HEIGHT + (axis === 'x' ? LABEL_HEIGHT : 0)) * unit,
  }),
  draw(props, placement, painter) {
    const { count, hidden, waits } = props;
    const { box, body } = placement;
    const { unit } = painter;
    const totals = [`${count} waiting, ${hidden.length} reserved`, `${count} waiting`];
    drawLaneFrame(props, placement, painter, count > 0 ? totals : undefined);
    const row = drawHiddenJobs(props, { ...body, height: box.height - (TITLE_HEIGHT + LABEL_HEIGHT) * unit }, painter);
    const { slots, photoScale, bulkScale, overflowX } = placeJobs(props, row, painter);
    const { y } = getCentre(row);
    const areLabelsInside = body.height > row.height + unit;
    const labelY = row.y + row.height + (LABEL_HEIGHT / 2 + (areLabelsInside ? -3 : 4)) * unit;
    for (const { job, x, width } of slots) {
      if (job.isBulk) {
        painter.card(
          { ...job, width: (0.72 * width) / (CARD.width * bulkScale * unit) },
          { x, y },
          { scale: bulkScale },
        );
        continue;
      }
      painter.card(job, { x, y }, { scale: photoScale });
      const wait = formatRunningSeconds(waits.find(({ jobId }) => jobId === job.id)?.micros ?? 0);
      const labels = [`waits ${wait}`, wait, wait.replace(/\.\d/, ''), ''];
      painter.text({ x, y: labelY }, labels, {
        tone: 'suspect',
        isStrong: true,
        anchor: 'middle',
        widthPx: width + 4 * unit,
      });
    }
    if (slots.length < count)
      painter.overflowCount(count - slots.length, { x: overflowX, y }, { px: 0, jobId: props.jobs.at(-1)?.id });
    drawImportLabel(slots, slots.length === count, labelY, painter);
  },
};

/** The same beside a rate limit, which needs the width. */
export const compactTenantLane: Shape<TenantLaneProps> = {
  ...tenantLane,
  sizes: [
    { name: 'large', width: [190, 480], height: [108, 108] },
    { name: 'medium', width: [150, 400], height: [96, 104] },
    { name: 'small', width: [110, 200], height: [90, 96] },
  ],
};

/** A job's centre, and its width with its gap. */
type Slot = { readonly job: JobAppearance; readonly x: number; readonly width: number };

/** Lines the jobs up from the right. The cards shrink until all fit, and only then is the tail cut off. */
function placeJobs({ jobs, count }: QueueLaneProps, body: Box, painter: Painter) {
  const { unit } = painter;
  const bulkScale = clamp((body.height / unit - 2 * LANE_PADDING) / CARD.height, PHOTO_SCALE.min, 2);
  const getRoom = (shown: readonly JobAppearance[]) =>
    body.width / unit - LANE_PADDING - (shown.length < count ? CARD.width : 0);
  const getPhotoStep = (scale: number) => CARD.width * scale + PHOTO_GAP;
  const countKinds = (shown: readonly JobAppearance[]) => {
    const bulk = shown.filter(({ isBulk }) => isBulk).length;
    return { bulk, photos: shown.length - bulk };
  };
  const fits = (shown: readonly JobAppearance[]) => {
    const { bulk, photos } = countKinds(shown);
    return bulk * BULK_STEP.cramped + photos * getPhotoStep(PHOTO_SCALE.min) <= getRoom(shown);
  };
  const select = (length: number) => selectShown(jobs, length, (job) => painter.getRank(job));
  let shown = select(MAX_JOBS);
  while (shown.length > 1 && !fits(shown)) shown = select(shown.length - 1);
  const { bulk, photos } = countKinds(shown);
  const photoRoom = (getRoom(shown) - bulk * BULK_STEP.min) / Math.max(1, photos) - PHOTO_GAP;
  const photoScale = clamp(photoRoom / CARD.width, PHOTO_SCALE.min, Math.min(PHOTO_SCALE.max, bulkScale));
  const bulkRoom = (getRoom(shown) - photos * getPhotoStep(photoScale)) / Math.max(1, bulk);
  const bulkStep = clamp(bulkRoom, BULK_STEP.cramped, BULK_STEP.max);
  let right = body.x + body.width - (LANE_PADDING / 2) * unit;
  const slots = shown.map((job): Slot => {
    const width = (job.isBulk ? bulkStep : getPhotoStep(photoScale)) * unit;
    right -= width;
    return { job, x: right + width / 2, width };
  });
  return { slots, photoScale, bulkScale, overflowX: right - (CARD.width / 2) * unit };
}

/** Counts the import's jobs below them, if they all stand together. */
function drawImportLabel(slots: readonly Slot[], isComplete: boolean, y: number, painter: Painter): void {
  const first = slots.findIndex(({ job }) => job.isBulk);
  const bulk = slots.slice(first, slots.findLastIndex(({ job }) => job.isBulk) + 1);
  if (first < 0 || bulk.some(({ job }) => !job.isBulk)) return;
  const [right, left] = [bulk[0]!.x, bulk.at(-1)!.x];
  const counted = [`${formatCounted(bulk.length, 'job')} of the import`, formatCounted(bulk.length, 'import job')];
  const labels = [...(isComplete ? counted : []), 'import', ''];
  painter.text({ x: (left + right) / 2, y }, labels, { tone: 'soft', anchor: 'middle', widthPx: right - left });
}
