import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import {
  findProcessImpediments,
  findScaleIn,
  findTrafficImpediments,
  type Impediments,
} from '../../../common/explanations/jobImpediments.ts';
import { DISPATCHER, getCopyId } from '../../model/protocol/index.ts';
import { type JobCopy, toCopyId } from '../../model/protocol/job.ts';
import { type DistributionMessage, getCarriedJobs } from '../../model/protocol/messages.ts';
import type { Entry } from '../../model/types.ts';
import { findExclusionImpediments } from './availability.ts';
import { traceCopy } from './copies.ts';
import type { DistributionHistory } from './queries.ts';

/* The faults that acted on one attempt of a job, or on the jobs ahead of it. Periods are entry ids. */

/** The attempts that a message carries or reports on. */
const getCopyIds = (message: DistributionMessage): readonly number[] =>
  'itemId' in message ? [getCopyId(message)] : getCarriedJobs(message).map(({ id, attempt }) => toCopyId(id, attempt));

/** These policies send a job to a worker whatever the load balancer counts. */
const BLIND_POLICIES: readonly string[] = ['roundRobin', 'random', 'byHand', 'connection'];

/** The attempts that the load balancer counted as unfinished at an entry. With `worker`, those that it still had to do. */
function findOpen(run: DistributionHistory, atId: number, worker?: Address): readonly Entry<'jobDispatched'>[] {
  const bootId = run.last('crashed', ({ address, id }) => address === DISPATCHER && id <= atId)?.id ?? 0;
  const ended = new Set(
    worker === undefined
      ? run
          .all('messageDelivered', ({ id, data }) => id <= atId && data.message.kind === 'finished')
          .flatMap(({ data }) => getCopyIds(data.message))
      : [
          ...(['workFinished', 'workFailed'] as const).flatMap((kind) =>
            run.all(kind, ({ id }) => id <= atId).map(({ data }) => getCopyId(data)),
          ),
          ...run.all('messageDropped', ({ id }) => id <= atId).flatMap(({ data }) => getCopyIds(data.message)),
        ],
  );
  for (const { data } of run.all('connectionFailed', ({ id }) => id <= atId)) ended.add(getCopyId(data));
  for (const { data } of run.all('slotFreed', ({ id }) => id <= atId)) ended.add(getCopyId(data));
  // A replacement's jobs count from zero.
  for (const registered of run.all('workerRegistered', ({ id, data }) => id <= atId && data.isReplacement === true))
    for (const { data } of run.all(
      'jobDispatched',
      ({ id, data }) => id < registered.id && data.to === registered.data.worker,
    ))
      ended.add(getCopyId(data));
  const sinceId =
    worker === undefined
      ? bootId
      : (run.last('crashed', ({ address, id }) => address === worker && id <= atId)?.id ?? 0);
  return run.all(
    'jobDispatched',
    ({ id, data }) => id > sinceId && id <= atId && data.to === (worker ?? data.to) && !ended.has(getCopyId(data)),
  );
}

/** Without one of these messages, the load balancer never hears of an attempt's end. */
const leadsToReport = ({ kind }: DistributionMessage): boolean => ['job', 'finished', 'take'].includes(kind);

/** What acted on the unfinished attempts at an entry, or on those of one worker. */
export function findBacklogImpediments(run: DistributionHistory, atId: number, worker?: Address): Impediments {
  const open = findOpen(run, atId, worker);
  const openIds = new Set(open.map(({ data }) => getCopyId(data)));
  const oldestByWorker = new Map(open.toReversed().map(({ id, data }) => [data.to, id]));
  const isAboutOpen = ({ data: { message } }: Entry<'messageSent'>) =>
    leadsToReport(message) && getCopyIds(message).some((id) => openIds.has(id));
  return [
    ...findTrafficImpediments(isAboutOpen, run, 0, atId),
    ...[...oldestByWorker].flatMap(([holder, fromId]) => findProcessImpediments(holder, run, fromId, atId)),
  ];
}

/** Why one worker had a queue at an entry while another was idle. */
export function findImbalanceImpediments(
  idle: Address,
  busy: Address,
  run: DistributionHistory,
  atId: number,
): Impediments {
  const idleId = run.last(['workFinished', 'workFailed'], ({ address, id }) => address === idle && id <= atId)?.id ?? 0;
  const isForIdle = ({ data }: Entry<'messageSent'>) => data.to === idle && getCarriedJobs(data.message).length > 0;
  return [
    ...findBacklogImpediments(run, atId, busy),
    ...findTrafficImpediments(isForIdle, run, idleId, atId),
    ...(BLIND_POLICIES.includes(run.setting('dispatchPolicy', atId)) ? [] : findBacklogImpediments(run, atId)),
  ];
}

/** Undefined unless the load balancer, at an entry, counted attempts whose end it will never hear of. */
export function explainStaleCount(run: DistributionHistory, atId: number): ExplanationSentence | undefined {
  if (
    BLIND_POLICIES.includes(run.setting('dispatchPolicy', atId)) &&
    run.setting('nodeCpus') === 0 &&
    run.setting('openJobsLimit', atId) === 0
  )
    return undefined;
  const open = new Set(findOpen(run, atId).map(({ data }) => getCopyId(data)));
  const drops = run.all(
    'messageDropped',
    ({ id, data: { message } }) =>
      id <= atId && leadsToReport(message) && getCopyIds(message).some((copyId) => open.has(copyId)),
  );
  return drops.length === 0
    ? undefined
    : cite('The load balancer kept counting jobs whose messages got lost.', ...drops);
}

/** Why the pool had too little room at an entry: its backlog, and the workers that were missing. */
export const findPoolImpediments = (run: DistributionHistory, atId: number): Impediments => [
  ...findBacklogImpediments(run, atId),
  ...findExclusionImpediments(run, atId),
  ...findScaleIn('workers', run, atId),
];

/** What acted on an attempt up to `toId`, and on the jobs that it had to wait for. */
export function findCopyImpediments(copy: JobCopy, run: DistributionHistory, toId = NOW): Impediments {
  const { uploaded, received, dispatched, holder, started, ended, failed, lost } = traceCopy(copy, run, toId);
  const copyId = getCopyId(copy);
  const isOwn = ({ data: { message } }: Entry<'messageSent'>) =>
    message.kind !== 'finished' && getCopyIds(message).includes(copyId);
  const own = findTrafficImpediments(isOwn, run, uploaded?.id ?? 0, toId);
  if (received === undefined) return own;
  const endId = Math.min(toId, ...[ended, failed, lost].map((end) => end?.id ?? NOW));
  const wasHeld = dispatched?.atMicros !== received.atMicros;
  const atDispatcher = wasHeld
    ? [
        ...findProcessImpediments(DISPATCHER, run, received.id, dispatched?.id ?? endId),
        ...findPoolImpediments(run, received.id),
      ]
    : [];
  if (dispatched === undefined || (lost !== undefined && started === undefined)) return [...own, ...atDispatcher];
  const wasQueued = started === undefined || run.get(started.causeId)?.kind !== 'messageDelivered';
  const ahead = BLIND_POLICIES.includes(dispatched.data.policy)
    ? [
        ...findBacklogImpediments(run, dispatched.id, holder),
        ...findExclusionImpediments(run, dispatched.id),
        ...findScaleIn('workers', run, dispatched.id),
      ]
    : findPoolImpediments(run, dispatched.id);
  return [
    ...own,
    ...atDispatcher,
    ...findProcessImpediments(holder, run, dispatched.id, endId),
    ...(wasQueued ? ahead : []),
  ];
}
