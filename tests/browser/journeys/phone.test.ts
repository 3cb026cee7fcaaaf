import type { Locator, Page } from 'playwright';
import { overlap } from '#engine/scene/parts/box.ts';
import { fastForwardTo } from '../../support/frameClock.ts';
import {
  button,
  dock,
  expect,
  expectAbsent,
  expectInView,
  findAccessibilityViolations,
  getStageRegion,
  LAPTOP,
  menuItem,
  node,
  openControls,
  openDetails,
  PHONE,
  PHONE_LANDSCAPE,
  pause,
  processCard,
  scrubTo,
  test,
  waitForIdle,
  waitForPlayer,
} from '../../support/journey.ts';
import { getPlayground, SETUP_IDS } from '../../support/playground/driver.ts';

const SMALL_PHONE = { ...PHONE, viewport: { width: 360, height: 640 } };
const TABLET = { ...PHONE, viewport: { width: 768, height: 1024 } };

const getBox = async (locator: Locator) => (await locator.boundingBox())!;
const getPicture = (page: Page) => getBox(getStageRegion(page));

async function expectBesidePicture(locator: Locator): Promise<void> {
  const { y, height, ...across } = await getBox(locator);
  // Fractional heights may round into each other.
  const inner = { ...across, y: y + 0.5, height: height - 1 };
  expect(overlap(inner, await getPicture(locator.page())), String(locator)).toBe(false);
}

test.for(SETUP_IDS)(
  '%s opens with a picture of 380 px, its dare, three meters and two controls',
  async (id, { open }) => {
    const { page } = await open(`#/play?s=${id}`, PHONE);
    await page.locator('[data-dare-line]').getByText(getPlayground(id).dares[0].stages[0]!.say).waitFor();
    await expect.poll(() => page.locator('[data-meter]').count()).toBe(3);
    await page.evaluate(() => document.fonts.ready);
    const picture = await getPicture(page);
    expect(picture.height).toBeGreaterThanOrEqual(380);

    const main = page.getByRole('group', { name: 'Break it' });
    await expectInView(main.getByRole('button'));
    expect(await main.getByRole('slider').count()).toBe(1);
    const step = await getBox(
      dock(page)
        .getByRole('button')
        .filter({ hasText: /^Step$/ }),
    );
    expect((await getBox(main.getByRole('button'))).x).toBeGreaterThan(step.x + step.width + 24);

    await main.getByRole('slider').press('End');
    await main.getByRole('button').tap();
    await pause(page);
    expect(await getPicture(page)).toEqual(picture);
  },
);

test('a solved dare’s banner leaves the picture its size, and makes way for Dares', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-outbox', PHONE);
  await page.locator('[data-dare-line]').waitFor();
  await page.evaluate(() => document.fonts.ready);
  const picture = await getPicture(page);
  await page.getByRole('group', { name: 'Break it' }).getByRole('button').tap();
  await page.locator('[data-dare-news]').getByRole('button').waitFor();
  expect(await getPicture(page)).toEqual(picture);

  // Beside the dare's card, only screen readers get the news, so it covers nothing.
  await page.locator('[data-dare-news]').getByRole('button').waitFor({ state: 'detached' });
  await page.locator('[data-dare-line]').tap();
  await button(page, 'Edit actions').tap();
  await page.getByRole('textbox', { name: 'Time' }).first().waitFor();
});

test.for([
  ['a playground', 'sandbox-raft', SMALL_PHONE],
  ['a scenario', 'kill-the-leader', PHONE],
  ['a playground on its side', 'sandbox-raft', PHONE_LANDSCAPE],
] as const)('in %s, nothing covers the picture, or covers or moves the dock', async ([, preset, device], { open }) => {
  const { page } = await open(`#/play?s=${preset}&t=700`, device);
  await waitForPlayer(page);
  const buttons = ['Play', 'Step', 'Undo'].map((name) => dock(page).getByRole('button', { name, exact: true }));
  const places = await Promise.all(buttons.map(getBox));
  async function expectUncovered(opened: Locator): Promise<void> {
    await expectBesidePicture(opened);
    for (const one of buttons) await expectInView(one);
    await expect.poll(() => Promise.all(buttons.map(getBox))).toEqual(places);
  }
  await button(page, 'Step$').tap();
  await expectUncovered(page.locator('[data-card="step"]'));
  await node(page, 'server-2').press('Enter');
  await expectUncovered(processCard(page));
  await processCard(page).getByLabel('Close').tap();
  await openDetails(page, 'What if');
  await expectUncovered(page.locator('[data-details]'));
});

test('a run without the setup’s first fault shows the next one', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-queue', PHONE);
  await expectInView(button(page, 'Poison a job'));
});

test('Controls replaces a card with the sheet, and closing it brings back the large picture', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-retries&t=9000', PHONE);
  await waitForPlayer(page);
  const picture = await getPicture(page);
  await node(page, 'worker-1').press('Enter');
  await processCard(page).waitFor();
  await openControls(page, 'Break it');
  await expectAbsent(processCard(page));
  await expectBesidePicture(page.getByRole('region', { name: 'Controls' }));
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await button(page, 'Controls$').tap();
  await expect.poll(() => getPicture(page)).toEqual(picture);
});

test('a card’s faults ignore the second tap of a double tap', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-raft&t=900', { ...PHONE, reducedMotion: 'reduce' });
  await waitForPlayer(page);
  // Holds the page's animations at the card's first moment.
  await (await page.context().newCDPSession(page)).send('Animation.setPlaybackRate', { playbackRate: 0 });
  await node(page, 'server-3').press('Enter');
  const kill = await getBox(processCard(page).getByRole('button', { name: 'Kill', exact: true }));
  await page.touchscreen.tap(kill.x + kill.width / 2, kill.y + kill.height / 2);
  await waitForIdle(page);
  expect(await button(page, 'Undo').isDisabled()).toBe(true);
});

