import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import type { Page } from 'playwright';
import { inject } from 'vitest';
import { button, expect, test as journey, LAPTOP, newDevice, ready } from '../../support/journey.ts';

const TYPES: { readonly [extension: string]: string } = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
  '.woff2': 'font/woff2',
};

type Host = {
  /** The page's files; a test may replace them. */
  readonly folder: string;
  readonly url: string;
  /** Nobody reaches a host that is down: its answers end before they begin. */
  isDown: boolean;
};

/** A host of its own. As Cloudflare Pages and `npx serve` do, it redirects `index.html` to the folder that it stands in. */
const test = journey
  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads from the pattern which fixtures are needed.
  .extend('host', async ({}, { onCleanup }): Promise<Host> => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-host-'));
    cpSync(inject('pageFolder'), folder, { recursive: true });
    const server = createServer((request, response) => {
      if (host.isDown) return void request.socket.destroy();
      const { pathname } = new URL(request.url!, host.url);
      if (pathname === '/index.html') return void response.writeHead(308, { Location: '/' }).end();
      const file = join(folder, pathname === '/' ? 'index.html' : pathname);
      if (!existsSync(file)) return void response.writeHead(404).end();
      response.writeHead(200, { 'Content-Type': TYPES[extname(file)] ?? 'text/plain' }).end(readFileSync(file));
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const host: Host = { folder, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, isDown: false };
    onCleanup(async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
      rmSync(folder, { recursive: true, force: true });
    });
    return host;
  })
  .extend('page', async ({ browser }, { onCleanup }): Promise<Page> => {
    const context = await newDevice(browser, { ...LAPTOP, serviceWorkers: 'allow' });
    onCleanup(() => context.close());
    return context.newPage();
  });

const SAID = 'Everything is loaded. From now on, this page works offline.';

/** Writes a rule that keeps every promise. */
async function writeRule(page: Page): Promise<void> {
  await page.getByRole('textbox', { name: /^Your rule/ }).press('Control+a');
  await page.keyboard.insertText(
    'export function afterFailure(failed) {\n  if (failed.attempt >= 8) return giveUp();\n  return retryAfter(Math.min(8000, 500 * 2 ** failed.attempt) * failed.random);\n}',
  );
  await page.getByText('All 3 hold.').waitFor();
}

test('as soon as the page says so, a rule can be written and run without a network', async ({ page, host }) => {
  await page.goto(host.url);
  await page.getByText(SAID).waitFor();
  host.isDown = true;
  await page.evaluate(() => {
    location.hash = '#/learn/01-work-queues?stage=implement';
  });
  await writeRule(page);
  await page.reload();
  await page.getByText('All 3 hold.').waitFor();
  await page.goto(`${host.url}#/play?s=kill-the-leader`);
  await ready(page);
});

test('a page that was reloaded past all caches says so when it is true for that page, too', async ({ page, host }) => {
  await page.goto(host.url);
  await page.getByText(SAID).waitFor();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Page.reload', { ignoreCache: true });
  await page.getByText(SAID).waitFor();
  expect(await page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
});

test('where the storage is full, the page says that it can’t be kept, and every file still arrives', async ({
  page,
  host,
}) => {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Storage.overrideQuotaForOrigin', { origin: new URL(host.url).origin, quotaSize: 500_000 });
  await page.goto(host.url);
  await page.getByText('Everything is loaded, but this browser could not keep it for use offline.').waitFor();
  expect(await page.evaluate(() => caches.keys())).toEqual([]);
  await page.goto(`${host.url}#/learn/01-work-queues?stage=implement`);
  await page.reload();
  await writeRule(page);

  // Once there is room again, a further try brings it.
  await devtools.send('Storage.overrideQuotaForOrigin', { origin: new URL(host.url).origin });
  await page.goto(host.url);
  await page.getByText(SAID).waitFor();

  // Then the worker hands on what it doesn't have, whether it could keep that or not.
  await devtools.send('Storage.overrideQuotaForOrigin', { origin: new URL(host.url).origin, quotaSize: 1 });
  const fetched = await page.evaluate(() => fetch('licenses.md').then(({ ok }) => ok, String));
  expect(fetched).toBe(true);
});

test('an open tab survives a new version, and loads it when asked', async ({ page, host }) => {
  await page.goto(host.url);
  await page.getByText(SAID).waitFor();

  // The host has a new version by now, under other names.
  rmSync(join(host.folder, 'assets'), { recursive: true });
  await page.goto(`${host.url}#/play?s=kill-the-leader`);
  await page.reload();
  await ready(page);
  await button(page, 'Play').click();

  cpSync(join(inject('pageFolder'), 'assets'), join(host.folder, 'assets'), { recursive: true });
  for (const [file, from, to] of [
    ['index.html', '<title>', '<title data-version="2">'],
    ['offline.js', "const VERSION = '", "const VERSION = '2"],
  ] as const) {
    const path = join(host.folder, file);
    writeFileSync(path, readFileSync(path, 'utf8').replace(from, to));
  }
  await page.goto(host.url);
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await page.getByText('There is a new version of this page.').waitFor();
  expect(await page.locator('title[data-version]').count()).toBe(0);
  await button(page, 'Reload').click();
  await page.locator('title[data-version]').waitFor({ state: 'attached' });
});
