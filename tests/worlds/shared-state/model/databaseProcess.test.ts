import { expect, it } from 'vitest';
import { createSimulation, msToMicros } from '#engine/simulation/kernel/index.ts';
import type { Command, Message, Process } from '#engine/simulation/kernel/types.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { database } from '#worlds/shared-state/model/protocol/database.machine.ts';
import { getDatabase } from '#worlds/shared-state/model/queries.ts';
import type { TableName } from '#worlds/shared-state/model/sql/statement.ts';
import { getRow } from '#worlds/shared-state/model/sql/tables.ts';
import type { View } from '#worlds/shared-state/model/types.ts';
import { world } from '#worlds/shared-state/world.ts';

/* The first four tests repeat what PostgreSQL 15.18 did when a client was killed or frozen. */

/** Sends what it is told to, and keeps the latest reply. */
const client: Process<Message | undefined> = {
  boot: () => ({ state: undefined, effects: [] }),
  handle: (state, event) => ({
    state: event.type === 'message' ? event.message : state,
    effects:
      event.type === 'commanded' ? [{ kind: 'send', to: 'database', message: event.command.request as Message }] : [],
  }),
  stateName: () => 'open',
  getData: (state) => state,
  inspect: () => null,
};

const BEGIN = { kind: 'begin', isolation: 'readCommitted' };
const COMMIT = { kind: 'commit' };
const takeIfNew = (owner: string) => ({
  kind: 'update',
  table: 'photos',
  set: { status: 'taken', owner },
  where: { id: 1, status: 'new' },
});

function setUp(idleTimeoutMs = 0) {
  const simulation = createSimulation({
    world: {
      ...world.kernel,
      processes: () => [
        { address: 'database', process: database },
        ...['a', 'b'].map((address) => ({ address, process: client })),
      ],
      perform: (command) => ({ deliver: [{ to: String(command.to), command }] }),
    },
    parameters: { ...getDefaultParameters(world), idleTimeoutMs },
    seed: 1,
    script: [],
    folds: [],
  });
  const wait = (ms: number) => simulation.runUntil(simulation.nowMicros + msToMicros(ms));
  const reply = (to: string) => simulation.view.process(to)!.data as Message;
  const sessionIds: Record<string, Message[string]> = {};
  let seq = 0;
  function act(command: Command) {
    simulation.schedule({ atMicros: simulation.nowMicros + 1, command });
    wait(250);
  }
  function send(to: string, ...requests: Message[]) {
    for (const request of requests)
      act({ do: 'send', to, request: { seq: ++seq, sessionId: sessionIds[to], ...request } });
    return reply(to);
  }
  for (const name of ['a', 'b']) sessionIds[name] = send(name, { kind: 'connect' }).sessionId;
  send('a', { kind: 'insert', table: 'photos', values: { id: 1, status: 'new' } });
  const row = (table: TableName) => getRow(getDatabase(simulation.view as View).committed, table, 1);
  return { act, send, reply, wait, row };
}

it('a closed connection rolls back, and its waiter goes on', () => {
  const { send, row } = setUp();
  send('a', BEGIN, takeIfNew('a'), { kind: 'insert', table: 'outbox', values: { id: 1 } });
  expect(send('b', takeIfNew('b')).kind).toBe('blocked');
  send('a', { kind: 'close' });
  expect([row('photos')?.owner, row('outbox')]).toEqual(['b', undefined]);
});

it('without an idle timeout, a silent connection keeps its lock', () => {
  const { send, reply, wait, row } = setUp();
  send('a', BEGIN, takeIfNew('a'));
  send('b', takeIfNew('b'));
  wait(60_000);
  expect(reply('b').kind).toBe('blocked');
  send('a', COMMIT);
  expect(reply('b')).toMatchObject({ kind: 'result', row: undefined });
  expect(row('photos')?.owner).toBe('a');
});

it('the idle timeout frees the lock, and the late commit fails', () => {
  const { send, reply, wait, row } = setUp(2_000);
  send('a', BEGIN, takeIfNew('a'));
  send('b', takeIfNew('b'));
  wait(1_500);
  expect(reply('b').kind).toBe('blocked');
  wait(300);
  expect(reply('b').row).toMatchObject({ owner: 'b' });
  expect(send('a', COMMIT)).toMatchObject({ kind: 'error', code: '08003' });
  expect(row('photos')?.owner).toBe('b');
});

it('nothing releases a committed claim', () => {
  const { send, wait, row } = setUp(2_000);
  send('a', takeIfNew('a'), { kind: 'close' });
  wait(60_000);
  expect(send('b', takeIfNew('b'))).toMatchObject({ kind: 'result', row: undefined });
  expect(row('photos')?.owner).toBe('a');
});

it('waiting for a lock does not count as idle', () => {
  const { send, reply } = setUp(1_000);
  send('a', BEGIN, takeIfNew('a'));
  send('b', BEGIN, takeIfNew('b'));
  send('a', ...Array(10).fill({ kind: 'select', table: 'photos', where: {} }), { kind: 'rollback' });
  expect(reply('b').row).toMatchObject({ owner: 'b' });
});

it('a retransmission is executed once', () => {
  const { send, row } = setUp();
  const add = { kind: 'update', table: 'counters', set: { likes: { add: 1 } }, where: {}, seq: 50 };
  send('a', add, add);
  expect(row('counters')?.likes).toBe(11);
});

it('a crash keeps only committed rows, and a late connect does not revive a session', () => {
  const { act, send, row } = setUp();
  send('a', BEGIN, takeIfNew('a'));
  act({ do: 'crash', target: 'database' });
  act({ do: 'restart', target: 'database' });
  expect(send('a', { kind: 'connect', seq: 1 }, COMMIT)).toMatchObject({ kind: 'error', code: '08003' });
  expect(row('photos')).toEqual({ id: 1, status: 'new' });
});

it('a late close does not end a newer session', () => {
  const { send, row } = setUp();
  const { sessionId } = send('a', { kind: 'connect', seq: 20 });
  send('a', { ...BEGIN, seq: 21, sessionId }, { ...takeIfNew('a'), seq: 22, sessionId });
  send('a', { kind: 'close', seq: 19 });
  expect(send('a', { ...COMMIT, seq: 23, sessionId })).toMatchObject({ kind: 'result', seq: 23 });
  expect(row('photos')?.owner).toBe('a');
});
