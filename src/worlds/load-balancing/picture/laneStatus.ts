import { formatCounted } from '#common/format/format.ts';
import { formatTimeLeft, getCountdownTickMicros } from '#engine/scene/faults.ts';
import type { GaugeSpan } from '#engine/scene/painter.ts';
import type { LaneNote } from '#engine/scene/shapes/laneWorker.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { getTimerProgress } from '../../common/picture/sceneHelpers.ts';
import { type DistributionTotals, distributionTotals } from '../model/metrics/totals.ts';
import { listProtectedWorkers } from '../model/protocol/autoscaler.ts';
import { getHealthGracePeriod } from '../model/protocol/dispatching.ts';
import { DISPATCHER, type DispatcherData, getWorkerNumber } from '../model/protocol/index.ts';
import { getPlatform } from '../model/services.ts';
import type { View } from '../model/types.ts';
import type { Context } from './clusterProps.ts';
import { isStillRouted } from './routingState.ts';

/** How the platform treats a worker at the moment. */
type LaneStatus =
  | { readonly kind: 'cached' | 'healthGrace'; readonly span: GaugeSpan }
  | { readonly kind: 'failingChecks'; readonly count: number }
  | { readonly kind: 'replaced'; readonly untilMicros: Micros }
  | { readonly kind: 'protected' };

/** The last failed check resets the count at once, so the full meter stays for this long. */
const REPLACED_VISIBLE_MICROS: Micros = 1_000_000;

export function findLaneStatus(address: Address, context: Context): LaneStatus | undefined {
  const { view } = context;
  const data = getProcess(view, DISPATCHER)?.data;
  if (data === undefined) return undefined;
  const worker = getWorkerNumber(address);
  const status = findCachedStatus(worker, view) ?? findCheckStatus(address, data, context);
  if (status !== undefined) return status;
  return listProtectedWorkers(data.unfinished, view.parameters).includes(worker) ? { kind: 'protected' } : undefined;
}

function findCachedStatus(worker: number, view: View): LaneStatus | undefined {
  if (getPlatform(view.parameters).routing !== 'dns' || !isStillRouted(worker, view)) return undefined;
  const caller = view.process(DISPATCHER)!;
  const timer = caller.timers.find(({ name }) => name === `routing:${worker}`);
  const span = getTimerProgress(caller, timer);
  return span && { kind: 'cached', span };
}

function findCheckStatus(address: Address, data: DispatcherData, { view, fold }: Context): LaneStatus | undefined {
  const { parameters, nowMicros } = view;
  if (!parameters.checksDuringStart) return undefined;
  const worker = getWorkerNumber(address);
  const grace = getHealthGracePeriod(data, worker, parameters);
  if (grace !== undefined && nowMicros < grace.endMicros) return { kind: 'healthGrace', span: grace };
  const count = Math.min(data.health.get(worker)?.failed ?? 0, parameters.unhealthyAfter);
  if (count > 0) return { kind: 'failingChecks', count };
  const restartMicros = fold<DistributionTotals>(distributionTotals.id).workers.get(address)?.lastRestartMicros;
  if (restartMicros === undefined) return undefined;
  const untilMicros = restartMicros + REPLACED_VISIBLE_MICROS;
  return nowMicros < untilMicros ? { kind: 'replaced', untilMicros } : undefined;
}

/** When a lane's status next changes without an event. */
export function getStatusExpiryMicros(address: Address, context: Context): Micros {
  const status = findLaneStatus(address, context);
  if (status?.kind === 'replaced') return status.untilMicros;
  if (status === undefined || !('span' in status)) return Number.POSITIVE_INFINITY;
  return getCountdownTickMicros(status.span.endMicros, context.view.nowMicros);
}

export function getStatusNote(address: Address, context: Context): LaneNote | undefined {
  const { parameters, nowMicros } = context.view;
  const status = findLaneStatus(address, context);
  const total = parameters.unhealthyAfter;
  switch (status?.kind) {
    case undefined:
      return undefined;
    case 'protected':
      return { labels: ['protected'], tone: 'active' };
    case 'cached': {
      const left = formatTimeLeft(status.span.endMicros, nowMicros);
      const meter = { kind: 'countdown', name: 'DNS TTL left', span: status.span } as const;
      return { labels: [`cached for ${left} more`, `cached ${left}`], tone: 'delayed', meter };
    }
    case 'healthGrace': {
      const left = formatTimeLeft(status.span.endMicros, nowMicros);
      const meter = { kind: 'countdown', name: 'time until checks count', span: status.span } as const;
      return {
        labels: [`health check grace period: ${left}`, `check grace: ${left}`, `grace ${left}`],
        tone: 'active',
        meter,
      };
    }
    case 'failingChecks': {
      const { count } = status;
      return toCheckNote(
        [`${count} of ${formatCounted(total, 'check')} failed`, `${count}/${total} checks failed`],
        count,
        total,
      );
    }
    case 'replaced': {
      const { participle } = getPlatform(parameters).replace;
      return toCheckNote(
        [`${formatCounted(total, 'check')} failed: ${participle}`, `unhealthy: ${participle}`],
        total,
        total,
      );
    }
  }
}

const toCheckNote = (labels: readonly string[], count: number, total: number): LaneNote => ({
  labels,
  tone: 'failed',
  meter: { kind: 'steps', name: 'failed checks in a row', count, total },
});
