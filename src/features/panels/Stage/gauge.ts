import type { Gauge, Mark } from '../../../scene/scene.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';

/** With reduced motion a ring runs down in so many steps. */
const STEPS = 12;

/** How full a gauge is at an instant, from 0 to 1. */
export function shareOf(gauge: Gauge, viewMicros: Micros, inSteps = false): number {
  const { startMicros, endMicros, frozenMicros, shows } = gauge;
  const now = frozenMicros === undefined ? viewMicros : Math.min(viewMicros, frozenMicros);
  const whole = endMicros - startMicros;
  const elapsed = whole <= 0 ? 1 : Math.max(0, Math.min(1, (now - startMicros) / whole));
  const share = shows === 'elapsed' ? elapsed : 1 - elapsed;
  return inSteps ? Math.ceil(share * STEPS) / STEPS : share;
}

/** A gauge as a mark, for pictures without a canvas. */
export function gaugeAt(gauge: Gauge, atMicros: number): Mark {
  const { d, lengthPx, widthPx, colour } = gauge;
  const strokeDasharray = `${Math.round(shareOf(gauge, atMicros) * lengthPx)} ${Math.ceil(2 * lengthPx)}`;
  return { tag: 'path', attributes: { d, fill: 'none', stroke: colour, strokeWidth: widthPx, strokeDasharray } };
}
