import { describe, expect, it } from 'vitest';
import { createManualRaftNetwork, type ManualRaftNetwork } from '../../../../support/manualRaftNetwork.ts';

/*
 * Message-by-message schedules that random faults would hardly find. Each runs with the Raft rule that it tests, and
 * again with that rule off to show the damage.
 */

const FIGURE_8 = { noOpAtTermStart: false, maxEntriesPerAppend: 1 };

/** Finds two servers and an index at which they have committed different entries. */
function findCommitConflict(table: ManualRaftNetwork, servers: number): readonly number[] | undefined {
  for (let a = 1; a <= servers; a++) {
    for (let b = a + 1; b <= servers; b++) {
      const [one, other] = [table.server(a), table.server(b)];
      const terms = (n: number) => table.logs()[n]!.split(' ');
      for (let index = 1; index <= Math.min(one.commitIndex, other.commitIndex); index++) {
        if (terms(a)[index - 1] !== terms(b)[index - 1]) return [a, b, index];
      }
    }
  }
  return undefined;
}

describe('an entry of an older term on a majority (paper 5.4.2, Figure 8)', () => {
  /** Plays up to step (c): server 1, back in term 4, has replicated its entry of term 2 to a third server. */
  function upToC(parameters: Record<string, unknown>): ManualRaftNetwork {
    const logs = { 1: '1', 2: '1', 3: '1', 4: '1', 5: '1' };
    const table = createManualRaftNetwork({ servers: 5, logs, parameters: { ...FIGURE_8, ...parameters } });
    // (a) Server 1 leads term 2 and replicates an entry only to server 2.
    table.campaign(1).server(1).write(1);
    table.deliver({ to: 2 }).drop();
    expect(table.logs()).toEqual({ 1: '1 2', 2: '1 2', 3: '1', 4: '1', 5: '1' });
    // (b) It crashes. Server 5 is elected in term 3 by 3, 4 and itself, and appends an entry of its own.
    table.restart(1).server(5).timeOut();
    table.drop({ to: 1 }).deliver({ kind: 'requestVote' }).deliver({ kind: 'requestVoteReply' }).drop();
    expect(table.server(5).role).toBe('leader');
    table.server(5).write(2);
    table.drop();
    // (c) It crashes. Server 1 is elected in term 4 and replicates its old entry to server 3.
    table.restart(5).server(1).timeOut();
    table.drop({ to: 5 }).settle();
    table.server(1).timeOut();
    table.drop({ to: 5 }).drop({ to: 4 }).deliver({ kind: 'requestVote' }).deliver({ kind: 'requestVoteReply' });
    expect([table.server(1).role, table.server(1).term]).toEqual(['leader', 4]);
    table.drop({ to: 4 }).drop({ to: 5 }).settle(1, 2, 3);
    expect(table.logs()).toEqual({ 1: '1 2', 2: '1 2', 3: '1 2', 4: '1', 5: '1 3' });
    return table;
  }

  /** (d1) Server 1 crashes; server 5 is elected and overwrites the entry everywhere. */
  function d1(table: ManualRaftNetwork): ManualRaftNetwork {
    table.drop().restart(1).campaign(5).campaign(5);
    expect([table.server(5).role, table.server(5).term]).toEqual(['leader', 5]);
    table.server(5).write(3);
    table.settle().heartbeat(5);
    for (const log of Object.values(table.logs())) expect(log).toBe('1 3 5');
    return table;
  }

  it('with the rule, it is not committed at (c), and may be overwritten at (d1)', () => {
    const table = upToC({});
    expect(table.server(1).commitIndex).toBe(0);
    expect(findCommitConflict(d1(table), 5)).toBeUndefined();
  });

  it('with the rule, an entry of term 4 on a majority commits both, and server 5 cannot win any more (d2)', () => {
    const table = upToC({});
    table.server(1).write(4);
    table.settle(1, 2, 3);
    expect(table.server(1).commitIndex).toBe(3);
    table.drop().restart(1).campaign(5).campaign(5).campaign(5);
    expect(table.server(5).role).not.toBe('leader');
    table.campaign(2).campaign(2).heartbeat(2);
    expect(table.server(2).role).toBe('leader');
    expect(table.server(5).log.startsWith('1 2 4')).toBe(true);
  });

  it('without the rule, it is called committed at (c), and lost at (d1)', () => {
    const table = upToC({ commitsOwnTermOnly: false });
    expect(table.server(1).commitIndex).toBe(2);
    table.server(1).timer('heartbeat');
    table.drop({ to: 4 }).drop({ to: 5 }).settle(1, 2, 3);
    expect(table.server(2).factsOfKind('committed').at(-1)).toMatchObject({ to: 2, term: 4 });
    expect(table.server(2).data.machine.values.get('x')).toBe(1);
    // `d1` sees the entry overwritten on server 2 as well.
    expect(d1(table).server(2).commitIndex).toBeGreaterThanOrEqual(2);
  });
});

