import { describe, expect, it } from 'vitest';
import { SmallMap } from '#engine/simulation/kernel/smallMap.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { advanceCommit } from '#worlds/raft/model/protocol/commitment.ts';
import { createOutput } from '#worlds/raft/model/protocol/output.ts';
import { createProgress } from '#worlds/raft/model/protocol/replication.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';
import { createManualRaftNetwork, toServerAddress } from '../../../../support/manualRaftNetwork.ts';
import { parseLogTerms, raftServer, voters } from '../../../../support/raftServer.ts';

/*
 * Several servers with manual message delivery, modelled on the election and replication tests of known
 * implementations. The test starts every election. Pre-vote, check quorum and stickiness are off unless stated
 * otherwise.
 */

/** No no-op entry at the start of a term, as in the paper's figures. */
const BARE = { noOpAtTermStart: false };

describe('the commit index of a leader (paper 5.4.2)', () => {
  it.each([
    // The leader is the first in `matched`.
    { matched: [1], terms: '1', currentTerm: 1, committed: 1 },
    { matched: [1], terms: '1', currentTerm: 2, committed: 0 },
    { matched: [2], terms: '1 2', currentTerm: 2, committed: 2 },
    { matched: [1], terms: '2', currentTerm: 2, committed: 1 },
    { matched: [2, 1, 1], terms: '1 2', currentTerm: 1, committed: 1 },
    { matched: [2, 1, 1], terms: '1 1', currentTerm: 2, committed: 0 },
    { matched: [2, 1, 2], terms: '1 2', currentTerm: 2, committed: 2 },
    { matched: [2, 1, 2], terms: '1 1', currentTerm: 2, committed: 0 },
    { matched: [2, 1, 1, 1], terms: '1 2', currentTerm: 1, committed: 1 },
    { matched: [2, 1, 1, 1], terms: '1 1', currentTerm: 2, committed: 0 },
    { matched: [2, 1, 1, 2], terms: '1 2', currentTerm: 1, committed: 1 },
    { matched: [2, 1, 1, 2], terms: '1 1', currentTerm: 2, committed: 0 },
    { matched: [2, 1, 2, 2], terms: '1 2', currentTerm: 2, committed: 2 },
    { matched: [2, 1, 2, 2], terms: '1 1', currentTerm: 2, committed: 0 },
  ])(
    'match indexes $matched, log $terms, term $currentTerm: commits $committed',
    ({ matched, terms, currentTerm, committed }) => {
      const [own, ...others] = matched;
      const progress = new SmallMap(
        others.map((_, k) => toServerAddress(k + 2)),
        others.map((matchIndex) => ({ ...createProgress(0), matchIndex, nextIndex: matchIndex + 1 })),
      );
      const leader = raftServer().becomeLeader();
      const parameters = { ...getDefaultParameters(replicatedQueue), servers: matched.length };
      const server = {
        ...leader.data,
        disk: { ...leader.data.disk, log: parseLogTerms(terms), currentTerm },
        commitIndex: 0,
        lastApplied: 0,
        configuration: voters(...matched.map((_, k) => k + 1)),
        leadership: { ...leader.leadership!, durableIndex: own!, progress, firstIndexOfTerm: 99 },
      };
      const env = { address: 'server-1', nowMicros: 0, parameters, random: () => 0, fate: () => 0 } as never;
      expect(advanceCommit(server, env, createOutput()).commitIndex).toBe(committed);
    },
  );
});

