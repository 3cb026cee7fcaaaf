import { expect, it } from 'vitest';
import { getCutOffSides } from '#engine/simulation/kernel/partitionSides.ts';

const parseSides = (text: string) => text.split('/').map((side) => side.split(' ').filter(Boolean));

it.each([
  ['the minority, even with all clients', 'server-1 client-1 client-2/server-2 server-3', [0]],
  ['the minority, if it is listed last', 'server-2 server-3/server-1 client-1 client-2', [1]],
  ['the minority, even with all workers', 'server-1 server-2/server-3 worker-1 worker-2', [1]],
  ['the first of equal halves', 'server-1 client-1/server-2', [0]],
  ['a lone client', 'server-1/client-1', [1]],
  ['all but the largest of three sides', 'server-1/server-2 server-3/server-4', [0, 2]],
  ['the smaller side, without counting producers', 'broker worker-1/worker-2 producer-1 producer-2', [1]],
  ['a load balancer’s clients', 'dispatcher/clients', [1]],
  ['nobody if the other side is empty', 'client-1/', []],
])('a partition cuts off %s', (_, text, indexes) => {
  const sides = parseSides(text);
  expect(getCutOffSides(sides)).toEqual(indexes.map((index) => sides[index]));
});
