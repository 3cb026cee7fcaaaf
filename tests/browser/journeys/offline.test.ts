import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright';
import { inject } from 'vitest';
import { button, expect, expectAbsent, reloadWhenIdle, waitForPlayer } from '../../support/journey.ts';
import { ONE_INCIDENT, playOneIncident } from '../../support/shiftPage.ts';
import { type Host, OFFLINE_NOTICE, test } from '../../support/staticHost.ts';
import { clickThrough } from '../../support/tourPage.ts';
import { writeRule } from '../../support/writeRule.ts';

/** Every phone in a room downloads this over the same Wi-Fi. */
const MAX_CACHE_BYTES = 4_400_000;

/** From a page of text, because the front page would keep playing meanwhile. */
async function cacheAndDisconnect(page: Page, host: Host): Promise<void> {
  await page.goto(`${host.url}#/limits`);
  await page.getByText(OFFLINE_NOTICE).waitFor();
  host.isDown = true;
}

test('the gzipped offline cache stays within its budget', () => {
  const readBuilt = (path: string) => readFileSync(join(inject('pageFolder'), path));
  const files: string[] = JSON.parse(/^const FILES = (.*);$/m.exec(readBuilt('offline.js').toString())![1]!);
  const sizes = files.map((path) => ({ path, bytes: gzipSync(readBuilt(path)).length }));
  const largest = sizes.toSorted((a, b) => b.bytes - a.bytes).slice(0, 20);
  const totalBytes = sizes.reduce((sum, { bytes }) => sum + bytes, 0);
  expect(totalBytes, largest.map(({ path, bytes }) => `${bytes} ${path}`).join('\n')).toBeLessThanOrEqual(
    MAX_CACHE_BYTES,
  );
});

test('once the offline notice shows, a rule can be written and run offline', async ({ page, host }) => {
  await page.goto(host.url);
  await page.getByText(OFFLINE_NOTICE).waitFor();
  host.isDown = true;
  await page.evaluate(() => {
    location.hash = '#/learn/01-work-queues?step=rule';
  });
  await writeRule(page);
  await reloadWhenIdle(page);
  await page.getByText('All 4 pass.').waitFor();
  await page.goto(`${host.url}#/play?s=kill-the-leader`);
  await waitForPlayer(page);
});

test('a log gets its report offline', async ({ page, host }) => {
  await cacheAndDisconnect(page, host);
  await page.goto(`${host.url}#/import`);
  await reloadWhenIdle(page);
  await page.locator('input[type="file"]').setInputFiles('tests/cli/logs/unknown-task.log');
  await page.getByRole('table', { name: 'Jobs by class' }).waitFor();
});

test('a tour works offline', async ({ page, host }) => {
  await cacheAndDisconnect(page, host);
  await page.goto(`${host.url}#/tour/queues`);
  await reloadWhenIdle(page);
  await clickThrough(page);
});

test('a workshop’s last page works offline, and saves a file that prints with its code wrapped', async ({
  page,
  host,
}) => {
  await cacheAndDisconnect(page, host);
  await page.goto(`${host.url}#/learn/06-shared-state?step=recap`);
  await reloadWhenIdle(page);
  await button(page, 'Save my take-home').click();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, '.NET on Azure').click()]);
  await page.goto('about:blank');
  await page.setContent(readFileSync(await download.path(), 'utf8'));
  await page.emulateMedia({ media: 'print' });
  await page.setViewportSize({ width: 500, height: 800 });
  const blocks = page.locator('pre:visible');
  await blocks.getByText('OutboxEntry').waitFor();
  expect(await blocks.evaluateAll((all) => all.filter((block) => block.scrollWidth > block.clientWidth).length)).toBe(
    0,
  );
  expect(await page.locator('button, script').count()).toBe(0);
});

test('offline, the search leads to a failure’s page, and Workshop 4 to the lab and its script', async ({
  page,
  host,
}) => {
  await cacheAndDisconnect(page, host);
  await page.goto(`${host.url}#/failures?q=MessageLockLost`);
  await reloadWhenIdle(page);
  await page.getByRole('link', { name: 'Visibility timeout too short for the job' }).click();
  await page.locator('svg[data-preset="visibility-too-short"]').waitFor();
  await page.getByText('Show the code').first().click();
  await button(page, '.NET on Azure').click();
  await page.getByText('MaxAutoLockRenewalDuration').first().waitFor();

  await page.goto(`${host.url}#/learn/04-consensus?step=recap`);
  await page.getByRole('link', { name: 'Do it to a real etcd' }).click();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Download etcd-lab').click()]);
  expect(download.suggestedFilename()).toBe('etcd-lab.sh');
  expect(readFileSync(await download.path(), 'utf8')).toBe(readFileSync('src/page/app/pages/lab/etcd-lab.sh', 'utf8'));

  const surprise = page.getByText('The write that timed out is there after all.');
  await expectAbsent(surprise.filter({ visible: true }));
  await page.getByText('Show what happens, and why').click();
  await surprise.waitFor();
});

test('a shift works offline', async ({ page, host }) => {
  await cacheAndDisconnect(page, host);
  await page.goto(host.url + ONE_INCIDENT);
  await reloadWhenIdle(page);
  await playOneIncident(page);
});
