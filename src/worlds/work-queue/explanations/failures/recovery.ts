import { SILENCING_FAULTS, separates } from '../../../../failures/faults.ts';
import { HEADROOM, SECOND_MS, timeoutFor } from '../../../../failures/formulas.ts';
import { formatExactMs, formatMs } from '../../../../format/duration.ts';
import { formatCounted, formatShare } from '../../../../format/format.ts';
import { getEntryMs } from '../../../../narration/runEvents.ts';
import { formatJobs, timeLink } from '../../../../narration/wording.ts';
import { parseAddress } from '../../../../simulation/kernel/addresses.ts';
import { maxOf, round1 } from '../../../../utils/math.ts';
import { capitalize } from '../../../../utils/text.ts';
import { BROKER, RESULT_STORE } from '../../../shared/model/addresses.ts';
import { STORE_NO_ANSWER_REASON } from '../../model/protocol/worker.ts';
import { addWorkers, getPeakLoad, ifOldestFits, WAITS } from './capacity.ts';
import {
  findOutage,
  formatOutageLength,
  formatTimes,
  getFailedAttempts,
  getTransientFailures,
  getTransientRate,
} from './failedAttempts.ts';
import {
  type Delivery,
  findMax,
  findSilences,
  getDeliveries,
  getFailureReason,
  getHoldMs,
  isWorkerGone,
} from './jobs.ts';
import { procedures } from './procedures.ts';
import type { WorkQueueAttempt, WorkQueueEvidence, WorkQueueFailure, WorkQueueFault } from './types.ts';
import { heartbeatFor } from './visibility.ts';

/* What a fault costs even if the queue is set up well. */

/** SQS's default. A shorter visibility timeout leaves too little room for a hiccup. */
const MIN_VISIBILITY_MS = 30 * SECOND_MS;

/** The first fault that hit one of the deliveries. The evidence lists the harm's triggers first. */
function findSilenced(run: WorkQueueEvidence, deliveries: readonly Delivery[]) {
  const hit = deliveries.map((delivery) => ({ delivery, faults: findSilences(run, delivery) }));
  return run.faults.flatMap((fault) => {
    const found = hit.find(({ faults }) => faults.includes(fault));
    return found ? { fault, delivery: found.delivery } : [];
  })[0];
}

function describeRepeat(run: WorkQueueEvidence): { cause: string; fault?: WorkQueueFault | undefined } | undefined {
  const repeats = [...run.all('effectApplied', ({ data }) => data.times > 1), ...run.all('duplicateRecognised')];
  const ids = new Set(repeats.map(({ data }) => data.itemId));
  const expired = getDeliveries(run).filter(({ jobId, outcome }) => ids.has(jobId) && outcome === 'expired');
  const silenced = findSilenced(run, expired);
  const unanswered = getFailedAttempts(run).find(
    (attempt) => ids.has(attempt.jobId) && getFailureReason(attempt) === STORE_NO_ANSWER_REASON,
  );
  const unheard = (jobId: number) =>
    `the queue didn’t hear in time that job ${jobId} was done, and delivered it again.`;
  if (silenced)
    return { cause: `After ${silenced.fault.text}, ${unheard(silenced.delivery.jobId)}`, fault: silenced.fault };
  if (unanswered) {
    const { jobId, address, fromMs, toMs } = unanswered;
    const fault = run
      .findFaults(SILENCING_FAULTS, { fromMs, toMs })
      .find((fault) => separates(fault, address, RESULT_STORE));
    const text = `${run.name(address)} got no answer from the result store in time. The result of job ${jobId} was stored, but the worker counted the attempt as failed.`;
    return { cause: fault ? `After ${fault.text}, ${text}` : capitalize(text), fault };
  }
  const lost = expired.find(({ hasLostMessage }) => hasLostMessage);
  if (lost) return { cause: `A message got lost. So ${unheard(lost.jobId)}` };
  const delay =
    expired[0] && run.findFault(['delay', 'slowLink'], { fromMs: expired[0].fromMs, toMs: expired[0].toMs });
  if (delay) return { cause: `After ${delay.text}, ${unheard(expired[0]!.jobId)}`, fault: delay };
  const copy = run.first('messageDuplicated', ({ data }) => data.to === RESULT_STORE);
  return copy && { cause: `The network delivered a result to the result store twice, first ${timeLink(copy)}.` };
}