describe('a late acknowledgement from an older term', () => {
  /**
   * Server 1 leads term 1, loses leadership and the end of its log, and leads again in term 3; then the old replies
   * arrive.
   */
  function lateAcknowledgement(parameters: Record<string, unknown>): ManualRaftNetwork {
    const table = createManualRaftNetwork({ servers: 5, parameters: { ...FIGURE_8, ...parameters } }).campaign(1);
    table.server(1).write(1).write(2);
    table.deliver({ to: 2 });
    const late = table.hold({ from: 2 });
    table.drop();
    expect(table.logs()).toMatchObject({ 1: '1 1', 2: '1 1', 3: '' });
    // Server 3 is elected in term 2 by 4 and 5; its entry replaces both on servers 1 and 2.
    table.server(3).timeOut();
    table.drop({ to: 1 }).drop({ to: 2 }).settle(3, 4, 5);
    table.server(3).write(3);
    table.server(3).timer('heartbeat');
    table.drop({ to: 4 }).drop({ to: 5 }).settle(1, 2, 3);
    expect(table.logs()).toEqual({ 1: '2', 2: '2', 3: '2', 4: '', 5: '' });
    // Server 1 is elected in term 3 by 2 and 4, appends at index 2, and receives server 2's reply from term 1.
    table.server(1).timeOut();
    table.drop({ to: 3 }).drop({ to: 5 }).deliver({ kind: 'requestVote' }).deliver({ kind: 'requestVoteReply' });
    expect([table.server(1).role, table.server(1).term]).toEqual(['leader', 3]);
    table.server(1).write(4);
    for (const one of late) table.deliverMessage(one);
    table.drop({ to: 2 }).drop({ to: 3 }).drop({ to: 5 });
    table.server(1).timer('heartbeat');
    table.drop({ to: 2 }).drop({ to: 3 }).drop({ to: 5 }).settle(1, 4);
    expect(table.logs()).toMatchObject({ 1: '2 3', 2: '2', 4: '2 3' });
    return table;
  }

  it('is ignored: only two of five have the entry', () => {
    const table = lateAcknowledgement({});
    expect(table.server(1).leadership!.progress.get('server-2')!.matchIndex).toBe(0);
    expect(table.server(1).commitIndex).toBeLessThan(2);
  });

  it('if accepted, commits an entry that the next leader does not have', () => {
    const table = lateAcknowledgement({ refusesStaleTerm: false });
    expect(table.server(1).commitIndex).toBe(2);
    table.isolate(1).isolate(4);
    table.campaign(2).campaign(2);
    expect(table.server(2).role).toBe('leader');
    expect(table.logs()[2]).not.toBe('2 3');
  });
});

