import type { Server } from 'node:http';
import type { BrowserContextOptions, Page } from 'playwright';
import { expect, inject } from 'vitest';
import { deriveNotesKey } from '#cli/live/guards.ts';
import type { LiveServerOptions } from '#cli/live/server.ts';
import { INSECURE_HOST } from '../../scripts/browser.mjs';
import { type FaultyProxy, type ProxyFaults, startFaultyProxy } from './faultyProxy.ts';
import { waitForIdle } from './idle.ts';
import { closeDevices, LAPTOP, newDevice, PHONE, test } from './journey.ts';
import { killLiveServer, SECRET, startTestLiveServer } from './liveServer.ts';

/** A live session on the built page. The presenter and each participant get their own browser context. */
export type LiveSessionFixture = {
  readonly openPresenter: (options?: BrowserContextOptions) => Promise<Page>;
  readonly openParticipant: (options?: BrowserContextOptions) => Promise<Page>;
  /** Opens the presenter's notes, as on their own phone. */
  readonly openNotes: (options?: BrowserContextOptions) => Promise<Page>;
  /** Opens a URL in a new browser context. A path is relative to the server. */
  readonly open: (url: string, options?: BrowserContextOptions) => Promise<Page>;
  /** Starts a proxy that injects network faults between the server and the pages opened at its URL. */
  readonly startProxy: (faults?: ProxyFaults) => Promise<FaultyProxy>;
  readonly port: number;
  /** Stops the server, which loses its state. `startServer` restarts it on the same port. */
  readonly killServer: () => Promise<void>;
  readonly startServer: () => Promise<void>;
};

/** Identifies the run on a page, with its event count and hash. Undefined during playback. */
export const getRunFingerprint = (page: Page): Promise<string | undefined> =>
  page.evaluate(() => document.documentElement.dataset.run);

/** Waits until every participant is at the presenter's position, with the same hash. */
export async function expectSameRun(presenter: Page, participants: readonly Page[]): Promise<void> {
  await waitForIdle(presenter);
  await expect.poll(() => getRunFingerprint(presenter)).toBeDefined();
  const run = await getRunFingerprint(presenter);
  for (const participant of participants) await expect.poll(() => getRunFingerprint(participant)).toBe(run);
}

export const liveTest = test
  /** Overrides for the server's options. */
  .extend('serverOptions', (): Partial<LiveServerOptions> => ({}))
  .extend('room', async ({ browser, serverOptions }, { onCleanup }): Promise<LiveSessionFixture> => {
    const options = { pageFolder: inject('pageFolder'), ...serverOptions };
    let { server, port }: { server: Server | undefined; port: number } = await startTestLiveServer(options);
    const pages: Page[] = [];
    const faults: string[] = [];
    const proxies: FaultyProxy[] = [];
    onCleanup(async () => {
      // The pages close first, so that none loses its connection while it is still loading.
      await closeDevices(pages);
      await Promise.all(proxies.map((proxy) => proxy.close()));
      if (server) await killLiveServer(server);
      expect(faults, faults.join('\n')).toEqual([]);
    });
    const open = async (url: string, contextOptions: BrowserContextOptions = PHONE) => {
      const context = await newDevice(browser, contextOptions);
      const opened = await context.newPage();
      pages.push(opened);
      opened.on('pageerror', (error) => faults.push(error.stack || error.message));
      opened.on('console', (message) => {
        // Expected when the server or the presenter is offline, or another presenter has taken over.
        const isExpected = /^Failed to load resource: (net::|.* (409|503) )/.test(message.text());
        if (message.type() === 'error' && !isExpected) faults.push(message.text());
      });
      await opened.goto(new URL(url, `http://${INSECURE_HOST}:${port}`).href);
      expect(await opened.evaluate(() => isSecureContext), 'a room uses plain http').toBe(false);
      return opened;
    };
    return {
      open,
      port,
      openPresenter: (contextOptions = LAPTOP) => open(`#lead=${SECRET}`, contextOptions),
      openParticipant: (contextOptions) => open('', contextOptions),
      openNotes: (contextOptions) => open(`#notes=${deriveNotesKey(SECRET)}`, contextOptions),
      async startProxy(proxyFaults) {
        const proxy = await startFaultyProxy(port, proxyFaults);
        proxies.push(proxy);
        return proxy;
      },
      async killServer() {
        await killLiveServer(server!);
        server = undefined;
      },
      async startServer() {
        ({ server } = await startTestLiveServer(options, port));
      },
    };
  });
