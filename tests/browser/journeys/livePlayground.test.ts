import type { Page } from 'playwright';
import {
  button,
  expect,
  expectAbsent,
  node,
  openControls,
  PROJECTOR,
  panel,
  pause,
  play,
  processCard,
  showTools,
} from '../../support/journey.ts';
import { expectSameRun, liveTest as test } from '../../support/liveSession.ts';

const controls = (page: Page) => page.getByRole('region', { name: 'Controls' });
const slider = (page: Page, name: string) => controls(page).getByRole('slider', { name });
const choice = (page: Page, name: string) => controls(page).getByRole('button', { name });
const getValue = (page: Page, name: string) => slider(page, name).getAttribute('aria-valuetext');
const latestAction = (page: Page) => page.getByRole('region', { name: 'What people do' }).locator('p').first();

async function getCentre(page: Page, address: string, part = '> rect'): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = (await page.locator(`[data-address="${address}"] ${part}`).first().boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

/** Pauses, compares the runs, and resumes. */
async function expectFollowing(projector: Page, phones: readonly Page[]): Promise<void> {
  await pause(projector);
  await expectSameRun(projector, phones);
  await play(projector);
}

test('phones follow the projector out of a workshop and into a playground, and break it', async ({ room }) => {
  const projector = await room.openPresenter(PROJECTOR);
  const phone = await room.openParticipant();
  await projector.getByRole('dialog').getByText('1 here').waitFor();
  await projector.keyboard.press('Escape');
  const open = (fragment: string) => projector.evaluate((hash) => location.assign(hash), fragment);

  await open('#/learn/05-streams?step=dotnet&theme=projector');
  for (const label of ['Place your bet', 'Run it', 'Skip to the result']) await button(projector, label).click();
  await showTools(projector);
  await button(projector, 'Keep playing').click();
  await controls(phone).waitFor();
  await button(projector, 'Facilitator').waitFor();
  await projector.keyboard.press('PageDown');
  await expectSameRun(projector, [phone]);
  await projector.keyboard.press('PageUp');
  await panel(phone).waitFor();
  await expectSameRun(projector, [phone]);

  // Without permission, the controls are disabled and a tap inspects.
  await open('#/play?s=sandbox-raft&theme=projector');
  await openControls(phone, 'Break it');
  await slider(phone, 'Network delay').waitFor();
  expect(await slider(phone, 'Network delay').isDisabled()).toBe(true);
  const server = await getCentre(phone, 'server-2', 'circle');
  await phone.touchscreen.tap(server.x, server.y);
  await processCard(phone).getByLabel('Close').click();
  await expectAbsent(phone.locator('[data-notice]'));

  await button(projector, '1 here').click();
  await projector.getByRole('switch', { name: 'Everyone may break it' }).click();
  await projector.keyboard.press('Escape');
  await phone.getByText('Break it!').waitFor();
  const expectAction = async (text: RegExp) => {
    await expect.poll(() => latestAction(projector).innerText()).toMatch(text);
    await phone.getByText('Your next turn').waitFor({ state: 'detached' });
  };
  await phone.touchscreen.tap(server.x, server.y);
  await expectAction(/killed server 2\.$/);

  // The slider rests on its way, which must not use up the phone's turn.
  const track = (await slider(phone, 'Message loss').boundingBox())!;
  await phone.mouse.move(track.x + track.width / 2, track.y + track.height / 2);
  await phone.mouse.down();
  await phone.waitForTimeout(600);
  await phone.mouse.move(track.x + track.width, track.y + track.height / 2);
  await phone.mouse.up();
  await expectAction(/set message loss to 60%\.$/);

  await openControls(phone, 'Fix it');
  await choice(phone, 'Election timeout').click();
  await phone.getByRole('menuitemradio', { name: /^300–900 ms/ }).click();
  await expectAction(/set “Election timeout” to “300–900 ms”\.$/);
  await choice(projector, 'Election timeout').getByText('300–900 ms').waitFor();

  const [top, bottom] = [await getCentre(phone, 'server-1'), await getCentre(phone, 'server-3')];
  const y = top.y + (bottom.y - top.y) / 4;
  await phone.mouse.move(top.x - 90, y);
  await phone.mouse.down();
  await phone.mouse.move(top.x + 90, y, { steps: 8 });
  await phone.mouse.up();
  await expectAction(/cut \d links( of server \d)?\.$/);
  expect(await getValue(projector, 'Network partition')).not.toBe('none');
  await button(projector, 'Undo').click();
  await expect.poll(() => getValue(projector, 'Network partition')).toBe('none');

  const picture = (await node(projector, 'server-1').boundingBox())!;
  const actions = (await latestAction(projector).boundingBox())!;
  expect(actions.y + actions.height).toBeLessThanOrEqual(picture.y);

  await projector.reload();
  const latecomer = await room.openParticipant();
  await openControls(latecomer, 'Break it');
  await expectFollowing(projector, [phone, latecomer]);
  // The latecomer has the run before it has replayed it up to the projector's moment.
  await expect.poll(() => getValue(latecomer, 'Message loss')).toBe('60%');

  await button(projector, 'Start again').click();
  await expect.poll(() => getValue(latecomer, 'Message loss')).toBe('0%');
  await button(projector, 'Playgrounds').click();
  await projector.getByRole('menuitemradio', { name: 'Work queues' }).click();
  await slider(latecomer, 'Failure rate').waitFor();
  await expectFollowing(projector, [phone, latecomer]);
  await expectAbsent(phone.locator('[data-notice]'));
});

test('a phone asks what helps while the projector plays, and only the projector tries a fix in the past', async ({
  room,
}) => {
  const projector = await room.openPresenter(PROJECTOR);
  const phone = await room.openParticipant();
  await projector.getByRole('dialog').getByText('1 here').waitFor();
  await projector.keyboard.press('Escape');
  const open = (query: string) =>
    projector.evaluate((hash) => location.assign(hash), `#/play?s=sandbox-queue&${query}&e=7&theme=projector`);
  const askWhy = (page: Page) =>
    page.getByRole('region', { name: 'How it is doing' }).getByRole('button', { name: 'Why?' }).click();

  await open('do=set:failureProbability=0.5@1000');
  await askWhy(phone);
  await phone.getByRole('heading', { name: 'Dead-letter queue', exact: true }).waitFor();
  await expectAbsent(button(phone, 'Try it'));
  await expectAbsent(phone.locator('[data-notice]'));

  // Another person's action leaves the answer open.
  await projector.getByRole('switch', { name: /^Idempotent/ }).click();
  await button(projector, '1 here').click();
  await projector.getByRole('switch', { name: 'Everyone may break it' }).click();
  await projector.keyboard.press('Escape');
  // The order of the offers depends on the moment at which the phone asked.
  const offer = phone.locator('[data-offer]', { hasText: 'Dead-letter queue', has: button(phone, 'Try it') }).last();
  await offer.getByRole('button', { name: 'Try it' }).tap();
  await expect.poll(() => latestAction(projector).innerText()).toMatch(/switched on “Dead-letter queue”\.$/);
  await slider(phone, 'Failure rate').waitFor();

  await open('do=set:failureProbability=1@8000,set:failureProbability=0@12000&t=14000');
  await expectSameRun(projector, [phone]);
  await askWhy(phone);
  await phone.locator('[data-row="fix"]').first().waitFor();
  await expectAbsent(phone.locator('[data-watch]'));
  await askWhy(projector);
  await projector.locator('[data-fix-id="backoff"] [data-figure]').first().click();
  await openControls(phone, 'Fix it');
  await choice(phone, 'Retries').getByText('Backoff').waitFor();
  await expectFollowing(projector, [phone]);
});

test('a phone turns to the side of a comparison that the projector selects, and may look at the other', async ({
  room,
}) => {
  const projector = await room.openPresenter(PROJECTOR);
  const phone = await room.openParticipant();
  await projector.getByRole('dialog').getByText('1 here').waitFor();
  await projector.keyboard.press('Escape');
  await projector.evaluate(() => location.assign('#/play?s=claim-too-short&t=17000&theme=projector'));
  await phone.getByRole('tab', { name: 'Timeout 4 s', selected: true }).waitFor();
  await projector.getByRole('tab', { name: 'Timeout 10 s' }).click();
  await phone.getByRole('region', { name: 'Timeout 10 s' }).waitFor();
  await phone.getByRole('tab', { name: 'Timeout 4 s' }).tap();
  await phone.getByRole('region', { name: 'Timeout 4 s' }).waitFor();
  await projector.getByRole('tab', { name: 'Timeout 10 s', selected: true }).waitFor();
});

test('a phone keeps the trainer’s process card when the run starts, and sees no facts before', async ({ room }) => {
  const projector = await room.openPresenter(PROJECTOR);
  const phone = await room.openParticipant();
  await projector.getByRole('dialog').getByText('1 here').waitFor();
  await projector.keyboard.press('Escape');
  await projector.evaluate(() => location.assign('#/play?s=kill-the-coordinator&card=process-coordinator-2'));
  await processCard(phone)
    .getByRole('heading', { name: /^Coordinator 2/ })
    .waitFor();
  const facts = processCard(phone).getByRole('definition');
  expect(await facts.count()).toBe(0);
  await play(projector);
  await facts.first().waitFor();
  await pause(projector);
  await expectSameRun(projector, [phone]);
  expect(await facts.allTextContents()).toEqual(await processCard(projector).getByRole('definition').allTextContents());
});