describe('two changes of one server each, by two leaders (Ongaro, raft-dev, 10 July 2015)', () => {
  const single = { membershipMode: 'single', learnersFirst: false, spareServers: 1 };

  /** Server 1 adds server 5, and only server 5 receives that entry; server 2, elected by 3 and 4, removes server 1. */
  function twoLeaders(parameters: Record<string, unknown>): ManualRaftNetwork {
    const table = createManualRaftNetwork({ servers: 4, parameters: { ...single, ...parameters } })
      .campaign(1)
      .heartbeat(1);
    table.server(1).command('addServer', { server: 'server-5' });
    table.drop({ to: 2 }).drop({ to: 3 }).drop({ to: 4 }).settle(1, 5);
    expect(table.server(5).data.configuration.voters).toHaveLength(5);
    // From here on server 1 is cut off from 2 and 3, and server 2 from 4.
    table.cut(1, 2).cut(1, 3).server(2).timeOut();
    table.settle(2, 3, 4).cut(2, 4);
    return table;
  }

  /** Server 1 campaigns with the votes of 4 and 5, which it counts in its own configuration of five. */
  function serverOneReturns(table: ManualRaftNetwork): ManualRaftNetwork {
    table.restart(1);
    for (let attempt = 0; attempt < 3 && table.server(1).role !== 'leader'; attempt++) {
      table.server(1).timeOut();
      table.settle(1, 4, 5);
    }
    return table;
  }

  it('without the rule: two disjoint majorities, and a committed entry is lost', () => {
    const table = createManualRaftNetwork({ servers: 4, parameters: { ...single, changesAfterOwnCommit: false } })
      .campaign(1)
      .heartbeat(1);
    table.server(1).command('addServer', { server: 'server-5' });
    table.drop({ to: 2 }).drop({ to: 3 }).drop({ to: 4 }).settle(1, 5);
    table.cut(1, 2).cut(1, 3).server(2).timeOut();
    table.drop({ to: 1 }).deliver({ kind: 'requestVote' }).deliver({ kind: 'requestVoteReply' });
    expect(table.server(2).role).toBe('leader');
    table.cut(2, 4).drop({ to: 4 });
    table.server(2).command('removeServer', { server: 'server-1' });
    table.server(2).write(7);
    table.settle(2, 3).heartbeat(2);
    expect(table.server(2).sentOfKind('reply')).toMatchObject([{ number: 7, status: 'ok' }]);
    expect(table.server(3).data.machine.values.get('x')).toBe(7);
    serverOneReturns(table);
    expect(table.server(1).role).toBe('leader');
    table.heal().heartbeat(1).heartbeat(1);
    expect(table.server(4).data.machine.values.get('x')).toBeUndefined();
    expect(table.server(1).commitIndex).toBeGreaterThan(1);
    expect(table.server(1).data.machine.values.get('x')).toBeUndefined();
  });

  it('with the rule: the second leader must first commit in its term, and then the first can no longer win', () => {
    const refused = twoLeaders({});
    // Server 4 has the no-op of term 2: server 2 has committed it with 3 and 4, and may change the membership.
    refused.server(2).command('removeServer', { server: 'server-1' });
    refused.settle(2, 3);
    serverOneReturns(refused);
    expect(refused.server(1).role).not.toBe('leader');
  });

  it('with the rule: the change is refused until the leader has committed in its term', () => {
    const table = createManualRaftNetwork({ servers: 4, parameters: single }).campaign(1).heartbeat(1);
    table.server(1).command('addServer', { server: 'server-5' });
    table.drop({ to: 2 }).drop({ to: 3 }).drop({ to: 4 }).settle(1, 5);
    table.cut(1, 2).cut(1, 3).server(2).timeOut();
    table.drop({ to: 1 }).deliver({ kind: 'requestVote' }).deliver({ kind: 'requestVoteReply' });
    table.cut(2, 4).drop({ to: 4 }).settle(2, 3);
    table.server(2).command('removeServer', { server: 'server-1' });
    expect(table.server(2).factsOfKind('changeRefused')).toHaveLength(1);
    table.server(2).write(7);
    table.settle(2, 3).heartbeat(2);
    expect(table.server(2).sentOfKind('reply')).toEqual([]);
  });

  it('with joint consensus the same schedule loses nothing, rule or not', () => {
    const table = twoLeaders({ membershipMode: 'joint' });
    table.server(2).command('removeServer', { server: 'server-1' });
    table.server(2).write(7);
    table.settle(2, 3).heartbeat(2);
    serverOneReturns(table);
    expect(table.server(1).role === 'leader' && table.server(2).sentOfKind('reply').length > 0).toBe(false);
  });
});

