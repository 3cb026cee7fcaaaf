import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { afterAll, beforeAll, inject } from 'vitest';
import { build } from '../../support/builtPage.ts';
import { button, expect, waitForPlayer } from '../../support/journey.ts';
import { type Host, OFFLINE_NOTICE, test } from '../../support/staticHost.ts';

const ROOT = join(import.meta.dirname, '../../..');
const SOURCES = [
  'src',
  'scripts',
  'public',
  'csharp',
  'examples',
  'index.html',
  'package.json',
  'tsconfig.json',
  'vite.config.ts',
];
const NOT_FOUND = 'This page does not exist.';
const FAILED = 'The new version could not be loaded.';

const checkout = mkdtempSync(join(tmpdir(), 'lockstep-older-'));
const olderBuild = join(checkout, 'dist');

// The older build differs in one source file: it lacks the route `reading`.
beforeAll(() => {
  for (const path of SOURCES) cpSync(join(ROOT, path), join(checkout, path), { recursive: true });
  symlinkSync(join(ROOT, 'node_modules'), join(checkout, 'node_modules'), 'junction');
  const routes = join(checkout, 'src/page/state/route.ts');
  writeFileSync(routes, readFileSync(routes, 'utf8').replace("case 'reading':", ''));
  build(olderBuild, checkout);
});
afterAll(() => rmSync(checkout, { recursive: true, force: true }));

function deploy(host: Host, folder = inject('pageFolder')): void {
  rmSync(host.folder, { recursive: true });
  cpSync(folder, host.folder, { recursive: true });
}

/** Caches the older build, and leaves it. */
async function visitOlderBuild(page: Page, host: Host): Promise<void> {
  deploy(host, olderBuild);
  await page.goto(`${host.url}#/limits`);
  await page.getByText(OFFLINE_NOTICE).waitFor();
  await page.goto('about:blank');
}

const readHtml = (folder: string) => readFileSync(join(folder, 'index.html'), 'utf8');
const listScripts = (folder: string) => readHtml(folder).match(/(?<=<script type="module"[^>]* src=")[^"]+/g)!;

const waitForNewBuild = (page: Page) =>
  page.locator(`script[src="${listScripts(inject('pageFolder')).at(-1)}"]`).waitFor({ state: 'attached' });

function countLoads(page: Page): () => number {
  let loads = 0;
  page.on('request', (request) => request.isNavigationRequest() && loads++);
  return () => loads;
}

test('the two builds share their first script, as two releases do', () => {
  const [older, newer] = [olderBuild, inject('pageFolder')].map(listScripts);
  expect(older![0]).toBe(newer![0]);
  expect(older!.at(-1)).not.toBe(newer!.at(-1));
});

test('cached copies of 1.4.0 and 1.5.0 take this build for a new version', () => {
  const html = readHtml(inject('pageFolder'));
  expect(html).toContain('type="module"');
  expect(html).not.toContain('./assets/rolldown-runtime-XKyaHtl9.js');
  expect(readdirSync(join(inject('pageFolder'), 'assets')).join()).not.toContain('rolldown-runtime-');
});

test('the cached version survives a deployment, and its footer offers the new one', async ({ page, host }) => {
  await visitOlderBuild(page, host);
  deploy(host);
  await page.goto(`${host.url}#/play?s=kill-the-leader`);
  await waitForPlayer(page);
  const getLoads = countLoads(page);
  await page.goto(`${host.url}#/limits`);
  await page.getByText('There is a new version of this page.').waitFor();
  expect(getLoads()).toBe(0);
  await button(page, 'Reload').click();
  await waitForNewBuild(page);
});

test.for([
  ['scenario', '#/play?s=newer', 'This link names a scenario that doesn'],
  ['workshop step', '#/learn/05-streams?step=newer', 'This workshop has no step'],
  ['failure page', '#/failures/streams/newer', 'There is no failure'],
])('a link to an unknown %s is tried in the new version', async ([, link, refusal], { page, host }) => {
  await visitOlderBuild(page, host);
  deploy(host);
  const getLoads = countLoads(page);
  await page.addInitScript('window.arrival = { link: location.hash, viewMs: history.state?.viewMs }');
  await page.goto(host.url + link);
  await waitForNewBuild(page);
  await page.getByText(refusal!).first().waitFor();
  expect(getLoads()).toBe(2);
  // The older build has opened another step meanwhile, whose run and moment must not come along.
  expect(await page.evaluate('window.arrival')).toEqual({ link });
});

test('a new route loads the new version, although another tab keeps the old worker busy', async ({ page, host }) => {
  await visitOlderBuild(page, host);
  const other = await page.context().newPage();
  await other.goto(`${host.url}#/limits`);
  await other.getByText(OFFLINE_NOTICE).waitFor();
  host.stalled = /stalled/;
  await other.evaluate(() => void fetch('assets/stalled.js').catch(() => {}));
  const getOtherLoads = countLoads(other);
  deploy(host);
  await page.goto(`${host.url}#/reading`);
  await waitForNewBuild(page);

  host.endStall();
  await page.getByText(OFFLINE_NOTICE).waitFor();
  host.isDown = true;
  await page.reload();
  await expect.poll(() => page.title()).toContain('Further reading');
  await other.goto(`${host.url}#/play?s=naive`);
  await waitForPlayer(other);
  expect(getOtherLoads()).toBe(0);
});

test('a newer link is refused offline, and a page in use only offers the new version', async ({ page, host }) => {
  await visitOlderBuild(page, host);
  deploy(host);
  host.isDown = true;
  const getLoads = countLoads(page);
  await page.goto(`${host.url}#/reading`);
  await page.getByText(NOT_FOUND).waitFor();
  await page.getByRole('link', { name: 'See the workshops' }).click();
  host.isDown = false;
  await page.goBack();
  await page.getByText('link may need').waitFor();
  expect(getLoads()).toBe(1);
  await button(page, 'Reload').click();
  await waitForNewBuild(page);
});

test('if one file answers 503, the page says so instead of reloading, and can try again', async ({ page, host }) => {
  await visitOlderBuild(page, host);
  deploy(host);
  host.unavailable = /assets\/page-.*js/;
  const getLoads = countLoads(page);
  await page.goto(`${host.url}#/reading`);
  await page.getByText(FAILED).first().waitFor();
  await page.getByText(NOT_FOUND).waitFor();
  expect(getLoads()).toBe(1);
  host.unavailable = undefined;
  await button(page, 'Reload').click();
  await waitForNewBuild(page);
});

test('a download that stalls shows its progress, and then its failure', async ({ page, host }) => {
  await visitOlderBuild(page, host);
  deploy(host);
  host.stalled = /assets\/page-.*js/;
  await page.clock.install();
  await page.goto(`${host.url}#/reading`);
  await button(page, 'Loading the new version').waitFor();
  await page.clock.fastForward(45_000);
  await page.getByText(FAILED).first().waitFor();
});
