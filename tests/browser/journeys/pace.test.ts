import type { Page } from 'playwright';
import {
  action,
  button,
  dock,
  expect,
  expectAbsent,
  getPositionMicros,
  PHONE,
  test,
  waitUntilPlayable,
} from '../../support/journey.ts';

const caption = (page: Page) => page.getByRole('status').filter({ has: page.locator('p') });

test('killing the leader changes the headline and the caption one frame after the picture', async ({ open }) => {
  const { page } = await open('#/play?s=kill-the-leader&t=1000');
  await waitUntilPlayable(page);
  await button(page, 'Play').click();
  await page
    .getByRole('region', { name: 'How it is doing' })
    .getByText(/^server\s\d\sleads/)
    .waitFor();
  const after = await action(page, 'Kill the leader').evaluate(async (kill: HTMLElement) => {
    kill.click();
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    // React renders the deferred updates in a message task.
    await new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = resolve;
      port2.postMessage(null);
    });
    await new Promise(requestAnimationFrame);
    return [
      document.querySelector('[aria-label="How it is doing"] > p'),
      document.querySelector('[role="status"] p'),
    ].map((p) => p?.textContent);
  });
  expect(after).toEqual([expect.stringMatching(/^no leader/), expect.stringMatching(/Kill the leader|crashes/)]);
});

test('on a phone, a link past the end opens at the end, from where the run can continue', async ({ open }) => {
  const { page } = await open('#/play?s=naive&t=99000', PHONE);
  await waitUntilPlayable(page);
  await caption(page)
    .getByText(/but the run ends at 40.s/)
    .waitFor();
  expect(await getPositionMicros(page)).toBe(40_000_000);
  const labelsFit = (buttons: Element[]) => buttons.every((one) => one.scrollWidth <= one.clientWidth);
  expect(await dock(page).getByRole('button').evaluateAll(labelsFit)).toBe(true);
  await button(page, 'Run longer').tap();
  await expect.poll(() => getPositionMicros(page)).toBeGreaterThan(40_000_000);
  await expectAbsent(button(page, 'Run longer'));
});
