import { readFileSync, writeFileSync } from 'node:fs';
import { RUN_PATH, type RunRequest } from '#runs/grader/programs/servedFile.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import {
  button,
  expect,
  findAccessibilityViolations,
  LAPTOP,
  newDevice,
  node,
  pickTool,
  pressProcess,
  test as visit,
  waitForIdle,
} from '../../support/journey.ts';
import { serveFile } from '../../support/servedFile.ts';

const { starter } = findProgram('worker')!;

const test = visit.extend('served', async ({ browser }, { onCleanup }) => {
  const { command, file, url } = await serveFile(`\nlet = = 1;\n${starter}`);
  const context = await newDevice(browser, { ...LAPTOP, reducedMotion: 'reduce' });
  onCleanup(() => context.close());
  const page = await context.newPage();
  await page.goto(url);
  return { command, file, page };
});

test('a learner saves a file, kills its worker in the tab, and shares the run', async ({ served }) => {
  const { command, file, page } = served;
  const requests: RunRequest[] = [];
  page.on('request', (request) => request.url().endsWith(RUN_PATH) && requests.push(request.postDataJSON()));
  await page.getByRole('alert').getByText('mine.ts, line 2').waitFor();
  await page.locator('.cm-line:has-text("let = =") + :not(.cm-line)').waitFor();

  writeFileSync(file, starter);
  await page.getByRole('region', { name: 'What happened' }).locator('[data-status="failed"]').waitFor();
  expect(await findAccessibilityViolations(page)).toEqual([]);
  await pickTool(page, 'Kill');
  await pressProcess(page, 'worker-3');
  await page.getByText(/^Worker 3 was killed in line \d/).waitFor();
  expect(Object.keys(requests.at(-1)!)).toEqual(['version', 'level', 'seed', 'actions']);
  await Promise.all([page.waitForResponse(`**${RUN_PATH}`), button(page, 'Undo').click()]);
  expect(requests.at(-1)!.actions).toHaveLength(requests.at(-2)!.actions!.length - 1);

  await button(page, 'Hint').click();
  await button(page, 'Show a solution').click();
  await button(page, 'Copy the code').press('Escape');
  expect(readFileSync(file, 'utf8')).toBe(starter);

  await button(page, 'Share').click();
  const link = new URL(await page.getByLabel('no recording').inputValue());
  expect(link.origin).toBe('https://example.com');
  const requestCount = requests.length;
  await page.goto(new URL(link.hash, page.url()).href);
  await button(page, 'Run this code').click();
  await node(page, 'worker-1').waitFor();
  expect(requests).toHaveLength(requestCount);
  await waitForIdle(page);
  expect(await page.evaluate(() => Object.keys(localStorage).join())).not.toContain('lockstep.build');

  await page.goBack();
  await button(page, 'Waiting for a save').waitFor();
  command.kill();
  await page.getByRole('alert').getByText('The command has stopped.').waitFor();
});
