import { round1 } from '#common/utils/math.ts';
import type { Painter } from '../painter.ts';
import type { Box } from '../parts/box.ts';

/** Draws an envelope, the symbol of an email. */
export function drawEnvelope(box: Box, stroke: string, fill: string, painter: Painter): void {
  const { x, y, width, height } = box;
  const line = { stroke, strokeWidth: round1(1.8 * painter.unit), strokeLinejoin: 'round' };
  const at = (across: number, down: number) => `${round1(x + across * width)} ${round1(y + down * height)}`;
  painter.group('envelope', {}, () => {
    painter.box(box, { ...line, fill }, 2);
    painter.path(`M${at(0.02, 0.05)}L${at(0.5, 0.6)}L${at(0.98, 0.05)}`, { ...line, fill: 'none' });
  });
}
