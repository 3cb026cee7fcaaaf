import type { Address } from '#engine/simulation/kernel/types.ts';
import type { RaftDisk, Server } from '#worlds/raft/model/protocol/index.ts';
import type { EntryWithState } from './eventByEvent.ts';
import type { InvariantOracles } from './oracle.ts';
import { createChangeOracle, hasEntry, termAt } from './servers.ts';

/** What a server has acknowledged: its votes by term, and its entries' terms by index. */
type Acknowledged = { readonly votes: Map<number, Address>; readonly entries: Map<number, number> };

const hasVote = (disk: RaftDisk | undefined, term: number, candidate: Address): boolean =>
  disk !== undefined && (disk.currentTerm > term || (disk.currentTerm === term && disk.votedFor === candidate));

/** The match indexes of leaders that have just received a follower's reply. */
const getMatchIndexUpdates = (newEntries: readonly EntryWithState[]) =>
  newEntries.flatMap(({ kind, data, held }) => {
    const isAnswer =
      kind === 'messageDelivered' &&
      ['appendEntriesReply', 'installSnapshotReply'].includes((data.message as { kind: string }).kind);
    const server = isAnswer ? (held as Server | undefined) : undefined;
    const follower = data.from as Address;
    const progress = server?.leadership?.progress.get(follower);
    return progress === undefined ? [] : [{ disk: server!.disk, follower, matchIndex: progress.matchIndex }];
  });

export const acknowledgementOracles: InvariantOracles = {
  /** Violated if a server acknowledges something that is not on its disk, or has lost it after a restart. */
  diskReturnsWhatWasAcknowledged() {
    const acknowledged = new Map<Address, Acknowledged>();
    const getAcknowledged = (self: Address): Acknowledged => {
      if (!acknowledged.has(self)) acknowledged.set(self, { votes: new Map(), entries: new Map() });
      return acknowledged.get(self)!;
    };
    const afterStart = createChangeOracle(({ self, before, now: { disk } }) => {
      const { votes, entries } = getAcknowledged(self);
      if (before === undefined)
        return (
          [...votes].some(([term, candidate]) => !hasVote(disk, term, candidate)) ||
          [...entries].some(([index, term]) => !hasEntry(disk.log, index, term))
        );
      // Entries that a leader has legitimately overwritten need not survive a restart.
      for (const [index, term] of entries) if (!hasEntry(disk.log, index, term)) entries.delete(index);
      return false;
    });
    return (truth, newEntries) => {
      const hasForgotten = afterStart(truth, newEntries);
      const isUnwritten = newEntries
        .filter(({ kind, address }) => kind === 'messageSent' && address.startsWith('server-'))
        .map(({ address, data, held }) => {
          const server = held as Server | undefined;
          const disk = truth.process(address).disk as RaftDisk | undefined;
          const { kind, term, forTerm, granted, success, matchIndex } = data.message as Record<string, number | string>;
          const { votes, entries } = getAcknowledged(address);
          const vote = kind === 'requestVote' ? address : kind === 'requestVoteReply' && granted ? data.to : undefined;
          if (vote !== undefined) {
            const votedIn = (kind === 'requestVote' ? term : forTerm) as number;
            votes.set(votedIn, vote as Address);
            return !hasVote(disk, votedIn, vote as Address);
          }
          if (kind !== 'appendEntriesReply' || !success || server === undefined) return false;
          const own = termAt(server.disk.log, matchIndex as number);
          // A newer leader overwrote the entry while the reply waited for the disk.
          if (own === undefined || server.disk.currentTerm > (term as number)) return false;
          entries.set(matchIndex as number, own);
          return !hasEntry(disk?.log, matchIndex as number, own);
        })
        .includes(true);
      return hasForgotten || isUnwritten;
    };
  },

  matchIndexIsTrue: () => (truth, newEntries) =>
    getMatchIndexUpdates(newEntries).some(({ disk, follower, matchIndex }) => {
      const followerDisk = (truth.memoryOrDisk(follower)?.disk ?? truth.memoryOrDisk(follower)) as RaftDisk | undefined;
      const term = termAt(disk.log, matchIndex);
      // In a different term, the follower may be following another leader.
      return (
        followerDisk?.currentTerm === disk.currentTerm &&
        term !== undefined &&
        !hasEntry(followerDisk.log, matchIndex, term)
      );
    }),

  matchIndexNeverFalls: () =>
    createChangeOracle(({ before, now }) => {
      const isSameTerm = before?.disk.currentTerm === now.disk.currentTerm;
      return [...(now.leadership?.progress ?? [])].some(([follower, { matchIndex, nextIndex }]) => {
        const last = isSameTerm ? before?.leadership?.progress.get(follower) : undefined;
        return nextIndex <= matchIndex || matchIndex < (last?.matchIndex ?? 0);
      });
    }),
};
