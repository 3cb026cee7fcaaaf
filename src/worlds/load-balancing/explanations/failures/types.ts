import type { RunEvidence } from '#engine/failures/evidence.ts';
import type { Detection, Failure, StandardFix } from '#engine/failures/failure.ts';
import type { Fault } from '#engine/failures/faults.ts';
import type { DistributionMetricId } from '../../model/metrics/index.ts';
import type { Distribution } from '../../model/types.ts';
import type { failureTexts } from './texts/index.ts';

type Catalogue = {
  readonly world: Distribution;
  readonly metric: DistributionMetricId;
  readonly harm: DistributionMetricId;
  readonly texts: typeof failureTexts;
};

export type DistributionFailure = Failure<Catalogue>;
export type DistributionDetection = Detection<Catalogue>;
export type DistributionFix = StandardFix<Catalogue>;
export type DistributionEvidence = RunEvidence<Distribution, DistributionMetricId>;
export type DistributionFault = Fault<Distribution>;

/** The harms that come from too little working capacity, whatever took it away. */
export const CONGESTION_HARMS = ['gaveUp', 'refused', 'longestWaitMs', 'waitingTimeP95Ms', 'openJobs'] as const;
