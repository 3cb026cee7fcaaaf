import { describe, expect, it } from 'vitest';
import type { RaftMessage } from '#worlds/raft/model/protocol/index.ts';
import {
  disk,
  formatLogTerms,
  plainServer,
  type RaftServerOptions,
  raftServer,
} from '../../../../support/raftServer.ts';

/*
 * The condensed summary of Raft (paper, Figure 2; dissertation, Figure 3.1) as a checklist, one test for each rule.
 */

const ROLES = ['follower', 'candidate', 'leader'] as const;
function inRole(role: (typeof ROLES)[number], options: RaftServerOptions = {}) {
  const server = plainServer(options);
  if (role === 'candidate') return server.timeOut();
  return role === 'leader' ? server.becomeLeader() : server;
}

describe('AppendEntries', () => {
  it('rejects an older term, whatever the entries', () => {
    const server = plainServer({ log: '1 1', term: 5 });
    server.appendEntries('server-2', 4, [2, 1], '4', 3);
    expect(server.last('appendEntriesReply')).toMatchObject({ term: 5, success: false });
    expect([server.log, server.commitIndex, server.data.leaderId]).toEqual(['1 1', 0, undefined]);
  });

  it.each([
    ['another term there', { index: 2, term: 3, entries: '3' }],
    ['another term there, nothing to append', { index: 2, term: 3, entries: '' }],
    ['beyond the end', { index: 4, term: 1, entries: '3' }],
    ['beyond the end, nothing to append', { index: 4, term: 1, entries: '' }],
    ['before the first entry, with a term', { index: 0, term: 1, entries: '' }],
  ])('rejects a log mismatch: %s', (_, { index, term, entries }) => {
    const server = plainServer({ log: '1 1 1', term: 3 });
    server.appendEntries('server-2', 3, [index, term], entries, 9);
    expect(server.last('appendEntriesReply')).toMatchObject({ success: false, matchIndex: 0 });
    expect([server.log, server.commitIndex]).toEqual(['1 1 1', 0]);
  });

  it('a conflicting entry is deleted with all that follow it', () => {
    const server = plainServer({ log: '1 1 2 2 2', term: 3 });
    server.appendEntries('server-2', 3, [2, 1], '3');
    expect(server.log).toBe('1 1 3');
    expect(server.factsOfKind('entriesDiscarded')).toMatchObject([{ from: 3, to: 5 }]);
  });

  it('deletes nothing without a conflict, even for an older, shorter or empty message', () => {
    const server = plainServer({ log: '1 1 2 2 2', term: 2 });
    server.appendEntries('server-2', 2, [1, 1], '1 2').appendEntries('server-2', 2, [1, 1]);
    expect(server.log).toBe('1 1 2 2 2');
    expect(server.factsOfKind('entriesDiscarded')).toEqual([]);
  });

  it('does not append existing entries again', () => {
    const server = plainServer({ log: '1', term: 2 });
    server.appendEntries('server-2', 2, [1, 1], '2 2').appendEntries('server-2', 2, [1, 1], '2 2 2');
    expect(server.log).toBe('1 2 2 2');
    expect(server.last('appendEntriesReply')).toMatchObject({ success: true, matchIndex: 4 });
  });

  it('advances the commit index only as far as its log is known to match', () => {
    // The entries after index 1 come from an old leader.
    const server = plainServer({ log: '1 2 2 2', term: 3 });
    server.appendEntries('server-2', 3, [1, 1], '', 4);
    expect(server.commitIndex).toBe(1);
    expect(server.last('appendEntriesReply').matchIndex).toBe(1);
    server.appendEntries('server-2', 3, [1, 1], '3 3', 2);
    expect([server.log, server.commitIndex]).toEqual(['1 3 3', 2]);
  });

  it('an older message does not lower the commit index', () => {
    const server = plainServer({ log: '1 1 1', term: 1 });
    server.appendEntries('server-2', 1, [3, 1], '', 3).appendEntries('server-2', 1, [1, 1], '', 1);
    expect(server.commitIndex).toBe(3);
  });
});

