import type { RunEvidence } from '#engine/failures/evidence.ts';
import type { Detection, Failure, StandardFix } from '#engine/failures/failure.ts';
import type { Fault } from '#engine/failures/faults.ts';
import type { LeaderElectionMetricId } from '../../model/metrics/index.ts';
import type { LeaderElection } from '../../model/types.ts';
import type { failureTexts } from './texts/index.ts';

type Catalogue = {
  readonly world: LeaderElection;
  readonly metric: LeaderElectionMetricId;
  readonly harm: LeaderElectionMetricId | 'atMostOneLeader' | 'leaderKnowsItLeads';
  readonly texts: typeof failureTexts;
};

export type LeaderElectionFailure = Failure<Catalogue>;
export type LeaderElectionDetection = Detection<Catalogue>;
export type LeaderElectionFix = StandardFix<Catalogue>;
export type LeaderElectionEvidence = RunEvidence<LeaderElection, LeaderElectionMetricId>;
export type LeaderElectionHarmId = Catalogue['harm'];
export type LeaderElectionFault = Fault<LeaderElection>;
