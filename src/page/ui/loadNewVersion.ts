import { fetchBuildId, getBuildId, isReload, useNewVersion } from './newVersion.ts';
import { reloadPage } from './reloadPage.ts';
import { sleep } from './sleep.ts';

/* The service worker serves the version that it has cached, however often the page is reloaded, until a newer worker takes over. */

/** The download goes on after this, so a second attempt on a slow network has less to wait for. */
const DOWNLOAD_TIMEOUT_MS = 45_000;
const ACTIVATION_TIMEOUT_MS = 3_000;
const SWITCH_TIMEOUT_MS = 15_000;

type LoadOptions = {
  /** Asked after the download, and again before the reload. If it returns false, this version stays. */
  readonly isStillWanted?: () => boolean;
  readonly onBeforeReload?: () => void;
};

/**
 * Reloads the page in the new version, and reports its progress in `useNewVersion`. If a reload would not bring that
 * version, the page stays as it is. Resolves to whether it reloads. Other tabs keep running their version.
 */
export async function loadNewVersion({ isStillWanted = () => true, onBeforeReload }: LoadOptions = {}) {
  if (useNewVersion.getState().loadStatus === 'loading') return false;
  useNewVersion.setState({ loadStatus: 'loading' });
  try {
    const registration = await withTimeout(download(), DOWNLOAD_TIMEOUT_MS);
    if (isStillWanted())
      await withTimeout(registration ? replaceWorker(registration) : assertHostAnswers(), SWITCH_TIMEOUT_MS);
  } catch (error) {
    console.warn(error);
    useNewVersion.setState({ loadStatus: 'failed' });
    return false;
  }
  if (!isStillWanted()) {
    useNewVersion.setState({ loadStatus: 'idle' });
    return false;
  }
  onBeforeReload?.();
  reloadPage();
  return true;
}

/**
 * Call at startup. After a reload, switches to a version that is already downloaded, and resolves to whether the page
 * reloads for that. It can't loop, because the second reload happens only once no worker is waiting.
 *
 * Start no request until it resolves: one that arrives while Chromium stops the old worker restarts that worker, and the
 * new one then waits for at least 30 seconds.
 */
export async function activateDownloadedVersion(): Promise<boolean> {
  try {
    if (!isReload() || getOwnController() === undefined) return false;
    const registration = await navigator.serviceWorker.getRegistration();
    return registration?.waiting ? await loadNewVersion() : false;
  } catch {
    // A sandboxed frame may not access service workers.
    return false;
  }
}

/** This copy's service worker, if it controls the page. On a first visit, that of a site in a parent folder may. */
export function getOwnController(): ServiceWorker | undefined {
  const controller = navigator.serviceWorker?.controller;
  return controller && controller.scriptURL === new URL('offline.js', location.href).href ? controller : undefined;
}

/** Has the service worker cache the new version. Resolves to its registration, if the page has one. */
async function download(): Promise<ServiceWorkerRegistration | undefined> {
  const registration = getOwnController() && (await navigator.serviceWorker.getRegistration());
  if (registration === undefined) return undefined;
  // Offline, a version that was downloaded earlier will do.
  if (registration.waiting === null) await registration.update().catch(() => {});
  if (registration.installing !== null) await waitForState(registration.installing, 'installed');
  return registration;
}

/** Resolves once the old worker no longer answers a reload. */
async function replaceWorker(registration: ServiceWorkerRegistration): Promise<void> {
  const { waiting } = registration;
  if (waiting === null) {
    // Either another tab has activated the new worker, or its installation has failed.
    if ((await fetchBuildId('no-cache')) === getBuildId()) throw new Error('The new version could not be cached.');
    return;
  }
  waiting.postMessage('renew');
  const activation = waitForState(waiting, 'activating');
  await Promise.race([activation, sleep(ACTIVATION_TIMEOUT_MS)]);
  if (registration.active === waiting) return;
  // A request from any tab keeps the old worker active (https://github.com/w3c/ServiceWorker/issues/1295). Without a
  // registration the reload goes to the host, and the new page registers again, with the files already cached.
  if (await doesHostAnswer()) {
    await registration.unregister();
    return;
  }
  // Offline, only the new worker can serve the new version.
  await activation;
  if (waiting.state === 'redundant') throw new Error('The new version was discarded.');
}

async function doesHostAnswer(): Promise<boolean> {
  const buildId = await fetchBuildId('no-store').catch(() => undefined);
  return buildId !== undefined;
}

async function assertHostAnswers(): Promise<void> {
  if (!(await doesHostAnswer())) throw new Error('The host does not serve the page.');
}

function withTimeout<T>(promise: Promise<T>, timeoutMs: number): Promise<T> {
  const timeout = sleep(timeoutMs).then(() => Promise.reject(new Error('The update timed out.')));
  return Promise.race([promise, timeout]);
}

const WORKER_STATES: readonly ServiceWorkerState[] = [
  'installing',
  'installed',
  'activating',
  'activated',
  'redundant',
];

/** Resolves when the worker has reached or passed a state, or has failed. */
function waitForState(worker: ServiceWorker, state: ServiceWorkerState): Promise<void> {
  return new Promise((resolve) => {
    const check = () => WORKER_STATES.indexOf(worker.state) >= WORKER_STATES.indexOf(state) && resolve();
    worker.addEventListener('statechange', check);
    check();
  });
}