test('a solved dare, a caption and a notice stand above the picture', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-outbox', PHONE);
  await button(page, 'Kill the web app').tap();
  const news = page.locator('[data-dare-news]');
  await fastForwardTo(news);
  await expectBesidePicture(news);
  await page.locator('[data-dare-line]').getByText('solved').waitFor();
  await pause(page);
  await expectBesidePicture(page.locator('[data-caption]'));
  await scrubTo(page, 1_000);
  await page.getByRole('slider', { name: 'Load' }).press('End');
  await expectBesidePicture(page.locator('[data-notice]'));
  await expectInView(button(page, 'Show the run with'));
});

test('a refusal leaves the strip in view, and goes once it is no longer true', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-raft&r=7&do=crash:leader@1614.961&t=1620&e=7', PHONE);
  await waitForPlayer(page);
  await page.getByRole('group', { name: 'Break it' }).getByRole('button').tap({ force: true });
  const notice = page.locator('[data-notice]');
  await expectBesidePicture(notice);
  await page.getByRole('link', { name: /^What happened\?/ }).tap({ trial: true });
  await scrubTo(page, 1_000);
  await expectAbsent(notice);
});

test('a met step is announced in place of the caption, and then the next step’s need follows', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-overload', PHONE);
  await page.locator('[data-dare-status="prompt"]').waitFor();
  const picture = await getPicture(page);
  await page.getByRole('slider', { name: 'Load' }).press('End');
  await page.locator('[data-dare-status="news"]').waitFor();
  expect((await getBox(page.locator('[data-caption]'))).width).toBeLessThanOrEqual(1);
  expect(await getPicture(page)).toEqual(picture);
  await page.locator('[data-dare-status="need"]').waitFor();
  await page.locator('[data-dare-line]').getByText('step 2').waitFor();
});

test('Why? shows the cause and a fix together, and can be lowered and raised', async ({ open }) => {
  const { page } = await open(
    '#/play?s=sandbox-overload&r=7&do=set:arrivalRatePerSecond=6.5@18399.501&t=30815.6&e=7',
    PHONE,
  );
  await page.getByRole('button', { name: 'Why?' }).tap();
  const help = page.locator('[data-why] [data-explanation="help"]');
  await page.locator('[data-fix-table]').waitFor();
  await expectInView(page.locator('[data-why] [data-explanation="why"]'));
  await expectInView(help);
  await expectInView(page.locator('[data-why] ol'));
  await button(page, 'Show the picture').tap();
  await expectBesidePicture(page.locator('[data-why]'));
  await button(page, 'Show the whole answer').tap();
  await expectInView(help);
  await page.locator('[data-why] ol').locator('a, button').first().tap();
  await getStageRegion(page).waitFor();
});

test.for([false, true])('Side by side names its runs, and leads back (reloaded: %s)', async (isReloaded, { open }) => {
  const { page } = await open('#/play?s=sandbox-uneven', PHONE);
  await button(page, 'Kill a worker').tap();
  await button(page, 'Undo').tap();
  await button(page, 'Side by side').tap();
  await page.getByRole('tab', { name: /^With “Kill worker/ }).waitFor();
  if (isReloaded) {
    await page.waitForURL(/side=second/);
    await page.evaluate(() => sessionStorage.clear());
    await page.reload();
  }
  await page.getByRole('tab', { name: /^Without “Kill worker/ }).waitFor();
  await button(page, 'Back to your run').tap();
  await page.locator('[data-dare-line]').waitFor();
});

test('a switch says what it is for, and Undo names it', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-raft&t=900', PHONE);
  await openControls(page, 'Fix it');
  await page.getByRole('switch', { name: /^Pre-vote for / }).tap();
  await button(page, 'Undo').tap();
  await page.locator('[data-notice] p').getByText('Pre-vote').waitFor();
});

test('the meter of a state that the status line warns of is in trouble', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-leader', PHONE);
  await page.getByRole('slider', { name: 'Network partition' }).fill('1');
  await fastForwardTo(button(page, 'Leaders 2, warning'));
});

test('a meter that is in trouble takes the third place', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-retries', PHONE);
  const meters = page.locator('[data-meter]');
  await meters.first().waitFor();
  await expectAbsent(meters.getByText('Dead letters'));
  await page.getByRole('slider', { name: 'Failure rate' }).press('End');
  await fastForwardTo(meters.getByText('Dead letters'));
  expect(await meters.locator('> span').allInnerTexts()).toEqual(['Done', 'Unfinished', 'Dead letters']);
});

test.for([
  [PHONE, false],
  [TABLET, false],
  [LAPTOP, true],
] as const)('menus name keys only without a touch screen (%j)', async ([device, hasKeys], { open }) => {
  const { page } = await open('#/play?s=sandbox-raft&t=900', device);
  await button(page, 'Menu$').click();
  await menuItem(page, /^Lesson editor/).waitFor();
  expect(await menuItem(page, /shortcuts/).isVisible()).toBe(hasKeys);
  await page.keyboard.press('Escape');
  await button(page, 'Time and speed').click();
  expect((await menuItem(page, /^Back to the start/).innerText()).includes('(R)')).toBe(hasKeys);
});

test('an upright tablet has room for its timeline', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-reads&t=900', TABLET);
  expect((await getBox(page.locator('[data-timeline]'))).width).toBeGreaterThan(200);
});
