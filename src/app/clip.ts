import type { Gauge, Mark } from '../scene/scene.ts';

/**
 * A short pre-rendered clip of a run, as plain data: keyframes for what changes at events, plus the gauges and sprites
 * that animate between them.
 */
export type Clip = {
  readonly width: number;
  readonly height: number;
  readonly fromMicros: number;
  readonly toMicros: number;
  /** Static marks, drawn under every keyframe. */
  readonly background: readonly MarkId[];
  /** In time order. */
  readonly keyframes: readonly Keyframe[];
  readonly gauges: readonly ClipGauge[];
  /** The sprites that move between processes. */
  readonly sprites: readonly ClipSprite[];
};

/** An index into the deduplicated table of marks. */
export type MarkId = number;
export type StoredMark = Omit<Mark, 'key' | 'marks'> & { readonly marks?: readonly MarkId[] };

type Keyframe = { readonly atMicros: number; readonly marks: readonly MarkId[] };

/** A gauge with the interval in which it is visible. */
type ClipGauge = Gauge & { readonly fromMicros: number; readonly untilMicros: number };

type ClipSprite = {
  readonly startMicros: number;
  readonly endMicros: number;
  /** Evenly spaced along the path. */
  readonly points: readonly (readonly [x: number, y: number])[];
  readonly marks: readonly MarkId[];
};

/** Returns the last keyframe at or before `atMicros`. */
export const getKeyframeAt = ({ keyframes }: Clip, atMicros: number): Keyframe =>
  keyframes.findLast((keyframe) => keyframe.atMicros <= atMicros) ?? keyframes[0]!;

/** Returns the gauges that are visible at `atMicros`. */
export const getClipGaugesAt = ({ gauges }: Clip, atMicros: number): readonly ClipGauge[] =>
  gauges.filter(({ fromMicros, untilMicros }) => fromMicros <= atMicros && atMicros < untilMicros);

/** Returns the sprites in flight at `atMicros`, with interpolated positions. */
export function getClipSpritesAt({ sprites }: Clip, atMicros: number) {
  return sprites
    .filter(({ startMicros, endMicros }) => startMicros <= atMicros && atMicros < endMicros)
    .map(({ startMicros, endMicros, points, marks }) => {
      const position = ((atMicros - startMicros) / (endMicros - startMicros)) * (points.length - 1);
      const [from, to] = [points[Math.floor(position)]!, points[Math.ceil(position)]!];
      const [x, y] = [0, 1].map((axis) => from[axis]! + (to[axis]! - from[axis]!) * (position % 1));
      return { key: `${startMicros} ${points[0]}`, x, y, marks };
    });
}
