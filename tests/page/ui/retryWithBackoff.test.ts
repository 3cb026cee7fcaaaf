import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { NewVersionError } from '#page/ui/newVersion.ts';
import { retryWithBackoff } from '#page/ui/retryWithBackoff.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

it('backs off exponentially, up to ten seconds, until the first success', async () => {
  const seconds: number[] = [];
  const onLoaded = vi.fn();
  retryWithBackoff(
    async () => (seconds.push(Date.now() / 1_000) < 7 ? Promise.reject(new Error('Away')) : 'here'),
    onLoaded,
  );
  await vi.advanceTimersByTimeAsync(100_000);
  expect(seconds).toEqual([0, 1, 3, 7, 15, 25, 35]);
  expect(onLoaded.mock.calls).toEqual([['here']]);
});

it.each([
  ['while it loads', 50, () => Promise.resolve()],
  ['before a failure', 50, () => Promise.reject(new Error('Away'))],
  ['while it waits', 500, () => Promise.reject(new Error('Away'))],
  ['by a new version', 60_000, () => Promise.reject(new NewVersionError())],
])('stops retrying when cancelled %s', async (_, stopMs, end) => {
  const load = vi.fn(() => new Promise((resolve) => setTimeout(resolve, 100)).then(end));
  const onLoaded = vi.fn();
  setTimeout(retryWithBackoff(load, onLoaded), stopMs);
  await vi.advanceTimersByTimeAsync(100_000);
  expect(load).toHaveBeenCalledOnce();
  expect(onLoaded).not.toHaveBeenCalled();
});
