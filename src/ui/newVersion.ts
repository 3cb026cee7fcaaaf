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

/** Whether a new version is known to be available, and how to switch to it. */
export const useNewVersion = create(() => ({ isAvailable: false, activate: () => location.reload() }));

/** Asks the host whether it serves another build by now: its HTML then names another entry script. */
export async function checkForNewVersion(): Promise<boolean> {
  if (useNewVersion.getState().isAvailable) return true;
  const script = globalThis.document?.querySelector('script[type="module"][src]')?.getAttribute('src');
  if (!script) return false;
  try {
    const response = await fetch(location.href, { cache: 'no-store' });
    if (!response.ok || (await response.text()).includes(script)) return false;
  } catch {
    // Offline: we can't tell.
    return false;
  }
  useNewVersion.setState({ isAvailable: true });
  return true;
}
