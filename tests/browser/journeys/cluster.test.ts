import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright';
import {
  CRASHED_LABEL,
  expect,
  getPositionMicros,
  getShareLink,
  LAPTOP,
  menuItem,
  node,
  PHONE,
  processCard,
  readDetails,
  scrubTo,
  test,
  waitForIdle,
  waitForPlayer,
} from '../../support/journey.ts';

type Entry = { readonly kind: string; readonly atMicros: number; readonly address: string };

/** Runs a link with the CLI and returns its trace. */
function traceWithCli(link: string): readonly Entry[] {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-trace-'));
  const file = join(folder, 'trace.ndjson');
  const { status, stderr } = spawnSync(process.execPath, ['scripts/sim.mjs', 'run', link, '--trace', file], {
    encoding: 'utf8',
  });
  expect([status, stderr]).toEqual([0, '']);
  const entries = readFileSync(file, 'utf8').trim().split('\n');
  rmSync(folder, { recursive: true });
  return entries.map((line) => JSON.parse(line) as Entry);
}

/** Presses a key, waits for the time to change, and returns the new time. */
async function stepTo(page: Page, key: string): Promise<number> {
  const before = await getPositionMicros(page);
  await page.keyboard.press(key);
  await expect.poll(() => getPositionMicros(page)).not.toBe(before);
  await waitForIdle(page);
  return getPositionMicros(page);
}

/** The times of the notable events (elections, new leaders, commits …) from the start, in microseconds. */
async function getNotableTimes(page: Page, untilMs: number): Promise<readonly number[]> {
  await scrubTo(page, 0);
  const moments: number[] = [];
  while ((moments.at(-1) ?? 0) < untilMs * 1_000) moments.push(await stepTo(page, 'KeyN'));
  return moments;
}

test('a leader killed with K crashes at the same microsecond on another device, with the same successor', async ({
  open,
}) => {
  const { page } = await open('#/play?s=kill-the-leader-scripted&t=431', LAPTOP);
  await waitForPlayer(page);
  await page.keyboard.press('KeyK');
  await node(page, 'server-1', CRASHED_LABEL).waitFor();
  await page.keyboard.press('Space');
  await scrubTo(page, 690);
  const leader = (one: Page) => one.locator('[data-address]:has(text:text(", leads"))').getAttribute('data-address');
  const successor = await leader(page);
  const eventLog = await readDetails(page, 'Events', 'What happened?');
  const link = await getShareLink(page);
  const moments = await getNotableTimes(page, 690);
  expect(moments.filter((micros) => micros >= 431_000 && micros <= 431_100)).not.toEqual([]);

  const { page: other } = await open(link, PHONE);
  await waitForPlayer(other);
  expect(await getPositionMicros(other)).toBe(690_000);
  expect(await leader(other)).toBe(successor);
  expect(await readDetails(other, 'Events', 'What happened?')).toEqual(eventLog);

  // The CLI agrees.
  const elected = traceWithCli(link).filter(({ kind, atMicros }) => kind === 'leaderElected' && atMicros < 690_000);
  expect(elected.map(({ address }) => address).at(-1)).toBe(successor);
  expect(moments).toEqual(expect.arrayContaining(elected.map(({ atMicros }) => atMicros)));
});

test('a server’s menu cuts a link in one direction', async ({ open }) => {
  const { page } = await open('#/play?s=kill-the-leader&t=300', PHONE);
  await waitForPlayer(page);
  await node(page, 'server-1').tap();
  await processCard(page).getByRole('button', { name: 'More' }).tap();
  await menuItem(page, /^Cut the link to/).tap();
  await menuItem(page, /^To server 3/).tap();
  await menuItem(page, /^Only from server 1 to server 3/).tap();
  await expect.poll(() => page.url()).toMatch(/do=cut:.*server-1.*server-3/);
});

test('N steps forward through the notable events, and Shift+N back through the same ones', async ({ open }) => {
  const { page } = await open('#/play?s=partition-3-2', LAPTOP);
  await waitForPlayer(page);
  const there = await getNotableTimes(page, 200);
  expect(there.length).toBeGreaterThan(5);
  expect([...there].sort((a, b) => a - b)).toEqual(there);
  const back: number[] = [];
  while (back.length < there.length - 1) back.push(await stepTo(page, 'Shift+KeyN'));
  expect(back.reverse()).toEqual(there.slice(0, -1));
});
