import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { setTimeout as delay } from 'node:timers/promises';
import type axe from 'axe-core';
import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  chromium,
  type Locator,
  type Page,
} from 'playwright';
import { test as base, expect, inject } from 'vitest';
import { testBrowser } from '../../scripts/browser.mjs';
import { installFrameClock } from './frameClock.ts';
import { waitForIdle } from './idle.ts';
import { WAIT_TIMEOUT_MS } from './waitTimeout.ts';

export { expect } from 'vitest';
export { expectAbsent, reloadWhenIdle, waitForIdle } from './idle.ts';

/** A page in a fresh browser context, with the errors that it has produced. */
export type OpenedPage = {
  readonly page: Page;
  /** Console errors, uncaught errors, failed or cross-origin requests and CSP violations, in order. */
  readonly faults: string[];
};

/**
 * CPU throttling, to expose missing waits: `SLOWER=6 npx vitest run --project journeys` simulates a machine six times
 * slower.
 */
const CPU_THROTTLING_RATE = Number(process.env.SLOWER ?? 1);

/**
 * Opens the built page at a URL fragment such as `#/play?s=…`. The page prefetches and caches its other chunks only
 * with `serviceWorkers: 'allow'`.
 */
export type OpenPage = (fragment?: string, options?: BrowserContextOptions) => Promise<OpenedPage>;

/** A browser context with empty storage. See `OpenPage` for `serviceWorkers`. */
export async function newDevice(browser: Browser, options: BrowserContextOptions): Promise<BrowserContext> {
  const { serviceWorkers = 'block' } = options;
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 }, ...options, serviceWorkers });
  // A generous timeout, so that tests don't fail on a slow machine.
  context.setDefaultTimeout(WAIT_TIMEOUT_MS);
  await installFrameClock(context);
  // `saveData` turns off prefetching, which would take longer than many of the tests.
  if (serviceWorkers === 'block')
    await context.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
  return context;
}

async function openPage(browser: Browser, fragment: string, options: BrowserContextOptions): Promise<OpenedPage> {
  const context = await newDevice(browser, options);
  const page = await context.newPage();
  if (CPU_THROTTLING_RATE > 1) {
    const session = await context.newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_THROTTLING_RATE });
  }
  const faults: string[] = [];
  page.on('console', (message) => message.type() === 'error' && faults.push(`console: ${message.text()}`));
  page.on('pageerror', (error) => faults.push(`uncaught: ${error.stack || error.message}`));
  page.on('requestfailed', (request) => {
    const error = request.failure()?.errorText ?? '';
    // A reload aborts pending requests.
    if (error !== 'net::ERR_ABORTED') faults.push(`failed: ${request.url()} ${error}`);
  });
  page.on('request', (request) => {
    const { protocol, origin } = new URL(request.url());
    const isCrossOrigin = protocol.startsWith('http') && origin !== new URL(inject('pageUrl')).origin;
    if (isCrossOrigin) faults.push(`asked another origin: ${request.url()}`);
  });
  await page.exposeFunction('reportViolation', (text: string) => faults.push(`violation: ${text}`));
  await page.addInitScript(() => {
    const report = (globalThis as unknown as { reportViolation(text: string): void }).reportViolation;
    document.addEventListener('securitypolicyviolation', (event) =>
      report(`${event.effectiveDirective} ${event.blockedURI} ${event.sample}`),
    );
  });
  await page.goto(inject('pageUrl') + fragment);
  return { page, faults };
}

/** Vitest sets up a fixture again for each `test` that extends it. All of them share this reference-counted browser. */
let shared: { readonly browser: Promise<Browser>; users: number } | undefined;

/**
 * An end-to-end test of the built page. Pages from `open` are closed afterwards, and any error left in `faults` fails
 * the test.
 */