describe('AppendEntries at a follower with [1 2] in term 2', () => {
  it.each([
    { prevTerm: 3, prevIndex: 2, leaderCommit: 3, entries: '', lastIndex: 2, commitIndex: 0, success: false },
    { prevTerm: 3, prevIndex: 3, leaderCommit: 3, entries: '', lastIndex: 2, commitIndex: 0, success: false },
    { prevTerm: 1, prevIndex: 1, leaderCommit: 1, entries: '', lastIndex: 2, commitIndex: 1, success: true },
    { prevTerm: 0, prevIndex: 0, leaderCommit: 1, entries: '2', lastIndex: 1, commitIndex: 1, success: true },
    { prevTerm: 2, prevIndex: 2, leaderCommit: 3, entries: '2 2', lastIndex: 4, commitIndex: 3, success: true },
    { prevTerm: 2, prevIndex: 2, leaderCommit: 4, entries: '2', lastIndex: 3, commitIndex: 3, success: true },
    { prevTerm: 1, prevIndex: 1, leaderCommit: 4, entries: '2', lastIndex: 2, commitIndex: 2, success: true },
    { prevTerm: 1, prevIndex: 1, leaderCommit: 3, entries: '', lastIndex: 2, commitIndex: 1, success: true },
    { prevTerm: 1, prevIndex: 1, leaderCommit: 3, entries: '2', lastIndex: 2, commitIndex: 2, success: true },
    { prevTerm: 2, prevIndex: 2, leaderCommit: 3, entries: '', lastIndex: 2, commitIndex: 2, success: true },
    { prevTerm: 2, prevIndex: 2, leaderCommit: 4, entries: '', lastIndex: 2, commitIndex: 2, success: true },
  ])(
    'after term $prevTerm at index $prevIndex, leader commit $leaderCommit, entries $entries: last index $lastIndex, commit index $commitIndex, success $success',
    ({ prevTerm, prevIndex, leaderCommit, entries, lastIndex, commitIndex, success }) => {
      const server = raftServer({ log: '1 2', term: 2 });
      server.appendEntries('server-2', 2, [prevIndex, prevTerm], entries, leaderCommit);
      expect([server.data.disk.log.lastIndex, server.commitIndex]).toEqual([lastIndex, commitIndex]);
      expect(server.last('appendEntriesReply').success).toBe(success);
    },
  );
});

describe('votes and pre-votes', () => {
  const cases = [
    ...[0, 1, 2, 3].flatMap((index) => [0, 1].map((term) => ({ index, term, votedFor: undefined, granted: false }))),
    ...[0, 1].map((index) => ({ index, term: 2, votedFor: undefined, granted: false })),
    ...[2, 3].map((index) => ({ index, term: 2, votedFor: undefined, granted: true })),
    ...[0, 1, 2, 3].map((index) => ({ index, term: 3, votedFor: undefined, granted: true })),
    { index: 3, term: 2, votedFor: 2, granted: true },
    { index: 3, term: 2, votedFor: 3, granted: false },
  ];
  it.each(cases)(
    'a voter with [2 2] is asked with index $index of term $term, having voted for $votedFor: granted $granted',
    ({ index, term, votedFor, granted }) => {
      const vote = votedFor === undefined ? {} : { votedFor: toServerAddress(votedFor) };
      const options = { log: '2 2', term: 3, ...vote, parameters: { leaderStickiness: false } };
      const real = raftServer(options).requestVote('server-2', 3, [index, term]);
      expect(real.last('requestVoteReply').granted).toBe(granted);
      // A pre-vote is for the next term, in which nobody has voted yet.
      const before = raftServer(options).preVote('server-2', 4, [index, term]);
      expect(before.last('preVoteReply').granted).toBe(granted || votedFor === 3);
      expect([before.term, before.votedFor]).toEqual([3, vote.votedFor]);
    },
  );

  it.each(['follower', 'preCandidate', 'candidate', 'leader'])(
    'a %s votes for an up-to-date log in a newer term',
    (role) => {
      const server = raftServer({
        ...{ log: '1', term: 1 },
        parameters: { preVote: role === 'preCandidate', leaderStickiness: false },
      });
      if (role === 'leader') server.becomeLeader();
      else if (role !== 'follower') server.timeOut();
      expect(server.role).toBe(role);
      const newer = server.term + 1;
      server.requestVote('server-2', newer, [9, newer - 1]);
      expect([server.role, server.term, server.votedFor]).toEqual(['follower', newer, 'server-2']);
      expect(server.last('requestVoteReply')).toMatchObject({ term: newer, granted: true });
    },
  );
});

