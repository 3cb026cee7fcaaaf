import type { Gauge, Mark } from '../scene/scene.ts';

/** A short scene of a run as plain data: what changes at an event stands in shots, and what moves between them beside it. */
export type Film = {
  readonly width: number;
  readonly height: number;
  readonly fromMicros: number;
  readonly toMicros: number;
  readonly ground: readonly MarkId[];
  readonly shots: readonly Shot[];
  readonly gauges: readonly FilmedGauge[];
  readonly travellers: readonly FilmedTraveller[];
};

/** A mark's place in the list in which each stands once. */
export type MarkId = number;
export type StoredMark = Omit<Mark, 'key' | 'marks'> & { readonly marks?: readonly MarkId[] };

type Shot = { readonly atMicros: number; readonly marks: readonly MarkId[] };

/** A gauge, and while it is drawn. */
type FilmedGauge = Gauge & { readonly fromMicros: number; readonly untilMicros: number };

type FilmedTraveller = {
  readonly startMicros: number;
  readonly endMicros: number;
  /** At equal distances. */
  readonly points: readonly (readonly [x: number, y: number])[];
  readonly marks: readonly MarkId[];
};

/** What stands since the last event before an instant. */
export const shotAt = ({ shots }: Film, atMicros: number): Shot =>
  shots.findLast((shot) => shot.atMicros <= atMicros) ?? shots[0]!;

/** The rings that are drawn at an instant. */
export const gaugesAt = ({ gauges }: Film, atMicros: number): readonly FilmedGauge[] =>
  gauges.filter(({ fromMicros, untilMicros }) => fromMicros <= atMicros && atMicros < untilMicros);

/** Who is on the way at an instant, and where. */
export function travellersAt({ travellers }: Film, atMicros: number) {
  return travellers
    .filter(({ startMicros, endMicros }) => startMicros <= atMicros && atMicros < endMicros)
    .map(({ startMicros, endMicros, points, marks }) => {
      const way = ((atMicros - startMicros) / (endMicros - startMicros)) * (points.length - 1);
      const [from, to] = [points[Math.floor(way)]!, points[Math.ceil(way)]!];
      const [x, y] = [0, 1].map((axis) => from[axis]! + (to[axis]! - from[axis]!) * (way % 1));
      return { key: `${startMicros} ${points[0]}`, x, y, marks };
    });
}
