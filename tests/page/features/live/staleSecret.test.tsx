import { render, screen } from '@testing-library/react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { browserStorage } from '#page/features/live/browserStorage.ts';
import { joinLiveSession } from '#page/features/live/join.tsx';
import { getSecretKey, readBrowserKey, readTabKey, SECRET_TAB_KEY } from '#page/features/live/savedKeys.ts';

test('the URL of an earlier workshop’s projector says so, and leaves the current secret in the browser', async () => {
  onTestFinished(() => {
    localStorage.clear();
    sessionStorage.clear();
    document.documentElement.removeAttribute('data-theme');
  });
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  vi.stubGlobal('fetch', async () => new Response('Only the trainer can lead.', { status: 403 }));
  browserStorage.write(getSecretKey('today'), 'the-secret-of-today');

  render(await joinLiveSession('today', '#lead=the-secret-of-yesterday', null));

  screen.getByRole('heading', { name: 'A new workshop has begun.' });
  expect(readBrowserKey(getSecretKey('today'))).toBe('the-secret-of-today');
  expect(readTabKey(SECRET_TAB_KEY, 'today')).toBeUndefined();
});
