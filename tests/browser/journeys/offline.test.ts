import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import type { Page } from 'playwright';
import { inject } from 'vitest';
import { button, expect, test as journey, LAPTOP, newDevice, waitForPlayground } from '../../support/journey.ts';

const MIME_TYPES: { readonly [extension: string]: string } = {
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
  /** While true, the host drops every connection. */
  isDown: boolean;
};

/** Adds a static host. Like Cloudflare Pages and `npx serve`, it redirects `index.html` to its folder. */
const test = journey
  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads from the pattern which fixtures are needed.
  .extend('host', async ({}, { onCleanup }): Promise<Host> => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-host-'));
    cpSync(inject('pageFolder'), folder, { recursive: true });
    const server = createServer((request, response) => {
      if (host.isDown) return void request.socket.destroy();
      const { pathname } = new URL(request.url!, host.url);
      if (pathname === '/index.html') return void response.writeHead(308, { Location: '/' }).end();
      const file = join(folder, pathname.replace(/\/$/, '/index.html'));
      if (!existsSync(file)) return void response.writeHead(404).end('No such file.');
      response.writeHead(200, { 'Content-Type': MIME_TYPES[extname(file)] ?? 'text/plain' }).end(readFileSync(file));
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

const OFFLINE_NOTICE = 'Everything is loaded. From now on, this page works offline.';

/** Writes a rule that passes all checks. */
async function writeRule(page: Page): Promise<void> {
  await page.getByRole('textbox', { name: /^Your rule/ }).press('Control+a');
  await page.keyboard.insertText(
    'export function afterFailure(failed) {\n  if (failed.attempt >= 8) return giveUp();\n  return retryAfter(Math.min(8000, 500 * 2 ** failed.attempt) * failed.random);\n}',
  );
  await page.getByText('All 3 pass.').waitFor();
}

test('once the offline notice shows, a rule can be written and run offline', async ({ page, host }) => {
  await page.goto(host.url);
  await page.getByText(OFFLINE_NOTICE).waitFor();
  host.isDown = true;
  await page.evaluate(() => {
    location.hash = '#/learn/01-work-queues?step=rule';
  });
  await writeRule(page);
  await page.reload();
  await page.getByText('All 3 pass.').waitFor();
  await page.goto(`${host.url}#/play?s=kill-the-leader`);
  await waitForPlayground(page);
});

test('after a hard reload, the offline notice waits until the service worker controls the page', async ({
  page,
  host,
}) => {
  await page.goto(host.url);
  await page.getByText(OFFLINE_NOTICE).waitFor();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Page.reload', { ignoreCache: true });
  await page.getByText(OFFLINE_NOTICE).waitFor();
  expect(await page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true);
});

test('if storage is full, the page reports that it can’t be cached, and files still load', async ({ page, host }) => {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Storage.overrideQuotaForOrigin', { origin: new URL(host.url).origin, quotaSize: 500_000 });
  await page.goto(host.url);
  await page.getByText('Everything is loaded, but this browser could not keep it for use offline.').waitFor();
  expect(await page.evaluate(() => caches.keys())).toEqual([]);
  await page.goto(`${host.url}#/learn/01-work-queues?step=rule`);
  await page.reload();
  await writeRule(page);

  // Once there is space again, the next visit caches the page.
  await devtools.send('Storage.overrideQuotaForOrigin', { origin: new URL(host.url).origin });
  await page.goto(host.url);
  await page.getByText(OFFLINE_NOTICE).waitFor();

  // The service worker passes on an uncached file even if it can't cache it.
  await devtools.send('Storage.overrideQuotaForOrigin', { origin: new URL(host.url).origin, quotaSize: 1 });
  const fetched = await page.evaluate(() => fetch('licenses.md').then(({ ok }) => ok, String));
  expect(fetched).toBe(true);
});

test('an open tab survives a deployment, and loads the new version on request', async ({ page, host }) => {
  await page.goto(host.url);
  await page.getByText(OFFLINE_NOTICE).waitFor();

  // Simulate a deployment that has changed all asset names.
  rmSync(join(host.folder, 'assets'), { recursive: true });
  await page.goto(`${host.url}#/play?s=kill-the-leader`);
  await page.reload();
  await waitForPlayground(page);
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

/** Publishes the build with texts replaced. As in a real build, every script gets a new name, and the worker a new version. */
function deploy(host: Host, version: string, replacements: readonly (readonly [RegExp, string])[] = []): void {
  const built = inject('pageFolder');
  const rename = (text: string) => text.replace(/(-[\w-]{8})\.js\b/g, `$1${version}.js`);
  rmSync(join(host.folder, 'assets'), { recursive: true });
  cpSync(join(built, 'assets'), join(host.folder, 'assets'), {
    recursive: true,
    filter: (file) => !file.endsWith('.js'),
  });
  const scripts = readdirSync(join(built, 'assets')).filter((name) => name.endsWith('.js'));
  for (const file of ['index.html', 'offline.js', ...scripts.map((name) => `assets/${name}`)]) {
    let text = rename(readFileSync(join(built, file), 'utf8')).replace("const VERSION = '", `$&${version}`);
    for (const [from, to] of replacements) text = text.replace(from, to);
    // Renaming has changed an inline script, so its hash no longer matches.
    writeFileSync(
      join(host.folder, rename(file)),
      text.replace(/<meta http-equiv="Content-Security-Policy"[^>]*>/, ''),
    );
  }
}

/** Caches an older build, which has neither the route `reading` nor the scenario `kill-the-leader`, and leaves it. */
async function visitOlderBuild(page: Page, host: Host): Promise<void> {
  deploy(host, 'old', [
    [/case`reading`/g, 'case`older`'],
    [/kill-the-leader/g, 'older-scenario'],
  ]);
  await page.goto(host.url);
  await page.getByText(OFFLINE_NOTICE).waitFor();
  await page.goto('about:blank');
}

function countLoads(page: Page): () => number {
  let loads = 0;
  page.on('request', (request) => request.isNavigationRequest() && loads++);
  return () => loads;
}

const NOT_FOUND = 'This page does not exist.';

test('a link that is newer than the cached version loads the new one, and leaves other tabs alone', async ({
  page,
  host,
}) => {
  await visitOlderBuild(page, host);
  const other = await page.context().newPage();
  await other.goto(`${host.url}#/play?s=naive`);
  await waitForPlayground(other);
  const getOtherLoads = countLoads(other);
  deploy(host, 'new');
  await page.goto(`${host.url}#/play?s=kill-the-leader`);
  await waitForPlayground(page);
  expect(page.url()).toContain('s=kill-the-leader');
  expect(getOtherLoads()).toBe(0);

  await page.goto('about:blank');
  const getLoads = countLoads(page);
  await page.goto(`${host.url}#/nowhere`);
  await page.getByText(NOT_FOUND).waitFor();
  expect(getLoads()).toBe(1);
});

test('a newer link is refused offline, and a page in use only offers the new version', async ({ page, host }) => {
  await visitOlderBuild(page, host);
  deploy(host, 'new');
  host.isDown = true;
  const getLoads = countLoads(page);
  await page.goto(`${host.url}#/reading`);
  await page.getByText(NOT_FOUND).waitFor();
  await page.getByRole('link', { name: 'See the workshops' }).click();
  host.isDown = false;
  await page.goBack();
  await page.getByText('The link may need it.').waitFor();
  expect(getLoads()).toBe(1);
  await button(page, 'Reload').click();
  await expect.poll(() => page.title()).toContain('Further reading');
});

test('a new version that can’t be installed reloads the page only once', async ({ page, host }) => {
  await visitOlderBuild(page, host);
  deploy(host, 'new', [[/const FILES = \[/, '$&"missing.txt",']]);
  const getLoads = countLoads(page);
  await page.goto(`${host.url}#/reading`);
  await page.getByText('The link may need it.').waitFor();
  await page.getByText(NOT_FOUND).waitFor();
  expect(getLoads()).toBe(2);
});

test('only the page’s own URL gets the page', async ({ page, host }) => {
  await page.goto(host.url);
  await page.getByText(OFFLINE_NOTICE).waitFor();
  for (const path of ['blog/', 's/naive/']) {
    mkdirSync(join(host.folder, path), { recursive: true });
    writeFileSync(join(host.folder, path, 'index.html'), `Served at ${path}`);
  }
  for (const [path, text] of [
    ['licenses.md', '# Licenses'],
    ['favicon.svg', '<svg'],
    ['blog/', 'Served at blog/'],
    ['s/naive/', 'Served at s/naive/'],
    ['docs/nothing', 'No such file.'],
  ] as const) {
    const response = await page.goto(host.url + path);
    expect((await response!.text()).slice(0, text.length), path).toBe(text);
  }
});

test('a cache that is missing is filled again', async ({ page, host }) => {
  await page.goto(host.url);
  await page.getByText(OFFLINE_NOTICE).waitFor();
  await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
  await page.reload();
  await page.getByText(OFFLINE_NOTICE).waitFor();
  host.isDown = true;
  await page.goto(`${host.url}index.html?from=chat#/trainers`);
  await page.getByRole('heading', { name: 'For trainers' }).waitFor();
  await page.getByText('tailscale funnel 4321').waitFor();
});

test('a copy below another one has its own cache, and each removes only its own old files', async ({ page, host }) => {
  cpSync(inject('pageFolder'), join(host.folder, 'b'), { recursive: true });
  await page.goto(`${host.url}licenses.md`);
  // Up to 1.2.0, a cache was named after the version alone, so copies of the same version shared one.
  await page.evaluate(async () => {
    for (const [name, folders] of [
      ['lockstep own', ['/']],
      ['lockstep shared', ['/', '/b/', '/c/']],
      ['lockstep other', ['/c/']],
      ['lockstep previous', ['/']],
    ] as const)
      for (const folder of folders)
        for (const file of ['index.html', 'assets/old.js'])
          await (await caches.open(name)).put(folder + file, new Response(''));
  });
  for (const url of [host.url, `${host.url}b/`]) {
    await page.goto(url);
    await page.getByText(OFFLINE_NOTICE).waitFor();
    expect(await page.evaluate(() => navigator.serviceWorker.controller?.scriptURL)).toBe(`${url}offline.js`);
  }
  const cachedPages = await page.evaluate(async () => {
    const listPages = async (name: string) =>
      (await (await caches.open(name)).keys()).flatMap(({ url }) => /(\/\w)?\/index\.html$/.exec(url)?.[0] ?? []);
    return Promise.all(
      (await caches.keys()).map(async (name) => [/^lockstep (.*)/.exec(name)?.[1], await listPages(name)]),
    );
  });
  expect(cachedPages).toEqual([
    ['shared', ['/b/index.html', '/c/index.html']],
    ['other', ['/c/index.html']],
    ['previous', ['/index.html']],
    // The worker of an older copy deletes every cache whose name begins with “lockstep ”.
    [undefined, ['/index.html']],
    [undefined, ['/b/index.html']],
  ]);

  host.isDown = true;
  for (const url of [host.url, `${host.url}b/`]) {
    await page.goto(url);
    await page.getByText(OFFLINE_NOTICE).waitFor();
  }
});

test('a workshop’s last page works offline, and prints only itself, with its code wrapped', async ({ page, host }) => {
  await page.goto(host.url);
  await page.getByText(OFFLINE_NOTICE).waitFor();
  host.isDown = true;
  await page.goto(`${host.url}#/learn/06-shared-state?step=recap`);
  await page.reload();
  await button(page, '.NET on Azure').click();
  await page.emulateMedia({ media: 'print' });
  await page.setViewportSize({ width: 500, height: 800 });
  const blocks = page.locator('pre:visible');
  await blocks.getByText('OutboxEntry').waitFor();
  expect(await blocks.evaluateAll((all) => all.filter((block) => block.scrollWidth > block.clientWidth).length)).toBe(
    0,
  );
  expect(await page.locator('button:visible').count()).toBe(0);
});

test('offline, the search finds a failure’s page, with its picture and its code', async ({ page, host }) => {
  await page.goto(host.url);
  await page.getByText(OFFLINE_NOTICE).waitFor();
  host.isDown = true;
  await page.goto(`${host.url}#/failures?q=MessageLockLost`);
  await page.reload();
  await page.getByRole('link', { name: 'Visibility timeout shorter than the job' }).click();
  await page.locator('svg[data-preset="visibility-too-short"]').waitFor();
  await page.getByText('Show the code').first().click();
  await button(page, '.NET on Azure').click();
  await page.getByText('MaxAutoLockRenewalDuration').first().waitFor();
});
