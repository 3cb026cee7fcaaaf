const DURATION = /(?<![\w.,-])(\d[\d,]{0,15}(?:\.\d{1,9})?) ?(ms|s|secs?|m|mins?|h|hrs?)(?= |$)/g;
const UNIT_MS: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000 };

/** Parses a duration such as “2s 40ms”. */
export function parseDurationMs(text: string): number | undefined {
  const parts = [...text.matchAll(DURATION)].map(
    ([, amount = '', unit = '']) =>
      Number(amount.replaceAll(',', '')) * (unit === 'ms' ? 1 : (UNIT_MS[unit.charAt(0)] ?? 0)),
  );
  return parts.length > 0 ? parts.reduce((sum, ms) => sum + ms) : undefined;
}