describe('RequestVote', () => {
  it('rejects an older term, and keeps its own', () => {
    const server = plainServer({ log: '1', term: 5 });
    server.requestVote('server-2', 4, [9, 4]);
    expect(server.last('requestVoteReply')).toMatchObject({ term: 5, forTerm: 4, granted: false });
    expect([server.term, server.votedFor]).toEqual([5, undefined]);
  });

  it('one vote per term, granted again to the same candidate', () => {
    const server = plainServer({ log: '1', term: 1 });
    server.requestVote('server-2', 2, [1, 1]).requestVote('server-3', 2, [5, 1]).requestVote('server-2', 2, [1, 1]);
    const answers = server.sentOfKind('requestVoteReply').map(({ to, granted }) => [to, granted]);
    expect(answers).toEqual([
      ['server-2', true],
      ['server-3', false],
      ['server-2', true],
    ]);
  });

  it('the vote survives a crash, and resets in the next term', () => {
    const server = plainServer({ log: '1', term: 1 });
    server.requestVote('server-2', 2, [1, 1]).boot().clearRecorded();
    server.requestVote('server-3', 2, [1, 1]);
    expect(server.last('requestVoteReply').granted).toBe(false);
    server.requestVote('server-3', 3, [1, 1]);
    expect(server.last('requestVoteReply')).toMatchObject({ granted: true, term: 3 });
  });

  it('a candidate that follows the winner of its term keeps its vote for itself', () => {
    const server = plainServer({ log: '1', term: 1 }).timeOut();
    server.appendEntries('server-2', 2, [1, 1]).requestVote('server-3', 2, [7, 1]);
    expect([server.role, server.votedFor]).toEqual(['follower', 'server-1']);
    expect(server.last('requestVoteReply').granted).toBe(false);
  });
});

describe('persistence (dissertation §3.8): replies wait for the disk', () => {
  it('a vote', () => {
    const server = plainServer({ log: '1', term: 1, diskIsSlow: true });
    server.requestVote('server-2', 2, [1, 1]);
    expect(server.sent).toEqual([]);
    server.sync();
    expect(server.last('requestVoteReply').granted).toBe(true);
    expect(server.disk).toMatchObject({ currentTerm: 2, votedFor: 'server-2' });
  });

  it('a vote for itself, before it requests or counts votes', () => {
    const one = plainServer({ diskIsSlow: true, parameters: { servers: 1 } }).timeOut();
    expect(one.role).toBe('candidate');
    one.sync();
    expect(one.role).toBe('leader');
    const three = plainServer({ diskIsSlow: true }).timeOut();
    expect(three.sent).toEqual([]);
    three.sync();
    expect(three.sentOfKind('requestVote')).toHaveLength(2);
  });

  it('an acknowledgement, also of a heartbeat after entries that are still being written', () => {
    const server = plainServer({ log: '1', term: 1, diskIsSlow: true });
    server.appendEntries('server-2', 1, [1, 1], '1 1').appendEntries('server-2', 1, [3, 1]);
    expect(server.sent).toEqual([]);
    server.sync();
    expect(server.sentOfKind('appendEntriesReply').map(({ matchIndex }) => matchIndex)).toEqual([3]);
    server.sync();
    expect(server.sentOfKind('appendEntriesReply').map(({ matchIndex }) => matchIndex)).toEqual([3, 3]);
    expect(formatLogTerms(server.disk!.log)).toBe('1 1 1');
  });

  it('a leader sends an entry while its own disk writes it, and counts itself only when it is written (dissertation §10.2.1)', () => {
    const leader = plainServer({ log: '1', term: 1, diskIsSlow: true }).timeOut().sync();
    leader.vote('server-2', true);
    expect([leader.role, leader.pendingWriteCount]).toEqual(['leader', 1]);
    expect(leader.sentOfKind('appendEntries')).toHaveLength(2);
    leader.acknowledge('server-2', 2);
    expect(leader.commitIndex).toBe(0);
    leader.sync();
    expect(leader.commitIndex).toBe(2);
  });

  it('two acknowledgements of five commit it even while the leader writes, for they and another are a majority', () => {
    const parameters = { servers: 5 };
    const leader = plainServer({ log: '1', term: 1, diskIsSlow: true, parameters }).timeOut().sync();
    leader.vote('server-2', true).vote('server-3', true);
    leader.acknowledge('server-2', 2).acknowledge('server-3', 2);
    expect(leader.commitIndex).toBe(0);
    leader.acknowledge('server-4', 2);
    expect([leader.commitIndex, leader.pendingWriteCount]).toEqual([2, 1]);
  });

  it('a late disk sync does not count for an entry that replaced the written one (etcd: an ABA race)', () => {
    // As leader of term 2 it is writing index 2; then term 3 overwrites it; it leads again in term 4.
    const server = plainServer({ log: '1', term: 1, diskIsSlow: true }).timeOut().sync();
    server.vote('server-2', true);
    expect(server.log).toBe('1 2');
    server.appendEntries('server-3', 3, [1, 1], '3');
    expect(server.clearRecorded().log).toBe('1 3');
    // The write of [1 2] completes, and acknowledges nothing.
    server.sync();
    expect(server.sentOfKind('appendEntriesReply')).toEqual([]);
    server.syncAll();
    expect(server.last('appendEntriesReply')).toMatchObject({ success: true, matchIndex: 2, term: 3 });
    expect(formatLogTerms(server.disk!.log)).toBe('1 3');
  });
});