describe('elections', () => {
  it.each([
    ['all three are there', { servers: 3, dead: [], isLed: true }],
    ['one of three is dead', { servers: 3, dead: [3], isLed: true }],
    ['two of three are dead', { servers: 3, dead: [2, 3], isLed: false }],
    ['two of four are dead', { servers: 4, dead: [2, 3], isLed: false }],
    ['two of five are dead', { servers: 5, dead: [2, 3], isLed: true }],
    ['three of five are dead', { servers: 5, dead: [2, 3, 4], isLed: false }],
  ] as const)('a leader needs a majority: %s', (_, { servers, dead, isLed }) => {
    const table = createManualRaftNetwork({ servers });
    for (const n of dead) table.isolate(n);
    table.campaign(1);
    expect(table.leaders()).toEqual(isLed ? [1] : []);
    expect(table.server(1).term).toBe(1);
  });

  it('is lost if the others have longer logs with the same last term', () => {
    const table = createManualRaftNetwork({
      servers: 5,
      logs: { 1: '', 2: '1', 3: '1', 4: '1', 5: '' },
      terms: 1,
    }).campaign(1);
    expect([table.leaders(), table.terms()]).toEqual([[], [2, 2, 2, 2, 2]]);
  });

  it('a single server leads and commits without any messages (etcd: single_node)', () => {
    const table = createManualRaftNetwork({ servers: 1 }).campaign(1);
    expect([table.roles(), table.commits(), table.pending]).toEqual([['leader'], [1], []]);
  });

  it('a no-op opens the term; followers learn of its commit with the next message (etcd: campaign)', () => {
    const table = createManualRaftNetwork({ servers: 3 });
    table.server(1).timeOut();
    table.deliver({ kind: 'requestVote' });
    expect(table.on('requestVoteReply').map(({ granted }) => granted)).toEqual([true, true]);
    table.deliver().deliver({ to: 2 });
    expect([table.roles(), table.logs()]).toEqual([['leader', 'follower', 'follower'], { 1: '1', 2: '1', 3: '' }]);
    table.deliver({ from: 2 });
    expect(table.commits()).toEqual([1, 0, 0]);
    table.settle().heartbeat(1);
    expect(table.commits()).toEqual([1, 1, 1]);
  });

  it('an entry of a newer term that is not committed may be overwritten (etcd: overwrite newer logs)', () => {
    const options = { logs: { 1: '1', 2: '1', 3: '2' }, terms: { 4: 2, 5: 2, 3: 2 }, votedFor: { 4: 3, 5: 3, 3: 3 } };
    const table = createManualRaftNetwork({ servers: 5, ...options }).campaign(1);
    expect([table.leaders(), table.server(1).term]).toEqual([[], 2]);
    table.campaign(1);
    expect([table.leaders(), table.server(1).term]).toEqual([[1], 3]);
    for (const log of Object.values(table.logs())) expect(log).toBe('1 3');
  });

  it('of two candidates the connected one wins; the other, with a shorter log, deposes it but is not elected', () => {
    const table = createManualRaftNetwork({ servers: 3 }).cut(1, 3);
    table.server(1).timeOut();
    table.server(3).timeOut();
    table.settle();
    expect(table.roles()).toEqual(['leader', 'follower', 'candidate']);
    table.heal().campaign(3);
    expect([table.roles(), table.terms()]).toEqual([
      ['follower', 'follower', 'candidate'],
      [2, 2, 2],
    ]);
    expect(table.campaign(1).leaders()).toEqual([1]);
  });

  it('with pre-vote, the other candidate does not depose it', () => {
    const table = createManualRaftNetwork({ servers: 3, parameters: { preVote: true } }).cut(1, 3);
    table.server(1).timeOut();
    table.server(3).timeOut();
    table.settle();
    table.heal().campaign(3);
    expect([table.leaders(), table.terms()]).toEqual([[1], [1, 1, 1]]);
  });

  it('with pre-vote, a server that lacks an entry is refused and raises no term; an up-to-date one is elected (etcd: prevote)', () => {
    const table = createManualRaftNetwork({ servers: 3, parameters: { preVote: true } })
      .campaign(1)
      .isolate(3);
    table.server(1).write(1);
    table.settle().heal().advanceMs(1_000).campaign(3);
    expect([table.server(3).role, table.leaders(), table.terms()]).toEqual(['preCandidate', [1], [1, 1, 1]]);
    table.isolate(1).campaign(2);
    expect([table.server(2).role, table.server(2).term]).toEqual(['leader', 2]);
  });

  it('a split vote is decided in the next round (etcd: PreVoteWithSplitVote)', () => {
    const table = createManualRaftNetwork({ servers: 3, parameters: { preVote: true } }).campaign(1);
    table.isolate(1).advanceMs(1_000);
    table.server(2).timeOut();
    table.server(3).timeOut();
    table.settle();
    expect([table.roles().slice(1), table.terms().slice(1)]).toEqual([
      ['candidate', 'candidate'],
      [2, 2],
    ]);
    table.campaign(2);
    expect([table.server(2).role, table.server(2).term]).toEqual(['leader', 3]);
  });

  it('with pre-vote, two with different terms still elect someone (etcd: smaller term completes the election)', () => {
    const table = createManualRaftNetwork({
      servers: 3,
      logs: { 1: '1', 2: '1', 3: '1' },
      terms: { 1: 3, 2: 1, 3: 1 },
      parameters: { preVote: true },
    });
    table.isolate(2).advanceMs(1_000);
    table.campaign(3);
    // It learns of the newer term from the rejection.
    expect(table.server(3).term).toBe(3);
    table.campaign(3);
    expect(table.server(3).role).toBe('leader');
  });

  it('late votes for itself or for an older term do not elect a candidate (etcd: self vote after a lost election)', () => {
    const table = createManualRaftNetwork({ servers: 5 });
    table.server(1).timeOut();
    const replies = table.deliver({ kind: 'requestVote' }).hold({ kind: 'requestVoteReply' });
    table.server(1).requestVote('server-2', 2, [0, 0]);
    expect(table.server(1).role).toBe('follower');
    table.server(1).timeOut();
    for (const reply of replies) table.deliverMessage(reply);
    expect([table.server(1).role, table.server(1).term]).toEqual(['candidate', 3]);
  });

  it('old messages of an earlier leader are refused (etcd: OldMessages)', () => {
    const table = createManualRaftNetwork({ servers: 3 }).campaign(1).campaign(2).campaign(1);
    table.server(1).appendEntries('server-2', 2, [1, 1], '2 2 2');
    table.server(1).write(1);
    table.settle();
    expect(table.logs()).toEqual({ 1: '1 2 3 3', 2: '1 2 3 3', 3: '1 2 3 3' });
  });

  it('a server that was made a voter and does not know it yet votes (etcd: campaign_learner_must_vote)', () => {
    const parameters = { spareServers: 1, membershipMode: 'single', learnersFirst: true };
    const table = createManualRaftNetwork({ servers: 2, parameters }).campaign(1);
    table.server(1).command('addServer', { server: 'server-3' });
    while (table.server(1).data.configuration.voters.length < 3) table.deliver();
    // The promotion reaches server 2 alone, and then server 1 is gone.
    table.drop({ to: 3 }).settle(1, 2);
    expect(table.server(3).data.configuration).toMatchObject({ learners: ['server-3'] });
    table.isolate(1).campaign(2);
    expect(table.server(2).role).toBe('leader');
  });
});

