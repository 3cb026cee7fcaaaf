import { describe, expect, it } from 'vitest';
import { plainServer, settledLeader } from '../../../../support/raftServer.ts';

/*
 * What a leader does during its own disk writes, and what blocks when a disk hangs. Drives a single server directly.
 */

const entriesTo = (leader: ReturnType<typeof settledLeader>) =>
  leader.sentOfKind('appendEntries', 'server-2').flatMap(({ entries }) => entries.map(({ index }) => index));

describe('a disk that hangs', () => {
  it('completes no write until it recovers, and then all of them in order', () => {
    const voter = plainServer({ log: '1', term: 1 }).command('hangDisk').requestVote('server-2', 2, [1, 1]);
    voter.appendEntries('server-2', 2, [1, 1], '2');
    expect([voter.sent, voter.disk?.currentTerm]).toEqual([[], 1]);
    voter.command('freeDisk');
    expect([voter.log, voter.disk?.votedFor]).toEqual(['1 2', 'server-2']);
    expect(voter.sent.map(({ message }) => message.kind)).toEqual(['requestVoteReply', 'appendEntriesReply']);
  });

  it('recovers after the given time, or after a crash', () => {
    const server = plainServer({ log: '1', term: 1 }).command('hangDisk', { forMs: 50 as never });
    expect(server.timers.get('disk')).toBe(50);
    expect(server.timer('disk').requestVote('server-2', 2, [1, 1]).votedFor).toBe('server-2');
    expect(server.command('hangDisk').boot().data.heldWrites).toBeUndefined();
  });

  it('everything: followers get new entries, and commit them without the leader’s disk', () => {
    const leader = settledLeader().command('hangDisk').clearRecorded().write(1);
    expect(entriesTo(leader)).toEqual([3]);
    expect(leader.acknowledge('server-2', 3).acknowledge('server-3', 3).commitIndex).toBe(3);
  });

  it('heartbeats: followers get heartbeats, but new entries only once they are on the leader’s disk', () => {
    const leader = settledLeader({ duringDiskWrites: 'heartbeats' }).acknowledge('server-2', 2).command('hangDisk');
    leader.clearRecorded().write(1).timer('heartbeat');
    expect([leader.sentOfKind('appendEntries', 'server-2').length, entriesTo(leader)]).toEqual([1, []]);
    expect(entriesTo(leader.command('freeDisk'))).toEqual([3]);
  });

  it('nothing: no message is sent until the write completes, and then one heartbeat', () => {
    const leader = settledLeader({ duringDiskWrites: 'nothing' }).acknowledge('server-2', 2).command('hangDisk');
    leader.write(1).clearRecorded().timer('heartbeat').timer('heartbeat').timer('heartbeat');
    expect(leader.sent).toEqual([]);
    expect(leader.command('freeDisk').sentOfKind('appendEntries', 'server-2')).toHaveLength(1);
  });
});
