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

const RUN = SHARED_LINKS['two-workers'];

const whatHappened = (page: Page) => page.getByRole('link', { name: /^What happened\?/ });
const headline = (page: Page) => page.getByRole('heading', { name: /89.jobs/ });

test.for([LAPTOP, PHONE])(
  'a receiver goes from Share’s story to the playground, and back',
  async (device, { open }) => {
    const { page: sender } = await open(RUN, device);
    await waitForPlayer(sender);
    await button(sender, 'Share').click();
    await expectInView(sender.locator('[data-headline]'));
    await expectInView(button(sender, 'Copy link'));
    const promised = await sender.locator('[data-headline]').textContent();
    expect(await findAccessibilityViolations(sender, 'dialog')).toEqual([]);
    const url = await sender.getByRole('dialog').getByRole('textbox').first().inputValue();

    const { page } = await open(url.slice(url.indexOf('#')), device);
    expect(await headline(page).textContent()).toBe(promised);
    await page.getByRole('link', { name: 'Try it yourself' }).click();
    await expectInView(whatHappened(page));
    await expect.poll(() => getPositionMicros(page)).toBe(44_000_000);
    await expectAbsent(page.locator('[data-dare], [data-dare-line]'));
    expect(await findAccessibilityViolations(page)).toEqual([]);
    await whatHappened(page).click();
    await headline(page).waitFor();

    await page.goBack();
    await page.getByRole('slider', { name: 'Load' }).press('End');
    await page.locator('[data-dare], [data-dare-line]').waitFor();
    await expectAbsent(whatHappened(page));
    await page.goBack();
    await headline(page).waitFor();
  },
);

test('a narrow embed has room for the link to its story, which opens outside the frame', async ({ open }) => {
  const { page } = await open(RUN.replace('?', '?ui=stage&'), { viewport: { width: 440, height: 430 } });
  await expectInView(whatHappened(page));
  expect(await getHorizontalOverflow(page)).toBe(0);
  const [story] = await Promise.all([page.context().waitForEvent('page'), whatHappened(page).click()]);
  await headline(story).waitFor();
  expect(story.url()).not.toContain('ui=');
});