describe('committing without an entry of the new term (paper 5.4.2)', () => {
  function afterTheCut(parameters: Record<string, unknown>) {
    const table = createManualRaftNetwork({ servers: 5, parameters }).campaign(1);
    table.server(1).write(1);
    table.settle().heartbeat(1);
    for (const n of [3, 4, 5]) table.cut(1, n);
    table.server(1).write(2).write(3);
    table.settle();
    const before = table.commits();
    table.heal().isolate(1).campaign(2);
    return { table, before };
  }

  it('commits nothing until the new leader has an entry of its own, and then everything', () => {
    const { table, before } = afterTheCut(BARE);
    expect(before).toEqual([1, 1, 1, 1, 1]);
    expect([table.logs()[2], table.commits()[1]]).toEqual(['1 1 1', 1]);
    expect(Object.values(table.logs()).slice(1)).toEqual(Array(4).fill('1 1 1'));
    table.server(2).write(4);
    table.settle();
    expect([table.logs()[2], table.commits()[1]]).toEqual(['1 1 1 2', 4]);
  });

  it('with a no-op entry, commits everything immediately', () => {
    const { table } = afterTheCut({});
    expect([table.logs()[2], table.commits()[1]]).toEqual(['1 1 1 1 2', 5]);
  });
});

describe('finding where two logs agree (dissertation §3.5)', () => {
  /** Elects server 1 with server 3's vote. Server 2 has the conflicting log. */
  function electWithConflictingLogs(leaderLog: string, followerLog: string) {
    const terms = Math.max(...`${leaderLog} ${followerLog}`.split(' ').map(Number));
    const table = createManualRaftNetwork({
      servers: 3,
      logs: { 1: leaderLog, 2: followerLog, 3: '' },
      terms,
      parameters: BARE,
    });
    table.server(1).timeOut();
    return table.deliver({ to: 3 }).deliver({ from: 3 }).drop({ kind: 'requestVote' }).drop({ to: 3 });
  }

  it.each([
    // leader's log, follower's log, previous term and index of the second probe
    { leader: '1 2 2 4 4 4 4', follower: '1 2 2 3 3 3 3 3 3 3 3', term: 2, index: 3 },
    { leader: '1 2 2 3 4 4 4 5', follower: '1 2 2 3 3 3 3 3 3 3 3', term: 3, index: 4 },
    { leader: '2 5 5 5 5 5 5 5 5', follower: '2 4 4 4 4 4', term: 2, index: 1 },
    { leader: '1 1 1 1', follower: '1 1 2 2 4', term: 1, index: 2 },
    { leader: '1 1 1 1 1 1', follower: '1 1 2 2 4', term: 1, index: 2 },
    { leader: '1 1 1 1 1 1', follower: '1 1 2 2', term: 1, index: 2 },
    { leader: '1 1 1 5 5', follower: '1 1 1 4 4', term: 1, index: 3 },
    { leader: '1 3 3 3', follower: '1', term: 1, index: 1 },
    { leader: '4 4 4', follower: '', term: 0, index: 0 },
    { leader: '1 1 1 4 5', follower: '1 1 1 4 4 4', term: 4, index: 4 },
  ])(
    'leader $leader, follower $follower: after one rejection it probes term $term at index $index',
    ({ leader, follower, term, index }) => {
      const table = electWithConflictingLogs(leader, follower);
      expect(table.leaders()).toEqual([1]);
      table.deliver({ kind: 'appendEntries', to: 2 }).deliver({ from: 2 });
      const [question] = table.on('appendEntries', { to: 2 });
      expect([question!.prevLogTerm, question!.prevLogIndex]).toEqual([term, index]);
      table.settle(1, 2);
      expect(table.logs()[2]).toBe(leader);
    },
  );

  it('needs at most one probe for each differing term, plus one', () => {
    const table = electWithConflictingLogs('1 1 1 4 4 5 5 6 6 6', '1 1 1 2 2 2 3 3 3 3 3');
    let questions = 0;
    while (table.pending.length > 0) {
      questions += table.on('appendEntries', { to: 2 }).filter(({ entries }) => entries.length >= 0).length;
      table.deliver();
    }
    expect(table.logs()[2]).toBe('1 1 1 4 4 5 5 6 6 6');
    expect(questions).toBeLessThanOrEqual(3);
  });

  it('reordered messages are rejected, and a late rejection does not undo progress', () => {
    const table = createManualRaftNetwork({ servers: 2 }).campaign(1);
    const leader = table.server(1);
    leader.write(1).write(2);
    const [first, second] = table.hold({ kind: 'appendEntries' });
    table.deliverMessage(second!);
    const refusals = table.hold({ from: 2 });
    expect(refusals).toMatchObject([{ message: { success: false } }]);
    table.deliverMessage(first!).settle();
    table.heartbeat(1);
    const settled = leader.leadership!.progress.get('server-2')!;
    expect(settled).toMatchObject({ matchIndex: 3, nextIndex: 4 });
    for (const refusal of refusals) table.deliverMessage(refusal);
    expect(leader.leadership!.progress.get('server-2')).toMatchObject({ ...settled, mode: 'replicating' });
    expect([table.settle().logs()[2], leader.commitIndex]).toEqual(['1 1 1', 3]);
  });

  it('the next heartbeat detects a lost message in the pipeline', () => {
    const table = createManualRaftNetwork({ servers: 2 }).campaign(1);
    table.server(1).write(1);
    table.drop().server(1).write(2);
    table.drop().heartbeat(1);
    expect([table.logs()[2], table.commits()[0]]).toEqual(['1 1 1', 3]);
  });

  it('the in-flight window is bounded, and advances as replies arrive (dissertation §10.2.1)', () => {
    const table = createManualRaftNetwork({
      servers: 2,
      parameters: { maxInFlightAppends: 3, maxEntriesPerAppend: 2 },
    }).campaign(1);
    for (let value = 1; value <= 12; value++) table.server(1).write(value);
    expect(table.on('appendEntries')).toHaveLength(3);
    table.settle();
    expect([table.logs()[2], table.commits()[0]]).toEqual(['1 1 1 1 1 1 1 1 1 1 1 1 1', 13]);
  });
});

