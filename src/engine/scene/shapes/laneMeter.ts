import type { GaugeSpan, Painter } from '../painter.ts';
import type { Box } from '../parts/box.ts';
import type { Tone } from '../scene.ts';

/** A bar below a lane's note. `name` is its entry in the legend. */
export type LaneMeter =
  | { readonly kind: 'countdown'; readonly name: string; readonly span: GaugeSpan }
  | { readonly kind: 'steps'; readonly name: string; readonly count: number; readonly total: number };

/** In layout units. */
const STEP_GAP = 4;
const EMPTY = { fill: 'var(--line)' };

/** A countdown drains, and steps fill one by one. */
export function drawMeter(meter: LaneMeter, bar: Box, tone: Tone, painter: Painter): void {
  const fill = `var(--state-${tone})`;
  painter.explain({ label: meter.name, symbol: { kind: 'box', height: 5, style: { fill } }, rank: 4 });
  painter.reservedBoxes.push(bar);
  if (meter.kind === 'countdown') {
    painter.box(bar, EMPTY, 0);
    painter.barGauge(bar, meter.span, fill, 'left');
    return;
  }
  const gap = Math.min(STEP_GAP * painter.unit, bar.width / meter.total / 4);
  const pitch = (bar.width + gap) / meter.total;
  for (let i = 0; i < meter.total; i++)
    painter.box({ ...bar, x: bar.x + i * pitch, width: pitch - gap }, i < meter.count ? { fill } : EMPTY, 2);
}
