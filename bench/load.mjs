// Measures how long a scenario link takes to show its first picture on a throttled network: npm run bench -- load
// It also compares the wait for a link to a late moment with the wait for its start, and with the last release.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium } from 'playwright';
import { findBrowser } from '../scripts/browser.mjs';
import { DESKTOP, FIRST_RENDER_MARK, markFirstRender, SLOWDOWN, servePage } from './pages.mjs';
import { LAST_RELEASE, median, ROOT, withCommit } from './sides.mjs';
import { openTab } from './tab.mjs';

const LINK = '#/play?s=kill-the-leader';
/** A simulated minute into Raft's playground. */
const MOMENT_LINK = '#/play?s=sandbox-raft&r=7&until=60000&t=60000&e=5';
const PLAYGROUNDS = ['retries', 'uneven', 'leader', 'raft', 'stream', 'database'];
const MOMENT_MARK = 'moment shown';
const TURNS = 5;
const NETWORKS = [
  { megabitsPerSecond: 20, latencyMs: 30 },
  { megabitsPerSecond: 1.6, latencyMs: 150 },
];

/**
 * Runs in the page: when the mark was set, and what had been requested by then.
 * @param {string} name
 */
function readLoad(name) {
  const ms = performance.getEntriesByName(name)[0]?.startTime;
  if (ms === undefined) return undefined;
  const entries = [...performance.getEntriesByType('navigation'), ...performance.getEntriesByType('resource')];
  const requests = /** @type {PerformanceResourceTiming[]} */ (entries).filter(({ responseEnd }) => responseEnd <= ms);
  return { ms, requests: requests.length, bytes: requests.reduce((sum, { transferSize }) => sum + transferSize, 0) };
}

/**
 * Opens the URL with an empty cache.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 * @param {(typeof NETWORKS)[number]} network
 */
async function measureLoad(browser, url, { megabitsPerSecond, latencyMs }) {
  const tab = await openTab(browser, DESKTOP);
  await tab.send('Network.enable');
  await tab.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: latencyMs,
    downloadThroughput: (megabitsPerSecond * 1_000_000) / 8,
    uploadThroughput: -1,
  });
  await tab.send('Page.addScriptToEvaluateOnNewDocument', { source: `(${markFirstRender})()` });
  await tab.go(url);
  const load = await tab.until(readLoad, FIRST_RENDER_MARK);
  await tab.close();
  return load;
}

/**
 * Runs in the page: sets a performance mark in the frame that shows the picture after the opening seek.
 * @param {string} name
 */
function markMoment(name) {
  const selectors = ['[data-address]', '[data-timeline] [aria-busy="false"]'];
  const observer = new MutationObserver(() => {
    if (!selectors.every((selector) => document.querySelector(selector))) return;
    observer.disconnect();
    requestAnimationFrame(() => performance.mark(name));
  });
  observer.observe(document, { subtree: true, childList: true, attributeFilter: ['aria-busy'] });
}

/**
 * Elapsed milliseconds from navigation to the link's moment, on an unthrottled network.
 * @param {import('playwright').Browser} browser
 * @param {string} url
 * @param {number} slowdown
 */
async function measureMomentMs(browser, url, slowdown) {
  const tab = await openTab(browser, DESKTOP);
  await tab.slowDown(slowdown);
  await tab.send('Page.addScriptToEvaluateOnNewDocument', { source: `(${markMoment})('${MOMENT_MARK}')` });
  await tab.go(url);
  const { ms } = await tab.until(readLoad, MOMENT_MARK);
  await tab.close();
  return ms;
}

/**
 * @param {import('playwright').Browser} browser
 * @param {string} oldUrl
 * @param {string} newUrl
 */
async function compareMoments(browser, oldUrl, newUrl) {
  for (const slowdown of [1, SLOWDOWN]) {
    const before = [];
    const now = [];
    for (let turn = 0; turn < TURNS; turn++) {
      before.push(await measureMomentMs(browser, oldUrl + MOMENT_LINK, slowdown));
      now.push(await measureMomentMs(browser, newUrl + MOMENT_LINK, slowdown));
    }
    const [oldSeconds, newSeconds] = [before, now].map((waits) => (median(waits) / 1_000).toFixed(2));
    console.log(
      `CPU slowdown ${slowdown}: a link's moment after ${newSeconds} s (${LAST_RELEASE.version}: ${oldSeconds} s)`,
    );
  }
}

/**
 * @param {import('playwright').Browser} browser
 * @param {string} url
 */
async function compareWithStart(browser, url) {
  for (const name of PLAYGROUNDS) {
    const link = `${url}#/play?s=sandbox-${name}&r=7&until=60000&e=7`;
    const start = [];
    const late = [];
    for (let turn = 0; turn < TURNS; turn++) {
      start.push(await measureMomentMs(browser, `${link}&t=0`, 1));
      late.push(await measureMomentMs(browser, `${link}&t=60000`, 1));
    }
    const ratio = (median(late) / median(start)).toFixed(2);
    console.log(`sandbox-${name}: 0:60 after ${median(late).toFixed(0)} ms, or ${ratio} times as long as its start`);
  }
}

export async function benchLoad() {
  const outDir = mkdtempSync(join(tmpdir(), 'lockstep-bench-'));
  const { url, close } = await servePage(ROOT, outDir);
  const browser = await chromium.launch(findBrowser());
  try {
    for (const network of NETWORKS) {
      const loads = [];
      for (let turn = 0; turn < TURNS; turn++) loads.push(await measureLoad(browser, url + LINK, network));
      const seconds = (median(loads.map(({ ms }) => ms)) / 1_000).toFixed(2);
      const kilobytes = Math.round(median(loads.map(({ bytes }) => bytes)) / 1_000);
      console.log(
        `${network.megabitsPerSecond} Mbit/s, ${network.latencyMs} ms: first picture after ${seconds} s, ${kilobytes} kB in ${median(loads.map(({ requests }) => requests))} requests`,
      );
    }
    await compareWithStart(browser, url);
    await withCommit(LAST_RELEASE.commit, async (tree, folder) => {
      const oldPage = await servePage(tree, join(folder, 'before'));
      await compareMoments(browser, oldPage.url, url).finally(oldPage.close);
    });
  } finally {
    await browser.close();
    await close();
    rmSync(outDir, { recursive: true, force: true });
  }
}
