import { expect, getPositionMicros, LAPTOP, PHONE, tapView, test, waitForPlayer } from '../../support/journey.ts';

const QUESTION = 'Who said what to whom, and when?';

test('the Messages view can be navigated by keyboard, and a click opens an explanation', async ({ open }) => {
  const { page } = await open('#/play?s=kill-the-leader-scripted&t=950', LAPTOP);
  await waitForPlayer(page);
  await page.getByText('Messages', { exact: true }).click();
  const messages = page.getByRole('region', { name: QUESTION });
  await messages.waitFor();
  const status = messages.getByRole('status');
  await expect
    .poll(async () => {
      await page.keyboard.press('ArrowDown');
      return status.textContent();
    })
    .toMatch(/./);
  const before = { words: await status.textContent(), micros: await getPositionMicros(page) };
  await page.keyboard.press('ArrowLeft');
  await expect.poll(() => status.textContent()).not.toBe(before.words);
  expect(await getPositionMicros(page)).toBeLessThanOrEqual(before.micros);

  // Clicking a name, at the left of its lane, asks what the process is waiting for or why it is down.
  const { x, y, height } = (await messages.boundingBox())!;
  await page.mouse.click(x + 40, y + height * 0.34);
  await expect.poll(() => page.locator('ol').count()).toBeGreaterThan(0);
  await page.getByText('Picture', { exact: true }).click();
  await page.locator('[data-address]').first().waitFor();
});

test('the Messages view opens on a phone', async ({ open }) => {
  const { page } = await open('#/play?s=worker-dies&t=9000', PHONE);
  await waitForPlayer(page);
  await tapView(page, 'Messages');
  await page.getByRole('region', { name: QUESTION }).waitFor();
  await tapView(page, 'Picture');
  await page.locator('[data-address]').first().waitFor();
});
