import { getOwnController } from '../ui/loadNewVersion.ts';
import { useNewVersion, waitWhileUpdating } from '../ui/newVersion.ts';

/**
 * Registers the service worker that caches the site for offline use (`scripts/site/offlineWorker.js`). Resolves to whether
 * everything is cached: browsers refuse on insecure origins and when storage is full. Resolves to undefined if the site
 * should not be cached, or has an update. An update waits until the user accepts it, because a workshop may be in the
 * middle of a run.
 */
export async function cacheForOffline(): Promise<boolean | undefined> {
  const { serviceWorker } = navigator;
  // Don't cache a page served by `cli/live`: that server is temporary, and another site may later use its origin.
  if (document.documentElement.dataset.site !== undefined) return undefined;
  if (import.meta.env.DEV || serviceWorker === undefined) return false;
  await waitWhileUpdating();
  const registration = await serviceWorker.register('./offline.js').catch(() => undefined);
  if (registration === undefined) return false;
  const offerUpdate = (worker: ServiceWorker | null) => {
    // The first installation is not an update.
    if (worker !== null && getOwnController() !== undefined) useNewVersion.setState({ isAvailable: true });
  };
  offerUpdate(registration.waiting);
  const watchInstallation = () => {
    const { installing } = registration;
    installing?.addEventListener('statechange', () => installing.state === 'installed' && offerUpdate(installing));
  };
  // The browser looks for an update on each visit, and may have found it already.
  watchInstallation();
  registration.addEventListener('updatefound', watchInstallation);
  // After a hard reload the page has no controller, and may be newer than the cache.
  if (getOwnController() === undefined && registration.active !== null) await registration.update().catch(() => {});
  const { installing, waiting, active } = registration;
  const worker = getOwnController() ?? installing ?? waiting ?? active;
  if (worker === null || !(await waitForActivation(worker))) return false;
  if (getOwnController() === undefined) {
    const claimed = new Promise((resolve) =>
      serviceWorker.addEventListener('controllerchange', resolve, { once: true }),
    );
    worker.postMessage('claim');
    await claimed;
  }
  // An update brings its own cache. And a message would wake the old worker, which keeps Chromium from replacing it.
  if ((registration.installing ?? registration.waiting) !== null) return undefined;
  return refillCache(worker);
}

/** Has the worker fetch what its cache lacks. Resolves to whether the cache is complete. */
function refillCache(worker: ServiceWorker): Promise<boolean> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => resolve(data === true);
    worker.postMessage('refill', [port2]);
  });
}

/** Resolves to true once the worker has cached all files and activated, or to false if it failed. */
function waitForActivation(worker: ServiceWorker): Promise<boolean> {
  return new Promise((resolve) => {
    const checkState = () => {
      // This page is not running an older version, so the worker can skip waiting.
      if (worker.state === 'installed') worker.postMessage('renew');
      if (worker.state === 'activated') resolve(true);
      if (worker.state === 'redundant') resolve(false);
    };
    worker.addEventListener('statechange', checkState);
    checkState();
  });
}
