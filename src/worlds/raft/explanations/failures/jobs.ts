import { formatExactMs, formatMs } from '#common/format/duration.ts';
import { formatCounted, formatNumber, formatShare } from '#common/format/format.ts';
import { round1 } from '#common/utils/math.ts';
import { SILENCING_FAULTS } from '#engine/failures/faults.ts';
import { capacityFor, HOUR_MS, SECOND_MS, timeoutFor } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { log } from '#engine/simulation/kernel/mathematics.ts';
import { areConnected } from '#engine/simulation/kernel/network.ts';
import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { getPeriodAt } from './connectivity.ts';
import { getLeaderAt } from './leadership.ts';
import { getRequestMs } from './timing.ts';
import type { RaftFailure } from './types.ts';

/* Failures of the workers' jobs. */

/** The limit of SQS. */
const MAX_VISIBILITY_MS = 12 * HOUR_MS;
/** Deliveries are planned so that transient failures use them up for this share of the jobs. */
const TOLERATED_SHARE = 0.001;
/** More deliveries than this only hide that something is broken. */
const MAX_DELIVERIES = 20;
/** No fix polls more often than this. */
const USUAL_POLL_MS = SECOND_MS;

const describeTakeBack = (harmId: string): string =>
  harmId === 'deadLetters' ? 'counted a failed try. A job with no tries left is set aside' : 'delivered the job again';

export const visibilityTooShort: RaftFailure = {
  id: 'visibility-too-short',
  harms: ['jobsDoneTwice', 'deadLetters'],
  detect(run, harmId) {
    const [longest] = run.attempts
      .map(({ fromMs, workMs }) => {
        const parameters = run.getParametersAt(fromMs);
        return { parameters, workMs, neededMs: workMs + getRequestMs(parameters) };
      })
      .filter(({ parameters, neededMs }) => neededMs >= parameters.visibilityTimeoutMs)
      .toSorted((a, b) => b.neededMs - a.neededMs);
    const hasExpired = run.metric('deadLetters') > 0 || run.first('workStarted', ({ data }) => data.receiveCount > 1);
    if (longest === undefined || !hasExpired) return undefined;
    const { parameters, workMs, neededMs } = longest;
    return {
      cause: `A job takes up to ${formatMs(workMs)}, and committing its delivery and its result up to ${formatMs(neededMs - workMs)} more. The visibility timeout is ${formatExactMs(parameters.visibilityTimeoutMs)}, so the queue takes the job back before it is finished.`,
      explanation: `The queue gives a worker ${formatExactMs(parameters.visibilityTimeoutMs)} to report a job as done. A job needed longer, so the queue assumed that its worker had died, and ${describeTakeBack(harmId)}.`,
      fixes: [
        neededMs < MAX_VISIBILITY_MS && {
          id: 'longer-visibility',
          changes: { visibilityTimeoutMs: Math.min(MAX_VISIBILITY_MS, timeoutFor(neededMs)) },
        },
      ],
      advice: neededMs < MAX_VISIBILITY_MS ? undefined : 'Split the job into steps that each fit into the timeout.',
    };
  },
};

export const tooFewAttempts: RaftFailure = {
  id: 'too-few-attempts',
  harms: ['deadLetters'],
  detect(run) {
    const last = run.first('workFailed', ({ id, data }) => {
      const limit = run.setting('maxReceiveCount', id);
      return limit > 0 && data.receiveCount >= limit;
    });
    if (last === undefined) return undefined;
    const { maxReceiveCount, failureProbability } = run.getParametersAt(getEntryMs(last));
    const probability = Math.max(...run.periods.map(({ failureProbability }) => failureProbability));
    const needed = probability < 1 ? Math.ceil(log(TOLERATED_SHARE) / log(probability)) : Infinity;
    return {
      cause: `${formatShare(failureProbability || probability)} of the attempts fail, and a job goes to the dead-letter queue after ${formatCounted(maxReceiveCount, 'delivery', 'deliveries')}.`,
      explanation: `A job gets ${formatCounted(maxReceiveCount, 'try', 'tries')}. If its last try fails, the queue sets it aside, and no worker gets it again.`,
      fixes: [
        needed > maxReceiveCount &&
          needed <= MAX_DELIVERIES && { id: 'more-attempts', changes: { maxReceiveCount: needed } },
      ],
      advice: 'Repair what makes the attempts fail, then send the dead letters back to the queue.',
    };
  },
};

