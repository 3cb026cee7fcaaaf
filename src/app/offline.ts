import { useNewVersion } from '../ui/index.ts';

/**
 * Keeps the page on this device, so that the second visit needs no network (`scripts/offlineWorker.js`). Answers whether all of
 * it is there now: browsers refuse that on addresses without encryption, and where their storage is full. A new version waits
 * until somebody asks for it: a room may be in the middle of a run. Undefined where there is nothing to keep.
 */
export async function cacheForOffline(): Promise<boolean | undefined> {
  const { serviceWorker } = navigator;
  // A laptop serves this page (`cli/live`): tomorrow it is gone, and another page may have its address.
  if (document.documentElement.dataset.site !== undefined) return undefined;
  if (import.meta.env.DEV || serviceWorker === undefined) return false;
  const registration = await serviceWorker.register('./offline.js').catch(() => undefined);
  if (registration === undefined) return false;
  const offer = (worker: ServiceWorker | null) => {
    // The first one replaces nothing.
    if (worker === null || serviceWorker.controller === null) return;
    const activate = () => {
      serviceWorker.addEventListener('controllerchange', () => location.reload(), { once: true });
      worker.postMessage('renew');
    };
    useNewVersion.setState({ isAvailable: true, activate });
  };
  offer(registration.waiting);
  registration.addEventListener('updatefound', () => {
    const { installing } = registration;
    installing?.addEventListener('statechange', () => installing.state === 'installed' && offer(installing));
  });
  // A page that was reloaded past all caches is nobody's, and may be newer than what was kept.
  if (serviceWorker.controller === null && registration.active !== null) await registration.update().catch(() => {});
  const { installing, waiting, active } = registration;
  const worker = serviceWorker.controller ?? installing ?? waiting ?? active;
  if (worker === null || !(await isActivated(worker))) return false;
  if (serviceWorker.controller === null) {
    const isClaimed = new Promise((resolve) =>
      serviceWorker.addEventListener('controllerchange', resolve, { once: true }),
    );
    worker.postMessage('claim');
    await isClaimed;
  }
  return true;
}

/** Waits until a worker has kept all files and taken over; false where it could not. */
function isActivated(worker: ServiceWorker): Promise<boolean> {
  return new Promise((resolve) => {
    const look = () => {
      // No page of an older version stands here.
      if (worker.state === 'installed') worker.postMessage('renew');
      if (worker.state === 'activated') resolve(true);
      if (worker.state === 'redundant') resolve(false);
    };
    worker.addEventListener('statechange', look);
    look();
  });
}
