import { PGlite } from '@electric-sql/pglite';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { elections } from '#engine/failures/unsimulated/elections.ts';
import { RECIPES } from '#engine/recipes/index.ts';
import type { Block } from '#engine/recipes/recipe.ts';

/* PGlite has one connection, so callers take turns. The expected counts are those of PostgreSQL 15 with eight at once. */

const database = new PGlite();
afterAll(() => database.close());

beforeEach(() =>
  database.exec(`
    DROP SCHEMA public CASCADE;
    CREATE SCHEMA public;
    CREATE TABLE leases (name text PRIMARY KEY, holder text, token int, expires timestamptz);
    INSERT INTO leases VALUES ('scheduler', '', 0, '-infinity');
    CREATE TABLE assignments (id int PRIMARY KEY, worker text, token int);
    CREATE TABLE charges (id serial, idempotency_key text UNIQUE, amount int);
    CREATE TABLE offsets (grp text, topic text, part int, last_offset int, PRIMARY KEY (grp, topic, part));
    CREATE TABLE photos (id int PRIMARY KEY, likes int DEFAULT 0, version int DEFAULT 1);
    INSERT INTO photos (id) VALUES (1);
    CREATE TABLE jobs (id serial, due timestamptz DEFAULT now(), attempts int DEFAULT 0);
    CREATE TABLE outbox (id serial, body text);
    CREATE TABLE inbox (job_id text PRIMARY KEY);
    CREATE TABLE tags (id serial, name text UNIQUE);
    CREATE TABLE accounts (id int PRIMARY KEY);
  `),
);

type Values = Record<string, string | number>;

const isPostgreSql = ({ language, stacks }: Block) => language === 'sql' && stacks.includes('java');

/** The statements of a recipe's block, with its parameters filled in. */
function getStatements(id: string, values: Values): string[] {
  const code = RECIPES[id]!.blocks.find(isPostgreSql)!.code.replace(/--.*/g, '');
  const filled = code.replace(/@(\w+)/g, (_, name) => JSON.stringify(values[name]).replaceAll('"', "'"));
  return filled.split(';').filter((statement) => statement.trim() !== '');
}

/** Returns the result of the last statement. */
async function call(id: string, values: Values = {}, from = 0) {
  const { rows, affectedRows } = (await database.exec(getStatements(id, values).slice(from).join(';'))).at(-1)!;
  return { row: rows[0], count: affectedRows };
}

async function callEach(id: string, calls: Values[], from = 0) {
  const results = [];
  for (const values of calls) results.push(await call(id, values, from));
  return results;
}

const eight = (getValues: (caller: number) => Values) => Array.from({ length: 8 }, (_, caller) => getValues(caller));
const getCounts = (results: { count?: number }[]) => results.map(({ count }) => count);
const read = async (query: string) => Object.values((await database.query(query)).rows[0]!)[0];
const ONE_OF_EIGHT = [1, 0, 0, 0, 0, 0, 0, 0];

test('covers every PostgreSQL block', () => {
  const ids = Object.keys(RECIPES).filter((id) => RECIPES[id]!.blocks.some(isPostgreSql));
  expect(ids.join(' ')).toBe(
    'lease release fencing idempotency-key offsets-in-storage atomic-update version-check get-or-create lock-order claim schedule-slot outbox inbox',
  );
});

test('one of eight wins the lease, and the fencing token rises only at a takeover', async () => {
  expect(
    getCounts(
      await callEach(
        'lease',
        eight((caller) => ({ me: `c${caller}` })),
      ),
    ),
  ).toEqual(ONE_OF_EIGHT);
  expect((await call('lease', { me: 'c0' })).row).toEqual({ token: 1 });
  expect((await call('release', { me: 'c1' })).count).toBe(0);
  expect((await call('release', { me: 'c0' })).count).toBe(1);
  expect((await call('lease', { me: 'c1' })).row).toEqual({ token: 2 });
});

test('storage accepts the fencing tokens 33, 34 and 34, and then refuses 33', async () => {
  const writes = [33, 34, 34, 33].map((token) => ({ id: 1, worker: 'w', token }));
  expect(getCounts(await callEach('fencing', writes))).toEqual([1, 1, 1, 0]);
});

