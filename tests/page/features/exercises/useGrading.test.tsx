import { renderHook } from '@testing-library/react';
import { expect, it } from 'vitest';
import { passesAllChecks, useGrading } from '#page/features/exercises/useGrading.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';

it('does not pass a rule that throws in just one test case', async () => {
  const { code } = afterFailure.solution;
  const { result, rerender } = renderHook((one: string) => useGrading(afterFailure, one, () => {}), {
    initialProps: code,
  });
  await expect.poll(() => passesAllChecks(result.current)).toBe(true);
  // Only the first test case has this many failing jobs.
  rerender(code.replace('{\n', '{\n  if (failed.job > 12) giveup();\n'));
  await expect.poll(() => result.current.crashedRun?.testCase).toBe(afterFailure.testCases[0]!.id);
  await expect.poll(() => result.current.isFinished).toBe(true);
  expect(passesAllChecks(result.current)).toBe(false);
});
