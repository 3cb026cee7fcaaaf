import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { isOnLink, SILENCING_FAULTS, separates } from '#engine/failures/faults.ts';
import { HEADROOM, roundDown, roundUp, SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { DISPATCHER, getWorkerNumber } from '../../model/protocol/index.ts';
import type { Entry } from '../../model/types.ts';
import { MAX_USUAL_THRESHOLD, USUAL_BREAKER_FAILURES, USUAL_HEALTHY_AFTER, USUAL_THRESHOLD } from './fixes.ts';
import { getCheckPeriod, type Span } from './outages.ts';
import type { DistributionEvidence, DistributionFix } from './types.ts';

/* A blip is a fault that passes by itself, while the ejection that it caused goes on. */

/** An ejection is to blame if this share of the incident came after the worker's recovery. */
const MIN_NEEDLESS_SHARE = 0.25;
/** A shorter break would send a broken worker test jobs almost all the time. */
const MIN_BREAK_MS = SECOND_MS;

type Ejection = Entry<'breakerOpened' | 'workerTakenOut'>;

export type Blip = {
  readonly ejection: Ejection;
  readonly parameters: Params;
  readonly faultMs: number;
  /** How long the worker stayed out after it had recovered. */
  readonly needlessMs: number;
  readonly readmittedAtMs: number;
};

/** The latest period in which a worker was broken that began by `atMs`. It ends at Infinity if the worker never recovers. */
export function findBrokenPeriod(run: DistributionEvidence, worker: Address, atMs: number): Span | undefined {
  const changes = run.all('parameterChanged', ({ data }) => data.name === 'brokenWorkers');
  const timesMs = [0, ...changes.map(getEntryMs)];
  const isBroken = timesMs.map((ms) => run.getParametersAt(ms).brokenWorkers.includes(getWorkerNumber(worker)));
  const fromMs = timesMs.findLast((ms, index) => ms <= atMs && isBroken[index] && !isBroken[index - 1]);
  if (fromMs === undefined) return undefined;
  return { fromMs, toMs: timesMs.find((ms, index) => ms > fromMs && !isBroken[index]) ?? Infinity };
}

/** The period of the faults that made a worker miss its health checks. A crash is no false alarm, so it has none. */
function findSilentPeriod(run: DistributionEvidence, ejection: Ejection): Span | undefined {
  const { worker } = ejection.data;
  const checks = getCheckPeriod(run, ejection);
  const silences = run.findFaults(SILENCING_FAULTS, checks).filter((fault) => separates(fault, DISPATCHER, worker));
  const slowLinks = run
    .findFaults('slowLink', checks)
    .filter((fault) => isOnLink(fault, DISPATCHER, worker) || isOnLink(fault, worker, DISPATCHER));
  const faults = [...silences, ...slowLinks];
  if (faults.length === 0 || faults.some(({ command }) => command.do === 'crash')) return undefined;
  return {
    fromMs: Math.min(...faults.map(({ fromMs }) => fromMs)),
    toMs: Math.max(...faults.map(({ toMs }) => toMs)),
  };
}

/** When a worker that had recovered could get a job again, or else the end of the run. */
function getReadmittedAtMs(run: DistributionEvidence, ejection: Ejection, recoveredAtMs: number): number {
  const { worker } = ejection.data;
  if (ejection.kind === 'workerTakenOut') {
    const back = run.first('workerTakenBack', ({ id, data }) => id > ejection.id && data.worker === worker);
    return back ? getEntryMs(back) : run.endMs;
  }
  const reopening = run.last(
    'breakerOpened',
    (entry) => entry.id > ejection.id && entry.data.worker === worker && getEntryMs(entry) <= recoveredAtMs,
  );
  const openedAtMs = getEntryMs(reopening ?? ejection);
  return Math.min(run.endMs, openedAtMs + run.getParametersAt(openedAtMs).breakerOpenMs);
}

/** Whether the health checks' threshold is unusually low, and an acceptable one would have bridged the fault. */
const isThresholdTooLow = ({ unhealthyAfter, healthCheckMs }: Params, faultMs: number): boolean =>
  unhealthyAfter < USUAL_THRESHOLD && HEADROOM * faultMs <= MAX_USUAL_THRESHOLD * healthCheckMs;

function toBlip(run: DistributionEvidence, ejection: Ejection): Blip | undefined {
  const atMs = getEntryMs(ejection);
  const fault =
    ejection.kind === 'breakerOpened'
      ? findBrokenPeriod(run, ejection.data.worker, atMs)
      : findSilentPeriod(run, ejection);
  if (fault === undefined || fault.toMs >= run.endMs) return undefined;
  const readmittedAtMs = getReadmittedAtMs(run, ejection, fault.toMs);
  const faultMs = fault.toMs - fault.fromMs;
  const needlessMs = readmittedAtMs - Math.max(atMs, fault.toMs);
  const parameters = run.getParametersAt(atMs);
  const outlastsFault = needlessMs >= MIN_NEEDLESS_SHARE * (faultMs + needlessMs);
  const isHasty = ejection.kind === 'workerTakenOut' && needlessMs > 0 && isThresholdTooLow(parameters, faultMs);
  return outlastsFault || isHasty ? { ejection, parameters, faultMs, needlessMs, readmittedAtMs } : undefined;
}

/** The longest fault comes first, because a setting that tolerates it tolerates the others too. */
export function findBlips(run: DistributionEvidence): readonly Blip[] {
  const ejections = [...run.all('breakerOpened', ({ data }) => !data.isAgain), ...run.all('workerTakenOut')];
  return ejections.flatMap((ejection) => toBlip(run, ejection) ?? []).toSorted((a, b) => b.faultMs - a.faultMs);
}

function getBreakerFixes({ parameters, faultMs, needlessMs }: Blip): DistributionFix[] {
  const failuresPerWorker = (parameters.arrivalRatePerSecond * faultMs) / SECOND_MS / parameters.workers;
  const breakerFailures = Math.max(USUAL_BREAKER_FAILURES, Math.ceil(HEADROOM * failuresPerWorker));
  const breakerOpenMs = Math.max(MIN_BREAK_MS, Math.min(roundUp(faultMs), roundDown(MIN_NEEDLESS_SHARE * needlessMs)));
  const fixes: DistributionFix[] = [];
  // Both let more jobs reach a worker during the blip.
  if (breakerFailures > parameters.breakerFailures && breakerFailures <= MAX_USUAL_THRESHOLD)
    fixes.push({ id: 'tolerant-breaker', changes: { breakerFailures }, trades: ['failures'] });
  if (breakerOpenMs < parameters.breakerOpenMs)
    fixes.push({ id: 'shorter-break', changes: { breakerOpenMs }, trades: ['failures'] });
  return fixes;
}

function getHealthCheckFixes({ parameters, faultMs }: Blip): DistributionFix[] {
  const unhealthyAfter = Math.max(USUAL_THRESHOLD, Math.ceil((HEADROOM * faultMs) / parameters.healthCheckMs));
  const fixes: DistributionFix[] = [];
  if (unhealthyAfter > parameters.unhealthyAfter && unhealthyAfter <= MAX_USUAL_THRESHOLD)
    fixes.push({ id: 'tolerant-checks', changes: { unhealthyAfter } });
  if (parameters.healthyAfter > USUAL_HEALTHY_AFTER)
    fixes.push({ id: 'lower-healthy-threshold', changes: { healthyAfter: USUAL_HEALTHY_AFTER } });
  return fixes;
}

/** A threshold that the blip doesn't reach, then a shorter ejection. */
export const getBlipFixes = (blip: Blip): DistributionFix[] =>
  blip.ejection.kind === 'breakerOpened' ? getBreakerFixes(blip) : getHealthCheckFixes(blip);

export function describeBlip({ ejection, parameters, faultMs, needlessMs }: Blip, run: DistributionEvidence): string {
  const { breakerFailures, breakerOpenMs, unhealthyAfter, healthyAfter, healthCheckMs } = parameters;
  const rule =
    ejection.kind === 'breakerOpened'
      ? `Its circuit breaker opens after ${formatCounted(breakerFailures, 'failure')}, and stays open for ${formatExactMs(breakerOpenMs)}.`
      : `It is taken out of rotation after ${formatCounted(unhealthyAfter, 'failed health check')}, and has to pass ${healthyAfter} to return, with one every ${formatExactMs(healthCheckMs)}.`;
  return `A fault of ${formatMs(faultMs)} got ${run.name(ejection.data.worker)} ejected ${timeLink(ejection)}, and the worker stayed out of rotation for ${formatMs(needlessMs)} although it had recovered. ${rule}`;
}
