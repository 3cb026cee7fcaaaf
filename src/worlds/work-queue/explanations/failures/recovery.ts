import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted, formatShare } from '#common/format/format.ts';
import { maxOf, round1 } from '#common/utils/math.ts';
import { capitalize } from '#common/utils/text.ts';
import { SILENCING_FAULTS, separates } from '#engine/failures/faults.ts';
import { HEADROOM } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { formatJobs, timeLink } from '#engine/narration/wording.ts';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER, DEPENDENCY } from '../../../common/model/addresses.ts';
import { NO_ANSWER_REASON, STORE_NO_ANSWER_REASON } from '../../model/protocol/worker.ts';
import type { Entry } from '../../model/types.ts';
import { hasLoggedWait, isAssumedCrash } from '../importedLog.ts';
import { addWorkers, getPeakLoad, ifOldestFits, WAITS } from './capacity.ts';
import { explainExtraTry, explainOutage } from './explain.ts';
import {
  describeOutage,
  findOutage,
  formatOutageLength,
  formatTimes,
  getFailedAttempts,
  getTransientFailures,
  getTransientRate,
  type Outage,
} from './failedAttempts.ts';
import { findMax, getDeliveries, getFailureReason, getHoldMs, getLongestJobMs, isVictim } from './jobs.ts';
import { procedures } from './procedures.ts';
import type {
  WorkQueueAttempt,
  WorkQueueDetection,
  WorkQueueEvidence,
  WorkQueueFailure,
  WorkQueueFault,
} from './types.ts';

/* Jobs wait for workers, the queue or a store to recover. A fault costs that even if the queue is set up well. */

const WORKER_FAULTS = [...SILENCING_FAULTS, 'terminate'] as const;
/** A backlog that takes this share of the run to clear matters, however long the visibility timeout is. */
const NOTABLE_BACKLOG_SHARE = 0.1;

/** After a fault, the workers need time for what has piled up, and for the timeouts of what was in flight. */
function getRecoveryMs(run: WorkQueueEvidence, fault: WorkQueueFault): number {
  const { visibilityTimeoutMs, longPollMs } = run.getParametersAt(fault.fromMs);
  return fault.durationMs + Math.max(visibilityTimeoutMs, longPollMs) + getHoldMs(run);
}

/* Workers are missing: all of them, or too many for the load. */

/** A fault that took out workers, but not the queue. */
type WorkerOutage = {
  readonly fault: WorkQueueFault;
  readonly workerCount: number;
  /** The workers that couldn't reach the queue when it began, including those that earlier faults had hit. */
  readonly missingCount: number;
};

function keepsFromQueue(fault: WorkQueueFault, worker: Address): boolean {
  if (fault.command.do === 'terminate') return fault.addresses.includes(worker);
  return separates(fault, worker, BROKER);
}

function countMissingWorkers(atMs: number, run: WorkQueueEvidence): number {
  const faults = run.findFaults(WORKER_FAULTS, { fromMs: atMs, toMs: atMs });
  const workers = run.recorded.end.addresses().filter((address) => parseAddress(address).kind === 'worker');
  return workers.filter((worker) => faults.some((fault) => keepsFromQueue(fault, worker))).length;
}

/** A cut link has the queue as one of its ends, but leaves it running for everybody else. */
const takesOutQueue = ({ command, addresses }: WorkQueueFault): boolean =>
  command.do !== 'cut' && addresses.includes(BROKER);

/** A log doesn't show its idle workers, or when a crashed one came back. Only waiting jobs show that one was missing. */
const isAssumedDowntime = (fault: WorkQueueFault, run: WorkQueueEvidence): boolean =>
  fault.addresses.some((address) => isAssumedCrash(run, address, fault.fromMs)) &&
  !hasLoggedWait(run, fault, getHoldMs(run));

function getWorkerOutages(run: WorkQueueEvidence): readonly WorkerOutage[] {
  const faults = run.findFaults(WORKER_FAULTS, { target: 'worker' }).filter((fault) => !takesOutQueue(fault));
  const outages = faults.map((fault) => ({
    fault,
    workerCount: run.getParametersAt(fault.fromMs).workers,
    missingCount: countMissingWorkers(fault.fromMs, run),
  }));
  return outages.filter(({ missingCount }) => missingCount > 0);
}

/** A period in which the number of workers was set to 0. Without a `scaleIn`, the run began that way. */
type EmptyPool = { readonly scaleIn: Entry<'parameterChanged'> | undefined; readonly durationMs: number };

