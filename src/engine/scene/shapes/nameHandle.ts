import { MIN_HANDLE_PX, type Painter } from '../painter.ts';
import type { Box } from '../parts/box.ts';

/** Declares a box as its process's data, apart from the name in its top left corner, which ends at `nameEndX`. */
export function declareNamedData(box: Box, nameEndX: number, painter: Painter): void {
  painter.dataArea(box);
  painter.handle({ ...box, width: nameEndX - box.x, height: MIN_HANDLE_PX * Math.max(1, painter.unit) });
}
