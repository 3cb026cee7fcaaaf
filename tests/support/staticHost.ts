import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import type { Page } from 'playwright';
import { inject } from 'vitest';
import { test as journey, LAPTOP, newDevice } from './journey.ts';

const MIME_TYPES: { readonly [extension: string]: string } = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
  '.woff2': 'font/woff2',
};

export type Host = {
  /** The page's files; a test may replace them. */
  readonly folder: string;
  readonly url: string;
  /** While true, the host drops every connection. */
  isDown: boolean;
  /** The paths that get a 503. */
  unavailable?: RegExp;
  /** The paths that get no answer. */
  stalled?: RegExp;
  /** Answers the stalled requests with a 504. */
  readonly endStall: () => void;
};

/** Adds a static host. Like Cloudflare Pages and `npx serve`, it redirects `index.html` to its folder. */
export const test = journey
  // biome-ignore lint/correctness/noEmptyPattern: Vitest reads from the pattern which fixtures are needed.
  .extend('host', async ({}, { onCleanup }): Promise<Host> => {
    const folder = mkdtempSync(join(tmpdir(), 'lockstep-host-'));
    cpSync(inject('pageFolder'), folder, { recursive: true });
    const stalledResponses: ServerResponse[] = [];
    const server = createServer((request, response) => {
      if (host.isDown) return void request.socket.destroy();
      const { pathname } = new URL(request.url!, host.url);
      if (host.stalled?.test(pathname)) return void stalledResponses.push(response);
      if (host.unavailable?.test(pathname)) return void response.writeHead(503).end();
      if (pathname === '/index.html') return void response.writeHead(308, { Location: '/' }).end();
      const file = join(folder, pathname.replace(/\/$/, '/index.html'));
      if (!existsSync(file)) return void response.writeHead(404).end('No such file.');
      response.writeHead(200, { 'Content-Type': MIME_TYPES[extname(file)] ?? 'text/plain' }).end(readFileSync(file));
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const host: Host = {
      folder,
      url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
      isDown: false,
      endStall() {
        for (const response of stalledResponses.splice(0)) response.writeHead(504).end();
      },
    };
    onCleanup(async () => {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
      rmSync(folder, { recursive: true, force: true });
    });
    return host;
  })
  .extend('page', async ({ browser }, { onCleanup }): Promise<Page> => {
    const context = await newDevice(browser, { ...LAPTOP, serviceWorkers: 'allow' });
    onCleanup(() => context.close());
    return context.newPage();
  });

export const OFFLINE_NOTICE = 'Everything is loaded. From now on, this page works offline.';
