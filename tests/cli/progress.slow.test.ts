import { Readable } from 'node:stream';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { main } from '#cli/main.ts';
import { createLocalWorker } from '#runs/analysis/localWorker.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

const ERASE = '\r\u001b[K';

beforeEach(() => vi.stubEnv('TERM', 'xterm'));
afterEach(() => vi.unstubAllEnvs());

/** Runs a command with both streams on one screen. Each look at the clock takes `tickMs`, until `endMs`. */
async function run(line: string, { isTTY = true, tickMs = 1_000, endMs = Infinity, stdin = '' } = {}) {
  const writes: string[] = [];
  const screen = { write: (text: string) => writes.push(text) > 0, once() {}, isTTY, columns: 60 };
  let ticks = 0;
  await main(line.split(' '), {
    createWorker: () => createLocalWorker(getWorld),
    stdin: Readable.from([stdin]),
    stdout: screen,
    stderr: screen,
    now: () => Math.min(endMs, tickMs * ticks++),
  });
  return writes;
}

const isProgress = (text: string) => text.startsWith('\r') && text !== ERASE;

const COMMANDS = [
  'run kill-the-leader-scripted',
  'tell kill-the-leader-scripted',
  'tell kill-the-leader-scripted --short',
  'compare naive herd',
  'why naive',
  'fixes naive',
  'weak naive --until-ms 3s',
  'shrink naive',
  'search kill-the-leader-scripted --seeds 1..2',
  'sweep naive --seeds 1..2',
];

test.each(COMMANDS)(
  'a slow `%s` shows progress that fits the terminal, and erases it before any output',
  async (line) => {
    const writes = await run(line, { tickMs: 2_000 });
    expect(writes.filter(isProgress)).not.toEqual([]);
    for (const [index, text] of writes.entries()) {
      if (!isProgress(text)) continue;
      expect(writes[index + 1]).toMatch(/^\r/);
      expect(text.length - ERASE.length).toBeLessThan(60);
    }
  },
);

test.each(COMMANDS)('`%s` shows no progress in its first two seconds, or in a pipe', async (line) => {
  expect((await run(line, { endMs: 1_999 })).join('')).not.toContain('\r');
  expect((await run(line, { isTTY: false })).join('')).not.toContain('\r');
});

test('the progress of one long run advances', async () => {
  const lines = (await run('run kill-the-leader-scripted --until-ms 30s')).filter(isProgress);
  expect(new Set(lines).size).toBeGreaterThan(5);
});

test('reading a log shows progress', async () => {
  const stdin = 'job,event,time\n1,enqueued,1700000000\n1,started,1700000001\n1,completed,1700000002\n';
  expect((await run('link -', { stdin, tickMs: 2_000 })).filter(isProgress).join()).toContain('%');
});
