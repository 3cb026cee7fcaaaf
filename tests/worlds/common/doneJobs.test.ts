import { expect, test } from 'vitest';
import type { WorldView } from '#engine/simulation/kernel/types.ts';
import { doneJobs } from '#worlds/common/model/doneJobs.ts';
import type { JobsWorld } from '#worlds/common/model/world.ts';

test('a job that is done says how many times it was done, and how many duplicates were ignored', () => {
  const recent = [
    { itemId: 1, by: 'worker-1', times: 1, recognised: 0 },
    { itemId: 2, by: 'worker-2', times: 1, recognised: 1 },
    { itemId: 3, by: 'worker-1', times: 2, recognised: 3 },
  ];
  const ledger = new Map(recent.map((row) => [row.itemId, row]));
  const view = {
    process: () => ({ kind: 'result-store', data: { ledger, recent } }),
  } as unknown as WorldView<JobsWorld>;
  expect(doneJobs(view)).toEqual({
    title: 'Done',
    count: 3,
    jobs: [
      { id: 3, who: 'worker-1', words: 'done twice; duplicate ignored 3 times' },
      { id: 2, who: 'worker-2', words: 'duplicate ignored once' },
      { id: 1, who: 'worker-1', words: '' },
    ],
  });
});
