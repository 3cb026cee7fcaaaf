import { describe, expect, it } from 'vitest';
import { plainServer, type RaftServerOptions, raftServer, settledLeader } from '../../../../support/raftServer.ts';

/*
 * The dissertation's extensions to elections: pre-vote (9.6), stickiness (4.2.3) and leadership transfer (3.10). Drives
 * a single server directly.
 */

describe('pre-vote (dissertation §9.6)', () => {
  const careful = (options: RaftServerOptions = {}) =>
    raftServer({ log: '1 1', term: 1, ...options, parameters: { ...options.parameters, preVote: true } });

  it('the term changes only after a majority has granted its pre-vote', () => {
    const server = careful().timeOut();
    expect([server.role, server.term, server.votedFor]).toEqual(['preCandidate', 1, undefined]);
    expect(server.sentOfKind('preVote')).toMatchObject([
      { term: 2, lastLogIndex: 2, lastLogTerm: 1 },
      { to: 'server-3' },
    ]);
    server.hear('server-2', { kind: 'preVoteReply', term: 1, forTerm: 2, granted: false });
    expect([server.role, server.term]).toEqual(['preCandidate', 1]);
    server.hear('server-3', { kind: 'preVoteReply', term: 1, forTerm: 2, granted: true });
    expect([server.role, server.term, server.votedFor]).toEqual(['candidate', 2, 'server-1']);
  });

  it.each([
    ['an up-to-date log', { last: [2, 1], term: 2, granted: true }],
    ['a shorter log', { last: [1, 1], term: 2, granted: false }],
    ['an older term at the end', { last: [5, 0], term: 2, granted: false }],
    ['a term that is not new', { last: [2, 1], term: 1, granted: false }],
  ] as const)('a server answers a pre-vote request with %s, and changes no state', (_, { last, term, granted }) => {
    const server = careful().preVote('server-2', term, last);
    expect(server.last('preVoteReply')).toMatchObject({ term: 1, forTerm: term, granted });
    expect([server.term, server.votedFor, server.role]).toEqual([1, undefined, 'follower']);
  });

  it('refuses within the minimum election timeout of hearing from a leader, and grants afterwards', () => {
    const server = careful().appendEntries('server-3', 1, [2, 1]);
    server.advanceMs(149).preVote('server-2', 2, [2, 1]);
    expect(server.last('preVoteReply').granted).toBe(false);
    server.advanceMs(1).preVote('server-2', 2, [2, 1]);
    expect(server.last('preVoteReply').granted).toBe(true);
  });

  it('a leader refuses, and a pre-candidate may grant', () => {
    const leader = careful().becomeLeader().advanceMs(10_000).preVote('server-2', 3, [9, 2]);
    expect([leader.role, leader.last('preVoteReply').granted]).toEqual(['leader', false]);
    const other = careful().timeOut().preVote('server-2', 2, [2, 1]);
    expect([other.role, other.last('preVoteReply').granted]).toEqual(['preCandidate', true]);
  });

  it('adopts a newer term from a reply', () => {
    const server = careful().timeOut().hear('server-2', { kind: 'preVoteReply', term: 6, forTerm: 2, granted: false });
    expect([server.role, server.term]).toEqual(['follower', 6]);
  });

  it('replies to an older request do not count', () => {
    const server = careful().timeOut().appendEntries('server-3', 4, [2, 1]).timeOut();
    server.hear('server-2', { kind: 'preVoteReply', term: 4, forTerm: 2, granted: true });
    expect([server.role, server.term]).toEqual(['preCandidate', 4]);
  });
});

describe('stickiness (dissertation §4.2.3)', () => {
  const sticky = () => raftServer({ log: '1', term: 1, parameters: { leaderStickiness: true } });

  it('a follower ignores vote requests and their terms within the minimum election timeout of hearing from its leader', () => {
    const server = sticky().appendEntries('server-3', 1, [1, 1]).clearRecorded();
    server.advanceMs(149).requestVote('server-2', 5, [9, 4]);
    expect([server.sent, server.term]).toEqual([[], 1]);
    server.advanceMs(1).requestVote('server-2', 5, [9, 4]);
    expect([server.term, server.last('requestVoteReply').granted]).toEqual([5, true]);
  });

  it('a leader ignores them too, and learns of a stuck candidate’s term from its replies', () => {
    const leader = sticky().becomeLeader().clearRecorded().advanceMs(1_000);
    leader.requestVote('server-2', 8, [9, 7]);
    expect([leader.role, leader.term, leader.sent]).toEqual(['leader', 2, []]);
    leader.hear('server-2', {
      ...{ kind: 'appendEntriesReply', term: 8, success: false, matchIndex: 0, refusedIndex: 1 },
      ...{ hintIndex: 0, hintTerm: 0, round: 1, sentMicros: 0 },
    });
    expect([leader.role, leader.term]).toEqual(['follower', 8]);
  });

  it('a vote request for a transfer is not ignored', () => {
    const server = sticky().appendEntries('server-3', 1, [1, 1]).requestVote('server-2', 2, [1, 1], true);
    expect(server.last('requestVoteReply').granted).toBe(true);
  });

  it('a restarted server waits as if it had just heard from a leader', () => {
    const server = sticky().boot().clearRecorded().advanceMs(149).requestVote('server-2', 5, [9, 4]);
    expect(server.sent).toEqual([]);
    server.advanceMs(1).requestVote('server-2', 5, [9, 4]);
    expect(server.last('requestVoteReply').granted).toBe(true);
  });
});

