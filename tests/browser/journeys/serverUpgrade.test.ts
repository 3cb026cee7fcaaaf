import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { onTestFinished } from 'vitest';
import { readBuildId } from '#cli/live/staticFiles.ts';
import { expect } from '../../support/journey.ts';
import { killLiveServer, startTestLiveServer } from '../../support/liveServer.ts';
import { type Host, OFFLINE_NOTICE, test } from '../../support/staticHost.ts';

const NEW_BUILD_ID = '0123456789ab';

/** Makes a copy of the site another build. */
function changeBuildId(folder: string): void {
  const buildId = readBuildId(folder)!;
  for (const file of [join(folder, 'index.html'), join(folder, 'offline.js')])
    writeFileSync(file, readFileSync(file, 'utf8').replace(buildId, NEW_BUILD_ID));
}

const waitForNewBuild = (page: Page) => page.locator(`meta[content="${NEW_BUILD_ID}"]`).waitFor({ state: 'attached' });

/** Caches the site, and leaves a newer service worker waiting. */
async function downloadNewBuild(page: Page, host: Host): Promise<void> {
  await page.goto(`${host.url}#/limits`);
  await page.getByText(OFFLINE_NOTICE).waitFor();
  changeBuildId(host.folder);
  await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
  await page.getByText('There is a new version of this page.').waitFor();
}

test('a phone gets the build of an upgraded server, and keeps a half-typed name', async ({ page, host }) => {
  const options = { pageFolder: host.folder };
  let { server, port } = await startTestLiveServer(options);
  onTestFinished(() => killLiveServer(server));
  await page.clock.install();
  await page.goto(`http://127.0.0.1:${port}/`);
  await page.getByLabel('Your name').fill('Ad');
  await page.clock.fastForward(2_000);
  await killLiveServer(server);
  changeBuildId(host.folder);
  ({ server } = await startTestLiveServer(options, port));
  await waitForNewBuild(page);
  expect(await page.getByLabel('Your name').inputValue()).toBe('Ad');
});

test('a reload activates a downloaded version, even offline', async ({ page, host }) => {
  await downloadNewBuild(page, host);
  host.isDown = true;
  await page.reload({ waitUntil: 'commit' });
  await waitForNewBuild(page);
});

test('without a host, a reload waits for a busy old worker, and sends it no late request', async ({ page, host }) => {
  await downloadNewBuild(page, host);
  const other = await page.context().newPage();
  await other.goto(`${host.url}favicon.svg`);
  host.stalled = /stalled/;
  host.unavailable = /./;
  await other.evaluate(() => void fetch('assets/stalled.js'));

  const requestsAfterLoad: string[] = [];
  page.once('load', () => page.on('request', (request) => requestsAfterLoad.push(request.url())));
  // The page asks the host once the activation is overdue.
  const hostCheck = page.waitForResponse((response) => response.status() === 503);
  await page.reload({ waitUntil: 'commit' });
  await hostCheck;
  expect.soft(requestsAfterLoad).toEqual([host.url]);

  host.endStall();
  await waitForNewBuild(page);
});
