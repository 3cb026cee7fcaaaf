import childProcess from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { Server } from 'node:http';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { test as base, expect, onTestFinished, vi } from 'vitest';
import { deriveSessionName } from '#cli/live/guards.ts';
import { main } from '#cli/live/main.ts';
import { findFreePort } from '../support/freePort.ts';
import { createHttpClient, createStubPage, killLiveServer } from '../support/liveServer.ts';

// biome-ignore lint/correctness/noEmptyPattern: Vitest reads from the pattern which fixtures are needed.
const test = base.extend('laptop', async ({}, { onCleanup }) => {
  const { pageFolder, remove } = createStubPage();
  const stateFolder = mkdtempSync(join(tmpdir(), 'lockstep-state-'));
  vi.stubEnv('XDG_STATE_HOME', stateFolder);
  const port = await findFreePort();
  const ask = createHttpClient(port);
  // The command runs until its process ends, so it doesn't return its server.
  const listen = vi.spyOn(Server.prototype, 'listen');
  const stdout = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  const stderr = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  async function kill(): Promise<void> {
    for (const server of listen.mock.contexts) if (server instanceof Server) await killLiveServer(server);
    listen.mockClear();
  }
  onCleanup(async () => {
    await kill();
    for (const spy of [listen, stdout, stderr]) spy.mockRestore();
    rmSync(stateFolder, { recursive: true });
    remove();
  });
  return {
    kill,
    async start(...flags: string[]) {
      stdout.mockClear();
      const argv = ['--port', String(port), '--host', '127.0.0.1', ...flags];
      const status = await main(argv, { pageFolder, commandPrefix: 'lockstep live' });
      const output = stdout.mock.calls.map(([text]) => text).join('');
      return { status, output, secret: /#lead=([\w-]+)/.exec(output)?.[1] ?? '' };
    },
    post: (verb: string, secret: string) =>
      ask(`/live/${deriveSessionName(secret)}/${verb}`, {
        method: 'POST',
        headers: { 'x-lockstep': secret },
        body: { sinceMs: 1, tab: 'screen' },
      }),
  };
});

test('the same command resumes the workshop, and says how to start a new one', async ({ laptop }) => {
  const first = await laptop.start();
  expect(first.output).not.toContain('goes on');
  await laptop.kill();
  const second = await laptop.start();
  expect(second.secret).toBe(first.secret);
  expect(second.output).toContain('The last workshop goes on. To start a new one: lockstep live --fresh');
  expect((await laptop.post('lead', first.secret)).status).toBe(204);
});

test('--fresh ends the workshop, and the new one resumes from then on', async ({ laptop }) => {
  const first = await laptop.start();
  await laptop.kill();
  const fresh = await laptop.start('--fresh');
  expect((await laptop.post('lead', first.secret)).status).toBe(410);
  await laptop.kill();
  await laptop.start();
  expect((await laptop.post('lead', fresh.secret)).status).toBe(204);
});

test('a workshop that was started on the projector resumes too', async ({ laptop }) => {
  const first = await laptop.start();
  const { location } = await laptop.post('fresh', first.secret);
  await laptop.kill();
  expect(location).toBe(`./#lead=${(await laptop.start()).secret}`);
});

test('--fresh on a port that is taken leaves the running workshop resumable', async ({ laptop }) => {
  const first = await laptop.start();
  expect((await laptop.start('--fresh')).status).toBe(2);
  await laptop.kill();
  expect((await laptop.start()).secret).toBe(first.secret);
});

test('a new workshop opens the projector, and a resumed one opens no second tab', async ({ laptop }) => {
  const spawn = vi.spyOn(childProcess, 'spawn').mockImplementation(() => new childProcess.ChildProcess());
  syncBuiltinESMExports();
  const { isTTY } = process.stdout;
  process.stdout.isTTY = true;
  onTestFinished(() => {
    process.stdout.isTTY = isTTY;
    spawn.mockRestore();
    syncBuiltinESMExports();
  });
  await laptop.start();
  expect(spawn).toHaveBeenCalledTimes(1);
  await laptop.kill();
  const { output } = await laptop.start();
  expect(spawn).toHaveBeenCalledTimes(1);
  expect(output).toContain('An open screen reconnects by itself.');
  await laptop.kill();
  await laptop.start('--fresh');
  expect(spawn).toHaveBeenCalledTimes(2);
});
