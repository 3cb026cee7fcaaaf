import { expect, test } from 'vitest';
import { getVerdictCode } from '#engine/curriculum/verdict.ts';
import { verdicts } from '#worlds/load-balancing/teaching/verdicts.ts';

test.each([
  { earlier: 'be-the-dispatcher', later: 'one-slow-worker' },
  { earlier: 'aws-2015', later: 'storm-cures' },
])('the verdict of $earlier doesn’t show the code that answers $later', ({ earlier, later }) => {
  expect(getVerdictCode(verdicts[earlier]!)?.recipe).not.toBe(getVerdictCode(verdicts[later]!)!.recipe);
});
