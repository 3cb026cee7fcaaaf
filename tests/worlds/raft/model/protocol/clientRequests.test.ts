import { describe, expect, it } from 'vitest';
import { plainServer, type RaftServer, settledLeader } from '../../../../support/raftServer.ts';

/*
 * How servers reply to clients (dissertation §6): commands in sessions, and reads by read index and by lease. Drives a
 * single server directly.
 */

describe('clients (dissertation §6)', () => {
  it('a non-leader replies with a leader hint, and does nothing else', () => {
    const server = plainServer({ log: '1', term: 1 }).appendEntries('server-2', 1, [1, 1]).write(1);
    expect(server.last('reply', 'client-1')).toMatchObject({ number: 1, status: 'refused', leader: 'server-2' });
    expect(server.log).toBe('1');
    const candidate = plainServer().timeOut().write(1);
    expect(candidate.last('reply')).toMatchObject({ status: 'refused', leader: undefined });
  });

  it('a session is registered through the log; its number is the index of the entry', () => {
    const leader = settledLeader().request({ op: 'register' }, 0);
    expect(leader.sentOfKind('reply')).toEqual([]);
    leader.acknowledge('server-2', 3);
    expect(leader.last('reply')).toMatchObject({ status: 'ok', result: { session: 3 } });
  });

  it('an unknown session is reported as expired; nothing is executed, and no session is opened implicitly', () => {
    const leader = settledLeader().request({ op: 'write', key: 'x', value: 1 }, 1, { session: 77 });
    leader.acknowledge('server-2', 3);
    expect(leader.last('reply')).toMatchObject({ status: 'sessionExpired' });
    expect(leader.data.machine.values.get('x')).toBeUndefined();
    expect(leader.data.machine.sessions.size).toBe(0);
  });

  it('a duplicate gets the cached reply, also from the next leader, and is not executed again', () => {
    const asked = { op: 'compareAndSet', key: 'x', expected: null, value: 1 } as const;
    const leader = settledLeader().request({ op: 'register' }, 0).request(asked, 1, { session: 3 });
    leader.request(asked, 1, { session: 3 }).acknowledge('server-2', 5);
    const [, first, again] = leader.sentOfKind('reply');
    expect(first).toMatchObject({ status: 'ok', result: { isSet: true } });
    expect(again).toMatchObject({ status: 'ok', result: { isSet: true } });
    const next = plainServer({ self: 'server-2', log: '1 2', term: 2 });
    for (const message of leader.sentOfKind('appendEntries', 'server-2')) next.hear('server-1', message);
    next
      .becomeLeader()
      .clearRecorded()
      .request(asked, 1, { session: 3 })
      .acknowledge('server-3', next.data.disk.log.lastIndex);
    expect(next.sentOfKind('reply').at(-1)).toMatchObject({ status: 'ok', result: { isSet: true } });
  });

  it('a client is not told of success if another leader’s command took its index (Students’ Guide to Raft: re-appearing indices)', () => {
    const leader = settledLeader().write(5);
    expect(leader.log).toBe('1 2 2');
    leader.appendEntries('server-2', 3, [2, 2], '3', 3);
    expect([leader.log, leader.commitIndex]).toEqual(['1 2 3', 3]);
    expect(leader.sentOfKind('reply').map(({ status }) => status)).toEqual(['unknown']);
  });
});

