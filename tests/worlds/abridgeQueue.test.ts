import { expect, test, vi } from 'vitest';
import { createDeque } from '#engine/simulation/kernel/persistentDeque.ts';
import { abridgeQueue, MAX_SHOWN_JOBS } from '#worlds/common/picture/sceneHelpers.ts';

const createJobs = (length: number) => Array.from({ length }, (_, id) => id);

test.each([0, MAX_SHOWN_JOBS, MAX_SHOWN_JOBS + 1])('keeps all of %i jobs', (length) => {
  expect(abridgeQueue(createDeque(createJobs(length)))).toEqual(createJobs(length));
});

test('keeps the first jobs of a backlog and its last, without visiting the rest', () => {
  const queue = createDeque(createJobs(1_000));
  const iterator = queue[Symbol.iterator]();
  const next = vi.spyOn(iterator, 'next');
  queue[Symbol.iterator] = () => iterator;
  expect(abridgeQueue(queue)).toEqual([...createJobs(MAX_SHOWN_JOBS), 999]);
  expect(next).toHaveBeenCalledTimes(MAX_SHOWN_JOBS + 1);
});
