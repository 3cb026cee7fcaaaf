import { formatExactMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { findProcessFault } from '#engine/narration/activeFaults.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { NOW, type Sentences } from '../../../common/explanations/faultExplanations.ts';
import {
  explainUndelivered,
  findDowntimes,
  findProcessImpediments,
  findTrafficImpediments,
  type Impediments,
} from '../../../common/explanations/jobImpediments.ts';
import { parseTimerId } from '../../../common/model/timers.ts';
import { getWorkerNumber } from '../../model/protocol/addresses.ts';
import { DISPATCHER, getCopyId } from '../../model/protocol/index.ts';
import type { AnyEntry, Distribution, Entry } from '../../model/types.ts';
import { afterFaults, type DistributionHistory, getLoadsBefore, getRunPlatform } from './queries.ts';
import { explainStart, findDeregistration, findState, findStop, formatStart, type WorkerStop } from './stops.ts';

/* Why a worker gets no jobs: failed health checks, an open circuit breaker, its warm-up, or a planned stop. */

/** The dispatcher forgets health and breaker state when it crashes, the feature is turned off, or the worker is removed. */
function isForgotten(
  { id: fromId, data: { worker } }: Entry<'workerTakenOut' | 'breakerOpened' | 'breakerTested'>,
  feature: 'healthCheckMs' | 'breakerFailures',
  run: DistributionHistory,
  atId: number,
): boolean {
  const reset = run.first(['crashed', 'parameterChanged'], ({ kind, id, address, data }) => {
    if (id < fromId || id > atId) return false;
    if (kind === 'crashed') return address === DISPATCHER;
    return data.name === 'workers' ? data.value < getWorkerNumber(worker) : data.name === feature && data.value === 0;
  });
  return reset !== undefined;
}

function findEjection(worker: Address, run: DistributionHistory, atId: number): Entry<'workerTakenOut'> | undefined {
  const last = run.last(
    ['workerTakenOut', 'workerTakenBack', 'workerReplaced'],
    ({ id, data }) => data.worker === worker && id <= atId,
  );
  return last?.kind === 'workerTakenOut' && !isForgotten(last, 'healthCheckMs', run, atId) ? last : undefined;
}

/** The breaker's last opening, unless it has closed since or is half open and waiting for a test job. */
function findOpenBreaker(worker: Address, run: DistributionHistory, atId: number): Entry<'breakerOpened'> | undefined {
  const isOfWorker = ({ id, data }: Entry<'breakerOpened' | 'breakerTested' | 'breakerClosed'>) =>
    data.worker === worker && id <= atId;
  const last = run.last(['breakerOpened', 'breakerTested', 'breakerClosed'], isOfWorker);
  if (last === undefined || last.kind === 'breakerClosed' || isForgotten(last, 'breakerFailures', run, atId))
    return undefined;
  const timer = `breaker:${getWorkerNumber(worker)}`;
  const halfOpened = run.first('timerFired', ({ id, data }) => data.name === timer && id > last.id && id <= atId);
  return halfOpened === undefined ? run.last('breakerOpened', isOfWorker) : undefined;
}

/** The start of a worker that is still warming up. */
function findWarmUp(worker: Address, run: DistributionHistory, atId: number): AnyEntry | undefined {
  const last = run.last(
    ['started', 'restarted', 'workerReady', 'left'],
    ({ address, id }) => address === worker && id <= atId,
  );
  if (last === undefined || last.kind === 'workerReady' || last.kind === 'left' || last.atMicros === 0)
    return undefined;
  const isRestarting = run.setting('healthCheckMs', last.id) > 0 && run.setting('whenUnhealthy', last.id) === 'restart';
  const warmsUp = isRestarting || run.setting('scaleEveryMs', last.id) > 0;
  return warmsUp && run.setting('workerStartMs', last.id) > 0 ? last : undefined;
}

/** A planned stop of which the dispatcher had learned. */
function findKnownStop(worker: Address, run: DistributionHistory, atId: number): WorkerStop | undefined {
  const stop = findStop(worker, run, atId);
  return stop && findDeregistration(stop, run, atId) && stop;
}

/** Whether a worker was up, and the dispatcher could choose it. */
export const isAvailable = (worker: Address, run: DistributionHistory, atId: number): boolean =>
  [findProcessFault, findEjection, findOpenBreaker, findWarmUp, findKnownStop].every(
    (find) => find(worker, run, atId) === undefined,
  );

/** Undefined unless the dispatcher keeps jobs from this worker. */
export function explainExclusion(
  worker: Address,
  run: DistributionHistory,
  atId: number,
): Reason<Distribution> | undefined {
  const ejection = findEjection(worker, run, atId);
  if (ejection !== undefined) return explainTakenOut(ejection, run);
  const breaker = findOpenBreaker(worker, run, atId);
  if (breaker !== undefined) return explainOpenBreaker(breaker, run);
  const start = findWarmUp(worker, run, atId);
  if (start === undefined) return undefined;
  return {
    kind: 'trouble',
    question: `Why does ${run.name(worker)} get no jobs?`,
    sentences: [describeWarmUp(start, run)],
  };
}

function describeWarmUp(start: AnyEntry, run: DistributionHistory): ExplanationSentence {
  const duration = formatExactMs(run.setting('workerStartMs', start.id));
  return cite(`${run.capitalisedName(start.address)} needs ${duration} to start.`, start);
}

export function explainOpenBreaker(opened: Entry<'breakerOpened'>, run: DistributionHistory): Reason<Distribution> {
  const { worker, isAgain } = opened.data;
  const threshold = run.setting('breakerFailures', opened.id);
  const failures = [
    ...run.all('workFailed', ({ address }) => address === worker),
    ...run.all('connectionFailed', ({ data }) => data.worker === worker),
    ...run.all('replyTimedOut', ({ data }) => data.worker === worker),
  ]
    .filter(({ id }) => id < opened.id)
    .sort((a, b) => a.id - b.id)
    .slice(-threshold);
  const jobs = isAgain ? 'a test job' : threshold === 1 ? 'a job' : `${threshold} jobs in a row`;
  const last = failures.at(-1);
  const sent = last && run.last('jobDispatched', ({ data }) => getCopyId(data) === getCopyId(last.data));
  const isTimeout = last?.kind === 'replyTimedOut';
  const timeout = formatExactMs(run.setting('breakerTimeoutMs', sent?.id));
  const failed = isTimeout ? `failed to finish ${jobs} within ${timeout}` : `failed ${jobs}`;
  const faults = sent && last.kind !== 'workFailed' ? findProcessImpediments(worker, run, sent.id, opened.id) : [];
  const text = `${run.capitalisedName(worker)} ${failed}, so its circuit breaker opened ${timeLink(opened)}.`;
  const isStillOpen = findOpenBreaker(worker, run, NOW) !== undefined;
  return {
    kind: 'trouble',
    question: `Why ${isStillOpen ? 'does' : 'did'} ${run.name(worker)} get no jobs?`,
    sentences: afterFaults(faults, [cite(text, opened, ...failures)], run),
  };
}

type Ejection = Entry<'workerTakenOut' | 'workerReplaced'>;

/** Follows the health check that took a worker out. `busyWith` is the job that delayed its reply, if no fault did. */
function traceFailedCheck(ejection: Ejection, run: DistributionHistory) {
  const { worker } = ejection.data;
  const timeout = run.get(ejection.causeId);
  const check = timeout?.kind === 'timerFired' ? parseTimerId(timeout.data.name) : undefined;
  const findSent = (kind: 'checkHealth' | 'well', afterId: number) =>
    run.last(
      'messageSent',
      ({ id, data: { message } }) =>
        id > afterId && id < ejection.id && message.kind === kind && message.check === check,
    );
  const request = findSent('checkHealth', 0);
  if (request === undefined) return {};
  const reply = findSent('well', request.id);
  const fault = explainUndelivered(request, run, ejection.id) ?? (reply && explainUndelivered(reply, run, ejection.id));
  const arrival = run.first('messageDelivered', ({ causeId, id }) => causeId === request.id && id < ejection.id);
  if (fault !== undefined || arrival === undefined) return { request, fault };
  // A worker that is starting or refuses jobs answers no check either.
  const start = findWarmUp(worker, run, arrival.id);
  if (start !== undefined) return { request, fault: describeWarmUp(start, run) };
  const stop = findStop(worker, run, arrival.id);
  if (stop !== undefined && findState(stop, 'refusing', run, arrival.id) !== undefined)
    return { request, fault: explainStart(stop, run, arrival.id) };
  const work = run.last(
    ['workStarted', 'workFinished', 'workFailed', 'crashed'],
    ({ address, id }) => address === worker && id < arrival.id,
  );
  return { request, busyWith: work?.kind === 'workStarted' && work.data.cpus === undefined ? work : undefined };
}

export function explainFailedChecks(ejection: Ejection, run: DistributionHistory): Sentences {
  const { worker } = ejection.data;
  const { request = ejection, fault, busyWith } = traceFailedCheck(ejection, run);
  const outcome = ejection.kind === 'workerTakenOut' ? 'taken out of rotation' : getRunPlatform(run).replace.participle;
  const describe = (failed: string) =>
    cite(
      `${run.capitalisedName(worker)} ${failed} its health check, so it was ${outcome} ${timeLink(ejection)}.`,
      ejection,
      busyWith,
    );
  if (run.last('checkFailed', ({ id, data }) => data.worker === worker && id < ejection.id)?.data.isRefused) {
    const crash = run.last('crashed', ({ address, id }) => address === worker && id < ejection.id)!;
    return [run.explainFault(crash), describe('failed')];
  }
  const sentences = busyWith
    ? [describe('was too busy to answer')]
    : [fault ?? cite('A health check’s round trip took too long.', request), describe('failed')];
  return afterFaults(findCheckImpediments(ejection, run), sentences, run);
}

export function explainTakenOut(ejection: Entry<'workerTakenOut'>, run: DistributionHistory): Reason<Distribution> {
  const { worker } = ejection.data;
  const isStillOut = findEjection(worker, run, NOW) !== undefined;
  return {
    kind: 'trouble',
    question: `Why ${isStillOut ? 'does' : 'did'} ${run.name(worker)} get no jobs?`,
    sentences: explainFailedChecks(ejection, run),
  };
}

/** Undefined unless health checks kept healthy but busy workers out of rotation at some time in the period. */
export function explainBusyEjections(
  run: DistributionHistory,
  fromId: number,
  toId = fromId,
): ExplanationSentence | undefined {
  const ejections = run.all(
    'workerTakenOut',
    (ejection) =>
      ejection.id <= toId &&
      (ejection.id >= fromId || findEjection(ejection.data.worker, run, fromId) === ejection) &&
      findProcessFault(ejection.data.worker, run, fromId, toId) === undefined &&
      traceFailedCheck(ejection, run).busyWith !== undefined,
  );
  if (ejections.length === 0) return undefined;
  const isOne = new Set(ejections.map(({ data }) => data.worker)).size === 1;
  return cite(`Health checks took ${isOne ? 'a busy worker' : 'busy workers'} out of rotation.`, ...ejections);
}

/** Names the workers that could not take jobs at the time of an entry, and the latest crash, pause or stop among them. */
export function explainMissingWorkers(run: DistributionHistory, atId: number): Sentences {
  const workers = getLoadsBefore(atId, run).map(({ worker }) => worker);
  const missing = workers.filter((worker) => !isAvailable(worker, run, atId));
  if (missing.length === 0) return [];
  const faults = missing.flatMap((worker) => findProcessFault(worker, run, atId) ?? []).sort((a, b) => a.id - b.id);
  const fault = faults.at(-1);
  const names = capitalize(formatProcesses(missing, run.name));
  if (missing.every((worker) => !findProcessFault(worker, run, atId) && findWarmUp(worker, run, atId)))
    return [cite(`${names} had not finished starting.`)];
  const summary = cite(`${names} ${atId === NOW ? 'can’t' : 'could not'} take jobs.`, ...faults);
  if (fault !== undefined) return [run.explainFault(fault), missing.length > 1 ? summary : undefined];
  const [stop] = missing.flatMap((worker) => findKnownStop(worker, run, atId) ?? []);
  return [stop && cite(`${formatStart(stop, run)}.`, stop.start), summary];
}

/** The faults that kept workers from getting jobs at an entry: their own, and those that failed their health checks. */
export const findExclusionImpediments = (run: DistributionHistory, atId: number): Impediments =>
  getLoadsBefore(atId, run).flatMap(({ worker }) => {
    const ejection = findEjection(worker, run, atId);
    const stop = findKnownStop(worker, run, atId);
    const breaker = findOpenBreaker(worker, run, atId);
    return [
      ...(breaker === undefined ? [] : [explainOpenBreaker(breaker, run).sentences.at(-1)!]),
      ...(stop === undefined ? [] : [cite(`${formatStart(stop, run)}.`, stop.start)]),
      ...findDowntimes(worker, run, atId),
      ...(ejection === undefined ? [] : findCheckImpediments(ejection, run)),
    ];
  });

/** What acted on the health checks that failed in a row before an ejection. */
function findCheckImpediments({ id, data: { worker } }: Ejection, run: DistributionHistory): Impediments {
  const failures = run.all('checkFailed', (failure) => failure.id < id && failure.data.worker === worker);
  const checks = failures.slice(-(failures.at(-1)?.data.inARow ?? 1)).flatMap(({ causeId }) => {
    const timeout = run.get(causeId);
    return timeout?.kind === 'timerFired' ? [parseTimerId(timeout.data.name)] : [];
  });
  const bootId = run.last('crashed', (crash) => crash.address === DISPATCHER && crash.id < id)?.id ?? 0;
  const isFailedCheck = ({ data: { message } }: Entry<'messageSent'>) =>
    'check' in message && checks.includes(message.check);
  return findTrafficImpediments(isFailedCheck, run, bootId, id);
}