describe('persisting the vote across a crash (dissertation §3.8)', () => {
  function votesTwice(parameters: Record<string, unknown>): ManualRaftNetwork {
    const table = createManualRaftNetwork({ servers: 3, parameters: { ...FIGURE_8, ...parameters } });
    table.server(1).timeOut();
    table.server(3).timeOut();
    table.deliver({ from: 1, to: 2 }).deliver({ from: 2, to: 1 });
    expect(table.leaders()).toEqual([1]);
    const question = table.hold({ from: 3, to: 2 });
    table.restart(2);
    for (const one of question) table.deliverMessage(one);
    return table.deliver({ kind: 'requestVoteReply', from: 2, to: 3 });
  }

  it('with the rule, the term has one leader', () => {
    expect(votesTwice({}).leaders()).toEqual([1]);
  });

  it('without the rule, the term has two leaders', () => {
    const table = votesTwice({ voteSurvivesRestart: false });
    expect([table.leaders(), table.terms()]).toEqual([
      [1, 3],
      [1, 1, 1],
    ]);
  });
});

describe('replying before the disk sync (dissertation §3.8, §10.2.1)', () => {
  function losesPower(parameters: Record<string, unknown>): ManualRaftNetwork {
    const table = createManualRaftNetwork({ servers: 3, slowDisks: [2], parameters: { ...FIGURE_8, ...parameters } });
    table.server(1).timeOut();
    table.settle(1, 3);
    table.server(2).syncAll();
    table.settle();
    table.server(2).syncAll();
    table.settle().isolate(3);
    table.server(1).write(5);
    // Server 2 appends the entry; its disk is slow.
    table.settle(1, 2);
    return table;
  }

  it('with the rule, the leader waits, and the client gets no reply', () => {
    const table = losesPower({});
    expect(table.server(1).commitIndex).toBe(0);
    expect(table.server(1).sentOfKind('reply')).toEqual([]);
    table.server(2).syncAll();
    table.settle();
    expect(table.server(1).sentOfKind('reply')).toMatchObject([{ number: 5, status: 'ok' }]);
  });

  it('without the rule, a crash loses an acknowledged write', () => {
    const table = losesPower({ answersAfterSync: false });
    expect(table.server(1).sentOfKind('reply')).toMatchObject([{ number: 5, status: 'ok' }]);
    table.heal().isolate(1).restart(2).campaign(2);
    table.server(2).syncAll();
    table.settle();
    expect(table.server(2).role).toBe('leader');
    expect(table.server(2).log.split(' ')).not.toContain('1');
  });
});

describe('a log that is not up to date (paper 5.4.1)', () => {
  function campaignWithStaleLog(parameters: Record<string, unknown>): ManualRaftNetwork {
    const table = createManualRaftNetwork({ servers: 3, parameters: { ...FIGURE_8, ...parameters } })
      .campaign(1)
      .isolate(3);
    table.server(1).write(9);
    table.settle().heartbeat(1);
    expect(table.commits()).toEqual([1, 1, 0]);
    return table.heal().isolate(1).campaign(3);
  }

  it('is not elected', () => {
    expect(campaignWithStaleLog({}).server(3).role).toBe('candidate');
  });

  it('elected without the rule, it deletes what was committed', () => {
    const table = campaignWithStaleLog({ checksLogUpToDate: false });
    expect(table.server(3).role).toBe('leader');
    table.server(3).write(1);
    table.settle();
    expect(table.logs()).toEqual({ 1: '1', 2: '2', 3: '2' });
  });
});