function findEmptyPool(run: WorkQueueEvidence): EmptyPool | undefined {
  const changes = run.all('parameterChanged', ({ data }) => data.name === 'workers');
  const scaleIn = changes.find(({ data }) => data.value === 0);
  if (scaleIn === undefined && run.parameters.workers > 0) return undefined;
  const laterChanges = scaleIn ? changes.filter(({ id }) => id > scaleIn.id) : changes;
  const scaleOut = laterChanges.find(({ data }) => data.value !== 0);
  const fromMs = scaleIn ? getEntryMs(scaleIn) : 0;
  const toMs = scaleOut ? getEntryMs(scaleOut) : run.endMs;
  return { scaleIn, durationMs: toMs - fromMs };
}

export const noWorkers: WorkQueueFailure = {
  id: 'no-workers',
  harms: WAITS,
  isGeneral: true,
  detect: (run, harmId) => detectEmptyPool(run, harmId) ?? detectAllWorkersDown(run),
};

const NO_WORKERS = 'No worker was left to take jobs. The queue kept them safe, but they could only wait there.';
const NO_WORKERS_ADVICE = 'Restart the workers, and set an alert for jobs that wait too long.';

function detectEmptyPool(run: WorkQueueEvidence, harmId: string): WorkQueueDetection | undefined {
  const pool = findEmptyPool(run);
  if (pool === undefined) return undefined;
  const { scaleIn, durationMs } = pool;
  // A job can wait that long for a busy worker too.
  if (durationMs <= getHoldMs(run)) return undefined;

  const when = scaleIn ? timeLink(scaleIn) : 'at the start';
  return ifOldestFits(run, harmId, {
    cause: `The number of workers was 0 ${when}, and stayed so for ${formatMs(durationMs)}.`,
    explanation: NO_WORKERS,
    advice: NO_WORKERS_ADVICE,
    expectedDelayMs: durationMs + getHoldMs(run),
  });
}

function detectAllWorkersDown(run: WorkQueueEvidence): WorkQueueDetection | undefined {
  const outage = getWorkerOutages(run).find(
    ({ fault, missingCount, workerCount }) => missingCount >= workerCount && !isAssumedDowntime(fault, run),
  );
  if (outage === undefined) return undefined;

  const { fault, workerCount } = outage;
  const nobodyCould = workerCount === 1 ? 'the only worker could not' : `none of the ${workerCount} workers could`;
  return {
    cause: `After ${fault.text}, ${nobodyCould} take a job.`,
    explanation: NO_WORKERS,
    fault,
    advice: workerCount === 1 ? `${NO_WORKERS_ADVICE} ${procedures['restart-workers'].steps}` : NO_WORKERS_ADVICE,
    expectedDelayMs: fault.durationMs + getHoldMs(run),
  };
}

function overloadsRemainingWorkers(
  { fault, workerCount, missingCount }: WorkerOutage,
  run: WorkQueueEvidence,
): boolean {
  const remainingCount = workerCount - missingCount;
  if (remainingCount <= 0) return false;
  const utilisation = getPeakLoad(run) / remainingCount;
  const backlogMs = fault.durationMs * (utilisation - 1);
  if (backlogMs > NOTABLE_BACKLOG_SHARE * run.endMs) return true;
  // With a smaller backlog, the jobs that the worker took with it wait longer than those that pile up.
  return backlogMs > run.getParametersAt(fault.fromMs).visibilityTimeoutMs;
}

export const noSpareWorkers: WorkQueueFailure = {
  id: 'no-spare-workers',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const load = getPeakLoad(run);
    const outage = getWorkerOutages(run).find((candidate) => overloadsRemainingWorkers(candidate, run));
    if (outage === undefined) return undefined;
    const { fault, workerCount, missingCount } = outage;
    return {
      cause: `${capitalize(fault.text)} left ${workerCount - missingCount} of ${workerCount} workers, and the jobs keep ${round1(load)} busy.`,
      explanation:
        'The workers that were left couldn’t finish jobs as fast as they arrived. The extra jobs piled up in the queue, and had to wait.',
      fault,
      fixes: [addWorkers(run, load, missingCount)],
      expectedDelayMs: getRecoveryMs(run, fault),
    };
  },
};

/* A paused or slow worker holds on to its jobs. */

type HeldJob = { readonly jobId: number; readonly heldMs: number };

