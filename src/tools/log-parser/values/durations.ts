export type DurationUnit = 'seconds' | 'milliseconds';

const UNITS: readonly (readonly [ms: number, names: RegExp])[] = [
  [1e-6, /^(?:ns|nanos(?:econds?)?)$/],
  [1e-3, /^(?:us|µs|μs|micros(?:econds?)?)$/],
  [1, /^(?:ms|msec|millis(?:econds?)?|millisekunden)$/],
  [1_000, /^(?:s|secs?|seconds?|sekunden)$/],
  [60_000, /^(?:m|mins?|minutes?|minuten)$/],
];

const parseUnitMs = (word: string): number | undefined => UNITS.find(([, names]) => names.test(word))?.[0];

/** The unit in a column's name, in milliseconds: `duration_ms`, `Dauer (s)`, `elapsedSeconds`. */
export function detectUnitMs(name: string): number | undefined {
  // Hangfire's duration field is in milliseconds.
  if (name === 'PerformanceDuration') return 1;
  const words = name
    .normalize('NFKC')
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-zµμ]+/);
  return words.slice(1).flatMap((word) => parseUnitMs(word) ?? [])[0];
}

/** Anything longer than a month is not a job's duration. */
const MAX_DURATION_MS = 31 * 86_400_000;

type Separator = ',' | '.';

/** `1,200.5`, `1.200,5`, `1 200` or `1'200'000`. */
const GROUPED = /^[1-9]\d{0,2}([,. '’])\d{3}(?:\1\d{3})*(?:(?!\1)[.,]\d+)?(?![\d.,])/;
const AMBIGUOUS = /^[1-9]\d{0,2}[.,]\d{3}(?![\d.,])/;

/** What separates a column's thousands, by its other values' decimals. Failing that, `1,200` ms has no decimals. */
export function detectGroupSeparator(values: Iterable<string>, unitMs: number | undefined): Separator | undefined {
  for (const value of values) {
    const decimal = AMBIGUOUS.test(value) ? undefined : /^[^.,]*([.,])\d+$|(?<=[.,]\d{3})([.,])\d+$/.exec(value);
    const mark = decimal?.[1] ?? decimal?.[2];
    if (mark !== undefined && value.indexOf(mark) === value.lastIndexOf(mark)) return mark === '.' ? ',' : '.';
  }
  return unitMs !== undefined && unitMs <= 1 ? ',' : undefined;
}

function removeGrouping(text: string, findSeparator: () => Separator | undefined): string {
  const [number, separator] = GROUPED.exec(text) ?? [];
  if (number === undefined || (AMBIGUOUS.test(text) && separator !== findSeparator())) return text;
  return number.replaceAll(separator!, '') + text.slice(number.length);
}

/**
 * Parses `0.42`, `1,200.5`, `420 ms` or `00:00:01.5`. Returns undefined if it isn't a duration, and `'unit'` if its unit is
 * unknown.
 */
export function parseDurationMs(
  text: string,
  unitMs: number | undefined,
  findGroupSeparator: () => Separator | undefined = () => undefined,
): number | 'unit' | undefined {
  const clock = /^(\d{1,3}):(\d{2}):(\d{2}(?:[.,]\d+)?)$/.exec(text);
  if (clock) return ((Number(clock[1]) * 60 + Number(clock[2])) * 60 + Number(clock[3]!.replace(',', '.'))) * 1_000;
  const [, value, word] =
    /^(\d+(?:[.,]\d+)?(?:e[+-]?\d{1,2})?)\s*([a-zµμ]*)$/i.exec(removeGrouping(text, findGroupSeparator)) ?? [];
  if (value === undefined) return undefined;
  const unit = word === '' ? unitMs : parseUnitMs(word!.toLowerCase());
  if (unit === undefined) return word === '' ? 'unit' : undefined;
  const ms = Number(value.replace(',', '.')) * unit;
  return ms <= MAX_DURATION_MS ? ms : undefined;
}
