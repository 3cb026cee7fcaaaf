import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { formatTimes } from '#common/format/inWords.ts';
import { sumBy } from '#common/utils/math.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import type { PageId } from '#engine/failures/failureTexts.ts';
import { SILENCING_FAULTS, separates } from '#engine/failures/faults.ts';
import { HEADROOM, MINUTE_MS, roundUp } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { DISPATCHER, getWorkerNumber } from '../../model/protocol/index.ts';
import { getPlatform } from '../../model/services.ts';
import type { Entry } from '../../model/types.ts';
import { describeBlip, findBlips, findBrokenPeriod, getBlipFixes } from './blips.ts';
import { explainCongestion } from './explain.ts';
import {
  getProbeTimeoutMs,
  MAX_PROBE_TIMEOUT_MS,
  MAX_USUAL_THRESHOLD,
  USUAL_BREAK_MS,
  USUAL_HEALTHY_AFTER,
  USUAL_THRESHOLD,
} from './fixes.ts';
import { fixTexts } from './fixTexts.ts';
import { getLongestBusyMs, getLongestWorkMs, getPhases, getSlowedMs, getUtilisation } from './load.ts';
import { getCheckPeriod, isDuring, type Span } from './outages.ts';
import { procedures, ROLL_BACK_ADVICE } from './procedures.ts';
import {
  CONGESTION_HARMS,
  type DistributionEvidence,
  type DistributionFailure,
  type DistributionFix,
} from './types.ts';

/* Health checks and circuit breakers keep jobs from workers that could do them. */

/** An overload for this share of the run explains more than the health checks do. */
const LASTING_SHARE = 0.25;
/** An Application Load Balancer accepts no longer timeout. */
const MAX_CHECK_TIMEOUT_MS = 2 * MINUTE_MS;
/** A higher healthy threshold is unusual. */
const MAX_USUAL_HEALTHY_AFTER = 5;

const PINGS = 'The load balancer pings each worker to see whether it’s alive.';

type Ejection = Entry<'workerTakenOut' | 'workerReplaced'>;

const isCutOff = (run: DistributionEvidence, worker: Address, span: Span): boolean =>
  run.findFaults(SILENCING_FAULTS, span).some((fault) => separates(fault, DISPATCHER, worker));

const findSlowdown = (run: DistributionEvidence, ejection: Ejection) =>
  run.findFault('slow', { target: ejection.data.worker, ...getCheckPeriod(run, ejection) });

/** Whether the worker only had long jobs, at its usual speed. Taking out one that is slower than its peers is right. */
const wasHealthy = (run: DistributionEvidence, ejection: Ejection): boolean =>
  wasBusy(run, ejection) && findSlowdown(run, ejection) === undefined;

/** Whether the checks failed only because they waited for a job, whatever made that job long. */
function wasBusy(run: DistributionEvidence, ejection: Ejection): boolean {
  const { worker } = ejection.data;
  const { fromMs, toMs } = getCheckPeriod(run, ejection);
  const { routingDelayMs } = run.getParametersAt(toMs);
  const isSilent = isCutOff(run, worker, { fromMs, toMs });
  const hasSlowLink = run.findFault('slowLink', { target: worker, fromMs, toMs }) !== undefined;
  const stopping = { fromMs: fromMs - routingDelayMs, toMs };
  return (
    !isSilent &&
    !hasSlowLink &&
    !run.first('terminated', (stop) => stop.address === worker && stop.id < ejection.id && isDuring(stop, stopping))
  );
}

/** Whether this ejection took the last worker out of rotation. */
function leavesNoWorker(run: DistributionEvidence, ejection: Entry<'workerTakenOut'>): boolean {
  const count = (kind: 'workerTakenOut' | 'workerTakenBack') => run.all(kind, ({ id }) => id <= ejection.id).length;
  return count('workerTakenOut') - count('workerTakenBack') >= run.getParametersAt(getEntryMs(ejection)).workers;
}

function getProbeAdvice(run: DistributionEvidence, ejections: readonly Entry<'workerTakenOut'>[]): string | undefined {
  if (getLongestWorkMs(run) > USUAL_THRESHOLD * MAX_PROBE_TIMEOUT_MS)
    return `${formatProcedure(procedures['check-outside-queue'])} A timeout that outlasts such jobs would hide a real crash for too long.`;
  if (!ejections.some((ejection) => leavesNoWorker(run, ejection))) return undefined;
  const example = getPlatform(run.parameters).followsKubernetes ? ' as behind a Kubernetes Service,' : '';
  return `For a time no worker was in rotation. In this run, new jobs then only wait, so more tolerant checks change little. Where such requests fail,${example} raise the check’s timeout and threshold.`;
}

