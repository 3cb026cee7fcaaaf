import { expect, test } from 'vitest';
import { formatMissedReason } from '#engine/simulation/scenarios/formatMissedReason.ts';

test.each([
  ['worker-1 is down', 'worker-1 isn’t running'],
  ['worker-1 is down already', 'worker-1 isn’t running'],
  ['worker-1 is not down', 'worker-1 has not crashed or stopped'],
  ['no consumer is down', 'no consumer has crashed or stopped'],
  [
    'server-1 is not down, and a disk can only be wiped while its owner is',
    'server-1 is still running, and its disk can only be wiped after a crash',
  ],
  ['the photo store is down already', 'the photo store is down already'],
  ['worker-1 is paused already', 'worker-1 is already frozen'],
  ['worker-1 is not paused', 'worker-1 isn’t frozen'],
])('the recorded reason “%s” is shown as “%s”', (recorded, shown) => {
  expect(formatMissedReason(recorded)).toBe(shown);
});
