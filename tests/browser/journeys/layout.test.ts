import type { Page } from 'playwright';
import { type Box, overlap } from '../../../src/scene/parts/box.ts';
import {
  action,
  button,
  CRASHED_LABEL,
  expect,
  findAccessibilityViolations,
  getHorizontalOverflow,
  getStageRegion,
  LAPTOP,
  node,
  PHONE,
  PHONE_LANDSCAPE,
  PROJECTOR,
  panel,
  pause,
  primaryButton,
  scrubTo,
  test,
  waitForPlayground,
} from '../../support/journey.ts';

/** One scenario of each world. */
const SCENARIOS = ['kill-the-leader', 'naive', 'kill-the-coordinator'];

/** The bounding box of everything drawn on the stage, including text. */
function getDrawnBounds(page: Page): Promise<Box> {
  return getStageRegion(page).evaluate((stage) => {
    const boxes = [...stage.querySelectorAll('svg :is(path, rect, circle, text)')]
      .map((mark) => mark.getBoundingClientRect())
      .filter(({ width, height }) => width + height > 0);
    const x = Math.min(...boxes.map((box) => box.left));
    const y = Math.min(...boxes.map((box) => box.top));
    return {
      x,
      y,
      width: Math.max(...boxes.map((box) => box.right)) - x,
      height: Math.max(...boxes.map((box) => box.bottom)) - y,
    };
  });
}

for (const [device, theme, options, minCoverage, discPx] of [
  ['a laptop', 'light', LAPTOP, 0.55, 96],
  ['a projector', 'projector', PROJECTOR, 0.52, 84],
  // The picture keeps the size that it has beside the bet and the verdict.
  ['a phone', 'dark', PHONE, 0.5, 64],
  ['a phone on its side', 'light', PHONE_LANDSCAPE, 0.52, 48],
] as const) {
  test(`on ${device} the stage covers most of the page, and the scene fills it, in every world`, async ({ open }) => {
    for (const scenario of SCENARIOS) {
      const { page } = await open(`#/play?s=${scenario}&theme=${theme}`, options);
      await waitForPlayground(page);
      expect(await findAccessibilityViolations(page), `the bet of ${scenario}`).toEqual([]);
      await page.keyboard.press('ArrowRight');
      await page.locator('[data-answers]').waitFor({ state: 'detached' });
      await page.getByRole('region', { name: 'Transport' }).waitFor();
      const { width, height } = options.viewport;
      const stage = (await getStageRegion(page).boundingBox())!;
      expect((stage.width * stage.height) / (width * height), scenario).toBeGreaterThanOrEqual(minCoverage);
      const spans = async () => {
        const drawn = await getDrawnBounds(page);
        return Math.max(drawn.width / stage.width, drawn.height / stage.height);
      };
      await expect.poll(spans, { message: scenario }).toBeGreaterThanOrEqual(0.75);
      if (scenario === 'kill-the-leader') {
        const disc = page.locator('[data-address="server-1"] circle').first();
        await expect.poll(async () => (await disc.boundingBox())!.width).toBeGreaterThanOrEqual(discPx);
      }
      const kill = (await action(page, 'Kill').boundingBox())!;
      expect(kill.y + kill.height).toBeLessThanOrEqual(height);
      expect(await getHorizontalOverflow(page)).toBeLessThanOrEqual(0);
      expect(await findAccessibilityViolations(page), scenario).toEqual([]);
      await page.close();
    }
  });
}

/** The actions whose labels overflow their buttons. */
function getClippedActions(page: Page): Promise<readonly (string | null)[]> {
  return page.getByRole('group', { name: 'What you can do', exact: true }).evaluate((row) =>
    [...row.querySelectorAll('button')]
      .filter((button) => {
        const range = document.createRange();
        range.selectNodeContents(button);
        const [inner, outer] = [range.getBoundingClientRect(), button.getBoundingClientRect()];
        return inner.left < outer.left || inner.right > outer.right || inner.height > outer.height;
      })
      .map((button) => button.textContent),
  );
}

for (const [device, viewport] of [
  ['a narrow phone', { width: 320, height: 640 }],
  ['a phone on its side', PHONE_LANDSCAPE.viewport],
] as const)
  test(`on ${device} the headline and the actions are not clipped, and nothing covers the nodes`, async ({ open }) => {
    for (const scenario of SCENARIOS) {
      const { page } = await open(`#/play?s=${scenario}`, { ...PHONE, viewport });
      await waitForPlayground(page);
      expect(await getClippedActions(page), scenario).toEqual([]);
      const headline = page.locator('header p');
      const cut = await headline.evaluate((line) => [
        line.scrollWidth - line.clientWidth,
        line.scrollHeight - line.clientHeight,
      ]);
      expect(Math.max(...cut), scenario).toBeLessThanOrEqual(0);

      for (const answer of await page.locator('[data-answers] button').all()) {
        await answer.click();
        expect((await answer.boundingBox())!.height, scenario).toBeGreaterThanOrEqual(44);
      }
      const stage = (await getStageRegion(page).boundingBox())!;
      expect(overlap((await panel(page).boundingBox())!, stage), scenario).toBe(false);
      const { y, height } = (await primaryButton(page).boundingBox())!;
      expect(y + height, scenario).toBeLessThanOrEqual(viewport.height);
      await primaryButton(page).click();
      await page.getByRole('region', { name: 'Transport' }).waitFor();
      await page.keyboard.press('Space');
      expect(await getClippedActions(page), scenario).toEqual([]);

      for (const one of [page.locator('[data-address]').first(), page.locator('[data-address]').last()]) {
        await one.press('Enter');
        const menu = page.getByRole('menu');
        expect(overlap((await menu.boundingBox())!, (await one.boundingBox())!), scenario).toBe(false);
        await page.keyboard.press('Escape');
        await menu.waitFor({ state: 'detached' });
      }
      await page.close();
    }
  });

