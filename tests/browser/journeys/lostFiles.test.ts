import type { Page } from 'playwright';
import { inject } from 'vitest';
import { button, drop, expect, LOST_PART, PHONE, ready, test, type Visit } from '../../support/journey.ts';

/** These files don't arrive until the network is mended. Mending waits until the page has missed each of them. */
async function lose(page: Page, ...names: readonly string[]): Promise<() => Promise<void>> {
  const nameOf = (url: URL | string) => names.find((name) => String(url).includes(`/assets/${name}-`));
  const isLost = (url: URL) => nameOf(url) !== undefined;
  const missed = new Set<string | undefined>();
  await page.route(isLost, async (route) => {
    await route.abort();
    missed.add(nameOf(route.request().url()));
  });
  return async () => {
    await expect.poll(() => missed).toEqual(new Set(names));
    await page.unroute(isLost);
  };
}

/** The browser reports each lost file, and React each part that the page caught. Anything else is a fault. */
async function expectOnlyLosses({ page, faults }: Visit): Promise<void> {
  await page.close();
  const isLoss = (fault: string) =>
    /^(failed|console): .*ERR_FAILED$/.test(fault) || LOST_PART.test(fault.replace('console: ', ''));
  expect(faults.splice(0).filter((fault) => !isLoss(fault))).toEqual([]);
}

/** Browsers of before autumn 2026 never ask again for a module that they could not fetch (`ui/lazyModule.ts`). */
async function asksAgain(page: Page): Promise<boolean> {
  let asked = 0;
  await page.route('**/nowhere.js', (route) => {
    asked += 1;
    return route.abort();
  });
  // As text, because Vitest rewrites each import in a function.
  for (let turn = 0; turn < 2; turn++)
    await page.evaluate(`import(new URL('nowhere.js', location).href).catch(() => {})`);
  return asked === 2;
}

const goTo = (page: Page, fragment: string) =>
  page.evaluate((hash) => {
    location.hash = hash;
  }, fragment);

test('a part that could not be fetched comes when one retries', async ({ open }) => {
  const visit = await open();
  const { page } = visit;
  const way = (await asksAgain(page)) ? 'Retry' : 'Reload the page';
  for (const missing of ['playground', 'distribution']) {
    await page.goto('about:blank');
    const mend = await lose(page, missing);
    await page.goto(`${inject('pageUrl')}#/play?s=one-slow-worker`);
    const retry = page.getByRole('button', { name: way });
    await retry.waitFor();
    await mend();
    await retry.click();
    await page.locator('[data-address]').first().waitFor();
  }
  await expectOnlyLosses(visit);
});

test('a run is drawn and told as soon as the network is back', async ({ open }) => {
  const visit = await open();
  const { page } = visit;
  // What draws without a worker stays lost.
  await lose(page, 'drawing');
  const mend = await lose(page, 'drawingWorker', 'browserWorker');
  await goTo(page, '#/play?s=naive');
  await ready(page);
  await mend();
  // The run must not be over before they are back.
  await expect.poll(() => page.workers().length).toBe(2);
  await button(page, 'Play').click();
  await page.locator('[data-painted]').waitFor();
  await page
    .getByRole('status')
    .getByText(/^Job \d+ |^Worker \d/)
    .waitFor();
  await expectOnlyLosses(visit);
});

test('a rule that could not be tried says so, and is tried at the next press', async ({ open }) => {
  const visit = await open('', PHONE);
  const { page } = visit;
  const mend = await lose(page, 'browserWorker');
  await goTo(page, '#/learn/01-work-queues?stage=implement');
  const card = page.locator('ol button[aria-pressed]').first();
  await card.click();
  await page.getByText('The page could not run this version. Press it again in a moment.').waitFor();
  await mend();
  await card.click();
  await page
    .getByRole('button', { name: /^(See it happen|Watch it)$/ })
    .first()
    .waitFor();
  await expectOnlyLosses(visit);
});

test('a lesson that could not be opened says so', async ({ open }) => {
  const visit = await open('#/play?s=naive');
  const { page } = visit;
  await ready(page);
  await lose(page, 'lessons');
  await drop(page, 'mine.json', Buffer.from('{ "cards": [] }'));
  await page.getByText('The file mine.json needs a part of this page that could not be loaded').waitFor();
  await expectOnlyLosses(visit);
});
