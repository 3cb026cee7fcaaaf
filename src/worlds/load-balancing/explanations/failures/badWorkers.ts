import { formatExactMs } from '#common/format/duration.ts';
import { formatCounted, formatNumber } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import { blocks } from '#engine/failures/faults.ts';
import { HEADROOM, SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { CLIENTS, DISPATCHER, getCopyId, getPolicy, getWorkerNumber } from '../../model/protocol/index.ts';
import { KEEPALIVE_TIMEOUT_MS } from '../../model/protocol/keepalive.actions.ts';
import { prefersIdleWorkers } from '../../model/protocol/policies/index.ts';
import type { Entry } from '../../model/types.ts';
import { findBlips, findBrokenPeriod } from './blips.ts';
import { explainCongestion } from './explain.ts';
import {
  addWorkers,
  getClientTimeoutMs,
  getProbeTimeoutMs,
  ignoresLoad,
  LEAST_OUTSTANDING,
  MAX_PROBE_TIMEOUT_MS,
  overlooksWorkers,
  SHARED_QUEUE,
  USUAL_BREAK_MS,
  USUAL_BREAKER_FAILURES,
  USUAL_THRESHOLD,
} from './fixes.ts';
import { findPeak, getLongestRequestMs, getLongestWorkMs, getPeakLoad, getUtilisation } from './load.ts';
import { findTotalOutage, findWorkerFaults, isDuring, isWorker } from './outages.ts';
import { ROLL_BACK_ADVICE } from './procedures.ts';
import {
  CONGESTION_HARMS,
  type DistributionDetection,
  type DistributionEvidence,
  type DistributionFailure,
  type DistributionFault,
  type DistributionFix,
} from './types.ts';

/*
 * A worker is silent, broken or slow, and still gets jobs. Each failure has the same parts, in this order:
 * what is found in the run, the fixes, the wording, and the catalogue entry that joins them.
 */

/** Envoy's default `budget_percent`. */
const USUAL_RETRY_BUDGET = 0.2;
const USUAL_ATTEMPTS = 3;

/* A dead backend doesn't answer, or refuses connections. */

const isProcessCrash = ({ command }: DistributionFault): boolean =>
  command.do === 'crash' && command.processOnly === true;

/** A fault that made workers silent while they had jobs, or were sent some. */
type Outage = {
  readonly fault: DistributionFault;
  readonly workers: readonly Address[];
  /** How many jobs the load balancer sent to them during the fault. */
  readonly sent: number;
  /** Those jobs, and the ones that the workers already had. */
  readonly affectedJobIds: readonly number[];
};

/** The first outage, and what all outages together did to the clients. */
type DeadBackend = Omit<Outage, 'affectedJobIds'> & {
  readonly parameters: Params;
  /** The unanswered jobs take at least half of the concurrency limit. */
  readonly fillsLimit: boolean;
  /** At least half of the client timeouts were for the unanswered jobs. */
  readonly causesMostTimeouts: boolean;
};

function findOutages(run: DistributionEvidence): readonly Outage[] {
  const faults = findWorkerFaults(run);
  if (faults.length === 0) return [];
  const ends = [...run.all('workFinished'), ...run.all('workFailed'), ...run.all('connectionFailed')];
  const endMsByCopy = new Map(ends.map((end) => [getCopyId(end.data), getEntryMs(end)]));
  const dispatches = run.all('jobDispatched').map((job) => ({
    itemId: job.data.itemId,
    worker: job.data.to,
    sentMs: getEntryMs(job),
    endMs: endMsByCopy.get(getCopyId(job.data)) ?? Infinity,
  }));
  const outages = faults.map(({ fault, workers }) => {
    const jobs = dispatches.filter(({ worker, sentMs }) => sentMs <= fault.toMs && workers.includes(worker));
    const sent = jobs.filter(({ sentMs }) => sentMs >= fault.fromMs).length;
    // A reset ends its jobs at the very moment of the crash.
    const isOpen = (endMs: number) => endMs > fault.fromMs || (endMs === fault.fromMs && isProcessCrash(fault));
    const affected = jobs.filter(({ endMs }) => isOpen(endMs));
    return { fault, workers, sent, affectedJobIds: affected.map(({ itemId }) => itemId) };
  });
  return outages.filter(({ affectedJobIds }) => affectedJobIds.length > 0);
}

/** A crashed process fails its jobs. Every other outage loses them, or makes them wait. */
function canCause(fault: DistributionFault, harmId: string): boolean {
  return harmId === 'takenOut' || isProcessCrash(fault) === (harmId === 'failures');
}

function findDeadBackend(run: DistributionEvidence, harmId: string): DeadBackend | undefined {
  const outages = findOutages(run).filter(({ fault }) => canCause(fault, harmId));
  const [first] = outages;
  if (first === undefined) return undefined;
  // Without any worker, health checks and retries would only keep the jobs waiting for ever.
  const endsWithoutWorkers = findTotalOutage(run)?.toMs === run.endMs;
  if (endsWithoutWorkers) return undefined;

  const { fault, workers, sent } = first;
  const parameters = run.getParametersAt(fault.fromMs);
  const affectedJobIds = new Set(outages.flatMap((outage) => outage.affectedJobIds));
  const fillsLimit =
    !isProcessCrash(fault) && parameters.openJobsLimit > 0 && affectedJobIds.size >= parameters.openJobsLimit / 2;
  const timeouts = run.all('clientGaveUp');
  const affectedTimeouts = timeouts.filter(({ data }) => affectedJobIds.has(data.itemId));
  const causesMostTimeouts = affectedTimeouts.length >= timeouts.length / 2;
  return { fault, workers, sent, parameters, fillsLimit, causesMostTimeouts };
}

function explainsHarm({ fillsLimit, causesMostTimeouts }: DeadBackend, harmId: string): boolean {
  // A silent worker rejects nothing itself. Its jobs can only use up the limit, which then hurts other jobs too.
  if (harmId === 'refused') return fillsLimit;
  if (harmId === 'gaveUp') return fillsLimit || causesMostTimeouts;
  return true;
}

/** Settings for health checks that notice a silent worker much sooner. Undefined if there are none. */
function getFasterChecks(run: DistributionEvidence, parameters: Params) {
  const { healthCheckMs, healthTimeoutMs, unhealthyAfter } = parameters;
  // A health check waits behind the current job, so a healthy worker with a job this long would be taken out too.
  const jobOutlastsChecks = getLongestWorkMs(run) >= USUAL_THRESHOLD * MAX_PROBE_TIMEOUT_MS;
  if (jobOutlastsChecks) return undefined;

  const hasChecks = healthCheckMs > 0;
  const keepsTimeout = hasChecks && healthTimeoutMs <= MAX_PROBE_TIMEOUT_MS;
  const timeoutMs = Math.max(keepsTimeout ? healthTimeoutMs : 0, getProbeTimeoutMs(run, parameters));
  const intervalMs = hasChecks ? Math.min(healthCheckMs, timeoutMs) : timeoutMs;
  const oldDetectionMs = hasChecks ? healthCheckMs * unhealthyAfter + healthTimeoutMs : Infinity;
  const newDetectionMs = intervalMs * USUAL_THRESHOLD + timeoutMs;
  if (oldDetectionMs < HEADROOM * newDetectionMs) return undefined;
  return { healthCheckMs: intervalMs, healthTimeoutMs: timeoutMs, unhealthyAfter: USUAL_THRESHOLD };
}

/** Settings for client retries. They include a timeout, because a client notices a silent worker only by that. */
function getRetries(run: DistributionEvidence, { clientTimeoutMs, maxAttempts, retryBudget }: Params) {
  const hasUsableTimeout = clientTimeoutMs > getLongestRequestMs(run);
  const hasEnoughBudget = retryBudget === 0 || retryBudget >= USUAL_RETRY_BUDGET;
  const alreadyRetries = hasUsableTimeout && maxAttempts > 1 && hasEnoughBudget;
  const timeoutMs = hasUsableTimeout ? clientTimeoutMs : getClientTimeoutMs(run);
  if (alreadyRetries || timeoutMs === undefined) return undefined;
  return {
    clientTimeoutMs: timeoutMs,
    maxAttempts: Math.max(USUAL_ATTEMPTS, maxAttempts),
    retryBudget: Math.max(USUAL_RETRY_BUDGET, retryBudget),
  };
}

/** Whether the run has health checks, or its jobs are short enough to add some. */
const canUseHealthChecks = (run: DistributionEvidence, parameters: Params): boolean =>
  parameters.healthCheckMs > 0 || getFasterChecks(run, parameters) !== undefined;

/** A circuit breaker that sees this fault. Undefined if the run has one, or no timeout suits its jobs. */
function findBreakerFix(
  run: DistributionEvidence,
  fault: DistributionFault,
  parameters: Params,
): DistributionFix | undefined {
  const { breakerFailures, breakerTimeoutMs } = parameters;
  if (isProcessCrash(fault))
    return breakerFailures === 0 ? { id: 'circuit-breaker', changes: { breakerFailures: USUAL_THRESHOLD } } : undefined;
  // For a silent worker, health checks come first, because a breaker learns only from lost jobs.
  if (breakerFailures === 0 || breakerTimeoutMs > 0) return undefined;
  const timeoutMs = getClientTimeoutMs(run);
  return timeoutMs === undefined ? undefined : { id: 'breaker-timeout', changes: { breakerTimeoutMs: timeoutMs } };
}

function getDeadBackendFixes({ sent, fault, parameters }: DeadBackend, run: DistributionEvidence): DistributionFix[] {
  const checks = getFasterChecks(run, parameters);
  const retries = getRetries(run, parameters);
  const usesChecks = canUseHealthChecks(run, parameters);
  const fixes: DistributionFix[] = [];
  // Health checks protect only the jobs that are sent after the fault.
  if (checks !== undefined && sent > 0) fixes.push({ id: 'health-checks', changes: checks });
  // With a shared queue, a silent worker gets at most one more job.
  if (!usesChecks && sent > 1 && !isProcessCrash(fault)) fixes.push(SHARED_QUEUE);
  const breaker = findBreakerFix(run, fault, parameters);
  if (breaker !== undefined && sent > USUAL_THRESHOLD) fixes.push(breaker);
  if (retries !== undefined) {
    const id = usesChecks ? 'health-checks-and-retries' : 'client-retries';
    fixes.push({ id, changes: { ...checks, ...retries }, trades: ['gaveUp'] });
  }
  return fixes;
}

function describeHealthChecks({ healthCheckMs, healthTimeoutMs, unhealthyAfter }: Params): string {
  if (healthCheckMs === 0) return 'There are no health checks.';
  return `It takes a worker out of rotation only after ${formatCounted(unhealthyAfter, 'failed health check')}, with one every ${formatExactMs(healthCheckMs)} and a timeout of ${formatExactMs(healthTimeoutMs)}.`;
}

function describeDeadBackend(backend: DeadBackend, harmId: string, run: DistributionEvidence): string {
  const { fault, workers, sent, parameters, fillsLimit } = backend;
  const latest = run.getParametersAt(fault.toMs);
  const who = formatProcesses(workers, run.name);
  const sentences: string[] = [];
  if (sent > 0) {
    sentences.push(`After ${fault.text}, the load balancer still sent ${formatCounted(sent, 'job')} to ${who}.`);
    sentences.push(describeHealthChecks(parameters));
    if (isProcessCrash(fault))
      sentences.push(
        `Each connection was refused immediately${prefersIdleWorkers(parameters.dispatchPolicy) ? ', so the worker looked idle' : ''}.`,
      );
    if (latest.breakerFailures > 0)
      sentences.push(
        isProcessCrash(fault) || latest.breakerTimeoutMs > 0
          ? describeBreaker(latest)
          : 'The circuit breaker counts no timeouts.',
      );
  } else {
    sentences.push(`${capitalize(fault.text)} hit the jobs that ${who} already had.`);
  }
  if (parameters.maxAttempts === 1) sentences.push('Clients don’t retry.');
  else if (parameters.clientTimeoutMs === 0 && !isProcessCrash(fault))
    sentences.push('Clients have no timeout, so they never retry.');
  if (fillsLimit && harmId !== 'lost') {
    sentences.push(`The unanswered jobs still counted against the concurrency limit of ${parameters.openJobsLimit}.`);
  }
  return sentences.join(' ');
}

function explainSilence({ fault }: DeadBackend): string {
  if (isProcessCrash(fault)) return 'A worker whose program has crashed can’t do any job.';
  if (fault.command.do === 'crash') return 'A dead machine can’t say that it’s dead.';
  return fault.command.do === 'pause'
    ? 'A frozen worker can’t say that it’s frozen.'
    : 'A cut-off worker can’t say that it’s cut off.';
}

function explainRouting({ fault, workers, sent }: DeadBackend, run: DistributionEvidence): string {
  if (sent === 0) return 'The load balancer had already sent work there.';
  if (sent === 1) return 'The load balancer still sent a job there.';
  const ejection = run.first(
    ['workerTakenOut', 'workerReplaced', 'breakerOpened'],
    (entry) => workers.includes(entry.data.worker) && isDuring(entry, fault),
  );
  return ejection
    ? 'Until the load balancer noticed, it kept sending jobs there.'
    : 'The load balancer didn’t notice, so it kept sending jobs there.';
}

function explainUnanswered({ causesMostTimeouts }: DeadBackend, harmId: string): string {
  if (harmId === 'lost') return 'Nobody ever did that work.';
  if (harmId === 'failures') return 'That work failed.';
  if (harmId === 'gaveUp' && causesMostTimeouts) return 'Clients waited in vain for an answer, and gave up.';
  if (harmId === 'gaveUp' || harmId === 'refused' || harmId === 'takenOut') return explainCongestion(harmId);
  return 'Jobs were stuck there, or had to wait for the remaining workers.';
}

export const deadBackend: DistributionFailure = {
  id: 'dead-backend',
  harms: ['lost', 'failures', ...CONGESTION_HARMS, 'takenOut'],
  detect(run, harmId) {
    const backend = findDeadBackend(run, harmId);
    if (backend === undefined || !explainsHarm(backend, harmId)) return undefined;
    const { fault, parameters, fillsLimit } = backend;
    return {
      cause: describeDeadBackend(backend, harmId, run),
      explanation: `${explainSilence(backend)} ${explainRouting(backend, run)} ${explainUnanswered(backend, harmId)}`,
      fault,
      fixes: getDeadBackendFixes(backend, run),
      advice: canUseHealthChecks(run, parameters)
        ? 'Skipping the worker can’t save a job that is already there. Keep each job in a queue until it’s done, so that another worker can take over.'
        : 'With jobs this long, health checks must be answered outside the work queue. Work that must survive its worker belongs in a durable queue.',
      // Unanswered jobs can hold the limit after the fault is over, until their connections time out.
      expectedDelayMs: fault.durationMs + run.longestJobMs + (fillsLimit ? KEEPALIVE_TIMEOUT_MS : 0),
    };
  },
};

/* A worker does its jobs, but its answers don't reach the clients. */

export const lostAnswers: DistributionFailure = {
  id: 'lost-answers',
  harms: ['gaveUp'],
  isGeneral: true,
  detect(run) {
    const timedOutIds = new Set(run.all('clientGaveUp').map(({ data }) => data.itemId));
    const finishes = run.all('workFinished', ({ data }) => timedOutIds.has(data.itemId));
    const countLost = (cut: DistributionFault) =>
      finishes.filter(
        (finish) =>
          isDuring(finish, cut) && blocks(cut, finish.address, CLIENTS) && !blocks(cut, finish.address, DISPATCHER),
      ).length;
    const fault = run
      .findFaults(['cut', 'partition'])
      .find((cut) => !blocks(cut, CLIENTS, DISPATCHER) && 2 * countLost(cut) > timedOutIds.size);
    if (fault === undefined) return undefined;
    const retries = getRetries(run, run.getParametersAt(fault.fromMs));
    return {
      cause: `After ${fault.text}, the answers to ${formatCounted(countLost(fault), 'finished job')} didn’t reach the clients. Answers don’t pass the load balancer, so it saw nothing wrong.`,
      explanation:
        'A worker sends its answers straight to the clients, and that link was broken. The load balancer saw nothing wrong, so it kept using that worker. The jobs got done, but their clients never heard, and gave up.',
      fault,
      fixes: [retries && { id: 'client-retries', changes: retries, trades: ['duplicates'] }],
      advice: 'Repair the network. Until then, stop sending jobs to that worker.',
    };
  },
};

/* A failing backend answers with errors. */

type FailingBackend = {
  readonly workers: readonly Address[];
  readonly firstFailure: Entry<'workFailed'>;
  readonly failureCount: number;
  /** How many test jobs the circuit breaker let through to a broken worker. */
  readonly failedTestCount: number;
  readonly parameters: Params;
  readonly areAllWorkersBroken: boolean;
  /** Every worker recovered soon, so there is nothing left to repair. */
  readonly isTransient: boolean;
  /** A worker that fails fast looks idle, so a policy that prefers idle workers sends it more than its share. */
  readonly attractsJobs: boolean;
};

/** Nobody could react to a fault this short. */
const TRANSIENT_MS = 5 * SECOND_MS;

function isTransientFailure(run: DistributionEvidence, failure: Entry<'workFailed'>): boolean {
  const broken = findBrokenPeriod(run, failure.address, getEntryMs(failure));
  if (broken === undefined) return false;
  const { breakerFailures, breakerOpenMs } = run.getParametersAt(broken.fromMs);
  const brokenMs = broken.toMs - broken.fromMs;
  const endsWithinOneBreak = breakerFailures > 0 && brokenMs < breakerOpenMs;
  return brokenMs <= TRANSIENT_MS || endsWithinOneBreak;
}

function findFailingBackend(run: DistributionEvidence): FailingBackend | undefined {
  const failures = run.all('workFailed');
  const [firstFailure] = failures;
  if (firstFailure === undefined) return undefined;
  const parameters = run.getParametersAt(getEntryMs(firstFailure));
  const brokenCount = parameters.brokenWorkers.filter((number) => number <= parameters.workers).length;
  const areAllWorkersBroken = brokenCount === parameters.workers;
  const failsFast = parameters.failAfterMs < parameters.processingMs;
  const failedTests = run.all('breakerTested', (test) =>
    run.getParametersAt(getEntryMs(test)).brokenWorkers.includes(getWorkerNumber(test.data.worker)),
  );
  return {
    workers: [...new Set(failures.map(({ address }) => address))],
    firstFailure,
    failureCount: failures.length,
    failedTestCount: failedTests.length,
    parameters,
    areAllWorkersBroken,
    isTransient: failures.every((failure) => isTransientFailure(run, failure)),
    attractsJobs: failsFast && !areAllWorkersBroken && prefersIdleWorkers(parameters.dispatchPolicy),
  };
}

const failsSlowly = ({ failAfterMs, processingMs }: Params): boolean => failAfterMs > HEADROOM * processingMs;

function getFailingBackendFixes(backend: FailingBackend): DistributionFix[] {
  // A circuit breaker would take every worker out.
  if (backend.areAllWorkersBroken) return [];
  const { breakerFailures, breakerOpenMs } = backend.parameters;
  const opensLateOrNever = breakerFailures === 0 || breakerFailures > USUAL_BREAKER_FAILURES;
  const testsCauseMostFailures = backend.failedTestCount > backend.failureCount / 2;
  const fixes: DistributionFix[] = [];
  if (opensLateOrNever) fixes.push({ id: 'circuit-breaker', changes: { breakerFailures: USUAL_THRESHOLD } });
  if (testsCauseMostFailures && breakerOpenMs < USUAL_BREAK_MS) {
    fixes.push({ id: 'longer-break', changes: { breakerOpenMs: USUAL_BREAK_MS } });
  }
  return fixes;
}

function describeBreaker({ breakerFailures, breakerOpenMs }: Params): string {
  if (breakerFailures === 0) return 'There is no circuit breaker.';
  return `The circuit breaker opens after ${formatCounted(breakerFailures, 'failure')} in a row, and lets a test job through every ${formatExactMs(breakerOpenMs)}.`;
}

function describeFailingBackend(backend: FailingBackend, harmId: string, run: DistributionEvidence): string {
  const { workers, firstFailure, failureCount, parameters, attractsJobs } = backend;
  const { failAfterMs, dispatchPolicy, healthCheckMs } = parameters;
  const who = capitalize(formatProcesses(workers, run.name));
  const sentences = [`${who} failed ${formatCounted(failureCount, 'attempt')}, the first ${timeLink(firstFailure)}.`];
  if (attractsJobs) {
    sentences.push(
      `A failure takes only ${formatExactMs(failAfterMs)}, so a broken worker looks idle to “${getPolicy(dispatchPolicy).label}”.`,
    );
  }
  if (harmId !== 'failures') sentences.push(`Each failure keeps the worker busy for ${formatExactMs(failAfterMs)}.`);
  if (healthCheckMs > 0) sentences.push('Health checks don’t test whether jobs succeed.');
  sentences.push(describeBreaker(parameters));
  return sentences.join(' ');
}

function explainFailingBackend(backend: FailingBackend, harmId: string, run: DistributionEvidence): string {
  if (harmId !== 'failures')
    return `A broken worker spends a long time on each job, only to fail it. ${explainCongestion(harmId)}`;
  const broken = 'A broken worker still takes jobs, but fails every one.';
  if (backend.areAllWorkersBroken) return `${broken} The load balancer had no healthy worker to send them to.`;
  if (run.first('breakerOpened', ({ data }) => backend.workers.includes(data.worker)))
    return `${broken} The load balancer only finds that out from failed jobs${backend.failedTestCount > 0 ? ', and later risks more to see whether the worker has recovered' : ', so it stopped too late for those'}.`;
  return backend.attractsJobs
    ? `${broken} It fails so fast that it always looks free, so it kept getting new jobs.`
    : `${broken} The load balancer kept sending jobs there, as if nothing were wrong.`;
}

function getFailingBackendAdvice({ isTransient, areAllWorkersBroken }: FailingBackend): string {
  if (isTransient)
    return 'The fault was short, and is over. Clients can bridge such a blip if they wait a moment and retry (“backoff”).';
  if (areAllWorkersBroken) return ROLL_BACK_ADVICE;
  return 'Replace the broken worker, or undo the change that broke it. Until then, let clients retry jobs that are safe to run twice.';
}

/** A short fault is no sinkhole if it hit every worker, or failed too few jobs for a usual circuit breaker to matter. */
const isPassing = ({ isTransient, areAllWorkersBroken, failureCount, workers }: FailingBackend): boolean =>
  isTransient && (areAllWorkersBroken || failureCount <= USUAL_THRESHOLD * workers.length);

export const passingErrors: DistributionFailure = {
  id: 'passing-errors',
  harms: ['failures'],
  detect(run, harmId) {
    const backend = findFailingBackend(run);
    if (backend === undefined || !isPassing(backend)) return undefined;
    return {
      cause: describeFailingBackend(backend, harmId, run),
      explanation:
        'A broken worker still takes jobs, but fails every one. The trouble soon passed, but the jobs that arrived meanwhile had already failed.',
      advice: getFailingBackendAdvice(backend),
    };
  },
};

export const failingBackend: DistributionFailure = {
  id: 'failing-backend',
  harms: ['failures', ...CONGESTION_HARMS],
  detect(run, harmId) {
    const backend = findFailingBackend(run);
    if (backend === undefined) return undefined;
    if (harmId === 'failures' && isPassing(backend)) return undefined;
    // Only a worker that is slow to fail makes jobs wait.
    if (harmId !== 'failures' && !failsSlowly(backend.parameters)) return undefined;
    // After a blip, the ejection takes the capacity away, and not the few failures.
    if (harmId !== 'failures' && backend.isTransient && findBlips(run).length > 0) return undefined;
    return {
      cause: describeFailingBackend(backend, harmId, run),
      explanation: explainFailingBackend(backend, harmId, run),
      fixes: getFailingBackendFixes(backend),
      advice: getFailingBackendAdvice(backend),
    };
  },
};

/* A slow backend answers late. */

type SlowBackend = {
  readonly fault: DistributionFault;
  /** How many jobs the load balancer sent to it during the fault. */
  readonly sent: number;
  readonly parameters: Params;
};

function findSlowBackend(run: DistributionEvidence): SlowBackend | undefined {
  const fault = run.findFault(['slow', 'slowLink'], { target: 'worker' });
  if (fault === undefined) return undefined;
  const workers = fault.addresses.filter(isWorker);
  if (workers.length > 1) return undefined;
  const parameters = run.getParametersAt(fault.fromMs);
  if (parameters.dispatchPolicy === 'byHand') return undefined;
  const sent = run.all('jobDispatched', (job) => job.data.to === workers[0] && isDuring(job, fault)).length;
  return { fault, sent, parameters };
}

/** Whether even healthy workers couldn't have kept up during the fault. */
function isOverloadedDuring(fault: DistributionFault, run: DistributionEvidence): boolean {
  const peak = findPeak(run, ({ fromMs, toMs }) => fromMs <= fault.toMs && toMs >= fault.fromMs);
  return peak !== undefined && getUtilisation(peak) > 1;
}

function getSlowBackendFixes({ parameters }: SlowBackend, run: DistributionEvidence): DistributionDetection['fixes'] {
  if (ignoresLoad(parameters)) {
    return [LEAST_OUTSTANDING, { id: 'two-choices', changes: { dispatchPolicy: 'twoChoices' } }];
  }
  const needsEveryWorker = getPeakLoad(run) >= parameters.workers - 1;
  const spareWorker = needsEveryWorker ? addWorkers(run, 1) : undefined;
  return [overlooksWorkers(parameters) && LEAST_OUTSTANDING, SHARED_QUEUE, spareWorker];
}

function describeSlowdown({ command }: DistributionFault): string {
  if (command.do !== 'slow') return 'its messages arrived late';
  const factor = command.factor === 2 ? 'twice' : `${formatNumber(command.factor)} times`;
  return `its jobs took ${factor} as long`;
}

function describeSlowBackend({ fault, sent, parameters }: SlowBackend): string {
  const slowdown = `After ${fault.text}, ${describeSlowdown(fault)}`;
  if (parameters.workers === 1) return `${slowdown}, and there is no other worker.`;
  const policy = `The policy “${getPolicy(parameters.dispatchPolicy).label}”`;
  const jobs = formatCounted(sent, 'more job');
  return ignoresLoad(parameters)
    ? `${slowdown}. ${policy} doesn’t notice that, and gave it ${jobs}.`
    : `${slowdown}. ${policy} still gave it ${jobs}.`;
}

export const slowBackend: DistributionFailure = {
  id: 'slow-backend',
  harms: [...CONGESTION_HARMS, 'takenOut'],
  detect(run, harmId) {
    const backend = findSlowBackend(run);
    if (backend === undefined) return undefined;
    const { fault, parameters } = backend;
    const cause = describeSlowBackend(backend);
    const mechanism =
      ignoresLoad(parameters) && parameters.workers > 1 && backend.sent > 1
        ? 'The load balancer doesn’t look at how busy a worker is, so it kept sending jobs to the slow one.'
        : 'A slow worker takes longer over each job, so fewer jobs get done.';
    const explanation = `${mechanism} ${explainCongestion(harmId)}`;
    if (parameters.workers === 1) {
      const advice = 'Find out what slows the worker down. Run a second one, so that requests can go around it.';
      return { cause, explanation, fault, advice };
    }
    if (isOverloadedDuring(fault, run)) return undefined;
    return {
      cause,
      explanation,
      fault,
      fixes: getSlowBackendFixes(backend, run),
      advice:
        'Repair or replace the slow worker, because it gets some jobs however they’re shared out. Keep enough workers to do without it.',
    };
  },
};
