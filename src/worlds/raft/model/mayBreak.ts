import type { MayBreak } from '#engine/simulation/scenarios/mayBreak.ts';
import type { ReplicatedQueue } from './types.ts';

/**
 * Followers that don't hear from the leader in time keep replacing it (Raft paper, 5.6: broadcast time ≪ election
 * timeout).
 */
const TIMING_INVARIANTS = ['leaderWithin', 'leaderUndisturbed'];

/**
 * With pre-vote or leader stickiness, nobody is elected while a majority hears from a leader. Lease reads rely on that
 * (dissertation §4.2.3, §6.4.1, §9.6).
 */
const STABLE_LEADER_INVARIANTS = ['leaderUndisturbed', 'linearizable'];

/** Once two servers have committed different entries, nearly every Raft invariant can be violated. */
const SAFETY_INVARIANTS = [
  ...['electionSafety', 'leaderCompleteness', 'stateMachineSafety', 'committedNeverRewritten', 'logMatching'],
  ...['termsInLogRise', 'appliedInOrder'],
  ...['leaderAppendOnly', 'leaderOwnsItsTerm', 'leaderCommitsOwnTermOnly', 'committedIsOnAQuorum', 'oneVotePerTerm'],
  ...['diskReturnsWhatWasAcknowledged', 'matchIndexIsTrue', 'matchIndexNeverFalls', 'oneChangeAtATime'],
  ...['noAcknowledgedJobLost', 'eachJobTakesEffectOnce', 'exactlyOnceInSession', 'linearizable'],
];

/** The invariants that each parameter may violate. All other invariants hold for every value. */
export const MAY_BREAK: MayBreak<ReplicatedQueue> = {
  // A lease's length follows the current timeout, but the votes may have been granted under a shorter one.
  electionTimeoutMinMs: [...TIMING_INVARIANTS, 'linearizable'],
  electionTimeoutMaxMs: TIMING_INVARIANTS,
  heartbeatIntervalMs: TIMING_INVARIANTS,
  linkMs: TIMING_INVARIANTS,
  linkJitterMs: TIMING_INVARIANTS,
  geography: TIMING_INVARIANTS,
  diskSyncMs: TIMING_INVARIANTS,
  diskSyncJitterMs: TIMING_INVARIANTS,
  checkQuorum: ['leaderWithin'],
  preVote: STABLE_LEADER_INVARIANTS,
  leaderStickiness: STABLE_LEADER_INVARIANTS,
  randomisesTimeout: ['leaderWithin'],
  delivery: ['exactlyOnceInSession', 'eachJobTakesEffectOnce'],
  replicatesSessions: ['exactlyOnceInSession', 'eachJobTakesEffectOnce', 'linearizable'],
  readMode: ['linearizable'],
  clockDriftBound: ['linearizable'],
  commitsOwnTermOnly: SAFETY_INVARIANTS,
  voteSurvivesRestart: SAFETY_INVARIANTS,
  answersAfterSync: SAFETY_INVARIANTS,
  checksLogUpToDate: SAFETY_INVARIANTS,
  refusesStaleTerm: SAFETY_INVARIANTS,
  changesAfterOwnCommit: SAFETY_INVARIANTS,
};
