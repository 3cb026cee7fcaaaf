import { easeQuadOut } from 'd3-ease';
import { type Box, getCentre } from '../../../scene/parts/box.ts';
import type { SceneNode } from '../../../scene/scene.ts';
import type { Resolve } from './paint.ts';

export const PULSE_MS = 600;
/** How much wider than its node a pulse grows. */
const GROWTH_PX = 28;
const CORNER_PX = 12;

/** A change of role or term pulses once around the node's shape. A crash pulses in another colour than an election. */
export type Pulse = { readonly body: Box; readonly isRound: boolean; readonly isCrash: boolean };

/** One for each node that had another role in the picture before. */
export function pulsesBetween(before: readonly SceneNode[], after: readonly SceneNode[]): Pulse[] {
  const pulses: Pulse[] = [];
  for (const [place, { address, role, state, body, isRound }] of after.entries()) {
    if (role === undefined) continue;
    const old = before[place]?.address === address ? before[place] : before.find((one) => one.address === address);
    if (old?.role !== undefined && old.role !== role)
      pulses.push({ body, isRound, isCrash: /crashed/.test(`${state} ${role}`) });
  }
  return pulses;
}

export function drawPulse(
  pen: CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D,
  { body, isRound, isCrash }: Pulse,
  ageMs: number,
  resolve: Resolve,
): void {
  const share = easeQuadOut(ageMs / PULSE_MS);
  const [width, height] = [body.width + share * GROWTH_PX, body.height + share * GROWTH_PX];
  const { x, y } = getCentre(body);
  pen.globalAlpha = 0.7 * (1 - share);
  pen.strokeStyle = resolve(isCrash ? 'var(--state-failed)' : 'var(--state-active)');
  pen.lineWidth = isCrash ? 6 : 4;
  pen.setLineDash([]);
  pen.beginPath();
  pen.roundRect(x - width / 2, y - height / 2, width, height, isRound ? width / 2 : CORNER_PX);
  pen.stroke();
  pen.globalAlpha = 1;
}
