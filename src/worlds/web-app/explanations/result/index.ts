import type { ResultFact, WorldFacts } from '#engine/scene/result/fact.ts';
import { Periods } from '#engine/scene/result/periods.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { processes } from '../../model/processes.ts';
import { REQUEST_ENDS } from '../../model/protocol/facts.ts';
import type { AnyEntry, Kind } from '../../model/types.ts';
import { getShortName, OVERLOADS } from '../../picture/messageLanes.ts';
import { ROUTE_NOUNS } from '../eventLog.ts';

/* A playground's Result view has the meters' charts. These facts are for a comparison, which has lanes. */

const RELEVANT_KINDS: ReadonlySet<string> = new Set<Kind>([...REQUEST_ENDS, 'stateEntered', 'slowed']);

export const facts: WorldFacts = {
  isRelevant: ({ kind }) => RELEVANT_KINDS.has(kind),
  getFacts(entries, untilMicros) {
    const trace = entries as readonly AnyEntry[];
    return [...getPeriodFacts(trace, untilMicros), ...getRequestFacts(trace, untilMicros)];
  },
  getProcessName: getShortName,
  processKinds: processes.map(({ kind }) => kind),
  jobNoun: 'request',
  spanMs: 30_000,
  defaultKinds: { process: ['slow', 'overload', 'unserved', 'servedCount', 'unservedCount'], job: [] },
};

/** When each part was slow or overloaded. */
function getPeriodFacts(trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] {
  const periods = new Periods();
  for (const { kind, data, address: process, atMicros } of trace) {
    const [overloadKey, slowKey] = [`overload of ${process}`, `slowdown of ${process}`];
    if (kind === 'crashed' || kind === 'stateEntered') periods.end(overloadKey, atMicros);
    if (kind === 'slowed') periods.end(slowKey, atMicros);

    const overload = kind === 'stateEntered' ? OVERLOADS[data.state] : undefined;
    if (overload) {
      const [label, shortLabel] = overload.labels;
      periods.begin(overloadKey, atMicros, () => ({
        kind: 'overload',
        process,
        label,
        shortLabel,
        tone: overload.tone,
      }));
    }
    if (kind === 'slowed' && data.factor > 1) {
      const label = `${data.factor}× slower`;
      periods.begin(slowKey, atMicros, () => ({ kind: 'slow', process, label, shortLabel: 'slow', tone: 'suspect' }));
    }
  }
  return periods.getFacts(untilMicros);
}

/** The periods in which every request of a kind failed, and the totals. */
function getRequestFacts(trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] {
  const periods = new Periods();
  let [served, unserved] = [0, 0];
  for (const { kind, data, address: process, atMicros } of trace) {
    if (kind === 'requestAnswered') {
      served++;
      periods.end(data.route, atMicros);
    } else if (kind === 'requestRejected' || kind === 'requestFailed' || kind === 'requestAbandoned') {
      unserved++;
      if (periods.isOpen(data.route)) continue;
      const fact = {
        kind: 'unserved',
        process,
        lane: data.route,
        label: `${ROUTE_NOUNS[data.route]}s fail`,
        shortLabel: 'fail',
        tone: 'failed',
      } as const;
      periods.begin(data.route, atMicros, () => fact);
    }
  }
  const total = { tone: 'soft', shape: 'total', fromMicros: untilMicros } as const;
  return [
    ...periods.getFacts(untilMicros),
    { ...total, kind: 'servedCount', label: 'served', result: String(served) },
    { ...total, kind: 'unservedCount', label: 'not served', result: String(unserved) },
  ];
}
