import { linkToLesson } from '#engine/simulation/scenarios/customLesson.ts';
import {
  button,
  chooseFromMenu,
  expect,
  expectAbsent,
  LAPTOP,
  menuItem,
  openDetails,
  PHONE,
  panel,
  primaryButton,
  reloadWhenIdle,
  test,
} from '../../support/journey.ts';

test('several runs become a custom lesson, whose link opens on a phone', async ({ open }) => {
  const { page } = await open('#/play?s=kill-the-leader', LAPTOP);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await chooseFromMenu(page, /^Lesson editor/);
  await page.getByRole('button', { name: 'Add this run' }).click();
  await page.getByLabel('What you say before the run').fill('First, look who leads.');
  await page.getByLabel('From a workshop').selectOption('01-work-queues/naive');
  await page.getByRole('button', { name: 'Add it' }).click();
  await page.getByLabel('The lesson’s title').fill('Where did invoice 17 go?');
  await button(page, 'Play from the start').click();
  await panel(page).getByRole('paragraph').filter({ hasText: 'First, look who leads.' }).waitFor();
  // The lesson stays open when the next step changes the world, and after a reload.
  await button(page, 'Steps').click();
  await menuItem(page, /^Skip this step/).click();
  await panel(page).getByRole('heading', { name: 'Where is wedding-1.jpg?' }).waitFor();
  await reloadWhenIdle(page);
  await panel(page).getByRole('heading', { name: 'Where is wedding-1.jpg?' }).waitFor();
  await openDetails(page, 'Lesson editor');
  await page.locator('[aria-current=step]').filter({ hasText: 'from Workshop 1' }).waitFor();
  await page.getByRole('button', { name: 'Copy the lesson’s link' }).click();
  await page.getByText('Link copied.').waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  expect(link).toContain('#/lesson?');

  const { page: phone } = await open(link.slice(link.indexOf('#')), PHONE);
  await phone.getByRole('heading', { name: 'Where did invoice 17 go?' }).waitFor();
  await phone.getByText('First, look who leads.').waitFor();
  await phone.getByRole('listitem').filter({ hasText: 'wedding-1.jpg' }).getByRole('button').click();
  await panel(phone).getByRole('heading', { name: 'Where is wedding-1.jpg?' }).waitFor();
  await phone.locator('header').getByText('2 of 3').waitFor();
});

test('an author’s long text scrolls above the button, and the next one starts at its top', async ({ open }) => {
  const cards = ['First', 'Second'].map((word) => ({
    say: `${word} words.\n\n${'A long text. '.repeat(70)}\n\nThe end.`,
  }));
  const { page } = await open(linkToLesson({ format: 1, title: 'Long', cards })!, PHONE);
  const isOnTop = (text: string) =>
    panel(page)
      .getByText(text, { exact: true })
      .evaluate((element) => {
        const { x, y, height } = element.getBoundingClientRect();
        return element.contains(document.elementFromPoint(x + 2, y + height / 2));
      });
  await button(page, 'Begin').click();
  await expect.poll(() => isOnTop('Next')).toBe(true);
  expect(await isOnTop('The end.')).toBe(false);
  await panel(page).getByText('The end.').scrollIntoViewIfNeeded();
  expect([await isOnTop('The end.'), await isOnTop('Next')]).toEqual([true, true]);
  await primaryButton(page).click();
  await expect.poll(() => isOnTop('Second words.')).toBe(true);
});

test('a truncated lesson link shows an error and opens nothing', async ({ open }) => {
  const { page } = await open('#/lesson?e=2&d=2.130a4ad62.FY7BDoIwEER_pdkzVVATkl68', LAPTOP);
  await page.getByText(/the link was cut off on the way/i).waitFor();
  await expectAbsent(button(page, 'Begin'));
});
