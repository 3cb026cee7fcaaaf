import { expect, it, onTestFinished, vi } from 'vitest';
import { backUpHistoryEntry, getHistoryEntryId, restoreHistoryEntry } from '#page/state/historyEntries.ts';

it.each([
  ['reload', '#/play?s=naive&r=2'],
  ['navigate', '#/play?s=naive'],
])('a page without history state, reached by %s, opens %s', (type, expected) => {
  const timings = [{ type } as PerformanceNavigationTiming];
  const spy = vi.spyOn(performance, 'getEntriesByType').mockReturnValue(timings);
  onTestFinished(() => {
    spy.mockRestore();
    history.replaceState(null, '', location.pathname);
  });
  history.replaceState(null, '', '#/play?s=naive&r=2');
  backUpHistoryEntry(getHistoryEntryId());
  history.replaceState(null, '', '#/play?s=naive');
  restoreHistoryEntry();
  expect(location.hash).toBe(expected);
});
