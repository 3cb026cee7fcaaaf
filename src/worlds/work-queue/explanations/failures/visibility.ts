import { formatExactMs, formatMs, formatMsPair } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { sumBy } from '#common/utils/math.ts';
import { cacheByRun } from '#engine/failures/cacheByRun.ts';
import { batchSizeFor, HOUR_MS, MINUTE_MS, roundDown } from '#engine/failures/formulas.ts';
import { DEPENDENCY } from '../../../common/model/addresses.ts';
import type { Params } from '../../model/parameters.ts';
import { acksBeforeWork } from '../../model/protocol/worker.ts';
import { explainExtraTry, explainVisibility } from './explain.ts';
import {
  type Delivery,
  findMax,
  findSilences,
  getAttemptMs,
  getBufferedMs,
  getDeliveries,
  getHoldMs,
  getLongestJobMs,
  getPlainJobMs,
  getQueueTripMs,
  isVictim,
  isWorkerGone,
  timeoutWithin,
} from './jobs.ts';
import type { WorkQueueEvidence, WorkQueueFailure, WorkQueueFix } from './types.ts';

/* The visibility timeout runs out although the worker is healthy. */

/** SQS allows no longer visibility timeout. */
export const MAX_VISIBILITY_MS = 12 * HOUR_MS;
/** The longest lock of Service Bus, and the longest ack deadline of Pub/Sub. */
const VENDOR_LIMITS_MS = [5 * MINUTE_MS, 10 * MINUTE_MS];
/** Beyond those limits, a silence justifies at most this many times the current timeout. */
const MAX_RAISE_FACTOR = 5;
/** One heartbeat can then get lost without harm. */
const HEARTBEATS_PER_TIMEOUT = 3;

const HARMS = ['duplicates', 'deadLettered', 'open', 'timeInSystemP95Ms', 'retries', 'recognised'] as const;

export const heartbeatFor = (timeoutMs: number): number => roundDown(timeoutMs / HEARTBEATS_PER_TIMEOUT);

export const renewsInTime = (parameters: Params): boolean =>
  parameters.heartbeatMs > 0 && parameters.heartbeatMs + getQueueTripMs(parameters) < parameters.visibilityTimeoutMs;

type Expiry = {
  readonly delivery: Delivery;
  readonly parameters: Params;
  /** What used up the timeout. */
  readonly reason: 'job' | 'retries' | 'buffer';
  /** How long the worker needed for the job, with all its attempts. */
  readonly workMs: number;
};

/** The timeouts that would have run out without any fault. */
const getExpiries = cacheByRun((run: WorkQueueEvidence): readonly Expiry[] =>
  getDeliveries(run).flatMap((delivery): Expiry | [] => {
    if (delivery.outcome !== 'expired' || isWorkerGone(run, delivery)) return [];
    const parameters = run.getParametersAt(delivery.fromMs);
    const isTooLong = (ms: number) => ms + getQueueTripMs(parameters) >= parameters.visibilityTimeoutMs;
    if (acksBeforeWork(parameters.retryStrategy) && isTooLong(0))
      return { delivery, parameters, reason: 'job', workMs: 0 };
    const [first] = delivery.attempts;
    const workMs = sumBy(delivery.attempts, (attempt) => getAttemptMs(run, attempt));
    if (first !== undefined && !renewsInTime(parameters) && isTooLong(workMs)) {
      const firstMs = getAttemptMs(run, first);
      const [reason, neededMs] = isTooLong(firstMs) ? (['job', firstMs] as const) : (['retries', workMs] as const);
      return { delivery, parameters, reason, workMs: neededMs };
    }
    if (delivery.hasLostMessage || findSilences(run, delivery).length > 0) return [];
    const waitsForOthers = getBufferedMs(run, delivery) > 0 || parameters.batchFailure === 'wholeBatch';
    return parameters.fetchCount > 1 && waitsForOthers ? { delivery, parameters, reason: 'buffer', workMs } : [];
  }),
);

const findExpiries = (run: WorkQueueEvidence, harmId: string, wanted: Expiry['reason']) =>
  getExpiries(run).filter(({ reason, delivery }) => reason === wanted && isVictim(run, harmId, delivery.jobId));

function raiseVisibility(run: WorkQueueEvidence, { fetchCount }: Params): WorkQueueFix | false {
  const visibilityTimeoutMs = Math.max(
    timeoutWithin([...VENDOR_LIMITS_MS, MAX_VISIBILITY_MS], fetchCount * getHoldMs(run)),
    run.recorded.scenario.parameters.visibilityTimeoutMs,
  );
  return visibilityTimeoutMs <= MAX_VISIBILITY_MS && { id: 'longer-visibility', changes: { visibilityTimeoutMs } };
}

