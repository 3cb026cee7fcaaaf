import { readFile } from 'node:fs/promises';
import type { Locator, Page } from 'playwright';
import { extractLinkFromPng } from '#page/features/share/pictureLink.ts';
import {
  button,
  chooseFromMenu,
  expect,
  findAccessibilityViolations,
  getHorizontalOverflow,
  goTo,
  LAPTOP,
  PHONE,
  pause,
  test,
  waitForIdle,
} from '../../support/journey.ts';
import { findMarkers, MARKED_CSV } from '../../support/markedLogs.ts';
import { runCli } from '../../support/runCli.ts';

const getReport = (page: Page) => page.getByRole('dialog', { name: 'What your log shows' });

async function paste(page: Page, text: string): Promise<void> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
  await page.keyboard.press('ControlOrMeta+V');
}

async function download(page: Page, control: Locator): Promise<readonly [name: string, content: Buffer]> {
  const [file] = await Promise.all([page.waitForEvent('download'), control.click()]);
  return [file.suggestedFilename(), await readFile(await file.path())];
}

async function unpack(link: string): Promise<string> {
  const { status, stdout, stderr } = await runCli(['open', link]);
  expect(status, stderr).toBe(0);
  return stdout;
}

test('a log is pasted on the import page, but not while the user types in a field', async ({ open }) => {
  const { page } = await open('#/import', LAPTOP);
  await page.getByRole('searchbox').focus();
  await paste(page, 'a,b\n1,2');
  expect(await page.getByRole('searchbox').inputValue()).toContain('a,b');
  await page.getByRole('searchbox').clear();
  await page.getByRole('heading', { name: 'Import a log' }).click();
  await paste(page, MARKED_CSV);
  await getReport(page)
    .getByText(/^30 jobs/)
    .waitFor();
  await paste(page, 'Buy milk.\nCall the bank.');
  await getReport(page)
    .getByRole('alert')
    .getByText(/isn’t a log/)
    .waitFor();
  await getReport(page)
    .getByText(/^30 jobs/)
    .waitFor();
});

test('a phone has a field for a log, whether its keyboard pastes or types it', async ({ open }) => {
  const { page } = await open('#/import', PHONE);
  const field = page.getByLabel('Paste a log');
  await field.tap();
  await paste(page, MARKED_CSV);
  await getReport(page).getByRole('button', { name: 'Close' }).tap();
  await field.fill(MARKED_CSV);
  expect([await findAccessibilityViolations(page), await getHorizontalOverflow(page)]).toEqual([[], 0]);
  await button(page, 'Read this log').tap();
  await getReport(page).waitFor();
});

test.for([false, true])('what is sent or stored has names only on request: %s', async (keepNames, { open }) => {
  const { page } = await open('#/import', LAPTOP);
  const log = { name: 'plantedfile.csv', mimeType: 'text/csv', buffer: Buffer.from(MARKED_CSV) };
  await page.locator('input[type=file]').first().setInputFiles(log);
  await page.getByText('Options', { exact: true }).click();
  if (keepNames) await page.getByRole('switch', { name: /Keep the names/ }).click();
  await button(page, 'Replay').click();
  await pause(page);
  const address = await unpack(page.url());

  await button(page, 'Share').click();
  const [fileName, file] = await download(page, button(page, 'Download scenario'));
  const save = page.getByRole('region', { name: 'Picture' }).getByRole('button', { name: 'Save', exact: true });
  const [pictureName, picture] = await download(page, save);
  // Pictures and clips draw what the stage shows.
  const shown = await page.evaluate(() => document.title + document.body.outerHTML);
  await page.keyboard.press('Escape');

  await chooseFromMenu(page, /^Tell the story/);
  await page.getByLabel('Headline', { exact: true }).fill('Our incident');
  await button(page, 'Add a step at').click();
  await page.keyboard.type('It began here.');
  await waitForIdle(page);
  const storyLink = new URL(page.url()).hash;
  const { page: reader } = await open(storyLink, PHONE);
  await button(reader, '(Watch it happen|Skip the bet)').click();
  await reader.getByText('It began here.').first().waitFor();
  const stored = await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state]));
  expect(stored).toContain('arrivals');

  await goTo(page, '#/workshops');
  const [, work] = await download(page, button(page, 'Download my work'));
  const exits = {
    address,
    file: fileName + file,
    picture: pictureName + (await unpack(extractLinkFromPng(picture)!)),
    shown,
    story: await unpack(storyLink),
    stored,
    work: String(work),
  };
  for (const [exit, text] of Object.entries(exits)) expect(findMarkers(text).length > 0, exit).toBe(keepNames);
});
