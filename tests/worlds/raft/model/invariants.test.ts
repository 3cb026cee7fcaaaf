import { describe, expect, it } from 'vitest';
import type { Server } from '#worlds/raft/model/protocol/index.ts';
import { RaftCheckerHarness } from '../../../support/raftCheckerHarness.ts';
import {
  disk,
  MANUAL_ELECTIONS,
  parseLogTerms,
  type RaftServer,
  raftServer,
  voters,
} from '../../../support/raftServer.ts';

/*
 * Feeds each cluster checker the violation that it should detect. The last section covers legal behaviour that it must
 * accept.
 */

const serverAt = (n: number, log = '', term?: number): RaftServer =>
  raftServer({ self: `server-${n}`, log, parameters: MANUAL_ELECTIONS, ...(term !== undefined && { term }) });

/** A server with a deliberately corrupted state. */
const lying = ({ data, disk: kept }: RaftServer, change: Partial<Server>, log?: string) => {
  const changed = { ...data, ...change };
  return {
    data: log === undefined ? changed : { ...changed, disk: { ...changed.disk, log: parseLogTerms(log) } },
    disk: kept,
  };
};

/** Three servers with the same log, led by server 1. */
function createLedCluster(log = '') {
  const watching = new RaftCheckerHarness();
  for (const n of [1, 2, 3]) watching.reportStart(n, log);
  const leader = serverAt(1, log).becomeLeader();
  watching.reportState(1, leader);
  return { watching, leader };
}

/** Server 1 leads, and all have its log and know it to be committed. */
function allCommitted() {
  const { watching, leader } = createLedCluster('1');
  const followers = [2, 3].map((n) => {
    const follower = serverAt(n, '1').appendEntries('server-1', 2, [1, 1], '2');
    watching.reportState(n, follower);
    return follower;
  });
  leader.acknowledge('server-2', 2).acknowledge('server-3', 2);
  watching.reportState(1, leader);
  for (const [k, follower] of followers.entries()) {
    watching.reportState(k + 2, follower.appendEntries('server-1', 2, [2, 2], '', 2));
  }
  expect(watching.broken).toEqual([]);
  return { watching, leader, second: followers[0]!, third: followers[1]! };
}

describe('elections', () => {
  it('electionSafety: two servers lead the same term, even at different times', () => {
    const { watching } = createLedCluster();
    watching.reportEntry('crashed', 'server-1').reportState(2, serverAt(2).becomeLeader());
    expect(watching.broken).toContain('electionSafety');
  });

  it('candidateTermIsNew: a server is elected in a term that a log already has an entry of', () => {
    const { watching } = createLedCluster();
    watching.reportState(3, serverAt(3).appendEntries('server-1', 1, [0, 0], '1'));
    expect(watching.broken).toEqual([]);
    expect(watching.reportState(2, serverAt(2).becomeLeader()).broken).toContain('candidateTermIsNew');
  });

  it('leaderCompleteness: an elected server lacks a committed entry', () => {
    const { watching } = allCommitted();
    expect(watching.reportState(3, serverAt(3, '1', 2).becomeLeader()).broken).toContain('leaderCompleteness');
  });

  it('oneVotePerTerm: a server votes twice in one term, counting its own vote', () => {
    const watching = new RaftCheckerHarness().reportState(
      2,
      raftServer({ self: 'server-2', term: 4, votedFor: 'server-1' }),
      'started',
    );
    watching.reportSent(2, 1, { kind: 'requestVoteReply', term: 4, forTerm: 4, granted: true });
    watching.reportSent(2, 1, { kind: 'requestVoteReply', term: 4, forTerm: 4, granted: true });
    expect(watching.broken).toEqual([]);
    watching.reportSent(2, 3, { kind: 'requestVote', term: 4 });
    expect(watching.broken).toContain('oneVotePerTerm');
  });

  it('rolesFollowTheRules: a follower becomes leader without being a candidate', () => {
    const watching = new RaftCheckerHarness().reportStart(1);
    watching.reportEntry('stateEntered', 'server-1', { state: 'candidate', from: 'follower' });
    watching.reportEntry('stateEntered', 'server-1', { state: 'leader', from: 'candidate' });
    expect(watching.broken).toEqual([]);
    watching.reportEntry('stateEntered', 'server-1', { state: 'leader', from: 'follower' });
    expect(watching.broken).toEqual(['rolesFollowTheRules']);
  });

  it('termsNeverFall, messagesCarryOwnTerm', () => {
    const watching = new RaftCheckerHarness().reportStart(1, '1', 5).reportState(1, serverAt(1, '1', 4));
    expect(watching.broken).toEqual(['termsNeverFall']);
    watching.reportSent(1, 2, { kind: 'appendEntries', term: 6 });
    expect(watching.broken).toEqual(['messagesCarryOwnTerm', 'termsNeverFall']);
  });
});

