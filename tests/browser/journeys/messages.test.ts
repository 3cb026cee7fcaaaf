import { expect, LAPTOP, microsOf, PHONE, ready, tapView, test } from '../../support/journey.ts';

const QUESTION = 'Who said what to whom, and when?';

test('all messages can be walked by keys, and a press on one is answered', async ({ open }) => {
  const { page } = await open('#/play?s=kill-the-leader-scripted&t=950', LAPTOP);
  await ready(page);
  await page.getByText('Messages', { exact: true }).click();
  const messages = page.getByRole('region', { name: QUESTION });
  await messages.waitFor();
  const said = messages.getByRole('status');
  await expect
    .poll(async () => {
      await page.keyboard.press('ArrowDown');
      return said.textContent();
    })
    .toMatch(/./);
  const before = { words: await said.textContent(), micros: await microsOf(page) };
  await page.keyboard.press('ArrowLeft');
  await expect.poll(() => said.textContent()).not.toBe(before.words);
  expect(await microsOf(page)).toBeLessThanOrEqual(before.micros);

  // A name is at the left of its lane: what is this one waiting for, or why is it down?
  const { x, y, height } = (await messages.boundingBox())!;
  await page.mouse.click(x + 40, y + height * 0.34);
  await expect.poll(() => page.locator('ol').count()).toBeGreaterThan(0);
  await page.getByText('Picture', { exact: true }).click();
  await page.locator('[data-address]').first().waitFor();
});

test('a phone shows them, too', async ({ open }) => {
  const { page } = await open('#/play?s=worker-dies&t=9000', PHONE);
  await ready(page);
  await tapView(page, 'Messages');
  await page.getByRole('region', { name: QUESTION }).waitFor();
  await tapView(page, 'Picture');
  await page.locator('[data-address]').first().waitFor();
});
