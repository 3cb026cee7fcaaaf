import { clamp } from '#common/utils/math.ts';
import { pointOnEdge } from '#engine/scene/edges.ts';
import type { Point } from '#engine/scene/parts/box.ts';
import type { Sprite } from '#engine/scene/scene.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';

/** A sprite's position and opacity at a point in time. */
export type SpritePose = Point & {
  readonly opacity: number;
  /** The fraction of its path that it has travelled. */
  readonly fraction: number;
};

type SpriteTiming = Pick<
  Sprite,
  'kind' | 'points' | 'startMicros' | 'endMicros' | 'removeAtMicros' | 'lostAtFraction' | 'offsetPx' | 'opacity'
>;

/** A lost message fades out during this last fraction of its remaining time. */
const FADE_FRACTION = 0.3;
/** With reduced motion, a sprite travels in this many discrete steps. */
const REDUCED_MOTION_STEPS = 4;

/** Interpolates a sprite linearly along its path. Returns undefined once the sprite is gone. */
export function getSpritePose(sprite: SpriteTiming, viewMicros: Micros, isStepped = false): SpritePose | undefined {
  const { startMicros, endMicros, removeAtMicros, lostAtFraction, kind, points, offsetPx } = sprite;
  if (viewMicros > removeAtMicros) return undefined;
  const stop = lostAtFraction ?? 1;
  const elapsed = endMicros <= startMicros ? 1 : (viewMicros - startMicros) / (endMicros - startMicros);
  const progress = clamp(elapsed, 0, stop);
  const hasArrived = elapsed >= stop;
  const fraction =
    isStepped && !hasArrived
      ? (Math.min(REDUCED_MOTION_STEPS - 1, Math.floor(progress * REDUCED_MOTION_STEPS)) + 0.5) / REDUCED_MOTION_STEPS
      : progress;
  const brokeMicros = startMicros + stop * (endMicros - startMicros);
  const fade =
    kind === 'lost' ? (removeAtMicros - viewMicros) / Math.max(1, (removeAtMicros - brokeMicros) * FADE_FRACTION) : 1;
  return { ...pointOnEdge({ points }, fraction, offsetPx), fraction, opacity: sprite.opacity * Math.min(1, fade) };
}