/** A timeout that outlasts a worker's silence too. A very long one would delay every recovery from a crash. */
export function outlastSilence(run: WorkQueueEvidence, parameters: Params, silenceMs: number): WorkQueueFix | false {
  const visibilityTimeoutMs = timeoutWithin(VENDOR_LIMITS_MS, silenceMs + parameters.fetchCount * getHoldMs(run));
  const maxMs = Math.max(
    ...VENDOR_LIMITS_MS,
    Math.min(MAX_VISIBILITY_MS, MAX_RAISE_FACTOR * parameters.visibilityTimeoutMs),
  );
  const isSensible = visibilityTimeoutMs > parameters.visibilityTimeoutMs && visibilityTimeoutMs <= maxMs;
  return isSensible && { id: 'longer-visibility', changes: { visibilityTimeoutMs } };
}

/** A heartbeat renews only the job in work, so the worker must not fetch others with it. */
function renew(parameters: Params): WorkQueueFix | false {
  const heartbeatMs = heartbeatFor(parameters.visibilityTimeoutMs);
  const fetchCount = parameters.batchFailure === 'wholeBatch' ? parameters.fetchCount : 1;
  return renewsInTime({ ...parameters, heartbeatMs }) && { id: 'heartbeat', changes: { heartbeatMs, fetchCount } };
}

const getBatchKey = ({ worker, fromMs }: Delivery): string => `${worker} ${fromMs}`;

/** The expiries in a worker's buffer, except those that happened only because an overlong job held up their batch. */
function findPrefetchExpiries(run: WorkQueueEvidence, harmId: string): readonly Expiry[] {
  const overlong = getExpiries(run).filter(({ reason }) => reason === 'job');
  const heldUpBatches = new Map(overlong.map(({ delivery }): [string, Delivery[]] => [getBatchKey(delivery), []]));
  for (const delivery of getDeliveries(run)) heldUpBatches.get(getBatchKey(delivery))?.push(delivery);

  return findExpiries(run, harmId, 'buffer').filter(({ delivery, parameters }) => {
    const batch = heldUpBatches.get(getBatchKey(delivery));
    if (batch === undefined) return true;
    const fittingJobs = (parameters.visibilityTimeoutMs - getQueueTripMs(parameters)) / getPlainJobMs(parameters);
    const jobsUntilDelete = parameters.batchFailure === 'wholeBatch' ? batch.length : batch.indexOf(delivery) + 1;
    return fittingJobs > 1 && jobsUntilDelete >= fittingJobs;
  });
}

export const prefetchExpiry: WorkQueueFailure = {
  id: 'prefetch-expiry',
  harms: HARMS,
  detect(run, harmId) {
    const expiries = findPrefetchExpiries(run, harmId);
    const overlong = findExpiries(run, harmId, 'job');
    if (expiries.length <= overlong.length) return undefined;
    const { parameters } = expiries[0]!;
    const { fetchCount, visibilityTimeoutMs, heartbeatMs } = parameters;
    const heartbeat = heartbeatMs > 0 ? ' The heartbeat renews only the job in work.' : '';
    const longest = formatMs(getLongestJobMs(run));
    const need = overlong.length > 0 ? `usually needs ${formatMs(run.usualJobMs)}` : `needs up to ${longest}`;
    const others =
      overlong.length > 0
        ? ` It also ended ${formatCounted(overlong.length, 'delivery', 'deliveries')} because the job itself took up to ${longest}.`
        : '';
    return {
      cause: `A worker fetches up to ${fetchCount} jobs at a time and ${need} for each. Their visibility timeout of ${formatExactMs(visibilityTimeoutMs)} runs while they wait, and ended ${formatCounted(expiries.length, 'delivery', 'deliveries')} early.${others}${heartbeat}`,
      explanation: `${explainVisibility(parameters)} Workers take jobs in batches, and a batch took longer than that. ${explainExtraTry(harmId)}`,
      fixes: [
        { id: 'smaller-batch', changes: { fetchCount: batchSizeFor(visibilityTimeoutMs, getHoldMs(run)) } },
        raiseVisibility(run, parameters),
      ],
    };
  },
};

