import { cite, type RunHistory } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import {
  explainIgnoredRepeat,
  type NoDuplicatesReason,
  toNoDuplicatesReason,
} from '../../../common/explanations/noDuplicates.ts';
import type { SharedState } from '../../model/types.ts';

/** Undefined unless the inbox or idempotency has caught a repeated job. */
export function explainNoDuplicates(run: RunHistory<SharedState>): NoDuplicatesReason | undefined {
  const skip = run.last('jobSkipped', ({ data }) => data.reason === 'inInbox');
  if (skip === undefined) return explainIgnoredRepeat(run);
  const text = `Job ${skip.data.itemId} arrived again, but ${run.name(skip.address)} found it in the inbox and skipped it ${timeLink(skip)}.`;
  return toNoDuplicatesReason(cite(text, skip));
}
