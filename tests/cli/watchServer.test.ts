import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { test as base, expect } from 'vitest';
import { createWatchServer } from '#cli/live/watchServer.ts';
import { createHttpClient, createStubPage, killLiveServer } from '../support/liveServer.ts';

// biome-ignore lint/correctness/noEmptyPattern: Vitest reads from the pattern which fixtures are needed.
const test = base.extend('watch', async ({}, { onCleanup }) => {
  const { pageFolder, remove } = createStubPage();
  const { server, publishLog } = createWatchServer({ pageFolder, site: '', keepJobNames: false });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  onCleanup(async () => {
    await killLiveServer(server);
    remove();
  });
  const { port } = server.address() as AddressInfo;
  return {
    ask: createHttpClient(port),
    port,
    publishLog: (text: string) => publishLog({ name: 'run.jsonl', bytes: Buffer.from(text) }),
  };
});

test('marks the page as watching a folder, and serves the latest log', async ({ watch: { ask, publishLog } }) => {
  expect((await ask('/')).text).toBe('<!doctype html><html data-live="folder" data-site="" lang="en"></html>');
  expect((await ask('/watch/log')).status).toBe(204);
  publishLog('first');
  publishLog('second');
  expect(await ask('/watch/log')).toMatchObject({ status: 200, text: 'second' });
  expect(await ask('/watch/log?had=1')).toMatchObject({ status: 200, text: 'second' });
});

test('does not serve logs to other origins', async ({ watch: { ask, port, publishLog } }) => {
  publishLog('secret');
  const askAs = async (headers: Record<string, string>) => (await ask('/watch/log', { headers })).status;
  expect(await askAs({ origin: `http://127.0.0.1:${port}` })).toBe(200);
  expect(await askAs({ origin: 'https://stranger.example' })).toBe(403);
  expect(await askAs({ origin: 'null' })).toBe(403);
  // A script element or an image can't send our header.
  expect(await askAs({ 'x-lockstep': '' })).toBe(403);
  expect(await askAs({ host: 'stranger.example' })).toBe(421);
  expect((await ask('/watch/log', { method: 'OPTIONS' })).status).toBe(405);
  expect((await ask('/\\[/%')).status).toBe(404);
});