test('eight requests with one idempotency key make one charge, and all get its id', async () => {
  const results = await callEach(
    'idempotency-key',
    eight(() => ({ key: 'order-1', amount: 5 })),
  );
  expect(results.map(({ row }) => row)).toEqual(eight(() => ({ id: 1, amount: 5 })));
  expect(await read('SELECT count(*) FROM charges')).toBe(1);
});

test('of the offsets 0, 1, 1, 0 and 2, the third and fourth change no row', async () => {
  const records = [0, 1, 1, 0, 2].map((offset) => ({ group: 'g', topic: 'photos', part: 0, offset }));
  expect(getCounts(await callEach('offsets-in-storage', records))).toEqual([1, 1, 0, 0, 1]);
});

test('eight atomic updates count eight likes', async () => {
  expect(
    (
      await callEach(
        'atomic-update',
        eight(() => ({ id: 1 })),
      )
    ).at(-1)!.row,
  ).toEqual({ likes: 8 });
});

test('one of eight writers that have read the same version wins', async () => {
  const writes = eight(() => ({ id: 1, likes: 1, version: 1 }));
  expect(getCounts(await callEach('version-check', writes))).toEqual(ONE_OF_EIGHT);
});

test('eight requests for one tag make one row, and all get its id', async () => {
  const results = await callEach(
    'get-or-create',
    eight(() => ({ name: 'cats' })),
  );
  expect(results.map(({ row }) => row)).toEqual(eight(() => ({ id: 1 })));
  expect(await read('SELECT count(*) FROM tags')).toBe(1);
});

test.each([
  { from: 1, to: 3 },
  { from: 3, to: 1 },
])('a transfer from account $from to $to locks only these two, the lower id first', async (transfer) => {
  await database.exec('INSERT INTO accounts VALUES (3), (2), (1)');
  await database.exec('BEGIN');
  const { rows } = await database.query(getStatements('lock-order', transfer)[0]!);
  // A row lock stores the id of its transaction in xmax.
  const locked = await read("SELECT array_agg(id ORDER BY id) FROM accounts WHERE xmax <> '0'");
  await database.exec('ROLLBACK');
  expect(rows).toEqual([{ id: 1 }, { id: 3 }]);
  expect(locked).toEqual([1, 3]);
});

test('eight workers claim six jobs, each once', async () => {
  await database.exec('INSERT INTO jobs (attempts) SELECT 0 FROM generate_series(1, 6)');
  const claimed = (
    await callEach(
      'claim',
      eight(() => ({})),
    )
  ).flatMap(({ row }) => row?.id ?? []);
  expect(claimed.toSorted()).toEqual([1, 2, 3, 4, 5, 6]);
});

test('one of eight instances wins a slot', async () => {
  const slot = { slot: '2026-01-01T03:00:00Z' };
  const first = await call('schedule-slot', slot);
  expect(getCounts([first, ...(await callEach('schedule-slot', eight(() => slot).slice(1), 1))])).toEqual(ONE_OF_EIGHT);
});

test('the outbox keeps a job until the relay commits', async () => {
  const statements = getStatements('outbox', { photo: 2, job: 'thumbnail 2' });
  await database.exec(statements.slice(0, -1).join(';'));
  await database.exec('ROLLBACK');
  expect(await read('SELECT count(*) FROM photos, outbox WHERE photos.id = 2')).toBe(1);
  const [, taken] = await database.exec(statements.slice(-3).join(';'));
  expect(taken!.rows).toEqual([{ id: 1, body: 'thumbnail 2' }]);
  expect(await read('SELECT count(*) FROM outbox')).toBe(0);
});

test('eight deliveries through the inbox have one effect', async () => {
  expect(
    getCounts(
      await callEach(
        'inbox',
        eight(() => ({ job: 'job-1', photo: 1 })),
      ),
    ),
  ).toEqual(ONE_OF_EIGHT);
  expect(await read('SELECT likes FROM photos')).toBe(1);
});

test.each(['42', '-1', '5000000000', '-9223372036854775807'])(
  'the query for advisory locks shows the key %s',
  async (key) => {
    const { confirm } = elections['leader-election/advisory-lock-lost']!.page;
    const [query] = /SELECT [^`]*pg_locks[^`]*/.exec(confirm.join(' '))!;
    await database.exec(`SELECT pg_advisory_unlock_all(), pg_advisory_lock(${key})`);
    expect(await read(`SELECT key::text FROM (${query}) AS locks`)).toBe(key);
  },
);