describe('logs', () => {
  it('logMatching: the same entry has different predecessors', () => {
    const watching = new RaftCheckerHarness().reportStart(1, '1 2 3').reportStart(2, '1 1 3');
    expect(watching.broken).toEqual(['logMatching']);
  });

  it('logMatching: the same index and term have different contents', () => {
    const watching = new RaftCheckerHarness().reportStart(1, '1 2');
    const other = serverAt(2).data;
    const log = parseLogTerms('1');
    const entry = { index: 2, term: 2, kind: 'configuration' as const, configuration: voters(1) };
    const withOther = { ...log, lastIndex: 2, lastTerm: 2, entries: log.entries.append(entry) };
    const kept = disk('', { currentTerm: 2, log: withOther });
    expect(watching.reportState(2, { data: { ...other, disk: kept }, disk: kept }, 'started').broken).toEqual([
      'logMatching',
    ]);
  });

  it('leaderAppendOnly: a leader deletes an entry of its own', () => {
    const { watching, leader } = createLedCluster('1 1');
    expect(watching.reportState(1, lying(leader, {}, '1')).broken).toEqual(['leaderAppendOnly']);
  });

  it('leaderOwnsItsTerm: a follower has an entry that no leader of its term has written', () => {
    const { watching } = createLedCluster();
    const follower = serverAt(2).appendEntries('server-3', 4, [0, 0], '4');
    expect(watching.reportState(2, follower).broken).toEqual(['leaderOwnsItsTerm']);
  });

  it('termsInLogRise: an older term follows a newer one, or an entry is newer than the server’s term', () => {
    expect(new RaftCheckerHarness().reportStart(1, '1 3 2', 3).broken).toEqual(['termsInLogRise']);
    const watching = new RaftCheckerHarness().reportState(1, lying(serverAt(1, '', 1), {}, '1 2'), 'started');
    expect(watching.broken).toEqual(['termsInLogRise']);
  });

  it('matchIndexIsTrue: the leader overestimates a follower’s log', () => {
    const { watching, leader } = createLedCluster('1');
    const follower = serverAt(2, '1').appendEntries('server-1', 2, [1, 1]);
    watching.reportState(2, follower).reportReply(2, 1, leader.acknowledge('server-2', 1));
    expect(watching.broken).toEqual([]);
    expect(watching.reportReply(2, 1, leader.acknowledge('server-2', 2)).broken).toContain('matchIndexIsTrue');
  });

  it('matchIndexNeverFalls: matchIndex decreases, or nextIndex is not above it', () => {
    for (const lie of [
      { matchIndex: 0, nextIndex: 2 },
      { matchIndex: 1, nextIndex: 1 },
    ]) {
      const { watching, leader } = createLedCluster('1');
      watching.reportReply(2, 1, leader.acknowledge('server-2', 1));
      const { leadership } = leader.data;
      const known = leadership!.progress;
      const progress = known.set('server-2', { ...known.get('server-2')!, ...lie });
      watching.reportReply(2, 1, lying(leader, { leadership: { ...leadership!, progress } }));
      expect(watching.broken).toEqual(['matchIndexNeverFalls']);
    }
  });
});

