import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inject } from 'vitest';
import {
  button,
  expect,
  LAPTOP,
  newDevice,
  test as visit,
  waitForPlayer,
  waitUntilPlayable,
} from '../../support/journey.ts';

const ROOT = join(import.meta.dirname, '../../..');
const SAMPLES = join(ROOT, 'tests/cases/own');

/** Script that starts the command with the page built for the journeys. */
const START_SCRIPT = `import { bundleAndRun } from './scripts/bundle.mjs';
await bundleAndRun('src/cli/live/watch.ts', { pageFolder: ${JSON.stringify(inject('pageFolder'))}, commandPrefix: 'watch' });`;

const test = visit.extend('watch', async ({ browser }, { onCleanup }) => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-watched-'));
  copyFileSync(join(SAMPLES, 'csharp-naive.jsonl'), join(folder, 'Naive.jsonl'));
  const args = ['--input-type=module', '-e', START_SCRIPT, 'watch', folder, '--port', '0', '--keep-names'];
  const command = spawn(process.execPath, args, { cwd: ROOT, stdio: ['ignore', 'pipe', 'inherit'] });
  let said = '';
  command.stdout.on('data', (text) => {
    said += text;
  });
  await expect.poll(() => said).toContain('http://');
  const context = await newDevice(browser, LAPTOP);
  const page = await context.newPage();
  onCleanup(async () => {
    await context.close();
    command.kill();
    rmSync(folder, { recursive: true, force: true });
  });
  await page.goto(/http:\S+/.exec(said)![0]);
  return { command, folder, page, said: () => said };
});

/** The log of one test run, including the recorder's final line. */
function createLog(jobs: number): string {
  const at = (ms: number) => new Date(Date.UTC(2026, 10, 17, 9, 0, 0, ms)).toISOString();
  const events = Array.from({ length: jobs }, (_, job) => [
    { at: at(job * 100), event: 'arrived', job: `IMG-${job}` },
    { at: at(job * 100 + 10), event: 'started', job: `IMG-${job}`, worker: 'Worker-1' },
    { at: at(job * 100 + 90), event: 'done', job: `IMG-${job}`, worker: 'Worker-1' },
  ]);
  return [...events.flat(), { at: at(jobs * 100), event: 'over' }].map((one) => `${JSON.stringify(one)}\n`).join('');
}

test('the page plays the latest log in a folder, then each new one, and asks about an ambiguous log', async ({
  watch: { command, folder, page, said },
}) => {
  await button(page, 'Pause').waitFor();
  await button(page, 'Scenario: Naive.jsonl').waitFor();

  writeFileSync(join(folder, 'notes.txt'), 'Buy milk.');
  writeFileSync(join(folder, 'Better.jsonl'), createLog(7));
  await button(page, 'Scenario: Better.jsonl').waitFor();
  await page.getByText(/of 7\sdone/).waitFor();
  expect(said()).toContain('Better.jsonl: 7 jobs: 7 done.');

  copyFileSync(join(SAMPLES, 'wrong/day-or-month.csv'), join(folder, 'export.csv'));
  const card = page.getByRole('dialog', { name: 'Is this right?' });
  await card.getByText('does "3/4/2026 10:00" begin with the day').waitFor();
  await expect.poll(said).toContain('notes.txt: This isn’t a log');

  // The replay would lack the jobs that were discarded before they started.
  await page.keyboard.press('Escape');
  copyFileSync(join(ROOT, 'tests/cli/logs/unknown-task.log'), join(folder, 'celery.log'));
  await button(page, 'Replay 8 of 12 jobs').waitFor();

  // This log is too large for a link.
  await page.keyboard.press('Escape');
  writeFileSync(join(folder, 'Long.jsonl'), createLog(9_000));
  await button(page, 'Scenario: Long.jsonl').waitFor();

  rmSync(folder, { recursive: true });
  await expect.poll(said).toContain('is gone');
  command.kill('SIGINT');
  await once(command, 'exit');
});

visit('a static site does not request logs', async ({ open }) => {
  const { page } = await open('#/play?s=naive');
  await waitUntilPlayable(page);
  await waitForPlayer(page);
  const requested = await page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name));
  expect(requested.length).toBeGreaterThan(5);
  expect(requested.filter((name) => /watch/i.test(name))).toEqual([]);
});