function describeLateChecks(run: DistributionEvidence, ejection: Ejection): string {
  const { linkMs, healthTimeoutMs, unhealthyAfter } = run.getParametersAt(getEntryMs(ejection));
  const slowdown = findSlowdown(run, ejection);
  const answerMs = (slowdown ? getLongestBusyMs(run) : getLongestWorkMs(run)) + 2 * linkMs;
  const reason =
    2 * linkMs >= healthTimeoutMs
      ? `A health check needs ${formatMs(2 * linkMs)} for the round trip alone`
      : `A busy worker answers a health check only after its job. ${slowdown ? `After ${slowdown.text}, that` : 'That'} takes up to ${formatMs(answerMs)} with the round trip`;
  return `${reason}. The check’s timeout is ${formatExactMs(healthTimeoutMs)}, and the unhealthy threshold is ${unhealthyAfter}.`;
}

/** Enough failed checks to outlast the longest job twice. Undefined if that would hide a hang for too long. */
function raiseThreshold(run: DistributionEvidence, parameters: Params): DistributionFix | undefined {
  const { healthCheckMs, healthTimeoutMs, linkMs } = parameters;
  const unhealthyAfter = Math.max(USUAL_THRESHOLD, Math.ceil((HEADROOM * getLongestBusyMs(run)) / healthCheckMs));
  if (unhealthyAfter > MAX_USUAL_THRESHOLD || unhealthyAfter <= parameters.unhealthyAfter) return undefined;
  const timeoutMs = 2 * linkMs >= healthTimeoutMs ? getProbeTimeoutMs(run, parameters) : healthTimeoutMs;
  return { id: 'tolerant-checks', changes: { unhealthyAfter, healthTimeoutMs: timeoutMs } };
}

/** A timeout that outlasts the longest job. It needs no headroom, because several checks in a row must fail. */
function raiseTimeout(run: DistributionEvidence, parameters: Params): DistributionFix | undefined {
  const healthTimeoutMs = roundUp(getLongestBusyMs(run) + 2 * parameters.linkMs);
  if (healthTimeoutMs > MAX_CHECK_TIMEOUT_MS || healthTimeoutMs <= parameters.healthTimeoutMs) return undefined;
  const unhealthyAfter = Math.max(USUAL_THRESHOLD, parameters.unhealthyAfter);
  // Kubernetes accepts a timeout above the interval, but Cloud Run refuses it (API reference, “Probe”).
  const isIntervalTooShort = !getPlatform(parameters).followsKubernetes && parameters.healthCheckMs <= healthTimeoutMs;
  const interval = isIntervalTooShort && { healthCheckMs: roundUp(healthTimeoutMs + 1) };
  return { id: 'tolerant-checks', changes: { healthTimeoutMs, unhealthyAfter, ...interval } };
}

/** A higher threshold bridges one long job. If every job is that long, each check is late, and only the timeout helps. */
function tolerateBusyWorker(run: DistributionEvidence, ejection: Ejection): DistributionFix | undefined {
  const { worker } = ejection.data;
  const start = run.last('workStarted', ({ address, id }) => address === worker && id < ejection.id);
  const startMs = getEntryMs(start ?? ejection);
  const plainJobMs = getSlowedMs(run, worker, startMs, run.getParametersAt(startMs).processingMs);
  const parameters = run.getParametersAt(getEntryMs(ejection));
  const [threshold, timeout] = [raiseThreshold(run, parameters), raiseTimeout(run, parameters)];
  return HEADROOM * plainJobMs > getLongestBusyMs(run) ? (timeout ?? threshold) : (threshold ?? timeout);
}

