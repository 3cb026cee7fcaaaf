import { isWorkPending, trackWork } from '#common/utils/pendingWork.ts';
import { checkForNewVersion, NewVersionError, waitWhileUpdating } from './newVersion.ts';
import { sleep } from './sleep.ts';

/** Code or data behind a dynamic import. */
export type LazyModule<T> = {
  /**
   * Loads it once. After a failure, the next call tries again. Rejects with `NewVersionError` if a deployment removed
   * the chunk.
   */
  readonly load: () => Promise<T>;
  /** The loaded value, or undefined until `load` has resolved. */
  readonly get: () => T | undefined;
};

const modulesToPreload: LazyModule<unknown>[] = [];

/**
 * Wraps a dynamic import so that it can be retried and read synchronously. `preloadModules` fetches it in the background, unless
 * `preload` is false.
 *
 * Browsers from before autumn 2026 cache a failed import (https://github.com/whatwg/html/pull/10327). There only a reload helps.
 */
export function lazyModule<T>(importModule: () => Promise<T>, { preload = true } = {}): LazyModule<T> {
  let value: T | undefined;
  let promise: Promise<T> | undefined;
  async function attempt(): Promise<T> {
    try {
      await retryStylesheets();
      value = await importModule();
      return value;
    } catch (error) {
      promise = undefined;
      throw (await checkForNewVersion()) ? new NewVersionError(error) : error;
    }
  }
  const module = { load: () => (promise ??= trackWork('chunk', attempt())), get: () => value };
  if (preload) modulesToPreload.push(module);
  return module;
}

/** Loads all lazy modules, one at a time, so that the page survives a bad connection later. Never rejects. */
export async function preloadModules(): Promise<{ readonly total: number; readonly failed: number }> {
  let failed = 0;
  // The loop also visits the modules that a loaded chunk appends.
  for (const module of modulesToPreload) {
    // The user is waiting for a seek, which needs the same thread.
    while (isWorkPending('seek')) await sleep(200);
    await waitWhileUpdating();
    await module.load().catch(() => failed++);
  }
  return { total: modulesToPreload.length, failed };
}

/** Vite requests a chunk's stylesheet only once, so we record the failed ones and request them again ourselves. */
const failedStylesheets = new Set<string>();

if (typeof window !== 'undefined') {
  window.addEventListener(
    'error',
    ({ target }) => {
      if (!(target instanceof HTMLLinkElement) || target.rel !== 'stylesheet') return;
      failedStylesheets.add(target.href);
      target.remove();
    },
    true,
  );
}

function retryStylesheets(): Promise<unknown> {
  const urls = [...failedStylesheets];
  failedStylesheets.clear();
  return Promise.all(urls.map(loadStylesheet));
}

function loadStylesheet(href: string): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href });
    link.onload = resolve;
    link.onerror = () => reject(new Error(`Could not load ${href}`));
    document.head.append(link);
  });
}