describe('log repair in the paper’s Figure 7, with all seven servers (etcd: probe_and_replicate)', () => {
  const LEADER = '1 1 1 4 4 5 5 6 6 6';
  const logs = {
    1: LEADER,
    2: '1 1 1 4 4 5 5 6 6',
    3: '1 1 1 4',
    4: '1 1 1 4 4 5 5 6 6 6 6',
    5: '1 1 1 4 4 5 5 6 6 6 7 7',
    6: '1 1 1 4 4 4 4',
    7: '1 1 1 2 2 2 3 3 3 3 3',
  };

  it('the leader of term 8 gets the votes of a, b, e and f, not of c and d', () => {
    const table = createManualRaftNetwork({ servers: 7, logs, terms: 7 });
    table.server(1).timeOut();
    table.deliver({ kind: 'requestVote' });
    const votes = table.on('requestVoteReply').map(({ granted }) => granted);
    expect(votes).toEqual([true, true, false, false, true, true]);
    table.settle();
    expect(table.leaders()).toEqual([1]);
    for (const log of Object.values(table.logs())) expect(log).toBe(`${LEADER} 8`);
    expect(table.commits()[0]).toBe(11);
  });

  it.each([
    { server: 2, refusals: 1 },
    { server: 3, refusals: 1 },
    { server: 4, refusals: 0 },
    { server: 5, refusals: 0 },
    { server: 6, refusals: 2 },
    { server: 7, refusals: 2 },
  ])('server $server rejects at most $refusals times', ({ server: n, refusals }) => {
    const table = createManualRaftNetwork({ servers: 7, logs, terms: 7 });
    table.server(1).timeOut();
    let refused = 0;
    while (table.pending.length > 0) {
      refused += table.on('appendEntriesReply', { from: n }).filter(({ success }) => !success).length;
      table.deliver();
    }
    expect(refused).toBeLessThanOrEqual(refusals);
  });
});