export const redelivery: WorkQueueFailure = {
  id: 'redelivery',
  harms: ['duplicates', 'recognised'],
  isGeneral: true,
  detect(run) {
    const repeat = describeRepeat(run);
    if (repeat === undefined) return undefined;
    return run.metric('duplicates') > 0
      ? {
          ...repeat,
          cause: `${repeat.cause} The results are not idempotent.`,
          fixes: [{ id: 'idempotent', changes: { idempotent: true } }],
        }
      : { ...repeat, advice: 'The results are idempotent, so only the work was repeated.' };
  },
};

/** After a fault, the workers need time for what has piled up, and for the timeouts of what was in flight. */
function getRecoveryMs(run: WorkQueueEvidence, fault: WorkQueueFault): number {
  const { visibilityTimeoutMs, longPollMs } = run.getParametersAt(fault.fromMs);
  return fault.durationMs + Math.max(visibilityTimeoutMs, longPollMs) + getHoldMs(run);
}

/** The workers that could not reach the queue when a fault began. */
function findSilentWorkers(run: WorkQueueEvidence, { fromMs }: WorkQueueFault): ReadonlySet<string> {
  const faults = run.findFaults([...SILENCING_FAULTS, 'terminate'], { fromMs, toMs: fromMs });
  const workers = run.recorded.end.addresses().filter((address) => parseAddress(address).kind === 'worker');
  const isSilenced = (worker: string, fault: WorkQueueFault) =>
    fault.command.do === 'terminate' ? fault.addresses.includes(worker) : separates(fault, worker, BROKER);
  return new Set(workers.filter((worker) => faults.some((fault) => isSilenced(worker, fault))));
}

/** The faults that took out workers, but not the queue. */
const findWorkerFaults = (run: WorkQueueEvidence) =>
  run
    .findFaults([...SILENCING_FAULTS, 'terminate'], { target: 'worker' })
    .filter(({ command, addresses }) => command.do === 'cut' || !addresses.includes(BROKER))
    .map((fault) => ({ fault, silent: findSilentWorkers(run, fault).size, ...run.getParametersAt(fault.fromMs) }))
    .filter(({ silent }) => silent > 0);

export const noWorkers: WorkQueueFailure = {
  id: 'no-workers',
  harms: WAITS,
  isGeneral: true,
  detect(run, harmId) {
    const { name, steps } = procedures['restart-workers'];
    const advice = `The queue keeps the jobs until a worker is back. ${name}.`;
    const changes = run.all('parameterChanged', ({ data }) => data.name === 'workers');
    const stop = changes.find(({ data }) => data.value === 0);
    if (stop || run.parameters.workers === 0) {
      const start = changes.find(({ id, data }) => id > (stop?.id ?? -1) && data.value !== 0);
      const gapMs = (start ? getEntryMs(start) : run.endMs) - (stop ? getEntryMs(stop) : 0);
      const cause = `The number of workers was 0 ${stop ? timeLink(stop) : 'at the start'}, and stayed so for ${formatMs(gapMs)}.`;
      const detection = ifOldestFits(run, harmId, { cause, advice, expectedDelayMs: gapMs + getHoldMs(run) });
      if (detection && gapMs > getHoldMs(run)) return detection;
    }
    const { fault, workers } = findWorkerFaults(run).find(({ silent, workers }) => silent >= workers) ?? {};
    return (
      fault && {
        cause: `After ${fault.text}, ${workers === 1 ? 'the only worker could not' : `none of the ${workers} workers could`} take a job.`,
        fault,
        advice: workers === 1 ? `${advice} ${steps}` : advice,
        expectedDelayMs: fault.durationMs + getHoldMs(run),
      }
    );
  },
};

