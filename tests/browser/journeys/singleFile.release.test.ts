import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { BrowserContext, Page } from 'playwright';
import { inject } from 'vitest';
import { worldIndex } from '#worlds/registry/worldIndex.ts';
import { ONE_FILE, oneFile, withOneFile } from '../../../scripts/packaging/oneFile.ts';
import {
  button,
  expect,
  expectAbsent,
  getPositionMicros,
  test as journey,
  LAPTOP,
  newDevice,
  openDetails,
  primaryButton,
  waitForPlayer,
  waitUntilPlayable,
} from '../../support/journey.ts';
import { ONE_INCIDENT, playOneIncident } from '../../support/shiftPage.ts';
import { clickThrough, expectScreen } from '../../support/tourPage.ts';

const SITE = 'https://example.org/lockstep/';

type Disk = {
  /** Opens the file from the disk, at a fragment. */
  readonly open: (fragment?: string) => Promise<Page>;
  readonly folder: string;
  readonly context: BrowserContext;
};

/**
 * Adds the single-file build, as downloaded from a site while `naive` is open. Any request beyond the file fails the
 * test.
 */
const test = journey.extend('disk', { scope: 'file' }, async ({ browser }, { onCleanup }): Promise<Disk> => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-disk-'));
  const file = join(folder, ONE_FILE);
  const html = await oneFile(inject('pageFolder'), SITE);

  const site = await newDevice(browser, LAPTOP);
  const page = await site.newPage();
  const index = readFileSync(join(inject('pageFolder'), 'index.html'), 'utf8');
  await page.route(inject('pageUrl'), (route) =>
    route.fulfill({ contentType: 'text/html', body: withOneFile(index, Buffer.byteLength(html)) }),
  );
  await page.route(`**/${ONE_FILE}`, (route) => route.fulfill({ contentType: 'text/html', body: html }));
  await page.goto(`${inject('pageUrl')}#/play?s=naive`);
  await waitForPlayer(page);
  await button(page, 'Share').click();
  const download = page.waitForEvent('download');
  await button(page, `Save for offline · ${(Buffer.byteLength(html) / 1e6).toFixed(1)} MB`).click();
  await (await download).saveAs(file);
  await site.close();

  const context = await newDevice(browser, { ...LAPTOP, serviceWorkers: 'allow' });
  const faults: string[] = [];
  const fileUrl = pathToFileURL(file).href;
  context.on('request', (request) => {
    const url = request.url();
    if (!/^(data|blob):/.test(url) && url.split('#')[0] !== fileUrl) faults.push(`asked for ${url}`);
  });
  onCleanup(async () => {
    await context.close();
    rmSync(folder, { recursive: true, force: true });
    expect(faults).toEqual([]);
  });
  return {
    folder,
    context,
    async open(fragment = '') {
      const page = await context.newPage();
      // CSP violations are logged to the console too.
      page.on('console', (message) => message.type() === 'error' && faults.push(message.text()));
      page.on('pageerror', (error) => faults.push(String(error.stack)));
      await page.goto(fileUrl + fragment);
      return page;
    },
  };
});

test('the file opens the run from which it was saved, and can navigate to others', async ({ disk }) => {
  const page = await disk.open();
  await waitForPlayer(page);
  expect(page.url()).toContain('#/play?s=naive');
  await button(page, 'Share').click();
  // Shared links point to the site, for people without the file. The file doesn't offer itself for download.
  expect(await page.getByRole('dialog').getByRole('textbox').first().inputValue()).toContain(`${SITE}#/play?s=naive`);
  await expectAbsent(button(page, 'Save for offline'));
  await page.keyboard.press('Escape');
  await page.evaluate(() => {
    location.hash = '#/scenarios';
  });
  await page.locator('svg[data-preset]').first().waitFor();
  await page
    .getByRole('button', { name: /^Show all/ })
    .first()
    .click();
  await page.locator('main a[href="#/play?s=worker-dies"]').click();
  await waitForPlayer(page);
  await page.close();
});

test.for(worldIndex.map(({ world, presets }) => [world, presets.find((id) => id !== 'be-the-dispatcher')!]))(
  'a run of the world %s plays from disk, with captions',
  async ([, preset], { disk }) => {
    const page = await disk.open(`#/play?s=${preset}`);
    await waitUntilPlayable(page);
    const opened = await getPositionMicros(page);
    await button(page, 'Play').click();
    await expect.poll(() => getPositionMicros(page)).toBeGreaterThan(opened);
    // Some runs have nothing to narrate until the user acts.
    await primaryButton(page).click();
    await page.locator('[data-caption] p').waitFor();
    await page.close();
  },
);

test('a lesson runs a TypeScript rule, and “Why?” answers', async ({ disk }) => {
  const page = await disk.open('#/learn/01-work-queues?step=rule');
  await page.getByRole('textbox', { name: /^Your rule/ }).press('Control+a');
  await page.keyboard.insertText(
    'export function afterFailure(failed: Failed): Decision {\n  if (failed.attempt >= 8) return giveUp();\n  return retryAfter(Math.min(8000, 500 * 2 ** failed.attempt) * failed.random);\n}',
  );
  await page.getByText('All 4 pass.').waitFor();
  // The file doesn't contain TypeScript, so the other checks work alone.
  await page.keyboard.insertText(' giveup();');
  await page.locator('.cm-lintRange', { hasText: 'giveup' }).waitFor();
  await page.close();

  // Paused after the first loss, so that the caption stays until it is clicked.
  const other = await disk.open('#/play?s=naive&t=2500');
  await waitUntilPlayable(other);
  await button(other, 'Why\\?').click();
  await other.getByText('after the queue had deleted it').first().waitFor();
  await openDetails(other, 'Charts');
  await other.getByText('How many jobs are in the queue?').waitFor();
  await other.close();
});

test('a tour works from the disk, and Back goes to its previous screen', async ({ disk }) => {
  const page = await disk.open('#/tour/raft');
  await clickThrough(page);
  await page.goBack();
  await expectScreen(page, 'checks result');
});

test('a shift works from the disk', async ({ disk }) => {
  await playOneIncident(await disk.open(ONE_INCIDENT));
});
