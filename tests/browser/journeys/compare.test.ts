import type { Locator } from 'playwright';
import {
  action,
  button,
  expect,
  getHorizontalOverflow,
  LAPTOP,
  node,
  PHONE,
  panel,
  play,
  speedUpPlayback,
  test,
  waitForPlayground,
} from '../../support/journey.ts';

test('on a phone a user bets, and compares two policies on the same jobs', async ({ open }) => {
  const { page } = await open('#/play?s=one-slow-worker', PHONE);
  await waitForPlayground(page);
  const [first, second] = ['Round robin', 'Least outstanding requests'].map((name) =>
    page.getByRole('region', { name, exact: true }),
  );
  await first!.locator('[data-address="worker-4"]').waitFor();
  await second!.locator('[data-address="worker-4"]').waitFor();
  await page.getByRole('button', { name: 'Only least outstanding requests.' }).click();
  await button(page, 'Run it').click();
  await speedUpPlayback(page);
  await page.getByText(/^The answer: /).waitFor({ state: 'attached' });
  await expect.poll(() => page.evaluate(() => history.state?.viewMs)).toBeGreaterThan(10_000);
  await page.getByText(/^The same \d+ jobs/).waitFor();
  await panel(page).locator('[data-verdict]').waitFor();
  await page.getByRole('region', { name: 'Result' }).getByText('longest wait: 400 ms').first().waitFor();
  await page.keyboard.press('v');
  await second!.getByText('wait 0.4 s').waitFor();
  for (const picture of [first!, second!]) expect(await areDisjoint(panel(page), picture)).toBe(true);
  expect(await getHorizontalOverflow(page)).toBeLessThanOrEqual(0);
});

/** Whether two elements overlap by at most a 1 px border. */
async function areDisjoint(a: Locator, b: Locator): Promise<boolean> {
  const [one, other] = [(await a.boundingBox())!, (await b.boundingBox())!];
  const width = Math.min(one.x + one.width, other.x + other.width) - Math.max(one.x, other.x);
  const height = Math.min(one.y + one.height, other.y + other.height) - Math.max(one.y, other.y);
  return width <= 1 || height <= 1;
}

test('an action and its undo apply to both sides, and the link restores both', async ({ open }) => {
  const { page } = await open('#/play?s=herd&vs=herd-with-jitter', LAPTOP);
  await waitForPlayground(page);
  await action(page, '. Worker').click();
  await expect.poll(() => node(page, 'worker-13').count()).toBe(2);
  await expect.poll(() => page.url()).toMatch(/vs=herd-with-jitter.*do=set:workers/);
  const { page: other } = await open(page.url().slice(page.url().indexOf('#')), LAPTOP);
  await waitForPlayground(other);
  await play(other);
  await expect.poll(() => node(other, 'worker-13').count()).toBe(2);
  await button(page, 'Undo').click();
  await expect.poll(() => node(page, 'worker-13').count()).toBe(0);
});

test('the drawers say which side they show, and switch to the other', async ({ open }) => {
  const { page } = await open('#/play?s=one-slow-worker&t=20000', LAPTOP);
  await waitForPlayground(page);
  await page.locator('figure').getByText('10 s', { exact: true }).first().waitFor();
  await page.getByRole('button', { name: 'Guarantees: one is violated' }).click();
  const drawer = page.getByRole('complementary', { name: 'Guarantees' });
  expect(await drawer.getByRole('radio', { name: 'Round robin' }).isChecked()).toBe(true);
  await drawer.getByText('Violated', { exact: true }).waitFor();
  await drawer.getByText('Least outstanding requests', { exact: true }).click();
  await drawer.getByText('Violated', { exact: true }).waitFor({ state: 'detached' });
  // The rail still reports the other side's violation.
  await page.getByRole('button', { name: 'Guarantees: one is violated' }).waitFor();
});
