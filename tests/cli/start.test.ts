import { once } from 'node:events';
import { rmSync, writeFileSync } from 'node:fs';
import { Server } from 'node:http';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { main } from '#cli/live/start.ts';
import { findFreePort } from '../support/freePort.ts';
import { createFolderWith } from '../support/tempFolder.ts';

afterEach(() => vi.restoreAllMocks());

async function start(...args: string[]) {
  let output = '';
  for (const stream of [process.stdout, process.stderr])
    vi.spyOn(stream, 'write').mockImplementation((text) => {
      output += text;
      return true;
    });
  const listen = vi.spyOn(Server.prototype, 'listen');
  const pageFolder = createFolderWith({ 'offline.js': 'precache()', 'favicon.svg': 'old', 'assets/old.js': 'old' });
  const write = (path: string, text: string) => writeFileSync(join(pageFolder, path), text);
  const build = vi.fn(() => write('index.html', '<html lang="en">old'));
  const status = await main(args, { pageFolder, build });
  const servers = listen.mock.contexts as Server[];
  onTestFinished(() => servers[0]?.close().closeAllConnections());
  const get = (path: string, headers = {}) => fetch(`${/http\S+/.exec(output)}${path}`, { headers });
  return { status, output, build, get, write, remove: (path: string) => rmSync(join(pageFolder, path)) };
}

test('builds the page, and prints the URL at which it is served', async () => {
  const port = await findFreePort();
  const { output, get } = await start('--port', String(port));
  expect(output).toContain(`http://localhost:${port}/`);
  // The page registers no service worker if it has `data-site`.
  expect(await (await get('')).text()).toBe('<html data-site="" lang="en">old');
});

test('has the port of `npm run dev` by default', async () => {
  expect((await start('--help')).output).toContain('default: 5173');
});

test('lets the browser reuse no file unchecked, and removes an earlier service worker', async () => {
  const { get } = await start('--port', '0');
  for (const path of ['', 'index.html?a', 'favicon.svg'])
    expect((await get(path)).headers.get('Cache-Control'), path).toBe('no-cache');
  expect(await (await get('offline.js', { 'Service-Worker': 'script' })).text()).toContain('unregister()');
});

test('survives a rebuild by another command, and serves its result', async () => {
  const { get, write, remove } = await start('--port', '0');
  remove('index.html');
  remove('assets/old.js');
  expect((await get('')).status).toBe(503);
  write('index.html', 'new');
  write('assets/new.js', 'new');
  expect((await get('assets/old.js')).status).toBe(404);
  for (const path of ['', 'assets/new.js']) expect(await (await get(path)).text()).toBe('new');
});

test.each(['127.0.0.1', 'localhost'])('refuses a port that is taken on %s, before it builds', async (host) => {
  const port = await findFreePort();
  const other = createServer().listen(port, host);
  onTestFinished(() => void other.close());
  await once(other, 'listening');
  const { status, output, build } = await start('--port', String(port));
  expect([status, output]).toEqual([2, `Port ${port} is taken: choose another one with npm start -- --port NUMBER\n`]);
  expect(build).not.toHaveBeenCalled();
});

test.each([['8080'], ['--port', 'abc'], ['--port', '65536'], ['--host']])(
  'refuses %s in one sentence',
  async (...args) => {
    expect(await start(...args)).toMatchObject({ status: 2, output: expect.stringMatching(/^.*--port.*\n$/) });
  },
);
