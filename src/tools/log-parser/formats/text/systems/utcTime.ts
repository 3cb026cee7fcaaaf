import { parseTimestampMs } from '../../../values/dates.ts';

const UTC_TIME = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:[+-]\d\d:\d\d)?/;

/** Parses a year-first time inside a message. Other forms depend on the server's locale, and give undefined. */
export function parseUtcMs(text: string | undefined): number | undefined {
  const time = UTC_TIME.exec(text ?? '')?.[0];
  return time === undefined ? undefined : parseTimestampMs(time, 'month first');
}
