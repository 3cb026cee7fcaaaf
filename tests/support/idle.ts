import type { Locator, Page } from 'playwright';
import { expect } from 'vitest';
import type { WorkKind } from '#common/utils/pendingWork.ts';

/** Runs in the page. One piece of work often starts the next when React renders, so this watches for two paints. */
async function findPendingWork(ignored: readonly string[]): Promise<string[]> {
  const read = () =>
    (document.documentElement.dataset.busy ?? 'start').split(' ').filter((kind) => kind && !ignored.includes(kind));
  for (let paints = 0; paints < 2 && read().length === 0; paints++)
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  return read();
}

/**
 * Waits until the page has no pending work: it has started, loaded its chunks, painted its panels, finished seeking,
 * saved its URL and had its live messages answered. A run may still be playing. The page's clock must be running.
 *
 * `ignore` is for a test that holds such work back, or acts during it on purpose.
 */
export async function waitForIdle(page: Page, { ignore = [] }: { ignore?: readonly WorkKind[] } = {}): Promise<void> {
  // A reload makes `evaluate` throw, and the poll then asks the new document.
  await expect.poll(() => page.evaluate(findPendingWork, ignore), { message: 'pending work' }).toEqual([]);
}

/** Checks once that the idle page has no such element. Any earlier, it might just not have been rendered yet. */
export async function expectAbsent(locator: Locator, message = `${locator}`): Promise<void> {
  await waitForIdle(locator.page());
  expect(await locator.count(), message).toBe(0);
}

/** Reloads once the page has saved its state, and waits for the new page. */
export async function reloadWhenIdle(page: Page): Promise<void> {
  await waitForIdle(page);
  await page.reload();
  await waitForIdle(page);
}
