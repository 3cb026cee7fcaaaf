// The built page in Chromium: a comparison beside a single run, how soon buttons answer under a CPU four times as slow while a
// run that is as dear as a link can make it goes to a far moment, and all messages at a glance.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright';
import { findBrowser } from '../scripts/browser.mjs';
import { eventsOf, FRAME_CATEGORIES, SLOWDOWN, servePage, workByFrame } from './pages.mjs';
import { ROOT } from './sides.mjs';

const WATCHED_MS = 6_000;
const TURNS = 3;

/** The same run alone, and on both sides of a comparison. */
const ALONE = '#/play?s=naive&until=60000';
const BESIDE = '#/play?s=naive&vs=naive&until=60000';

/** 31 servers, 9 clients with a write each millisecond, every promise watched; it never comes there within the bench. */
const DEAREST = '#/play?s=elect&until=40000&set=servers:31,clients:9,operationIntervalMs:1&t=40000';
const PRESSES = 12;

/**
 * In the page: how many animation frames there are in so much wall time.
 * @param {number} forMs
 */
function countFrames(forMs) {
  return new Promise((resolve) => {
    let count = 0;
    const start = performance.now();
    const next = () => {
      count++;
      if (performance.now() - start < forMs) requestAnimationFrame(next);
      else resolve(count);
    };
    requestAnimationFrame(next);
  });
}

/** In the page: notes of each press how long it waits for what runs, and after how long it is answered, in milliseconds. */
function notePresses() {
  /** @type {{ waitedMs: number, answeredMs: number }[]} */
  const presses = [];
  Object.assign(globalThis, { presses });
  const options = /** @type {PerformanceObserverInit} */ ({ type: 'event', durationThreshold: 16 });
  new PerformanceObserver((list) => {
    for (const entry of /** @type {PerformanceEventTiming[]} */ (list.getEntries())) {
      const { name, startTime, processingStart, processingEnd } = entry;
      if (name === 'click')
        presses.push({ waitedMs: processingStart - startTime, answeredMs: processingEnd - startTime });
    }
  }).observe(options);
}

/**
 * @param {import('playwright').Browser} browser
 * @param {string} url
 */
async function benchPresses(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  await page.addInitScript(notePresses);
  await page.goto(url + DEAREST);
  const session = await page.context().newCDPSession(page);
  await page.getByText('Going to 0:40').waitFor();
  await page.waitForLoadState('networkidle');
  await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
  const slider = page.getByRole('slider', { name: 'Moment of the run' });
  for (let press = 0; press < PRESSES; press++) {
    await page.waitForTimeout(500);
    await page.getByRole('button', { name: 'Next event' }).click();
    await slider.press('End');
    await slider.fill('40000000');
  }
  const presses = await page.evaluate(
    () =>
      /** @type {{ presses: { waitedMs: number, answeredMs: number }[] }} */ (/** @type {any} */ (globalThis)).presses,
  );
  /** @param {'waitedMs' | 'answeredMs'} what */
  const times = (what) => {
    const sorted = presses.map((press) => press[what]).sort((a, b) => a - b);
    const at = (/** @type {number} */ p) => (sorted[Math.floor(p * (sorted.length - 1))] ?? Number.NaN).toFixed(0);
    return `p50 ${at(0.5)} ms · longest ${at(1)} ms`;
  };
  console.log(
    `page · the dearest run on its way to a far moment, CPU ${SLOWDOWN} times as slow, ${presses.length} presses`,
  );
  console.log(`  waited for the run   ${times('waitedMs')}`);
  console.log(`  answered after       ${times('answeredMs')} (aim ≤ 100 ms)`);
  await page.close();
}

/**
 * What a frame takes of the processor, in milliseconds, by the clock of the page's own thread: it stands while others have
 * the processor.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 */
async function workOfFrame(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  await page.goto(url);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const workedMs = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    return 1_000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN);
  };
  await page.locator('[data-address]').first().waitFor();
  await page.waitForLoadState('networkidle');
  await page.keyboard.press('Space');
  await page.waitForTimeout(500);
  const before = await workedMs();
  const frames = await page.evaluate(countFrames, WATCHED_MS);
  const work = ((await workedMs()) - before) / frames;
  await page.close();
  return work;
}

/**
 * A frame of a comparison beside a frame of the same run alone, by turns.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 */
async function benchComparison(browser, url) {
  const ratios = [];
  for (let turn = 0; turn < TURNS; turn++) {
    const alone = await workOfFrame(browser, url + ALONE);
    ratios.push((await workOfFrame(browser, url + BESIDE)) / alone);
  }
  const [least, middle, most] = ratios.sort((a, b) => a - b).map((ratio) => ratio.toFixed(1));
  console.log(
    `page · a frame of a comparison takes ${middle} times the work of one run alone (${least} to ${most}; aim ≤ 2)`,
  );
}

export async function benchPage() {
  const outDir = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  const { url, close } = await servePage(ROOT, outDir);
  const { executablePath, args } = await findBrowser();
  const browser = await chromium.launch({ executablePath, args });
  try {
    await benchComparison(browser, url);
    await benchPresses(browser, url);
    console.log('page · all messages at a glance, 1366 × 650 (aim: no frame over 50 ms)');
    for (const [words, link] of Object.entries(MESSAGES)) await benchMessages(browser, url + link, words);
  } finally {
    await browser.close();
    await close();
    rmSync(outDir, { recursive: true, force: true });
  }
}

/** Long runs whose messages are shown at a glance: the first has about 200,000. */
const MESSAGES = {
  'ten minutes of Raft': '#/play?s=kill-the-leader&until=600000&t=600000',
  '50 workers': '#/play?s=one-is-not-enough&set=arrivalRatePerSecond:25,workers:50&until=60000&t=30000',
};

/**
 * The longest that a frame takes while all messages of a run are opened, shown as a whole, zoomed, moved and followed.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 * @param {string} words
 */
async function benchMessages(browser, url, words) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  await page.goto(url);
  await page.locator('[data-address]').first().waitFor();
  await page.getByText('Going to').waitFor({ state: 'detached', timeout: 600_000 });
  await page.waitForLoadState('networkidle');
  await browser.startTracing(page, { categories: FRAME_CATEGORIES });
  await page.getByText('Messages', { exact: true }).click();
  const messages = page.getByRole('region', { name: 'Who said what to whom, and when?' });
  await messages.press('0');
  await page.waitForTimeout(WATCHED_MS);
  await page.mouse.move(700, 300);
  for (let turn = 0; turn < 20; turn++) await page.mouse.wheel(0, -120);
  await page.mouse.down();
  await page.mouse.move(300, 300, { steps: 30 });
  await page.mouse.up();
  await page.keyboard.press('KeyR');
  await page.keyboard.press('Space');
  await page.waitForTimeout(WATCHED_MS);
  const work = workByFrame(eventsOf(await browser.stopTracing())).sort((a, b) => a - b);
  const at = (/** @type {number} */ p) => (work[Math.floor(p * (work.length - 1))] ?? Number.NaN).toFixed(1);
  console.log(`  ${words.padEnd(20)} work of a frame p50 ${at(0.5)} ms · p95 ${at(0.95)} ms · longest ${at(1)} ms`);
  await page.close();
}
