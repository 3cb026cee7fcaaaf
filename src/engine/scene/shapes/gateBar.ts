import { round1 } from '#common/utils/math.ts';
import type { Painter } from '../painter.ts';
import type { Box } from '../parts/box.ts';

const GATES = {
  shut: { colour: 'var(--state-failed)', share: 1 },
  ajar: { colour: 'var(--state-suspect)', share: 0.4 },
} as const;

export type GateState = keyof typeof GATES;

/** A bar across a box's left side, shortened when one request may pass. `label` explains it in the legend. */
export function drawGateBar({ x, y, height }: Box, gate: GateState, label: string, painter: Painter): void {
  const { colour, share } = GATES[gate];
  painter.path(`M${round1(x)} ${round1(y)}v${round1(share * height)}`, {
    stroke: colour,
    strokeWidth: 7 * painter.unit,
    strokeLinecap: 'round',
  });
  painter.explain({ label, symbol: { kind: 'path', d: `M-1 -6h2v${round1(12 * share)}h-2Z`, colour }, rank: 3 });
}
