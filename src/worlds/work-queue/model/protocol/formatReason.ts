import { TRANSIENT_REASON } from '../../../common/model/workItem.ts';
import { RECORDED_REASON } from './asRecorded.ts';
import { POISON_REASON, STORE_NO_ANSWER_REASON } from './worker.ts';

const LABELS = new Map([
  [POISON_REASON, 'it is a poison message'],
  [TRANSIENT_REASON, 'a transient failure'],
  // A simulation also gives this reason to failures that it has sampled or assumed.
  [RECORDED_REASON, 'a failure based on your log'],
  [STORE_NO_ANSWER_REASON, 'the album did not answer'],
]);

/** A failure's reason as users read it. The recorded strings are part of released traces, so they can't be reworded. */
export const formatReason = (reason: string): string => LABELS.get(reason) ?? reason;

export const formatCallRate = (perSecond: number): string => `${perSecond} ${perSecond === 1 ? 'call' : 'calls'}/s`;
