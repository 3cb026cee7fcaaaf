import type { SceneContext } from '#engine/scene/sceneDescription.ts';
import type { QuotaChartProps } from '#engine/scene/shapes/quotaChart.ts';
import type { TenantLaneProps } from '#engine/scene/shapes/tenantLane.ts';
import type { TokenBucketProps } from '#engine/scene/shapes/tokenBucket.ts';
import { toTrueTime } from '#engine/simulation/kernel/processClock.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { MICROS_PER_SECOND } from '#engine/simulation/kernel/time.ts';
import type { Micros, WorldView } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../common/model/addresses.ts';
import { RECENT_SECONDS, type WorkQueueTotals, workQueueTotals } from '../model/metrics/totals.ts';
import { countTokens, getDispatchLimit, getNextToken } from '../model/protocol/tokenBucket.ts';
import type { WorkQueue } from '../model/types.ts';
import { planPicture } from './plan.ts';

/* What the picture shows of rate limits and tenants. These parts change with time, without an event. */

const TENTH_MICROS: Micros = MICROS_PER_SECOND / 10;

/** How long each ready job that is no part of a bulk import has been in the queue, in whole tenths of a second. */
export function getWaits(view: WorldView<WorkQueue>): TenantLaneProps['waits'] {
  const queue = getDataOrDisk(getProcess(view, BROKER));
  const { clock } = view.process(BROKER)!;
  return [...(queue?.readyQueue ?? [])].flatMap((messageId) => {
    const { item, enqueuedMicros } = queue!.messages.get(messageId)!;
    const micros = Math.max(0, view.nowMicros - toTrueTime(clock, enqueuedMicros));
    return item.isBulk ? [] : { jobId: item.id, micros: micros - (micros % TENTH_MICROS) };
  });
}

export function getBucketProps(view: WorldView<WorkQueue>): TokenBucketProps {
  const limit = getDispatchLimit(view.parameters)!;
  const bucket = getProcess(view, BROKER)?.data?.bucket;
  const next = getNextToken(bucket, limit, view.nowMicros);
  return {
    ...limit,
    count: countTokens(bucket, limit, view.nowMicros),
    next: next && { ...next, leftMicros: Math.ceil((next.endMicros - view.nowMicros) / TENTH_MICROS) * TENTH_MICROS },
  };
}

export function getQuotaProps({ view, fold }: SceneContext<WorkQueue>): QuotaChartProps {
  const { recentCalls } = fold<WorkQueueTotals>(workQueueTotals.id);
  const first = Math.max(0, Math.floor(view.nowMicros / MICROS_PER_SECOND) - RECENT_SECONDS + 1);
  const seconds = Array.from({ length: RECENT_SECONDS }, (_, i) => first + i).map(
    (second) => recentCalls.find((calls) => calls.second === second) ?? { second, served: 0, refused: 0 },
  );
  return { title: 'photo store', perSecond: view.parameters.dependencyRatePerSecond, seconds };
}

/** When the next wait, token or second has to be drawn. */
export function getExpiryMicros(context: SceneContext<WorkQueue>): Micros | undefined {
  const { view } = context;
  const { lane, hasBucket, hasQuota } = planPicture(context);
  const getNext = (step: Micros) => (Math.floor(view.nowMicros / step) + 1) * step;
  const nextToken = hasBucket ? getBucketProps(view).next : undefined;
  if (nextToken !== undefined) return Math.min(nextToken.endMicros, getNext(TENTH_MICROS));
  if (lane === 'tenants' && getWaits(view).length > 0) return getNext(TENTH_MICROS);
  return hasQuota ? getNext(MICROS_PER_SECOND) : undefined;
}
