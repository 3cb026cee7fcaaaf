import type { Page } from 'playwright';
import {
  action,
  expect,
  expectAbsent,
  findAccessibilityViolations,
  getHorizontalOverflow,
  goTo,
  PHONE,
  panel,
  primaryButton,
  test,
} from '../../support/journey.ts';

const tapPrimary = (page: Page, label: string) => primaryButton(page).getByText(label).tap();
const result = (page: Page) => page.getByRole('region', { name: 'Result', exact: true });

/** Reads the label and clicks in one task, because the verdict can replace the button at any moment. */
async function skipToVerdict(page: Page): Promise<void> {
  const skip = () =>
    primaryButton(page).evaluate((primary: HTMLElement) => {
      if (primary.textContent === 'Skip to the result') primary.click();
      return document.querySelector('[data-verdict]') !== null;
    });
  await expect.poll(skip).toBe(true);
}

async function runFix(page: Page, name: string): Promise<void> {
  await panel(page).getByRole('button', { name }).tap();
  await tapPrimary(page, 'Run it');
  await panel(page).getByText(`Trying: ${name}`).waitFor();
  await skipToVerdict(page);
}

test('on a phone, a learner misses a goal, meets it, picks a wrong fix and then the right one', async ({ open }) => {
  const { page } = await open('#/learn/04-consensus?step=retries', PHONE);
  await panel(page).getByRole('heading', { name: 'Get a job done twice.' }).waitFor();
  await action(page, 'Lose a request').tap();
  await skipToVerdict(page);
  await panel(page).getByText('Not yet', { exact: true }).waitFor();
  await result(page).getByRole('heading', { name: 'No job was done twice.' }).waitFor({ state: 'attached' });

  await tapPrimary(page, 'Try again');
  await primaryButton(page).getByText('Start').waitFor();
  await action(page, 'Lose a reply').tap();
  await skipToVerdict(page);
  await panel(page).getByText('Goal met').waitFor();
  await result(page).locator('svg').getByText('twice', { exact: true }).waitFor();
  expect(await findAccessibilityViolations(page)).toEqual([]);

  await tapPrimary(page, 'Choose a fix');
  await runFix(page, 'Send each request only once');
  await panel(page).getByRole('heading', { name: 'At-most-once delivery' }).waitFor();
  await expect.poll(() => result(page).locator('svg').getByText('never', { exact: true }).count()).toBe(2);
  expect(await findAccessibilityViolations(page)).toEqual([]);

  await tapPrimary(page, 'Try another fix');
  await runFix(page, 'Give each request a number');
  await expect.poll(() => result(page).locator('svg').getByText('once', { exact: true }).count()).toBe(6);
  await primaryButton(page).getByText('Next').waitFor();
  expect(await getHorizontalOverflow(page)).toBe(0);
});

test('on a phone, no caption covers a choice’s headline, and its code is not clipped', async ({ open }) => {
  const { page } = await open('#/learn/03-leader-election?step=fencing', PHONE);
  await result(page).locator('svg').getByText('stale write').waitFor();
  await expectAbsent(page.locator('[data-caption]'));
  await runFix(page, 'Let storage refuse older leaders');
  await page.locator('[data-more-toggle]').tap();
  await page.getByRole('button', { name: 'Show the code' }).tap();
  await page.getByRole('button', { name: '.NET on Azure' }).tap();
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).tap();
  const preview = page.locator('pre', { hasText: 'a.Token <= token' });
  const hidden = await preview.evaluate((pre) => [
    pre.scrollWidth - pre.clientWidth,
    pre.scrollHeight - pre.clientHeight,
  ]);
  expect(hidden).toEqual([0, 0]);
});

test('on a phone, a tuned goal’s values stay in their place from the text to the hint', async ({ open }) => {
  const { page } = await open('#/learn/03-leader-election?step=tune-timeout', PHONE);
  const value = panel(page).getByRole('button', { name: /^3\ss$/ });
  await value.tap();
  const { width, height } = (await value.boundingBox())!;
  expect(Math.min(width, height)).toBeGreaterThanOrEqual(44);
  // The row, because a button sinks by a pixel while it is pressed.
  const row = panel(page).getByRole('group', { name: 'Timeout' });
  const box = await row.boundingBox();
  for (const next of ['Run it', 'Show me']) {
    await tapPrimary(page, 'Run it');
    await primaryButton(page).getByText('Skip to the result').waitFor();
    expect(await row.boundingBox()).toEqual(box);
    await expectAbsent(page.getByRole('slider'));
    await tapPrimary(page, 'Skip to the result');
    await primaryButton(page).getByText(next).waitFor();
    expect(await row.boundingBox()).toEqual(box);
  }
  expect(await findAccessibilityViolations(page)).toEqual([]);
});

test('a press that ends an attempt early shows why the goal is missed', async ({ open }) => {
  const { page } = await open('#/learn/02-sharing-work?step=end-the-storm', PHONE);
  const addWorker = panel(page).getByRole('button', { name: /^Add a worker$/ });
  for (const worker of [5, 6]) {
    await addWorker.tap();
    await page.locator(`[data-address="worker-${worker}"]`).waitFor();
  }
  await addWorker.tap();
  await primaryButton(page).getByText('Try again').waitFor();
  await panel(page).locator('p', { hasText: 'a seventh worker' }).waitFor();
});

test('a link opens its goal, although the run’s moment was saved before the steps had loaded', async ({ open }) => {
  const { page } = await open('?elsewhere#/workshops', PHONE);
  // The scenario opens at 12 s.
  await page.addInitScript(() => history.replaceState({ viewMs: 12_000 }, ''));
  await page.goto(new URL('./#/learn/02-sharing-work?step=end-the-storm', page.url()).href);
  await action(page, 'Add a worker').waitFor();
});

test('a link to another step opens it from a wrong option’s verdict', async ({ open }) => {
  const { page } = await open('#/learn/03-leader-election?step=fencing', PHONE);
  await page.locator('[data-answers] button').nth(1).tap();
  await tapPrimary(page, 'Run it');
  await skipToVerdict(page);
  await expect.poll(() => page.evaluate(() => history.state.step.tried)).toEqual([1]);

  await goTo(page, '#/learn/03-leader-election?step=tune-timeout');
  await panel(page).getByRole('group', { name: 'Timeout' }).waitFor();
});
