import { maxOf } from '#common/utils/math.ts';
import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import { SILENCING_FAULTS, separates } from '#engine/failures/faults.ts';
import { timeoutFor } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { isKind } from '#engine/simulation/kernel/trace.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { Params } from '../../model/parameters.ts';
import { TIMED_OUT_REASON } from '../../model/protocol/worker.ts';
import type { WorkQueueAttempt, WorkQueueEvidence, WorkQueueFault } from './types.ts';

/* How long a run's jobs took, and what became of each delivery. */

/** The longest round trip between the queue and a worker or a producer. */
export const getQueueTripMs = ({ linkMs, linkJitterMs, diskSyncMs }: Params): number =>
  2 * (linkMs + linkJitterMs) + diskSyncMs;

/** One attempt at a job of this size, with its calls to the stores, if nothing disturbs it. */
export function getPlainJobMs(parameters: Params, size = 1): number {
  const { processingMs, storeLinkMs, linkJitterMs, diskSyncMs, dependencyConcurrency, dependencyMs } = parameters;
  const tripMs = 2 * storeLinkMs + linkJitterMs;
  return processingMs * size + (dependencyConcurrency > 0 ? tripMs + dependencyMs : 0) + tripMs + diskSyncMs;
}

const getSizes = cacheByRun(
  (run: WorkQueueEvidence) => new Map(run.all('itemCreated').map(({ data }) => [data.itemId, data.size])),
);

export const getPlainAttemptMs = (run: WorkQueueEvidence, { jobId, fromMs }: WorkQueueAttempt): number =>
  getPlainJobMs(run.getParametersAt(fromMs), getSizes(run).get(jobId));

/** Undefined unless the attempt failed. */
export const getFailureReason = ({ end }: WorkQueueAttempt): string | undefined =>
  end?.kind === 'workFailed' ? end.data.reason : undefined;

/** How long an attempt took without pauses, or would have taken if it was cut short. */
export function getAttemptMs(run: WorkQueueEvidence, attempt: WorkQueueAttempt): number {
  const { address, fromMs, toMs, end } = attempt;
  const period = { target: address, fromMs, toMs };
  const plainMs = getPlainAttemptMs(run, attempt) * (run.findFault('slow', period)?.command.factor ?? 1);
  if (run.findFault('pause', period)) return plainMs;
  const isWhole = end?.kind === 'workFinished' || (getFailureReason(attempt) ?? TIMED_OUT_REASON) !== TIMED_OUT_REASON;
  return isWhole ? toMs - fromMs : Math.max(plainMs, toMs - fromMs);
}

export const getLongestJobMs = cacheByRun((run: WorkQueueEvidence) =>
  Math.max(getPlainJobMs(run.parameters), maxOf(run.attempts.map((attempt) => getAttemptMs(run, attempt)))),
);

/** From the delivery of the longest job until its delete arrives. */
export const getHoldMs = (run: WorkQueueEvidence): number =>
  getLongestJobMs(run) + maxOf(run.periods.map(getQueueTripMs));

/** One delivery of a job, until the queue hears its outcome or its visibility timeout ends. */
export type Delivery = {
  readonly jobId: number;
  readonly worker: Address;
  readonly fromMs: number;
  readonly toMs: number;
  /** `open`: the run ended first. */
  readonly outcome: 'settled' | 'expired' | 'open';
  /** More than one if the worker retries at once. They can go on after the timeout. */
  readonly attempts: readonly WorkQueueAttempt[];
  /** The network dropped the delivery, or the worker's delete, release or heartbeat. */
  readonly hasLostMessage: boolean;
};

type DeliveryDraft = { -readonly [Field in keyof Delivery]: Delivery[Field] } & { attempts: WorkQueueAttempt[] };

