import type { Shape } from '../sceneDescription.ts';
import { drawBelt, drawQueue, getCardSize, type QueuedJob } from './laneQueue.ts';

/** `jobs` are the first of `count`. */
export type SharedQueueProps = { readonly jobs: readonly QueuedJob[]; readonly count: number };

const SLOT_COUNT = 6;

/** The one queue of all workers, in front of the dispatcher. */
export const sharedQueue: Shape<SharedQueueProps> = {
  sizes: [{ name: 'belt', width: [110, 400], height: [40, 40] }],
  draw({ jobs, count }, { box }, painter) {
    const size = getCardSize(box, SLOT_COUNT, painter.unit);
    drawBelt(box, size, painter);
    drawQueue(jobs, count, box, size, painter);
  },
};
