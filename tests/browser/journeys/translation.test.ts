import type { Page } from 'playwright';
import { vi } from 'vitest';
import { expect, LAPTOP, type OpenPage, primaryButton, test, waitForIdle } from '../../support/journey.ts';
import { ONE_INCIDENT, playOneIncident } from '../../support/shiftPage.ts';
import { type TranslatorKind, translatePage } from '../../support/translator.ts';
import { WAIT_TIMEOUT_MS } from '../../support/waitTimeout.ts';

type Action = (page: Page) => Promise<void>;

const next: Action = (page) => primaryButton(page).click();
const press =
  (name: RegExp, role: 'button' | 'tab' = 'button'): Action =>
  (page) =>
    page.getByRole(role, { name }).first().click();
const seek =
  (ms: number): Action =>
  (page) =>
    page.locator('[data-time-row] input[type="range"]').fill(String(ms * 1_000));

/** The page's words, except those that depend on the room that text takes, or on when they were announced. */
const readText = (page: Page) =>
  page.locator('main').evaluate((main) => {
    const copy = main.cloneNode(true) as HTMLElement;
    for (const element of copy.querySelectorAll('svg, .cm-editor, span[aria-live], [data-time-row] [aria-hidden]'))
      element.remove();
    return copy.textContent.toUpperCase();
  });

/** Does the same on a translated page and an English one, which must always say the same. */
async function compare(open: OpenPage, link: string, kind: TranslatorKind, actions: readonly Action[]): Promise<Page> {
  const options = { ...LAPTOP, reducedMotion: 'reduce' } as const;
  const { page: english } = await open(link, options);
  const { page: translated } = await open(link, options);
  await Promise.all([english, translated].map((page) => waitForIdle(page)));
  for (const act of actions) {
    await translated.evaluate(translatePage, kind);
    for (const page of [english, translated]) {
      await act(page);
      await waitForIdle(page);
    }
    // A worker may still be grading on either page.
    await vi.waitFor(async () => expect(await readText(translated)).toBe(await readText(english)), WAIT_TIMEOUT_MS);
  }
  expect(await english.evaluate(() => String(Node.prototype.removeChild))).toContain('[native code]');
  await translated.evaluate(translatePage, kind);
  return translated;
}

test.for(['font', 'merge', 'reuse', 'plain'] as const)(
  'a workshop goes on with the translator “%s”',
  async (kind, { open }) => {
    await compare(open, '#/learn/02-sharing-work?stage=implement&step=your-balancer', kind, [
      next,
      press(/^(back|previous)/i),
    ]);
  },
);

test('a translated playground keeps its meters, cards and charts current', async ({ open }) => {
  const step = press(/^step$/i);
  await compare(open, '#/play?s=sandbox-retries&t=20000', 'merge', [
    step,
    step,
    press(/^details$/i),
    press(/^charts$/i, 'tab'),
    seek(12_000),
    seek(5_000),
  ]);
});

test('a translated Build keeps its run current, and leaves the code and the API alone', async ({ open }) => {
  const page = await compare(open, '#/build/worker', 'merge', [seek(1_000), seek(3_000), press(/^step$/i)]);
  expect(await page.locator('font').count()).toBeGreaterThan(0);
  expect(await page.locator(':is(code, pre, samp, .cm-editor) font').count()).toBe(0);
});

test.for(['merge', 'reuse'] as const)('a shift keeps its score with the translator “%s”', async (kind, { open }) => {
  const { page } = await open(ONE_INCIDENT, LAPTOP);
  await playOneIncident(page, () => page.evaluate(translatePage, kind));
  expect(await page.locator('[data-on-call] > header').innerText()).toMatch(/60 points/i);
});
