import { describe, expect, it } from 'vitest';
import { execute, openDatabase } from '#worlds/shared-state/model/sql/execute.ts';
import type { Assignments, Columns, Statement, TableName } from '#worlds/shared-state/model/sql/statement.ts';

/* Every expected value was observed on PostgreSQL 15.18. A to D are connections. */

const BEGIN: Statement = { kind: 'begin', isolation: 'readCommitted' };
const BEGIN_REPEATABLE: Statement = { kind: 'begin', isolation: 'repeatableRead' };
const COMMIT: Statement = { kind: 'commit' };
const ROLLBACK: Statement = { kind: 'rollback' };

const select = (table: TableName, where: Columns = {}, lock?: 'forUpdate' | 'skipLocked'): Statement => ({
  kind: 'select',
  table,
  where,
  lock,
});
const insert = (table: TableName, values: Columns): Statement => ({ kind: 'insert', table, values });
const update = (table: TableName, set: Assignments, where: Columns = {}): Statement => ({
  kind: 'update',
  table,
  set,
  where: { id: 1, ...where },
});
const next = (lock?: 'forUpdate' | 'skipLocked') => select('photos', { status: 'new' }, lock);
const take = (owner: string, where?: Columns) => update('photos', { status: 'taken', owner }, where);
const READ = select('counters');

/** `last` has each connection's latest outcome: a row's id, "no row", "waits" or an error code. */
function setUp() {
  let database = openDatabase({});
  const last: Record<string, number | string> = {};
  function run(connection: string, ...statements: Statement[]) {
    for (const statement of statements) {
      const step = execute(database, connection, statement);
      database = step.database;
      for (const { connection, result } of step.executions)
        last[connection] =
          result.status === 'ok' ? (result.row?.id ?? 'no row') : result.status === 'error' ? result.code : 'waits';
    }
    return last[connection];
  }
  function read(table: TableName, connection = 'observer') {
    const { result } = execute(database, connection, select(table)).executions[0]!;
    return result.status === 'ok' ? result.row : result.status;
  }
  run(
    'setup',
    ...[1, 2, 3].map((id) => insert('photos', { id, status: 'new' })),
    insert('counters', { id: 1, n: 10, version: 1 }),
  );
  return { run, read, last };
}

describe('two connections claim one row', () => {
  it.each([
    { where: undefined, outcome: 1, owner: 'B' },
    { where: { status: 'new' }, outcome: 'no row', owner: 'A' },
  ])('in transactions, with the condition $where, $owner owns it', ({ where, outcome, owner }) => {
    const { run, read, last } = setUp();
    expect([run('A', BEGIN, next()), run('B', BEGIN, next())]).toEqual([1, 1]);
    expect([run('A', take('A', where)), run('B', take('B', where))]).toEqual([1, 'waits']);
    run('A', COMMIT);
    expect(last.B).toBe(outcome);
    run('B', COMMIT);
    expect(read('photos')).toMatchObject({ owner });
  });

  it('without transactions, the second conditional update matches nothing at once', () => {
    const { run, read } = setUp();
    expect(['A', 'B'].map((name) => run(name, take(name, { status: 'new' })))).toEqual([1, 'no row']);
    expect(read('photos')).toMatchObject({ owner: 'A' });
  });
});

