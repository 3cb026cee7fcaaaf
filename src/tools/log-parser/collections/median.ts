/** The upper median; 0 for an empty list. */
export function median(values: readonly number[]): number {
  return new Float64Array(values).sort()[Math.floor(values.length / 2)] ?? 0;
}
