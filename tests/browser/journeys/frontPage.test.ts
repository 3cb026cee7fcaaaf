import type { Page } from 'playwright';
import { fastForwardTo, fastForwardUntil, restoreFrameRate } from '../../support/frameClock.ts';
import {
  button,
  expect,
  expectAbsent,
  expectInView,
  findAccessibilityViolations,
  goToStep,
  LAPTOP,
  PHONE,
  test,
  waitForPlayer,
} from '../../support/journey.ts';
import { expectScreen } from '../../support/tourPage.ts';

test('a learner leaves a workshop, and continues it from the front page', async ({ open }) => {
  const { page } = await open();
  await page.getByRole('link', { name: /Workshop 1$/ }).click();
  await goToStep(page, /Discuss: /);
  await button(page, 'Steps: Discuss').waitFor();
  await page.getByRole('button', { name: 'Lockstep' }).click();
  await page.getByRole('menuitem', { name: 'Home' }).click();
  await page.getByRole('link', { name: /Workshop 1 begun/ }).click();
  await button(page, 'Steps: Discuss').waitFor();
});

test.for([LAPTOP, PHONE])(
  'the first screen continues a tour at the screen where it was left',
  async (device, { open }) => {
    const { page } = await open('#/tour/raft?beat=crash&screen=result', device);
    await button(page, 'Next').click();
    await page.waitForURL((url) => !url.hash.includes('beat=crash'));
    const place = page.url();
    await page.evaluate(() => location.assign('#/'));
    await page.reload();
    const link = page.getByRole('link', { name: 'Continue the Raft tour' });
    await link.waitFor();
    await expectInView(link);
    expect(await page.getByRole('link', { name: /^(Start|Continue)/ }).count()).toBe(1);
    await link.click();
    await button(page, 'Back').waitFor();
    expect(page.url()).toBe(place);
  },
);

async function continueFromHome(page: Page, name: RegExp): Promise<void> {
  await page.evaluate(() => location.assign('#/'));
  await killButton(page).waitFor();
  await page.reload();
  await page.getByRole('link', { name }).click();
}

test('it continues a dare with its run, and a story at its screen', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-raft', LAPTOP);
  await waitForPlayer(page);
  await killButton(page).click();
  await page.waitForURL(/do=crash/);
  await continueFromHome(page, /^Continue your dare Raft/);
  await page.getByRole('region', { name: 'Dare' }).waitFor();
  expect(page.url()).toMatch(/do=crash.*dare=/);

  await page.evaluate(() => location.assign('#/story?s=sandbox-raft&r=7&do=crash:leader@841.66&t=4000&e=7'));
  await button(page, 'Watch it happen').click();
  await button(page, 'Back').waitFor();
  await continueFromHome(page, /^Continue your story/);
  await button(page, 'Back').click();
  await button(page, 'Watch it happen').waitFor();
});

// The limits are the heights of 1.10.0's front page.
test.for([
  { width: 1366, height: 650, maxHeight: 1_898 },
  { width: 820, height: 1180, maxHeight: 2_269 },
  { width: 390, height: 664, maxHeight: 2_277 },
])(
  'the front page is at most $maxHeight px long at a width of $width px, and starts the tour',
  async ({ maxHeight, ...viewport }, { open }) => {
    const { page } = await open('#/', { viewport, hasTouch: viewport.width < 900 });
    const start = page.getByRole('link', { name: 'Start the Raft tour' });
    await start.waitFor();
    await page.evaluate(() => document.fonts.ready);
    expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThanOrEqual(maxHeight);
    await expectInView(start);
    await start.click();
    await expectScreen(page, 'one-server tap');
  },
);

const killButton = (page: Page) => page.getByRole('button', { name: 'Kill the leader' });
const headline = (page: Page) => page.locator('figure p');

/** Counts the animation frames that the page asks for during some frames of the test's own. */
const countFrameRequests = (page: Page) =>
  page.evaluate(async () => {
    const request = window.requestAnimationFrame;
    let count = 0;
    window.requestAnimationFrame = (callback) => {
      count++;
      return request(callback);
    };
    for (let frame = 0; frame < 10; frame++) await new Promise(request);
    window.requestAnimationFrame = request;
    return count;
  });

// The test devices have Save-Data, so the hero loads only at the first press.
test('a press before the hero has loaded leads to term 2, and a click on a server kills it', async ({ open }) => {
  const { page } = await open('#/', LAPTOP);
  await killButton(page).focus();
  await expectAbsent(page.locator('[data-address]'));
  await page.keyboard.press('Enter');
  const announcement = page.getByRole('status').getByText(/^Server \d leads term 2\.$/);
  await fastForwardUntil(page, async () => (await announcement.count()) > 0);
  const [leader] = (await announcement.textContent())!.match(/\d/)!;
  expect(await killButton(page).evaluate((element) => element === document.activeElement)).toBe(true);
  // The heartbeats to the dead server get lost, but the election's result is the figure's only sentence.
  await expectAbsent(page.locator('figure table'));
  expect(await headline(page).allTextContents()).toEqual([expect.stringContaining(`${leader} leads term 2`)]);

  const { x, y, width, height } = (await page
    .locator(`[data-address="server-${leader}"] circle`)
    .first()
    .boundingBox())!;
  await page.mouse.click(x + width / 2, y + height / 2);
  await fastForwardTo(headline(page).getByText(/leads term [3-9]/));
  expect(await findAccessibilityViolations(page)).toEqual([]);
  expect(await page.evaluate(() => [location.hash, localStorage.length, sessionStorage.length])).toEqual(['#/', 0, 0]);
});

