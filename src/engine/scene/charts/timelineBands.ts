import type { Micros } from '../../simulation/kernel/types.ts';
import type { Band } from '../../simulation/metrics/metric.ts';

/** A band positioned on the timeline. Positions are fractions of the whole run, from 0 to 1. */
export type PlacedBand = {
  readonly band: Band;
  readonly from: number;
  readonly to: number;
  /** Where the next overlapping band starts, or `to`. The label must end here. */
  readonly labelEnd: number;
  /** Overlapping problem bands are stacked in lanes. */
  readonly lane: number;
};

export type TimelineBands = {
  /** Bands about leaders or a group, drawn at the full height of the bar. */
  readonly leaders: readonly PlacedBand[];
  /** Problem bands, drawn along the bottom edge, or at full height if there are none of those. */
  readonly problems: readonly PlacedBand[];
  /** Events without a duration. */
  readonly marks: readonly PlacedBand[];
};

/** Further overlapping problems share the last lane. */
const MAX_PROBLEM_LANES = 3;

const FULL_HEIGHT_KINDS: ReadonlySet<Band['kind']> = new Set(['leader', 'nobody', 'two', 'unnoticed', 'rebalance']);

const isFullHeight = ({ kind }: Band): boolean => FULL_HEIGHT_KINDS.has(kind);

const isInstant = ({ fromMicros, toMicros }: Band): boolean => fromMicros === toMicros;

/** Positions a run's bands. Open-ended bands extend to `frontierMicros`, the time simulated so far. */
export function layoutTimelineBands(
  bands: readonly Band[],
  frontierMicros: Micros,
  untilMicros: Micros,
): TimelineBands {
  const toFraction = (micros: Micros): number => Math.min(1, micros / Math.max(1, untilMicros));
  function placeBands(subset: readonly Band[], getLane: (band: Band) => number = () => 0): readonly PlacedBand[] {
    return subset.flatMap((band) => {
      const from = toFraction(band.fromMicros);
      const to = toFraction(band.toMicros ?? frontierMicros);
      return to > from || isInstant(band) ? [{ band, from, to, labelEnd: to, lane: getLane(band) }] : [];
    });
  }
  const spans = bands.filter((band) => !isInstant(band));
  const leaders = spans.filter(isFullHeight);
  // Later leader bands are drawn on top, so a label ends where the earliest of them starts.
  const coveredFrom = new Map<Band, number>();
  let earliest = 1;
  for (const band of leaders.toReversed()) {
    coveredFrom.set(band, earliest);
    earliest = Math.min(earliest, toFraction(band.fromMicros));
  }
  return {
    leaders: placeBands(leaders).map((placed) => ({
      ...placed,
      labelEnd: Math.min(placed.to, coveredFrom.get(placed.band)!),
    })),
    problems: placeBands(
      spans.filter((band) => !isFullHeight(band)),
      createLaneAllocator(),
    ),
    marks: placeBands(bands.filter(isInstant)),
  };
}

/** Returns a function that assigns each band the lowest free lane. Call it in order of start time. */
function createLaneAllocator(): (band: Band) => number {
  const busyUntil: Micros[] = [];
  return ({ fromMicros, toMicros = Number.POSITIVE_INFINITY }) => {
    const free = busyUntil.findIndex((until) => until <= fromMicros);
    const lane = free >= 0 ? free : Math.min(busyUntil.length, MAX_PROBLEM_LANES - 1);
    busyUntil[lane] = Math.max(busyUntil[lane] ?? 0, toMicros);
    return lane;
  };
}
