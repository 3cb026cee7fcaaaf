import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';

/* One test for all browser engines: the user leaves the page between a kill and its frame, and returns. */

/** What both Playwright's page and our WebDriver client can do. */
type Tab = {
  goto(url: string): Promise<unknown>;
  reload(): Promise<unknown>;
  evaluate<T>(run: (arg: string) => T, arg: string): Promise<T>;
};

export const EXITS = [
  'a reload',
  'a link to another route',
  'a link to another document',
  'Back to another route',
  'Back to another document',
] as const;
type Exit = (typeof EXITS)[number];

const PLAYGROUND = '#/play?s=sandbox-raft&t=850';
const OTHER_ROUTE = '#/limits';
const OTHER_DOCUMENT = 'failures/';
const MAX_SCRIPT_MS = 5_000;

/** Runs in the page. The kill gets no frame and no timer, however long the browser takes to leave. */
function killAndLeave(target: string): void {
  // WebDriver runs a script again if its page unloads before it has answered.
  window.setTimeout(() => {
    const { requestAnimationFrame, setTimeout } = window;
    Object.assign(window, { requestAnimationFrame: () => 0, setTimeout: () => 0 });
    [...document.querySelectorAll('button')].find((button) => button.textContent?.includes('Kill the leader'))!.click();
    Object.assign(window, { requestAnimationFrame, setTimeout });
    if (target === 'reload') location.reload();
    else if (target === 'back') history.back();
    else location.assign(target);
  }, 100);
}

export async function expectKillToSurvive(exit: Exit, tab: Tab, siteUrl: string): Promise<void> {
  // WebKit never answers a script whose page enters the back/forward cache meanwhile.
  const evaluate = <T>(run: (arg: string) => T, arg: string) =>
    Promise.race([tab.evaluate(run, arg), sleep(MAX_SCRIPT_MS, undefined, { ref: false })]);
  const waitFor = (selector: string) =>
    expect
      .poll(() => evaluate((query) => document.querySelector(query) !== null, selector), { message: selector })
      .toBe(true);
  const getUrl = () => evaluate(() => location.href, '');
  const elsewhere = siteUrl + (exit.endsWith('route') ? OTHER_ROUTE : OTHER_DOCUMENT);
  const isBack = exit.startsWith('Back');

  await tab.goto(elsewhere);
  await waitFor('h1');
  await evaluate((url) => void setTimeout(() => location.assign(url), 100), siteUrl + PLAYGROUND);
  await waitFor('[aria-label="Moment of the run"][aria-busy="false"]');
  await waitFor('button[aria-keyshortcuts="K" i][aria-disabled="false"]');

  if (exit === 'a reload') {
    await evaluate(killAndLeave, 'reload');
    await expect
      .poll(() => evaluate(() => performance.getEntriesByType('navigation')[0]?.toJSON().type, ''))
      .toBe('reload');
  } else {
    await evaluate(killAndLeave, isBack ? 'back' : elsewhere);
    await expect.poll(getUrl).toBe(elsewhere);
    await waitFor('body:not(:has([data-timeline])) h1');
    // It discards whatever only the page's memory holds.
    await tab.reload();
    await expect.poll(getUrl).toBe(elsewhere);
    // WebKit's own buttons skip the entries that a script has added.
    await evaluate((delta) => void setTimeout(() => history.go(Number(delta)), 100), isBack ? '1' : '-1');
  }
  await expect.poll(getUrl, { message: exit }).toContain('do=crash:');
  await expect
    .poll(() => evaluate((query) => document.querySelector(query)?.textContent, 'svg:has([data-address])'))
    .toContain('crashed');
}
