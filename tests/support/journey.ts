import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type axe from 'axe-core';
import { type Browser, type BrowserContext, type BrowserContextOptions, chromium, type Page } from 'playwright';
import { test as base, expect, inject } from 'vitest';
import { testBrowser } from '../../scripts/browser.mjs';

export { expect } from 'vitest';

/** A page of its own (nothing kept from another test), with all that went wrong in it. */
export type Visit = {
  readonly page: Page;
  /** Console errors, uncaught errors, failed or foreign requests and violations of the content policy, as they came. */
  readonly faults: string[];
};

/** What React writes to the console when the page has caught the failure of a part. */
export const LOST_PART =
  /^\w*Error: (Failed to fetch dynamically imported module|Unable to preload CSS|Could not load http)/;

/** `SLOWER=6 npx vitest run --project journeys` walks as on a machine that is six times slower: who waits too little fails. */
const TIMES_SLOWER = Number(process.env.SLOWER ?? 1);

/**
 * Opens the built page. `fragment` is what stands after `index.html`: `#/play?s=…`. Only with `serviceWorkers: 'allow'` the page
 * also fetches all that may be needed later, and keeps it on the device.
 */
export type Open = (fragment?: string, options?: BrowserContextOptions) => Promise<Visit>;

/** Somebody's device, on which nothing is kept yet. `serviceWorkers` as for `Open`. */
export async function newDevice(browser: Browser, options: BrowserContextOptions): Promise<BrowserContext> {
  const { serviceWorkers = 'block' } = options;
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 }, ...options, serviceWorkers });
  // What is waited for comes some time: a slow machine is no failure.
  context.setDefaultTimeout(120_000);
  // Nothing is fetched ahead where the connection asks to save: that would take longer than many a journey.
  if (serviceWorkers === 'block')
    await context.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
  return context;
}

