import type { Page } from 'playwright';
import { playgrounds } from '#worlds/raft/picture/playground.ts';
import { getForWorld } from '#worlds/registry/ids.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { fastForwardUntil } from '../../support/frameClock.ts';
import {
  button,
  CRASHED_LABEL,
  expect,
  expectAbsent,
  findAccessibilityViolations,
  getHorizontalOverflow,
  getStageRegion,
  LAPTOP,
  node,
  openControls,
  PHONE,
  PROJECTOR,
  panel,
  pressPageDown,
  primaryButton,
  reloadWhenIdle,
  test,
} from '../../support/journey.ts';
import { liveTest } from '../../support/liveSession.ts';

const SHIFT = '#/learn/04-consensus?step=shift';

const controls = (page: Page) => page.getByRole('region', { name: 'Controls' });
const dares = (page: Page) => page.getByRole('list', { name: 'Dares' }).getByRole('listitem');
const dare = (page: Page) => page.locator('[data-dare], [data-dare-line]').last();
const pickSetup = (page: Page, name: string) =>
  page.locator('label', { has: page.getByRole('radio', { name }) }).click();
const waitForSetup = (page: Page, index: number) =>
  dare(page).getByText(playgrounds[index]!.dares[0].stages[0]!.say).waitFor();
const crashed = (page: Page, server: number) => node(page, `server-${server}`, CRASHED_LABEL);

async function killServer(page: Page, server: number): Promise<void> {
  const { x, y, width, height } = (await page
    .locator(`[data-address="server-${server}"] circle`)
    .first()
    .boundingBox())!;
  await page.mouse.click(x + width / 2, y + height / 2);
  await crashed(page, server).waitFor();
  await expect.poll(() => page.url()).toContain(`crash:server-${server}`);
}

test('on a phone, the whole dare fits below the set-ups', async ({ open }) => {
  const { page } = await open('#/learn/02-sharing-work?step=sandbox', PHONE);
  await openControls(page, 'Dares');
  await dare(page).locator('[data-dare-need]').waitFor();
  await expect.poll(() => dare(page).evaluate((card) => card.scrollHeight - card.clientHeight)).toBe(0);
});