describe('commitment', () => {
  it('leaderCommitsOwnTermOnly: a leader counts copies of an entry of an older term', () => {
    const { watching, leader } = createLedCluster('1');
    expect(watching.reportState(1, lying(leader, { commitIndex: 1, lastApplied: 1 })).broken).toEqual([
      'leaderCommitsOwnTermOnly',
    ]);
  });

  it('committedIsOnAQuorum: a committed entry is only on the leader’s disk', () => {
    const { watching, leader } = createLedCluster('1');
    expect(watching.reportState(1, lying(leader, { commitIndex: 2, lastApplied: 2 })).broken).toEqual([
      'committedIsOnAQuorum',
    ]);
  });

  it('committedIsOnAQuorum: a follower has the entry only in memory', () => {
    const { watching, leader } = createLedCluster('1');
    const follower = serverAt(2, '1').appendEntries('server-1', 2, [1, 1], '2');
    watching.reportState(2, { data: follower.data, disk: disk('1', { currentTerm: 2 }) });
    leader.acknowledge('server-2', 2);
    expect(watching.reportState(1, leader).broken).toEqual(['committedIsOnAQuorum']);
  });

  it('stateMachineSafety: two servers apply different entries at one index', () => {
    const { watching } = allCommitted();
    watching.reportStart(3, '1 3').reportState(3, lying(serverAt(3, '1 3'), { commitIndex: 2, lastApplied: 2 }));
    expect(watching.broken).toContain('stateMachineSafety');
  });

  it('committedNeverRewritten: a committed entry is deleted from a log', () => {
    const { watching, second } = allCommitted();
    expect(watching.reportState(2, lying(second, {}, '1')).broken).toContain('committedNeverRewritten');
  });

  it('commitNeverFalls, appliedInOrder', () => {
    const { watching, second, third } = allCommitted();
    expect(watching.reportState(2, lying(second, { commitIndex: 1 })).broken).toEqual([
      'appliedInOrder',
      'commitNeverFalls',
    ]);
    const other = allCommitted().watching;
    expect(other.reportState(3, lying(third, { commitIndex: 9 })).broken).toEqual(['appliedInOrder']);
  });
});

describe('disks', () => {
  it('diskReturnsWhatWasAcknowledged: a vote or entry is acknowledged before it is persisted', () => {
    const voter = raftServer({ self: 'server-2', term: 3, votedFor: 'server-1' });
    const watching = new RaftCheckerHarness().reportState(
      2,
      { data: voter.data, disk: disk('', { currentTerm: 3 }) },
      'started',
    );
    watching.reportSent(2, 1, { kind: 'requestVoteReply', term: 3, forTerm: 3, granted: true });
    expect(watching.broken).toEqual(['diskReturnsWhatWasAcknowledged']);
    const writer = new RaftCheckerHarness().reportState(
      2,
      { data: serverAt(2, '1 1').data, disk: disk('1') },
      'started',
    );
    writer.reportSent(2, 1, { kind: 'appendEntriesReply', success: true, term: 1, matchIndex: 1 });
    expect(writer.broken).toEqual([]);
    writer.reportSent(2, 1, { kind: 'appendEntriesReply', success: true, term: 1, matchIndex: 2 });
    expect(writer.broken).toEqual(['diskReturnsWhatWasAcknowledged']);
  });

  it.each([
    ['its term', serverAt(2, '1 1', 2)],
    ['its vote', serverAt(2, '1 1', 3)],
    ['an entry', raftServer({ self: 'server-2', log: '1', term: 3, votedFor: 'server-1' })],
  ])('diskReturnsWhatWasAcknowledged: a server restarts without %s', (_, back) => {
    const before = raftServer({ self: 'server-2', log: '1 1', term: 3, votedFor: 'server-1' });
    const watching = new RaftCheckerHarness().reportState(2, before, 'started');
    watching.reportSent(2, 1, { kind: 'requestVoteReply', term: 3, forTerm: 3, granted: true });
    watching.reportSent(2, 1, { kind: 'appendEntriesReply', success: true, term: 3, matchIndex: 2 });
    watching.reportEntry('crashed', 'server-2').reportState(2, before, 'restarted');
    expect(watching.broken).toEqual([]);
    watching.reportEntry('crashed', 'server-2').reportState(2, back, 'restarted');
    expect(watching.broken).toEqual(['diskReturnsWhatWasAcknowledged']);
  });
});

