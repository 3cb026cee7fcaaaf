import {
  button,
  expect,
  findAccessibilityViolations,
  LAPTOP,
  node,
  PHONE,
  test,
  waitForPlayer,
} from '../../support/journey.ts';
import { clickThrough, expectScreen, sentence, settleOn, target } from '../../support/tourPage.ts';

test('a stranger takes the Raft tour on a phone, and goes on to its playground', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-raft&do=crash:server-3@900&t=5000', PHONE);
  await node(page, 'server-3', /crashed/).waitFor();
  await page.evaluate(() => location.assign('#/tour/raft?beat=two-down'));

  // A wrong tap changes nothing, and names the right targets.
  await settleOn(page, 'two-down tap');
  await page.touchscreen.tap(195, 280);
  await page.getByText('Tap S2, S3, S4 or S5').waitFor();

  await target(page, 'server-2').tap();
  await target(page, 'server-3').tap();
  await settleOn(page, 'majority bet');
  await button(page, 'No').tap();
  await expectScreen(page, 'majority result');
  const verdict = await sentence(page).textContent();
  expect(verdict).toContain('You bet: No');

  // A reload keeps the bet and the choice of servers.
  await page.reload();
  await settleOn(page, 'majority result');
  expect(await sentence(page).textContent()).toBe(verdict);
  await button(page, 'Next').tap();
  await expectScreen(page, 'limit tap');
  expect(await page.locator('[data-target]').evaluateAll((all) => all.map(({ dataset }) => dataset.target))).toEqual([
    'server-5',
    'server-4',
  ]);
  expect(page.url()).toMatch(/#\/tour\/raft\?beat=limit$/);

  // The browser's Back and the page's both go back by one screen, also across the reload.
  await page.goBack();
  await settleOn(page, 'majority result');
  await button(page, 'Back').tap();
  await settleOn(page, 'majority bet');
  await page.goForward();
  await expectScreen(page, 'majority result');

  expect(await page.evaluate(() => localStorage.getItem('lockstep.tours'))).toBeNull();
  await clickThrough(page);
  expect(await page.evaluate(() => localStorage.getItem('lockstep.tours'))).toBe('["raft"]');
  await page.getByText('Bets won: 0 of 1').waitFor();

  await settleOn(page, 'end result');
  await button(page, 'Share').tap();
  await page.getByRole('img', { name: /^QR code of http.*#\/tour\/raft$/ }).waitFor();
  await button(page, 'Close').tap();

  // The playground starts afresh, although this tab has an earlier run of it.
  await page.getByRole('link', { name: /playground/ }).tap();
  await waitForPlayer(page);
  await node(page, 'server-3').waitFor();
  expect(await node(page, 'server-3', /crashed/).count()).toBe(0);
});

test('a target’s label is a part of it, and a result has its own address', async ({ open }) => {
  const { page } = await open('#/tour/raft?beat=crash', PHONE);
  await settleOn(page, 'crash tap');
  await page.getByText('Tap to kill', { exact: true }).tap();
  await expectScreen(page, 'crash result');
  const receiver = await open(new URL(page.url()).hash, PHONE);
  await expectScreen(receiver.page, 'crash result');
});

test('a clicker still works after a choice in the menu', async ({ open }) => {
  const { page } = await open('#/tour/raft?beat=at-work', LAPTOP);
  await settleOn(page, 'at-work result');
  await page.locator('[data-beat] [aria-haspopup="menu"]').click();
  await page.getByRole('menuitemradio', { name: 'Projector' }).click();
  await expect.poll(() => page.evaluate(() => document.activeElement?.ariaHasPopup)).toBe('menu');
  await page.keyboard.press('ArrowDown');
  await expectScreen(page, 'checks result');
  expect(await page.getByRole('menu').count()).toBe(0);
});

test('a link to the last screens doesn’t finish the tour', async ({ open }) => {
  const { page } = await open('#/tour/raft?beat=checks', LAPTOP);
  await clickThrough(page);
  expect(await page.evaluate(() => localStorage.getItem('lockstep.tours'))).toBeNull();
});

test('on their turn, a reader moves the slider with the keyboard, and a clicker goes on from there', async ({
  open,
}) => {
  const { page } = await open('#/tour/leader-election?beat=choose-lease', LAPTOP);
  const slider = page.getByRole('slider');
  await page.getByText('Not yet').waitFor();
  await slider.focus();
  await page.keyboard.press('Home');
  await page.getByText('Your turn').waitFor();
  await page.keyboard.press('+');
  await expect.poll(() => slider.inputValue()).toBe('1');
  expect(await findAccessibilityViolations(page)).toEqual([]);
  // After a click on the slider, an arrow key is a clicker's again.
  await slider.click({ position: { x: 1, y: 5 } });
  await expect.poll(() => slider.inputValue()).toBe('0');
  await page.keyboard.press('ArrowRight');
  await page.getByText('Goal reached').waitFor();
  await page.keyboard.press('PageDown');
  await slider.waitFor({ state: 'detached' });
});
