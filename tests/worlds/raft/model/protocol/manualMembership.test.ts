import { describe, expect, it } from 'vitest';
import { createManualRaftNetwork } from '../../../../support/manualRaftNetwork.ts';
import { voters } from '../../../../support/raftServer.ts';

/* Servers that join and leave (dissertation §4), with manual message delivery. */

describe('adding and removing members', () => {
  it('{1,2,3} → {2,3,4} in two joint changes, then the removed leader cannot come back (etcd: replace_leader)', () => {
    const parameters = { membershipMode: 'joint', learnersFirst: true, spareServers: 1, preVote: true };
    const table = createManualRaftNetwork({ servers: 3, parameters }).campaign(1);
    table.server(1).command('addServer', { server: 'server-4' });
    table.settle().heartbeat(1);
    expect(table.server(4).data.configuration.voters).toEqual(voters(1, 2, 3, 4).voters);
    table.server(1).command('transfer', { to: 'server-4' });
    table.settle();
    expect(table.leaders()).toEqual([4]);
    table.server(4).command('removeServer', { server: 'server-1' });
    table.settle().heartbeat(4);
    for (const n of [2, 3, 4]) expect(table.server(n).data.configuration).toEqual(voters(2, 3, 4));
    const { term } = table.server(4);
    table.advanceMs(1_000).campaign(1);
    expect([table.leaders(), table.server(4).term]).toEqual([[4], term]);
  });

  it('of four, with two cut off, a third cannot be removed: the new three need two (HC: RemoveFollower_SplitCluster)', () => {
    for (const membershipMode of ['single', 'joint']) {
      const table = createManualRaftNetwork({ servers: 4, parameters: { membershipMode } })
        .campaign(1)
        .isolate(3)
        .isolate(4);
      table.server(1).command('removeServer', { server: 'server-2' });
      table.settle().heartbeat(1);
      expect(table.server(1).commitIndex).toBe(1);
    }
  });

  it('a removed follower that is added again, with a higher term, follows (HC: ReJoinFollower)', () => {
    const parameters = { membershipMode: 'single', learnersFirst: false };
    const table = createManualRaftNetwork({ servers: 3, parameters }).campaign(1);
    table.server(1).command('removeServer', { server: 'server-3' });
    table.settle();
    table.isolate(3);
    table.server(3).timeOut();
    table.server(3).timeOut();
    table.heal().server(1).command('addServer', { server: 'server-3' });
    table.settle();
    while (table.leaders().length === 0) table.campaign(2);
    table.heartbeat(table.leaders()[0]!);
    expect(table.leaders()).toHaveLength(1);
    expect(table.server(3).role).toBe('follower');
    expect(new Set(Object.values(table.logs())).size).toBe(1);
  });

  it('a learner with a much higher term is heard, and not elected (HC: non-voter with higher term joins)', () => {
    const parameters = { membershipMode: 'single', learnersFirst: true, spareServers: 1 };
    const table = createManualRaftNetwork({ servers: 3, terms: { 1: 0, 2: 0, 3: 0, 4: 20 }, parameters }).campaign(1);
    table.server(1).command('addServer', { server: 'server-4' });
    table.settle();
    expect(table.leaders()).toEqual([]);
    table.campaign(1).heartbeat(1).heartbeat(1);
    expect([table.leaders(), table.server(1).term]).toEqual([[1], 21]);
    expect(table.logs()[4]).toBe(table.logs()[1]);
  });

  it('a cluster of one grows to two: the new server catches up by a snapshot (etcd: confchange_v1_add_single)', () => {
    for (const membershipMode of ['single', 'joint']) {
      for (const learnersFirst of [true, false]) {
        const parameters = { membershipMode, learnersFirst, spareServers: 1, snapshotEveryEntries: 4 };
        const table = createManualRaftNetwork({ servers: 1, parameters }).campaign(1);
        for (let value = 1; value <= 6; value++) table.server(1).write(value);
        expect(table.logs()[1]).toBe('[4@1] 1 1 1');
        table.server(1).command('addServer', { server: 'server-2' });
        table.settle().heartbeat(1).heartbeat(1);
        expect(table.server(2).data.configuration).toEqual(voters(1, 2));
        expect(table.server(2).data.machine.values.get('x')).toBe(6);
        // From now on both are needed.
        const { commitIndex } = table.server(1);
        table.isolate(2).server(1).write(7);
        expect(table.settle().server(1).commitIndex).toBe(commitIndex);
      }
    }
  });

  it('entries appended while a leader removes itself are committed by the others alone (etcd: confchange_v1_remove_leader)', () => {
    const table = createManualRaftNetwork({ servers: 3, parameters: { membershipMode: 'single' } })
      .campaign(1)
      .heartbeat(1);
    table.server(1).command('removeServer', { server: 'server-1' });
    table.server(1).write(5);
    // Servers 1 and 2 have both entries, but only one of the two remaining members does.
    table.drop({ to: 3 }).settle(1, 2);
    expect(table.commits()).toEqual([1, 1, 1]);
    table.heartbeat(1);
    expect([table.server(1).role, table.server(1).commitIndex]).toEqual(['follower', 3]);
    // It has completed the change; the next leader continues with the following entry.
    table.campaign(2).heartbeat(2);
    expect(table.server(3).data.machine.values.get('x')).toBe(5);
    expect(table.server(2).data.configuration).toEqual(voters(2, 3));
  });

  it('refuses another change during joint consensus or a leadership transfer', () => {
    const parameters = { membershipMode: 'joint', learnersFirst: false, spareServers: 2 };
    const table = createManualRaftNetwork({ servers: 3, parameters }).campaign(1);
    table.server(1).command('addServer', { server: 'server-4' });
    table.server(1).command('addServer', { server: 'server-5' });
    expect(table.server(1).factsOfKind('changeRefused')).toHaveLength(1);
    table.settle().heartbeat(1).isolate(2);
    table.server(1).command('transfer', { to: 'server-2' }).command('removeServer', { server: 'server-2' });
    expect(table.server(1).factsOfKind('changeRefused')).toHaveLength(2);
    table.server(1).timer('transfer').command('removeServer', { server: 'server-2' });
    table.settle();
    expect(table.server(1).data.configuration).toEqual(voters(1, 3, 4));
  });

  it('a leader transfers to a server that needs a snapshot first (etcd: LeaderTransferAfterSnapshot)', () => {
    const table = createManualRaftNetwork({ servers: 3, parameters: { snapshotEveryEntries: 3 } })
      .campaign(1)
      .isolate(3);
    for (let value = 1; value <= 7; value++) {
      table.server(1).write(value);
      table.settle();
    }
    table.heal().server(1).command('transfer', { to: 'server-3' });
    table.settle();
    // The last probe was lost in the cut; the next heartbeat repeats it.
    table.heartbeat(1).heartbeat(1);
    expect(table.leaders()).toEqual([3]);
    expect(table.server(3).data.machine.values.get('x')).toBe(7);
  });
});