export const test = base
  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads from the pattern which fixtures are needed.
  .extend('browser', { scope: 'worker' }, async ({}, { onCleanup }): Promise<Browser> => {
    shared ??= { browser: chromium.launch({ ...testBrowser(), timeout: 120_000 }), users: 0 };
    const current = shared;
    current.users++;
    onCleanup(async () => {
      if (--current.users > 0) return;
      shared = undefined;
      await (await current.browser).close();
    });
    return current.browser;
  })
  .extend('open', async ({ browser }, { onCleanup }): Promise<OpenPage> => {
    const openedPages: OpenedPage[] = [];
    onCleanup(async () => {
      await closeDevices(openedPages.map(({ page }) => page));
      expect(openedPages.flatMap(({ faults }) => faults)).toEqual([]);
    });
    return async (fragment = '', options = {}) => {
      const opened = await openPage(browser, fragment, options);
      openedPages.push(opened);
      return opened;
    };
  });

/**
 * Follows a link in an open page, which takes a fraction of a new page's CPU time. The old content stays for a moment, so
 * wait for something that only the new content has.
 */
export async function goTo(page: Page, fragment: string): Promise<void> {
  await page.goto(new URL(fragment, page.url()).href);
}

/** Freezes the page's clock. Time then advances only through `page.clock.runFor`, however slow the machine is. */
export async function freezeClock(page: Page): Promise<void> {
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(3_600_000);
}

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** The accessibility violations that axe finds, one line each. */
export async function findAccessibilityViolations(page: Page, selector = ':root'): Promise<string[]> {
  // Evaluate axe directly, because the page's CSP rightly blocks an injected script element.
  if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(AXE);
  return page.evaluate(async (where) => {
    // All rules run, but axe computes no selectors for the elements that pass.
    const { violations } = await (globalThis as unknown as { axe: typeof axe }).axe.run(where, {
      resultTypes: ['violations'],
    });
    return violations.map(({ id, help, nodes }) => `${id}: ${help}: ${nodes.map((node) => node.target).join(' · ')}`);
  }, selector);
}

/** Typical viewports: the screen minus the browser's own UI. */
export const LAPTOP = { viewport: { width: 1366, height: 650 } } as const;
export const PROJECTOR = { viewport: { width: 1280, height: 720 } } as const;
export const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true } as const;
export const PHONE_LANDSCAPE = { viewport: { width: 844, height: 390 }, hasTouch: true } as const;

/** Matches the label of a crashed process. */
export const CRASHED_LABEL = /crashed/;

/** A process on the stage. `state` is part of its label, such as "paused". */
export const node = (page: Page, address: string, state: string | RegExp = '') =>
  page.locator(`[data-address="${address}"]:not([data-preview] *)`, { has: page.locator('text', { hasText: state }) });

/** Presses a box-shaped process at its corner, because the job in its middle may open instead. */
export const pressProcess = (page: Page, address: string, input: 'click' | 'tap' = 'click'): Promise<void> =>
  node(page, address)
    .locator('> rect')
    .first()
    [input]({ position: { x: 10, y: 8 } });

/** The first button whose name starts with `name`. */
export const button = (page: Page, name: string) => page.getByRole('button', { name: new RegExp(`^${name}`) }).first();

/** An action button, in the side panel. During a question or a verdict, it needs `unfoldActions`. */
export const action = (page: Page, name: string) =>
  page.getByRole('group', { name: 'What you can do' }).getByRole('button', { name: new RegExp(`^${name}`) });

export const unfoldActions = (page: Page): Promise<void> =>
  page.getByRole('button', { name: 'What you can do', expanded: false }).click();

export const processCard = (page: Page) => page.getByRole('region', { name: 'Process', exact: true });

/** Picks a tool from the row, or from the menu that it is folded into. */
export async function pickTool(page: Page, name: 'Kill' | 'Freeze' | 'Slow' | 'Cut' | 'Inspect'): Promise<void> {
  const row = page.getByRole('radiogroup', { name: 'What a click does' });
  await row.getByText(name, { exact: true }).or(button(page, 'What a click does')).click();
  if ((await row.count()) === 0) await page.getByRole('menuitemradio', { name }).click();
}

/** A phone's last row, with Play, Step and Undo. */
export const dock = (page: Page) => page.getByRole('region', { name: 'Playback', exact: true });

