// Benchmarks the built page in Chromium: a comparison against a single run, click latency under 4× CPU throttling
// during the most expensive seek that a link allows, and the message view.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright';
import { findBrowser } from '../scripts/browser.mjs';
import { FRAME_CATEGORIES, getCpuMsPerFrame, parseTraceEvents, SLOWDOWN, servePage } from './pages.mjs';
import { ROOT } from './sides.mjs';

const MEASURE_MS = 6_000;
const TURNS = 3;

/** The same run alone and on both sides of a comparison. */
const SINGLE_RUN_LINK = '#/play?s=naive&until=60000';
const COMPARISON_LINK = '#/play?s=naive&vs=naive&until=60000';

/**
 * 31 servers and 9 clients that write every millisecond, with all invariants checked. The seek outlasts the benchmark.
 */
const HEAVIEST_LINK = '#/play?s=elect&until=40000&set=servers:31,clients:9,operationIntervalMs:1&t=40000';
const CLICK_COUNT = 12;

/**
 * Runs in the page: counts the animation frames within `forMs`.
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

/** Runs in the page: records each click's input delay and the time until it is handled, in milliseconds. */
function recordClicks() {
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
async function benchClicks(browser, url) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  await page.addInitScript(recordClicks);
  await page.goto(url + HEAVIEST_LINK);
  const session = await page.context().newCDPSession(page);
  await page.getByText('Going to 0:40').waitFor();
  await page.waitForLoadState('networkidle');
  await session.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
  const slider = page.getByRole('slider', { name: 'Moment of the run' });
  for (let press = 0; press < CLICK_COUNT; press++) {
    await page.waitForTimeout(500);
    await page.getByRole('button', { name: 'Play', exact: true }).click();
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
    const percentile = (/** @type {number} */ p) =>
      (sorted[Math.floor(p * (sorted.length - 1))] ?? Number.NaN).toFixed(0);
    return `p50 ${percentile(0.5)} ms · longest ${percentile(1)} ms`;
  };
  console.log(
    `page · the dearest run on its way to a far moment, CPU ${SLOWDOWN} times as slow, ${presses.length} presses`,
  );
  console.log(`  waited for the run   ${times('waitedMs')}`);
  console.log(`  answered after       ${times('answeredMs')}`);
  await page.close();
}

/**
 * CPU milliseconds per frame, by the main thread's own clock, which stops while other processes run.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 */
async function measureFrameCpuMs(browser, url) {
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
  const frames = await page.evaluate(countFrames, MEASURE_MS);
  const work = ((await workedMs()) - before) / frames;
  await page.close();
  return work;
}

/**
 * Compares the frame cost of a comparison with that of the same run alone, alternating.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 */
async function benchComparison(browser, url) {
  const ratios = [];
  for (let turn = 0; turn < TURNS; turn++) {
    const alone = await measureFrameCpuMs(browser, url + SINGLE_RUN_LINK);
    ratios.push((await measureFrameCpuMs(browser, url + COMPARISON_LINK)) / alone);
  }
  const [min, median, max] = ratios.sort((a, b) => a - b).map((ratio) => ratio.toFixed(1));
  console.log(
    `page · a frame of a comparison takes ${median} times the work of one run alone (${min} to ${max}; aim ≤ 2)`,
  );
}

export async function benchPage() {
  const outDir = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  const { url, close } = await servePage(ROOT, outDir);
  const { executablePath, args } = await findBrowser();
  const browser = await chromium.launch({ executablePath, args });
  try {
    await benchComparison(browser, url);
    await benchClicks(browser, url);
    console.log('page · all messages at a glance, 1366 × 650 (aim: no frame over 50 ms)');
    for (const [label, link] of Object.entries(MESSAGE_VIEW_LINKS)) await benchMessages(browser, url + link, label);
  } finally {
    await browser.close();
    await close();
    rmSync(outDir, { recursive: true, force: true });
  }
}

/** Long runs for the message view. The first has about 200,000 messages. */
const MESSAGE_VIEW_LINKS = {
  'ten minutes of Raft': '#/play?s=kill-the-leader&until=600000&t=600000',
  '50 workers': '#/play?s=one-is-not-enough&set=arrivalRatePerSecond:25,workers:50&until=60000&t=30000',
};

/**
 * Measures frame times while the message view is opened, fitted, zoomed, panned and played.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 * @param {string} label
 */
async function benchMessages(browser, url, label) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  await page.goto(url);
  await page.locator('[data-address]').first().waitFor();
  await page.getByText('Going to').waitFor({ state: 'detached', timeout: 600_000 });
  await page.waitForLoadState('networkidle');
  await browser.startTracing(page, { categories: FRAME_CATEGORIES });
  await page.getByText('Messages', { exact: true }).click();
  const messages = page.getByRole('region', { name: 'Who said what to whom, and when?' });
  await messages.press('0');
  await page.waitForTimeout(MEASURE_MS);
  await page.mouse.move(700, 300);
  for (let turn = 0; turn < 20; turn++) await page.mouse.wheel(0, -120);
  await page.mouse.down();
  await page.mouse.move(300, 300, { steps: 30 });
  await page.mouse.up();
  await page.keyboard.press('KeyR');
  await page.keyboard.press('Space');
  await page.waitForTimeout(MEASURE_MS);
  const work = getCpuMsPerFrame(parseTraceEvents(await browser.stopTracing())).sort((a, b) => a - b);
  const percentile = (/** @type {number} */ p) => (work[Math.floor(p * (work.length - 1))] ?? Number.NaN).toFixed(1);
  console.log(
    `  ${label.padEnd(20)} work of a frame p50 ${percentile(0.5)} ms · p95 ${percentile(0.95)} ms · longest ${percentile(1)} ms`,
  );
  await page.close();
}
