import type { Attempt, RunEvidence } from '#engine/failures/evidence.ts';
import type { Detection, Failure, StandardFix } from '#engine/failures/failure.ts';
import type { Fault } from '#engine/failures/faults.ts';
import type { WorkQueueMetricId } from '../../model/metrics/index.ts';
import type { WorkQueue } from '../../model/types.ts';
import type { failureTexts } from './texts/index.ts';

type Catalogue = {
  readonly world: WorkQueue;
  readonly metric: WorkQueueMetricId;
  readonly harm: WorkQueueMetricId;
  readonly texts: typeof failureTexts;
};

export type WorkQueueFailure = Failure<Catalogue>;
export type WorkQueueFix = StandardFix<Catalogue>;
export type WorkQueueEvidence = RunEvidence<WorkQueue, WorkQueueMetricId>;
export type WorkQueueDetection = Detection<Catalogue>;
export type WorkQueueAttempt = Attempt<WorkQueue>;
export type WorkQueueFault = Fault<WorkQueue>;
