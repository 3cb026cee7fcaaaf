import type { Page } from 'playwright';
import { linkToLesson } from '#engine/simulation/scenarios/customLesson.ts';
import released from '../../engine/simulation/scenarios/links/lessons/1.5.0.json' with { type: 'json' };
import { button, expect, menuItem, PHONE, PROJECTOR, test } from '../../support/journey.ts';
import { expectLargeQrCode } from '../../support/qrDialog.ts';

/** The step's place in its lesson, such as “3 of 17”. */
const getPlace = async (page: Page) =>
  /\d+ of \d+/.exec(await page.getByRole('navigation', { name: 'Steps' }).innerText())?.[0];

async function skipTo(projector: Page, step: number): Promise<void> {
  await button(projector, 'Steps').click();
  await projector.getByText(new RegExp(`^${step}\\. `)).click();
  await expect.poll(() => getPlace(projector)).toMatch(new RegExp(`^${step} of`));
}

/** The fragment of the link in *QR code for the room*. */
async function scanQrCode(projector: Page): Promise<string> {
  await button(projector, 'Facilitator').click();
  await menuItem(projector, /^QR code for the room/).click();
  const label = (await projector.getByRole('img', { name: /^QR code of/ }).getAttribute('aria-label'))!;
  return label.slice(label.indexOf('#'));
}

test('on a static site, the QR code opens the workshop’s step that the projector shows', async ({ open }) => {
  const { page: projector } = await open('#/learn/01-work-queues?theme=projector', PROJECTOR);
  await skipTo(projector, 6);
  const { page: phone } = await open(await scanQrCode(projector), PHONE);
  await expectLargeQrCode(projector);
  await button(projector, 'Copy link').click();
  await projector.getByText('Link copied.').waitFor();
  await expect.poll(() => getPlace(phone)).toBe('6 of 18');
});

test('the QR code opens the step of a custom lesson, and Back leads to its overview', async ({ open }) => {
  const link = linkToLesson({ format: 1, title: 'Invoices', cards: [{ say: 'Welcome.' }, '01-work-queues/naive'] })!;
  const { page: projector } = await open(`${link}&theme=projector`, PROJECTOR);
  await button(projector, 'Begin').click();
  await skipTo(projector, 3);
  const { page: phone } = await open(await scanQrCode(projector), PHONE);
  await expect.poll(() => getPlace(phone)).toBe('3 of 3');
  await phone.goBack();
  await button(phone, 'Begin').waitFor();
  expect(phone.url()).toContain('#/lesson?');
  expect(phone.url()).not.toContain('step=');

  const { page: lost } = await open(`${link}&step=9`, PHONE);
  await lost.getByRole('alert').getByText('This lesson has no step "9"').waitFor();
});

test('a link of 1.5.0 to a custom lesson’s step still opens that step', async ({ open }) => {
  const twoCards = released.find(({ lesson }) => lesson.cards.length === 2)!;
  const { page } = await open(`${twoCards.link}&step=2`, PHONE);
  await expect.poll(() => getPlace(page)).toBe('2 of 2');
});
