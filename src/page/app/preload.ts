import { create } from 'zustand';
import { preloadModules, useNewVersion } from '../ui/index.ts';
import { cacheForOffline } from './offline.ts';

type PreloadState = {
  /** How many lazy modules there are, and how many of them could not be loaded. */
  readonly total: number;
  readonly failed: number;
  /** Whether the service worker has cached the page. Undefined while that is unknown, or where nothing is cached. */
  readonly isCached: boolean | undefined;
};

const INITIAL_STATE: PreloadState = { total: 0, failed: 0, isCached: undefined };

const usePreload = create(() => INITIAL_STATE);

/** Whether the user has asked the browser to use less data (`Save-Data`). */
export const isSavingData = (): boolean =>
  (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true;

/** Loads the rest of the page in the background, then caches it for offline use. */
export async function preloadPage(): Promise<void> {
  usePreload.setState(INITIAL_STATE);
  usePreload.setState(await preloadModules());
  usePreload.setState({ isCached: await cacheForOffline().catch(() => false) });
}

type PreloadStatus = {
  readonly message?: string;
  readonly action?: 'update' | 'retry';
};

/** What the footer and the help say about preloading. Empty while it is in progress. */
export function usePreloadStatus(): PreloadStatus {
  const { total, failed, isCached } = usePreload();
  const { isAvailable } = useNewVersion();
  if (isAvailable) return { message: 'There is a new version of this page.', action: 'update' };
  if (failed > 0)
    return {
      message: `${failed === 1 ? 'One part' : `${failed} parts`} of ${total} could not be loaded yet.`,
      action: 'retry',
    };
  if (isCached === undefined) return {};
  return isCached
    ? { message: 'Everything is loaded. From now on, this page works offline.' }
    : { message: 'Everything is loaded, but this browser couldn’t save it for offline use.', action: 'retry' };
}
