import { formatTimes } from '#common/format/inWords.ts';
import { cite } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { explainDowntime, type Sentences, UNKNOWN_CAUSE } from '../../../common/explanations/faultExplanations.ts';
import { explainUndelivered } from '../../../common/explanations/jobImpediments.ts';
import {
  explainIgnoredRepeat,
  type NoDuplicatesReason,
  toNoDuplicatesReason,
} from '../../../common/explanations/noDuplicates.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { formatReason } from '../../model/protocol/formatReason.ts';
import type { WorkQueue } from '../../model/types.ts';
import { getItemId } from '../runQueries.ts';
import { findResultSource, traceDelivery } from './deliveries.ts';
import { explainFailureRoot } from './failures.ts';
import { explainHandBack } from './handBacks.ts';
import { explainExpiryCause } from './leases.ts';
import type { Entry, WorkQueueHistory } from './types.ts';

type Delivery = Entry<'itemDelivered'>;

/** Explains a second result of a job, by tracing it and the result before it back to their deliveries. */
export function explainDuplicate(effect: Entry<'effectApplied'>, run: WorkQueueHistory): Reason<WorkQueue> | undefined {
  const { itemId, times } = effect.data;
  if (times < 2) return undefined;
  const question = `Why was job ${itemId} done ${formatTimes(times)}?`;
  const [first, second] = run
    .all('effectApplied', ({ id, data }) => data.itemId === itemId && id <= effect.id)
    .slice(-2)
    .flatMap((result) => findResultSource(result, run) ?? [])
    .sort((a, b) => a.delivery.id - b.delivery.id || a.sent.id - b.sent.id);
  if (first === undefined || second === undefined) {
    // An album that crashes right after writing a result leaves no entry for it.
    const stored = cite(`The album already had a result of job ${itemId}.`, effect);
    return { kind: 'trouble', question, sentences: [stored, UNKNOWN_CAUSE] };
  }
  const worker = run.name(second.delivery.data.to);
  if (first.sent === second.sent) {
    const text = `The result of job ${itemId} from ${worker} arrived twice: the network duplicated the message.`;
    return { kind: 'trouble', question, sentences: [cite(text, first.sent, effect)] };
  }
  if (first.delivery === second.delivery)
    return { kind: 'trouble', question, sentences: explainRetry(first.sent, second.sent, effect, run) };

  const isSameMessage = first.delivery.data.messageId === second.delivery.data.messageId;
  const sentences = isSameMessage
    ? explainRedelivery(first.delivery, second.delivery, run)
    : explainSecondMessage(first.delivery, second.delivery, run);
  const outcome = cite(`So the queue delivered job ${itemId} again.`, second.delivery, effect);
  return { kind: 'trouble', question, sentences: [...sentences, outcome] };
}

/** Two results from one delivery: the worker retried an attempt whose result had been stored. */
function explainRetry(
  first: TraceEntry,
  second: TraceEntry,
  effect: Entry<'effectApplied'>,
  run: WorkQueueHistory,
): Sentences {
  const failure = run.first(
    'workFailed',
    ({ address, id }) => address === first.address && id > first.id && id < second.id,
  );
  if (failure === undefined) return [UNKNOWN_CAUSE];
  const text = `${run.capitalisedName(first.address)} got no answer from the album in time, so it did job ${getItemId(effect)} again.`;
  return [explainFailureRoot(failure, run), cite(text, failure, effect)];
}

/** The broker delivered one message twice, because the first delivery was not acked. */
function explainRedelivery(first: Delivery, second: Delivery, run: WorkQueueHistory): Sentences {
  const { itemId, messageId, to: worker } = first.data;
  const returned = run.first(
    ['visibilityExpired', 'itemReleased'],
    ({ id, data }) => data.messageId === messageId && id > first.id && id < second.id,
  );
  if (returned === undefined) return [explainDowntime(BROKER, run, first.id, second.id) ?? UNKNOWN_CAUSE];
  const { ended, handedBack } = traceDelivery(first, run);
  if (returned.kind === 'itemReleased') {
    if (handedBack !== undefined) return explainHandBack(handedBack, itemId, run);
    const text = `${run.capitalisedName(worker)} released job ${itemId}: ${formatReason(returned.data.reason)}.`;
    return [ended?.kind === 'workFailed' ? explainFailureRoot(ended, run) : undefined, cite(text, returned)];
  }
  return explainExpiryCause(returned, run);
}

/** The broker had two messages for one job. */
function explainSecondMessage(first: Delivery, second: Delivery, run: WorkQueueHistory): Sentences {
  const itemId = getItemId(first);
  const [earlier, later] = run.all(
    'itemEnqueued',
    ({ data }) => data.itemId === itemId && [first.data.messageId, second.data.messageId].includes(data.messageId),
  );
  if (later?.data.redriven)
    return [cite(`Job ${itemId} was redriven from the dead-letter queue ${timeLink(later)}.`, later)];
  const [original, repeat] = [earlier, later].map(
    (enqueued) => enqueued && run.getCausalChain(enqueued).find((entry) => entry.kind === 'messageSent'),
  );
  if (original === undefined || repeat === undefined || earlier?.data.redriven)
    return [cite(`The queue had job ${itemId} twice.`, earlier, later)];
  if (original === repeat) {
    const text = `The submission of job ${itemId} arrived twice: the network duplicated the message.`;
    return [cite(text, earlier, later)];
  }
  const reply = run.first(
    'messageSent',
    ({ id, data: { message } }) => message.kind === 'submitted' && message.itemId === itemId && id < repeat.id,
  );
  const text = `Job ${itemId} was submitted twice: ${run.name(repeat.address)} had no answer from the queue in time.`;
  return [explainUndelivered(reply ?? original, run, repeat.id), cite(text, earlier, later)];
}

/** Why no job has two results, although work was repeated or a visibility timeout has expired. */
export function explainNoDuplicates(run: WorkQueueHistory): NoDuplicatesReason | undefined {
  const ignored = explainIgnoredRepeat(run);
  if (ignored !== undefined) return ignored;
  const expiries = run.all('visibilityExpired');
  // The latest job may not have had its turn yet, so an earlier one says more.
  const expired = expiries.findLast((entry) => findNextMove(entry, run)) ?? expiries.at(-1);
  if (expired === undefined) return undefined;
  const next = findNextMove(expired, run);
  return toNoDuplicatesReason(
    cite(`The visibility timeout of job ${expired.data.itemId} expired ${timeLink(expired)}.`, expired),
    cite(describeNextMove(next, run), next),
  );
}

const findNextMove = (expired: Entry<'visibilityExpired'>, run: WorkQueueHistory) =>
  run.first(
    ['itemDeleted', 'itemDelivered', 'itemDeadLettered'],
    ({ id, data }) => id > expired.id && data.messageId === expired.data.messageId,
  );

function describeNextMove(move: ReturnType<typeof findNextMove>, run: WorkQueueHistory): string {
  if (move === undefined) return 'The queue hasn’t delivered the job again yet.';
  if (move.kind === 'itemDeadLettered') return 'The queue then dead-lettered the job instead of delivering it again.';
  if (move.kind === 'itemDeleted')
    return `The job went back into the queue, but ${run.name(move.data.by)} acknowledged it ${timeLink(move)}, before its turn came again. So the queue deleted it instead of giving it to another worker.`;
  const hasResult = run.last('effectApplied', ({ data }) => data.itemId === move.data.itemId) !== undefined;
  return `The queue delivered the job again ${timeLink(move)}, but so far ${hasResult ? 'only one' : 'no'} attempt has saved a result.`;
}