export const livenessKillsBusy: DistributionFailure = {
  id: 'liveness-kills-busy',
  harms: ['failures', 'restarts', ...CONGESTION_HARMS],
  detect(run, harmId) {
    // Jobs wait at a slowed worker with or without its restart.
    const isBlamed = harmId === 'waitingTimeP95Ms' ? wasHealthy : wasBusy;
    const restarts = run.all('workerReplaced', (restart) => isBlamed(run, restart));
    const [first] = restarts;
    if (first === undefined) return undefined;
    const failed = run.all('connectionFailed', ({ data }) => data.isUnhealthy === true).length;
    const { replace } = getPlatform(run.parameters);
    const outcome = harmId === 'failures' ? 'That made its jobs fail.' : explainCongestion(harmId);
    const when = `${restarts.length > 1 ? `${formatTimes(restarts.length)}, first ` : ''}${timeLink(first)}`;
    return {
      cause: `${describeLateChecks(run, first)} So a worker that was only busy was ${replace.participle} ${when}.${failed > 0 ? ` That failed ${formatCounted(failed, 'attempt')}.` : ''}`,
      explanation: `${PINGS} One was working but answered late, so it was taken for dead and ${replace.participle}.${harmId === 'restarts' ? '' : ` ${outcome}`}`,
      fixes: [
        tolerateBusyWorker(run, first),
        { id: 'readiness-only', changes: { whenUnhealthy: 'takeOut' }, trades: ['takenOut'] },
      ],
      advice: 'Answer the liveness probe outside the work queue, on a thread of its own.',
    };
  },
};

export const hungWorker: DistributionFailure = {
  id: 'hung-worker',
  harms: ['failures', 'restarts', 'takenOut', ...CONGESTION_HARMS],
  detect(run, harmId) {
    const fault = run.findFaults('pause', { target: 'worker' }).find(({ addresses, fromMs, toMs }) =>
      run.first(['workerTakenOut', 'workerReplaced'], (entry) => {
        const isLasting = entry.kind === 'workerReplaced' || toMs >= run.endMs;
        return isLasting && addresses.includes(entry.data.worker) && isDuring(entry, { fromMs, toMs });
      }),
    );
    if (fault === undefined) return undefined;
    const restart = run.first(
      'workerReplaced',
      (entry) => fault.addresses.includes(entry.data.worker) && isDuring(entry, fault),
    );
    if (restart !== undefined) {
      if (harmId !== 'failures' && harmId !== 'restarts') return undefined;
      const { replace } = getPlatform(run.parameters);
      return {
        cause: `After ${fault.text}, the worker missed its health checks, and was ${replace.participle} ${timeLink(restart)}. A ${replace.noun} fails the jobs that the worker has.`,
        explanation: `${PINGS} A frozen worker can’t answer, so it was ${replace.participle}. That fails any job that it still has.`,
        fault,
        advice: 'That is what a liveness probe is for. Let the clients retry, and find out why the worker hung.',
      };
    }
    if (harmId === 'failures' || harmId === 'restarts') return undefined;
    return {
      cause: `After ${fault.text}, the health checks took the worker out of rotation, but nothing replaced it. It keeps its jobs, and the other workers get all new ones.`,
      explanation: `A frozen worker can’t answer pings, so the load balancer stopped using it. But nothing replaced it, or took over its jobs.${harmId === 'takenOut' ? '' : ` ${explainCongestion(harmId)}`}`,
      fault,
      fixes: [{ id: 'liveness-probe', changes: { whenUnhealthy: 'restart' }, trades: ['failures', 'restarts'] }],
      advice: 'Replace a worker that stays unhealthy, as a liveness probe or an Auto Scaling group does.',
    };
  },
};

const SHARED_FAULT_ADVICE =
  'A fault that all workers share would eject new ones too. Limit how many may be ejected at a time.';

/** The page for a last worker that left the rotation, if it wasn't taken out for being busy. */
function getEmptyPoolPageId(staysBroken: boolean, isEjected: boolean): PageId {
  if (staysBroken) return 'distribution/circuit-open';
  return isEjected ? 'distribution/all-backends-ejected' : 'distribution/no-workers';
}

