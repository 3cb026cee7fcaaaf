import type { Page } from 'playwright';
import {
  button,
  expect,
  expectAbsent,
  expectInView,
  findAccessibilityViolations,
  getHorizontalOverflow,
  getPositionMicros,
  LAPTOP,
  PHONE,
  test,
  waitForPlayer,
} from '../../support/journey.ts';
import { SHARED_LINKS } from '../../support/sharedLinks.ts';

const STORY = SHARED_LINKS['two-workers'].replace('#/play', '#/story');

const headline = (page: Page) => page.getByRole('heading', { name: /89.jobs/ });
const screen = (page: Page, name: string) => page.locator(`[data-story="${name}"]`);
const steps = (page: Page) => screen(page, 'steps').locator('ol > li');
const takeOver = (page: Page) => page.getByRole('link', { name: 'Try it yourself' });

async function pressUntilComparison(page: Page): Promise<void> {
  for (let count = 0; count < 10; count++) await page.keyboard.press('PageDown');
  await screen(page, 'comparison').waitFor();
}

test.for([LAPTOP, PHONE])(
  'a story has a summary, steps and a comparison, with Back and a reload',
  async (device, { open }) => {
    const { page } = await open(STORY, device);
    await expectInView(headline(page));
    await expectInView(takeOver(page));
    expect(await findAccessibilityViolations(page)).toEqual([]);

    await button(page, 'Watch it happen').click();
    await steps(page).first().waitFor();
    const firstCount = await steps(page).count();
    await page.keyboard.press('PageDown');
    await expect.poll(() => steps(page).count()).toBeGreaterThan(firstCount);
    const secondCount = await steps(page).count();
    await page.reload();
    await expect.poll(() => steps(page).count(), { timeout: 30_000 }).toBe(secondCount);
    await page.goBack();
    await expect.poll(() => steps(page).count()).toBe(firstCount);
    expect(await findAccessibilityViolations(page)).toEqual([]);

    await pressUntilComparison(page);
    await page.locator('[data-fix-table]').waitFor();
    const harms = await page.locator('[data-row] td:nth-of-type(2) [data-figure]').allInnerTexts();
    expect(harms.slice(0, 4)).toEqual(['89', '0', '89', '0']);
    await page.getByText(/^Everything that was done/).click();
    expect(await page.locator('details li').count()).toBe(2);
    expect(await getHorizontalOverflow(page)).toBe(0);
    expect(await findAccessibilityViolations(page)).toEqual([]);

    // A click this soon after the screen has changed would count as a double tap.
    await takeOver(page).press('Enter');
    await waitForPlayer(page);
    await expect.poll(() => getPositionMicros(page)).toBe(44_000_000);
    await page.goBack();
    await screen(page, 'comparison').waitFor();
  },
);

const DEAD_WORKER = '#/story?s=sandbox-uneven&r=7&do=crash:worker-2@5000&t=25000&e=7';

test('a term opens its definition, and a row plays the run with the fix', async ({ open }) => {
  const { page } = await open(DEAD_WORKER, LAPTOP);
  await page.getByRole('button', { name: 'health checks', exact: true }).press('Enter');
  await page.getByRole('dialog', { name: /^Health check/ }).waitFor();
  await page.keyboard.press('Escape');
  await screen(page, 'summary').waitFor();

  await pressUntilComparison(page);
  await page.getByRole('link', { name: /^Troubleshoot: / }).waitFor();
  // A click this soon after the screen has changed counts as a double tap.
  await page.locator('[data-fix-id="health-checks"] a').press('Enter');
  await waitForPlayer(page);
  expect(await page.getByRole('switch', { name: /Health checks/ }).isChecked()).toBe(true);
  await button(page, 'Pause').waitFor();
});

test('a phone’s first screen fits, and leads straight to the run with the fix and back', async ({ open }) => {
  const { page } = await open(DEAD_WORKER, PHONE);
  for (const part of ['[data-chart]', '[data-explanation="why"]', '[data-explanation="help"]'])
    await expectInView(page.locator(part));
  expect(await page.locator('[data-chart]').getAttribute('aria-label')).toMatch(/13.*health checks: 2/);

  await button(page, 'Watch it with health checks').tap();
  await screen(page, 'secondAct').waitFor();
  await page.keyboard.press('PageUp');
  await screen(page, 'summary').waitFor();
  await button(page, 'Watch it with health checks').press('Enter');
  for (let count = 0; count < 2; count++) await page.keyboard.press('PageDown');
  await expect.poll(() => page.locator('[data-tally] span b').allInnerTexts()).toEqual(['2', '13']);
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await page.keyboard.press('PageDown');
  await screen(page, 'comparison').waitFor();
});

test('an embedded story leaves its page’s history alone', async ({ open }) => {
  const { page } = await open(`${STORY}&ui=stage`, { viewport: { width: 700, height: 430 } });
  await expectInView(headline(page));
  const length = await page.evaluate(() => history.length);
  await pressUntilComparison(page);
  expect(await page.evaluate(() => history.length)).toBe(length);
  await expectAbsent(button(page, 'Lockstep'));
  expect(await takeOver(page).getAttribute('target')).toBe('_blank');
  expect(await takeOver(page).getAttribute('href')).not.toContain('ui=');
});

test.for([
  ['has no story', '#/story?s=naive', /#\/play\?s=naive/],
  ['is damaged', '#/story?s=sandbox-raft&do=nonsense', /#\/play\?/],
] as const)('a link that %s goes on to the player', async ([, link, address], { open }) => {
  const { page } = await open(link, LAPTOP);
  await page.waitForURL(address);
  await expectAbsent(page.locator('[data-story]'));
});

test('on a phone, Why? explains trouble that is over, and plays its steps beside the picture', async ({ open }) => {
  const { page } = await open(SHARED_LINKS['claim-timeout'], PHONE);
  await button(page, 'Why\\?').tap();
  await page
    .locator('[data-lead]')
    .getByText(/job was orphaned/)
    .waitFor();
  await button(page, 'Watch the steps').tap();
  const dialog = page.getByRole('dialog');
  // The picture's layers cover each other, so no single one is hit at its edges.
  const picture = (await dialog.locator('[data-story] svg').first().boundingBox())!;
  expect(picture.height).toBeGreaterThan(200);
  expect(picture.y + picture.height).toBeLessThanOrEqual(PHONE.viewport.height);
  await expectInView(dialog.locator('[aria-current]').first());
  for (let count = 0; count < 5; count++) await page.keyboard.press('PageDown');
  await button(page, 'Done').tap();
  await expectAbsent(dialog);
  await page.locator('[data-why]').waitFor();
});
