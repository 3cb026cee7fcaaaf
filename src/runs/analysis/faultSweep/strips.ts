import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { type FaultInterval, getIntervalMidpoint } from './faultIntervals.ts';
import type { FaultViolation } from './faultTrial.ts';
import type { TrialResults } from './trialResults.ts';

/** A period in which a fault violates an invariant. `scenario` reproduces it, with the fault at `injectedMicros`. */
type VulnerablePeriod = FaultViolation & {
  readonly fromMicros: Micros;
  readonly toMicros: Micros;
  readonly injectedMicros: Micros;
};

/** The vulnerable periods of one process. */
export type VulnerabilityStrip = { readonly address: Address; readonly periods: readonly VulnerablePeriod[] };

/** Groups a process's adjacent intervals that are known or predicted to violate the same invariant. */
export function groupVulnerableIntervals(
  intervals: readonly FaultInterval[],
  results: TrialResults,
): readonly (readonly FaultInterval[])[] {
  const groups: FaultInterval[][] = [];
  let before: { readonly interval: FaultInterval; readonly invariantId: string } | undefined;
  for (const interval of intervals) {
    const invariantId = results.predictViolation(interval);
    if (invariantId === undefined) continue;
    const isAdjacent =
      before?.invariantId === invariantId &&
      before.interval.address === interval.address &&
      before.interval.toMicros === interval.fromMicros;
    if (isAdjacent) groups.at(-1)!.push(interval);
    else groups.push([interval]);
    before = { interval, invariantId };
  }
  return groups;
}

/** Builds each process's strip. A period is included only if a trial in it has confirmed the violation. */
export function buildStrips(intervals: readonly FaultInterval[], results: TrialResults): readonly VulnerabilityStrip[] {
  const strips = new Map<Address, VulnerablePeriod[]>(intervals.map(({ address }) => [address, []]));
  for (const group of groupVulnerableIntervals(intervals, results)) {
    const tried = group.filter((interval) => results.has(interval));
    if (tried.length === 0) continue;
    const sample = tried[tried.length >> 1]!;
    strips.get(sample.address)!.push({
      ...results.violationAt(sample)!,
      fromMicros: group[0]!.fromMicros,
      toMicros: group.at(-1)!.toMicros,
      injectedMicros: getIntervalMidpoint(sample),
    });
  }
  return [...strips].map(([address, periods]) => ({ address, periods }));
}
