import { readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { listOptions } from '#runs/on-call/shift.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import {
  button,
  expect,
  expectAbsent,
  findAccessibilityViolations,
  menuItem,
  PHONE,
  PROJECTOR,
  panel,
  pressPageDown,
  primaryButton,
  reloadWhenIdle,
  test,
  waitForIdle,
} from '../../support/journey.ts';
import { liveTest } from '../../support/liveSession.ts';

const DEALS = ['stream-1', 'stream-5', 'stream-2'].map((incidentId) => ({ incidentId, seed: 1 }));
const STEP = '#/learn/05-streams?steps=recap,shift';
/** Two lines, for a full room's scores. */
const SCORES_HEIGHT_PX = 80;
const game = (page: Page) => page.locator('[data-on-call]');

/** Presses a clicker's key until the game has left its screen. */
async function leaveScreen(page: Page): Promise<void> {
  const screen = await game(page).getAttribute('data-on-call');
  while ((await game(page).getAttribute('data-on-call')) === screen)
    await page.keyboard.press('PageDown', { delay: 100 });
}

async function playIncident(page: Page, index: number, optionIds: readonly string[]): Promise<void> {
  for (const optionId of optionIds) {
    while (!(await page.getByRole('group', { name: 'What do you change?' }).isVisible()))
      await page.keyboard.press('PageDown', { delay: 200 });
    await page.keyboard.press(String(listOptions(DEALS[index]!).findIndex(({ id }) => id === optionId) + 1));
    await page.locator('[data-on-call="try"]').waitFor();
    await leaveScreen(page);
  }
  await leaveScreen(page);
}

async function startShift(page: Page): Promise<void> {
  await primaryButton(page).getByText('Play').tap();
  await button(page, 'Start the shift').tap();
}

test('a learner opens the shift from the recap, and only then loads the game', async ({ open }) => {
  const { page } = await open('#/learn/05-streams?steps=recap');
  await waitForIdle(page);
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await button(page, 'Play a shift on call').click();
  await primaryButton(page).getByText('Play').click();
  await button(page, 'Start the shift').click();
  expect(requests.filter((url) => url.includes('ShiftStep'))).not.toEqual([]);
  await playIncident(page, 0, ['aside']);
  await page.keyboard.press('Escape');
  await primaryButton(page).getByText('Continue your shift').click();
  await game(page).getByText('100 points').waitFor();
});

test('a projector without a server shows the shift’s QR code', async ({ open }) => {
  const { page } = await open(`${STEP}&theme=projector`, PROJECTOR);
  await pressPageDown(page, 'Next');
  await page.getByRole('img', { name: 'A QR code of the shift’s link' }).waitFor();
});

liveTest('two phones play at their own pace, and the screen ranks their first plays', async ({ room }) => {
  const projector = await room.openPresenter(PROJECTOR);
  const [fast, slow] = [await room.openParticipant(PHONE), await room.openParticipant(PHONE)];
  await projector.getByLabel('Length').selectOption('own');
  await projector.getByLabel('Your plan’s link').fill('#/learn/05-streams?steps=recap');
  await button(projector, 'Begin').click();
  await button(projector, 'Play a shift on call').click();

  await startShift(slow);
  await playIncident(slow, 0, ['aside']);
  await startShift(fast);
  await playIncident(fast, 0, ['aside']);
  await room.killServer();
  await playIncident(fast, 1, ['session', 'fewer']);
  await playIncident(fast, 2, ['spread']);
  await room.startServer();
  await projector.getByText('1 finished: 260 points').waitFor();
  await projector.getByRole('status').getByText('1 of 2').waitFor();
  await expectAbsent(projector.getByText(/poison|%/));

  await button(fast, 'Play these again').press('Enter');
  await playIncident(fast, 0, ['spread', 'aside']);
  await pressPageDown(projector, 'Show the answers');
  await reloadWhenIdle(projector);
  const hardest = projector.locator('[data-hardest]');
  await hardest.getByText('1 played').waitFor();
  expect(await hardest.getAttribute('aria-label')).toMatch(/^Batches/);
  await projector
    .getByRole('region', { name: /poison/ })
    .getByText('100% Works')
    .waitFor();
  expect(await findAccessibilityViolations(projector)).toEqual([]);

  await primaryButton(projector).getByText('Back to the step').click();
  await projector.getByRole('heading', { name: 'Check these on Monday' }).waitFor();
  await playIncident(slow, 1, ['fewer']);
  await reloadWhenIdle(slow);
  await playIncident(slow, 2, ['spread']);
  await game(slow).getByRole('button', { name: 'Back to the workshop' }).last().press('Enter');
  await slow.getByRole('heading', { name: 'Check these on Monday' }).waitFor();

  await button(projector, 'Facilitator').click();
  const [download] = await Promise.all([
    projector.waitForEvent('download'),
    menuItem(projector, /^Keep this workshop/).click(),
  ]);
  // The slow phone finished after the reveal.
  expect(readFileSync(await download.path(), 'utf8')).toContain('1 finished, with 260 points');
});

liveTest('a new workshop starts without the last one’s plays', async ({ room }) => {
  const projector = await room.openPresenter(PROJECTOR);
  const phone = await room.openParticipant(PHONE);
  async function begin(): Promise<void> {
    await projector.getByLabel('Length').selectOption('own');
    await projector.getByLabel('Your plan’s link').fill('#/learn/05-streams?steps=recap');
    await button(projector, 'Begin').click();
    await button(projector, 'Play a shift on call').click();
  }
  async function finishShift(firstTries: readonly string[]): Promise<void> {
    await startShift(phone);
    for (const [index, ids] of [firstTries, ['fewer'], ['spread']].entries()) await playIncident(phone, index, ids);
    await game(phone).getByRole('button', { name: 'Back to the workshop' }).last().press('Enter');
  }
  await begin();
  await finishShift(['aside']);
  await projector.getByText('1 finished: 300 points').waitFor();
  await button(projector, '1 here').click();
  // A phone that stays connected gets a 410 and reloads by itself, which would race with the visit below.
  const address = phone.url().replace(/#.*/, '');
  await phone.goto('about:blank');
  await button(projector, 'Start a new workshop …').click();
  await Promise.all([projector.waitForEvent('load'), button(projector, 'Start a new workshop$').click()]);
  await phone.goto(address);
  await begin();
  await finishShift(['spread', 'aside']);
  await projector.getByText('1 finished: 260 points').waitFor();
});

liveTest.for(lessons)('the answers of $id fit the screen', async ({ id }, { room }) => {
  const projector = await room.openPresenter(PROJECTOR);
  await projector.getByLabel('Length').selectOption('own');
  await projector.getByLabel('Your plan’s link').fill(`#/learn/${id}?steps=recap,shift`);
  await button(projector, 'Begin').click();
  await pressPageDown(projector, 'Next');
  await pressPageDown(projector, 'Show the answers');
  const lastIncident = panel(projector).getByRole('region').last();
  await lastIncident.getByText('Works').waitFor();
  const [incident, foot] = [await lastIncident.boundingBox(), await primaryButton(projector).boundingBox()];
  expect(foot!.y - incident!.y - incident!.height).toBeGreaterThan(SCORES_HEIGHT_PX);
});