describe('messages of a deposed leader (paper 5.1)', () => {
  function deliverFromOldLeader(parameters: Record<string, unknown>): ManualRaftNetwork {
    const table = createManualRaftNetwork({ servers: 3, parameters: { ...FIGURE_8, ...parameters } }).campaign(1);
    table.server(1).write(1);
    const old = table.hold({ from: 1, to: 3 });
    table.isolate(1).drop().campaign(2).server(2).write(2);
    table.settle().heartbeat(2);
    expect(table.commits()).toEqual([0, 1, 1]);
    table.heal();
    for (const one of old) table.deliverMessage(one);
    return table.settle();
  }

  it('are rejected, and it steps down', () => {
    const table = deliverFromOldLeader({});
    expect([table.logs()[3], table.server(1).role]).toEqual(['2', 'follower']);
  });

  it('if accepted, overwrite what a newer leader has committed', () => {
    const table = deliverFromOldLeader({ refusesStaleTerm: false });
    expect(table.logs()).toMatchObject({ 2: '2', 3: '1' });
    expect(table.commits()).toEqual([0, 1, 1]);
  });
});

describe('sessions that only the leader knows (dissertation §6.3)', () => {
  const asked = { op: 'compareAndSet', key: 'x', expected: null, value: 1 } as const;

  function retriesAtTheNextLeader(parameters: Record<string, unknown>): ManualRaftNetwork {
    const table = createManualRaftNetwork({ servers: 3, parameters }).campaign(1);
    table.server(1).request({ op: 'register' }, 0);
    table.settle().server(1).request(asked, 1, { session: 2 });
    table.settle().heartbeat(1);
    table.isolate(1).campaign(2).server(2).request(asked, 1, { session: 2 });
    return table.settle();
  }

  it('if replicated, the next leader gives the same reply as the first', () => {
    const table = retriesAtTheNextLeader({});
    expect(table.server(2).last('reply')).toMatchObject({ status: 'ok', result: { isSet: true } });
  });

  it('if not replicated, they are lost with the leader, and the command is executed again', () => {
    const table = retriesAtTheNextLeader({ replicatesSessions: false });
    expect(table.server(2).last('reply')).toMatchObject({ status: 'ok', result: { isSet: false } });
  });
});

describe('reads of a leader that has been deposed without knowing it (dissertation §6.4)', () => {
  function readsAtTheOldLeader(parameters: Record<string, unknown>) {
    const table = createManualRaftNetwork({ servers: 3, parameters }).campaign(1).heartbeat(1).isolate(1).campaign(2);
    table.server(2).write(8);
    table.settle();
    expect(table.server(2).sentOfKind('reply')).toMatchObject([{ number: 8, status: 'ok' }]);
    table.server(1).clearRecorded().request({ op: 'read', key: 'x' }, 1);
    return table.settle().server(1).sentOfKind('reply');
  }

  it('by read index, it does not answer', () => {
    expect(readsAtTheOldLeader({ readMode: 'readIndex' })).toEqual([]);
  });

  it('from memory, it returns a stale value', () => {
    expect(readsAtTheOldLeader({ readMode: 'leaderLocal' })).toMatchObject([{ status: 'ok', result: { value: null } }]);
  });
});

describe('a lease with clock drift (dissertation §6.4.1)', () => {
  /** The followers' clocks run 1.6 times as fast as the leader's. */
  function readsByLease(clockDriftBound: number) {
    const parameters = {
      ...{ readMode: 'lease', clockDriftBound, electionTimeoutMinMs: 160, electionTimeoutMaxMs: 160 },
      ...{ leaderStickiness: true, checkQuorum: true },
    };
    const table = createManualRaftNetwork({ servers: 3, parameters }).campaign(1).heartbeat(1).isolate(1);
    const passTrueMs = (ms: number) => {
      table.server(1).advanceMs(ms);
      for (const n of [2, 3]) table.server(n).advanceMs(1.6 * ms);
    };
    // 160 ms by the followers' clocks: they elect a new leader, which commits a write.
    passTrueMs(100);
    table.campaign(2);
    table.server(2).write(8);
    table.settle();
    expect(table.server(2).sentOfKind('reply')).toMatchObject([{ number: 8, status: 'ok' }]);
    return table.server(1).clearRecorded().request({ op: 'read', key: 'x' }, 1).last('reply');
  }

  it('within the bound, its lease has ended by then', () => {
    expect(readsByLease(1.6)).toMatchObject({ status: 'refused' });
  });

  it('beyond the bound, it returns a stale value', () => {
    expect(readsByLease(1.1)).toMatchObject({ status: 'ok', result: { value: null } });
  });
});

