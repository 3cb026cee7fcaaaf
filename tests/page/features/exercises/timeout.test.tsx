import { act, render, renderHook, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { runCode } from '#page/features/exercises/runCode.ts';
import { StressTest } from '#page/features/exercises/StressTest.tsx';
import { useGrading } from '#page/features/exercises/useGrading.ts';
import { type StepTask, StepTaskContext } from '#page/features/lessons/stepTask.ts';
import { afterFailure } from '#worlds/work-queue/teaching/exercises/afterFailure/index.ts';

let requestCount = 0;

/** Acknowledges a request and then stays silent, as on a machine that is too busy. */
class StarvedWorker extends EventTarget {
  postMessage({ id, request }: { readonly id: number; readonly request?: object }): void {
    if (request === undefined) return;
    requestCount++;
    setTimeout(() => this.dispatchEvent(new MessageEvent('message', { data: { id } })));
  }
  terminate(): void {}
}

beforeEach(() => {
  requestCount = 0;
  vi.useFakeTimers();
  vi.stubGlobal('Worker', StarvedWorker);
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const { code } = afterFailure.solution;
const waitForTimeout = () => act(() => void vi.advanceTimersByTime(60_000));

it('grades the same code again after a timeout', () => {
  const { result } = renderHook(() => useGrading(afterFailure, code, () => {}));
  waitForTimeout();
  expect(result.current).toMatchObject({ isFinished: true, codeError: { isTimeout: true } });
  act(() => result.current.retry());
  expect(result.current.isFinished).toBe(false);
  waitForTimeout();
  expect(requestCount).toBe(2);
});

it('ends a stress test that a grading overlaps', () => {
  const onEvent = vi.fn();
  runCode({ do: 'attack', exercise: afterFailure.id, code, runs: 100 }, onEvent);
  renderHook(() => useGrading(afterFailure, code, () => {}));
  waitForTimeout();
  expect(onEvent).toHaveBeenLastCalledWith({ kind: 'over' });
});

it('offers a step’s stress test again after a timeout, and doesn’t blame the code', () => {
  let task: StepTask | undefined;
  const setTask = (next: StepTask | undefined) => {
    task = next;
  };
  render(
    <StepTaskContext value={setTask}>
      <StressTest exercise={afterFailure} code={code} isStepTask />
    </StepTaskContext>,
  );
  act(() => task!.onPress());
  waitForTimeout();
  expect(screen.getByRole('status')).toHaveTextContent(/^This run took too long.* You can try it again\.$/);
  expect(task).toMatchObject({ isDone: false, isDisabled: false });
});