function getJobsHeldDuring(fault: WorkQueueFault, run: WorkQueueEvidence): readonly HeldJob[] {
  const deliveries = getDeliveries(run).filter(({ worker }) => fault.addresses.includes(worker));
  return deliveries.flatMap(({ jobId, fromMs, toMs, attempts }) => {
    // A worker can go on with a job after the visibility timeout has ended its delivery.
    const heldUntilMs = attempts.at(-1)?.toMs ?? toMs;
    const overlapsFault = fromMs < fault.toMs && heldUntilMs > fault.fromMs;
    return overlapsFault ? { jobId, heldMs: heldUntilMs - fromMs } : [];
  });
}

export const stalledWorker: WorkQueueFailure = {
  id: 'stalled-worker',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const stalls = run.findFaults(['pause', 'slow'], { target: 'worker' });
    const fault = stalls.find((stall) => getJobsHeldDuring(stall, run).length > 0);
    if (fault === undefined) return undefined;
    const jobs = getJobsHeldDuring(fault, run);
    const longestMs = maxOf(jobs.map(({ heldMs }) => heldMs));
    return {
      cause: `${capitalize(fault.text)} held up ${formatJobs(jobs.map(({ jobId }) => jobId))}. The worker kept a job for up to ${formatMs(longestMs)}.`,
      explanation: `The queue can’t tell a ${fault.command.do === 'pause' ? 'frozen' : 'slow'} worker from one that is busy with a long job. So jobs stayed with that worker, and were held up there.`,
      fault,
      advice: 'Find out what holds the worker up, or replace it.',
      expectedDelayMs: longestMs + getHoldMs(run),
    };
  },
};

/* A slow store holds up every worker. */

export const slowDependency: WorkQueueFailure = {
  id: 'slow-dependency',
  harms: [...WAITS, 'lost', 'deadLettered'],
  isGeneral: true,
  detect(run, harmId) {
    const fault = run.findFault('slow', { target: DEPENDENCY });
    if (fault === undefined) return undefined;
    const isGivenUp = harmId === 'lost' || harmId === 'deadLettered';
    const timedOut = getFailedAttempts(run).filter((attempt) => getFailureReason(attempt) === NO_ANSWER_REASON);
    if (isGivenUp && !timedOut.some(({ jobId }) => isVictim(run, harmId, jobId))) return undefined;
    return {
      cause: `After ${fault.text}, an attempt took up to ${formatMs(getLongestJobMs(run))}.${timedOut.length > 0 ? ` ${formatCounted(timedOut.length, 'call')} timed out.` : ''}`,
      explanation: isGivenUp
        ? `Every job needs the photo store, which answered so slowly that workers stopped waiting. ${explainExtraTry(harmId)}`
        : 'Every job needs the photo store, and a worker can do nothing else while it waits for the answer. So the slow photo store held up the workers, and jobs had to wait.',
      fault,
      advice: 'Find out what slows the photo store down. More workers or retries would also give it more to do.',
    };
  },
};

/* The queue is down. */

/** After the outage, nothing was delivered for `idleMs`, because the workers waited out their long polls. */
type LostPoll = { readonly longPollMs: number; readonly idleMs: number };

function findLostPoll(outage: WorkQueueFault, run: WorkQueueEvidence): LostPoll | undefined {
  const { longPollMs } = run.getParametersAt(outage.fromMs);
  const nextDelivery = getDeliveries(run).find(({ fromMs }) => fromMs >= outage.toMs);
  const idleMs = (nextDelivery?.fromMs ?? run.endMs) - outage.toMs;
  // The workers may just have been finishing their jobs.
  if (idleMs <= getHoldMs(run)) return undefined;
  // A poll explains only a wait of about its own length.
  if (idleMs >= HEADROOM * longPollMs) return undefined;
  return { longPollMs, idleMs };
}

export const brokerOutage: WorkQueueFailure = {
  id: 'broker-outage',
  harms: [...WAITS, 'retries'],
  isGeneral: true,
  detect(run, harmId) {
    const fault = run.findFault(['crash', 'pause', 'partition'], { target: BROKER });
    if (fault === undefined) return undefined;
    return {
      cause: describeBrokerOutage(fault, findLostPoll(fault, run)),
      explanation: `Workers get every job from the queue, and report back to it. They couldn’t do either while the queue was unreachable, so jobs ${harmId === 'retries' ? 'were delivered again' : 'had to wait'}.`,
      fault,
      advice:
        'The queue keeps its jobs on disk, so they’re only late. To shorten such an outage, run it on several machines (“replication”).',
      expectedDelayMs: getRecoveryMs(run, fault),
    };
  },
};