describe('membership', () => {
  it('oneChangeAtATime: a second change while the first is pending, or one before the term’s first commit', () => {
    const parameters = { ...MANUAL_ELECTIONS, membershipMode: 'single', learnersFirst: false };
    const leader = raftServer({
      log: '1',
      term: 1,
      parameters: { ...parameters, changesAfterOwnCommit: false },
    }).becomeLeader();
    const early = new RaftCheckerHarness().reportStart(1, '1').reportState(1, leader);
    early.reportState(1, leader.command('addServer', { server: 'server-4' }));
    expect(early.broken).toEqual(['oneChangeAtATime']);
    const patient = raftServer({ log: '1', term: 1, parameters }).becomeLeader();
    const watching = new RaftCheckerHarness().reportStart(1, '1').reportState(1, patient);
    for (const n of [2, 3]) watching.reportState(n, serverAt(n, '1').appendEntries('server-1', 2, [1, 1], '2'));
    watching.reportState(1, patient.acknowledge('server-2', 2).acknowledge('server-3', 2));
    watching.reportState(1, patient.command('addServer', { server: 'server-4' }));
    expect(watching.broken).toEqual([]);
    const second = { ...patient.data, configurationIndex: 4, disk: { ...patient.data.disk } };
    const { log } = second.disk;
    const entry = { index: 4, term: 2, kind: 'configuration' as const, configuration: voters(1, 2) };
    second.disk.log = { ...log, lastIndex: 4, entries: log.entries.append(entry) };
    expect(watching.reportState(1, { data: second, disk: patient.disk }).broken).toEqual(['oneChangeAtATime']);
  });
});

describe('replies to clients', () => {
  const told = { status: 'ok', result: { position: 9, isDuplicate: false } };

  it('noAcknowledgedJobLost: an uncommitted job is acknowledged', () => {
    const watching = allCommitted().watching.reportEntry('operationReturned', 'client-1', told);
    expect(watching.broken).toEqual(['noAcknowledgedJobLost']);
  });

  const submit = { op: 'submit', jobId: 5 } as const;
  /** A single-server cluster that accepts every request. */
  const alone = () => raftServer({ parameters: { ...MANUAL_ELECTIONS, servers: 1 } }).becomeLeader();

  it('eachJobTakesEffectOnce: one job is completed twice, as two jobs', () => {
    const leader = alone();
    const watching = new RaftCheckerHarness().reportStart(1).reportState(1, leader);
    for (const [number, operation] of [submit, submit, { op: 'receive' }, { op: 'receive' }].entries()) {
      watching.reportState(1, leader.request(operation as never, number));
    }
    watching.reportState(1, leader.request({ op: 'complete', position: 2, receipt: 4 }, 5));
    expect(watching.broken).not.toContain('eachJobTakesEffectOnce');
    watching.reportState(1, leader.request({ op: 'complete', position: 3, receipt: 5 }, 6));
    expect(watching.broken).toContain('eachJobTakesEffectOnce');
  });

  it('exactlyOnceInSession: a command is logged twice without its session', () => {
    const leader = alone();
    const watching = new RaftCheckerHarness().reportStart(1).reportState(1, leader);
    watching.reportState(1, leader.request(submit, 1));
    expect(watching.broken).toEqual([]);
    expect(watching.reportState(1, leader.request(submit, 1)).broken).toEqual(['exactlyOnceInSession']);
  });
});

