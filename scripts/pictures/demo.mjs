// `npm run demo`: plays the built page, and records the README's animation and its pictures. It records in real time, so use an idle machine.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { setTimeout as delay } from 'node:timers/promises';
import { chromium } from 'playwright';
import { preview } from 'vite';
import { findBrowser } from '../browser.mjs';
import { PAGE } from '../build.mjs';
import { FRAME_MS } from './demoGif.mjs';
import {
  captureFoundBug,
  captureIncident,
  capturePhone,
  captureStory,
  captureWebApp,
  openPage,
} from './demoStills.mjs';

const TOUR_LINK = '#/tour/raft?beat=candidate';
const PLAYGROUND_LINK = '#/play?s=sandbox-uneven';
const STEPS = ['Take a tour', 'Break it', 'Ask why', 'Fix it', 'See what it did', 'Open a job'];
const READING_MS = 3_500;
const POINTER_FRAMES = 5;
const SPEED_UP_KEY = '.';

/** What the animation draws over the page, because a screencast has no pointer. */
const overlay = { step: 0, pointer: { x: 900, y: 400 } };

/**
 * Moves the pointer to the target.
 * @param {import('playwright').Locator} target
 */
async function pointAt(target) {
  const box = await target.boundingBox();
  if (box === null) throw new Error(`The page doesn't show ${target}.`);
  const to = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  for (let remaining = POINTER_FRAMES; remaining > 0; remaining--) {
    const { x, y } = overlay.pointer;
    overlay.pointer = { x: x + (to.x - x) / remaining, y: y + (to.y - y) / remaining };
    await delay(FRAME_MS);
  }
  await target.hover();
}

/** @param {import('playwright').Locator} target */
async function click(target) {
  await pointAt(target);
  await delay(3 * FRAME_MS);
  await target.click();
}

/** @param {import('playwright').Page} page */
async function takeTour(page) {
  const result = page.locator('[data-phase="result"]');
  await delay(READING_MS / 2);
  await click(page.locator('[data-target]'));
  await result.waitFor();
  await delay(READING_MS);
  await click(page.getByRole('button', { name: 'Next' }));
  await result.waitFor();
  await delay(READING_MS);
}

/** @param {import('playwright').Page} page */
async function playLoop(page) {
  await page.evaluate((link) => location.assign(link), PLAYGROUND_LINK);
  await page.locator('[data-status="calm"]').waitFor();
  overlay.step++;
  const readout = page.getByRole('region', { name: 'How it is doing' });
  await click(page.getByRole('button', { name: 'Kill a worker' }));
  await readout
    .getByText(/jobs lost/)
    .first()
    .waitFor();

  overlay.step++;
  await click(readout.getByRole('button', { name: 'Why?' }));
  const tryIt = page.locator('[data-offer]', { hasText: 'Health checks' }).getByRole('button', { name: 'Try it' });
  await tryIt.waitFor();
  await delay(READING_MS);

  overlay.step++;
  await click(tryIt);
  await page.keyboard.press(SPEED_UP_KEY);
  await pointAt(page.getByRole('switch', { checked: true }).first());
  await readout.locator('[data-line="gap"]').first().waitFor();

  overlay.step++;
  await readout.locator('[data-status] [data-counterfactual]').getByText('prevented').waitFor();
  await click(page.getByRole('button', { name: 'Pause' }));
  await delay(1_500);
}

/** @param {import('playwright').Page} page */
async function openJob(page) {
  overlay.step++;
  // The album opens its latest job.
  await click(page.getByRole('button', { name: /^Album/ }));
  await page.getByRole('list', { name: 'Spans' }).waitFor();
  await delay(2_500);
}

/** @param {import('playwright').Page} page */
async function record(page) {
  /** @type {import('./demoGif.mjs').Frame[]} */
  const frames = [];
  let png = (await page.screenshot()).toString('base64');
  const devtools = await page.context().newCDPSession(page);
  devtools.on('Page.screencastFrame', ({ data, sessionId }) => {
    png = data;
    // The last frame can arrive while the page closes.
    devtools.send('Page.screencastFrameAck', { sessionId }).catch(() => {});
  });
  // No frame may be skipped, because a paused page paints each change only once.
  await devtools.send('Page.startScreencast', { format: 'png' });
  const timer = setInterval(() => frames.push({ png, ...overlay }), FRAME_MS);
  try {
    for (const play of [takeTour, playLoop, openJob]) await play(page);
  } finally {
    clearInterval(timer);
  }
  return frames;
}

/** @param {string} specifier */
const toDataUrl = (specifier) =>
  `data:text/javascript;base64,${readFileSync(new URL(import.meta.resolve(specifier)), 'base64')}`;

/**
 * @param {import('playwright').Page} page an empty page
 * @param {import('./demoGif.mjs').Frame[]} frames
 * @returns {Promise<Uint8Array>}
 */
async function encode(page, frames) {
  // Chromium closes the connection if one message has all the frames of a long recording.
  const sent = await page.evaluateHandle(() => /** @type {import('./demoGif.mjs').Frame[]} */ ([]));
  for (const frame of frames) await sent.evaluate((list, one) => list.push(one), frame);
  return sent.evaluate(
    async (list, { encoderUrl, gifencUrl, steps }) => {
      const { encodeDemo } = await import(encoderUrl);
      return encodeDemo(await import(gifencUrl), list, steps);
    },
    { encoderUrl: toDataUrl('./demoGif.mjs'), gifencUrl: toDataUrl('gifenc/dist/gifenc.esm.js'), steps: STEPS },
  );
}

/**
 * @param {string} path from the project's root
 * @param {Uint8Array} picture
 */
function save(path, picture) {
  writeFileSync(join(import.meta.dirname, '../..', path), picture);
  console.log(`${path}: ${Math.round(picture.length / 1_000)} kB`);
}

if (!existsSync(join(PAGE, 'index.html'))) {
  console.error('There is no built site in dist/: run `npm run build` first.');
  process.exit(2);
}
const server = await preview({ configFile: false, build: { outDir: PAGE }, preview: { host: '127.0.0.1', port: 0 } });
const browser = await chromium.launch(findBrowser());
try {
  const site = server.resolvedUrls?.local[0] ?? '';
  const page = await openPage(browser, site + TOUR_LINK);
  await page.locator('[data-target]').waitFor();
  const frames = await record(page);
  await page.close();
  console.log(`The animation lasts ${Math.round((frames.length * FRAME_MS) / 1_000)} s.`);
  save('docs/lockstep.gif', await encode(await browser.newPage(), frames));
  save('docs/story.png', await captureStory(browser, site));
  save('docs/web-app.png', await captureWebApp(browser, site));
  save('docs/on-call.png', await captureIncident(browser, site));
  save('docs/phone.png', await capturePhone(browser, site));
  save('docs/program.png', await captureFoundBug(browser, site));
} finally {
  await browser.close();
  await server.close();
}
