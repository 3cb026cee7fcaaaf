import type { Micros } from '#engine/simulation/kernel/types.ts';

/** Fractions of the helpful range that are rechecked, in case the predicate is not monotonic. */
const SPOT_CHECK_FRACTIONS = [0.25, 0.5, 0.75];

/**
 * Binary search for the latest time at which `helps` is true, assuming that it is true up to some point. If a spot
 * check finds a gap, the search is repeated before that gap.
 */
export function findLatestHelpfulTime(
  moments: readonly Micros[],
  helps: (atMicros: Micros) => boolean,
): Micros | undefined {
  let low = -1;
  let high = moments.length;
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (helps(moments[middle]!)) low = middle;
    else high = middle;
  }
  if (low < 0) return undefined;
  for (const fraction of SPOT_CHECK_FRACTIONS) {
    const index = Math.floor(low * fraction);
    if (index < low && !helps(moments[index]!)) return findLatestHelpfulTime(moments.slice(0, index), helps);
  }
  return moments[low];
}
