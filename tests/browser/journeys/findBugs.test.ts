import { readFileSync, writeFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { onTestFinished } from 'vitest';
import { getTestsKey } from '#page/state/ownTests.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import {
  button,
  expect,
  expectInView,
  findAccessibilityViolations,
  LAPTOP,
  newDevice,
  PHONE,
  reloadWhenIdle,
  test,
} from '../../support/journey.ts';
import { serveProgram } from '../../support/servedFile.ts';

const WRONG = readFileSync('tests/programs/cases/raft/wrong-commits-at-once.js', 'utf8');
const { solution } = findProgram('raft')!.levels.at(-1)!;
const FREE_PLAY = '#/build/raft?level=free-play';
const DEVICE = { ...LAPTOP, reducedMotion: 'reduce' } as const;

const steps = (page: Page) => page.getByRole('list', { name: 'What leads to it' });
const failure = (page: Page) => page.getByRole('region', { name: 'What happened' }).locator('[data-status="failed"]');
const waitForPass = (page: Page) => page.locator('[aria-label="Found run"][data-status="passed"]').waitFor();

async function type(page: Page, code: string): Promise<void> {
  await page.getByRole('textbox', { name: 'Your program' }).press('ControlOrMeta+a');
  await page.keyboard.insertText(code);
}

async function findBug(page: Page): Promise<void> {
  await button(page, 'Find bugs').press('Enter');
  await steps(page).waitFor();
  await failure(page).waitFor();
}

test('a learner finds a bug, and someone who opens its link makes the run pass', async ({ open }) => {
  const { page } = await open(FREE_PLAY, DEVICE);
  await type(page, WRONG);
  await findBug(page);
  expect(await page.locator(':focus').innerText()).toBe('Find bugs');
  expect(await findAccessibilityViolations(page)).toEqual([]);
  const shown = await steps(page).innerText();
  await reloadWhenIdle(page);
  await expect.poll(() => steps(page).innerText()).toBe(shown);
  await button(page, 'Your tests \\(1\\)').waitFor();
  await button(page, 'Share').click();
  const link = new URL(await page.getByRole('dialog').getByRole('textbox').first().inputValue());
  await page.close();

  const { page: phone } = await open(link.hash, PHONE);
  const sentence = (await failure(phone).innerText()).split('.')[0]!;
  await expectInView(phone.getByRole('region', { name: 'Found run' }).getByText(sentence));
  await phone.locator('[data-more-below] button[aria-hidden]').tap();
  await expect.poll(() => phone.locator('[data-mode]').evaluate((root) => root.scrollTop)).toBeGreaterThan(100);
  await phone.close();

  const { page: other } = await open(link.hash, DEVICE);
  await failure(other).waitFor();
  expect(await steps(other).innerText()).toBe(shown);
  await button(other, 'Run this code').click();
  await type(other, solution);
  await other.keyboard.press('Control+Enter');
  await waitForPass(other);
  expect(await other.evaluate((key) => localStorage.getItem(key), getTestsKey('raft'))).toBeNull();
});

test('a served file is searched, and its next save is tested with the found run', async ({ browser }) => {
  const { file, url } = await serveProgram('raft', WRONG);
  const device = await newDevice(browser, DEVICE);
  onTestFinished(() => device.close());
  const page = await device.newPage();
  await page.goto(`${url}/${FREE_PLAY}`);
  await findBug(page);
  writeFileSync(file, solution);
  await waitForPass(page);
});
