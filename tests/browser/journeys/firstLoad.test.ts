import { gzipSync } from 'node:zlib';
import type { Browser, Page } from 'playwright';
import { inject } from 'vitest';
import { worldIndex } from '../../../src/worlds/worldIndex.ts';
import { button, expect, LAPTOP, microsOf, newDevice, playable, test } from '../../support/journey.ts';

/*
 * Limits on the gzipped JavaScript and the requests needed before a page is usable. They are alarms against accidents, such as a
 * large dependency ending up in the first chunks, not targets to optimise for.
 */
const MAX_SCENARIO_LINK_BYTES = 320_000;
const MAX_FRONT_PAGE_BYTES = 140_000;
const MAX_REQUESTS = 15;

/** The files of the built page with which a link has to work: all others come later. */
const AT_FIRST =
  /^(|index\.html|favicon\.svg|assets\/(page|front|qr-code|playground|worlds-shared|Sides|panels|rolldown-runtime|work-queue|distribution|leader-election|replicated-queue)-[\w-]{8}\.(js|css)|assets\/[\w-]+\.woff2)$/;

type Fetched = { readonly path: string; readonly bytes: number };

/** Lets only those files through, and notes them. What else is asked for stays on its way. */
async function onlyTheFirstFiles(page: Page): Promise<Fetched[]> {
  const fetched: Fetched[] = [];
  await page.route('**/*', async (route) => {
    const path = route.request().url().slice(inject('pageUrl').length).replace(/#.*/, '');
    if (!AT_FIRST.test(path)) return;
    const response = await route.fetch();
    fetched.push({ path, bytes: gzipSync(await response.body()).length });
    await route.fulfill({ response });
  });
  return fetched;
}

const scriptBytes = (fetched: readonly Fetched[]) =>
  fetched.filter(({ path }) => path.endsWith('.js')).reduce((sum, { bytes }) => sum + bytes, 0);

/** Opens an address with only these files. */
async function visit(browser: Browser, fragment = ''): Promise<{ page: Page; fetched: readonly Fetched[] }> {
  const context = await newDevice(browser, LAPTOP);
  const page = await context.newPage();
  const fetched = await onlyTheFirstFiles(page);
  // What is held back would keep the page loading for ever.
  await page.goto(inject('pageUrl') + fragment, { waitUntil: 'commit' });
  return { page, fetched };
}

/** A file may still be on its way: nobody waits for it. */
async function leave(page: Page): Promise<void> {
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await page.context().close();
}

const listOf = (fetched: readonly Fetched[]) => fetched.map(({ path, bytes }) => `${bytes} ${path}`).join('\n');

// A world's first scenario, but not the game, which is a room of its own.
test.for(worldIndex.map(({ world, presets }) => [world, presets.find((id) => id !== 'be-the-dispatcher')!]))(
  'a link into the world %s plays with few and small files',
  async ([world, preset], { browser }) => {
    const { page, fetched } = await visit(browser, `#/play?s=${preset}`);
    await playable(page);
    const opened = await microsOf(page);
    await button(page, 'Play').click();
    await expect.poll(() => microsOf(page)).toBeGreaterThan(opened);
    expect(scriptBytes(fetched), listOf(fetched)).toBeLessThanOrEqual(MAX_SCENARIO_LINK_BYTES);
    const worlds = worldIndex.filter((one) => fetched.some(({ path }) => path.startsWith(`assets/${one.world}-`)));
    expect(worlds.map((one) => one.world)).toEqual([world]);
    expect(fetched.length, listOf(fetched)).toBeLessThanOrEqual(MAX_REQUESTS);
    await leave(page);
  },
);

test('the front door is there with less', async ({ browser }) => {
  const { page, fetched } = await visit(browser);
  await page.getByRole('link', { name: /^Start/ }).waitFor();
  expect(scriptBytes(fetched), listOf(fetched)).toBeLessThanOrEqual(MAX_FRONT_PAGE_BYTES);
  await leave(page);
});