function describeBrokerOutage(fault: WorkQueueFault, poll: LostPoll | undefined): string {
  const outage = `${capitalize(fault.text)} ${formatOutageLength(fault)}, and kept jobs from being delivered.`;
  if (poll === undefined) return outage;
  return `${outage} Deliveries started again only ${formatMs(poll.idleMs)} later, because a worker whose long poll of ${formatExactMs(poll.longPollMs)} was lost waits it out.`;
}

/* Attempts fail, in a store's outage or by chance, and their jobs wait for a retry. */

function getWaitBeforeRetryMs({ fromMs, end }: WorkQueueAttempt, run: WorkQueueEvidence): number {
  if (end?.kind !== 'workFailed') return 0;
  const { delayMs = 0, keepsTimeout } = end.data;
  return keepsTimeout ? Math.max(delayMs, run.getParametersAt(fromMs).visibilityTimeoutMs) : delayMs;
}

/** The longest time that one job spent on these failed attempts, the waits after them, and one more attempt. */
function getRetryDelayMs(failed: readonly WorkQueueAttempt[], run: WorkQueueEvidence): number {
  const attemptMs = getHoldMs(run);
  const delayMsByJob = new Map<number, number>();
  for (const attempt of failed) {
    const earlierMs = delayMsByJob.get(attempt.jobId) ?? 0;
    delayMsByJob.set(attempt.jobId, earlierMs + attemptMs + getWaitBeforeRetryMs(attempt, run));
  }
  return maxOf([...delayMsByJob.values()]) + attemptMs;
}

function outweighsTransientFailures(outage: Outage, harmId: string, run: WorkQueueEvidence): boolean {
  const transient = getTransientFailures(run);
  if (outage.failed.length >= transient.length) return true;
  // For the number of retries, only the number of failures counts.
  if (harmId === 'retries') return false;
  // The jobs that are open at the end wait for an outage that still lasts.
  if (harmId === 'open' && !outage.hasEnded) return true;
  // A call to a store that is down fails only at its timeout, so a long outage can have few failed attempts.
  return outage.durationMs > getRetryDelayMs(transient, run);
}

export const waitingForRecovery: WorkQueueFailure = {
  id: 'waiting-for-recovery',
  harms: [...WAITS, 'retries'],
  isGeneral: true,
  detect(run, harmId) {
    const neverRetries = run.periods.every(({ retryStrategy }) => retryStrategy === 'none');
    if (neverRetries) return undefined;
    const outage = findOutage(run);
    if (outage !== undefined && outweighsTransientFailures(outage, harmId, run)) return reportOutage(outage, run);
    return detectTransientFailures(run, harmId);
  },
};

const RETRY_ADVICE =
  'Retrying is already the right answer. The wait is its cost, and it’s better than losing the jobs.';

function reportOutage(outage: Outage, run: WorkQueueEvidence): WorkQueueDetection {
  return {
    cause: outage.logged
      ? describeOutage(outage)
      : `${capitalize(outage.text)} ${formatOutageLength(outage)}, and made ${formatCounted(outage.failed.length, 'attempt')} fail.`,
    explanation: `${explainOutage(outage)} Those jobs had to wait for another try.`,
    fault: outage.fault,
    advice: outage.hasEnded ? RETRY_ADVICE : 'Only ending the outage helps, because no job can succeed until then.',
    expectedDelayMs: Math.max(outage.durationMs + getHoldMs(run), getRetryDelayMs(outage.failed, run)),
  };
}

function detectTransientFailures(run: WorkQueueEvidence, harmId: string): WorkQueueDetection | undefined {
  const failures = getTransientFailures(run);
  const mostRetried = findMax(failures, ({ end }) => (end?.kind === 'workFailed' ? end.data.attempt : 0));
  if (mostRetried === undefined) return undefined;
  const isUnanswered = [NO_ANSWER_REASON, STORE_NO_ANSWER_REASON].includes(getFailureReason(mostRetried)!);
  const failureCount = failures.filter(({ jobId }) => jobId === mostRetried.jobId).length;
  return ifOldestFits(run, harmId, {
    cause: `${formatShare(getTransientRate(run))} of the attempts fail, and are retried. Job ${mostRetried.jobId} failed ${formatTimes(failureCount)}.`,
    explanation: `${isUnanswered ? 'A try fails when the network loses one of its messages' : 'Some tries fail at random'}, and the job is then tried again. Each extra try takes time, so those jobs stayed unfinished for longer.`,
    advice: RETRY_ADVICE,
    expectedDelayMs: getRetryDelayMs(failures, run),
  });
}