describe('read index (dissertation §6.4)', () => {
  const read = (server: RaftServer, number: number) => server.request({ op: 'read', key: 'x' }, number);

  it('a non-leader does not serve reads', () => {
    const server = read(plainServer({ term: 1 }).appendEntries('server-3', 1), 1);
    expect(server.last('reply')).toMatchObject({ status: 'refused', leader: 'server-3' });
  });

  it('a new leader serves reads only after committing an entry of its term', () => {
    const leader = plainServer({ log: '1', term: 1 }).becomeLeader().clearRecorded();
    read(leader.write(7), 1);
    const { round } = leader.leadership!;
    leader.hear('server-2', {
      ...{ kind: 'appendEntriesReply', term: 2, success: false, matchIndex: 0, refusedIndex: 1 },
      ...{ hintIndex: 0, hintTerm: 0, round, sentMicros: leader.nowMicros },
    });
    expect(leader.sentOfKind('reply')).toEqual([]);
    leader.acknowledge('server-2', 3);
    expect(leader.sentOfKind('reply').map(({ number, result }) => [number, result])).toContainEqual([1, { value: 7 }]);
  });

  it('replies only after a heartbeat round that started after the read arrived', () => {
    const leader = settledLeader();
    const before = leader.leadership!.round;
    read(leader, 1);
    expect(leader.sentOfKind('appendEntries').map(({ to }) => to)).toEqual(['server-2', 'server-3']);
    const late = { kind: 'appendEntriesReply' as const, term: 2, success: true, matchIndex: 2, sentMicros: 0 };
    leader.hear('server-2', { ...late, round: before }).hear('server-3', { ...late, round: before });
    expect(leader.sentOfKind('reply')).toEqual([]);
    leader.acknowledge('server-3', 2);
    expect(leader.sentOfKind('reply')).toMatchObject([{ number: 1, status: 'ok', result: { value: null } }]);
  });

  it('after each write the read index is the commit index: the value read is the last one written', () => {
    const leader = settledLeader();
    for (let value = 11; value <= 41; value += 10) {
      leader.write(value).acknowledge('server-2', leader.data.disk.log.lastIndex);
      read(leader.clearRecorded(), value + 1).acknowledge('server-3', 2);
      expect(leader.sentOfKind('reply')).toMatchObject([{ number: value + 1, result: { value } }]);
    }
  });

  it('a duplicate read is answered twice, independently', () => {
    const leader = settledLeader();
    read(read(leader, 1), 1).acknowledge('server-2', 2);
    expect(leader.sentOfKind('reply').map(({ number, status }) => [number, status])).toEqual([
      [1, 'ok'],
      [1, 'ok'],
    ]);
  });

  it('the leader of a single-server cluster replies immediately', () => {
    const leader = plainServer({ parameters: { servers: 1 } })
      .becomeLeader()
      .clearRecorded();
    expect(read(leader, 1).sentOfKind('reply')).toMatchObject([{ status: 'ok' }]);
  });

  it('pending reads are released when leadership is lost', () => {
    const leader = read(settledLeader(), 4).appendEntries('server-2', 3, [2, 2]);
    expect(leader.sentOfKind('reply')).toMatchObject([{ number: 4, status: 'unknown' }]);
  });
});

describe('lease (dissertation §6.4.1)', () => {
  const lease = { readMode: 'lease', clockDriftBound: 1.25, electionTimeoutMinMs: 100, electionTimeoutMaxMs: 200 };
  const asks = (leader: RaftServer) => leader.clearRecorded().request({ op: 'read', key: 'x' }, 1).last('reply').status;

  it('lasts one election timeout from the start of the round, reduced by the drift bound', () => {
    const leader = settledLeader(lease);
    // The round starts now, and is confirmed 30 ms later: the lease counts from the start.
    leader.timer('heartbeat');
    const { sentMicros, round } = leader.last('appendEntries');
    leader.advanceMs(30).hear('server-2', {
      ...{ kind: 'appendEntriesReply', term: 2, success: true, matchIndex: 2, round, sentMicros },
    });
    expect(asks(leader.advanceMs(49))).toBe('ok');
    expect(asks(leader.advanceMs(1))).toBe('refused');
  });

  it('there is none before a majority has answered, nor before an entry of the term is committed', () => {
    expect(asks(plainServer({ log: '1', term: 1, parameters: lease }).becomeLeader())).toBe('refused');
    const leader = plainServer({ log: '1', term: 1, parameters: lease }).becomeLeader();
    expect(asks(leader.acknowledge('server-2', 1))).toBe('refused');
    expect(asks(leader.acknowledge('server-2', 2))).toBe('ok');
  });

  it('ends during a leadership transfer, because the new leader could write unnoticed', () => {
    const leader = settledLeader(lease).acknowledge('server-2', 2);
    expect(asks(leader)).toBe('ok');
    expect(asks(leader.command('transfer', { to: 'server-2' }))).toBe('refused');
  });

  it('after a failed transfer a majority confirms each read, because TimeoutNow may arrive late', () => {
    const leader = settledLeader(lease).acknowledge('server-2', 2).command('transfer', { to: 'server-2' });
    expect(leader.sentOfKind('timeoutNow')).toHaveLength(1);
    leader.timer('transfer').acknowledge('server-2', 2).acknowledge('server-3', 2).clearRecorded();
    leader.request({ op: 'read', key: 'x' }, 1);
    expect(leader.sentOfKind('reply')).toEqual([]);
    expect(leader.acknowledge('server-3', 2).last('reply').status).toBe('ok');
  });

  it('a transfer that failed before TimeoutNow was sent leaves the lease intact', () => {
    const leader = settledLeader(lease).write(1).command('transfer', { to: 'server-2' });
    expect(leader.sentOfKind('timeoutNow')).toEqual([]);
    expect(asks(leader.timer('transfer').acknowledge('server-3', 3))).toBe('ok');
  });
});
