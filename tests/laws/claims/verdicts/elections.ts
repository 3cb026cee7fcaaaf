import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Server } from '#worlds/raft/model/protocol/index.ts';
import { CommittedEntries } from './committed.ts';
import type { InvariantOracles } from './oracle.ts';
import { createChangeOracle, getEntriesByIndex, getRunningServers, hasEntry } from './servers.ts';

export const electionOracles: InvariantOracles = {
  /** Violated if two servers lead the same term. */
  electionSafety() {
    const leaders = new Map<number, Address>();
    return createChangeOracle(({ self, now: { leadership, disk } }) => {
      if (leadership === undefined) return false;
      const first = leaders.get(disk.currentTerm) ?? self;
      leaders.set(disk.currentTerm, first);
      return first !== self;
    });
  },

  /** Violated if a leader lacks an entry that was committed before its term. */
  leaderCompleteness() {
    const committed = new CommittedEntries();
    return createChangeOracle((change, truth) => {
      committed.add(change);
      return getRunningServers(truth).some(
        ([, { leadership, disk }]) =>
          leadership !== undefined &&
          [...committed.entries.values()].some(
            ({ entry, inTerm }) => inTerm < disk.currentTerm && !hasEntry(disk.log, entry.index, entry.term),
          ),
      );
    });
  },

  /** Violated if an entry of a term exists before its leader is elected. */
  candidateTermIsNew() {
    const terms = new Set<number>();
    return createChangeOracle(({ before, now: { leadership, disk } }) => {
      const isElected = leadership !== undefined && before?.leadership === undefined;
      const isViolated = isElected && terms.has(disk.currentTerm);
      for (const { term } of getEntriesByIndex(disk.log).values()) terms.add(term);
      return isViolated;
    });
  },

  oneVotePerTerm() {
    const votes = new Map<string, Address>();
    return (_, newEntries) =>
      newEntries
        .filter(({ kind }) => kind === 'messageSent')
        .map(({ address, data }) => {
          const { kind, term, forTerm, granted } = data.message as Record<string, unknown>;
          // A candidate has voted for itself.
          const vote = kind === 'requestVote' ? address : granted && kind === 'requestVoteReply' ? data.to : undefined;
          if (vote === undefined) return false;
          const key = `${address} in term ${kind === 'requestVote' ? term : forTerm}`;
          const first = votes.get(key) ?? (vote as Address);
          votes.set(key, first);
          return first !== vote;
        })
        .includes(true);
  },

  termsNeverFall: () =>
    createChangeOracle(({ before, now }) => before !== undefined && now.disk.currentTerm < before.disk.currentTerm),

  messagesCarryOwnTerm: () => (_, newEntries) =>
    newEntries.some(({ kind, address, data, held }) => {
      if (kind !== 'messageSent' || !address.startsWith('server-')) return false;
      // A pre-vote carries a term that its sender has not started yet.
      const { kind: what, term = 0 } = data.message as { readonly kind: string; readonly term?: number };
      return what !== 'preVote' && held !== undefined && term > (held as Server).disk.currentTerm;
    }),

  rolesFollowTheRules: () => (_, newEntries) =>
    newEntries.some(({ kind, address, data: { state, from } }) => {
      if (kind !== 'stateEntered' || !address.startsWith('server-')) return false;
      return (state === 'leader' && from !== 'candidate') || (from === 'leader' && state !== 'follower');
    }),
};
