import type { Address, Micros } from '../../kernel/types.ts';
import type { Harm } from './faultTrial.ts';
import type { Findings } from './findings.ts';
import { middleOf, type Station } from './stations.ts';

/** A period in which a fault violates an invariant. `scenario` reproduces it, with the fault at `triedMicros`. */
export type WeakStretch = Harm & {
  readonly fromMicros: Micros;
  readonly toMicros: Micros;
  readonly triedMicros: Micros;
};

/** The vulnerable periods of one process. */
export type Strip = { readonly address: Address; readonly stretches: readonly WeakStretch[] };

/** Groups a process's adjacent intervals that are known or predicted to violate the same invariant. */
export function weakGroups(intervals: readonly Station[], results: Findings): readonly (readonly Station[])[] {
  const groups: Station[][] = [];
  let before: { readonly interval: Station; readonly promise: string } | undefined;
  for (const interval of intervals) {
    const promise = results.likelyAt(interval);
    if (promise === undefined) continue;
    const isAdjacent =
      before?.promise === promise &&
      before.interval.address === interval.address &&
      before.interval.toMicros === interval.fromMicros;
    if (isAdjacent) groups.at(-1)!.push(interval);
    else groups.push([interval]);
    before = { interval, promise };
  }
  return groups;
}

/** Builds each process's strip. A period is included only if a trial in it has confirmed the violation. */
export function stripsOf(intervals: readonly Station[], results: Findings): readonly Strip[] {
  const strips = new Map<Address, WeakStretch[]>(intervals.map(({ address }) => [address, []]));
  for (const group of weakGroups(intervals, results)) {
    const tried = group.filter((interval) => results.has(interval));
    if (tried.length === 0) continue;
    const sample = tried[tried.length >> 1]!;
    strips.get(sample.address)!.push({
      ...results.harmAt(sample)!,
      fromMicros: group[0]!.fromMicros,
      toMicros: group.at(-1)!.toMicros,
      triedMicros: middleOf(sample),
    });
  }
  return [...strips].map(([address, stretches]) => ({ address, stretches }));
}