export const noReadyWorker: DistributionFailure = {
  id: 'no-ready-worker',
  harms: ['refused'],
  detect(run, harmId) {
    const refusals = run.all('jobRefused', ({ data }) => data.hasNoWorker === true);
    const [first] = refusals;
    if (first === undefined || 2 * refusals.length < run.metric('refused')) return undefined;
    const parameters = run.getParametersAt(getEntryMs(first));
    const last = run.last(
      ['workerTakenOut', 'workerReplaced', 'breakerOpened', 'workerDeregistered'],
      ({ id }) => id < first.id,
    );
    const busy = last?.kind === 'workerTakenOut' && wasBusy(run, last) ? last : undefined;
    const opened = last?.kind === 'breakerOpened' ? last : undefined;
    const staysBroken =
      opened !== undefined && findBrokenPeriod(run, opened.data.worker, getEntryMs(opened))?.toMs === Infinity;
    const hasty = opened && hastyBreaker.detect(run, harmId);
    const blips = findBlips(run).filter(
      ({ ejection, readmittedAtMs }) => ejection.id < first.id && readmittedAtMs >= getEntryMs(first),
    );
    const [blip] = blips;
    const { workers, brokenWorkers } = parameters;
    const hitWorkers = new Set([
      ...brokenWorkers,
      ...blips.map(({ ejection }) => getWorkerNumber(ejection.data.worker)),
    ]);
    // One more worker would pass the replay only because the script's fault doesn't name it.
    const isFaultShared = workers > 1 && hitWorkers.size >= workers;
    const sharedFaultAdvice = isFaultShared ? SHARED_FAULT_ADVICE : undefined;
    const advice = staysBroken ? ROLL_BACK_ADVICE : sharedFaultAdvice;

    const pool = workers === 1 ? 'The only worker was' : `All ${workers} workers were`;
    const sentences = [
      busy && describeLateChecks(run, busy),
      blip && describeBlip(blip, run),
      staysBroken && `${run.capitalisedName(opened.data.worker)} fails every job, so its circuit breaker opened.`,
      hasty?.cause,
      `${pool} out of rotation ${timeLink(first)}.`,
      `For lack of a worker, the load balancer rejected ${formatCounted(refusals.length, 'job')}.`,
    ];
    return {
      cause: sentences.filter(Boolean).join(' '),
      explanation: `The load balancer skips any worker that ${busy ? 'answers its pings late, even if it’s only busy' : 'seems unhealthy or isn’t ready'}. That left no worker at all, so it rejected new jobs.`,
      pageId: busy ? undefined : getEmptyPoolPageId(staysBroken, blip !== undefined || opened !== undefined),
      fixes: [
        busy && tolerateBusyWorker(run, busy),
        ...(blip ? getBlipFixes(blip) : []),
        ...(hasty?.fixes ?? []),
        !isFaultShared && { id: 'more-workers', changes: { workers: workers + 1 } },
      ],
      advice: advice ?? fixTexts['more-workers'].steps,
      adviceWithFixes: advice,
    };
  },
};

function hasLastingOverload(run: DistributionEvidence): boolean {
  const overloads = getPhases(run).filter((phase) => getUtilisation(phase) >= 1);
  return sumBy(overloads, ({ fromMs, toMs }) => toMs - fromMs) >= LASTING_SHARE * run.endMs;
}

/** A circuit breaker is a passive health check. With a timeout below a healthy job's time, it ejects healthy workers. */
export const hastyBreaker: DistributionFailure = {
  id: 'hasty-breaker',
  harms: CONGESTION_HARMS,
  detect(run, harmId) {
    const neededMs = getLongestWorkMs(run) + 2 * run.parameters.linkMs;
    const getTimeoutMs = (entry: Entry<'breakerOpened'>) => run.getParametersAt(getEntryMs(entry)).breakerTimeoutMs;
    const first = run.first('breakerOpened', (opened) => {
      const [toMs, timeoutMs] = [getEntryMs(opened), getTimeoutMs(opened)];
      if (timeoutMs === 0 || timeoutMs > neededMs) return false;
      const isTimeout = run.first('replyTimedOut', ({ causeId }) => causeId === opened.causeId) !== undefined;
      return isTimeout && !isCutOff(run, opened.data.worker, { fromMs: toMs - timeoutMs, toMs });
    });
    if (first === undefined) return undefined;
    return {
      cause: `A job takes up to ${formatMs(neededMs)} with the round trip, but the circuit breaker counts it as failed after ${formatExactMs(getTimeoutMs(first))}. So the breaker of a healthy worker opened ${timeLink(first)}.`,
      explanation: `The load balancer stops using a worker that answers late. But a normal job can take that long, so it shut out a worker that was working. ${explainCongestion(harmId)}`,
      fixes: [{ id: 'longer-breaker-timeout', changes: { breakerTimeoutMs: roundUp(HEADROOM * neededMs) } }],
    };
  },
};