describe('followers’ commit indexes (etcd: lagging_commit)', () => {
  it('a lagging follower learns of a commit from a heartbeat, but never beyond its match index', () => {
    const table = createManualRaftNetwork({ servers: 3 }).campaign(1).heartbeat(1);
    table.server(1).write(1);
    table.settle(1, 2);
    expect(table.commits()).toEqual([2, 1, 1]);
    // Server 3 lacks the entry, so it must not adopt the leader's commit index.
    table.drop({ to: 3 });
    table.server(1).timer('heartbeat');
    table.deliver({ to: 3 });
    expect(table.server(3).commitIndex).toBe(1);
    table.settle().heartbeat(1);
    expect(table.commits()).toEqual([2, 2, 2]);
  });
});

describe('a follower that lacks what was compacted (etcd: slow_follower_after_compaction)', () => {
  const parameters = { snapshotEveryEntries: 5, snapshotChunks: 3 };

  function withOneBehind() {
    const table = createManualRaftNetwork({ servers: 3, parameters }).campaign(1).isolate(3);
    for (let value = 1; value <= 11; value++) {
      table.server(1).write(value);
      table.settle();
    }
    return table;
  }

  it('catches up with a snapshot and then entries', () => {
    const table = withOneBehind();
    expect(table.server(1).data.disk.snapshot?.lastIndex).toBe(10);
    table.heal().heartbeat(1).heartbeat(1);
    expect(table.logs()[3]).toBe('[10@1] 1 1');
    expect(table.server(3).data.machine.values.get('x')).toBe(11);
    expect(table.server(1).leadership!.progress.get('server-3')).toMatchObject({ matchIndex: 12, mode: 'replicating' });
  });

  it('resumes without a new entry if the snapshot reaches the end of the log (etcd PR 10308)', () => {
    const table = createManualRaftNetwork({ servers: 3, parameters: { ...parameters, snapshotEveryEntries: 6 } })
      .campaign(1)
      .isolate(3);
    for (let value = 1; value <= 5; value++) {
      table.server(1).write(value);
      table.settle();
    }
    expect(table.logs()[1]).toBe('[6@1]');
    table.heal().heartbeat(1).heartbeat(1);
    expect(table.server(1).leadership!.progress.get('server-3')).toMatchObject({ matchIndex: 6, mode: 'replicating' });
    table.server(1).write(6);
    expect(table.settle().logs()[3]).toBe('[6@1] 1');
  });

  it('tolerates lost and duplicated chunks, and a snapshot that becomes outdated in transit', () => {
    const table = withOneBehind().heal().heartbeat(1);
    table.server(3).boot();
    table.isolate(3);
    for (let value = 12; value <= 30; value++) {
      table.server(1).write(value);
      table.settle();
    }
    table.heal();
    table.server(1).timer('heartbeat');
    for (let round = 0; round < 40; round++) {
      // Every second message is lost, every third comes twice.
      table.pending = table.pending.flatMap((one, k) =>
        (k + round) % 2 === 0 ? [] : (k + round) % 3 === 0 ? [one, one] : [one],
      );
      table.deliver();
      table.server(1).write(100 + round);
      table.server(1).timer('heartbeat');
    }
    table.settle().heartbeat(1);
    expect(table.server(3).data.machine.values.get('x')).toBe(139);
    expect(table.server(3).commitIndex).toBe(table.server(1).commitIndex);
  });
});

