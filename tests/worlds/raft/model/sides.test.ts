import { expect, test } from 'vitest';
import { getClientSides } from '#worlds/raft/model/metrics/sides.ts';

test.each([
  ['server-1 client-1 client-2', 'server-2 server-3', 'small'],
  ['server-1 server-2 client-1', 'server-3', 'big'],
  ['server-1 client-1', 'server-2', 'big'],
  ['server-1', 'server-2 client-1', 'small'],
])('between %s and %s, the metrics count client 1 on the %s side, as released', (first, second, side) => {
  const sides = [first.split(' '), second.split(' ')];
  expect(getClientSides(sides, () => 0).get('client-1')?.side).toBe(side);
});
