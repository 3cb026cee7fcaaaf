import { expect } from 'vitest';

/* One test for all browser engines: the user leaves the page between a kill and its frame, and returns. */

/** What both Playwright's page and our WebDriver client can do. */
type Tab = {
  goto(url: string): Promise<unknown>;
  goBack(): Promise<unknown>;
  goForward(): Promise<unknown>;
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
const OTHER_ROUTE = '#/scenarios';
const OTHER_DOCUMENT = 'failures/';

/** Runs in the page. Both happen in one task, so no frame comes between them. */
function killAndLeave(target: string): void {
  // WebDriver runs a script again if its page unloads before it has answered.
  setTimeout(() => {
    [...document.querySelectorAll('button')].find((button) => button.textContent?.includes('Kill the leader'))!.click();
    if (target === 'reload') location.reload();
    else if (target === 'back') history.back();
    else location.assign(target);
  }, 100);
}

export async function expectKillToSurvive(exit: Exit, tab: Tab, siteUrl: string): Promise<void> {
  const waitFor = (selector: string) =>
    expect
      .poll(() => tab.evaluate((query) => document.querySelector(query) !== null, selector), { message: selector })
      .toBe(true);
  const getUrl = () => tab.evaluate(() => location.href, '');
  const elsewhere = siteUrl + (exit.endsWith('route') ? OTHER_ROUTE : OTHER_DOCUMENT);
  const isBack = exit.startsWith('Back');

  await tab.goto(elsewhere);
  await waitFor('h1');
  await tab.evaluate((url) => void setTimeout(() => location.assign(url)), siteUrl + PLAYGROUND);
  await waitFor('[aria-label="Moment of the run"][aria-busy="false"]');
  await waitFor('button[aria-keyshortcuts="K" i][aria-disabled="false"]');

  if (exit === 'a reload') {
    await tab.evaluate(killAndLeave, 'reload');
    await expect
      .poll(() => tab.evaluate(() => performance.getEntriesByType('navigation')[0]?.toJSON().type, ''))
      .toBe('reload');
  } else {
    await tab.evaluate(killAndLeave, isBack ? 'back' : elsewhere);
    await expect.poll(getUrl).toBe(elsewhere);
    await waitFor('body:not(:has([data-timeline])) h1');
    // It discards whatever only the page's memory holds.
    await tab.reload();
    expect(await getUrl()).toBe(elsewhere);
    await (isBack ? tab.goForward() : tab.goBack());
  }
  await expect.poll(getUrl).toContain('do=crash:');
  await expect
    .poll(() => tab.evaluate((query) => document.querySelector(query)?.textContent, 'svg:has([data-address])'))
    .toContain('crashed');
}
