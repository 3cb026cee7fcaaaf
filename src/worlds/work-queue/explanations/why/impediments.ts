import { formatMs } from '#common/format/duration.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { findRecovery, getActiveFaults } from '#engine/narration/timelineQueries.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { findSubmissionImpediments } from '../../../common/explanations/jobExplanations.ts';
import {
  findDowntimes,
  findMessageImpediments,
  findProcessImpediments,
  findScaleIn,
  findTrafficImpediments,
  type Impediments,
  isBetween,
} from '../../../common/explanations/jobImpediments.ts';
import { BROKER, DEPENDENCY, RESULT_STORE } from '../../../common/model/addresses.ts';
import { isAboutItem } from '../runQueries.ts';
import { traceDelivery } from './deliveries.ts';
import type { Entry, WorkQueueHistory } from './types.ts';

/* The faults that acted on a worker, on one delivery, or on a job from its submission on. Periods are entry ids. */

/** The outage in which the photo store refused or aborted a call, if that is why it did. */
export function explainOutage(refusal: TraceEntry, run: WorkQueueHistory): ExplanationSentence | undefined {
  const [outage] = getActiveFaults(run.timeline, ['outageBegan'], refusal.id - 1);
  if (outage === undefined) return undefined;
  const next = findRecovery(run.timeline, outage);
  // A store that crashes during its outage is down until it restarts.
  const end = next?.kind === 'crashed' ? findRecovery(run.timeline, next) : next;
  if (end === undefined) return cite(`The photo store has been down since {${outage.atMicros}}.`, outage);
  const duration = formatMs(getEntryMs(end) - getEntryMs(outage));
  return cite(`The photo store was down for ${duration}, from {${outage.atMicros}} on.`, outage, end);
}

/** What kept a worker's calls to a store from being answered. */
export function findStoreImpediments(
  worker: Address,
  store: Address,
  run: WorkQueueHistory,
  fromId: number,
  toId = NOW,
): Impediments {
  const isInPeriod = ({ id }: TraceEntry) => id >= fromId && id <= toId;
  const calls = run.all('messageSent', (sent) => isInPeriod(sent) && isBetween(worker, store)(sent));
  const last = calls.at(-1);
  return [
    ...calls.flatMap((sent) => findMessageImpediments(sent, run, toId)),
    ...calls.flatMap((sent) => (sent.data.message.kind === 'callRefused' && explainOutage(sent, run)) || []),
    // A store can go down after a request has arrived.
    ...(last?.address === worker ? findProcessImpediments(store, run, last.id, toId) : []),
  ];
}

/** What slowed down or stopped a worker's work. */
export const findWorkImpediments = (
  worker: Address,
  run: WorkQueueHistory,
  fromId: number,
  toId = NOW,
): Impediments => [
  ...findProcessImpediments(worker, run, fromId, toId),
  ...[DEPENDENCY, RESULT_STORE].flatMap((store) => findStoreImpediments(worker, store, run, fromId, toId)),
  // With at-most-once delivery, the work waits for the queue to confirm the delete.
  ...(run.setting('retryStrategy', toId) === 'none'
    ? findTrafficImpediments(
        (sent) => isBetween(worker, BROKER)(sent) && ['delete', 'deleted'].includes(sent.data.message.kind),
        run,
        fromId,
        toId,
      )
    : []),
];

/** What acted on a delivery: on its way to the worker, on the worker while it had it, and on the worker's reports. */
export function findDeliveryImpediments(
  delivery: Entry<'itemDelivered'>,
  run: WorkQueueHistory,
  untilId = NOW,
): Impediments {
  const { sent, arrived, ignored, ended, crashed, handedBack, requests } = traceDelivery(delivery, run);
  const { itemId, to: worker } = delivery.data;
  const abandoned = run.first(
    'deliveryAbandoned',
    (entry) => entry.address === worker && entry.id > delivery.id && isAboutItem(itemId)(entry),
  );
  const endId = Math.min(untilId, ...[ignored, ended, crashed, handedBack, abandoned].map((end) => end?.id ?? NOW));
  return [
    ...[sent ?? [], requests]
      .flat()
      .flatMap((message) => (message.id < untilId ? findMessageImpediments(message, run, untilId) : [])),
    ...(arrived !== undefined && arrived.id < endId ? findWorkImpediments(worker, run, arrived.id, endId) : []),
  ];
}

/** What acted on the deliveries of a job, each until the next one. */
export const findDeliveriesImpediments = (itemId: number, run: WorkQueueHistory, untilId = NOW): Impediments =>
  run
    .all('itemDelivered', (delivery) => delivery.id < untilId && isAboutItem(itemId)(delivery))
    .slice(-MAX_DELIVERIES)
    .flatMap((delivery) => findDeliveryImpediments(delivery, run, untilId));

/** Tracing a delivery scans the run, and a poison message can have thousands. */
const MAX_DELIVERIES = 10;

/** What kept the workers from taking jobs from the queue. */
function findPoolImpediments(run: WorkQueueHistory, fromId: number, toId = NOW): Impediments {
  const workers = [...new Set(run.all('started').map(({ address }) => address))].filter((address) =>
    address.startsWith('worker-'),
  );
  return [
    ...findDowntimes(BROKER, run, fromId, toId),
    ...findScaleIn('workers', run, toId),
    ...workers.flatMap((worker) => {
      // A worker may still be waiting for the answer to a message from before the period.
      const sinceId = run.last('messageSent', ({ address, id }) => address === worker && id < fromId)?.id ?? fromId;
      const isPoll = (sent: Entry<'messageSent'>) =>
        isBetween(worker, BROKER)(sent) && ['receive', 'received', 'nothing'].includes(sent.data.message.kind);
      return [
        ...findWorkImpediments(worker, run, sinceId, toId),
        ...findTrafficImpediments(isPoll, run, sinceId, toId),
      ];
    }),
  ];
}

/** What has held up a job: at its submission, in its deliveries, and while it waited for a free worker. */
export function findJobImpediments(itemId: number, run: WorkQueueHistory, untilId = NOW): Impediments {
  const isOwn = (
    entry: Entry<'itemEnqueued' | 'itemReleased' | 'itemVisible' | 'visibilityExpired' | 'itemDelivered'>,
  ) => entry.id < untilId && isAboutItem(itemId)(entry);
  const enqueued = run.first('itemEnqueued', isOwn);
  const ready = run.last(['itemEnqueued', 'itemReleased', 'itemVisible', 'visibilityExpired'], isOwn);
  const waits = [...new Set([enqueued, ready])].flatMap((since) => {
    if (since === undefined || (since.kind === 'itemReleased' && since.data.delayMs > 0)) return [];
    const taken = run.first('itemDelivered', (delivery) => delivery.id > since.id && isOwn(delivery));
    return taken?.atMicros === since.atMicros ? [] : findPoolImpediments(run, since.id, taken?.id ?? untilId);
  });
  return [
    ...findSubmissionImpediments(itemId, run, enqueued?.id ?? untilId),
    ...findDeliveriesImpediments(itemId, run, untilId),
    ...waits,
  ];
}
