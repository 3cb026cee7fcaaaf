import { render } from '@testing-library/react';
import { StrictMode } from 'react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { joinAsPresenter } from '#page/features/live/joinAsPresenter.tsx';
import { getPositionKey } from '#page/features/live/presenterPosition.ts';

/* The timers, listeners and channels of a presenter's page run only while that page is mounted. */

const WORKSHOP = 'today';

const openChannels = new Set<FakeChannel>();

class FakeChannel {
  constructor(readonly name: string) {
    openChannels.add(this);
  }
  close(): void {
    openChannels.delete(this);
  }
}

const countPresenterChannels = () => [...openChannels].filter(({ name }) => name.endsWith(WORKSHOP)).length;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('BroadcastChannel', FakeChannel);
  // The server never answers.
  vi.stubGlobal('fetch', () => new Promise(() => {}));
});

afterEach(() => {
  vi.useRealTimers();
  openChannels.clear();
  localStorage.clear();
});

const join = () => joinAsPresenter(WORKSHOP, 'secret', 'tab', null);
const mount = async () => render(await join(), { wrapper: StrictMode });
const readSavedHash = () => JSON.parse(localStorage.getItem(getPositionKey(WORKSHOP)) ?? '{}').hash;

test.each([
  ['periodically', () => vi.advanceTimersByTime(1_000)],
  ['on pagehide', () => window.dispatchEvent(new Event('pagehide'))],
  ['on visibilitychange', () => window.dispatchEvent(new Event('visibilitychange'))],
])('the position is saved %s, until the page unmounts', async (_, triggerSave) => {
  const page = await mount();
  history.replaceState(null, '', '#/play?s=naive');
  triggerSave();
  expect(readSavedHash()).toBe('#/play?s=naive');

  page.unmount();
  history.replaceState(null, '', '#/play?s=herd');
  triggerSave();
  expect(readSavedHash()).toBe('#/play?s=naive');
});

test('other tabs are answered until the page unmounts', async () => {
  const page = await mount();
  expect(countPresenterChannels()).toBe(1);
  page.unmount();
  expect(countPresenterChannels()).toBe(0);
});

test('a page that is never rendered saves no position and answers no tab', async () => {
  await join();
  vi.advanceTimersByTime(1_000);
  expect(readSavedHash()).toBeUndefined();
  expect(countPresenterChannels()).toBe(0);
});