describe('all servers', () => {
  it('committed entries are applied immediately and in order', () => {
    const server = plainServer({ log: '1 1 1 1', term: 1 });
    for (const commit of [1, 2, 4]) {
      server.appendEntries('server-2', 1, [4, 1], '', commit);
      expect([server.commitIndex, server.data.lastApplied]).toEqual([commit, commit]);
    }
  });

  const REPLIES: readonly RaftMessage[] = [
    { kind: 'requestVoteReply', term: 9, forTerm: 9, granted: true },
    { kind: 'preVoteReply', term: 9, forTerm: 2, granted: false },
    {
      ...{ kind: 'appendEntriesReply', term: 9, success: false, matchIndex: 0, refusedIndex: 1 },
      ...{ hintIndex: 0, hintTerm: 0, round: 1, sentMicros: 0 },
    },
    { kind: 'installSnapshotReply', term: 9, lastIndex: 1, chunksTaken: 1, chunks: 1, round: 1, sentMicros: 0 },
  ];
  it.each(ROLES.flatMap((role) => REPLIES.map((reply) => [role, reply.kind, reply] as const)))(
    'a %s adopts the newer term of a %s, and becomes a follower',
    (role, _, reply) => {
      const server = inRole(role);
      server.hear('server-2', reply);
      expect([server.role, server.term, server.votedFor, server.data.leaderId]).toEqual([
        'follower',
        9,
        undefined,
        undefined,
      ]);
      expect(server.disk?.currentTerm).toBe(9);
    },
  );

  it.each(ROLES)('a %s adopts the newer term of a request that it rejects', (role) => {
    const server = inRole(role, { log: '1 1', term: 1 });
    server.requestVote('server-2', 9, [1, 1]);
    expect([server.role, server.term]).toEqual(['follower', 9]);
    expect(server.last('requestVoteReply')).toMatchObject({ term: 9, granted: false });
  });
});