describe('legal behaviour that is not a violation', () => {
  it('an old leader lacks an even older entry that a newer leader has committed', () => {
    // Keyed by the entry's own term, Leader Completeness would report a violation here.
    const watching = new RaftCheckerHarness();
    for (const n of [1, 2, 3]) watching.reportStart(n);
    const first = serverAt(1).becomeLeader();
    watching.reportState(1, first);
    const third = raftServer({ self: 'server-3', term: 1, parameters: MANUAL_ELECTIONS }).becomeLeader();
    watching.reportState(3, third);
    const again = serverAt(1, '1', 2).becomeLeader();
    watching.reportState(1, serverAt(1, '1', 2), 'restarted').reportState(1, again);
    const second = raftServer({ self: 'server-2', parameters: MANUAL_ELECTIONS }).appendEntries(
      'server-1',
      3,
      [0, 0],
      '1 3',
    );
    watching.reportState(2, second).reportState(1, again.acknowledge('server-2', 2));
    expect(again.commitIndex).toBe(2);
    expect(third.role).toBe('leader');
    expect(watching.broken).toEqual([]);
  });

  it('a removed server rejoins in the same term, and the leader starts from zero with it', () => {
    const parameters = { ...MANUAL_ELECTIONS, membershipMode: 'single', learnersFirst: false };
    const leader = raftServer({ log: '1', term: 1, parameters }).becomeLeader();
    const watching = new RaftCheckerHarness().reportStart(1, '1').reportStart(3, '1').reportState(1, leader);
    const follower = serverAt(2, '1').appendEntries('server-1', 2, [1, 1], '2');
    watching.reportStart(2, '1').reportState(2, follower).reportReply(2, 1, leader.acknowledge('server-2', 2));
    watching.reportState(1, leader.command('removeServer', { server: 'server-3' }));
    watching
      .reportState(2, follower.appendEntries('server-1', 2, [2, 2], '2'))
      .reportReply(2, 1, leader.acknowledge('server-2', 3));
    // Server 2 leaves, rejoins, and replies before it has any entries.
    watching.reportState(1, leader.command('addServer', { server: 'server-3' }));
    watching
      .reportState(2, follower.appendEntries('server-1', 2, [3, 2], '2'))
      .reportReply(2, 1, leader.acknowledge('server-2', 4));
    watching.reportState(1, leader.command('removeServer', { server: 'server-2' }));
    watching.reportState(3, serverAt(3, '1').appendEntries('server-1', 2, [1, 1], '2 2 2 2'));
    watching.reportReply(3, 1, leader.acknowledge('server-3', 5));
    watching.reportState(1, leader.command('addServer', { server: 'server-2' }));
    watching.reportReply(2, 1, leader.acknowledge('server-2', 0));
    expect(watching.broken.filter((id) => id === 'matchIndexNeverFalls')).toEqual([]);
    expect(leader.leadership!.progress.get('server-2')?.matchIndex).toBe(0);
  });

  it('a reply is sent after its entry was legitimately overwritten in memory', () => {
    const watching = new RaftCheckerHarness().reportStart(2, '1 1', 1);
    const now = serverAt(2, '1 1').appendEntries('server-3', 3, [1, 1], '3');
    watching.reportState(2, { data: now.data, disk: disk('1 1', { currentTerm: 1 }) });
    watching.reportSent(2, 1, { kind: 'appendEntriesReply', success: true, term: 1, matchIndex: 2 });
    expect(watching.broken).not.toContain('diskReturnsWhatWasAcknowledged');
  });

  it('the commit index is lower after a crash and restart', () => {
    const { watching, second } = allCommitted();
    watching.reportEntry('crashed', 'server-2').reportState(2, second.boot(), 'restarted');
    expect(second.commitIndex).toBe(0);
    expect(watching.broken).toEqual([]);
  });
});
