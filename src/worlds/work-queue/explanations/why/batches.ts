import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import { formatJobs, timeLink } from '#engine/narration/wording.ts';
import { NOW } from '../../../common/explanations/faultExplanations.ts';
import { formatReason } from '../../model/protocol/formatReason.ts';
import type { WorkQueue } from '../../model/types.ts';
import { getItemId, getWorkers } from '../runQueries.ts';
import type { Entry, WorkQueueHistory } from './types.ts';

/* Explains what happens to good jobs when a batch succeeds or fails as a whole. */

type BatchFailure = Entry<'batchFailed'>;

const WHOLE_BATCH_RULE = cite('A batch is deleted only if all its jobs succeed.');

const getOtherIds = ({ data }: BatchFailure): readonly number[] => [...data.doneIds, ...data.unstartedIds];

/** The latest failure of another job that sent this one back. */
export const findBatchFailure = (itemId: number, run: WorkQueueHistory, beforeId = NOW): BatchFailure | undefined =>
  run.last('batchFailed', (entry) => entry.id < beforeId && getOtherIds(entry).includes(itemId));

function formatFailure(batch: BatchFailure, run: WorkQueueHistory): string {
  const failure = run.last('workFailed', ({ address, id }) => address === batch.address && id < batch.id);
  return `Job ${getItemId(batch)} failed ${timeLink(batch)}${failure === undefined ? '' : `: ${formatReason(failure.data.reason)}`}.`;
}

/** Why a job that did not fail went back to the queue. */
export function explainReturnWithBatch(batch: BatchFailure, itemId: number): ExplanationSentence {
  const progress = batch.data.doneIds.includes(itemId) ? 'was done' : 'had not begun';
  const text = `Job ${itemId} ${progress}, but went back to the queue because job ${getItemId(batch)} of its batch failed.`;
  return cite(text, batch);
}

export function explainBatchFailure(batch: BatchFailure, run: WorkQueueHistory): Reason<WorkQueue> {
  const ids = getOtherIds(batch);
  return {
    kind: 'trouble',
    question: `Why did ${formatJobs(ids)} go back to the queue?`,
    sentences: [cite(formatFailure(batch, run), batch), WHOLE_BATCH_RULE],
  };
}

/** Undefined unless the job is done, and its worker holds back the delete. */
export function explainAwaitedBatch(itemId: number, run: WorkQueueHistory): ExplanationSentence | undefined {
  const worker = getWorkers(run).find(({ data }) => data?.unacked.some(({ item }) => item.id === itemId));
  return (
    worker &&
    cite(`${run.capitalisedName(worker.address)} deletes it from the queue only when its whole batch has succeeded.`)
  );
}
