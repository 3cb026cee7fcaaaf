import { formatExactMs } from '#common/format/duration.ts';
import { joinSentences } from '#engine/narration/lostContact.ts';
import { findObstacle } from '#engine/narration/obstacles.ts';
import { cite } from '#engine/narration/runHistory.ts';
import { power } from '#engine/simulation/kernel/mathematics.ts';
import type { Sentences } from '../../../common/explanations/faultExplanations.ts';
import { describeFaults, type Impediments } from '../../../common/explanations/jobImpediments.ts';
import { findOverload, type Overload, type Pool } from '../../../common/explanations/overload.ts';
import {
  describeCauses,
  describeFlow,
  describePoolCapacity,
  isPoolFault,
} from '../../../common/explanations/overloadSentences.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import type { Params } from '../../model/parameters.ts';
import type { WorkQueue } from '../../model/types.ts';
import { isStoreDown } from '../../model/userActions.ts';
import { getWorkers } from '../runQueries.ts';
import type { WorkQueueHistory } from './types.ts';

/** In a busy pool, some worker asks for a job within about this time. Measured in the playground. */
const POLL_GAP_MS = 1_000;

/** The round trips to the stores that follow the work of a successful attempt. */
const getStoreMs = ({ storeLinkMs, dependencyConcurrency, dependencyMs }: Params): number =>
  dependencyConcurrency > 0 ? 4 * storeLinkMs + dependencyMs : 2 * storeLinkMs;

/**
 * A job that outlasts its visibility timeout also occupies the next worker that asks before it is done. At the back of a
 * backlog, it is deleted before its turn comes.
 */
function estimateDeliveries(parameters: Params): number {
  const { processingMs, linkMs, heartbeatMs, visibilityTimeoutMs, retryStrategy, returnTo } = parameters;
  const heldMs = linkMs + processingMs + getStoreMs(parameters);
  const canExpire = retryStrategy !== 'none' && heartbeatMs === 0 && visibilityTimeoutMs > 0;
  const isDeletedFirst = returnTo === 'back' && parameters.lateDeleteAccepted;
  if (!canExpire || heldMs <= visibilityTimeoutMs || isDeletedFirst) return 1;
  return Math.floor(heldMs / visibilityTimeoutMs) + Math.min(1, (heldMs % visibilityTimeoutMs) / POLL_GAP_MS);
}

const pool: Pool<WorkQueue> = {
  kind: 'worker',
  getSize: ({ workers }) => workers,
  getJobMs(parameters, slowFactor) {
    const { processingMs, failAfterMs, failureProbability, retryStrategy } = parameters;
    const maxAttempts = retryStrategy === 'none' ? 1 : parameters.maxAttempts;
    // Without retries, a worker also waits for the job's deletion.
    const fetchMs = (retryStrategy === 'none' ? 4 : 2) * parameters.linkMs;
    const successMs = estimateDeliveries(parameters) * (fetchMs + processingMs * slowFactor + getStoreMs(parameters));
    const failureMs = fetchMs + (failAfterMs || processingMs) * slowFactor;
    const successShare = 1 - power(failureProbability, maxAttempts);
    const attempts = failureProbability === 1 ? maxAttempts : successShare / (1 - failureProbability);
    const savedFetches = retryStrategy === 'immediate' ? attempts - 1 : 0;
    return successShare * successMs + (attempts - successShare) * failureMs - savedFetches * fetchMs;
  },
};

/** Whether the pool's estimate applies: a steady stream of ordinary jobs, which only the workers limit. */
function isPlainQueue(parameters: Params): boolean {
  const { asRecorded, itemCount, poisonProbability, fetchCount, maxAttempts, workers } = parameters;
  const { fifoGroups, dispatchRatePerSecond, dependencyConcurrency, dependencyRatePerSecond, jobTimeoutMs } =
    parameters;
  const isSteady = !asRecorded && itemCount === 0;
  const hasLimit = [fifoGroups, dispatchRatePerSecond, jobTimeoutMs].some((limit) => limit > 0);
  const canThrottle = dependencyConcurrency > 0 && (dependencyConcurrency < workers || dependencyRatePerSecond > 0);
  const isPlainWorker = fetchCount === 1 && maxAttempts > 0;
  return isSteady && isPlainWorker && poisonProbability === 0 && !hasLimit && !canThrottle;
}

/** Undefined unless the workers are overloaded now. */
export function findCurrentOverload(run: WorkQueueHistory): Overload | undefined {
  const overload = isPlainQueue(run.recorded.end.parameters) ? findOverload(pool, run) : undefined;
  return overload?.end === undefined ? overload : undefined;
}

/** Undefined unless the workers are overloaded now. */
export const describeCapacity = (run: WorkQueueHistory) => findCurrentOverload(run) && describePoolCapacity(pool, run);

export function describeOverload(overload: Overload, run: WorkQueueHistory): string {
  return overload.settings.some(({ data }) => data.name === 'processingMs')
    ? `A job takes ${formatExactMs(run.setting('processingMs'))}, so the workers can’t keep up.`
    : 'Jobs arrive faster than the workers can finish them.';
}

/** Why ready jobs pile up although workers take some. Undefined unless an overload or message loss explains it. */
export function explainBacklog(impediments: Impediments, run: WorkQueueHistory): Sentences | undefined {
  const isDelivering =
    run.recorded.end.process(BROKER)?.status === 'up' &&
    getWorkers(run).some(({ address }) => findObstacle(BROKER, address, run) === undefined);
  if (!isDelivering || isStoreDown(run.recorded.end) || !isPlainQueue(run.recorded.end.parameters)) return undefined;
  const overload = findOverload(pool, run);
  const isLoss = ({ evidence: [first] }: Impediments[number]) => first?.data.reason === 'lost';
  const loss = impediments
    .filter(isLoss)
    .sort((a, b) => a.evidence[0]!.id - b.evidence[0]!.id)
    .at(-1);
  const others = impediments.filter((fault) => !isLoss(fault) && !isPoolFault(pool, fault.evidence[0]));
  const stall = loss && cite('After a lost message, a worker waits in vain for an answer, and takes no job.');
  if (overload === undefined) return loss && [loss, stall, describeFaults(others, run)];
  const shortage = [describeCauses(overload, run, others), describeFlow(overload, run)];
  const lostTime = joinSentences(loss, stall);
  if (!lostTime && !shortage.some(Boolean)) return undefined;
  return overload.end === undefined ? [...shortage, lostTime] : [lostTime, ...shortage];
}
