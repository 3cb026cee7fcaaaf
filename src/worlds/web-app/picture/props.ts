import { formatCount, formatCounted } from '#common/format/format.ts';
import { FAULT_TONES, keepsBody } from '#engine/scene/bodies.ts';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { getRecentRate } from '../model/metrics.ts';
import { isInRotation } from '../model/protocol/balancer.machine.ts';
import {
  BALANCER,
  DATABASE,
  DEPENDENCIES,
  isAbandoned,
  PAYMENTS,
  type Query,
  ROUTES,
  WORKERS,
} from '../model/protocol/messages.ts';
import { countCalls, NEW_SERVER, type ServerData } from '../model/protocol/server.ts';
import { type Context, countBacklog, countCachedKeys, findFault, findStuckTone, getAlerts } from './alerts.ts';
import { getHealth, getTotals } from './condition.ts';
import { toHeadline } from './headlines.ts';
import { type Crowd, countCrowd } from './shapes/amounts.ts';
import type { CardProps } from './shapes/card.ts';
import type { CacheProps, DatabaseProps, PaymentsProps, QueueProps } from './shapes/parts.ts';
import type { PoolProps, ServerProps } from './shapes/servers.ts';
import type { Threads } from './shapes/threads.ts';
import type { RoutesProps } from './shapes/users.ts';

/* Props hold counts, never requests, so they stay small and change only if the picture does. */

function toCrowd(queries: Iterable<Query>, nowMicros: Micros): Crowd {
  const crowd = { live: 0, abandoned: 0, jobs: 0 };
  for (const query of queries)
    crowd[query.route === 'job' ? 'jobs' : isAbandoned(query, nowMicros) ? 'abandoned' : 'live']++;
  return crowd;
}

export function getUsersProps(context: Context): CardProps {
  const rate = context.view.parameters.arrivalRatePerSecond;
  return { headline: toHeadline(getAlerts(context).users), figures: [`${rate} requests/s`, `${rate}/s`] };
}

const ROUTE_LABELS = { view: 'browse', upload: 'upload', buy: 'buy' } as const;

export const getRoutesProps = (context: Context): RoutesProps =>
  ROUTES.map((route) => ({ label: ROUTE_LABELS[route], health: getHealth(context, route) }));

export const getRetryRate = (context: Context): number =>
  Math.ceil(getRecentRate(getTotals(context), 'retries', context.view.nowMicros));

export function isOutOfRotation(server: Address, { view }: Context): boolean {
  const balancer = getProcess(view, BALANCER)?.data;
  return balancer !== undefined && !isInRotation(balancer, server);
}

type Caption = Pick<PoolProps, 'captions' | 'tone'>;

function findFaultCaption(address: Address, { view }: Context): Caption | undefined {
  const fault = findFault(address, view);
  return fault && !keepsBody(fault.kind) ? { captions: fault.labels, tone: FAULT_TONES[fault.kind] } : undefined;
}

function getServerCaption({ breaker, callCount, queue }: ServerData, { total, waits }: Threads): Caption {
  if (breaker.is !== 'closed')
    return { captions: [breaker.is === 'open' ? 'breaker open' : 'breaker half-open', 'breaker'], tone: 'suspect' };
  if (total === undefined)
    return { captions: ['async: no thread blocks', 'async: none blocks', 'async'], tone: undefined };
  const stuck = waits.find(({ count, stuckTone }) => stuckTone && count >= total / 2);
  if (stuck !== undefined)
    return { captions: [`blocked on ${stuck.target}`, `on ${stuck.target}`, 'blocked'], tone: 'suspect' };
  if (callCount >= total && queue.size >= total)
    return { captions: ['no thread is free', 'all busy'], tone: 'suspect' };
  return { captions: [formatCounted(total, 'blocking thread'), formatCounted(total, 'thread')], tone: undefined };
}

