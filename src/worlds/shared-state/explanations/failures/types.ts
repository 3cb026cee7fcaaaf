import type { RunEvidence } from '#engine/failures/evidence.ts';
import type { Failure, StandardFix } from '#engine/failures/failure.ts';
import type { SharedStateMetricId } from '../../model/metrics/index.ts';
import type { SharedState } from '../../model/types.ts';
import type { failureTexts } from './texts/index.ts';

type Catalogue = {
  readonly world: SharedState;
  readonly metric: SharedStateMetricId;
  readonly harm: SharedStateMetricId;
  readonly texts: typeof failureTexts;
};

export type SharedStateFailure = Failure<Catalogue>;
export type SharedStateFix = StandardFix<Catalogue>;
export type SharedStateEvidence = RunEvidence<SharedState, SharedStateMetricId>;
