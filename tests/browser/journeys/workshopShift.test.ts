import { readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { getStage, listOptions } from '#runs/on-call/shift.ts';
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
import { listRightMoves } from '../../support/rightMoves.ts';

const DEALS = ['stream-1', 'stream-5', 'stream-2'].map((incidentId) => ({ incidentId, seed: 1 }));
const WEB_DEALS = [
  { incidentId: 'web-3', seed: 1 },
  { incidentId: 'web-4', seed: 1 },
  { incidentId: 'web-1', seed: 3 },
];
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

test('without a server, a room votes by hand, and a clicker leads from the recap to the closing screen', async ({
  open,
}) => {
  const { page } = await open('#/workshop/7/45?step=recap&theme=projector', PROJECTOR);
  const options = page.getByRole('group', { name: 'What do you change?' }).getByRole('button');
  for (const label of ['Next', 'Start the shift']) await pressPageDown(page, label);
  await game(page).waitFor();
  const moves = WEB_DEALS.map((deal) => listRightMoves(deal));
  expect(moves.flat().length).toBeGreaterThan(WEB_DEALS.length);
  for (const [index, deal] of WEB_DEALS.entries()) {
    for (const [move, optionId] of moves[index]!.entries()) {
      const position = listOptions(getStage(deal, moves[index]!.slice(0, move))).findIndex(({ id }) => id === optionId);
      while (!(await options.first().isVisible())) await page.keyboard.press('PageDown', { delay: 300 });
      const field = page.getByLabel(`People for answer ${position + 1}`);
      expect(await field.inputValue()).toBe('');
      // The first incident has only a clicker.
      if (index === 0) for (let count = 0; count <= position; count++) await page.keyboard.press('PageUp');
      else {
        await page.keyboard.press('h');
        await page.keyboard.type('2');
        await field.fill('7');
        await button(page, 'Run the most popular').waitFor();
      }
      await page.keyboard.press('PageDown');
      await page.locator('[data-on-call="try"]').waitFor();
      await leaveScreen(page);
    }
    await button(page, '(Next incident|See your score)').waitFor();
    await page.keyboard.press('PageDown');
  }
  await page.getByRole('heading', { name: '300 of 300' }).waitFor();
  await reloadWhenIdle(page);
  await page.getByRole('heading', { name: '300 of 300' }).waitFor();
  expect(await findAccessibilityViolations(page)).toEqual([]);
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Keep this workshop').click()]);
  expect(readFileSync(await download.path(), 'utf8')).toContain('7 voted for it');

  const address = await page.getByRole('region', { name: 'The take-home' }).getByText('#/').innerText();
  const { page: phone } = await open(address.slice(address.indexOf('#')), PHONE);
  await primaryButton(phone).getByText('Save my take-home').waitFor();
});

test('the address of a 45-minute plan continues at a step that the plan has since dropped', async ({ open }) => {
  const steps = 'five-servers,kill-the-leader,log,quorum,partition,starter,three-continents,build,recap'.split(',');
  const place = { stage: 'discuss', step: 'three-continents', plan: { steps }, isFinished: false, savedAtMs: 1 };
  const { page } = await open('#/workshops');
  await page.evaluate((json) => localStorage.setItem('lockstep.place.04-consensus', json), JSON.stringify(place));
  await page.evaluate(() => location.assign('#/workshop/4/45'));
  await page.getByRole('navigation', { name: 'Steps' }).getByText('7 of 10').waitFor();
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

  await pressPageDown(projector, 'Finish');
  await projector.getByRole('heading', { name: '260 of 300' }).waitFor();
  await projector.getByRole('region', { name: 'The take-home' }).getByRole('img').waitFor();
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
  await lastIncident
    .getByText(/^(Works|Half of the fix):/)
    .first()
    .waitFor();
  const [incident, foot] = [await lastIncident.boundingBox(), await primaryButton(projector).boundingBox()];
  expect(foot!.y - incident!.y - incident!.height).toBeGreaterThan(SCORES_HEIGHT_PX);
});
