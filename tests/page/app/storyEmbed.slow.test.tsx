import { render } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { App } from '#page/app/App.tsx';
import { preloadPage } from '#page/app/preload.ts';

test.each([
  { keys: '', isCached: true },
  { keys: 'ui=stage&', isCached: false },
])('a story with “$keys” preloads and caches the site: $isCached', ({ keys, isCached }) => {
  const schedule = vi.spyOn(globalThis, 'setTimeout');
  Object.assign(navigator, { connection: { saveData: false } });
  onTestFinished(() => {
    Object.assign(navigator, { connection: { saveData: true } });
    schedule.mockRestore();
    history.replaceState(null, '', '#');
  });
  history.replaceState(null, '', `#/story?${keys}s=sandbox-queue&t=9000&e=7`);
  const { unmount } = render(<App />);
  unmount();
  expect(schedule.mock.calls.some(([task]) => task === preloadPage)).toBe(isCached);
});
