import { DAY_MS, type DateOrder, parseTimestampMs } from '../../values/dates.ts';

export type Timestamp = {
  /** Unix time, or the time since midnight if there is no date. */
  readonly ms: number;
  readonly hasDate: boolean;
  readonly hasYear: boolean;
  readonly hasFraction: boolean;
  /** Undefined if the text names no zone. */
  readonly utcOffsetMinutes: number | undefined;
};

/** What a timestamp may leave open. It is the same for a whole file. */
export type Calendar = { readonly order: DateOrder; readonly year: string };

const MONTH = '(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec)';
const DATE = [
  String.raw`\d{4}[-/.]\d\d[-/.]\d\d(?:T|,? {1,2})`,
  String.raw`\d\d?[-/.]\d\d?[-/.](?:\d{4}|\d\d),? `,
  String.raw`\d\d?[-/ ]${MONTH}[-/ ]\d{4}[: ]`,
  String.raw`${MONTH} {1,2}\d\d?(?:,? \d{4},?(?: @)?)? `,
].join('|');
const CLOCK = String.raw`\d\d?:\d\d:\d\d(?:[.,]\d{1,9})?(?: [AP]M\b)?(?:Z| ?[+-]\d\d:?\d\d(?!\d)| UTC\b)?`;

/** The source of a pattern for the timestamps that logging libraries write. */
export const TIMESTAMP = `(?:${DATE})?${CLOCK}`;

const ANY_TIMESTAMP = new RegExp(String.raw`(?<![\d:])${TIMESTAMP}`);
const WITHOUT_YEAR = new RegExp(String.raw`^(${MONTH}) +(\d\d?) (?=\d\d?:)`);
const WITHOUT_DATE = /^\d\d?:[\d:.,]+/;

/** A logging format puts its time within this many characters. A later one is part of the message. */
const MAX_FORMAT_LENGTH = 160;

export function parseTimestamp(text: string, { order, year }: Calendar): Timestamp | undefined {
  const clock = WITHOUT_DATE.exec(text)?.[0];
  const ms = parseTimestampMs(clock ?? text.replace(WITHOUT_YEAR, `$1 $2 ${year} `), order);
  if (ms === undefined) return undefined;
  const hasDate = ms >= DAY_MS;
  return {
    ms,
    hasDate,
    hasYear: hasDate && !WITHOUT_YEAR.test(text),
    hasFraction: ms % 1_000 !== 0 || /:\d\d[.,]\d|^\d{13}/.test(text),
    utcOffsetMinutes: hasDate ? parseUtcOffset(text) : undefined,
  };
}

function parseUtcOffset(text: string): number | undefined {
  if (/(?:Z|UTC|^[\d.]+)$/.test(text)) return 0;
  const [, sign, hours, minutes] = /([+-])(\d\d):?(\d\d)$/.exec(text) ?? [];
  return sign === undefined ? undefined : Number(`${sign}1`) * (Number(hours) * 60 + Number(minutes));
}

/** Finds the timestamp in any logging format. */
export function findTimestamp(message: string): string | undefined {
  const found = ANY_TIMESTAMP.exec(message.slice(0, MAX_FORMAT_LENGTH));
  // “enqueued at …”, “eta:[…]”, a call's argument, an exception's text and MassTransit's duration are other times than the line's own.
  return found === null ||
    /(?:\bat |eta:\[|\w\('?)$|Exception: |\b(?:RECEIVE|R-FAULT) "?\w+:\/\//i.test(message.slice(0, found.index))
    ? undefined
    : found[0];
}

/** Every time zone's offset is a multiple of this. */
export const ZONE_STEP_MS = 900_000;

/** Chooses between the time at which a line was collected and the time that the program wrote into it. */
export function mergeTimestamps(outer: Timestamp | undefined, inner: Timestamp | undefined): Timestamp | undefined {
  if (outer === undefined || inner === undefined) return outer ?? inner;
  if (inner.hasYear && (inner.hasFraction || !outer.hasFraction)) return inner;
  if (!outer.hasDate || !inner.hasFraction) return outer;
  const offsetMs = inner.ms - outer.ms;
  return { ...outer, ms: outer.ms + offsetMs - Math.round(offsetMs / ZONE_STEP_MS) * ZONE_STEP_MS, hasFraction: true };
}
