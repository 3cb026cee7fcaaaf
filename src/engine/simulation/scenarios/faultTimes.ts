const MAX_FAULTS = 2_000;

/**
 * Start times of random faults, in milliseconds. Intervals are 0.2 to 1.8 times the mean, rounded, and at least 1.
 * Stops after 2,000 faults.
 */
export function* faultTimes(
  meanMs: number,
  firstMs: number,
  untilMs: number,
  random: () => number,
): Generator<number, void> {
  let atMs = firstMs;
  for (let faults = 0; faults < MAX_FAULTS && atMs < untilMs; faults++) {
    yield atMs;
    // Drawn after the yield, so that it follows the fault's own random draws.
    atMs += Math.max(1, Math.round(meanMs * (0.2 + 1.6 * random())));
  }
}
