// The README's still pictures, which `npm run demo` takes from the built page.
import { setTimeout as delay } from 'node:timers/promises';

/** @type {import('playwright').BrowserContextOptions} */
const LAPTOP = { viewport: { width: 1280, height: 650 }, colorScheme: 'light', serviceWorkers: 'block' };
/** @type {import('playwright').BrowserContextOptions} */
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const STORY_LINK = '#/story?s=sandbox-uneven&r=7&do=crash:worker-2@5000&t=25000&e=7';
const WEB_APP_LINK = '#/play?s=sandbox-web-app&r=21&do=slow:payments;100@9000&t=27000&e=7';
const INCIDENT_LINK = '#/on-call?shift=5_balancer-1.1_queue-1.1_raft-1.1_stream-1.1_database-1.1';
const TIMEOUT_MS = 120_000;
const SETTLE_MS = 3_000;

/**
 * @param {import('playwright').Browser} browser
 * @param {string} url
 * @param {import('playwright').BrowserContextOptions} [options] what differs from a laptop
 */
export async function openPage(browser, url, options) {
  const page = await browser.newPage({ ...LAPTOP, ...options });
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.goto(url);
  return page;
}

/** @param {import('playwright').Page} page */
const getLeader = (page) => page.getByRole('button', { name: /^Server \d, leads/ });

/**
 * @param {import('playwright').Browser} browser
 * @param {Buffer[]} pngs
 */
async function placeSideBySide(browser, pngs) {
  const page = await browser.newPage(LAPTOP);
  const style = 'border: 1px solid #bbb; border-radius: 16px';
  const images = pngs.map((png) => `<img style="${style}" src="data:image/png;base64,${png.toString('base64')}">`);
  await page.setContent(`<main style="display: inline-flex; gap: 24px">${images.join('')}</main>`);
  return page.locator('main').screenshot({ omitBackground: true });
}

/**
 * The first screen of the story that the README links to.
 * @param {import('playwright').Browser} browser
 * @param {string} site
 */
export async function captureStory(browser, site) {
  const page = await openPage(browser, site + STORY_LINK, { viewport: { width: 1280, height: 620 } });
  await page.getByRole('button', { name: 'Watch it happen', disabled: false }).waitFor();
  await delay(SETTLE_MS);
  const screenshot = await page.screenshot();
  await page.close();
  return screenshot;
}

/**
 * The outage that the README links to.
 * @param {import('playwright').Browser} browser
 * @param {string} site
 */
export async function captureWebApp(browser, site) {
  const page = await openPage(browser, site + WEB_APP_LINK);
  await page.getByRole('button', { name: 'Why?' }).waitFor();
  await delay(SETTLE_MS);
  const screenshot = await page.screenshot();
  await page.close();
  return screenshot;
}

/**
 * Raft's playground on a phone, before and after a tap on the leader.
 * @param {import('playwright').Browser} browser
 * @param {string} site
 */
export async function capturePhone(browser, site) {
  const page = await openPage(browser, `${site}#/play?s=sandbox-raft`, PHONE);
  await getLeader(page).waitFor();
  await delay(SETTLE_MS);
  const before = await page.screenshot();
  await getLeader(page).tap();
  await page.getByText('Commit index').waitFor();
  await delay(SETTLE_MS);
  const after = await page.screenshot();
  await page.close();
  return placeSideBySide(browser, [before, after]);
}

/**
 * An incident of *On call* on a phone, at its alert and after the first option.
 * @param {import('playwright').Browser} browser
 * @param {string} site
 */
export async function captureIncident(browser, site) {
  const page = await openPage(browser, site + INCIDENT_LINK, PHONE);
  const options = page.getByRole('group', { name: 'What do you change?' }).getByRole('button');
  await page.getByRole('button', { name: 'Start the shift' }).tap();
  await options.first().waitFor();
  await delay(SETTLE_MS);
  const before = await page.screenshot();
  await options.first().tap();
  await page.locator('[aria-live] [data-verdict]').waitFor();
  await delay(SETTLE_MS);
  const after = await page.screenshot();
  await page.close();
  return placeSideBySide(browser, [before, after]);
}

/**
 * Searches the solution that Raft's tenth level starts from, which still has the bugs that the last two levels correct.
 * With reduced motion, the found run opens at its failure.
 * @param {import('playwright').Browser} browser
 * @param {string} site
 */
export async function captureFoundBug(browser, site) {
  const page = await openPage(browser, `${site}#/build/raft?level=figure-8`, { reducedMotion: 'reduce' });
  const evidence = page.getByRole('region', { name: 'What happened' });
  const editor = page.getByRole('textbox', { name: 'Your program' });
  const start = page.getByRole('button', { name: 'Start from that solution' });
  await editor.waitFor();
  await start.click();
  await start.waitFor({ state: 'hidden' });
  await page.goto(`${site}#/build/raft?level=free-play`);
  await page.getByRole('button', { name: 'Find bugs' }).click();
  await page.getByRole('list', { name: 'What leads to it' }).waitFor();
  await evidence.locator('[data-status="failed"]').waitFor();
  await evidence.getByRole('list', { name: 'Calls' }).getByRole('button').last().click();
  await editor
    .locator('[data-selected]')
    .first()
    .evaluate((line) => line.scrollIntoView({ block: 'center' }));
  await page.mouse.move(0, 0);
  await delay(SETTLE_MS);
  return page.screenshot();
}