async function visit(browser: Browser, fragment: string, options: BrowserContextOptions): Promise<Visit> {
  const context = await newDevice(browser, options);
  const page = await context.newPage();
  if (TIMES_SLOWER > 1) {
    const session = await context.newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: TIMES_SLOWER });
  }
  const faults: string[] = [];
  page.on('console', (message) => message.type() === 'error' && faults.push(`console: ${message.text()}`));
  page.on('pageerror', (error) => faults.push(`uncaught: ${error.stack || error.message}`));
  page.on('requestfailed', (request) => {
    const error = request.failure()?.errorText ?? '';
    // Who reloads a page ends what it was still fetching.
    if (error !== 'net::ERR_ABORTED') faults.push(`failed: ${request.url()} ${error}`);
  });
  page.on('request', (request) => {
    const { protocol, origin } = new URL(request.url());
    const foreign = protocol.startsWith('http') && origin !== new URL(inject('pageUrl')).origin;
    if (foreign) faults.push(`asked another origin: ${request.url()}`);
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

/** Vitest sets a fixture up anew for each `test` that extends it. They all share this browser, which closes with the last of them. */
let shared: { readonly browser: Promise<Browser>; users: number } | undefined;

/**
 * A test that walks through the built page. What `open` gives is closed at the end, and a fault that the test did not
 * take out of `faults` fails it.
 */
export const test = base
  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads from the pattern which fixtures are needed.
  .extend('browser', { scope: 'worker' }, async ({}, { onCleanup }): Promise<Browser> => {
    shared ??= { browser: chromium.launch({ ...testBrowser(), timeout: 120_000 }), users: 0 };
    const own = shared;
    own.users++;
    onCleanup(async () => {
      if (--own.users > 0) return;
      shared = undefined;
      await (await own.browser).close();
    });
    return own.browser;
  })
  .extend('open', async ({ browser }, { onCleanup }): Promise<Open> => {
    const visits: Visit[] = [];
    onCleanup(async () => {
      await Promise.all(visits.map(({ page }) => page.context().close()));
      expect(visits.flatMap(({ faults }) => faults)).toEqual([]);
    });
    return async (fragment = '', options = {}) => {
      const one = await visit(browser, fragment, options);
      visits.push(one);
      return one;
    };
  });

/** From here on time passes only where a test lets it (`page.clock.runFor`), however long the machine takes over the rest. */
export async function stopTheClock(page: Page): Promise<void> {
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(3_600_000);
}

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** What axe finds wrong for people who use a keyboard, a screen reader or weak eyes: one line a finding. */
export async function accessibilityFaults(page: Page, selector = ':root'): Promise<string[]> {
  // By evaluation, not by a script element: the page's content policy would refuse that, and should.
  await page.evaluate(AXE);
  return page.evaluate(async (where) => {
    const { violations } = await (globalThis as unknown as { axe: typeof axe }).axe.run(where);
    return violations.map(({ id, help, nodes }) => `${id}: ${help}: ${nodes.map((node) => node.target).join(' · ')}`);
  }, selector);
}

/** Windows as people have them: what the browser itself leaves of a screen. */
export const LAPTOP = { viewport: { width: 1366, height: 650 } } as const;
export const PROJECTOR = { viewport: { width: 1280, height: 720 } } as const;
export const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true } as const;
export const PHONE_ON_ITS_SIDE = { viewport: { width: 844, height: 390 }, hasTouch: true } as const;

/** What is said of one that is down: a leader is remembered for a while. */
export const DOWN = /crashed|was leader/;

/** Someone on the stage; `state` is a part of what is said of it, as "paused". */
export const node = (page: Page, address: string, state: string | RegExp = '') =>
  page.locator(`[data-address="${address}"]`, { has: page.locator('text', { hasText: state }) });

/** The first button whose name begins so. */
export const button = (page: Page, name: string) => page.getByRole('button', { name: new RegExp(`^${name}`) }).first();

/** Something that can be done to the run, by a button on the stage or at the thumb. */
export const action = (page: Page, name: string) =>
  page.getByRole('group', { name: 'What you can do' }).getByRole('button', { name: new RegExp(`^${name}`) });

export const menuItem = (page: Page, name: RegExp) => page.getByRole('menuitem', { name }).first();

/** Chooses a view from the menu in a phone's bar. */
export async function tapView(page: Page, name: 'Picture' | 'Messages' | 'States'): Promise<void> {
  await button(page, 'The stage shows').tap();
  await page.getByRole('menuitemradio', { name }).tap();
}

/** The stage, with nobody on it as long as it is on its way. */
export const stageOf = (page: Page) => page.getByRole('region', { name: 'Who is doing what?' });

const timeline = (page: Page) => page.getByRole('slider', { name: 'Moment of the run' });

/** A slow machine needs a while to reach the moment that it shall show, and what is pressed before happens earlier. */
export async function arrived(page: Page): Promise<void> {
  await expect.poll(() => timeline(page).getAttribute('aria-busy')).toBe('false');
}

/** Nothing moves until somebody presses something; a run can be played when its stage and its biggest control are there. */
export async function playable(page: Page): Promise<void> {
  await button(page, 'Play').waitFor();
  await page.locator('[data-address]').first().waitFor();
  await arrived(page);
}

/** The playground is ready when its drawers are there, too. */
export async function ready(page: Page): Promise<void> {
  await playable(page);
  await page.locator('nav[aria-label="Drawers"]').waitFor({ state: 'attached' });
}

/** The moment that is shown, in microseconds of simulated time. */
export async function microsOf(page: Page): Promise<number> {
  return Number(await timeline(page).inputValue());
}

/** Ten times as fast: nobody waits for what comes much later. */
export async function faster(page: Page): Promise<void> {
  for (let press = 0; press < 3; press++) await page.keyboard.press('.');
}

/** Goes to an instant by the timeline, in milliseconds of simulated time. */
export async function scrubTo(page: Page, ms: number): Promise<void> {
  await timeline(page).fill(String(ms * 1_000));
  await expect.poll(() => microsOf(page)).toBe(ms * 1_000);
}

/** What a drawer says once it follows the run no more: it does so on a slower beat than the stage. */
export async function drawerOf(page: Page, name: string, part = ''): Promise<string> {
  const drawer = page.getByRole('complementary', { name, exact: true });
  const more = button(page, 'More');
  // On a phone all drawers are behind one entry once the run has begun.
  if (await more.isVisible()) await more.click();
  if (!(await drawer.isVisible())) await button(page, name).click();
  const box = part === '' ? drawer : drawer.getByRole('region', { name: part });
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

/** The link to this run and this moment that the share dialog gives. */
export async function linkOf(page: Page): Promise<string> {
  await button(page, 'Share').click();
  const dialog = page.getByRole('dialog');
  const moment = dialog.getByRole('switch', { name: /This moment/ });
  if (!(await moment.isChecked())) await moment.click();
  const link = await dialog.getByRole('textbox').first().inputValue();
  await page.keyboard.press('Escape');
  return link.slice(link.indexOf('#'));
}

/** By how many pixels the page is wider than its window. */
export function excessWidth(page: Page): Promise<number> {
  return page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
}

/** Drops a file anywhere on the page, as soon as the page takes files. */
export async function drop(page: Page, name: string, bytes: Buffer): Promise<void> {
  const isTaken = () =>
    page.evaluate(
      ([name, text]) => {
        const bytes = Uint8Array.from(atob(text!), (letter) => letter.charCodeAt(0));
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File([bytes], name!));
        return !document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
      },
      [name, bytes.toString('base64')],
    );
  await expect.poll(isTaken).toBe(true);
}

/** The scripts of this name are on their way until one calls what this returns. */
export async function holdBack(page: Page, name: string): Promise<() => void> {
  let bring = () => {};
  const isBrought = new Promise<void>((resolve) => {
    bring = resolve;
  });
  await page.route(`**/assets/${name}-*.js`, (route) => isBrought.then(() => route.continue()));
  return bring;
}
