import type { Address } from '../../../../src/simulation/kernel/types.ts';
import type { RaftDisk, Server } from '../../../../src/worlds/replicated-queue/protocol/index.ts';
import type { Noted } from './eventByEvent.ts';
import type { Promises } from './reading.ts';
import { afterChanges, hasEntry, termAt } from './servers.ts';

/** What a server has told others: its votes by term, and the terms of the entries that it has by their index. */
type Said = { readonly votes: Map<number, Address>; readonly entries: Map<number, number> };

const hasVote = (disk: RaftDisk | undefined, term: number, candidate: Address): boolean =>
  disk !== undefined && (disk.currentTerm > term || (disk.currentTerm === term && disk.votedFor === candidate));

/** Leaders that have just heard how much of their log a follower has. */
const answered = (news: readonly Noted[]) =>
  news.flatMap(({ kind, data, held }) => {
    const isAnswer =
      kind === 'messageDelivered' &&
      ['appendEntriesReply', 'installSnapshotReply'].includes((data.message as { kind: string }).kind);
    const server = isAnswer ? (held as Server | undefined) : undefined;
    const follower = data.from as Address;
    const progress = server?.leadership?.progress.get(follower);
    return progress === undefined ? [] : [{ disk: server!.disk, follower, matchIndex: progress.matchIndex }];
  });

export const answerPromises: Promises = {
  /** A server confirms what is not on its disk, or no longer knows after a restart what it has confirmed. */
  diskReturnsWhatWasAcknowledged() {
    const said = new Map<Address, Said>();
    const saidBy = (self: Address): Said => {
      if (!said.has(self)) said.set(self, { votes: new Map(), entries: new Map() });
      return said.get(self)!;
    };
    const afterStart = afterChanges(({ self, before, now: { disk } }) => {
      const { votes, entries } = saidBy(self);
      if (before === undefined)
        return (
          [...votes].some(([term, candidate]) => !hasVote(disk, term, candidate)) ||
          [...entries].some(([index, term]) => !hasEntry(disk.log, index, term))
        );
      // What a leader has rightly overwritten need not come back.
      for (const [index, term] of entries) if (!hasEntry(disk.log, index, term)) entries.delete(index);
      return false;
    });
    return (truth, news) => {
      const hasForgotten = afterStart(truth, news);
      const isUnwritten = news
        .filter(({ kind, address }) => kind === 'messageSent' && address.startsWith('server-'))
        .map(({ address, data, held }) => {
          const server = held as Server | undefined;
          const disk = truth.process(address).disk as RaftDisk | undefined;
          const { kind, term, forTerm, granted, success, matchIndex } = data.message as Record<string, number | string>;
          const { votes, entries } = saidBy(address);
          const vote = kind === 'requestVote' ? address : kind === 'requestVoteReply' && granted ? data.to : undefined;
          if (vote !== undefined) {
            const votedIn = (kind === 'requestVote' ? term : forTerm) as number;
            votes.set(votedIn, vote as Address);
            return !hasVote(disk, votedIn, vote as Address);
          }
          if (kind !== 'appendEntriesReply' || !success || server === undefined) return false;
          const own = termAt(server.disk.log, matchIndex as number);
          // A newer leader has overwritten it while the answer waited for the disk.
          if (own === undefined || server.disk.currentTerm > (term as number)) return false;
          entries.set(matchIndex as number, own);
          return !hasEntry(disk?.log, matchIndex as number, own);
        })
        .includes(true);
      return hasForgotten || isUnwritten;
    };
  },

  matchIndexIsTrue: () => (truth, news) =>
    answered(news).some(({ disk, follower, matchIndex }) => {
      const theirs = (truth.kept(follower)?.disk ?? truth.kept(follower)) as RaftDisk | undefined;
      const term = termAt(disk.log, matchIndex);
      // In another term, the follower may have heard of another leader.
      return theirs?.currentTerm === disk.currentTerm && term !== undefined && !hasEntry(theirs.log, matchIndex, term);
    }),

  matchIndexNeverFalls: () =>
    afterChanges(({ before, now }) => {
      const isSameReign = before?.disk.currentTerm === now.disk.currentTerm;
      return [...(now.leadership?.progress ?? [])].some(([follower, { matchIndex, nextIndex }]) => {
        const last = isSameReign ? before?.leadership?.progress.get(follower) : undefined;
        return nextIndex <= matchIndex || matchIndex < (last?.matchIndex ?? 0);
      });
    }),
};
