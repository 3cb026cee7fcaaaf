import { pointOnEdge } from '../../../scene/edges.ts';
import type { Point } from '../../../scene/parts/box.ts';
import type { Sprite } from '../../../scene/scene.ts';
import type { Micros } from '../../../simulation/kernel/types.ts';

/** Where a traveller is at an instant. */
export type Stand = Point & {
  readonly opacity: number;
  /** The share of its way that lies behind it. */
  readonly share: number;
};

type Moved = Pick<
  Sprite,
  'kind' | 'points' | 'startMicros' | 'endMicros' | 'goneMicros' | 'breaksAt' | 'asidePx' | 'opacity'
>;

/** What is left of something lost fades in the last part of its time. */
const FADING_SHARE = 0.3;
/** With reduced motion a way is gone in so many steps. */
const WAY_STEPS = 4;

/** Where a traveller is: the share of its time that has passed is the share of its way. Undefined when it is gone. */
export function standOf(traveller: Moved, viewMicros: Micros, inSteps = false): Stand | undefined {
  const { startMicros, endMicros, goneMicros, breaksAt, kind, points, asidePx } = traveller;
  if (viewMicros > goneMicros) return undefined;
  const stop = breaksAt ?? 1;
  const elapsed = endMicros <= startMicros ? 1 : (viewMicros - startMicros) / (endMicros - startMicros);
  const walked = Math.max(0, Math.min(stop, elapsed));
  const isThere = elapsed >= stop;
  const share =
    inSteps && !isThere ? (Math.min(WAY_STEPS - 1, Math.floor(walked * WAY_STEPS)) + 0.5) / WAY_STEPS : walked;
  const brokeMicros = startMicros + stop * (endMicros - startMicros);
  const left = kind === 'lost' ? (goneMicros - viewMicros) / Math.max(1, (goneMicros - brokeMicros) * FADING_SHARE) : 1;
  return { ...pointOnEdge({ points }, share, asidePx), share, opacity: traveller.opacity * Math.min(1, left) };
}
