import { formatMs } from '#common/format/duration.ts';
import { capitalize } from '#common/utils/text.ts';
import { decidedBy } from '#engine/narration/decidingSettings.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { explainDrop, type Sentences, UNKNOWN_CAUSE } from '../../../common/explanations/faultExplanations.ts';
import { afterFaults } from '../../../common/explanations/jobImpediments.ts';
import type { WorkQueue } from '../../model/types.ts';
import { describeFailureSource, findLoggedJob } from '../importedLog.ts';
import { getItemId, isAboutItem } from '../runQueries.ts';
import { explainFailureCause } from './failures.ts';
import { findDeliveriesImpediments, findJobImpediments } from './impediments.ts';
import { explainCutOff } from './stops.ts';
import type { Entry, WorkQueueHistory } from './types.ts';

export function explainLoss(loss: Entry<'jobLost'>, run: WorkQueueHistory): Reason<WorkQueue> {
  const job = `job ${getItemId(loss)}`;
  const question = run.setting('asRecorded', loss.id) ? `Why did ${job} fail?` : `Why is ${job} lost?`;
  return { kind: 'trouble', question, sentences: explainLossCause(loss, run) };
}

function explainLossCause(loss: Entry<'jobLost'>, run: WorkQueueHistory): Sentences {
  const itemId = getItemId(loss);
  const cause = run.get(loss.causeId);
  const worker = run.name(loss.address);
  const recorded = cite(`${capitalize(run.name(loss.data.because))}.`, cause);
  const deleted = run.last('itemDeleted', ({ id, data }) => data.itemId === itemId && id <= loss.causeId);
  const isUnretried = run.setting('retryStrategy', deleted?.id) === 'none';
  switch (cause?.kind) {
    case 'crashed': {
      const [down, overrun] = explainCutOff(cause, run);
      if (deleted?.data.why !== 'beforeWork' || deleted.data.by !== cause.address) return [down, recorded, overrun];
      return [
        decidedBy(cite(`The queue deleted job ${itemId} before ${worker} began it.`, deleted), [
          isUnretried && 'retryStrategy',
        ]),
        down,
        overrun,
      ];
    }
    case 'workFailed':
      return [
        ...explainFailureCause(cause, run),
        deleted &&
          decidedBy(
            cite(`Job ${itemId} failed ${timeLink(cause)}, after the queue had deleted it.`, deleted, cause),
            [isUnretried && 'retryStrategy'],
            [deleted],
          ),
      ];
    case 'itemDeleted':
      if (cause.data.why === 'givenUp') return explainGivenUp(cause, run);
      return afterFaults(
        [explainIgnoredResult(itemId, run) ?? recorded],
        findDeliveriesImpediments(itemId, run, loss.id),
        run,
      );
    case 'itemExpired': {
      const { messageId } = cause.data;
      const enqueued = run.last('itemEnqueued', ({ id, data }) => data.messageId === messageId && id < cause.id);
      if (enqueued === undefined) return [recorded];
      const age = formatMs(getEntryMs(cause) - getEntryMs(enqueued));
      return afterFaults(
        [cite(`Job ${itemId} was in the queue for ${age}, and its retention period ran out.`, enqueued, cause)],
        findJobImpediments(itemId, run, cause.id),
        run,
      );
    }
    case 'letterExpired':
      return explainExpiredDeadLetter(cause, run);
    case 'messageDropped':
      return [explainDrop(cause, run), recorded];
    default:
      return afterFaults(
        [explainIgnoredResult(itemId, run) ?? recorded],
        findDeliveriesImpediments(itemId, run, loss.id),
        run,
      );
  }
}

function explainExpiredDeadLetter(expired: Entry<'letterExpired'>, run: WorkQueueHistory): Sentences {
  const itemId = getItemId(expired);
  const enqueued = run.last('itemEnqueued', isAboutItem(itemId));
  const moved = run.last('itemDeadLettered', isAboutItem(itemId));
  const age = enqueued && `, ${formatMs(getEntryMs(expired) - getEntryMs(enqueued))} after its submission`;
  const isFifo = run.setting('fifoGroups', expired.id) > 0;
  return [
    moved && cite(`Job ${itemId} went to the dead-letter queue ${timeLink(moved)}.`, moved),
    cite(`It was thrown away ${timeLink(expired)}${age ?? ''}.`, enqueued, expired),
    isFifo ? undefined : cite('The age of a dead letter counts from its submission, not from its arrival there.'),
  ];
}

function explainIgnoredResult(itemId: number, run: WorkQueueHistory): ExplanationSentence | undefined {
  const result = run.last('resultIgnored', isAboutItem(itemId));
  if (result === undefined) return undefined;
  const text = `${run.capitalisedName(result.data.by)} did job ${itemId}, but the album ignored the result ${timeLink(result)}.`;
  return decidedBy(cite(text, result), ['retryStrategy']);
}

/** A worker used up its attempts, and there is no dead-letter queue. */
function explainGivenUp(deleted: Entry<'itemDeleted'>, run: WorkQueueHistory): Sentences {
  const itemId = getItemId(deleted);
  const failures = run.all('workFailed', ({ id, data }) => data.itemId === itemId && id < deleted.id);
  const [first, last] = [failures[0], failures.at(-1)];
  if (first === undefined || last === undefined) return [UNKNOWN_CAUSE];
  const attempts =
    failures.length === 1
      ? 'The only attempt failed'
      : `All ${failures.length} attempts failed within ${formatMs(getEntryMs(last) - getEntryMs(first))}`;
  const logged = run.setting('asRecorded', deleted.id) ? findLoggedJob(run, itemId) : undefined;
  if (logged !== undefined)
    return [
      cite(`${attempts}, ${describeFailureSource(run, itemId)}.`, ...failures),
      cite(
        logged.isDiscarded
          ? 'Your log says that the job was discarded, so your queue no longer has it.'
          : 'The log has no further attempt, and doesn’t say that your queue kept the job. It may still have it.',
      ),
    ];
  return [...explainFailureCause(last, run), cite(`${attempts}, and there is no dead-letter queue.`, ...failures)];
}
