import { expect, test } from 'vitest';
import { Painter } from '#engine/scene/painter.ts';
import { assignmentBoard } from '#engine/scene/shapes/assignmentBoard.ts';

test.each([
  ['large', [1, 2]],
  // Only the first job fits.
  ['small', [1]],
])('a %s board shows the next job, and the waiting ones if they fit', (size, jobs) => {
  const pen = new Painter(1, 14);
  const box = { x: 0, y: 0, width: 300, height: size === 'small' ? 60 : 260 };
  assignmentBoard.draw({ job: { id: 1 }, upcoming: [{ id: 2 }], isLast: false }, { box, size } as never, pen);
  expect(pen.cardBounds.map(({ jobId }) => jobId).toSorted()).toEqual(jobs);
});