describe('leadership transfer (dissertation §3.10)', () => {
  it('an up-to-date target gets TimeoutNow immediately, and does not wait for its timer', () => {
    const leader = settledLeader().command('transfer', { to: 'server-2' });
    expect(leader.last('timeoutNow', 'server-2').term).toBe(2);
    const target = plainServer({ self: 'server-2', log: '1 2', term: 2, parameters: { preVote: true } });
    target.hear('server-1', { kind: 'timeoutNow', term: 2 });
    expect([target.role, target.term]).toEqual(['candidate', 3]);
    expect(target.sentOfKind('requestVote').every(({ isTransfer }) => isTransfer)).toBe(true);
  });

  it('a lagging target is brought up to date first', () => {
    const leader = settledLeader().write(1).command('transfer', { to: 'server-3' });
    expect(leader.sentOfKind('timeoutNow')).toEqual([]);
    leader.acknowledge('server-2', 3);
    expect(leader.sentOfKind('timeoutNow')).toEqual([]);
    leader.acknowledge('server-3', 3);
    expect(leader.sentOfKind('timeoutNow').map(({ to }) => to)).toEqual(['server-3']);
  });

  it('commands are refused meanwhile, with a hint to the target', () => {
    const leader = settledLeader().command('transfer', { to: 'server-2' }).write(1);
    expect(leader.last('reply')).toMatchObject({ status: 'refused', leader: 'server-2' });
    expect(leader.log).toBe('1 2');
  });

  it('after an election timeout it gives up and serves again', () => {
    const leader = settledLeader().command('transfer', { to: 'server-2' });
    expect(leader.timers.get('transfer')).toBe(150);
    leader.timer('transfer').write(1);
    expect([leader.role, leader.log]).toEqual(['leader', '1 2 2']);
    expect(leader.factsOfKind('transferEnded')).toMatchObject([{ to: 'server-2', succeeded: false }]);
  });

  it('repeating the target does not extend the deadline; a different target replaces it', () => {
    const leader = settledLeader().write(1).command('transfer', { to: 'server-2' });
    leader.timers.delete('transfer');
    leader.command('transfer', { to: 'server-2' });
    expect(leader.timers.has('transfer')).toBe(false);
    leader.command('transfer', { to: 'server-3' });
    expect(leader.timers.has('transfer')).toBe(true);
    leader.acknowledge('server-2', 3).acknowledge('server-3', 3);
    expect(leader.sentOfKind('timeoutNow').map(({ to }) => to)).toEqual(['server-3']);
  });

  it.each(['server-1', 'server-9'])('a transfer to %s, itself or a non-member, changes nothing', (to) => {
    const leader = settledLeader().command('transfer', { to }).write(1);
    expect([leader.log, leader.leadership!.transfer]).toEqual(['1 2 2', undefined]);
  });

  it('a newer term ends the transfer', () => {
    const leader = settledLeader().command('transfer', { to: 'server-2' }).requestVote('server-2', 3, [2, 2], true);
    expect([leader.role, leader.term, leader.votedFor]).toEqual(['follower', 3, 'server-2']);
    expect(leader.timers.has('transfer')).toBe(false);
  });

  it('a non-member, or a server that gets TimeoutNow for another term, does not campaign (etcd: TransferNonMember)', () => {
    const stranger = plainServer({ self: 'server-4', term: 1, parameters: { spareServers: 1 } });
    expect(stranger.hear('server-1', { kind: 'timeoutNow', term: 1 }).role).toBe('follower');
    const old = plainServer({ self: 'server-2', term: 3 }).hear('server-1', { kind: 'timeoutNow', term: 2 });
    expect([old.role, old.term]).toEqual(['follower', 3]);
  });
});
