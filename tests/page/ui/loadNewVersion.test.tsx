import { expect, it, onTestFinished, vi } from 'vitest';
import { loadNewVersion } from '#page/ui/loadNewVersion.ts';
import { useNewVersion } from '#page/ui/newVersion.ts';

it('doesn’t reload a page that the user has begun to use during the switch', async () => {
  onTestFinished(() => {
    vi.unstubAllGlobals();
    useNewVersion.setState(useNewVersion.getInitialState());
  });
  let isInUse = false;
  vi.stubGlobal('fetch', async () => {
    isInUse = true;
    return new Response('<meta name="build" content="newer">');
  });
  expect(await loadNewVersion({ isStillWanted: () => !isInUse })).toBe(false);
  expect(useNewVersion.getState().loadStatus).toBe('idle');
});