/** Shows a tab of a phone's sheet of controls. */
export async function openControls(page: Page, name: 'Break it' | 'Fix it' | 'Dares'): Promise<void> {
  const tab = page.getByRole('tab', { name });
  await tab.or(page.getByRole('button', { name: 'Controls', exact: true, expanded: false })).click();
  await tab.click();
}

/** Chooses a command from the top bar's ⋯. */
export async function chooseFromMenu(page: Page, name: RegExp): Promise<void> {
  await button(page, 'Menu$').click();
  await menuItem(page, name).click();
}

export const menuItem = (page: Page, name: RegExp) => page.getByRole('menuitem', { name }).first();

/** The panel with the lesson's text, the bet and the verdict. */
export const panel = (page: Page) => page.getByRole('region', { name: 'Guide', exact: true });

export const primaryButton = (page: Page) => page.locator('[data-primary]');

/** Starts or resumes the run, without a bet. */
export const play = (page: Page): Promise<void> =>
  page
    .getByRole('button', { name: /^(Play|Replay|Resume|Run it|Run it without a bet|No bet)$/, disabled: false })
    .first()
    .click();

export async function pause(page: Page): Promise<void> {
  await button(page, 'Pause$').click();
  await waitForIdle(page);
}

/** Steps a run by hand with the primary button, until its verdict. */
export async function stepToVerdict(page: Page): Promise<void> {
  // Reads the label and clicks in one task, because the verdict can replace the button at any moment.
  const step = () =>
    primaryButton(page).evaluate((primary: HTMLElement) => {
      if (primary.textContent?.startsWith('Step ')) primary.click();
      return document.querySelector('[data-verdict]') !== null;
    });
  await expect.poll(step, { interval: 250 }).toBe(true);
}

/** Bets on an answer, and starts the run. */
export async function betAndRun(page: Page, answer = 0): Promise<void> {
  await page.locator('[data-answers] button').nth(answer).click();
  await primaryButton(page).click();
}

/** Opens a step from the lesson's step menu. A stage's first step is listed as “Stage: title”. */
export async function goToStep(page: Page, name: RegExp): Promise<void> {
  await button(page, 'Steps').click();
  await page.getByRole('menuitemradio', { name }).click();
}

/** Shows the controls that a projected lesson hides, until its next step. */
export const showTools = (projector: Page): Promise<void> =>
  projector.getByRole('button', { name: 'Tools', exact: true, pressed: false }).click();

/** Presses the clicker once the primary button has this label, and any verdict has stood for the second that it must. */
export async function pressPageDown(projector: Page, label: string): Promise<void> {
  await primaryButton(projector).getByText(label).waitFor();
  if ((await projector.locator('[data-verdict]').count()) > 0) await projector.waitForTimeout(1_000);
  await projector.keyboard.press('PageDown');
}

/** Selects a view from the menu in a phone's toolbar. */
export async function tapView(page: Page, name: 'Picture' | 'Messages' | 'State machine' | 'Result'): Promise<void> {
  await button(page, 'Menu$').tap();
  await page.getByRole('menuitemradio', { name }).tap();
}

/** The stage region, which is empty while loading. */
export const getStageRegion = (page: Page) => page.getByRole('region', { name: 'Who is doing what?' });

const timeline = (page: Page) => page.getByRole('slider', { name: 'Moment of the run' });

/** Waits until the stage and the page's buttons are rendered and the page is idle. Playback is still paused. */
export async function waitUntilPlayable(page: Page): Promise<void> {
  await page.locator('header h1, a[title$="in Lockstep"]').first().waitFor();
  await page.locator('[data-address]').first().waitFor();
  await waitForIdle(page);
}

/** Like `waitUntilPlayable`, but also waits for the top bar. */
export async function waitForPlayer(page: Page): Promise<void> {
  await waitUntilPlayable(page);
  await page.locator('header h1').waitFor({ state: 'attached' });
}

/** The playback position, in simulated microseconds. A seek can take several frames, so this waits until it has arrived. */
export async function getPositionMicros(page: Page): Promise<number> {
  return Number(await timeline(page).and(page.locator('[aria-busy="false"]')).inputValue());
}

