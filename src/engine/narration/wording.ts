import { formatMoment } from '#common/format/clock.ts';
import { formatList, withOrdinalSuffix } from '#common/utils/text.ts';
import { parseAddress } from '../simulation/kernel/addresses.ts';
import type { Address, Micros } from '../simulation/kernel/types.ts';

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
    const plural = getName(`${kind}s`);
    return numbers.length > MAX_NAMED
      ? `${numbers.length} ${plural}`
      : `${plural} ${formatList(numbers.sort((a, b) => a - b))}`;
  });
  const all = [...groups, ...alone];
  return all.length === 2 ? all.join(` ${conjunction} `) : formatList(all);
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
    return [{ text: formatMoment(Number(part)), atMicros: Number(part) }];
  });

export const listLinkedTimes = (sentence: string): readonly Micros[] =>
  splitTimeLinks(sentence).flatMap(({ atMicros }) => atMicros ?? []);

export const plainText = (sentence: string): string =>
  splitTimeLinks(sentence)
    .map(({ text }) => text)
    .join('');
