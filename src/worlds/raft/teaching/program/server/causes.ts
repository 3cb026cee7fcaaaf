import type { HarmCause } from '../../../../common/programs/program.ts';

/*
 * The mistakes that a finding can prove. A lesson lists those that it teaches. Each sentence says only what the trace
 * shows, and names no part of the API, because it serves every language.
 */

const SENTENCES = {
  noMajority: 'A server became leader without the votes of a majority of all servers.',
  unaskedPeers: 'A candidate didn’t ask all its peers for their votes.',
  doubleVote: 'A server voted twice in one term.',
  clearedVote: 'A server cleared its vote, although its term hadn’t changed.',
  keptRole: 'A leader moved to a higher term without stepping down.',
  keptTerm: 'A server voted in a higher term, but didn’t adopt that term.',
  sentAsNonLeader: 'A server acted as the leader, although it wasn’t one.',
  obeyedOldLeader: 'A server accepted a request from the leader of an earlier term.',
  noTimerReset: 'A follower heard from its leader, but didn’t reset its election timer.',
  stoppedTimer: 'A server’s election timer wasn’t running, so it couldn’t start an election.',
  staleVote: 'A candidate counted a vote from an earlier term.',
  countedPreVote: 'A server became leader on a pre-vote, which isn’t a vote.',
  unsavedVote: 'A server voted, and then lost that vote in a crash.',
  misplacedEntries: 'A follower stored entries at the wrong index.',
  skippedEntry: 'A leader skipped an entry that a follower didn’t have.',
  falseAcknowledgement: 'A follower acknowledged an entry that it didn’t have.',
  keptConflict: 'A follower kept entries that conflict with the leader’s.',
  unsavedCopy: 'A follower’s copy of an entry was counted before the follower had saved it.',
  unsavedOwnCopy: 'A leader counted its own copy of an entry before it had saved that entry.',
  withdrawnEntry: 'A server removed an entry from its log, although no leader had told it to.',
  earlyCommit: 'A server committed an entry that no majority had.',
  commitBeyondRequest: 'A follower committed more entries than the leader’s request covered.',
  missingPrevious: 'A follower accepted a request, although it lacked the entry just before the new ones.',
  differentPrevious: 'A follower accepted a request, although its previous entry differed from the leader’s.',
  voteForOlderLog: 'A server voted for a candidate whose log was older than its own.',
  oldTermCommit: 'A leader committed an entry from an earlier term by counting its copies.',
  changedTerm: 'A server changed the term of an existing entry.',
  deletedMatch: 'A follower deleted an entry that didn’t conflict with the leader’s request.',
  staleReply: 'A leader counted a reply from an earlier term.',
} as const;

export type Cause = keyof typeof SENTENCES;

export const describeCause = (id: Cause): HarmCause => ({ id, sentence: SENTENCES[id] });
