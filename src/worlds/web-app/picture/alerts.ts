import { sumBy } from '#common/utils/math.ts';
import { FAULT_TONES } from '#engine/scene/bodies.ts';
import { getFaults } from '#engine/scene/faults.ts';
import type { FaultAppearance } from '#engine/scene/scene.ts';
import type { SceneContext } from '#engine/scene/sceneDescription.ts';
import { getDataOrDisk, getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { faultPeriodsMetric } from '#engine/simulation/metrics/faultPeriods.ts';
import type { FaultTimeline } from '#engine/simulation/metrics/faultTimeline.ts';
import { type Episode, episodeMetric, isInEpisode } from '../model/episode.ts';
import { LONG_BACKLOG, USUAL_RATE } from '../model/parameters.ts';
import { CACHE, DATABASE, type Dependency, PAYMENTS, QUEUE, USERS } from '../model/protocol/messages.ts';
import { countWaitingJobs } from '../model/protocol/queue.machine.ts';
import type { View, WebApp } from '../model/types.ts';
import { isPaymentsHanging } from '../model/userActions.ts';
import { getNetworkFaults } from './links.ts';

/* What is wrong with each part, and which of them the picture blames. */

export type Context = SceneContext<WebApp>;

/** A fault that has ended. */
export type Recovery = { readonly from: 'crashed' | 'paused' | 'slowed'; readonly afterMicros: Micros };

/** A `culprit` causes trouble or has set it off, a `strained` part suffers from another's, and a `past` trouble is over. */
export type AlertLevel = 'culprit' | 'strained' | 'past';

export type Alert = { readonly level: AlertLevel } & Readonly<
  | { kind: 'fault'; fault: FaultAppearance }
  | { kind: 'hanging' | 'backlog' }
  | { kind: 'recovered' | 'emptied'; recovery: Recovery }
  | { kind: 'overloaded'; recovery: Recovery | undefined }
  | { kind: 'import'; count: number; isOver: boolean }
  | { kind: 'spike'; factor: number; isOver: boolean }
>;

export type Alerts = { readonly [part in Dependency | typeof USERS]: Alert | undefined };

/** Traffic of this many times the run's first rate is a spike. */
const MIN_SPIKE_FACTOR = 1.5;
/** A healthy database never has this many waiting queries. */
const MIN_OVERLOAD_QUERIES = 8;
/** Threads limit the open queries, so fewer are enough while this many requests wait for a thread. */
const MIN_OVERLOAD_REQUESTS = 20;
/** A restarted cache has recovered once it has this share of its keys again. */
const MIN_CACHED_SHARE = 0.7;

/** A process's most severe fault. */
export const findFault = (address: Address, view: View): FaultAppearance | undefined =>
  getFaults(view.process(address)!, view.nowMicros, getNetworkFaults(address, view))[0];

export const countCachedKeys = (view: View): number =>
  getProcess(view, CACHE)?.data?.expiries.filter((micros) => micros > view.nowMicros).length ?? 0;

export function countBacklog(view: View): number {
  const queue = getDataOrDisk(getProcess(view, QUEUE));
  return queue ? countWaitingJobs(queue) : 0;
}

const getEpisode = ({ fold }: Context): Episode => fold<Episode>(episodeMetric.id);

const isRecent = (atMicros: Micros, context: Context): boolean =>
  isInEpisode(getEpisode(context), atMicros, context.view.nowMicros);

function findRecovery(address: Address, context: Context): Recovery | undefined {
  const { ended } = context.fold<FaultTimeline>(faultPeriodsMetric.id);
  for (let index = ended.size - 1; index >= 0; index--) {
    const { start, end } = ended.get(index)!;
    if (!isRecent(end.atMicros, context)) return undefined;
    if (start.address !== address) continue;
    if (start.kind === 'crashed' || start.kind === 'paused' || start.kind === 'slowed')
      return { from: start.kind, afterMicros: end.atMicros - start.atMicros };
  }
  return undefined;
}

function findFaultAlert(address: Address, { view }: Context): Alert | undefined {
  const fault = findFault(address, view);
  if (fault === undefined || fault.kind === 'fast' || fault.kind === 'clock') return undefined;
  const isHanging = address === PAYMENTS && fault.kind === 'slow' && isPaymentsHanging(view);
  return isHanging ? { level: 'culprit', kind: 'hanging' } : { level: 'culprit', kind: 'fault', fault };
}

const toRecovered = (recovery: Recovery | undefined): Alert | undefined =>
  recovery && { level: 'past', kind: 'recovered', recovery };

function findSpike(context: Context): Alert | undefined {
  const rate = context.view.parameters.arrivalRatePerSecond;
  const usualRate = Number(context.startParameters?.arrivalRatePerSecond ?? USUAL_RATE) || USUAL_RATE;
  if (rate >= MIN_SPIKE_FACTOR * usualRate)
    return { level: 'culprit', kind: 'spike', factor: rate / usualRate, isOver: false };
  const { lastPeak } = getEpisode(context);
  if (lastPeak === undefined || lastPeak.rate < MIN_SPIKE_FACTOR * usualRate) return undefined;
  const factor = lastPeak.rate / usualRate;
  return isRecent(lastPeak.endMicros, context) ? { level: 'past', kind: 'spike', factor, isOver: true } : undefined;
}

function findCacheAlert(context: Context): Alert | undefined {
  const recovery = findRecovery(CACHE, context);
  if (recovery?.from !== 'crashed') return toRecovered(recovery);
  const share = countCachedKeys(context.view) / context.view.parameters.photos;
  return share < MIN_CACHED_SHARE ? { level: 'culprit', kind: 'emptied', recovery } : toRecovered(recovery);
}

function findQueueAlert(context: Context): Alert | undefined {
  const { lastImport } = getEpisode(context);
  const isLong = countBacklog(context.view) > LONG_BACKLOG;
  if (lastImport !== undefined && lastImport.count > LONG_BACKLOG && isRecent(lastImport.atMicros, context))
    return { level: isLong ? 'culprit' : 'past', kind: 'import', count: lastImport.count, isOver: !isLong };
  return isLong ? { level: 'strained', kind: 'backlog' } : toRecovered(findRecovery(QUEUE, context));
}

function isDatabaseOverloaded(view: View): boolean {
  const waiting = getProcess(view, DATABASE)?.data?.waiting.size ?? 0;
  const queued = sumBy(getProcesses(view, 'server'), ({ data }) => data?.queue.size ?? 0);
  return waiting >= MIN_OVERLOAD_QUERIES || (waiting >= view.parameters.cores && queued >= MIN_OVERLOAD_REQUESTS);
}

/** An overload outlives its trigger, which stays the culprit. The database is blamed only if no other part is. */
function findAlerts(context: Context): Alerts {
  const isOverloaded = isDatabaseOverloaded(context.view);
  const blame = (alert: Alert | undefined): Alert | undefined =>
    isOverloaded && alert?.level === 'past' ? { ...alert, level: 'culprit' } : alert;
  const spike = blame(findSpike(context));
  const paymentsRecovery = blame(toRecovered(findRecovery(PAYMENTS, context)));
  const cache = findFaultAlert(CACHE, context) ?? blame(findCacheAlert(context));
  const queue = blame(findQueueAlert(context));
  const recovery = findRecovery(DATABASE, context);
  const isVictim = !recovery && [spike, paymentsRecovery, cache, queue].some((alert) => alert?.level === 'culprit');
  const overload = { level: isVictim ? 'strained' : 'culprit', kind: 'overloaded', recovery } as const;
  return {
    users: findFaultAlert(USERS, context) ?? spike,
    payments: findFaultAlert(PAYMENTS, context) ?? paymentsRecovery,
    cache,
    database: findFaultAlert(DATABASE, context) ?? (isOverloaded ? overload : toRecovered(recovery)),
    queue: findFaultAlert(QUEUE, context) ?? queue,
  };
}

/** A part that doesn't run still looks that way. */
function findOutages(context: Context): Alerts {
  const find = (address: Address) =>
    context.view.process(address)!.status === 'up' ? undefined : findFaultAlert(address, context);
  return {
    users: find(USERS),
    payments: find(PAYMENTS),
    cache: find(CACHE),
    database: find(DATABASE),
    queue: find(QUEUE),
  };
}

/** Every shape of a frame asks with the same context. */
const alertsByContext = new WeakMap<Context, Alerts>();

export function getAlerts(context: Context): Alerts {
  if (context.hidesCauses) return findOutages(context);
  if (!alertsByContext.has(context)) alertsByContext.set(context, findAlerts(context));
  return alertsByContext.get(context)!;
}

/** A part that holds up its callers gives them its colour. */
export type StuckTone = 'suspect' | 'delayed' | 'failed';

/** Undefined if calls to the part take their usual time. A backlog doesn't slow the job queue down. */
export function findStuckTone(alert: Alert | undefined): StuckTone | undefined {
  if (alert?.kind === 'hanging' || alert?.kind === 'overloaded') return 'suspect';
  if (alert?.kind !== 'fault') return undefined;
  const tone = FAULT_TONES[alert.fault.kind];
  return tone === 'suspect' || tone === 'delayed' ? tone : 'failed';
}