describe('followers', () => {
  it('only the leader’s messages and granting a vote reset the election timer', () => {
    const server = plainServer({ log: '1 1', term: 2 });
    const restarts = (action: () => unknown) => {
      server.timers.clear();
      action();
      return server.timers.has('election');
    };
    expect(restarts(() => server.appendEntries('server-2', 2, [2, 1]))).toBe(true);
    // A message from the leader counts even if the logs don't match.
    expect(restarts(() => server.appendEntries('server-2', 2, [5, 1]))).toBe(true);
    expect(restarts(() => server.appendEntries('server-3', 1, [2, 1]))).toBe(false);
    expect(restarts(() => server.requestVote('server-3', 3, [1, 1]))).toBe(false);
    expect(restarts(() => server.requestVote('server-3', 2, [9, 2]))).toBe(false);
    expect(restarts(() => server.preVote('server-3', 4, [9, 2]))).toBe(false);
    expect(restarts(() => server.requestVote('server-3', 4, [2, 1]))).toBe(true);
  });
});

describe('candidates', () => {
  it('increments its term, votes for itself, resets its timer and requests votes from all', () => {
    const server = plainServer({ log: '1', term: 3, votedFor: 'server-2' });
    server.timers.clear();
    server.timeOut();
    expect([server.term, server.votedFor, server.role]).toEqual([4, 'server-1', 'candidate']);
    expect(server.timers.has('election')).toBe(true);
    expect(server.sentOfKind('requestVote').map(({ to, term }) => [to, term])).toEqual([
      ['server-2', 4],
      ['server-3', 4],
    ]);
  });

  it('it leads once a majority has voted for it', () => {
    const server = plainServer({ parameters: { servers: 5 } }).timeOut();
    expect(server.vote('server-2', true).role).toBe('candidate');
    expect(server.vote('server-2', true).role).toBe('candidate');
    expect(server.vote('server-3', true).role).toBe('leader');
  });

  it('steps down for the leader of its term', () => {
    const server = plainServer().timeOut().appendEntries('server-3', 1);
    expect([server.role, server.data.leaderId, server.data.candidacy]).toEqual(['follower', 'server-3', undefined]);
    server.vote('server-2', true);
    expect(server.role).toBe('follower');
  });

  it('starts a new election on timeout, and forgets the earlier votes', () => {
    const server = plainServer({ parameters: { servers: 5 } }).timeOut();
    server.vote('server-2', true).timeOut();
    expect([server.role, server.term]).toEqual(['candidate', 2]);
    // A late vote of term 1, and one of term 2: with its own, two of five.
    server.vote('server-3', true, 1, 1).vote('server-4', true);
    expect(server.role).toBe('candidate');
    expect(server.vote('server-5', true).role).toBe('leader');
  });
});

