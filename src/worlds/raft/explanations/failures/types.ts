import type { RunEvidence } from '#engine/failures/evidence.ts';
import type { Failure, StandardFix } from '#engine/failures/failure.ts';
import type { Fault } from '#engine/failures/faults.ts';
import type { ReplicatedQueueMetricId } from '../../model/metrics/index.ts';
import type { ReplicatedQueue } from '../../model/types.ts';
import type { LOG_INVARIANTS } from './harmGroups.ts';
import type { failureTexts } from './texts/index.ts';

type Catalogue = {
  readonly world: ReplicatedQueue;
  readonly metric: ReplicatedQueueMetricId;
  readonly harm: ReplicatedQueueMetricId | (typeof LOG_INVARIANTS)[number] | 'linearizable' | 'exactlyOnceInSession';
  readonly texts: typeof failureTexts;
};

export type RaftFailure = Failure<Catalogue>;
export type RaftFix = StandardFix<Catalogue>;
export type RaftEvidence = RunEvidence<ReplicatedQueue, ReplicatedQueueMetricId>;
export type RaftFault = Fault<ReplicatedQueue>;
