import type { Checker } from '#engine/simulation/invariants/checker.ts';
import type { ReplicatedQueue } from '../types.ts';
import { CHECKED_KINDS, checkRaftEvent } from './checkRaftEvent.ts';
import { EMPTY_RAFT_HISTORY, type RaftInvariantHistory } from './history.ts';

/** Creates a checker for a cluster invariant. They all share one fold, so each entry is processed once. */
function createChecker(id: string, title: string, sentence: string): Checker<RaftInvariantHistory, ReplicatedQueue> {
  return {
    id,
    title,
    sentence,
    entryKinds: CHECKED_KINDS,
    start: EMPTY_RAFT_HISTORY,
    step: checkRaftEvent,
    verdict: (history) => {
      const broken = history.broken[id];
      return broken === undefined ? { kind: 'kept' } : { kind: 'broken', ...broken };
    },
  };
}

/** The safety invariants of a Raft cluster (Raft paper, figure 3, and what the proofs in the dissertation rely on). */
export const clusterCheckers: readonly Checker<RaftInvariantHistory, ReplicatedQueue>[] = [
  createChecker(
    'electionSafety',
    'One leader per term',
    'Election Safety: in each term, at most one server is elected.',
  ),
  createChecker(
    'leaderCompleteness',
    'Leaders have every committed entry',
    'Leader Completeness: a new leader has every entry that was committed in earlier terms.',
  ),
  createChecker(
    'stateMachineSafety',
    'All servers apply the same entries',
    'State Machine Safety: if one server has applied an entry, no server ever applies a different one at the same index.',
  ),
  createChecker(
    'committedNeverRewritten',
    'Committed entries stay',
    'A committed entry is never truncated from a log.',
  ),
  createChecker(
    'logMatching',
    'Logs match',
    'Log Matching: if two logs have an entry with the same index and term, they are the same up to that entry.',
  ),
  createChecker(
    'leaderAppendOnly',
    'Leaders only append',
    'Leader Append-Only: a leader never changes or deletes an entry in its own log.',
  ),
  createChecker(
    'leaderOwnsItsTerm',
    'Only the leader adds entries',
    'Every entry was first written by the leader of its term.',
  ),
  createChecker(
    'leaderCommitsOwnTermOnly',
    'Leaders count copies only for their own term',
    'A leader never commits an older entry by counting copies. Older entries are committed together with one of its own term.',
  ),
  createChecker(
    'committedIsOnAQuorum',
    'Committed means on a quorum',
    'When a leader commits an entry, a majority of the servers has it on disk.',
  ),
  createChecker(
    'oneVotePerTerm',
    'One vote per term',
    'A server votes at most once in a term, even if it crashes and restarts.',
  ),
  createChecker(
    'diskReturnsWhatWasAcknowledged',
    'Acknowledged means on disk',
    'When a server acknowledges something, it has it on disk, and still has it after a restart.',
  ),
  createChecker(
    'matchIndexIsTrue',
    'The leader knows its followers’ logs',
    'A follower has every entry that the leader believes it has.',
  ),
  createChecker(
    'matchIndexNeverFalls',
    'Progress never goes back',
    'While a leader leads, its count of what a follower has never goes back, and the next entry to send comes after it.',
  ),
  createChecker('termsNeverFall', 'Terms never go back', 'A running server never returns to an older term.'),
  createChecker(
    'termsInLogRise',
    'Terms in a log are in order',
    'No entry has an older term than the entry before it, or a newer one than its server.',
  ),
  createChecker(
    'candidateTermIsNew',
    'Each election has a new term',
    'When a server is elected, no log has an entry of its term yet.',
  ),
  createChecker(
    'commitNeverFalls',
    'Commits are never taken back',
    'Once a running server counts an entry as committed, it never changes its mind.',
  ),
  createChecker(
    'appliedInOrder',
    'Entries are applied in order',
    'A server applies only committed entries from its log, one after another.',
  ),
  createChecker(
    'messagesCarryOwnTerm',
    'Messages have the right term',
    'A server never sends a message with a term that it has not reached.',
  ),
  createChecker(
    'rolesFollowTheRules',
    'Roles change by the rules',
    'Only a candidate can become the leader, and a leader that steps down becomes a follower.',
  ),
  createChecker(
    'oneChangeAtATime',
    'One membership change at a time',
    'A leader starts a change only when the one before it is committed, and only after it has committed an entry of its own term.',
  ),
  createChecker(
    'noAcknowledgedJobLost',
    'No acknowledged job is lost',
    'When a client is told that its job is in the queue, the job is committed and stays committed.',
  ),
  createChecker('eachJobTakesEffectOnce', 'No duplicate effects', 'Each job is completed at most once.'),
  createChecker(
    'exactlyOnceInSession',
    'Retries are deduplicated',
    'If retries are set to exactly-once, the cluster applies a retried request only once.',
  ),
];