export const brokerOutage: WorkQueueFailure = {
  id: 'broker-outage',
  harms: [...WAITS, 'retries'],
  isGeneral: true,
  detect(run) {
    const fault = run.findFault(['crash', 'pause', 'partition'], { target: BROKER });
    if (fault === undefined) return undefined;
    const { longPollMs } = run.getParametersAt(fault.fromMs);
    const resumedMs = getDeliveries(run).find(({ fromMs }) => fromMs >= fault.toMs)?.fromMs ?? run.endMs;
    const lateMs = resumedMs - fault.toMs;
    const polls =
      longPollMs > 0 && lateMs > getHoldMs(run) && lateMs < HEADROOM * longPollMs
        ? ` Deliveries resumed only ${formatMs(lateMs)} later, because a worker whose long poll of ${formatExactMs(longPollMs)} was lost waits it out.`
        : '';
    return {
      cause: `${capitalize(fault.text)} ${formatOutageLength(fault)}, and kept jobs from being delivered.${polls}`,
      fault,
      advice:
        'The queue keeps its jobs on disk, so they are only late. To shorten such an outage, replicate the queue.',
      expectedDelayMs: getRecoveryMs(run, fault),
    };
  },
};

export const noSpareWorkers: WorkQueueFailure = {
  id: 'no-spare-workers',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const load = getPeakLoad(run);
    const found = findWorkerFaults(run).find(({ fault, silent, workers, visibilityTimeoutMs }) => {
      const left = workers - silent;
      // Otherwise the jobs that the worker took with it wait longer than those that pile up.
      return left > 0 && fault.durationMs * (load / left - 1) > Math.min(visibilityTimeoutMs, run.endMs / 10);
    });
    if (found === undefined) return undefined;
    const { fault, silent, workers } = found;
    return {
      cause: `${capitalize(fault.text)} left ${workers - silent} of ${workers} workers, and the jobs keep ${round1(load)} busy.`,
      fault,
      fixes: [addWorkers(run, load, silent)],
      expectedDelayMs: getRecoveryMs(run, fault),
    };
  },
};

export const slowRedelivery: WorkQueueFailure = {
  id: 'slow-redelivery',
  harms: [...WAITS, 'wastedWorkMs', 'retries'],
  isGeneral: true,
  detect(run, harmId) {
    const stranded = getDeliveries(run).filter(
      (delivery) =>
        delivery.outcome === 'expired' ||
        (delivery.outcome === 'open' && (delivery.hasLostMessage || isWorkerGone(run, delivery))),
    );
    const silenced = findSilenced(run, stranded);
    const delivery = silenced?.delivery ?? stranded.find(({ hasLostMessage }) => hasLostMessage);
    if (delivery === undefined) return undefined;
    const { visibilityTimeoutMs, fetchCount, longPollMs, messageLossProbability } = run.getParametersAt(
      delivery.fromMs,
    );
    const batchMs = fetchCount * getHoldMs(run);
    const enoughMs = Math.max(MIN_VISIBILITY_MS, timeoutFor(batchMs));
    const changes = { visibilityTimeoutMs: enoughMs, heartbeatMs: heartbeatFor(enoughMs) };
    const isLong = visibilityTimeoutMs > HEADROOM * enoughMs;
    const sooner = isLong
      ? ` A timeout of ${formatMs(enoughMs)} with a heartbeat would bring the job back sooner.`
      : '';
    const isCrash = silenced?.fault.command.do === 'crash' && silenced.fault.addresses.includes(delivery.worker);
    // On a lossy network, most jobs wait because the workers do, and not for their own redelivery.
    if (silenced === undefined && messageLossProbability > 0 && WAITS.some((id) => id === harmId))
      return {
        cause: `${formatShare(messageLossProbability)} of the messages get lost. After each loss, a worker waits for its timeout, or a job for the visibility timeout of ${formatExactMs(visibilityTimeoutMs)}. So the workers finish fewer jobs.`,
        fixes: [isLong && { id: 'shorter-visibility', changes }],
        advice: `Timeouts recover from a lost message, but each one costs time. Repair the network.${sooner}`,
      };
    return {
      cause: `After ${silenced?.fault.text ?? 'a lost message'}, the queue heard no more about job ${delivery.jobId} from ${run.name(delivery.worker)}. It delivers such a job again only when the visibility timeout of ${formatExactMs(visibilityTimeoutMs)} ends.`,
      fault: silenced?.fault,
      fixes: [isLong && { id: 'shorter-visibility', changes }],
      advice: `That is how a queue recovers a job from a silent worker.${sooner}${isCrash ? ' Restart or replace the worker.' : ''}`,
      expectedDelayMs: visibilityTimeoutMs + HEADROOM * batchMs + (isCrash ? 0 : longPollMs),
    };
  },
};

