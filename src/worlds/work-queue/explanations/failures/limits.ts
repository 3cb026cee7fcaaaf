import { formatMs } from '#common/format/duration.ts';
import { formatCounted, formatRate } from '#common/format/format.ts';
import { maxOf } from '#common/utils/math.ts';
import { formatProcedure } from '#engine/failures/advice.ts';
import { capacityFor, SECOND_MS } from '#engine/failures/formulas.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { isFair } from '../../model/parameters.ts';
import { formatCallRate } from '../../model/protocol/formatReason.ts';
import { getStoreLimit } from '../../model/protocol/tokenBucket.ts';
import { WAITS } from './capacity.ts';
import { explainExtraTry } from './explain.ts';
import { formatLimit, getRateLimitedAttempts } from './failedAttempts.ts';
import { findMax, getDeliveries, getHoldMs, isVictim } from './jobs.ts';
import { procedures } from './procedures.ts';
import type { WorkQueueEvidence, WorkQueueFailure } from './types.ts';

/* A rate limit that is exceeded or too tight, and one tenant who takes all the workers. */

export const rateLimited: WorkQueueFailure = {
  id: 'rate-limited',
  harms: ['lost', 'deadLettered', 'open', 'timeInSystemP95Ms', 'retries'],
  detect(run, harmId) {
    const refused = [...getRateLimitedAttempts(run)];
    if (!refused.some(({ jobId }) => isVictim(run, harmId, jobId))) return undefined;
    const parameters = run.getParametersAt(refused[0]!.toMs);
    const store = getStoreLimit(parameters);
    if (store === undefined) return undefined;
    const { dispatchRatePerSecond: rate, dispatchBurst } = parameters;
    const isRateSafe = rate > 0 && rate <= store.perSecond;
    const queue = isRateSafe
      ? `delivers up to ${formatCounted(dispatchBurst, 'job')} at a time`
      : rate === 0
        ? 'delivers as fast as the workers ask'
        : `delivers up to ${formatRate(rate)}`;
    const limit = formatLimit(parameters);
    const changes = {
      dispatchRatePerSecond: isRateSafe ? rate : store.perSecond,
      dispatchBurst: Math.min(dispatchBurst, store.size),
    };
    return {
      cause: `The photo store allows ${formatCallRate(store.perSecond)}, and the queue ${queue}. The photo store refused ${formatCounted(refused.length, 'call')}, and each refusal counts as a failed attempt.${limit ? ` A job gets ${limit}.` : ''}`,
      explanation: `The photo store allows only so many calls a second. The workers called it faster, so it refused some calls. ${explainExtraTry(harmId)}`,
      fixes: [{ id: 'dispatch-rate', changes, trades: ['open'] }],
      advice:
        'The dispatch rate limits deliveries, not calls. Fetch one job at a time, and send each retry through the queue.',
    };
  },
};

/** The longest wait that the tokens alone explain (Lindley's recursion). */
function getTokenWaitMs(run: WorkQueueEvidence): number {
  let [freeMs, longestMs] = [0, 0];
  for (const entry of run.all('itemEnqueued')) {
    const atMs = getEntryMs(entry);
    const { dispatchRatePerSecond, dispatchBurst } = run.getParametersAt(atMs);
    const intervalMs = dispatchRatePerSecond > 0 ? SECOND_MS / dispatchRatePerSecond : 0;
    if (intervalMs > 0) longestMs = Math.max(longestMs, freeMs - atMs - (dispatchBurst - 1) * intervalMs);
    freeMs = Math.max(freeMs, atMs) + intervalMs;
  }
  return longestMs;
}

export const dispatchRateTooLow: WorkQueueFailure = {
  id: 'dispatch-rate-too-low',
  harms: WAITS,
  isGeneral: true,
  detect(run) {
    const waitMs = getTokenWaitMs(run);
    const parameters = run.periods.findLast(({ dispatchRatePerSecond }) => dispatchRatePerSecond > 0);
    if (parameters === undefined || waitMs < getHoldMs(run) / 2) return undefined;
    const { dispatchRatePerSecond: rate, dependencyRatePerSecond } = parameters;
    const arriving = maxOf(run.periods.map(({ arrivalRatePerSecond }) => arrivalRatePerSecond));
    const wanted = Math.min(capacityFor(arriving), dependencyRatePerSecond || Infinity);
    return {
      cause: `The queue delivers at most ${formatRate(rate)}. Jobs came faster, so one can wait about ${formatMs(waitMs)} for a token.`,
      explanation:
        'The queue delivers only so many jobs a second, however many workers are free. Jobs arrived faster than that, so they had to wait.',
      fixes: [wanted > rate && { id: 'higher-dispatch-rate', changes: { dispatchRatePerSecond: wanted } }],
      advice:
        'That is the cost of a rate limit, and more workers don’t help. Ask for a higher quota, or give urgent jobs a queue of their own.',
      expectedDelayMs: waitMs + getHoldMs(run),
    };
  },
};

export const noisyTenant: WorkQueueFailure = {
  id: 'noisy-tenant',
  harms: ['quietWaitMs'],
  detect(run) {
    const imports = run.all('itemCreated', ({ data }) => data.isBulk === true);
    const imported = new Set(imports.map(({ data }) => data.itemId));
    const firstMs = new Map(
      getDeliveries(run)
        .toReversed()
        .map(({ jobId, fromMs }) => [jobId, fromMs]),
    );
    const getWaitMs = (entry: (typeof enqueued)[number]) =>
      (firstMs.get(entry.data.itemId) ?? run.endMs) - getEntryMs(entry);
    const enqueued = run.all('itemEnqueued', ({ data }) => !data.redriven);
    const victim = findMax(
      enqueued.filter(({ data }) => !imported.has(data.itemId)),
      getWaitMs,
    );
    if (victim === undefined) return undefined;
    const [atMs, parameters] = [getEntryMs(victim), run.getParametersAt(getEntryMs(victim))];
    const ahead = enqueued.filter(
      ({ id, data }) => id < victim.id && imported.has(data.itemId) && (firstMs.get(data.itemId) ?? Infinity) >= atMs,
    );
    if (ahead.length === 0 || isFair(parameters)) return undefined;
    // If the groups leave many workers idle, they are the failure to name.
    if (parameters.fifoGroups > 0 && capacityFor(parameters.fifoGroups) <= parameters.workers) return undefined;
    return {
      cause: `One tenant began a bulk import ${timeLink(imports[0]!)}. The queue delivers in order of arrival, so job ${victim.data.itemId} of another tenant had ${formatCounted(ahead.length, 'imported job')} ahead of it.`,
      explanation:
        'One customer sent a large batch of jobs. The queue delivers jobs in order of arrival, so other customers’ jobs had to wait behind that batch.',
      fixes: [
        parameters.fifoGroups === 0 && {
          id: 'fair-queue',
          changes: { fairQueue: true },
          trades: ['timeInSystemP95Ms'],
        },
      ],
      advice: formatProcedure(procedures['bulk-queue']),
    };
  },
};