export const getDeliveries = cacheByRun((run: WorkQueueEvidence): readonly Delivery[] => {
  const deliveries: DeliveryDraft[] = [];
  const inFlight = new Map<number, DeliveryDraft>();
  const byReceipt = new Map<string, DeliveryDraft>();
  let attemptIndex = 0;
  for (const entry of run.recorded.entries) {
    if (entry.kind === 'itemDelivered') {
      const { itemId, messageId, receiveCount, to } = entry.data;
      const delivery: DeliveryDraft = {
        jobId: itemId,
        worker: to,
        fromMs: getEntryMs(entry),
        toMs: run.endMs,
        outcome: 'open',
        attempts: [],
        hasLostMessage: false,
      };
      deliveries.push(delivery);
      inFlight.set(messageId, delivery);
      byReceipt.set(`${to}:${itemId}:${receiveCount}`, delivery);
    } else if (entry.kind === 'workStarted') {
      const attempt = run.attempts[attemptIndex++]!;
      byReceipt.get(`${entry.address}:${attempt.jobId}:${entry.data.receiveCount}`)?.attempts.push(attempt);
    } else if (isKind(entry, 'messageDropped')) {
      const { message } = entry.data;
      const jobs = message.kind === 'received' ? [message, ...(message.others ?? [])] : [message];
      for (const job of jobs) {
        const delivery = 'receipt' in job ? inFlight.get(Number(job.messageId)) : undefined;
        if (delivery !== undefined) delivery.hasLostMessage = true;
      }
    } else if (
      entry.kind === 'visibilityExpired' ||
      entry.kind === 'itemDeleted' ||
      entry.kind === 'itemReleased' ||
      entry.kind === 'itemDeadLettered' ||
      entry.kind === 'itemExpired'
    ) {
      const delivery = inFlight.get(entry.data.messageId);
      if (delivery === undefined) continue;
      delivery.toMs = getEntryMs(entry);
      delivery.outcome = entry.kind === 'visibilityExpired' ? 'expired' : 'settled';
      inFlight.delete(entry.data.messageId);
    }
  }
  return deliveries;
});

/** A worker's long poll outlives it, so the queue can deliver a job to a worker that failed shortly before. */
const getExposedFromMs = (run: WorkQueueEvidence, { fromMs, attempts }: Delivery): number =>
  attempts.length > 0 ? fromMs : fromMs - run.getParametersAt(fromMs).longPollMs;

/** The faults that kept the worker and the queue apart during a delivery. */
export const findSilences = (run: WorkQueueEvidence, delivery: Delivery): readonly WorkQueueFault[] =>
  run
    .findFaults(SILENCING_FAULTS, { fromMs: getExposedFromMs(run, delivery), toMs: delivery.toMs })
    .filter((fault) => separates(fault, delivery.worker, BROKER))
    .filter(({ command, toMs }) => command.do === 'crash' || toMs >= delivery.fromMs);

/** Whether the worker crashed, was killed or exited during a delivery. */
export function isWorkerGone(run: WorkQueueEvidence, delivery: Delivery): boolean {
  const fromMs = getExposedFromMs(run, delivery);
  const end = run.first(
    ['crashed', 'left'],
    (entry) => entry.address === delivery.worker && getEntryMs(entry) >= fromMs,
  );
  return end !== undefined && getEntryMs(end) <= delivery.toMs;
}

/** How long a delivered job waited in its worker's buffer. */
export const getBufferedMs = (run: WorkQueueEvidence, { fromMs, toMs, attempts }: Delivery): number =>
  Math.max(0, (attempts[0]?.fromMs ?? toMs) - fromMs - getQueueTripMs(run.getParametersAt(fromMs)));

const getVictimIds = cacheByRun((run: WorkQueueEvidence): { readonly [harmId: string]: ReadonlySet<number> } => {
  const toIds = (entries: readonly { readonly data: { readonly itemId: number } }[]) =>
    new Set(entries.map(({ data }) => data.itemId));
  return {
    lost: toIds(run.all('jobLost')),
    duplicates: toIds(run.all('effectApplied', ({ data }) => data.times > 1)),
    recognised: toIds(run.all('duplicateRecognised')),
    deadLettered: toIds(run.all('itemDeadLettered')),
  };
});

/** Whether a job suffered a harm. Any job can add to a harm that doesn't hit single jobs, such as a backlog. */
export const isVictim = (run: WorkQueueEvidence, harmId: string, jobId: number): boolean =>
  getVictimIds(run)[harmId]?.has(jobId) ?? true;

/** To stay within a vendor's limit, a timeout makes do with this much margin. */
const MIN_MARGIN = 1.25;

/** Like `timeoutFor`, but it stops at the first of these limits that leaves enough margin. */
export const timeoutWithin = (limitsMs: readonly number[], ms: number): number =>
  Math.min(timeoutFor(ms), ...limitsMs.filter((limitMs) => limitMs >= MIN_MARGIN * ms));

/** The item with the greatest value. */
export function findMax<T>(items: readonly T[], getValue: (item: T) => number): T | undefined {
  const values = items.map(getValue);
  return items[values.indexOf(maxOf(values))];
}
