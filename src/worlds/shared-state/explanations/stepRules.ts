import type { StepRules } from '../../../narration/stepRules.ts';
import { SHARED_BOOKKEEPING_FIELDS, SHARED_COUNTERS } from '../../shared/explanations/steps.ts';
import type { SharedState } from '../model/types.ts';

/** One step is one statement, at the moment when the database runs it. */
export const stepRules: StepRules<SharedState> = {
  isRoutine: ({ kind }) =>
    ['itemCreated', 'itemAcknowledged', 'likeStarted', 'uploadStarted', 'commanded'].includes(kind),
  counters: [...SHARED_COUNTERS, 'Sent in all'],
  bookkeepingFields: [...SHARED_BOOKKEEPING_FIELDS, 'seq', 'sessionId', 'messageId'],
};
