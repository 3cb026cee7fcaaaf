import type { Page } from 'playwright';
import { WORLD_IDS } from '#worlds/registry/ids.ts';
import {
  button,
  CRASHED_LABEL,
  chooseFromMenu,
  expect,
  freezeClock,
  getPositionMicros,
  LAPTOP,
  menuItem,
  node,
  PHONE,
  PROJECTOR,
  readDetails,
  scrubTo,
  test,
  waitForIdle,
  waitForPlayer,
} from '../../support/journey.ts';

const scrubBar = (page: Page) => page.getByRole('slider', { name: 'Moment of the run' });
const isPlaying = (page: Page) => button(page, 'Pause$').isVisible();

async function ready(page: Page): Promise<void> {
  await page.locator('[data-address="worker-2"]').waitFor();
  // The position is saved only after the first paint, which `fill` doesn't wait for.
  await waitForPlayer(page);
}

/** The timeline seeks in the next frame. Unlike `scrubTo`, this doesn't wait for the position to be saved. */
async function seekTo(page: Page, ms: number): Promise<void> {
  await scrubBar(page).fill(String(ms * 1_000));
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

/** The time at which worker 2 crashed, found by clicking its row in the log. */
async function getCrashMicros(page: Page): Promise<number> {
  await readDetails(page, 'Events');
  await page
    .getByRole('complementary', { name: 'Events' })
    .getByRole('button', { name: /Worker 2 crashes/i })
    .first()
    .click();
  await waitForIdle(page);
  return getPositionMicros(page);
}

test('the URL includes a recent action while the run plays', async ({ open }) => {
  const { page } = await open('#/play?s=naive');
  await ready(page);
  await freezeClock(page);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.clock.runFor(2_000);
  await page.locator('[data-address="worker-2"]').click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Kill/ }).click();
  await page.clock.runFor(1_000);
  const href = page.url();
  expect(href).toMatch(/do=crash:worker-2@/);
  expect(await isPlaying(page)).toBe(true);
  await page.clock.resume();

  const { page: other } = await open(href.slice(href.indexOf('#')));
  await ready(other);
  const crashMicros = Math.round(Number(/worker-2@([\d.]+)/.exec(href)?.[1]) * 1_000);
  for (const one of [page, other]) {
    await scrubTo(one, 9_000);
    expect(await getCrashMicros(one)).toBe(crashMicros);
  }
});

test('a reload, Back and a draft restore the playback position', async ({ open }) => {
  const { page } = await open('#/play?s=naive');
  await ready(page);
  await seekTo(page, 4_000);
  await page.reload();
  await ready(page);
  expect(await getPositionMicros(page)).toBe(4_000_000);

  await page.locator('[data-address="worker-2"]').click({ button: 'right' });
  await page.getByRole('menuitem', { name: /^Kill/ }).click();
  await seekTo(page, 6_000);
  await button(page, 'Lockstep').click();
  await menuItem(page, /^Reference/).click();
  await scrubBar(page).waitFor({ state: 'detached' });
  await page.goBack();
  await ready(page);
  expect(await getPositionMicros(page)).toBe(6_000_000);

  await page.evaluate(() => {
    location.hash = '#/play?s=poison';
  });
  await page.getByRole('heading', { level: 1, name: 'A poison message' }).waitFor();
  await page.getByRole('button', { name: /^Share/ }).click();
  await page
    .getByRole('dialog')
    .getByRole('link', { name: /^Where is wedding-1.jpg/ })
    .first()
    .click();
  await page.getByRole('heading', { level: 1, name: /^Where is wedding-1.jpg/ }).waitFor();
  expect(await getPositionMicros(page)).toBe(6_000_000);
});

test('an immediate reload keeps a kill, a pause and the end of a key repeat', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-raft');
  const reload = async () => {
    await page.reload();
    await waitForPlayer(page);
  };
  await button(page, 'Pause$').waitFor();
  await waitForIdle(page);
  await button(page, 'Kill the leader').click();
  await reload();
  expect(page.url()).toContain('do=crash:');

  await button(page, 'Pause$').click();
  await reload();
  expect(await isPlaying(page)).toBe(false);

  const pausedAt = await getPositionMicros(page);
  await scrubBar(page).focus();
  for (let repeat = 0; repeat < 3; repeat++) await page.keyboard.down('ArrowRight');
  await waitForIdle(page, { ignore: ['save'] });
  const movedTo = await getPositionMicros(page);
  expect(movedTo).not.toBe(pausedAt);
  await reload();
  expect(await getPositionMicros(page)).toBe(movedTo);
});

test('a tab opened before a deployment announces the new version, and loads it', async ({ open }) => {
  const { page, faults } = await open();
  await page.locator('h1').first().waitFor();
  await page.route(
    (url) => url.protocol.startsWith('http'),
    (route) =>
      route.request().url().includes('/assets/')
        ? route.fulfill({ status: 404, body: 'Not here' })
        : route.fulfill({ contentType: 'text/html', body: '<meta name="build" content="new">' }),
  );
  await page.evaluate(() => {
    location.hash = '#/play?s=naive';
  });
  await page.getByText('There is a new version of this page.').waitFor();
  await page.unrouteAll();
  await page.getByRole('button', { name: 'Reload' }).click();
  await ready(page);
  faults.length = 0;
});

test.for([
  { preset: 'sandbox-reads', victim: 'server-2', section: 'Raft', device: LAPTOP },
  { preset: 'sandbox-overload', victim: 'worker-2', section: 'Load balancing', device: PHONE },
])(
  'the menu of $preset leads to its limits, and Back restores the run',
  async ({ preset, victim, section, device }, { open }) => {
    const { page } = await open(`#/play?s=${preset}&do=crash:${victim}@900&t=1100`, device);
    await waitForPlayer(page);
    await chooseFromMenu(page, /^What this does not model/);
    const heading = page.getByRole('heading', { level: 2, name: section });
    await expect.poll(async () => Math.abs((await heading.boundingBox())!.y)).toBeLessThan(100);
    await page.getByRole('region', { name: section }).getByText('Measured:').first().waitFor();

    await page.goBack();
    await node(page, victim, CRASHED_LABEL).waitFor();
    expect(await getPositionMicros(page)).toBe(1_100_000);
  },
);

test('every world has a whole tab of its own at 1280 px', async ({ open }) => {
  const { page } = await open('#/play?s=sandbox-web-app&t=6000', PROJECTOR);
  await waitForPlayer(page);
  await page.evaluate(() => document.fonts.ready);
  const tabs = page.getByRole('navigation', { name: 'Playgrounds' }).getByRole('link');
  const views = (await page.getByText('Picture', { exact: true }).first().boundingBox())!;
  const boxes = await tabs.evaluateAll((links) =>
    links.map((link) => ({
      ...link.getBoundingClientRect().toJSON(),
      isCut: link.scrollWidth > link.clientWidth,
    })),
  );
  expect(boxes).toHaveLength(WORLD_IDS.length);
  expect(boxes.filter(({ isCut, top, right }) => isCut || top !== boxes[0]!.top || right > views.x)).toEqual([]);
});
