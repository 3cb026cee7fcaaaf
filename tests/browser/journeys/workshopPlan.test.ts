import type { Page } from 'playwright';
import { workerProgram as worker } from '#worlds/work-queue/teaching/program/program.ts';
import {
  button,
  expect,
  findAccessibilityViolations,
  getHorizontalOverflow,
  goTo,
  goToStep,
  menuItem,
  PHONE,
  PROJECTOR,
  panel,
  primaryButton,
  reloadWhenIdle,
  test,
} from '../../support/journey.ts';
import { liveTest } from '../../support/liveSession.ts';

const WORKSHOP = '#/learn/01-work-queues';
const getQuery = (page: Page) => new URLSearchParams(page.url().split('?')[1]);
const expectPlace = (page: Page, place: string) =>
  page.getByRole('navigation', { name: 'Steps' }).getByText(place).waitFor();
const checkbox = (page: Page, name: string) => page.getByRole('checkbox', { name, exact: true });
const choose = (page: Page, name: string) => page.locator('label', { has: page.getByRole('radio', { name }) }).click();
const getLastMinute = async (page: Page) =>
  Number((await page.getByRole('rowheader').last().innerText()).split('–')[1]);

test('a trainer ticks steps on the run sheet, and the times, the link and the QR code follow', async ({ open }) => {
  const { page } = await open('#/run-sheet/01-work-queues?steps=naive,recap');
  await expect.poll(() => getLastMinute(page)).toBe(6);
  const status = page.getByRole('region', { name: 'Your plan' }).getByRole('status');

  await checkbox(page, 'Two deliveries, one result').click();
  await status.getByText('Nothing fails').waitFor();
  expect(getQuery(page).get('steps')).toMatch(/^naive,.*visibility-too-short,idempotent,recap$/);
  await checkbox(page, 'Nothing fails').click();
  await status.getByText('Two deliveries, one result').waitFor();
  expect(await checkbox(page, 'Two deliveries, one result').isChecked()).toBe(false);

  for (const minutes of [20, 90, 45]) {
    await choose(page, `${minutes} min`);
    await expect.poll(async () => Math.abs((await getLastMinute(page)) - minutes + 2)).toBeLessThanOrEqual(2);
  }
  await choose(page, 'C#');
  await page.getByRole('region', { name: 'Send this beforehand' }).getByText('build worker Worker.cs').waitFor();
  await page.getByRole('region', { name: 'Send this beforehand' }).getByText('#/workshop/1/45/csharp').waitFor();
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await page.setViewportSize(PHONE.viewport);
  expect(await getHorizontalOverflow(page)).toBe(0);
  await button(page, 'QR code for the room').click();
  await page.getByRole('img', { name: '#/workshop/1/45/csharp' }).waitFor();
});

test('a plan opens at its first step, survives moving on and a reload, and continues in the same plan', async ({
  open,
}) => {
  const { page } = await open(`${WORKSHOP}?steps=recap,typo,poison`);
  await expectPlace(page, '1 of 2');
  await page.locator('[data-notice]').getByText('typo').waitFor();
  await reloadWhenIdle(page);
  await panel(page).getByRole('heading', { name: 'A job that always fails' }).waitFor();

  await goToStep(page, /Check these on Monday/);
  await expectPlace(page, '2 of 2');
  await reloadWhenIdle(page);
  await expectPlace(page, '2 of 2');
  expect(getQuery(page).get('steps')).toBe('poison,recap');
  await goTo(page, '#/workshops');
  await page.getByRole('link', { name: 'Continue Workshop 1' }).click();
  await expectPlace(page, '2 of 2');
});

test('the notes of a projected plan have its steps', async ({ open }) => {
  const { page } = await open(`${WORKSHOP}?steps=naive,recap&theme=projector`, PROJECTOR);
  await expectPlace(page, '1 of 2');
  await button(page, 'Facilitator').click();
  const [notes] = await Promise.all([page.waitForEvent('popup'), menuItem(page, /^Facilitator notes/).click()]);
  await button(notes, 'Next step: Check these on Monday').click();
  await expectPlace(page, '2 of 2');
  await notes.getByRole('heading', { name: '2 of 2' }).waitFor();
  await notes.getByText('Save my take-home').first().waitFor();
});

liveTest('a plan that is pasted into the join dialog reaches the phones and the remote', async ({ room }) => {
  const projector = await room.openPresenter(PROJECTOR);
  const phone = await room.openParticipant();
  const dialog = projector.getByRole('dialog');
  await dialog.getByLabel('Length').selectOption('own');
  await dialog.getByLabel('Your plan’s link').fill('https://example.org/');
  expect(await button(projector, 'Begin').isDisabled()).toBe(true);
  await dialog.getByLabel('Your plan’s link').fill(`https://example.org/${WORKSHOP}?steps=poison,sandbox&lang=csharp`);
  await dialog.getByText('build worker Worker.cs').waitFor();
  await button(projector, 'Begin').click();
  for (const page of [projector, phone]) await expectPlace(page, '1 of 2');

  await button(await room.openNotes(), 'Next step: Playground').click();
  await phone.waitForURL(/step=sandbox/);
  await expectPlace(phone, '2 of 2');
  expect(getQuery(phone).get('lang')).toBe('csharp');
});

async function clickThroughLevels(page: Page): Promise<void> {
  for (const title of ['Poison', 'Outage']) {
    await primaryButton(page).getByText(`Next: ${title}`).waitFor();
    await page.keyboard.press('PageDown');
    await page.getByRole('navigation', { name: 'Levels' }).locator('[aria-current]', { hasText: title }).waitFor();
  }
  await primaryButton(page).getByText('Next', { exact: true }).waitFor();
  await page.keyboard.press('PageDown');
  await expectPlace(page, '2 of 2');
}

test('a clicker shows each level of a step, although the screen’s code passes none', async ({ open }) => {
  const { page } = await open(`${WORKSHOP}?steps=build,recap&theme=projector`, PROJECTOR);
  await clickThroughLevels(page);
});

test('a clicker opens the next level once the screen’s code passes one, and then the next step', async ({ open }) => {
  const { page } = await open(`${WORKSHOP}?steps=build,recap&theme=projector`, PROJECTOR);
  await page.getByRole('textbox', { name: 'Your program' }).press('ControlOrMeta+a');
  await page.keyboard.insertText(worker.levels[0]!.solution);
  await button(page, 'Run$').click();
  await button(page, 'Skip$').waitFor();
  await clickThroughLevels(page);
});