test.for([
  ['a laptop', LAPTOP],
  ['a phone', PHONE],
] as const)(
  'on %s, a workshop’s last step offers its playground, with all of its set-ups',
  async ([, device], { open }) => {
    const { page } = await open(SHIFT, device);
    await button(page, 'Try the playground').click();
    await controls(page).waitFor();
    await waitForSetup(page, 0);
    await button(page, 'Next: Workshop 5').waitFor();
    expect(await getHorizontalOverflow(page)).toBeLessThanOrEqual(0);
    expect(await findAccessibilityViolations(page)).toEqual([]);

    await killServer(page, 2);
    await reloadWhenIdle(page);
    await controls(page).waitFor();
    await crashed(page, 2).waitFor();

    if (device === PHONE) await openControls(page, 'Dares');
    await pickSetup(page, 'Exactly once');
    await waitForSetup(page, 2);
    await button(page, 'Pause').waitFor();
    expect(page.url()).toMatch(/#\/learn\/04-consensus\?.*step=sandbox.*s=sandbox-exactly-once/);
    await reloadWhenIdle(page);
    await waitForSetup(page, 2);
    await page.goBack();
    await crashed(page, 2).waitFor();

    await page.goBack();
    await panel(page).getByRole('heading', { name: 'Your shift on call' }).waitFor();
    await page.goForward();
    await button(page, 'Next: Workshop 5').click();
    await panel(page).waitFor();
    expect(page.url()).toContain('#/learn/05-streams');
  },
);

test.for([
  ['01-work-queues', 'sandbox-queue'],
  ['02-sharing-work', 'sandbox-balancer'],
])('a released link to the playground step of %s opens %s', async ([lesson, preset], { open }) => {
  const query = `stage=reflect&step=sandbox&s=${preset}&do=crash:worker-1@1000&t=2000&e=5`;
  const { page } = await open(`#/learn/${lesson}?${query}`, LAPTOP);
  await controls(page).waitFor();
  await node(page, 'worker-1', CRASHED_LABEL).waitFor();
  await page.getByRole('button', { name: /^Next: Workshop/ }).waitFor();
  expect(page.url()).toContain(`s=${preset}`);
});

test('a change to the projector theme and back keeps the run', async ({ open }) => {
  const { page } = await open(SHIFT, LAPTOP);
  const setTheme = (theme: string) =>
    page.evaluate((name) => document.documentElement.setAttribute('data-theme', name), theme);
  await button(page, 'Try the playground').click();
  await controls(page).waitFor();
  await killServer(page, 2);

  await setTheme('projector');
  await button(page, 'Play on the screen').waitFor();
  await crashed(page, 2).waitFor();

  await setTheme('light');
  await controls(page).waitFor();
  await crashed(page, 2).waitFor();
  expect(page.url()).toContain('crash:server-2');
});

liveTest(
  'in a room, each phone plays the playground step by itself, and the projector shows the dares',
  async ({ room }) => {
    const projector = await room.openPresenter(PROJECTOR);
    const first = await room.openParticipant();
    await projector.getByRole('dialog').getByText('1 here').waitFor();
    await projector.keyboard.press('Escape');
    await projector.evaluate((hash) => location.assign(hash), SHIFT);
    for (const label of ['Show the answers', 'Finish']) await pressPageDown(projector, label);
    await button(first, 'Save my take-home').waitFor();

    await button(projector, 'Try the playground').click();
    await panel(projector).getByRole('heading', { name: 'Playground' }).waitFor();
    expect(await dares(projector).allInnerTexts()).toEqual(
      playgrounds[0]!.dares.map(({ say }) => `${say} Solved by 0 of 1`),
    );
    await dare(first).waitFor();
    await killServer(first, 2);

    const latecomer = await room.openParticipant();
    await dare(latecomer).waitFor();
    await killServer(latecomer, 3);
    await expectAbsent(crashed(latecomer, 2));
    await expectAbsent(crashed(projector, 2));

    await first.reload();
    await crashed(first, 2).waitFor();
    await button(first, 'Next: Workshop 5').waitFor();
    await expectAbsent(button(first, 'With the screen'));

    await button(projector, 'Play on the screen').click();
    await controls(projector).waitFor();
    await first.getByText('following the screen').waitFor();
    await projector.keyboard.press('PageUp');
    await dare(first).waitFor();

    await button(projector, 'Previous step').click();
    for (const phone of [first, latecomer]) await button(phone, 'Save my take-home').waitFor();
  },
);

liveTest(
  'the projector counts a solved dare, and a following phone arms a button in another set-up',
  async ({ room }) => {
    const projector = await room.openPresenter(PROJECTOR);
    const phone = await room.openParticipant();
    await projector.getByRole('switch', { name: 'Everyone may break it' }).click();
    await projector.keyboard.press('Escape');
    await projector.evaluate(() => location.assign('#/learn/06-shared-state?step=sandbox'));
    await openControls(phone, 'Dares');
    await pickSetup(phone, 'Outbox');
    await openControls(phone, 'Break it');
    await button(phone, 'Kill the web app').click();
    await pickSetup(projector, 'Outbox');
    await fastForwardUntil(phone, () => dares(projector).first().getByText('Solved by 1 of 1').isVisible());
    // A set-up returns to its run, with Undo.
    for (const name of ['Counter', 'Outbox']) {
      await openControls(phone, 'Dares');
      await pickSetup(phone, name);
    }
    await openControls(phone, 'Break it');
    await button(phone, 'Restart the web app').waitFor();
    await button(phone, 'Undo').click();
    await button(phone, 'Kill the web app').waitFor();
    for (const page of [phone, projector]) await reloadWhenIdle(page);
    await dares(projector).first().getByText('Solved by 1 of 1').waitFor();
    expect(phone.url()).toContain('s=sandbox-outbox');

    await button(projector, 'Play on the screen').click();
    await button(projector, 'Kill the web app').waitFor();
    await button(projector, 'Playgrounds').click();
    await projector.getByRole('menuitemradio', { name: 'Claim a job' }).click();
    await openControls(phone, 'Break it');
    await button(phone, 'Kill an app').waitFor();
    await projector.keyboard.press('PageUp');
    await dares(projector).first().getByText('Solved by 1 of 1').waitFor();

    // Without load, the button waits for its full time.
    await projector.evaluate(() => location.assign('#/play?s=sandbox-outbox&set=arrivalRatePerSecond:0&e=7'));
    await phone.getByText('Break it!').waitFor();
    await openControls(phone, 'Break it');
    await button(phone, 'Kill the web app').click();
    await Promise.all([
      phone
        .getByRole('status')
        .getByText(/^Waiting for /)
        .waitFor(),
      projector
        .getByRole('status')
        .getByText(/^Otter is waiting for /)
        .waitFor(),
      ...[phone, projector].map((page) =>
        page.getByRole('button', { name: 'Kill the web app', pressed: true }).waitFor(),
      ),
    ]);
    await phone.getByRole('button', { name: 'Restart the web app', pressed: false }).waitFor();
  },
);

liveTest('the dares of every set-up fit the projector', async ({ room }) => {
  const projector = await room.openPresenter(PROJECTOR);
  await projector.getByRole('dialog').waitFor();
  await projector.keyboard.press('Escape');
  let previous = 'no dare';
  for (const { id, world } of lessons)
    for (const { preset } of getForWorld(PLAYGROUNDS, world).setups) {
      await projector.evaluate((hash) => location.assign(hash), `#/learn/${id}?stage=reflect&step=sandbox&s=${preset}`);
      previous = await dares(projector).first().filter({ hasNotText: previous }).innerText();
      const { y, height } = (await button(projector, 'Play on the screen').boundingBox())!;
      expect.soft(y + height, preset).toBeLessThanOrEqual((await primaryButton(projector).boundingBox())!.y);
    }
});

test('on a projector, P leaves only the picture and its status line', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-raft&theme=projector', PROJECTOR);
  await button(page, 'Picture only').waitFor();
  await page.keyboard.press('p');
  await controls(page).waitFor({ state: 'hidden' });
  expect(await page.locator('header button:visible, [aria-label="How it is doing"] button:visible').count()).toBe(1);
  expect((await getStageRegion(page).boundingBox())!.width).toBe(PROJECTOR.viewport.width);
  const statusPx = await page
    .locator('[data-status]')
    .evaluate((text) => Number.parseFloat(getComputedStyle(text).fontSize));
  expect(statusPx).toBeGreaterThan(0.04 * PROJECTOR.viewport.height);
  await killServer(page, 2);
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await controls(page).waitFor();
});
