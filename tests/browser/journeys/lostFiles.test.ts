import type { Page } from 'playwright';
import { button, drop, expect, PHONE, ready, test, type Visit } from '../../support/journey.ts';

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

/** The browser reports each lost file. Anything else is a fault. */
function expectOnlyLosses({ faults }: Visit): void {
  expect(faults.splice(0).filter((fault) => !/^(failed|console): .*ERR_FAILED$/.test(fault))).toEqual([]);
}

const goTo = (page: Page, fragment: string) =>
  page.evaluate((hash) => {
    location.hash = hash;
  }, fragment);

test('a run is drawn and told as soon as the network is back', async ({ open }) => {
  const visit = await open();
  const { page } = visit;
  const mend = await lose(page, 'drawingWorker', 'drawing', 'browserWorker');
  await goTo(page, '#/play?s=naive');
  await ready(page);
  await mend();
  await button(page, 'Play').click();
  await page.locator('[data-painted]').waitFor();
  await page
    .getByRole('status')
    .getByText(/^Job \d+ |^Worker \d/)
    .waitFor();
  expectOnlyLosses(visit);
});

test('a rule that could not be tried says so, and is tried at the next press', async ({ open }) => {
  const visit = await open('', PHONE);
  const { page } = visit;
  const mend = await lose(page, 'browserWorker');
  await goTo(page, '#/learn/01-work-queues?stage=implement');
  const card = page.locator('ol button[aria-pressed]').first();
  await card.click();
  await page.getByText('The page could not try it. Press it again in a moment.').waitFor();
  await mend();
  await card.click();
  await page
    .getByRole('button', { name: /^(See it happen|Watch it)$/ })
    .first()
    .waitFor();
  expectOnlyLosses(visit);
});

test('a lesson that could not be opened says so', async ({ open }) => {
  const visit = await open('#/play?s=naive');
  const { page } = visit;
  await ready(page);
  await lose(page, 'notes');
  await drop(page, 'mine.json', Buffer.from('{ "cards": [] }'));
  await page.getByText('The file mine.json needs a part of this page that could not be loaded').waitFor();
  expectOnlyLosses(visit);
});
