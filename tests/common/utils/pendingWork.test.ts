import { afterEach, beforeEach, expect, test } from 'vitest';
import { beginWork, createWorkFlag, reportPendingWork, trackWork } from '#common/utils/pendingWork.ts';

let isPending = false;
// Test files share this module, but only the page's entry point uses the kind `start`.
beforeEach(() =>
  reportPendingWork((kinds) => {
    isPending = kinds.includes('start');
  }),
);
afterEach(() => reportPendingWork(undefined));

test('overlapping work is pending until all of it has ended', () => {
  const [endFirst, endSecond] = [beginWork('start'), beginWork('start')];
  endFirst();
  endFirst();
  expect(isPending).toBe(true);
  endSecond();
  expect(isPending).toBe(false);
});

test('a flag that was set twice is cleared by one call', () => {
  const setPending = createWorkFlag('start');
  setPending(true);
  setPending(true);
  expect(isPending).toBe(true);
  setPending(false);
  expect(isPending).toBe(false);
});

test('a rejected promise ends its work, and still rejects', async () => {
  const work = trackWork('start', Promise.reject(new Error('offline')));
  expect(isPending).toBe(true);
  await expect(work).rejects.toThrow('offline');
  expect(isPending).toBe(false);
});