export const redelivery: RaftFailure = {
  id: 'redelivery',
  harms: ['jobsDoneTwice', 'deadLetters'],
  isGeneral: true,
  detect(run, harmId) {
    for (const fault of run.findFaults([...SILENCING_FAULTS, 'hangDisk'])) {
      const attempt = run.attempts.find(({ address, jobId, fromMs, toMs }) => {
        const parameters = run.getParametersAt(fromMs);
        const isHit = fault.addresses.some((hit) => hit === address || hit.startsWith('server'));
        if (!isHit || fault.fromMs > toMs + getRequestMs(parameters) || fault.toMs < fromMs) return false;
        const isRepeated = run.attempts.some((other) => other.jobId === jobId && other.fromMs > fromMs);
        return isRepeated || parameters.maxReceiveCount === 1;
      });
      if (attempt === undefined) continue;
      const { visibilityTimeoutMs, maxReceiveCount } = run.getParametersAt(attempt.fromMs);
      const isLast = maxReceiveCount === 1;
      return {
        cause: `After ${fault.text}, the queue got no result for job ${attempt.jobId} within the visibility timeout of ${formatExactMs(visibilityTimeoutMs)}. ${isLast ? '“Maximum deliveries” is 1, so the job became a dead letter.' : 'So it delivered the job again.'}`,
        explanation: `The queue didn’t hear in time that a job was done. It can’t know how far a silent worker got, so it assumed the worst and ${describeTakeBack(harmId)}.`,
        fault,
        advice: `A queue can’t tell a silent worker from a crashed one. Make the job safe to repeat (idempotent)${isLast ? ', and allow several deliveries' : ''}.`,
      };
    }
    return undefined;
  },
};

export const noWorkers: RaftFailure = {
  id: 'no-workers',
  harms: ['jobsOpen'],
  isGeneral: true,
  detect(run) {
    const { end } = run.recorded;
    const { unavailable, rules } = getPeriodAt(run, run.endMs);
    const leader = getLeaderAt(run, run.endMs);
    const workers = getProcesses(end, 'worker').filter(({ status }) => status === 'up');
    const isWorking = (worker: Address) => !unavailable.has(worker) && (!leader || areConnected(rules, worker, leader));
    if (workers.some(({ address }) => isWorking(address))) return undefined;
    return {
      cause: `${workers.length === 0 ? 'No worker is running' : 'No running worker can reach the leader'}, so the jobs stay in the queue.`,
      explanation: `The queue keeps each job until a worker asks for it. No worker ${workers.length === 0 ? 'is running' : 'can reach the leader'}, so the jobs pile up.`,
      advice:
        'Bring back a worker or its connection, because the queue still has the jobs. To notice it sooner, alert on the age of the oldest job.',
    };
  },
};

export const slowPolling: RaftFailure = {
  id: 'slow-polling',
  harms: ['jobsOpen'],
  isGeneral: true,
  detect(run) {
    const { pollIntervalMs } = run.getParametersAt(run.endMs);
    const resting = getProcesses(run.recorded.end, 'worker').filter(({ data }) => data?.turn === 'resting');
    if (resting.length === 0 || pollIntervalMs <= run.usualJobMs) return undefined;
    return {
      cause: `A worker that finds the queue empty waits ${formatExactMs(pollIntervalMs)} before it asks again. Jobs wait while ${formatCounted(resting.length, 'worker is', 'workers are')} idle.`,
      explanation: `A worker that finds the queue empty rests for ${formatExactMs(pollIntervalMs)} before it asks again. Nothing wakes it, so jobs that arrive meanwhile have to wait.`,
      fixes: [pollIntervalMs > USUAL_POLL_MS && { id: 'shorter-polling', changes: { pollIntervalMs: USUAL_POLL_MS } }],
      advice: 'Let idle workers ask more often, or let the queue hold their request until a job arrives.',
    };
  },
};

export const backlog: RaftFailure = {
  id: 'backlog',
  harms: ['jobsOpen'],
  isGeneral: true,
  detect(run) {
    const parameters = run.getParametersAt(run.endMs);
    const running = getProcesses(run.recorded.end, 'worker').filter(({ status }) => status === 'up').length;
    // A worker asks for a job, and reports its result. Both are commits.
    const jobMs = run.usualJobMs + 2 * run.metric('operationLatencyP50Ms');
    const first = run.first('operationInvoked', ({ data }) => data.operation.op === 'submit');
    const load = first ? (run.metric('jobsQueued') * jobMs) / (run.endMs - getEntryMs(first)) : 0;
    if (load <= running) return undefined;
    const workers = capacityFor(load);
    return {
      cause: `A job takes about ${formatMs(jobMs)}, including the commits of its delivery and its result. The arriving jobs would keep ${formatNumber(round1(load))} workers busy, and ${formatCounted(running, 'is', 'are')} running.`,
      explanation: `A worker does one job at a time, and needs about ${formatMs(jobMs)} for it. Jobs arrived faster than ${formatCounted(running, 'worker')} could finish them, so they piled up.`,
      fixes: [workers > parameters.workers && { id: 'more-workers', changes: { workers } }],
      advice: 'Run enough workers to keep them about 70% busy, and replace those that fail.',
    };
  },
};