export const stalledWorker: WorkQueueFailure = {
  id: 'stalled-worker',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const hit = run.findFaults(['pause', 'slow'], { target: 'worker' }).flatMap((fault) => {
      const held = getDeliveries(run)
        .map((delivery) => ({ ...delivery, toMs: delivery.attempts.at(-1)?.toMs ?? delivery.toMs }))
        .filter(
          ({ worker, fromMs, toMs }) => fault.addresses.includes(worker) && fromMs < fault.toMs && toMs > fault.fromMs,
        );
      return held.length > 0 ? { fault, held } : [];
    });
    if (hit.length === 0) return undefined;
    const { fault, held } = hit[0]!;
    const heldMs = maxOf(held.map(({ fromMs, toMs }) => toMs - fromMs));
    return {
      cause: `${capitalize(fault.text)} held up ${formatJobs(held.map(({ jobId }) => jobId))}. The worker kept a job for up to ${formatMs(heldMs)}.`,
      fault,
      advice: 'The queue can’t tell a slow worker from a long job. Find out what holds the worker up, or replace it.',
      expectedDelayMs: heldMs + getHoldMs(run),
    };
  },
};

/** The longest time that one job spent on these failed attempts and the waits after them. */
function getRetryDelayMs(run: WorkQueueEvidence, failed: readonly WorkQueueAttempt[]): number {
  const totals = new Map<number, number>();
  for (const { jobId, fromMs, end } of failed) {
    const { delayMs = 0, keepsTimeout } = end?.kind === 'workFailed' ? end.data : {};
    const waitMs = Math.max(delayMs, keepsTimeout ? run.getParametersAt(fromMs).visibilityTimeoutMs : 0);
    totals.set(jobId, (totals.get(jobId) ?? 0) + getHoldMs(run) + waitMs);
  }
  return maxOf([...totals.values()]) + getHoldMs(run);
}

export const waitingForRecovery: WorkQueueFailure = {
  id: 'waiting-for-recovery',
  harms: [...WAITS, 'retries'],
  isGeneral: true,
  detect(run, harmId) {
    const outage = findOutage(run);
    const transient = getTransientFailures(run);
    const advice = 'Retrying is the right answer to that, and the delay is its price.';
    if (run.periods.every(({ retryStrategy }) => retryStrategy === 'none')) return undefined;
    // A call to a store that is down fails only at its timeout, so a long outage can have few failed attempts.
    const outlastsRetries = harmId !== 'retries' && (outage?.durationMs ?? 0) > getRetryDelayMs(run, transient);
    const holdsOpenJobs = harmId === 'open' && outage?.hasEnded === false;
    if (outage !== undefined && (outage.failed.length >= transient.length || outlastsRetries || holdsOpenJobs))
      return {
        cause: `${capitalize(outage.text)} ${formatOutageLength(outage)}, and made ${formatCounted(outage.failed.length, 'attempt')} fail.`,
        fault: outage.fault,
        advice: outage.hasEnded ? advice : 'No setting of the queue helps until the outage ends.',
        expectedDelayMs: Math.max(outage.durationMs + getHoldMs(run), getRetryDelayMs(run, outage.failed)),
      };
    const worst = findMax(transient, ({ end }) => (end?.kind === 'workFailed' ? end.data.attempt : 0));
    if (worst === undefined) return undefined;
    const count = transient.filter(({ jobId }) => jobId === worst.jobId).length;
    return ifOldestFits(run, harmId, {
      cause: `${formatShare(getTransientRate(run))} of the attempts fail, and are retried. Job ${worst.jobId} failed ${formatTimes(count)}.`,
      advice,
      expectedDelayMs: getRetryDelayMs(run, transient),
    });
  },
};
