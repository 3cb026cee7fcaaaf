import type { Page } from 'playwright';
import { type Deal, dealShift, getListing, listOptions } from '#runs/on-call/shift.ts';
import { writeShiftLink } from '#runs/on-call/shiftLink.ts';
import { incidentIndex } from '#worlds/registry/incidentIndex.prepared.ts';
import {
  button,
  expect,
  expectInView,
  findAccessibilityViolations,
  getHorizontalOverflow,
  LAPTOP,
  PHONE,
  test,
  waitForPlayer,
} from '../../support/journey.ts';
import { options, reachAlert, screen, solve, tryOption } from '../../support/shiftPage.ts';

const DEALS = dealShift(1, { length: 2 });

/** By keyboard, which the guard against double taps lets through. */
const press = (page: Page, name: string) => button(page, name).press('Enter');

test('a shift survives a reload, Back and Continue, and its challenge is scored in another browser', async ({
  open,
}) => {
  const [first, second] = DEALS as [Deal, Deal];
  const { page } = await open(writeShiftLink({ deals: DEALS }), PHONE);
  await press(page, 'Start the shift');
  await tryOption(page, first, 'fails');
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await page.reload();
  await screen(page, 'try').locator('[data-counter]').waitFor();
  await press(page, 'Skip');
  await press(page, 'Choose again');
  await expect.poll(() => options(page).and(page.locator(':disabled')).count()).toBe(1);
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await page
    .getByRole('button', { name: /^Inspect / })
    .last()
    .press('Enter');
  await page.getByRole('dialog').getByRole('heading', { name: 'Now', exact: true }).waitFor();
  await page.keyboard.press('Escape');

  await page.goto(page.url().replace(/#.*/, '#/'));
  await page.getByRole('link', { name: /^Continue your shift/ }).click();
  await expect.poll(() => options(page).and(page.locator(':disabled')).count()).toBe(1);
  await tryOption(page, first, 'fixes');
  await page.keyboard.press('PageDown');
  await page.getByRole('link', { name: 'Open it in the playground' }).press('Enter');
  await waitForPlayer(page);
  await page.goBack();
  await screen(page, 'debrief').locator('[data-explanation="why"]').waitFor();
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await press(page, 'Next incident');
  await solve(page, second);

  await page.getByRole('heading', { name: '160 of 200' }).waitFor();
  await press(page, 'Challenge a colleague');
  const challenge = await page.locator('pre').innerText();
  expect(challenge).toContain('🟨🟩');
  expect(await findAccessibilityViolations(page)).toEqual([]);

  const { page: colleague } = await open(challenge.slice(challenge.indexOf('#')), LAPTOP);
  await press(colleague, 'Start the shift');
  for (const deal of DEALS) await solve(colleague, deal);
  await colleague.getByText(/^You win by 40.*200.*160/).waitFor();
  await press(colleague, 'Play these again');
  for (const deal of DEALS) await solve(colleague, deal);
  await colleague.getByText(/is a repeat/).waitFor();
});

test('a clicker’s two keys choose an option, and a finger does too', async ({ open }) => {
  const { page } = await open('#/', PHONE);
  const link = page.getByRole('link', { name: 'Play On call' });
  await expectInView(link);
  await link.tap();
  await screen(page, 'start').waitFor();
  await page.keyboard.press('PageDown');
  await reachAlert(page);
  const phrase = await options(page).nth(1).innerText();
  for (const key of ['PageUp', 'PageUp', 'PageDown']) await page.keyboard.press(key);
  await expect.poll(() => screen(page, 'try').locator('[data-tone]').innerText()).toContain(phrase.trim());
  await page.goBack();
  await page.getByRole('link', { name: 'Continue your shift' }).tap();
  await screen(page, 'try').waitFor();
});

test('a double tap on “Skip” costs no try, and an old result doesn’t hide the next shift', async ({ open }) => {
  const [deal] = DEALS as [Deal];
  const { page } = await open(writeShiftLink({ deals: [deal] }), PHONE);
  await press(page, 'Start the shift');
  await button(page, 'Skip').evaluate(async (skip: HTMLElement) => {
    const secondTap = new MouseEvent('click', { bubbles: true, detail: 1 });
    skip.click();
    while (!document.querySelector('[aria-keyshortcuts="1"]')) await new Promise(requestAnimationFrame);
    document.querySelector('[aria-keyshortcuts="1"]')!.dispatchEvent(secondTap);
  });
  await solve(page, deal);
  await page.getByRole('heading', { name: '100 of 100' }).waitFor();

  await press(page, 'Another shift');
  await reachAlert(page);
  await page.goBack();
  await screen(page, 'result').waitFor();
  await page.goto(page.url().replace(/\?.*/, ''));
  await page.getByRole('link', { name: 'Continue your shift' }).waitFor();
});

test('a link that is cut short says so, and offers a new shift', async ({ open }) => {
  const link = writeShiftLink({ deals: DEALS });
  const { page } = await open(link.slice(0, link.lastIndexOf('_')), LAPTOP);
  await expectInView(page.getByRole('alert').filter({ hasText: 'expected 2' }));
  await press(page, 'Start a new shift');
  await reachAlert(page);
});

test('a trainer’s link has only the chosen systems', async ({ open }) => {
  const { page } = await open('#/on-call', LAPTOP);
  await press(page, 'Play with a room');
  for (const box of (await page.getByRole('checkbox').all()).slice(1)) await box.uncheck();
  await expectInView(page.getByRole('img', { name: /QR code/ }));
  const href = await page.getByRole('link', { name: 'Play it here' }).getAttribute('href');
  const named = incidentIndex.filter(({ id }) => href!.includes(`_${id}.`));
  expect(named.map(({ world }) => world)).toEqual(Array(5).fill('work-queue'));
  await page.getByRole('checkbox', { name: /^Hard shift/ }).check();
  expect(await page.getByRole('link', { name: 'Play it here' }).getAttribute('href')).toContain('shift=hard-3_queue-');
});

test.for(dealShift(2))('$incidentId fits a phone, with its picture and all options', async (deal, { open }) => {
  const { page } = await open(writeShiftLink({ deals: [deal] }), PHONE);
  await press(page, 'Start the shift');
  await reachAlert(page);
  await expectInView(page.getByRole('heading', { name: getListing(deal).alert }));
  for (const option of await options(page).all()) await expectInView(option);
  expect(await getHorizontalOverflow(page)).toBe(0);
});

test('400 points offer a hard shift, which ends in the web app', async ({ open }) => {
  const deals = dealShift(1, { length: 4, worlds: ['streams'] });
  const { page } = await open(writeShiftLink({ deals }), PHONE);
  await press(page, 'Start the shift');
  for (const deal of deals) await solve(page, deal);
  await press(page, 'Play a hard shift');
  await screen(page, 'opening').waitFor();
  expect(page.url()).toMatch(/shift=hard-5_.*_web-[\d.]+$/);
  await page.goto(page.url().replace(/\?.*/, ''));
  await button(page, 'Shift 1').waitFor();
  await expectInView(button(page, 'Play a hard shift'));
  expect(await findAccessibilityViolations(page)).toEqual([]);
});

test('a hard incident hides its cause at both alerts, until it’s solved', async ({ open }) => {
  const deal: Deal = { incidentId: 'web-1', seed: 3, isHard: true };
  const { page } = await open(writeShiftLink({ deals: [deal] }), PHONE);
  const payments = page.getByRole('row', { name: /^Payment provider/ });
  await press(page, 'Start the shift');
  await reachAlert(page);
  expect(await payments.textContent()).not.toContain('hangs');
  await tryOption(page, deal, 'half');
  await page.keyboard.press('PageDown');
  await page.getByText(/something else is still wrong/).waitFor();
  expect(await payments.textContent()).not.toContain('hangs');
  for (const option of await options(page).all()) await expectInView(option);
  const firstMove = listOptions(deal).find(({ verdict }) => verdict === 'half')!.id;
  await tryOption(page, { ...deal, firstMove }, 'fixes');
  await expect.poll(() => payments.textContent()).toContain('hangs');
});

const [ONLY] = DEALS as [Deal];

test('Back returns to a result from its debrief and from a replay, and so does the start page', async ({ open }) => {
  const { page } = await open(writeShiftLink({ deals: [ONLY] }), LAPTOP);
  const score = (text: string) => page.getByRole('heading', { name: text }).waitFor();
  await press(page, 'Start the shift');
  await tryOption(page, ONLY, 'fails');
  await press(page, 'Choose again');
  await solve(page, ONLY);
  await press(page, getListing(ONLY).title);
  await page.getByRole('link', { name: 'Open it in the playground' }).press('Enter');
  await waitForPlayer(page);
  await page.goBack();
  await button(page, 'Back to your score').waitFor();
  await page.goBack();
  await score('60 of 100');

  await press(page, 'Play these again');
  await reachAlert(page);
  await page.goBack();
  await score('60 of 100');
  await press(page, 'Continue your replay');
  await solve(page, ONLY);
  await score('100 of 100');
  await page.goBack();
  await page.reload();
  await score('60 of 100');
  await page.goto(page.url().replace(/\?.*/, ''));
  await press(page, 'Shift 2, replay');
  await score('100 of 100');
});

test.for([LAPTOP, PHONE])(
  'a challenge moves no button, warns of localhost, and knows its sender',
  async (device, { open }) => {
    const { page } = await open(writeShiftLink({ deals: [ONLY] }), device);
    await press(page, 'Start the shift');
    await solve(page, ONLY);
    await button(page, 'Another shift').waitFor();
    const locate = () => Promise.all(['Another shift', 'Play these'].map((name) => button(page, name).boundingBox()));
    const before = await locate();
    await press(page, 'Challenge a colleague');
    await button(page, 'Copied').waitFor();
    expect(await locate()).toEqual(before);
    await expectInView(page.getByText(/^Other devices can’t open/));

    const link = (await page.locator('pre').innerText()).replace(/^[^#]*/, '');
    await page.goto(page.url().replace(/#.*/, link));
    await page.getByText(/your own challenge/).waitFor();
    expect(await page.getByText(/draw/).count()).toBe(0);

    const { page: colleague } = await open(link.replace(/\?(.*)/, (_, keys) => `?${encodeURIComponent(keys)}`));
    await colleague.getByText(/100 of 100.*Can you match that/).waitFor();
    await press(colleague, 'Start the shift');
    await solve(colleague, ONLY);
    await colleague.getByText(/^It’s a draw/).waitFor();
  },
);

test('a score that the storage refuses has a warning, and survives a reload', async ({ open }) => {
  const { page } = await open(writeShiftLink({ deals: [ONLY] }), PHONE);
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('Full', 'QuotaExceededError');
    };
  });
  await page.reload();
  await press(page, 'Start the shift');
  await solve(page, ONLY);
  const warning = page.getByRole('alert').filter({ hasText: 'storage is full or blocked' });
  await expectInView(warning);
  await page.reload();
  await page.getByRole('heading', { name: '100 of 100' }).waitFor();
  await expectInView(warning);
});