describe('two transactions raise a counter', () => {
  const WRITE = update('counters', { n: 11 });
  const ADD = update('counters', { n: { add: 1 } });
  const CHECK = update('counters', { n: 11, version: 2 }, { version: 1 });

  function race(begin: Statement, write: Statement, end: Statement) {
    const server = setUp();
    for (const name of ['A', 'B']) server.run(name, begin, READ);
    expect([server.run('A', write), server.run('B', write)]).toEqual([1, 'waits']);
    expect(server.read('counters')).toMatchObject({ n: 10 });
    server.run('A', end);
    return server;
  }

  it.each([
    { title: 'a plain write loses an update', begin: BEGIN, write: WRITE, end: COMMIT, outcome: 1, n: 11 },
    { title: 'an atomic update adds to the new row', begin: BEGIN, write: ADD, end: COMMIT, outcome: 1, n: 12 },
    { title: 'an old version matches no row', begin: BEGIN, write: CHECK, end: COMMIT, outcome: 'no row', n: 11 },
    {
      title: 'repeatable read refuses a plain write',
      begin: BEGIN_REPEATABLE,
      write: WRITE,
      end: COMMIT,
      outcome: '40001',
      n: 11,
    },
    {
      title: 'repeatable read refuses an atomic update',
      begin: BEGIN_REPEATABLE,
      write: ADD,
      end: COMMIT,
      outcome: '40001',
      n: 11,
    },
    {
      title: 'repeatable read writes after a rollback',
      begin: BEGIN_REPEATABLE,
      write: WRITE,
      end: ROLLBACK,
      outcome: 1,
      n: 11,
    },
  ])('$title', ({ begin, write, end, outcome, n }) => {
    const { run, read, last } = race(begin, write, end);
    expect(last.B).toBe(outcome);
    run('B', COMMIT);
    expect(read('counters')).toMatchObject({ n });
  });

  it('a retry with the new version succeeds', () => {
    const { run, read } = race(BEGIN, CHECK, COMMIT);
    run('B', COMMIT, update('counters', { n: 12, version: 3 }, { version: 2 }));
    expect(read('counters')).toMatchObject({ n: 12 });
  });

  it('a new transaction succeeds after error 40001', () => {
    const { run, read } = race(BEGIN_REPEATABLE, WRITE, COMMIT);
    run('B', COMMIT, BEGIN_REPEATABLE, READ);
    expect(read('counters', 'B')).toMatchObject({ n: 11 });
    run('B', update('counters', { n: 12 }), COMMIT);
    expect(read('counters')).toMatchObject({ n: 12 });
  });
});

describe('locking reads', () => {
  it('FOR UPDATE waits although other rows are free', () => {
    const { run, last } = setUp();
    expect(['A', 'B', 'C'].map((name) => run(name, BEGIN, next('forUpdate')))).toEqual([1, 'waits', 'waits']);
    run('A', update('photos', { status: 'done' }), COMMIT);
    expect(last).toMatchObject({ B: 2, C: 'waits' });
  });

  it('SKIP LOCKED takes the next free row', () => {
    const { run } = setUp();
    expect(['A', 'B', 'C', 'D'].map((name) => run(name, BEGIN, next('skipLocked')))).toEqual([1, 2, 3, 'no row']);
    expect(run('D', next())).toBe(1);
    run('A', ROLLBACK);
    expect(run('D', next('skipLocked'))).toBe(1);
  });

  it('outside a transaction, the lock ends with the statement', () => {
    const { run } = setUp();
    expect(['A', 'B'].map((name) => run(name, next('skipLocked')))).toEqual([1, 1]);
  });
});

it.each([
  { end: COMMIT, outcome: 'no row' },
  { end: ROLLBACK, outcome: 1 },
])('an insert waits for an uncommitted equal key, until its $end.kind', ({ end, outcome }) => {
  const { run, read, last } = setUp();
  run('A', BEGIN, insert('runs', { id: 1 }));
  expect([run('B', select('runs')), run('B', insert('runs', { id: 1 }))]).toEqual(['no row', 'waits']);
  run('A', end);
  expect(last.B).toBe(outcome);
  expect(read('runs')).toEqual({ id: 1 });
});

it('writes appear together at the commit, except in older snapshots', () => {
  const { run } = setUp();
  const photo = select('photos', { id: 4 });
  expect(run('A', BEGIN, insert('photos', { id: 4 }), insert('outbox', { photo: 4 }), photo)).toBe(4);
  run('B', BEGIN);
  for (const statement of [photo, select('photos', { id: 4 }, 'forUpdate'), take('B', { id: 4 }), select('outbox')])
    expect(run('B', statement)).toBe('no row');
  expect(run('C', BEGIN_REPEATABLE, photo)).toBe('no row');
  run('D', BEGIN_REPEATABLE);
  run('A', COMMIT);
  expect([run('B', photo), run('B', select('outbox')), run('C', photo), run('D', photo)]).toEqual([4, 1, 'no row', 4]);
});
