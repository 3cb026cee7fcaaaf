import type { Checker } from '#engine/simulation/invariants/checker.ts';
import { clusterCheckers } from './cluster.ts';
import { linearizable } from './linearizable.ts';
import { leaderUndisturbed, leaderWithin } from './liveness.ts';

/** What users of the cluster rely on. Most of the others are steps in the proof of these. */
const MAIN_INVARIANTS = [
  'electionSafety',
  'committedNeverRewritten',
  'noAcknowledgedJobLost',
  'eachJobTakesEffectOnce',
  'linearizable',
];

const checkers: readonly Checker[] = [...clusterCheckers, linearizable, leaderWithin, leaderUndisturbed];

/** The safety and liveness checkers of the replicated queue. */
export const raftCheckers: readonly Checker[] = checkers.map((checker) => ({
  ...checker,
  isSecondary: !MAIN_INVARIANTS.includes(checker.id),
}));
