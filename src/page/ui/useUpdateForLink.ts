import { useEffect, useState } from 'react';
import { loadNewVersion } from './loadNewVersion.ts';
import { checkForNewVersion, getBuildId } from './newVersion.ts';

/** After this long, a host that doesn't answer no longer holds the page up. Its answer still counts. */
const CHECK_TIMEOUT_MS = 2_000;

/** `settled`: this version stays, because there is no other, it can't be loaded, or the page is in use. */
type UpdateStatus = 'checking' | 'downloading' | 'settled';

let isPageInUse = false;

/** Call at startup. From the user's first input on, the page never reloads by itself. */
export function trackPageUse(): void {
  const markInUse = () => {
    isPageInUse = true;
  };
  for (const type of ['pointerdown', 'keydown', 'click', 'drop'])
    addEventListener(type, markInUse, { capture: true, once: true });
}

/** The builds that have reloaded this history entry. Each may do so once, so a stale cache can't cause a loop. */
function getReloadedBuilds(): readonly unknown[] {
  const builds: unknown = history.state?.reloadedBuilds;
  return Array.isArray(builds) ? builds : [];
}

const mayReload = (): boolean =>
  !isPageInUse && document.documentElement.dataset.live === undefined && !getReloadedBuilds().includes(getBuildId());

/**
 * For a link that this version doesn't understand, and a newer one may: looks for a new version, and loads it at the
 * same URL unless the page is in use. Does nothing while `link` is undefined.
 */
export function useUpdateForLink(link: string | undefined): UpdateStatus {
  const [progress, setProgress] = useState<{ readonly link: string; readonly status: UpdateStatus }>();
  useEffect(() => {
    if (link === undefined || getBuildId() === undefined) return;
    // This version may rewrite the URL meanwhile, without the parts that it doesn't know.
    const { href } = location;
    // Without the entry's ID, the writes that this version makes as it unloads can't reach the entry either.
    const { entry: _, ...state } = history.state ?? {};
    let isCancelled = false;
    const report = (status: UpdateStatus) => isCancelled || setProgress({ link, status });
    const timer = setTimeout(() => report('settled'), CHECK_TIMEOUT_MS);
    const update = async () => {
      const isAvailable = await checkForNewVersion();
      clearTimeout(timer);
      if (isCancelled || !isAvailable || !mayReload()) return report('settled');
      report('downloading');
      const isReloading = await loadNewVersion({
        isStillWanted: () => !isCancelled && mayReload(),
        onBeforeReload: () =>
          history.replaceState({ ...state, reloadedBuilds: [...getReloadedBuilds(), getBuildId()] }, '', href),
      });
      if (!isReloading) report('settled');
    };
    void update();
    return () => {
      isCancelled = true;
      clearTimeout(timer);
    };
  }, [link]);
  if (link === undefined || getBuildId() === undefined) return 'settled';
  if (progress?.link === link) return progress.status;
  return mayReload() ? 'checking' : 'settled';
}
