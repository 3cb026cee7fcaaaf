import type { Page } from 'playwright';
import { TOURS } from '#worlds/registry/tours.ts';
import {
  button,
  expect,
  findAccessibilityViolations,
  goTo,
  LAPTOP,
  PHONE,
  PHONE_LANDSCAPE,
  PROJECTOR,
  test,
} from '../../support/journey.ts';
import { clickThrough, expectScreen, readScreen, sentence, settleOn, target } from '../../support/tourPage.ts';
import { translatePage } from '../../support/translator.ts';

const DEVICES = [
  { device: 'a phone', options: PHONE, query: '' },
  { device: 'a sideways phone', options: PHONE_LANDSCAPE, query: '' },
  { device: 'a laptop', options: LAPTOP, query: '' },
  { device: 'a projector', options: PROJECTOR, query: '?theme=projector' },
];

/** What lies outside the window, or on top of something else that the reader needs. */
const findMisplaced = (page: Page): Promise<string[]> =>
  page.locator('[data-beat]').evaluate((tour) => {
    const parts = [
      ...tour.querySelectorAll('button:not([data-target]), a, [aria-live] > :is(b, span):first-of-type, [inert]'),
    ];
    const targets = [...tour.querySelectorAll('[data-target]')];
    const name = (element: Element) => element.getAttribute('aria-label') ?? element.textContent!.slice(0, 20);
    const isOutside = (element: Element) => {
      const { left, top, right, bottom } = element.getBoundingClientRect();
      return left < -1 || top < -1 || right > innerWidth + 1 || bottom > innerHeight + 1;
    };
    const overlap = (a: DOMRect, b: DOMRect) =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2;
    const isCovered = (element: Element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return document.elementFromPoint(x + width / 2, y + height / 2) !== element;
    };
    return [
      ...[...parts, ...targets].filter(isOutside).map((element) => `${name(element)} is outside`),
      ...targets.filter(isCovered).map((element) => `${name(element)} is covered`),
      ...parts.flatMap((a, i) =>
        parts
          .slice(i + 1)
          .filter((b) => !a.contains(b) && overlap(a.getBoundingClientRect(), b.getBoundingClientRect()))
          .map((b) => `${name(a)} is on ${name(b)}`),
      ),
    ];
  });

test.for(TOURS.flatMap(({ name }) => DEVICES.map((device) => ({ name, ...device }))))(
  'a clicker alone gets through $name, and every screen fits on $device',
  async ({ name, options, query }, { open }) => {
    const { page } = await open(`#/tour/${name}${query}`, options);
    await clickThrough(page, async (screen) => {
      if (screen.endsWith('tap')) await page.locator('[data-target]').first().waitFor();
      expect(await findMisplaced(page), screen).toEqual([]);
    });
    // One press too many doesn't leave the tour, and the theme has stayed in the address.
    await page.keyboard.press('PageDown');
    expect(await readScreen(page)).toBe('end result');
    expect(page.url()).toContain(query.slice(1));
  },
);

test('a double click never acts twice', async ({ open }) => {
  const { page } = await open('#/tour/raft?beat=crash', LAPTOP);
  await settleOn(page, 'crash tap');
  await button(page, 'Do it for me').dblclick();
  await settleOn(page, 'crash result');
  await button(page, 'Next').dblclick();
  await settleOn(page, 'order tap');
  await button(page, 'Back').dblclick();
  await settleOn(page, 'crash result');
  expect(await readScreen(page)).toBe('crash result');

  // The second click would place a bet.
  await goTo(page, '#/tour/raft?beat=two-down');
  await settleOn(page, 'two-down tap');
  await target(page, 'server-2').dblclick();
  await settleOn(page, 'two-down tap');
  await button(page, 'Do it for me').dblclick();
  await settleOn(page, 'majority bet');
  expect(await readScreen(page)).toBe('majority bet');
});

test('quick presses on a clicker leave the history in step with the screen', async ({ open }) => {
  const { page } = await open('#/tour/raft?beat=at-work', LAPTOP);
  await expectScreen(page, 'at-work result');
  await page.evaluate(() => {
    for (const key of ['PageDown', 'PageDown', 'PageUp', 'PageUp', 'PageUp', 'PageDown'])
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  });
  await expect
    .poll(() => page.evaluate(() => history.state?.tour?.hasPrevious && location.hash))
    .toBe('#/tour/raft?beat=at-work');
  expect(await readScreen(page)).toBe('at-work result');
  await page.goBack();
  await expectScreen(page, 'overwrite result');
});

test('the keyboard reaches the targets and the answers, and never loses its place', async ({ open }) => {
  const { page } = await open('#/tour/raft?beat=two-down', LAPTOP);
  const getFocus = () =>
    page.evaluate(() => document.activeElement!.getAttribute('aria-label') ?? document.activeElement!.textContent);
  await expectScreen(page, 'two-down tap');
  await button(page, 'Do it for me').focus();
  await page.keyboard.press('Shift+Tab');
  expect(await getFocus()).toBe('S2: kill');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Enter');
  await expectScreen(page, 'majority bet');
  expect(await page.locator('table:not([inert] *)').textContent()).toMatch(/S2[^$]*crashed/);
  expect(await sentence(page).textContent()).toContain('“Yes” or “No”');
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await page.keyboard.press('Tab');
  expect(await getFocus()).toBe('Yes');
  await page.keyboard.press('2');
  await page.getByText('Your bet: No').waitFor();
});

test('a link to the last beat finishes nothing, and an unknown tour is not found', async ({ open }) => {
  const { page } = await open('#/tour/raft?beat=end', LAPTOP);
  await expectScreen(page, 'end result');
  expect(await findAccessibilityViolations(page)).toEqual([]);
  expect(await page.evaluate(() => localStorage.getItem('lockstep.tours'))).toBeNull();
  await page.getByRole('link', { name: /^Next tour/ }).click();
  await expect.poll(() => readScreen(page)).not.toBe('end result');
  await page.goBack();
  await expectScreen(page, 'end result');
  await goTo(page, '#/tour/paxos');
  await page.getByText('/tour/paxos').waitFor();
});

test('with reduced motion, a beat plays to its result and nothing pulses', async ({ open }) => {
  const { page } = await open('#/tour/raft', { ...LAPTOP, reducedMotion: 'reduce' });
  await target(page, 'client-1').click();
  await target(page, 'server-1').waitFor();
  expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
});

test.for(['font', 'reorder', 'reuse'] as const)(
  'a translated tour shows each new sentence: %s',
  async (kind, { open }) => {
    const [english, translated] = await Promise.all([
      open('#/tour/raft?beat=majority'),
      open('#/tour/raft?beat=majority'),
    ]);
    await Promise.all([english, translated].map(({ page }) => expectScreen(page, 'majority bet')));
    for (const [key, screen] of [
      ['1', 'majority result'],
      ['PageDown', 'limit tap'],
      ['PageUp', 'majority result'],
      ['PageUp', 'majority bet'],
    ] as const) {
      await translated.page.evaluate(translatePage, kind);
      for (const { page } of [english, translated]) await page.keyboard.press(key);
      await Promise.all([english, translated].map(({ page }) => expectScreen(page, screen)));
      const [expected, shown] = await Promise.all(
        [english, translated].map(({ page }) => sentence(page).textContent()),
      );
      expect([...shown!.toUpperCase()].toSorted()).toEqual([...expected!.toUpperCase()].toSorted());
    }
  },
);