describe('bugs of known implementations', () => {
  it('a duplicated vote counts once (FUZZ raft-45)', () => {
    const table = createManualRaftNetwork({ servers: 5 });
    table.server(1).timeOut();
    table.deliver({ kind: 'requestVote', to: 2 });
    const [vote] = table.hold({ from: 2 });
    table.deliverMessage(vote!).deliverMessage(vote!).deliverMessage(vote!);
    expect(table.server(1).role).toBe('candidate');
  });

  it('a vote from the previous election does not count in the next (FUZZ raft-46)', () => {
    const table = createManualRaftNetwork({ servers: 3 });
    table.server(1).timeOut();
    const late = table.deliver({ kind: 'requestVote', to: 2 }).hold({ from: 2 });
    table.drop().server(1).timeOut();
    for (const one of late) table.deliverMessage(one);
    expect([table.server(1).role, table.server(1).term]).toEqual(['candidate', 2]);
  });

  it('an older message with fewer entries does not truncate acknowledged entries (FUZZ raft-66)', () => {
    const table = createManualRaftNetwork({ servers: 2, parameters: FIGURE_8 }).campaign(1);
    table.server(1).write(1);
    const older = table.hold({ kind: 'appendEntries' });
    table.server(1).write(2);
    const newer = table.hold({ kind: 'appendEntries' });
    for (const one of [...older, ...newer, ...older]) table.deliverMessage(one);
    table.settle();
    expect([table.logs()[2], table.commits()[0]]).toEqual(['1 1', 2]);
  });

  it('candidates with short logs do not keep the others from being elected (Students’ Guide to Raft: livelock)', () => {
    const table = createManualRaftNetwork({ servers: 3, logs: { 1: '1 1', 2: '1 1', 3: '1' }, terms: 1 });
    table.server(2).timers.clear();
    table.server(3).timeOut();
    table.settle();
    // Server 2 rejected the candidate with the short log, and did not reset its timer.
    expect(table.server(2).timers.has('election')).toBe(false);
    expect(table.campaign(2).leaders()).toEqual([2]);
  });

  it('the commit index of a new leader does not fall back and is not guessed (FUZZ raft-58a)', () => {
    const table = createManualRaftNetwork({ servers: 3, parameters: FIGURE_8 }).campaign(1);
    table.server(1).write(1);
    table.settle().heartbeat(1);
    table.campaign(2);
    expect(table.server(2).commitIndex).toBe(1);
    table.server(2).write(2);
    expect(table.server(2).commitIndex).toBe(1);
    expect(table.settle().server(2).commitIndex).toBe(2);
  });

  it('a crash between snapshot and log cannot apply anything twice: both change in one write', () => {
    const parameters = { snapshotEveryEntries: 3, snapshotChunks: 1 };
    const table = createManualRaftNetwork({ servers: 3, slowDisks: [3], parameters }).campaign(1);
    table.server(3).syncAll();
    table.settle().isolate(3);
    for (let value = 1; value <= 5; value++) {
      table.server(1).write(value);
      table.settle();
    }
    table.heal().heartbeat(1).heartbeat(1);
    const { disk } = table.server(3);
    // After any prefix of the writes, the log starts where the snapshot ends.
    expect(disk!.log.snapshotIndex).toBe(disk!.snapshot?.lastIndex ?? 0);
    table.restart(3);
    expect(table.server(3).data.lastApplied).toBe(disk!.snapshot?.lastIndex ?? 0);
    for (let round = 0; round < 6; round++) {
      table.heartbeat(1).server(3).syncAll();
      table.settle();
    }
    expect(table.server(3).data.machine.values.get('x')).toBe(5);
  });
});
