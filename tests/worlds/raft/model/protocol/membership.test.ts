import { describe, expect, it } from 'vitest';
import { append, type Configuration, EMPTY_LOG, entryAt } from '#worlds/raft/model/protocol/index.ts';
import { disk, parseEntryTerms, plainServer, settledLeader, voters } from '../../../../support/raftServer.ts';

/*
 * Membership changes (dissertation §4): single-server or joint, with or without learners. Drives a single server
 * directly.
 */

describe('membership (dissertation §4)', () => {
  const single = { membershipMode: 'single', learnersFirst: false };
  const joint = { membershipMode: 'joint', learnersFirst: false };
  const withServers = (...numbers: number[]): Configuration => voters(...numbers);

  it('a new configuration takes effect as soon as it is in the log, on the leader and on a follower', () => {
    const leader = settledLeader(single).command('addServer', { server: 'server-4' });
    expect(leader.data.configuration).toEqual(withServers(1, 2, 3, 4));
    expect(leader.sentOfKind('appendEntries').map(({ to }) => to)).toContain('server-4');
    const follower = plainServer({ self: 'server-2', log: '1 2', term: 2 });
    for (const message of leader.sentOfKind('appendEntries', 'server-2')) follower.hear('server-1', message);
    expect([follower.data.configuration, follower.commitIndex]).toEqual([withServers(1, 2, 3, 4), 2]);
  });

  it('it is committed by a majority of the new configuration: three of four', () => {
    const leader = settledLeader(single).command('addServer', { server: 'server-4' }).acknowledge('server-4', 3);
    expect(leader.commitIndex).toBe(2);
    leader.acknowledge('server-2', 3);
    expect(leader.commitIndex).toBe(3);
  });

  it('reverts to the previous configuration if an uncommitted one is overwritten', () => {
    const leader = settledLeader(single).command('addServer', { server: 'server-4' });
    leader.appendEntries('server-2', 3, [2, 2], '3');
    expect([leader.log, leader.data.configuration]).toEqual(['1 2 3', withServers(1, 2, 3)]);
  });

  it('one change at a time (etcd: StepIgnoreConfig)', () => {
    const leader = settledLeader({ ...single, spareServers: 2 }).command('addServer', { server: 'server-4' });
    leader.command('addServer', { server: 'server-5' });
    expect(leader.factsOfKind('changeRefused')).toHaveLength(1);
    leader.acknowledge('server-2', 3).acknowledge('server-3', 3).command('addServer', { server: 'server-5' });
    expect(leader.data.configuration).toEqual(withServers(1, 2, 3, 4, 5));
  });

  it('a new leader counts an uncommitted change that it has inherited (etcd: NewLeaderPendingConfig)', () => {
    const leader = settledLeader(single).command('addServer', { server: 'server-4' });
    const next = plainServer({ self: 'server-2', log: '1 2', term: 2, parameters: single });
    for (const message of leader.sentOfKind('appendEntries', 'server-2')) next.hear('server-1', message);
    next.becomeLeader().command('removeServer', { server: 'server-3' });
    expect(next.factsOfKind('changeRefused')).toHaveLength(1);
    expect(next.data.configuration).toEqual(withServers(1, 2, 3, 4));
    next.acknowledge('server-3', 4).acknowledge('server-4', 4).command('removeServer', { server: 'server-3' });
    expect(next.data.configuration).toEqual(withServers(1, 2, 4));
  });

  it('no change before an entry of the leader’s own term is committed (Ongaro 2015)', () => {
    const leader = plainServer({ log: '1', term: 1, parameters: single }).becomeLeader();
    leader.acknowledge('server-2', 1).command('addServer', { server: 'server-4' });
    expect([leader.log, leader.factsOfKind('changeRefused').length]).toEqual(['1 2', 1]);
    leader.acknowledge('server-2', 2).command('addServer', { server: 'server-4' });
    expect(leader.log).toBe('1 2 2');
  });

  it('joint consensus needs both majorities, and then only the new one', () => {
    const leader = settledLeader(joint).command('addServer', { server: 'server-4' });
    expect(leader.data.configuration).toEqual({ ...withServers(1, 2, 3, 4), outgoing: withServers(1, 2, 3).voters });
    leader.acknowledge('server-4', 3);
    expect(leader.commitIndex).toBe(2);
    leader.acknowledge('server-2', 3);
    expect(leader.commitIndex).toBe(3);
    expect([leader.log, leader.data.configuration]).toEqual(['1 2 2 2', withServers(1, 2, 3, 4)]);
  });

  it('proposals during joint consensus do not make it leave twice (etcd regression)', () => {
    const leader = settledLeader(joint).command('addServer', { server: 'server-4' }).write(1).write(2);
    for (const peer of ['server-2', 'server-3', 'server-4']) leader.acknowledge(peer, 5);
    for (const peer of ['server-2', 'server-3', 'server-4']) leader.acknowledge(peer, 6);
    expect([leader.log, leader.commitIndex]).toEqual(['1 2 2 2 2 2', 6]);
    leader.write(3);
    for (const peer of ['server-2', 'server-3', 'server-4']) leader.acknowledge(peer, 7);
    expect(leader.log).toBe('1 2 2 2 2 2 2');
  });

  it('a new leader completes an inherited joint configuration', () => {
    const leader = settledLeader(joint).command('addServer', { server: 'server-4' });
    const next = plainServer({ self: 'server-2', log: '1 2', term: 2, parameters: joint });
    for (const message of leader.sentOfKind('appendEntries', 'server-2')) next.hear('server-1', message);
    next.becomeLeader().acknowledge('server-3', 4);
    expect(next.data.configuration.outgoing).toBeDefined();
    next.acknowledge('server-4', 4);
    expect(next.data.configuration).toEqual(withServers(1, 2, 3, 4));
  });

  it('a learner gets the log, has no vote, and is promoted after a round shorter than an election timeout', () => {
    const leader = settledLeader({ membershipMode: 'single' }).command('addServer', { server: 'server-4' });
    expect(leader.data.configuration).toMatchObject({ learners: ['server-4'], voters: withServers(1, 2, 3).voters });
    leader.acknowledge('server-4', 3);
    expect(leader.commitIndex).toBe(2);
    leader.acknowledge('server-2', 3);
    expect([leader.commitIndex, leader.leadership!.catchUps[0]?.round]).toEqual([3, 1]);
    // The first round takes too long, the second does not.
    leader.advanceMs(150).acknowledge('server-4', 3);
    expect(leader.leadership!.catchUps[0]?.round).toBe(2);
    leader.advanceMs(149).acknowledge('server-4', 3);
    expect(leader.data.configuration).toEqual(withServers(1, 2, 3, 4));
  });

  it('others don’t wait for a learner that has not caught up in ten rounds; it is promoted once it has', () => {
    const leader = settledLeader({ membershipMode: 'single' }).command('addServer', { server: 'server-4' });
    leader.acknowledge('server-2', 3);
    for (let round = 1; round <= 12; round++) {
      leader.write(round).advanceMs(200).acknowledge('server-4', leader.data.disk.log.lastIndex);
    }
    expect(leader.factsOfKind('learnerGivenUp')).toMatchObject([{ server: 'server-4', because: 'tooSlow' }]);
    expect(leader.data.configuration.learners).toEqual(['server-4']);
    leader.acknowledge('server-2', leader.data.disk.log.lastIndex).command('removeServer', { server: 'server-3' });
    expect([leader.factsOfKind('changeRefused'), leader.data.configuration]).toMatchObject([
      [],
      { voters: ['server-1', 'server-2'] },
    ]);
    leader.acknowledge('server-2', leader.data.disk.log.lastIndex);
    leader.advanceMs(1).acknowledge('server-4', leader.data.disk.log.lastIndex);
    expect(leader.data.configuration).toEqual(withServers(1, 2, 4));
  });

  it('others don’t wait for a learner that has been silent for an election timeout (dissertation §4.2.1)', () => {
    const leader = settledLeader({ membershipMode: 'single', spareServers: 2 });
    leader.command('addServer', { server: 'server-4' }).acknowledge('server-2', 3);
    leader.advanceMs(149).timer('quorum').command('addServer', { server: 'server-5' });
    expect(leader.factsOfKind('changeRefused')).toHaveLength(1);
    leader.advanceMs(1).timer('quorum').command('addServer', { server: 'server-5' });
    expect(leader.factsOfKind('learnerGivenUp')).toMatchObject([{ server: 'server-4', because: 'silent' }]);
    expect(leader.data.configuration.learners).toEqual(['server-4', 'server-5']);
    // The other learner is promoted, and so is this one once it is back.
    leader.acknowledge('server-2', 4).acknowledge('server-5', 4).acknowledge('server-2', 5);
    expect(leader.data.configuration).toMatchObject({ ...withServers(1, 2, 3, 5), learners: ['server-4'] });
    leader.acknowledge('server-3', 5).acknowledge('server-4', 5).acknowledge('server-4', 5);
    expect(leader.data.configuration).toEqual(withServers(1, 2, 3, 5, 4));
  });

  it('a learner can be removed while it still catches up', () => {
    const leader = settledLeader({ membershipMode: 'single' }).command('addServer', { server: 'server-4' });
    leader.acknowledge('server-2', 3).command('removeServer', { server: 'server-4' });
    expect([leader.factsOfKind('changeRefused'), leader.data.configuration]).toEqual([[], withServers(1, 2, 3)]);
  });

  it('a learner that catches up during a leadership transfer is promoted afterwards', () => {
    const leader = settledLeader({ membershipMode: 'single' }).command('addServer', { server: 'server-4' });
    leader.acknowledge('server-2', 3).command('transfer', { to: 'server-3' }).acknowledge('server-4', 3);
    expect(leader.data.configuration.learners).toEqual(['server-4']);
    leader.timer('transfer').acknowledge('server-4', 3);
    expect(leader.data.configuration).toEqual(withServers(1, 2, 3, 4));
  });

  it('a learner never asks for votes, and neither does one that is being removed', () => {
    const leader = settledLeader({ membershipMode: 'single' }).command('addServer', { server: 'server-4' });
    const learner = plainServer({ self: 'server-4', parameters: { spareServers: 1 } });
    const { entries } = leader.last('appendEntries', 'server-2');
    const more = { term: 2, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0, round: 1, sentMicros: 0 };
    const hear = (all: typeof entries) => learner.hear('server-1', { kind: 'appendEntries', ...more, entries: all });
    const before = [1, 2].map((index) => entryAt(leader.data.disk.log, index)!);
    expect(hear([...before, ...entries]).timeOut().role).toBe('follower');
    leader.acknowledge('server-2', 3).command('removeServer', { server: 'server-4' });
    hear([1, 2, 3, 4].map((index) => entryAt(leader.data.disk.log, index)!));
    expect(learner.data.configuration).toEqual(withServers(1, 2, 3));
    expect(learner.timeOut().role).toBe('follower');
  });

  it('a removed leader completes the change without counting itself, then steps down (dissertation §4.2.2)', () => {
    const leader = settledLeader(single).command('removeServer', { server: 'server-1' }).acknowledge('server-2', 3);
    expect([leader.commitIndex, leader.role]).toEqual([2, 'leader']);
    leader.acknowledge('server-3', 3);
    expect([leader.commitIndex, leader.role]).toEqual([3, 'follower']);
    expect(leader.factsOfKind('steppedDown')).toMatchObject([{ because: 'removed' }]);
    expect(leader.timeOut().role).toBe('follower');
  });

  it('a removed server still campaigns until it knows that the change is committed (dissertation §4.2.2)', () => {
    const leader = settledLeader(single).command('removeServer', { server: 'server-2' });
    const removed = plainServer({ self: 'server-2', log: '1 2', term: 2 });
    removed.hear('server-1', {
      ...{ kind: 'appendEntries', term: 2, prevLogIndex: 2, prevLogTerm: 2, leaderCommit: 2, round: 1, sentMicros: 0 },
      entries: leader.last('appendEntries', 'server-3').entries,
    });
    expect(removed.data.configuration).toEqual(withServers(1, 3));
    removed.timeOut();
    expect(removed.role).toBe('candidate');
    // It counts the votes of the others alone.
    expect(removed.vote('server-1', true).role).toBe('candidate');
    expect(removed.vote('server-3', true).role).toBe('leader');
  });

  it('of two, one is removed while a command waits: the change needs both, the command one (etcd: CommitAfterRemoveNode)', () => {
    const leader = settledLeader({ ...joint, servers: 2 });
    leader.command('removeServer', { server: 'server-2' }).write(8);
    expect(leader.commitIndex).toBe(2);
    leader.acknowledge('server-2', 3);
    expect([leader.data.configuration, leader.commitIndex]).toEqual([withServers(1), 5]);
    expect(leader.last('reply')).toMatchObject({ number: 8, status: 'ok' });
  });

  it('refuses to remove the last voter or a non-member, or to add a member', () => {
    const alone = plainServer({ parameters: { ...single, servers: 1 } }).becomeLeader();
    alone.command('removeServer', { server: 'server-1' });
    expect(alone.data.configuration).toEqual(withServers(1));
    const leader = settledLeader(single).command('removeServer', { server: 'server-7' });
    leader.command('addServer', { server: 'server-3' });
    expect(leader.factsOfKind('changeRefused')).toHaveLength(2);
    expect(leader.log).toBe('1 2');
  });

  it('a server votes for an unknown candidate, even if it considers itself a learner (dissertation §4.1)', () => {
    const server = plainServer({ log: '1', term: 1 }).requestVote('server-9', 2, [1, 1]);
    expect(server.last('requestVoteReply').granted).toBe(true);
    const stranger = plainServer({ self: 'server-4', parameters: { spareServers: 1 } }).requestVote(
      'server-2',
      1,
      [2, 1],
    );
    expect(stranger.last('requestVoteReply').granted).toBe(true);
  });

  it('a server that belongs to no cluster never campaigns', () => {
    const stranger = plainServer({ self: 'server-4', parameters: { spareServers: 1 } }).timeOut();
    expect([stranger.role, stranger.sent, stranger.timers.has('election')]).toEqual(['follower', [], true]);
  });
});

it('a restarted server finds the latest configuration anywhere in a long log', () => {
  for (const place of [1, 31, 32, 33, 64, 70, 99]) {
    const entries = parseEntryTerms(Array.from({ length: 100 }, () => 1).join(' ')).map((entry) =>
      entry.index === place || entry.index === 1
        ? { ...entry, kind: 'configuration' as const, configuration: voters(1, 2, entry.index + 2) }
        : entry,
    );
    const server = plainServer({ disk: disk('', { currentTerm: 1, log: entries.reduce(append, EMPTY_LOG) }) });
    expect(server.data.configuration).toEqual(voters(1, 2, place + 2));
    expect(server.data.configurationIndex).toBe(place);
  }
});