test('a swipe over the hero scrolls the page, and out of view it asks for no frames', async ({ open }) => {
  const { page } = await open('#/', { ...PHONE, isMobile: true });
  await restoreFrameRate(page);
  await button(page, 'Play$').click();
  await page.locator('[data-address]').first().waitFor();
  await expect.poll(() => countFrameRequests(page)).toBeGreaterThan(0);

  const session = await page.context().newCDPSession(page);
  const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', y?: number) =>
    session.send('Input.dispatchTouchEvent', { type, touchPoints: y === undefined ? [] : [{ x: 200, y }] });
  await touch('touchStart', 400);
  for (let y = 380; y >= 200; y -= 20) await touch('touchMove', y);
  await touch('touchEnd');
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(100);
  expect(await headline(page).textContent()).toContain('leads term 1');

  await page.getByRole('contentinfo').scrollIntoViewIfNeeded();
  await expect.poll(() => countFrameRequests(page)).toBe(0);
  await killButton(page).scrollIntoViewIfNeeded();
  await expect.poll(() => countFrameRequests(page)).toBeGreaterThan(0);
});

test('the scenario list has short rows, and ticks what has been played', async ({ open }) => {
  const { page } = await open('#/scenarios', LAPTOP);
  await page.getByRole('heading', { name: 'Real outages' }).waitFor();
  await page.evaluate(() => document.fonts.ready);
  const rows = page.getByRole('main').getByRole('listitem');
  const heights = await rows.evaluateAll((items) => items.map((item) => item.clientHeight));
  expect(Math.max(...heights)).toBeLessThanOrEqual(50);

  const played = page.getByRole('link', { name: /, played/ });
  expect(await played.count()).toBe(0);
  await page.locator('a[href="#/play?s=naive"]').click();
  await waitForPlayer(page);
  await page.evaluate(() => localStorage.setItem('lockstep.bet.naive', '0'));
  await page.goBack();
  expect(await played.getAttribute('href')).toBe('#/play?s=naive');
});

test('the scenario list shows five of each system, and Back keeps the rest that were asked for', async ({ open }) => {
  const { page } = await open('#/scenarios', LAPTOP);
  const getRows = (name: string) => page.getByRole('region', { name }).getByRole('listitem');
  await expect.poll(() => getRows('Streams').count()).toBe(5);
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBeLessThan(2_600);
  await page.getByRole('button', { name: /^Show all.*Shared state/ }).press('Enter');
  expect(await getRows('Shared state').first().locator('a:focus').count()).toBe(1);
  const link = page.getByRole('link', { name: 'An inbox table' });
  await link.click();
  await waitForPlayer(page);
  await page.goBack();
  await expect.poll(() => link.evaluate((element) => element === document.activeElement)).toBe(true);
  expect(await getRows('Streams').count()).toBe(5);
  await page.getByRole('navigation', { name: 'Systems' }).getByRole('link', { name: 'Streams' }).click();
  await expect.poll(() => getRows('Streams').count()).toBeGreaterThan(5);
  await expectInView(page.getByRole('heading', { name: 'Streams', exact: true }));
});

test('on a phone, a topic unfolds its band, and Back from a scenario returns to its link', async ({ open }) => {
  const { page } = await open('#/scenarios?topic=streams', PHONE);
  await page.getByRole('link', { name: 'A finer key' }).waitFor();
  expect(await page.locator('details[open]').count()).toBe(1);
  await page.getByRole('heading', { name: 'Shared state' }).click();
  const link = page.getByRole('link', { name: 'An inbox table' });
  await link.click();
  await waitForPlayer(page);
  await page.goBack();
  await expect.poll(() => link.evaluate((element) => element === document.activeElement)).toBe(true);
  const { y } = (await link.boundingBox())!;
  expect(y).toBeGreaterThan(0);
  expect(y).toBeLessThan(page.viewportSize()!.height);
});

test('Back from a result restores the search, and skips a redirect', async ({ open }) => {
  const { page } = await open('#/', PHONE);
  await killButton(page).waitFor();
  await page.evaluate(() => location.assign('#/scenarios?q=lead'));
  await page.waitForURL(/#\/failures\?q=lead$/);
  await page.getByRole('searchbox').fill('leader');
  const result = page.getByRole('region', { name: 'Scenarios' }).getByRole('link').nth(3);
  await result.waitFor();
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await result.click();
  await waitForPlayer(page);
  await page.goBack();
  await expect.poll(() => result.evaluate((link) => link === document.activeElement)).toBe(true);
  expect(await page.getByRole('searchbox').inputValue()).toBe('leader');
  await page.goBack();
  await killButton(page).waitFor();
});

test('the page for a broken link offers a few ways on, among them a search for its words', async ({ open }) => {
  const { page } = await open('#/play?s=split-brain');
  await page.getByRole('heading', { name: 'This link can’t be opened' }).waitFor();
  expect(await page.getByRole('link').count()).toBeLessThanOrEqual(5);
  await page.getByRole('link', { name: 'Search the scenarios' }).click();
  await page.getByRole('link', { name: 'Split brain' }).first().waitFor();
});
