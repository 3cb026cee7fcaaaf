import { create } from 'zustand';

/*
 * A deployment replaces the files on a static host. A tab that was already open then requests chunks that no longer exist, and
 * retrying can't help.
 */

/** A chunk could not be fetched because the host has a new version of the page. */
export class NewVersionError extends Error {
  constructor(cause?: unknown) {
    super('There is a new version of this page.', { cause });
  }
}

type NewVersionState = {
  /** Whether a new version is known to be available. */
  readonly isAvailable: boolean;
  readonly loadStatus: 'idle' | 'loading' | 'failed';
};

export const useNewVersion = create<NewVersionState>(() => ({ isAvailable: false, loadStatus: 'idle' }));

/** A hash of the whole build (`scripts/site/offline.ts`). Undefined in development and in the one-file build. */
export const getBuildId = (page: Document | undefined = globalThis.document): string | undefined =>
  page?.querySelector<HTMLMetaElement>('meta[name="build"]')?.content;

/** Whether a reload has opened this page. */
export const isReload = (): boolean =>
  performance.getEntriesByType('navigation').some((timing) => 'type' in timing && timing.type === 'reload');

/**
 * The build id of the page at this URL, or undefined for a page that is not ours, such as a Wi-Fi login. With `no-store`
 * the host answers. With `no-cache` the service worker may, as it would for a reload.
 */
export async function fetchBuildId(cache: 'no-store' | 'no-cache'): Promise<string | undefined> {
  const response = await fetch(location.href, { cache });
  if (!response.ok) return undefined;
  return getBuildId(new DOMParser().parseFromString(await response.text(), 'text/html'));
}

/** Asks the host whether it serves another build by now. */
export async function checkForNewVersion(): Promise<boolean> {
  if (useNewVersion.getState().isAvailable) return true;
  if (getBuildId() === undefined) return false;
  const publishedId = await fetchBuildId('no-store').catch(() => undefined);
  if (publishedId === undefined || publishedId === getBuildId()) return false;
  useNewVersion.setState({ isAvailable: true });
  return true;
}

/** Holds background requests back while a new version loads, because they would keep the old service worker active. */
export async function waitWhileUpdating(): Promise<void> {
  if (useNewVersion.getState().loadStatus !== 'loading') return;
  await new Promise<void>((resolve) => {
    const unsubscribe = useNewVersion.subscribe(({ loadStatus }) => {
      if (loadStatus === 'loading') return;
      unsubscribe();
      resolve();
    });
  });
}
