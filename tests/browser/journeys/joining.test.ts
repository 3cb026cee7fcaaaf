import { readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { button, expect, goToStep, menuItem, PHONE, PROJECTOR, primaryButton, test } from '../../support/journey.ts';
import { liveTest } from '../../support/liveSession.ts';
import { expectLargeQrCode } from '../../support/qrDialog.ts';

const REHEARSAL = '// My rehearsal';
const editor = (wall: Page) => wall.getByRole('textbox', { name: 'Your program' });
const readClock = (wall: Page) => wall.evaluate(() => JSON.parse(sessionStorage['lockstep.projected']).clock);

async function rehearse(wall: Page): Promise<void> {
  await editor(wall).press('ControlOrMeta+a');
  await wall.keyboard.insertText(REHEARSAL);
  await editor(wall).getByText(REHEARSAL).waitFor();
}

async function expectRehearsalOnlyInVersions(wall: Page): Promise<void> {
  await expect.poll(() => editor(wall).innerText()).not.toContain(REHEARSAL);
  await button(wall, 'Versions').click();
  await wall.getByRole('dialog').getByText(REHEARSAL).waitFor();
}

test('the screen opens with a typed address, and its clock starts with step 1', async ({ open }) => {
  const { page } = await open('#/run-sheet/03-leader-election?lang=csharp', PROJECTOR);
  const [wall] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByRole('link', { name: 'Open on the screen' }).click(),
  ]);
  await wall.getByRole('img', { name: /#\/workshop\/3\/90\/csharp$/ }).waitFor();
  await expectLargeQrCode(wall);
  expect((await readClock(wall)).startedAtMs).toBeUndefined();
  await wall.keyboard.press('PageDown');
  await expect.poll(async () => (await readClock(wall)).startedAtMs).toBeDefined();
  await wall.reload();
  await wall.getByRole('navigation', { name: 'Steps' }).getByText('1 of').waitFor();
  await button(wall, 'Facilitator').waitFor();
  expect(await wall.getByRole('dialog').count()).toBe(0);
});

test('a typed address opens its plan', async ({ open }) => {
  const { page } = await open('#/Workshop/2/20/csharp', PHONE);
  await page.getByRole('navigation', { name: 'Steps' }).getByText('1 of 5').waitFor();
  expect(page.url()).toContain('lang=csharp');
});

test('a wrong address says which part is wrong', async ({ open }) => {
  const { page } = await open('#/workshop/3/30', PHONE);
  await page
    .getByRole('alert')
    .getByText(/90.*45.*20/)
    .waitFor();
});

test('a new workshop resets the screen’s editor', async ({ open }) => {
  const { page: wall } = await open('#/learn/01-work-queues?steps=build,recap&theme=projector', PROJECTOR);
  await rehearse(wall);
  await button(wall, 'Facilitator').click();
  await menuItem(wall, /^Start a new workshop/).click();
  await button(wall, 'Start a new workshop$').click();
  await button(wall, 'Begin').click();
  await expectRehearsalOnlyInVersions(wall);
});

liveTest('a new live workshop resets the screen’s editor', async ({ room }) => {
  const wall = await room.openPresenter(PROJECTOR);
  async function begin(): Promise<void> {
    await wall.getByLabel('Length').selectOption('own');
    await wall.getByLabel('Your plan’s link').fill('#/learn/01-work-queues?steps=build,recap');
    await button(wall, 'Begin').click();
  }
  await begin();
  await rehearse(wall);
  await button(wall, '0 here').click();
  await button(wall, 'Start a new workshop …').click();
  await Promise.all([wall.waitForEvent('load'), button(wall, 'Start a new workshop$').click()]);
  await begin();
  await expectRehearsalOnlyInVersions(wall);
});

liveTest('the screen shows a phone’s score and tried values, and keeps both', async ({ room }) => {
  const wall = await room.openPresenter(PROJECTOR);
  const phone = await room.openParticipant();
  await wall.getByLabel('Length').selectOption('own');
  await wall.getByLabel('Your plan’s link').fill('https://example.org/lockstep/#/workshop/2/20');
  await button(wall, 'Begin').click();
  await primaryButton(phone).getByText('Play the game').tap();
  await button(phone, 'Start').tap();
  const score = phone.getByRole('region', { name: 'The score' }).locator('strong');
  for (let turn = 0; !(await score.isVisible()); turn += 1)
    await phone.keyboard.press(String((turn % 3) + 1), { delay: 200 });
  const seconds = await score.innerText();
  await wall.getByRole('region', { name: 'The room’s scores' }).getByText(`1 finished: ${seconds}`).waitFor();
  await primaryButton(wall).getByText('Show the verdict').click();
  await wall.getByRole('heading', { name: 'Load balancing policy' }).waitFor();

  await goToStep(wall, /^4\. /);
  await button(phone, '16$').tap();
  await button(wall, '16 1 tried').waitFor();
  await button(wall, 'Facilitator').click();
  const [download] = await Promise.all([wall.waitForEvent('download'), menuItem(wall, /^Keep this workshop/).click()]);
  const kept = readFileSync(await download.path(), 'utf8');
  for (const text of [`1 finished, with ${seconds} s`, 'Round robin: ', '16. 1 tried it']) expect(kept).toContain(text);
});
