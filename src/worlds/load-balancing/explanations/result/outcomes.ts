import { range, rollup } from 'd3-array';
import type { ResultFact } from '#engine/scene/result/fact.ts';
import { Periods } from '#engine/scene/result/periods.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { getPlatform } from '../../model/services.ts';
import type { AnyEntry } from '../../model/types.ts';

/** How each attempt ended, for charts, and the totals of a run. */
export function getOutcomeFacts(trace: readonly AnyEntry[], untilMicros: Micros, parameters: Params): ResultFact[] {
  const outcomes = trace.flatMap((entry): ResultFact | ResultFact[] => {
    const outcome = describeOutcome(entry);
    return outcome === undefined ? [] : { ...outcome, process: entry.address, fromMicros: entry.atMicros };
  });
  const total = (kind: string, count: number, label: string): ResultFact => ({
    kind,
    result: String(count),
    label,
    tone: 'soft',
    shape: 'total',
    fromMicros: untilMicros,
  });
  const count = (kind: string) => outcomes.filter((fact) => fact.kind === kind).length;
  const ejections = trace.filter(({ kind }) => kind === 'workerTakenOut').length;
  return [
    ...outcomes,
    total('failedCount', count('failed'), 'failed'),
    total('inTimeCount', count('inTime'), 'in time'),
    total('rejectedCount', count('rejected'), 'rejected'),
    // One worker can be taken out several times.
    total('takenOutCount', ejections, ejections > 1 ? 'times out of rotation' : 'out of rotation'),
    total(
      'restartCount',
      trace.filter(({ kind }) => kind === 'workerReplaced').length,
      getPlatform(parameters).replace.participle,
    ),
    ...getSenderLevels(trace),
    ...getRetryRates(trace, untilMicros),
    ...getSlowSpells(trace, untilMicros, parameters.processingMs),
  ];
}

function describeOutcome({ kind, data }: AnyEntry): Pick<ResultFact, 'kind' | 'label' | 'tone'> | undefined {
  if (kind === 'workFinished') return { kind: 'done', label: 'done', tone: 'working' };
  if (kind === 'workFailed' || kind === 'connectionFailed') return { kind: 'failed', label: 'failed', tone: 'failed' };
  if (kind === 'jobRefused') return { kind: 'rejected', label: 'rejected', tone: 'delayed' };
  if (kind === 'clientAnswered' && data.isDone) return { kind: 'inTime', label: 'in time', tone: 'working' };
  const isTimeout = kind === 'clientGaveUp' || (kind === 'retryPlanned' && data.after === 'clientGaveUp');
  return isTimeout ? { kind: 'timedOut', label: 'timed out', tone: 'failed' } : undefined;
}

/** What a full load balancer does to its senders: how many it has rejected, and how many wait. */
function getSenderLevels(trace: readonly AnyEntry[]): ResultFact[] {
  const waiting = new Set<number>();
  let rejected = 0;
  return trace.flatMap(({ kind, data, atMicros: fromMicros }): ResultFact | ResultFact[] => {
    if (kind === 'jobRefused')
      return { kind: 'senders', label: 'rejected so far', tone: 'failed', value: ++rejected, fromMicros };
    if (kind === 'jobHeldBack') waiting.add(data.itemId);
    else if (kind !== 'jobDispatched' || !waiting.delete(data.itemId)) return [];
    return { kind: 'senders', label: 'waiting', tone: 'active', value: waiting.size, fromMicros };
  });
}

/** How many retries the clients sent in each whole second, from the first retry on. */
function getRetryRates(trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] {
  const toSecond = (atMicros: Micros) => Math.floor(atMicros / MICROS_PER_SECOND);
  const retries = trace.filter(({ kind }) => kind === 'jobRetried');
  if (retries[0] === undefined) return [];
  const counts = rollup(
    retries,
    ({ length }) => length,
    ({ atMicros }) => toSecond(atMicros),
  );
  return range(toSecond(retries[0].atMicros), toSecond(untilMicros)).map((second) => ({
    kind: 'retryRate',
    label: 'retries/s',
    tone: 'neutral',
    value: counts.get(second) ?? 0,
    fromMicros: second * MICROS_PER_SECOND,
  }));
}

function getSlowSpells(trace: readonly AnyEntry[], untilMicros: Micros, usualMs: number): ResultFact[] {
  const periods = new Periods();
  for (const { kind, data, atMicros } of trace) {
    if (kind !== 'parameterChanged' || data.name !== 'processingMs') continue;
    if (data.value <= usualMs) periods.end('slow', atMicros);
    else
      periods.begin('slow', atMicros, () => ({
        kind: 'slowSpell',
        label: 'workers slow',
        shortLabel: 'slow',
        tone: 'delayed',
      }));
  }
  return periods.getFacts(untilMicros);
}
