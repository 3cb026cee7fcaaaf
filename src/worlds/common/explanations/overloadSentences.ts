import { formatExactMs } from '#common/format/duration.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence, type RunHistory } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { explainSlowdown, formatPercent, NOW, type Sentences } from './faultExplanations.ts';
import { describeFaults } from './jobImpediments.ts';
import { getLoad, type Overload, type Pool } from './overload.ts';

const formatJobRate = (rate: number): string => `${Number(rate.toFixed(2))} job${rate === 1 ? '' : 's'}`;

/** Undefined unless more jobs arrive at that moment than the pool can finish. */
export function describePoolCapacity(pool: Pool, run: RunHistory, atId = NOW): ExplanationSentence | undefined {
  const { capacity, arrivalRate, availableCount } = getLoad(pool, run, atId);
  if (availableCount === 0 || arrivalRate <= capacity) return undefined;
  const owner = pool.getSize(run.recorded.end.parameters) === 1 ? `${pool.kind}’s` : `${pool.kind}s’`;
  return cite(`The ${owner} capacity ${atId === NOW ? 'is' : 'was'} only about ${formatJobRate(capacity)}/s.`);
}

const SETTING_CLAUSES: { readonly [parameter: string]: (value: number) => string } = {
  arrivalRatePerSecond: (rate) => `The load was set to ${formatJobRate(rate)}/s`,
  processingMs: (ms) => `The job time was set to ${formatExactMs(ms)}`,
  linkMs: (ms) => `The network delay was set to ${formatExactMs(ms)}`,
  failureProbability: (share) => `The failure rate was set to ${formatPercent(share)}`,
  workers: (count) => `The number of workers was set to ${count}`,
  apps: (count) => `The number of apps was set to ${count}`,
};

/** Counts from the trace, because a formula misses whatever else slows the pool down. */
function describeCounts({ fromId, toId }: Overload, run: RunHistory): ExplanationSentence | undefined {
  const arrivals = run.all('itemCreated', ({ id }) => id >= fromId && id <= toId);
  const [from = 0, to = 0] = [arrivals[0]?.atMicros, arrivals.at(-1)?.atMicros];
  if (from === to || run.isFlowStated) return undefined;
  const isInPeriod = ({ atMicros }: TraceEntry) => atMicros >= from && atMicros <= to;
  const arrived = run.all('itemCreated', isInPeriod).length;
  const done = run.all('effectApplied', (entry) => isInPeriod(entry) && entry.data.times === 1).length;
  if (arrived <= done) return undefined;
  return cite(`From {${from}} to {${to}}, ${arrived} jobs arrived and ${done || 'none'} got done.`);
}

export function describeFlow(overload: Overload, run: RunHistory): ExplanationSentence | undefined {
  const { end } = overload;
  return joinSentences(
    end && cite(`A backlog is left from before {${end.atMicros}}.`, end),
    describeCounts(overload, run),
  );
}

export const isPoolFault = ({ kind }: Pool, entry: TraceEntry | undefined): boolean =>
  entry !== undefined &&
  ['crashed', 'paused', 'slowed'].includes(entry.kind) &&
  parseAddress(entry.address).kind === kind;

/**
 * One step with the settings and faults behind an overload. Of the `others`, it omits the pool's own faults: those that
 * the overload doesn't list are repaired or absorbed.
 */
export function describeCauses(
  { pool, settings, faults }: Overload,
  run: RunHistory,
  others: Sentences = [],
  said: Sentences = [],
): ExplanationSentence | undefined {
  const changes = settings.map((setting) => {
    const change = run.drags.skipPassingValue(setting);
    const clause = SETTING_CLAUSES[change.data.name]?.(Number(change.data.value));
    return clause === undefined ? undefined : cite(`${clause} ${timeLink(change)}.`, change);
  });
  const own = faults.map((fault) =>
    fault.kind === 'slowed' ? explainSlowdown(fault.address, run, fault.id) : run.explainFault(fault),
  );
  const relevant = others.filter((other) => !isPoolFault(pool, other?.evidence[0]));
  return joinSentences(...changes, describeFaults([...own, ...relevant], run, [...said, ...changes]));
}
