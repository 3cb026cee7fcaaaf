import type { Sentences } from '../../../common/explanations/faultExplanations.ts';
import { explainReturnWithBatch } from './batches.ts';
import { explainCutOff } from './stops.ts';
import type { Entry, WorkQueueHistory } from './types.ts';

/** Why a worker released a job that had not failed: its batch had, or the worker had to stop. */
export const explainHandBack = (
  cause: Entry<'batchFailed' | 'jobsReleased'>,
  itemId: number,
  run: WorkQueueHistory,
): Sentences =>
  cause.kind === 'batchFailed' ? [explainReturnWithBatch(cause, itemId)] : explainCutOff(cause, run, itemId);