test('on a phone, the action row still fits after a label changes', async ({ open }) => {
  const { page } = await open('#/play?s=retry-at-once&t=6000', PHONE);
  await waitForPlayground(page);
  await action(page, 'Photo store back').waitFor();
  await page.evaluate(() => document.fonts.ready.then(() => {}));
  await scrubTo(page, 1_000);
  await action(page, 'Photo store down').waitFor();
  const row = page.getByRole('group', { name: 'What you can do', exact: true });
  await expect.poll(() => row.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
});

test('notices, bets, actions and drawers cause no layout shift; only a phone’s stage grows for the run', async ({
  open,
}) => {
  for (const options of [LAPTOP, PHONE]) {
    const { page } = await open('#/play?s=kill-the-leader&e=999', { ...options, serviceWorkers: 'allow' });
    await waitForPlayground(page);
    let expected = await getStageRegion(page).boundingBox();
    const expectNoLayoutShift = async () => expect(await getStageRegion(page).boundingBox()).toEqual(expected);
    // Wait until all lazy chunks have been prefetched.
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await expectNoLayoutShift();
    await button(page, 'Close this notice').click();
    await expectNoLayoutShift();
    await page.locator('[data-answers] button').nth(1).click();
    await expectNoLayoutShift();
    await primaryButton(page).click();
    await page.getByRole('region', { name: 'Transport' }).waitFor();
    await primaryButton(page).getByText('Kill the leader').waitFor();
    if (options === PHONE) {
      const grown = (await getStageRegion(page).boundingBox())!;
      expect(grown.height).toBeGreaterThan(expected!.height);
      expected = { ...expected!, height: grown.height };
    }
    await expectNoLayoutShift();
    await action(page, 'Kill the leader').click();
    await pause(page);
    await node(page, 'server-1', CRASHED_LABEL).waitFor();
    await expectNoLayoutShift();
    if (options === PHONE) await button(page, 'Explore').click();
    await button(page, 'Guarantees').click();
    await page.getByRole('complementary', { name: 'Guarantees' }).waitFor();
    await expectNoLayoutShift();
    await page.close();
  }
});

test('a whole-run analysis leaves over half of the stage visible, and focus scrolls to its last row', async ({
  open,
}) => {
  for (const options of [LAPTOP, PROJECTOR]) {
    const { page } = await open('#/play?s=exponential&set=workers:12', options);
    await waitForPlayground(page);
    const { height } = (await getStageRegion(page).boundingBox())!;
    await button(page, 'Guarantees').click();
    await button(page, 'Fault sweep').click();
    const answer = page.getByRole('region', { name: 'Fault sweep' });
    await answer.getByText(/^In a red moment/).waitFor();
    expect((await getStageRegion(page).boundingBox())!.height / height).toBeGreaterThan(0.5);
    const last = answer.getByRole('listitem').last().getByRole('button').first();
    await last.focus();
    const seen = (await answer.boundingBox())!;
    const { y } = (await last.boundingBox())!;
    expect(y).toBeGreaterThan(seen.y);
    expect(y).toBeLessThan(seen.y + seen.height);
    await page.close();
  }
});

test('the bottom sheet opens halfway; dragging it opens it fully, then closes it', async ({ open }) => {
  const { page } = await open('#/play?s=naive', PHONE);
  await waitForPlayground(page);
  const rail = page.getByRole('navigation', { name: 'Drawers' });
  const dragTo = async (toY: number) => {
    const { x, y } = (await rail.boundingBox())!;
    await page.mouse.move(x + 200, y + 20);
    await page.mouse.down();
    await page.mouse.move(x + 200, (y + toY) / 2);
    await page.mouse.move(x + 200, toY);
    await page.mouse.up();
  };
  const top = async () => (await rail.boundingBox())!.y;
  await button(page, 'Explore').click();
  await expect.poll(top).toBeLessThan(340);
  expect(await top()).toBeGreaterThan(200);
  await dragTo(60);
  await expect.poll(top).toBeLessThan(60);
  await dragTo(640);
  await rail.waitFor({ state: 'hidden' });
  expect(await page.getByRole('complementary').count()).toBe(0);
});

test('full screen shows only the stage, the panel, the actions and the timeline', async ({ open }) => {
  const { page } = await open('#/play?s=naive', LAPTOP);
  await waitForPlayground(page);
  await button(page, 'Full screen').click();
  await page.getByRole('heading', { level: 1 }).waitFor({ state: 'hidden' });
  expect(await page.getByRole('navigation', { name: 'Drawers' }).isVisible()).toBe(false);
  expect(await panel(page).isVisible()).toBe(true);
  expect(await action(page, 'Kill').isVisible()).toBe(true);
  expect(await button(page, 'Play').isVisible()).toBe(true);
  await page.keyboard.press('KeyF');
  await page.getByRole('heading', { level: 1 }).waitFor();
});