export const visibilityTooShort: WorkQueueFailure = {
  id: 'visibility-too-short',
  harms: HARMS,
  detect(run, harmId) {
    const expiry = findMax(findExpiries(run, harmId, 'job'), ({ workMs }) => workMs);
    if (expiry === undefined) return undefined;
    const { parameters } = expiry;
    const { visibilityTimeoutMs, heartbeatMs, lateDeleteAccepted } = parameters;
    // A job that fits is long only while it waits for a lost message. Other jobs then wait because of the losses.
    const isLossy = run.periods.some(({ messageLossProbability }) => messageLossProbability > 0);
    const isHeldUpByLoss = isLossy && getPlainJobMs(parameters) < visibilityTimeoutMs;
    if (isHeldUpByLoss && (harmId === 'open' || harmId === 'timeInSystemP95Ms')) return undefined;
    const { fromMs, toMs } = expiry.delivery;
    const isStoreSlow = run.findFault('slow', { target: DEPENDENCY, fromMs, toMs }) !== undefined;
    const isOnlyLoss = isHeldUpByLoss && run.faults.length === 0 && parameters.itemSize === 'constant';
    const holdUp = isStoreSlow ? 'The slow photo store' : isOnlyLoss && 'A lost message';
    const delay = holdUp ? `${holdUp} made a job take` : 'A job took';
    const longer = raiseVisibility(run, parameters);
    const wantedMs = longer ? longer.changes.visibilityTimeoutMs! : Infinity;
    // A timeout that is already beyond a vendor's limit shows that the queue is another vendor's.
    const highestMs = Math.max(visibilityTimeoutMs, run.recorded.scenario.parameters.visibilityTimeoutMs);
    const passesLimit = VENDOR_LIMITS_MS.some((limitMs) => highestMs <= limitMs && wantedMs > limitMs);
    const fixes = passesLimit || heartbeatMs > 0 ? [renew(parameters), longer] : [longer, renew(parameters)];
    return {
      cause: describeLongJob(run, expiry),
      explanation: `${explainVisibility(parameters)} ${delay} longer than that, and the queue can’t tell slow from dead. ${explainExtraTry(harmId)}`,
      // If late deletes are refused, an idempotent job would still come back for as long as it's that slow.
      fixes: [
        ...fixes,
        (lateDeleteAccepted || run.findFault('slow')?.hasEnded) && { id: 'idempotent', changes: { idempotent: true } },
      ],
    };
  },
};

function describeLongJob(run: WorkQueueEvidence, { delivery, parameters, workMs }: Expiry): string {
  const { visibilityTimeoutMs, heartbeatMs } = parameters;
  const [timeout, trip] = [formatExactMs(visibilityTimeoutMs), formatMs(getQueueTripMs(parameters))];
  const [work] = formatMsPair(workMs, visibilityTimeoutMs);
  if (workMs === 0) return `A delivery and its delete take up to ${trip}, but the visibility timeout is ${timeout}.`;
  const messages = workMs <= visibilityTimeoutMs ? `, and its delivery and delete ${trip} more` : '';
  const slowdown = run.findFault('slow', { target: delivery.worker, fromMs: delivery.fromMs, toMs: delivery.toMs });
  return [
    `A job takes up to ${work}${messages}, but the visibility timeout is ${timeout}.`,

    heartbeatMs > 0 && `The heartbeat, every ${formatExactMs(heartbeatMs)}, comes too late to renew it.`,
    'So the timeout ends before the delete arrives, and the queue takes the job back.',
    slowdown && `Without ${slowdown.text}, an ordinary job takes ${formatMs(getPlainJobMs(parameters))}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

export const retriesOutlastVisibility: WorkQueueFailure = {
  id: 'retries-outlast-visibility',
  harms: ['duplicates', 'deadLettered', 'recognised'],
  detect(run, harmId) {
    const [expiry] = findExpiries(run, harmId, 'retries');
    if (expiry === undefined) return undefined;
    const { delivery, parameters, workMs } = expiry;
    return {
      cause: `A worker retries immediately and keeps the job meanwhile. Its ${delivery.attempts.length} attempts at job ${delivery.jobId} took ${formatMs(workMs)}, and the visibility timeout of ${formatExactMs(parameters.visibilityTimeoutMs)} ended before the queue heard the outcome.`,
      explanation: `${explainVisibility(parameters)} A worker used that time up on retries of its own. ${explainExtraTry(harmId)}`,
      fixes: [{ id: 'retry-in-queue', changes: { retryStrategy: 'exponential' } }, renew(parameters)],
    };
  },
};
