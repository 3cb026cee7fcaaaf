import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import sirv from 'sirv';
import type { TestProject } from 'vitest/node';

declare module 'vitest' {
  interface ProvidedContext {
    /** URL of the built page, with a trailing slash. It is served from a sub-path, as on a static host. */
    pageUrl: string;
    /** The build's output folder, including Vite's manifest. */
    pageFolder: string;
  }
}

const ROOT = join(import.meta.dirname, '../..');
const SUB_PATH = '/some/where/';

/** Builds in a child process: here NODE_ENV is `test`, which would select React's development build. */
export function build(outDir: string, root = ROOT): void {
  const { NODE_ENV: _, ...env } = process.env;
  const args = [
    'node_modules/vite/bin/vite.js',
    'build',
    '--outDir',
    outDir,
    '--emptyOutDir',
    '--manifest',
    '--logLevel',
    'warn',
  ];
  const { status } = spawnSync(process.execPath, args, { cwd: root, env, stdio: 'inherit' });
  if (status !== 0) throw new Error('The page could not be built: the journeys have nothing to walk on.');
}

/** Global setup: builds the page once for all end-to-end tests and serves it on a free port. */
export default async function setup(project: TestProject): Promise<() => void> {
  const outDir = mkdtempSync(join(tmpdir(), 'lockstep-page-'));
  build(outDir);
  // `dev` turns off sirv's file cache, because a test may add files.
  const files = sirv(outDir, { dev: true, etag: true });
  const server = createServer((request, response) => {
    // Chromium requests this on any page that declares no icon.
    if (request.url === '/favicon.ico') return void response.writeHead(204).end();
    if (!request.url?.startsWith(SUB_PATH)) return void response.writeHead(404).end();
    request.url = request.url.slice(SUB_PATH.length - 1);
    files(request, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  project.provide('pageUrl', `http://127.0.0.1:${(server.address() as AddressInfo).port}${SUB_PATH}`);
  project.provide('pageFolder', outDir);
  return () => {
    server.closeAllConnections();
    server.close();
    rmSync(outDir, { recursive: true, force: true });
  };
}