describe('check quorum and stickiness (dissertation §6.2, §4.2.3; etcd: checkquorum)', () => {
  const parameters = { checkQuorum: true, leaderStickiness: true };

  it('a vote request with a higher term does not depose an active leader, which steps down only on learning the term later', () => {
    const table = createManualRaftNetwork({ servers: 3, parameters }).campaign(1).isolate(3);
    table.server(3).timeOut();
    table.server(3).timeOut();
    // The others have just heard from their leader, so they ignore the request.
    table.heal().server(3).timeOut();
    table.deliver({ kind: 'requestVote' });
    expect([table.leaders(), table.server(2).term]).toEqual([[1], 1]);
    table.heartbeat(1);
    expect([table.leaders(), table.server(1).term]).toEqual([[], 4]);
  });

  it('a candidate that got stuck in a higher term frees itself through the leader (etcd: FreeStuckCandidate)', () => {
    const table = createManualRaftNetwork({ servers: 3, parameters }).campaign(1).isolate(3);
    table.server(3).timeOut();
    table.heal().heartbeat(1);
    expect(table.server(1).role).toBe('follower');
    table.advanceMs(300).campaign(1);
    expect(table.roles()).toEqual(['leader', 'follower', 'follower']);
    expect(new Set(table.terms()).size).toBe(1);
  });

  it('an isolated leader steps down in its own term, and a follower whose timer fires replaces it', () => {
    const table = createManualRaftNetwork({ servers: 3, parameters }).campaign(1).isolate(1);
    table.server(1).timer('quorum');
    expect(table.server(1).role).toBe('leader');
    table.server(1).timer('quorum');
    expect([table.server(1).role, table.server(1).term]).toEqual(['follower', 1]);
    table.advanceMs(150).campaign(2);
    expect([table.leaders(), table.server(2).term]).toEqual([[2], 2]);
  });

  it('a leader stays if one of its two followers replies (etcd: LeaderStepdownWhenQuorumActive)', () => {
    const table = createManualRaftNetwork({ servers: 3, parameters }).campaign(1).isolate(3);
    for (let round = 0; round < 5; round++) {
      table.heartbeat(1);
      table.server(1).timer('quorum');
    }
    expect(table.leaders()).toEqual([1]);
  });
});