export const probeCascade: DistributionFailure = {
  id: 'probe-cascade',
  harms: [...CONGESTION_HARMS, 'takenOut'],
  detect(run, harmId) {
    const ejections = run.all('workerTakenOut', (ejection) => wasHealthy(run, ejection));
    const [first] = ejections;
    if (first === undefined) return undefined;
    const parameters = run.getParametersAt(getEntryMs(first));
    const { healthCheckMs, healthTimeoutMs, unhealthyAfter, linkMs } = parameters;
    const timeoutMs = Math.max(healthTimeoutMs, getProbeTimeoutMs(run, parameters));
    const isTooFar = 2 * linkMs >= healthTimeoutMs;
    return {
      cause: `${describeLateChecks(run, first)} So a healthy worker was taken out of rotation ${ejections.length > 1 ? `${formatTimes(ejections.length)}, first ` : ''}${timeLink(first)}.`,
      explanation: `${PINGS} A healthy one answered late${isTooFar ? '' : ' because it was busy'}, so it got no more jobs for a time.${harmId === 'takenOut' ? '' : ` ${explainCongestion(harmId)}`}`,
      fixes: [
        run.usualJobMs < USUAL_THRESHOLD * MAX_PROBE_TIMEOUT_MS && {
          id: 'tolerant-checks',
          changes: {
            healthTimeoutMs: timeoutMs,
            healthCheckMs: Math.max(healthCheckMs, timeoutMs),
            unhealthyAfter: Math.max(USUAL_THRESHOLD, unhealthyAfter),
          },
        },
      ],
      advice: hasLastingOverload(run) || isTooFar ? undefined : getProbeAdvice(run, ejections),
    };
  },
};

/** A worker that is still out although it has passed the usual number of checks. */
const findLateReturn = (run: DistributionEvidence) =>
  run.first('workerTakenOut', (ejection) => {
    const { id } = ejection;
    const { worker } = ejection.data;
    const { healthyAfter, healthCheckMs } = run.getParametersAt(getEntryMs(ejection));
    if (healthyAfter <= MAX_USUAL_HEALTHY_AFTER) return false;
    const back = run.first('workerTakenBack', (entry) => entry.id > id && entry.data.worker === worker);
    const lastFailure = run.last(
      'checkFailed',
      (entry) => entry.data.worker === worker && entry.id < (back?.id ?? Infinity),
    )!;
    const passingMs = (back ? getEntryMs(back) : run.endMs) - getEntryMs(lastFailure);
    return passingMs > MAX_USUAL_HEALTHY_AFTER * healthCheckMs;
  });

/** A breaker that stays open for long after its worker works again. */
const findLongBreak = (run: DistributionEvidence) =>
  run.first('breakerOpened', (opened) => {
    const { breakerOpenMs } = run.getParametersAt(getEntryMs(opened));
    const halfwayMs = (getEntryMs(opened) + Math.min(run.endMs, getEntryMs(opened) + breakerOpenMs)) / 2;
    const isBroken = run.getParametersAt(halfwayMs).brokenWorkers.includes(getWorkerNumber(opened.data.worker));
    const isOut = isCutOff(run, opened.data.worker, { fromMs: halfwayMs, toMs: halfwayMs });
    return breakerOpenMs >= HEADROOM * USUAL_BREAK_MS && !isBroken && !isOut;
  });

const explainLateReturn = (harmId: string): string =>
  `The load balancer stopped using a worker that had trouble, and still left it out after it had recovered. ${explainCongestion(harmId)}`;

/** Even a usual ejection is too long if it costs more time than its fault did. */
function detectBlip(run: DistributionEvidence, harmId: string) {
  const blip = findBlips(run).find(({ faultMs, needlessMs }) => needlessMs > faultMs);
  if (blip === undefined || hasLastingOverload(run)) return undefined;
  return {
    cause: describeBlip(blip, run),
    explanation: explainLateReturn(harmId),
    fixes: getBlipFixes(blip),
    expectedDelayMs: blip.faultMs + blip.needlessMs + run.longestJobMs,
  };
}

export const slowReadmission: DistributionFailure = {
  id: 'slow-readmission',
  harms: CONGESTION_HARMS,
  detect(run, harmId) {
    const ejection = findLateReturn(run) ?? findLongBreak(run);
    if (ejection === undefined) return detectBlip(run, harmId);
    const { healthyAfter, healthCheckMs, breakerOpenMs } = run.getParametersAt(getEntryMs(ejection));
    const start = `${run.capitalisedName(ejection.data.worker)} was taken out of rotation ${timeLink(ejection)}, and stayed out after it had recovered.`;
    if (ejection.kind === 'breakerOpened')
      return {
        cause: `${start} Its circuit breaker stays open for ${formatExactMs(breakerOpenMs)}.`,
        explanation: explainLateReturn(harmId),
        fixes: [{ id: 'shorter-break', changes: { breakerOpenMs: USUAL_BREAK_MS } }],
      };
    return {
      cause: `${start} It has to pass ${formatCounted(healthyAfter, 'health check')} in a row, with one every ${formatExactMs(healthCheckMs)}.`,
      explanation: explainLateReturn(harmId),
      fixes: [{ id: 'lower-healthy-threshold', changes: { healthyAfter: USUAL_HEALTHY_AFTER } }],
    };
  },
};
