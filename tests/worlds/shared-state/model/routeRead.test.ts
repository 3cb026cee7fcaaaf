import { expect, it } from 'vitest';
import { INITIAL_TABLES } from '#worlds/shared-state/model/protocol/database.ts';
import { routeRead } from '#worlds/shared-state/model/protocol/replica.actions.ts';
import { execute, openDatabase } from '#worlds/shared-state/model/sql/execute.ts';

it.each([
  ['behind the session token', 6, 'retried'],
  ['exactly at the session token', 7, 'fresh'],
  ['ahead of the session token', 8, 'fresh'],
])('a read from a replica that is %s', (_, position, outcome) => {
  const select = { kind: 'select', table: 'counters', where: { id: 1 }, minPosition: 7 } as const;
  const { executions } = execute(openDatabase(INITIAL_TABLES), 'app-1', select);
  // The second read goes to the copy that lags.
  const { effects } = routeRead({ tables: INITIAL_TABLES, position, shipments: [], reads: 1 }, executions);
  expect(effects).toMatchObject([{ fact: { kind: 'replicaRead', outcome } }]);
});