describe('leaders', () => {
  it('sends a heartbeat on election, and again at each interval', () => {
    const leader = plainServer().timeOut().clearRecorded().vote('server-2', true);
    expect(leader.sentOfKind('appendEntries').map(({ to }) => to)).toEqual(['server-2', 'server-3']);
    expect([...leader.timers.keys()].sort()).toEqual(['heartbeat', 'quorum']);
    leader.clearRecorded().timer('heartbeat');
    expect(leader.sentOfKind('appendEntries').map(({ to }) => to)).toEqual(['server-2', 'server-3']);
  });

  it('a client is answered when its command is applied, not before, and once', () => {
    const leader = plainServer().becomeLeader().write(3);
    expect(leader.sentOfKind('reply')).toEqual([]);
    leader.acknowledge('server-2', 2).acknowledge('server-3', 2);
    expect(leader.sentOfKind('reply', 'client-1')).toMatchObject([{ number: 3, status: 'ok', result: { value: 3 } }]);
  });

  it('pending clients are told that the outcome is unknown when leadership is lost', () => {
    const leader = plainServer().becomeLeader().write(3).appendEntries('server-2', 2);
    expect(leader.sentOfKind('reply', 'client-1')).toMatchObject([{ number: 3, status: 'unknown' }]);
  });

  it('sends from nextIndex, backs up after a rejection, and advances after an acknowledgement', () => {
    const leader = plainServer({ log: '1 1 1', term: 1 }).becomeLeader();
    expect(leader.last('appendEntries', 'server-2')).toMatchObject({ prevLogIndex: 3, prevLogTerm: 1 });
    leader.clearRecorded().hear('server-2', {
      ...{ kind: 'appendEntriesReply', term: 2, success: false, matchIndex: 0, refusedIndex: 3 },
      ...{ hintIndex: 1, hintTerm: 1, round: 1, sentMicros: 0 },
    });
    const again = leader.last('appendEntries', 'server-2');
    expect([again.prevLogIndex, again.prevLogTerm, again.entries.map(({ term }) => term)]).toEqual([1, 1, [1, 1, 2]]);
    leader.acknowledge('server-2', 4).clearRecorded().write(1);
    expect(leader.last('appendEntries', 'server-2')).toMatchObject({ prevLogIndex: 4 });
    expect(leader.leadership!.progress.get('server-2')).toMatchObject({ matchIndex: 4, nextIndex: 6 });
  });

  it('a late acknowledgement does not undo progress', () => {
    const leader = plainServer({ log: '1 1 1', term: 1 }).becomeLeader();
    leader.acknowledge('server-2', 4).acknowledge('server-2', 2);
    expect(leader.leadership!.progress.get('server-2')).toMatchObject({ matchIndex: 4, nextIndex: 5 });
  });

  it('an older term’s entry on a majority is committed only with one of the current term', () => {
    const leader = plainServer({ log: '1 1', term: 1 }).becomeLeader();
    leader.acknowledge('server-2', 2);
    expect(leader.commitIndex).toBe(0);
    leader.acknowledge('server-3', 3);
    expect(leader.commitIndex).toBe(3);
  });

  it('initialises nextIndex after its last entry, and matchIndex to 0', () => {
    const leader = plainServer({ log: '1 1', term: 1, parameters: { noOpAtTermStart: false } }).becomeLeader();
    for (const peer of ['server-2', 'server-3']) {
      expect(leader.leadership!.progress.get(peer)).toMatchObject({ nextIndex: 3, matchIndex: 0 });
    }
  });

  it('an acknowledgement of an older term does not count (Students’ Guide to Raft: term confusion)', () => {
    const leader = plainServer({ log: '1 1', term: 1 }).becomeLeader();
    leader.acknowledge('server-2', 3, 1).acknowledge('server-3', 3, 1);
    expect(leader.commitIndex).toBe(0);
    expect(leader.leadership!.progress.get('server-2')!.matchIndex).toBe(0);
  });

  it('starts its term with a no-op, and steps down if no majority replies for an election timeout', () => {
    const leader = raftServer({ log: '1', term: 1, parameters: { servers: 5 } }).becomeLeader();
    expect(leader.log).toBe('1 2');
    leader.acknowledge('server-2', 2).acknowledge('server-3', 2).timer('quorum');
    expect(leader.role).toBe('leader');
    leader.acknowledge('server-2', 2).timer('quorum');
    expect([leader.role, leader.term]).toEqual(['follower', 2]);
    expect(leader.factsOfKind('steppedDown')).toMatchObject([{ term: 2, because: 'quorumLost' }]);
  });
});

describe('a restarted server', () => {
  it('has its term, its vote and its log, and waits to learn what is committed', () => {
    const server = plainServer({ disk: disk('1 1 2', { currentTerm: 4, votedFor: 'server-3' }) });
    expect([server.term, server.votedFor, server.log]).toEqual([4, 'server-3', '1 1 2']);
    expect([server.role, server.commitIndex, server.data.lastApplied]).toEqual(['follower', 0, 0]);
  });

  it.each(ROLES)('keeps everything that a %s had persisted', (role) => {
    const server = inRole(role, { log: '1', term: 1 });
    server.appendEntries('server-2', server.term + 1, [1, 1], '2');
    const { term, votedFor, log } = server;
    server.boot();
    expect([server.term, server.votedFor, server.log]).toEqual([term, votedFor, log]);
  });
});
