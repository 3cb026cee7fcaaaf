import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  expect,
  findAccessibilityViolations,
  getHorizontalOverflow,
  PHONE,
  waitForPlayer,
} from '../../support/journey.ts';
import { OFFLINE_NOTICE, test } from '../../support/staticHost.ts';

const PATH = 'failures/streams/hot-partition';
const HEADING = { name: 'Hot partition', level: 1 };

test('without JavaScript, the start page leads to a failure and its code, in the device’s theme', async ({ open }) => {
  const { page } = await open('', { ...PHONE, javaScriptEnabled: false, colorScheme: 'dark' });
  await page.locator('noscript a').click();
  await page.getByRole('link', { name: HEADING.name, exact: true }).click();
  await page.getByText('The code for .NET on AWS').first().click();
  await page.locator('details[open] pre').first().waitFor();
  expect(await page.evaluate(() => getComputedStyle(document.documentElement).colorScheme)).toBe('dark');
  expect(await getHorizontalOverflow(page)).toBe(0);
});

test('the service worker leaves a static page to the host, and opens it in the app when offline', async ({
  page,
  host,
}) => {
  await page.goto(host.url);
  await page.getByText(OFFLINE_NOTICE).waitFor();
  await page.goto(`${host.url}${PATH}/`);
  expect(page.url()).toBe(`${host.url}${PATH}/`);
  expect(await findAccessibilityViolations(page)).toEqual([]);
  expect(await page.evaluate(() => caches.match('index.html').then(Boolean))).toBe(false);
  await page.getByRole('link', { name: 'See it happen' }).click();
  await waitForPlayer(page);

  host.isDown = true;
  await page.goto(`${host.url}${PATH}/`);
  await page.getByRole('heading', HEADING).waitFor();
  expect(page.url()).toBe(`${host.url}#/${PATH}`);
});

/** Like the worker of 1.2.0, it answers every navigation with the cached app. */
const LEGACY_WORKER = `
  oninstall = (event) => event.waitUntil(caches.open('lockstep old').then((cache) => cache.put('index.html', new Response('The app'))));
  onfetch = (event) => event.request.mode === 'navigate' && event.respondWith(caches.match('index.html'));`;

test('a static page appears even if the service worker of 1.2.0 is installed', async ({ page, host }) => {
  const workerFile = join(host.folder, 'offline.js');
  const currentWorker = readFileSync(workerFile);
  writeFileSync(workerFile, LEGACY_WORKER);
  await page.goto(`${host.url}licenses.md`);
  await page.evaluate(() => navigator.serviceWorker.register('offline.js').then(() => navigator.serviceWorker.ready));
  writeFileSync(workerFile, currentWorker);
  await page.goto(`${host.url}${PATH}/`);
  await page.getByRole('heading', HEADING).waitFor();
});
