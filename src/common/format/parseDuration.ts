const UNITS: readonly (readonly [ms: number, names: RegExp])[] = [
  [86_400_000, /^(?:d|days?)$/],
  [3_600_000, /^(?:h|hrs?|hours?)$/],
  [60_000, /^(?:m|mins?|minutes?)$/],
  [1_000, /^(?:s|secs?|seconds?)$/],
  [1, /^ms$/],
];

const BARE_NUMBER = /^(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/;
const PART = /(\d+(?:\.\d+)?|\.\d+) *([a-z]+) */gy;

/**
 * Parses `45s`, `1m30s`, `1.5h` or `2 min`; a bare number is milliseconds. Units go from large to small, each at most
 * once. Undefined for anything else, including a negative duration.
 */
export function parseDurationMs(text: string): number | undefined {
  const normalized = text.trim().toLowerCase();
  if (BARE_NUMBER.test(normalized)) return Number.isFinite(Number(normalized)) ? Number(normalized) : undefined;
  let totalMs = 0;
  let previousUnitMs = Number.POSITIVE_INFINITY;
  let length = 0;
  for (const [part, amount, name] of normalized.matchAll(PART)) {
    const unitMs = UNITS.find(([, names]) => names.test(name!))?.[0];
    if (unitMs === undefined || unitMs >= previousUnitMs) return undefined;
    totalMs += Number(amount) * unitMs;
    previousUnitMs = unitMs;
    length += part.length;
  }
  if (length === 0 || length < normalized.length || !Number.isFinite(totalMs)) return undefined;
  // Removes floating-point noise: 1.1 × 3,600,000 is not a whole number.
  return Number(totalMs.toPrecision(15));
}
