import { parseAddress } from '../simulation/kernel/addresses.ts';
import type { Address, Micros } from '../simulation/kernel/types.ts';
import { formatList, withOrdinalSuffix } from '../utils/text.ts';

/** [5, 7, 9] → "jobs 5, 7 and 9". More than four become a count. */
export function formatJobs(ids: readonly number[], noun = 'job'): string {
  const all = [...new Set(ids)].sort((a, b) => a - b);
  if (all.length === 1) return `${noun} ${all[0]}`;
  return all.length <= 4 ? `${noun}s ${formatList(all)}` : `${all.length} ${noun}s`;
}

/** Larger groups become a count: "53 workers". */
const MAX_NAMED = 8;

/** server-2, server-3 and client-1 → "servers 2 and 3 and client 1". */
export function formatProcesses(
  addresses: readonly Address[],
  getName: (address: Address) => string,
  conjunction = 'and',
): string {
  const byKind = new Map<string, number[]>();
  const alone: string[] = [];
  for (const address of new Set(addresses)) {
    const { kind, number } = parseAddress(address);
    if (number === undefined) alone.push(getName(address));
    else byKind.set(kind, [...(byKind.get(kind) ?? []), number]);
  }
  const groups = [...byKind].map(([kind, numbers]) => {
    if (numbers.length === 1) return getName(`${kind}-${numbers[0]}`);
    const plural = `${getName(`${kind}-1`).replace(/ 1$/, '')}s`;
    return numbers.length > MAX_NAMED
      ? `${numbers.length} ${plural}`
      : `${plural} ${formatList(numbers.sort((a, b) => a - b))}`;
  });
  const all = [...groups, ...alone];
  return all.length === 2 ? all.join(` ${conjunction} `) : formatList(all);
}

/** From here on, a duration is told in minutes. */
const LONG_SPAN_MS = 300_000;

/** Formats a duration: "146 ms", "4.8 seconds", "5 minutes 30 seconds", "1 hour 15 minutes". */
export function formatSpan(ms: number): string {
  const stepMs = ms < 1_000 ? 1 : ms < LONG_SPAN_MS ? 100 : 1_000;
  return formatExactSpan(Math.round(ms / stepMs) * stepMs);
}

/** Formats two durations that a sentence compares. If rounding would make different ones equal, both are exact. */
export function formatSpanPair(firstMs: number, secondMs: number): readonly [string, string] {
  const format = firstMs !== secondMs && formatSpan(firstMs) === formatSpan(secondMs) ? formatExactSpan : formatSpan;
  return [format(firstMs), format(secondMs)];
}

function formatExactSpan(ms: number): string {
  const micros = Math.round(ms * 1_000);
  if (ms < 1_000) return `${micros / 1_000} ms`;
  const minutes = ms < LONG_SPAN_MS ? 0 : Math.floor(micros / 60_000_000);
  const parts = {
    hour: Math.floor(minutes / 60),
    minute: minutes % 60,
    second: (micros - minutes * 60_000_000) / 1_000_000,
  };
  return Object.entries(parts)
    .flatMap(([unit, count]) => (count === 0 ? [] : `${count} ${unit}${count === 1 ? '' : 's'}`))
    .join(' ');
}

const ORDINALS = ['', 'first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh', 'eighth', 'ninth', 'tenth'];
export function formatOrdinal(count: number): string {
  return ORDINALS[count] ?? withOrdinalSuffix(count);
}

/**
 * A time reference for a sentence. It is encoded as `at {700000}`, so that the UI can render it as a link to that time,
 * "at 0.7 s" (`splitTimeLinks`).
 */
export const timeLink = ({ atMicros }: { readonly atMicros: Micros }): string => `at {${Math.round(atMicros)}}`;

export type TextPart = { readonly text: string; readonly atMicros?: Micros };

/** Splits a sentence into plain text and time links. */
export const splitTimeLinks = (sentence: string): readonly TextPart[] =>
  sentence.split(/\{(\d+)\}/).flatMap((part, index) => {
    if (index % 2 === 0) return part === '' ? [] : [{ text: part }];
    return [{ text: formatTime(Number(part)), atMicros: Number(part) }];
  });

export const plainText = (sentence: string): string =>
  splitTimeLinks(sentence)
    .map(({ text }) => text)
    .join('');

/** Milliseconds below three seconds, then tenths, and minutes from two on: "0.851 s", "13.6 s", "2 min 42.5 s". */
function formatTime(micros: Micros): string {
  const ms = micros / 1_000;
  if (ms < 3_000) return `${Number((ms / 1_000).toFixed(3))} s`;
  const tenths = Math.round(ms / 100);
  if (tenths < 1_200) return `${tenths / 10} s`;
  const parts = [
    [Math.floor(tenths / 36_000), 'h'],
    [Math.floor(tenths / 600) % 60, 'min'],
    [(tenths % 600) / 10, 's'],
  ] as const;
  return parts.flatMap(([count, unit]) => (count === 0 ? [] : [`${count} ${unit}`])).join(' ');
}
