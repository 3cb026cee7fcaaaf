import { formatDuration } from './duration.ts';

const UNITS: { readonly [symbol: string]: string } = { ms: 'millisecond', s: 'second', min: 'minute', h: 'hour' };

/** Writes out units and “×”, which a screen reader would read as letters or skip. */
export const spellOut = (text: string): string =>
  text
    .replace(/([\d.]*\d)\s(ms|s|min|h)\b/g, (_, count, unit) => `${count} ${UNITS[unit]}${count === '1' ? '' : 's'}`)
    .replace(/\/s\b/g, ' per second')
    .replaceAll('×', ' times');

/** A moment of a run for screen readers: "2.5 seconds". They would read "0:02.500" as a time of day. */
export const formatSpokenTime = (micros: number): string => spellOut(formatDuration(micros));
