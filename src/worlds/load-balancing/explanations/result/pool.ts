import type { ResultFact } from '#engine/scene/result/fact.ts';
import { Periods } from '#engine/scene/result/periods.ts';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { getLoadPerWorker, needsWarmUp, usesAutoscaler } from '../../model/protocol/autoscaler.ts';
import { getPlatform } from '../../model/services.ts';
import type { AnyEntry } from '../../model/types.ts';
import { LANES } from './names.ts';

/** How workers joined and left the pool. */
export function getPoolFacts(trace: readonly AnyEntry[], untilMicros: Micros, parameters: Params): ResultFact[] {
  const starts = getStarts(trace, untilMicros, parameters);
  return [
    ...starts,
    ...(usesAutoscaler(parameters) ? mergeStarts(starts) : []),
    ...getHealthGracePeriods(starts, parameters),
    ...getScalings(trace, parameters),
    ...getEmptyPeriods(trace, untilMicros, parameters),
    ...getGracePeriods(trace, untilMicros),
    ...(getPlatform(parameters).routing === 'dns' ? getCachedPeriods(trace, untilMicros) : []),
  ];
}

function getStarts(trace: readonly AnyEntry[], untilMicros: Micros, initial: Params): ResultFact[] {
  const periods = new Periods();
  const parameters = { ...initial };
  for (const { kind, data, address, atMicros } of trace) {
    if (kind === 'parameterChanged') Object.assign(parameters, { [data.name]: data.value });
    if (kind === 'workerReady' || kind === 'crashed' || kind === 'left') periods.end(address, atMicros);
    const isLaunch = (kind === 'started' || kind === 'restarted') && parseAddress(address).kind === 'worker';
    if (isLaunch && atMicros > 0 && needsWarmUp(parameters))
      periods.begin(address, atMicros, () => ({
        kind: 'start',
        process: address,
        label: 'starting',
        shortLabel: 'start',
        tone: 'delayed',
        shape: 'dashed',
      }));
  }
  return periods.getFacts(untilMicros);
}

function getEmptyPeriods(trace: readonly AnyEntry[], untilMicros: Micros, { workers }: Params): ResultFact[] {
  const periods = new Periods();
  function resize(size: number, atMicros: Micros): void {
    if (size > 0) periods.end('empty', atMicros);
    else
      periods.begin('empty', atMicros, () => ({
        kind: 'emptyPool',
        label: atMicros === 0 ? '0 workers' : 'scaled to 0 workers',
        shortLabel: 'none',
        tone: 'waiting',
      }));
  }
  resize(workers, 0);
  for (const { kind, data, atMicros } of trace)
    if (kind === 'parameterChanged' && data.name === 'workers') resize(data.value, atMicros);
  return periods.getFacts(untilMicros);
}

/** Each decision of the autoscaler, with the load that it measured. */
function getScalings(trace: readonly AnyEntry[], { jobsPerWorker }: Params): ResultFact[] {
  const facts: ResultFact[] = [];
  let target = jobsPerWorker;
  for (const { kind, data, atMicros } of trace) {
    if (kind === 'parameterChanged' && data.name === 'jobsPerWorker') target = data.value;
    if (kind !== 'scaled') continue;
    const isScaleIn = data.to < data.from;
    const shortLabel = isScaleIn ? 'scale-in' : 'scale-out';
    const label = `${shortLabel}: load ${getLoadPerWorker(data.unfinished, data.from)}, target ${target}`;
    facts.push({ kind: isScaleIn ? 'scaleIn' : 'scaleOut', label, shortLabel, tone: 'delayed', fromMicros: atMicros });
  }
  return facts;
}

/** From the signal to stop until the worker exits or is killed. */
function getGracePeriods(trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] {
  const periods = new Periods();
  for (const { kind, address, atMicros } of trace) {
    if (kind === 'crashed' || kind === 'left') periods.end(address, atMicros);
    if (kind === 'terminated')
      periods.begin(address, atMicros, () => ({ kind: 'gracePeriod', label: 'grace period', tone: 'suspect' }));
  }
  return periods.getFacts(untilMicros);
}

/** For a chart, which has no lanes: the periods in which any worker starts. */
function mergeStarts(starts: readonly ResultFact[]): ResultFact[] {
  const merged: { fromMicros: Micros; toMicros: Micros }[] = [];
  for (const { fromMicros, toMicros = fromMicros } of starts.toSorted((a, b) => a.fromMicros - b.fromMicros)) {
    const last = merged.at(-1);
    if (last !== undefined && fromMicros <= last.toMicros) last.toMicros = Math.max(last.toMicros, toMicros);
    else merged.push({ fromMicros, toMicros });
  }
  return merged.map((period) => ({
    ...period,
    kind: 'poolStart',
    label: 'scale-out: new workers start',
    shortLabel: 'starting',
    tone: 'delayed',
  }));
}

/** The part of each start in which failed health checks don't count. */
function getHealthGracePeriods(starts: readonly ResultFact[], parameters: Params): ResultFact[] {
  const { healthCheckMs, checksDuringStart, healthGraceMs } = parameters;
  if (healthCheckMs === 0 || !checksDuringStart || healthGraceMs === 0) return [];
  return starts.map(({ fromMicros, toMicros = fromMicros }) => ({
    kind: 'healthGrace',
    process: LANES.checks,
    label: 'ignored in the grace period',
    shortLabel: 'ignored',
    tone: 'active',
    fromMicros,
    toMicros: Math.min(toMicros, fromMicros + msToMicros(healthGraceMs)),
  }));
}

/** How long the caller kept the address of a worker that was told to stop. */
function getCachedPeriods(trace: readonly AnyEntry[], untilMicros: Micros): ResultFact[] {
  const periods = new Periods();
  for (const { kind, data, address, atMicros } of trace) {
    if (kind === 'workerDeregistered') periods.end(data.worker, atMicros);
    if (kind === 'restarted') periods.end(address, atMicros);
    if (kind === 'terminated' && data.reason !== 'unhealthy')
      periods.begin(address, atMicros, () => ({
        kind: 'cachedAddress',
        label: 'address still cached',
        shortLabel: 'cached',
        tone: 'delayed',
      }));
  }
  return periods.getFacts(untilMicros);
}
