import type { MayBreak } from '../../scenarios/mayBreak.ts';
import type { ReplicatedQueue } from './types.ts';

/** If the others don't hear from a leader in time, they replace it, again and again (Raft paper, 5.6: broadcast time ≪ election timeout). */
const TOO_TIGHT = ['leaderWithin', 'leaderUndisturbed'];

/** With either of them, nobody is elected while a majority hears a leader. Lease reads rely on that (DISS 4.2.3, 6.4.1, 9.6). */
const DURING_A_REIGN = ['leaderUndisturbed', 'linearizable'];

/** Once two servers have committed different entries, nearly every promise of Raft can break. */
const TWO_TRUTHS = [
  ...['electionSafety', 'leaderCompleteness', 'stateMachineSafety', 'committedNeverRewritten', 'logMatching'],
  ...['termsInLogRise', 'appliedInOrder'],
  ...['leaderAppendOnly', 'leaderOwnsItsTerm', 'leaderCommitsOwnTermOnly', 'committedIsOnAQuorum', 'oneVotePerTerm'],
  ...['diskReturnsWhatWasAcknowledged', 'matchIndexIsTrue', 'matchIndexNeverFalls', 'oneChangeAtATime'],
  ...['noAcknowledgedJobLost', 'eachJobTakesEffectOnce', 'exactlyOnceInSession', 'linearizable'],
];

/** The promises that a parameter of this world can break. All others hold at any value. */
export const MAY_BREAK: MayBreak<ReplicatedQueue> = {
  // A lease lasts as long as the timeout that holds now. The votes may have been given under a shorter one.
  electionTimeoutMinMs: [...TOO_TIGHT, 'linearizable'],
  electionTimeoutMaxMs: TOO_TIGHT,
  heartbeatIntervalMs: TOO_TIGHT,
  linkMs: TOO_TIGHT,
  linkJitterMs: TOO_TIGHT,
  geography: TOO_TIGHT,
  diskSyncMs: TOO_TIGHT,
  diskSyncJitterMs: TOO_TIGHT,
  checkQuorum: ['leaderWithin'],
  preVote: DURING_A_REIGN,
  leaderStickiness: DURING_A_REIGN,
  randomisesTimeout: ['leaderWithin'],
  delivery: ['exactlyOnceInSession', 'eachJobTakesEffectOnce'],
  replicatesSessions: ['exactlyOnceInSession', 'eachJobTakesEffectOnce', 'linearizable'],
  readMode: ['linearizable'],
  clockDriftBound: ['linearizable'],
  commitsOwnTermOnly: TWO_TRUTHS,
  voteSurvivesRestart: TWO_TRUTHS,
  answersAfterSync: TWO_TRUTHS,
  checksLogUpToDate: TWO_TRUTHS,
  refusesStaleTerm: TWO_TRUTHS,
  changesAfterOwnCommit: TWO_TRUTHS,
};