export function getServerProps(address: Address, context: Context): ServerProps {
  const { view } = context;
  const { waitsAsync, threads: threadCount, bulkhead } = view.parameters;
  const server = getProcess(view, 'server', address)?.data ?? NEW_SERVER;
  const alerts = getAlerts(context);
  const waits = DEPENDENCIES.map((target) => ({
    target,
    count: countCalls(server, target),
    stuckTone: findStuckTone(alerts[target]),
  }));
  const threads = { total: waitsAsync ? undefined : threadCount, waits, bulkhead };
  const { number } = parseAddress(address);
  const isOut = isOutOfRotation(address, context);
  const outCaption = isOut ? ({ captions: ['out of rotation'], tone: 'failed' } as const) : undefined;
  return {
    names: [`app server ${number}`],
    abbreviation: `A${number}`,
    threads,
    queue: toCrowd(server.queue, view.nowMicros),
    isOutOfRotation: isOut,
    ...(findFaultCaption(address, context) ?? outCaption ?? getServerCaption(server, threads)),
  };
}

export function getPaymentsProps(context: Context): PaymentsProps {
  const { view } = context;
  const requests = [...(getProcess(view, PAYMENTS)?.data?.calls.values() ?? [])].map(({ request }) => request);
  const calls = formatCounted(requests.length, 'call');
  const figures = [`${calls} in flight`, calls];
  const breakers = getProcesses(view, 'server').map(({ data }) => data?.breaker.is);
  return {
    headline: toHeadline(getAlerts(context).payments),
    figures,
    details: figures,
    calls: toCrowd(requests, view.nowMicros),
    gate: breakers.includes('open') ? 'shut' : breakers.includes('halfOpen') ? 'ajar' : undefined,
  };
}

export function getCacheProps(context: Context): CacheProps {
  const [cached, keys] = [countCachedKeys(context.view), context.view.parameters.photos];
  const figures = [`${cached} of ${formatCounted(keys, 'key')}`, formatCounted(cached, 'key')];
  return { headline: toHeadline(getAlerts(context).cache), figures, cached, keys };
}

export function getDatabaseProps(context: Context): DatabaseProps {
  const { view } = context;
  const data = getProcess(view, DATABASE)?.data;
  const [running, waiting] = [data?.running ?? [], data?.waiting.toArray() ?? []].map((queries) =>
    toCrowd(
      queries.flatMap((query) => query?.request ?? []),
      view.nowMicros,
    ),
  ) as [Crowd, Crowd];
  const [runs, waits] = [countCrowd(running), countCrowd(waiting)];
  return {
    headline: toHeadline(getAlerts(context).database),
    figures: [],
    details: [`${runs} running, ${waits} waiting`, `${runs} run, ${waits} wait`],
    cores: view.parameters.cores,
    running,
    waiting,
  };
}

export function getQueueProps(context: Context): QueueProps {
  const jobs = countBacklog(context.view);
  const counted = formatCounted(jobs, 'job');
  return {
    headline: toHeadline(getAlerts(context).queue),
    figures: [`${counted} waiting`, counted, formatCount(jobs)],
    jobs,
  };
}

export function getWorkersProps(context: Context): PoolProps {
  const { view } = context;
  const tasks = getProcess(view, WORKERS)?.data?.tasks ?? [];
  const countTasks = (step: string) => tasks.filter((task) => task?.step === step).length;
  const waits = [
    { target: DATABASE, count: countTasks('saving'), stuckTone: findStuckTone(getAlerts(context).database) },
    { target: undefined, count: countTasks('resizing'), stuckTone: undefined },
  ] as const;
  const total = Math.max(view.parameters.workerThreads, waits[0].count + waits[1].count);
  const caption = { captions: [total === 0 ? 'stopped' : formatCounted(total, 'thread')], tone: undefined };
  return {
    names: ['worker pool', 'workers'],
    threads: { total, waits, bulkhead: 0 },
    ...(findFaultCaption(WORKERS, context) ?? caption),
  };
}
