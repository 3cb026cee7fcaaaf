import { cite, type RunHistory } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { type NoDuplicatesReason, toNoDuplicatesReason } from '../../../common/explanations/noDuplicates.ts';
import type { ReplicatedQueue } from '../../model/types.ts';

/** Undefined unless an idempotency key has caught a repeated job. */
export function explainNoDuplicates(run: RunHistory<ReplicatedQueue>): NoDuplicatesReason | undefined {
  const reply = run.last(
    'operationReturned',
    ({ data: { result } }) => result !== undefined && 'isDuplicate' in result && result.isDuplicate,
  );
  if (reply === undefined) return undefined;
  const text = `A job from ${run.name(reply.address)} arrived again, but the servers recognised its idempotency key. They confirmed it ${timeLink(reply)} without queuing it twice.`;
  return toNoDuplicatesReason(cite(text, reply));
}
