import { formatCounted } from '#common/format/format.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { isFair } from '../../model/parameters.ts';
import { formatCallRate } from '../../model/protocol/formatReason.ts';
import type { QueueMessage } from '../../model/protocol/queueMessage.ts';
import { countTokens, getDispatchLimit } from '../../model/protocol/tokenBucket.ts';
import { isAboutItem } from '../runQueries.ts';
import type { WorkQueueHistory } from './types.ts';

/* What the dispatch rate, a FIFO group and a bulk import do to a job's wait. */

const describeRate = (perSecond: number): string =>
  `The queue delivers at most ${perSecond} ${perSecond === 1 ? 'job' : 'jobs'}/s`;

export const describeRateLimit = (perSecond: number): string =>
  `The photo store allows ${formatCallRate(perSecond)}, and answers any more with 429.`;

export function explainNoToken({ recorded: { end } }: WorkQueueHistory): ExplanationSentence | undefined {
  const limit = getDispatchLimit(end.parameters);
  const isEmpty = limit !== undefined && countTokens(getProcess(end, BROKER)?.data?.bucket, limit, end.nowMicros) === 0;
  return isEmpty ? cite(`${describeRate(limit.perSecond)}, and has no token now.`) : undefined;
}

/** `ahead`: the ready messages that will be delivered before a job. */
export function explainImportAhead(
  { item }: QueueMessage,
  ahead: readonly QueueMessage[],
  run: WorkQueueHistory,
): ExplanationSentence | undefined {
  if (item.isBulk)
    return isFair(run.recorded.end.parameters)
      ? cite('It is part of a bulk import, which a fair queue delivers last.')
      : undefined;
  const { length } = ahead.filter((message) => message.item.isBulk);
  return length === 0 ? undefined : cite(`A bulk import has ${formatCounted(length, 'job')} ahead of it.`);
}

/** Undefined unless a job's first delivery had to wait for several others of its FIFO group. */
export function explainGroupWait(itemId: number, run: WorkQueueHistory): ExplanationSentence | undefined {
  const { fifoGroups } = run.recorded.end.parameters;
  const enqueued = run.first('itemEnqueued', isAboutItem(itemId));
  const delivered = run.first('itemDelivered', isAboutItem(itemId));
  if (fifoGroups === 0 || enqueued === undefined || delivered === undefined) return undefined;
  const meanwhile = run.all('itemDelivered', ({ id }) => id > enqueued.id && id < delivered.id);
  const ahead = new Set(
    meanwhile.map(({ data }) => data.itemId).filter((id) => id % fifoGroups === itemId % fifoGroups),
  );
  const text = `Job ${itemId} waited from {${enqueued.atMicros}} until {${delivered.atMicros}}, behind ${ahead.size} jobs of its FIFO group, which run one at a time.`;
  return ahead.size > 1 ? cite(text, enqueued, delivered) : undefined;
}

/** What held a job back until its first delivery. */
export function explainFirstWait(itemId: number, run: WorkQueueHistory): ExplanationSentence | undefined {
  const enqueued = run.first('itemEnqueued', isAboutItem(itemId));
  const delivered = run.first('itemDelivered', isAboutItem(itemId));
  if (enqueued === undefined || delivered === undefined || delivered.atMicros === enqueued.atMicros) return undefined;
  const imported = new Set(run.all('itemCreated', ({ data }) => data.isBulk === true).map(({ data }) => data.itemId));
  const ahead = run.all(
    'itemDelivered',
    ({ id, data }) => id > enqueued.id && id < delivered.id && imported.has(data.itemId),
  );
  const rate = run.setting('asRecorded', delivered.id) ? 0 : run.setting('dispatchRatePerSecond', delivered.id);
  const hasRetries = ahead.some(({ data }) => data.receiveCount > 1);
  const backlog = hasRetries
    ? `${formatCounted(ahead.length, 'attempt')} of a bulk import, retries included`
    : `${formatCounted(ahead.length, 'job')} of a bulk import`;
  const reasons = [
    ahead.length > 0 &&
      !imported.has(itemId) &&
      `It waited from {${enqueued.atMicros}} until {${delivered.atMicros}}, behind ${backlog}.`,
    rate > 0 && `${describeRate(rate)}.`,
  ].filter(Boolean);
  return reasons.length === 0 ? undefined : cite(reasons.join(' '), enqueued, delivered);
}
