import type { Server } from 'node:http';
import type { BrowserContextOptions, Page } from 'playwright';
import { expect, inject } from 'vitest';
import { notesKeyOf } from '../../src/cli/live/guards.ts';
import type { LiveOptions } from '../../src/cli/live/server.ts';
import { LAPTOP, LOST_PART, newDevice, PHONE, test } from './journey.ts';
import { kill, SECRET, startLive } from './liveServer.ts';

/** A live workshop on the built page: a wall and phones, each in a browser of its own. */
export type LiveRoom = {
  readonly openWall: (options?: BrowserContextOptions) => Promise<Page>;
  readonly openPhone: (options?: BrowserContextOptions) => Promise<Page>;
  /** The trainer's own phone. */
  readonly openNotes: (options?: BrowserContextOptions) => Promise<Page>;
  /** Another address, in a browser of its own; of the server where only a path is given. */
  readonly open: (address: string, options?: BrowserContextOptions) => Promise<Page>;
  readonly port: number;
  /** Ends the server, and with it all that it remembers. `startServer` brings it back at the same address. */
  readonly killServer: () => Promise<void>;
  readonly startServer: () => Promise<void>;
};

/** Which run stands on a page, after how many events, with which digest; undefined while it moves. */
export const runOn = (page: Page): Promise<string | undefined> =>
  page.evaluate(() => document.documentElement.dataset.run);

/** Waits until all stand where the wall stands, and have the same digest there. */
export async function expectSameRun(wall: Page, phones: readonly Page[]): Promise<void> {
  await expect.poll(() => runOn(wall)).toBeDefined();
  const run = await runOn(wall);
  for (const phone of phones) await expect.poll(() => runOn(phone)).toBe(run);
}

export const liveTest = test
  /** What is special about the server. */
  .extend('served', (): Partial<LiveOptions> => ({}))
  .extend('room', async ({ browser, served }, { onCleanup }): Promise<LiveRoom> => {
    const options = { page: inject('pageFolder'), ...served };
    let { server, port }: { server: Server | undefined; port: number } = await startLive(options);
    const pages: Page[] = [];
    const faults: string[] = [];
    let wasKilled = false;
    onCleanup(async () => {
      await Promise.all(pages.map((one) => one.context().close()));
      if (server) await kill(server);
      expect(faults, faults.join('\n')).toEqual([]);
    });
    const open = async (address: string, how: BrowserContextOptions = PHONE) => {
      const context = await newDevice(browser, how);
      const opened = await context.newPage();
      pages.push(opened);
      opened.on('pageerror', (error) => faults.push(error.stack || error.message));
      opened.on('console', (message) => {
        // A server or a wall that is away is no fault of the page, nor is another wall that leads now.
        const isExpected = /^Failed to load resource: (net::|.* (409|503) )/.test(message.text());
        // A killed server takes along the parts that were on their way, and React reports each one that the page caught.
        const isLostPart = wasKilled && LOST_PART.test(message.text());
        const isFault = message.type() === 'error' && !isExpected && !isLostPart;
        if (isFault) faults.push(message.text());
      });
      await opened.goto(new URL(address, `http://127.0.0.1:${port}`).href);
      return opened;
    };
    return {
      open,
      port,
      openWall: (how = LAPTOP) => open(`#lead=${SECRET}`, how),
      openPhone: (how) => open('', how),
      openNotes: (how) => open(`#notes=${notesKeyOf(SECRET)}`, how),
      async killServer() {
        wasKilled = true;
        await kill(server!);
        server = undefined;
      },
      async startServer() {
        ({ server } = await startLive(options, port));
      },
    };
  });