/** Speeds playback up tenfold. */
export async function speedUpPlayback(page: Page): Promise<void> {
  for (let press = 0; press < 3; press++) await page.keyboard.press('.');
}

/** Seeks with the timeline slider, in simulated milliseconds. */
export async function scrubTo(page: Page, ms: number): Promise<void> {
  await timeline(page).fill(String(ms * 1_000));
  await expect.poll(() => getPositionMicros(page)).toBe(ms * 1_000);
  await waitForIdle(page);
}

/** Opens a tab of *Details*, which a phone has in its menu. */
export async function openDetails(page: Page, tab: string): Promise<void> {
  const tabs = page.getByRole('tablist', { name: 'Details' });
  await waitForIdle(page);
  const opener = button(page, 'Details$');
  if (!(await opener.isVisible())) {
    if (!(await tabs.isVisible())) await chooseFromMenu(page, /^Details/);
  } else if ((await opener.getAttribute('aria-expanded')) === 'false') await opener.click();
  await tabs.getByRole('tab', { name: new RegExp(`^${tab}`) }).click();
}

/** Opens a tab of Details and returns its text once that is stable. Details updates less often than the stage. */
export async function readDetails(page: Page, name: string, part = ''): Promise<string> {
  const details = page.getByRole('complementary', { name, exact: true });
  await openDetails(page, name);
  const box = part === '' ? details : details.getByRole('region', { name: part });
  await waitForIdle(page);
  await box.waitFor();
  let last = '';
  await expect
    .poll(async () => {
      const before = last;
      last = await box.innerText();
      return last !== '' && !/Fetching|Loading/.test(last) && last === before;
    })
    .toBe(true);
  return last;
}

/** The URL fragment of the Share dialog's link to the current run and time. */
export async function getShareLink(page: Page): Promise<string> {
  await button(page, 'Share').click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('textbox').first().waitFor();
  // A playground may offer its story first.
  const choice = dialog.getByText('The exact moment');
  if ((await choice.count()) > 0) await choice.click();
  const moment = dialog.getByRole('switch', { name: /This moment/ });
  if (!(await moment.isChecked())) await moment.click();
  const link = await dialog.getByRole('textbox').first().inputValue();
  await page.keyboard.press('Escape');
  return link.slice(link.indexOf('#'));
}

/** How many pixels wider than the viewport the page is. */
export function getHorizontalOverflow(page: Page): Promise<number> {
  return page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
}

/** Drops a file on the page, retrying until the page's drop handler is installed. */
export async function dropFileOnPage(page: Page, name: string, bytes: Buffer): Promise<void> {
  const tryDrop = () =>
    page.evaluate(
      ([name, text]) => {
        const bytes = Uint8Array.from(atob(text!), (letter) => letter.charCodeAt(0));
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([bytes], name!));
        return !document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
      },
      [name, bytes.toString('base64')],
    );
  await expect.poll(tryDrop).toBe(true);
}

/** The number on the tab of a comparison's side. */
export const getSideNumber = (page: Page, name: string | RegExp) =>
  page.getByRole('tab', { name }).locator('xpath=following-sibling::span');

const MAX_CLOSE_MS = 30_000;

/** Closing a context can hang, and a fixture's cleanup has no timeout. Such a context ends with the browser. */
export async function closeDevices(pages: readonly Page[]): Promise<void> {
  const closed = Promise.all(pages.map((page) => page.context().close()));
  await Promise.race([closed, delay(MAX_CLOSE_MS, undefined, { ref: false })]);
}

/** Expects an element to be wholly on the screen and uncovered, without scrolling. */
export async function expectInView(locator: Locator): Promise<void> {
  const isInView = () =>
    locator.evaluate((element) => {
      const { left, right, top, bottom } = element.getBoundingClientRect();
      const [x, y] = [(left + right) / 2, (top + bottom) / 2];
      const edges = [
        [x, top + 1],
        [x, bottom - 1],
        [left + 1, y],
        [right - 1, y],
      ] as const;
      return edges.every(([edgeX, edgeY]) => element.contains(document.elementFromPoint(edgeX, edgeY)));
    });
  await expect.poll(isInView, { message: `${locator} is in view` }).toBe(true);
}
